package org.orrery.sql.exec.gapfill;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.sql.exec.rows.RowStore;

/** The buckets of one group after the other, gaps included, a batch of them at a time. */
final class FilledBuckets {
  /** Bound on made-up rows of one group: a wrong bound or width must not run for ever. */
  static final int BUCKETS_MAX = 100_000_000;

  /** The input's rows by group and bucket, and their buckets. */
  private final int[] sortedRows;

  private final long[] sortedBuckets;
  private final BucketSteps steps;
  private final long start;
  private final long finish;

  /** The following are by position in the batch. */
  private final long[] buckets = new long[Batch.ROWS_MAX];

  private final int[] rows = new int[Batch.ROWS_MAX];

  /** The place of the bucket's row, or of the row after a gap. */
  private final int[] places = new int[Batch.ROWS_MAX];

  private int count;

  /** The next bucket of the range. */
  private long fill = Long.MAX_VALUE;

  private int place;
  private int end;
  private int gapCount;

  /** No group yet, of the range {@code [start, finish)}. */
  FilledBuckets(
      int[] sortedRows, long[] sortedBuckets, BucketSteps steps, long start, long finish) {
    this.sortedRows = sortedRows;
    this.sortedBuckets = sortedBuckets;
    this.steps = steps;
    this.start = start;
    this.finish = finish;
  }

  /** Turns to the group whose rows end at a place. Returns its first row, if any. */
  int beginGroup(int newEnd) {
    end = newEnd;
    fill = start;
    gapCount = 0;
    return place < end ? sortedRows[place] : RowStore.NO_ROW;
  }

  /** Turns to the group's next buckets; false at its end. */
  boolean next() {
    for (count = 0; count < buckets.length && (fill < finish || place < end); count++) {
      long present = place < end ? sortedBuckets[place] : Long.MAX_VALUE;
      boolean isGap = fill < finish && fill < present;
      buckets[count] = isGap ? fill : present;
      places[count] = place;
      rows[count] = isGap ? RowStore.NO_ROW : sortedRows[place++];
      if (isGap && ++gapCount > BUCKETS_MAX) {
        throw OrreryException.of(
            SqlState.PROGRAM_LIMIT_EXCEEDED, "time_bucket_gapfill makes too many buckets");
      }
      if (fill < finish && fill <= present) {
        fill = steps.next(fill);
      }
    }
    return count > 0;
  }

  int count() {
    return count;
  }

  long bucket(int position) {
    return buckets[position];
  }

  /** Whether a bucket is the range's first. */
  boolean isFirst(int position) {
    return buckets[position] == start;
  }

  /** By position, the input row; {@link RowStore#NO_ROW} for a gap. */
  int[] rows() {
    return rows;
  }

  /** The row after a gap, if any. A row without a time, or at infinity, is no gap's neighbour. */
  int rowAfter(int position) {
    int after = places[position];
    return after < end
            && sortedBuckets[after] != Long.MAX_VALUE
            && steps.isBucket(sortedBuckets[after])
        ? sortedRows[after]
        : RowStore.NO_ROW;
  }

  /** The bucket of that row. */
  long bucketAfter(int position) {
    return sortedBuckets[places[position]];
  }
}
