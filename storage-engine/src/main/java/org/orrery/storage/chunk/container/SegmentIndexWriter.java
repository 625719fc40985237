package org.orrery.storage.chunk.container;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.orrery.base.error.Invariant;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.chunk.index.ColumnOrder;
import org.orrery.storage.chunk.index.IndexPlace;
import org.orrery.storage.segment.SegmentWriter;
import org.orrery.storage.segment.StoredOrder;

/**
 * Writes the rows of a {@code SegmentIndex}. Runs of a million rows are sorted each, or of fewer
 * when their values are long, so that memory is bounded whatever the segment. Each thread of the
 * crew sorts one at a time. {@link IndexRunMerge} makes one run of them. One use.
 */
final class SegmentIndexWriter {

  private static final int RUN_ROWS_MAX = 1 << 20;

  /** Sorting a run of distinct texts takes up to four times its bytes. */
  private static final long RUN_BYTES_MAX = Math.min(64L << 20, HeapGuard.divisibleBytes() / 24);

  private static final long MERGE_BYTES_MAX = Math.min(64L << 20, HeapGuard.divisibleBytes() / 6);

  private final SealedRows.Reader source;
  private final int rowCount;
  private final List<Integer> columnIds;
  private final List<PhysicalKind> kinds;
  private final IndexWork work;

  /** The keys of the last entry that was written. */
  private final List<Vector> last;

  /** The first block of each run that does not continue the run before it. */
  private final List<Integer> starts = new ArrayList<>();

  /** The sum of each run's largest block. */
  private long mergeBytes;

  /** A column in memory, a vector for each block of the run. */
  private record Key(PhysicalKind kind, List<Vector> blocks) implements ColumnOrder.Column {

    @Override
    public void read(int from, int count, Vector target) {
      Vector block = blocks.get(from / Batch.ROWS_MAX);
      target.clear();
      for (int row = 0; row < count; row++) {
        target.copyFrom(block, row, row);
      }
    }

    void copy(int row, Vector target, int targetRow) {
      target.copyFrom(blocks.get(row / Batch.ROWS_MAX), row % Batch.ROWS_MAX, targetRow);
    }
  }

  /**
   * A writer of the index.
   *
   * @param kinds the kinds of the columns
   */
  SegmentIndexWriter(
      SealedRows.Reader source,
      int rowCount,
      List<Integer> columnIds,
      List<PhysicalKind> kinds,
      IndexWork work) {
    this.source = source;
    this.rowCount = rowCount;
    this.columnIds = columnIds;
    this.kinds = kinds;
    this.work = work;
    this.last = kinds.stream().map(kind -> Vector.allocate(kind, 1)).toList();
  }

  /** Appends the columns and the ordinals of all rows. */
  void write(SegmentWriter target) {
    for (int from = 0; from < rowCount; ) {
      var runs = new ArrayList<Run>();
      do {
        runs.add(new Run(from));
        from += runs.getLast().count;
      } while (from < rowCount && runs.size() < work.crew().size());
      work.crew().deal(runs.size(), i -> runs.get(i).sort());
      runs.forEach(run -> run.write(target));
    }
  }

  /**
   * The first block of each sorted run that was written. None when there is one run, or when the
   * keys are so long that a block of each run does not fit into memory.
   */
  List<Integer> runsToMerge() {
    return starts.size() > 1 && mergeBytes <= MERGE_BYTES_MAX ? starts : List.of();
  }

  /** Consecutive rows of the segment, in memory. */
  private final class Run {

    private final int from;
    private final List<Key> keys =
        kinds.stream().map(kind -> new Key(kind, new ArrayList<>())).toList();
    private final AtomicLong largestBytes = new AtomicLong();
    private int count;
    private int[] order = {};

    /** Reads the run that begins at a row. */
    Run(int from) {
      this.from = from;
      long bytes = 0;
      while (from + count < rowCount && count < RUN_ROWS_MAX && bytes < RUN_BYTES_MAX) {
        work.check().run();
        for (int i = 0; i < keys.size(); i++) {
          Vector block = Vector.allocate(kinds.get(i), Batch.ROWS_MAX);
          source.read(columnIds.get(i), (from + count) / Batch.ROWS_MAX, block);
          bytes += block.retainedBytes();
          keys.get(i).blocks.add(block);
        }
        count += Math.min(Batch.ROWS_MAX, rowCount - from - count);
      }
    }

    void sort() {
      order = ColumnOrder.of(List.copyOf(keys), count, IntStream.range(0, count).toArray());
      Invariant.check(order.length == count, "an index leaves no row out");
    }

    void write(SegmentWriter target) {
      if (from == 0 || isBeforeLast(order[0])) {
        starts.add(from / Batch.ROWS_MAX);
      }
      target.appendBlocks(count, this::fill, 0, null, work.crew());
      mergeBytes += largestBytes.get();
      for (int i = 0; i < keys.size(); i++) {
        last.get(i).clear();
        keys.get(i).copy(order[count - 1], last.get(i), 0);
      }
    }

    private void fill(int first, int rows, Vector[] target) {
      for (int i = 0; i < keys.size(); i++) {
        Key key = keys.get(i);
        for (int row = 0; row < rows; row++) {
          key.copy(order[first + row], target[i], row);
        }
      }
      long[] ordinals = ((LongVector) target[keys.size()]).values();
      for (int row = 0; row < rows; row++) {
        ordinals[row] = (long) from + order[first + row];
      }
      largestBytes.accumulateAndGet(Vector.retainedBytes(target), Math::max);
    }

    private boolean isBeforeLast(int row) {
      int compared = 0;
      for (int i = 0; i < keys.size() && compared == 0; i++) {
        Vector block = keys.get(i).blocks.get(row / Batch.ROWS_MAX);
        compared =
            StoredOrder.compare(IndexPlace.ASCENDING, block, row % Batch.ROWS_MAX, last.get(i), 0);
      }
      return compared < 0;
    }
  }
}
