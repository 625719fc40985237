package org.orrery.sql.exec.group;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.exec.sort.RowOrder;
import org.orrery.sql.exec.sort.SortedRows;
import org.orrery.sql.function.Accumulator;

/**
 * The rows of an aggregate with ORDER BY, sorted by group. They are added when the results are
 * asked for, a few groups at a time. So an array or a document lives only until it is a result.
 */
final class OrderedGroups {
  /** An accumulator takes no further group once it has so many rows. */
  private static final int ROWS_TOGETHER = 8 * Batch.ROWS_MAX;

  private final SortedRows rows;
  private final int argumentCount;
  private final Supplier<Accumulator> fresh;
  private final ExecutionContext context;
  private final int[] selection;
  private final int[] groups;
  private @Nullable Batch batch;
  private int position;
  private int nextGroup;

  /** Sorts rows of group, arguments and further keys. */
  OrderedGroups(
      RowStore unsorted,
      List<SortKey> order,
      int argumentCount,
      Supplier<Accumulator> fresh,
      ExecutionContext context) {
    var keys = new ArrayList<>(order);
    // Integers are ordered without their operator.
    keys.addFirst(new SortKey(0, order.getFirst().lessThan(), false, false));
    this.rows = SortedRows.sort(unsorted, new RowOrder(keys, unsorted.types()), context);
    this.argumentCount = argumentCount;
    this.fresh = fresh;
    this.context = context;
    this.selection = new int[Math.min(unsorted.rowCount(), Batch.ROWS_MAX)];
    this.groups = new int[selection.length];
    this.batch = rows.next();
  }

  /** Writes the results of the next groups to rows from 0 on. */
  void results(int firstGroup, int count, Vector target) {
    Invariant.check(firstGroup == nextGroup, "groups are asked for in their order");
    while (nextGroup < firstGroup + count) {
      Accumulator accumulator = fresh.get();
      int taken = addTo(accumulator, firstGroup + count - nextGroup);
      accumulator.ensureGroups(taken);
      Vector part = taken == count ? target : Vector.allocate(target.kind(), taken);
      accumulator.results(0, taken, part);
      if (taken < count) {
        VectorCopy.gather(part, null, 0, taken, target, nextGroup - firstGroup);
      }
      nextGroup += taken;
    }
  }

  /** Adds all rows of at most so many groups; returns how many groups these are. */
  private int addTo(Accumulator accumulator, int groupsMax) {
    int taken = groupsMax;
    for (long added = 0; batch != null; batch = rows.next(), position = 0) {
      context.checkCancelled();
      long[] numbers = ((LongVector) batch.column(0)).values();
      int count = 0;
      for (; position < batch.size() && numbers[position] - nextGroup < taken; position++) {
        groups[count] = (int) numbers[position] - nextGroup;
        selection[count++] = position;
      }
      if (count > 0) {
        accumulator.ensureGroups(groups[count - 1] + 1);
        accumulator.add(
            Arrays.copyOfRange(batch.columns(), 1, 1 + argumentCount), selection, count, groups);
        added += count;
        taken = added < ROWS_TOGETHER ? taken : groups[count - 1] + 1;
      }
      if (position < batch.size()) {
        break;
      }
    }
    return taken;
  }
}
