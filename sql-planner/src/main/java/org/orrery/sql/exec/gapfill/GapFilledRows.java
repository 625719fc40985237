package org.orrery.sql.exec.gapfill;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.plan.GapFill;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;

/** The rows of one group with its gaps filled, made as they are asked for. */
final class GapFilledRows {

  private final GapFill plan;
  private final RowStore rows;
  private final int[] members;
  private final List<ColumnFiller> fillers;
  private final BucketSteps steps;
  private final long finish;

  /** The next bucket of the range. */
  private long fill;

  private int member;
  private int gapCount;

  /**
   * Creates the rows of one group.
   *
   * @param members the group's rows, by bucket
   */
  GapFilledRows(
      GapFill plan,
      RowStore rows,
      int[] members,
      List<ColumnFiller> fillers,
      BucketSteps steps,
      long start,
      long finish) {
    this.plan = plan;
    this.rows = rows;
    this.members = members;
    this.fillers = fillers;
    this.steps = steps;
    this.fill = start;
    this.finish = finish;
  }

  /** The next rows; null at the group's end. */
  @Nullable Batch next() {
    if (!hasNext()) {
      return null;
    }
    Vector[] columns = VectorCopy.allocate(plan.types());
    int count = 0;
    while (count < Batch.ROWS_MAX && hasNext()) {
      write(columns, count++);
    }
    return new Batch(columns, count);
  }

  private boolean hasNext() {
    return fill < finish || member < members.length;
  }

  private void write(Vector[] columns, int targetRow) {
    boolean isFilling = fill < finish;
    int row = member < members.length ? members[member] : ColumnFiller.NO_ROW;
    long present =
        row == ColumnFiller.NO_ROW
            ? Long.MAX_VALUE
            : GapFillOperator.bucket(rows, row, plan.bucketColumn());
    boolean isGap = isFilling && fill < present;
    long bucket = isGap ? fill : present;
    // A row without a time, or at infinity, is no gap's neighbour.
    int near =
        isGap && (present == Long.MAX_VALUE || !steps.isBucket(present))
            ? ColumnFiller.NO_ROW
            : row;
    for (int column = 0; column < columns.length; column++) {
      fillers.get(column).fill(bucket, isGap, near, columns[column], targetRow);
    }
    if (!isGap) {
      member++;
    } else if (++gapCount > GapFillOperator.BUCKETS_MAX) {
      throw OrreryException.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED, "time_bucket_gapfill makes too many buckets");
    }
    if (isFilling && bucket == fill) {
      fill = steps.next(fill);
    }
  }
}
