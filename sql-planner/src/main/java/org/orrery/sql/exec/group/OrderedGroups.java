package org.orrery.sql.exec.group;

import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.RankAccumulator;

/**
 * Adds {@link CallRows} when the results are asked for, a few groups at a time. So an array or a
 * document lives only until it is a result.
 */
final class OrderedGroups {
  /** An accumulator takes no further group once it has so many rows. */
  private static final int ROWS_TOGETHER = 8 * Batch.ROWS_MAX;

  private final CallRows rows;
  private final int argumentCount;
  private final Supplier<Accumulator> fresh;
  private final @Nullable Accumulator begun;
  private final Runnable afterRows;
  private int[] selection = new int[0];
  private int[] groups = new int[0];
  private @Nullable Batch batch;
  private int position;
  private int nextGroup;

  /**
   * Sorts the rows.
   *
   * @param begun has the states of the rows that did not wait; null if all rows did
   * @param afterRows is run whenever some rows have been added
   */
  OrderedGroups(
      CallRows rows,
      int argumentCount,
      Supplier<Accumulator> fresh,
      @Nullable Accumulator begun,
      Runnable afterRows) {
    this.rows = rows;
    this.argumentCount = argumentCount;
    this.fresh = fresh;
    this.begun = begun;
    this.afterRows = afterRows;
    rows.sort();
    this.batch = rows.next();
  }

  /** Writes the results of the next groups to rows from 0 on. */
  void results(int firstGroup, int count, Vector target) {
    Invariant.check(firstGroup == nextGroup, "groups are asked for in their order");
    while (nextGroup < firstGroup + count) {
      Accumulator accumulator = begun == null ? newAccumulator(nextGroup) : begun;
      int first = begun == null ? 0 : nextGroup;
      int taken = addTo(accumulator, first, firstGroup + count - nextGroup);
      accumulator.ensureGroups(first + taken);
      Vector part = taken == count ? target : Vector.allocate(target.kind(), taken);
      accumulator.results(first, taken, part);
      if (taken < count) {
        VectorCopy.gather(part, null, 0, taken, target, nextGroup - firstGroup);
      }
      for (int i = 0; begun != null && i < taken; i++) {
        begun.forget(first + i);
      }
      nextGroup += taken;
    }
  }

  private Accumulator newAccumulator(int firstGroup) {
    Accumulator accumulator = fresh.get();
    if (accumulator instanceof RankAccumulator ranks) {
      ranks.expect(group -> rows.count(firstGroup + group));
    }
    return accumulator;
  }

  /**
   * Adds all rows of at most so many groups; returns how many groups these are.
   *
   * @param first the number that the next group has in the accumulator
   */
  private int addTo(Accumulator accumulator, int first, int groupsMax) {
    int taken = groupsMax;
    for (long added = 0; batch != null; batch = rows.next(), position = 0) {
      if (selection.length < batch.size()) {
        selection = new int[batch.size()];
        groups = new int[batch.size()];
      }
      long[] numbers = ((LongVector) batch.column(0)).values();
      int count = 0;
      for (; position < batch.size(); position++) {
        int row = batch.position(position);
        if (numbers[row] - nextGroup >= taken) {
          break;
        }
        groups[count] = (int) numbers[row] - nextGroup + first;
        selection[count++] = row;
      }
      if (count > 0) {
        accumulator.ensureGroups(groups[count - 1] + 1);
        accumulator.add(
            Arrays.copyOfRange(batch.columns(), 1, 1 + argumentCount), selection, count, groups);
        afterRows.run();
        added += count;
        taken = added < ROWS_TOGETHER ? taken : groups[count - 1] + 1 - first;
      }
      if (position < batch.size()) {
        break;
      }
    }
    return taken;
  }
}
