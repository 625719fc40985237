package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.group.Grouping;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.RowOrder;
import org.orrery.sql.exec.sort.SortedRows;

/** Sorts or groups the rows of each {@linkplain OuterSlice owner}, by making it the first key. */
final class WholeLists implements Operator {
  private final Operator input;
  private final PhysicalPlan plan;
  private final OuterSlice slice;
  private final ExecutionContext context;
  private @Nullable Supplier<@Nullable Batch> result;

  /** {@code plan} is the sort or the grouping of a single list. */
  WholeLists(Operator input, PhysicalPlan plan, OuterSlice slice, ExecutionContext context) {
    this.input = input;
    this.plan = plan;
    this.slice = slice;
    this.context = context;
  }

  @Override
  public @Nullable Batch next() {
    if (result == null) {
      result =
          plan instanceof PhysicalPlan.Sort sort
              ? sorted(sort)::next
              : grouped((PhysicalPlan.HashAggregate) plan).reader()::next;
    }
    return result.get();
  }

  /** The same keys of rows with their owners in front. */
  static List<SortKey> moved(List<SortKey> keys) {
    return keys.stream()
        .map(
            key ->
                new SortKey(key.column() + 1, key.lessThan(), key.isDescending(), key.nullsFirst()))
        .toList();
  }

  private static AggregateCall moved(AggregateCall call) {
    return new AggregateCall(
        call.function(),
        call.arguments().stream().map(column -> column + 1).toList(),
        call.filter() < 0 ? call.filter() : call.filter() + 1,
        call.isDistinct(),
        moved(call.order()),
        call.type());
  }

  private SortedRows sorted(PhysicalPlan.Sort sort) {
    var rows = new RowStore(OuterSlice.withOwner(sort.types()));
    for (Batch batch = input.next(); batch != null; batch = input.next()) {
      rows.append(batch);
      slice.holds(rows.retainedBytes());
    }
    var keys = new ArrayList<>(moved(sort.keys()));
    // Integers are ordered without their operator.
    keys.addFirst(new SortKey(0, keys.getFirst().lessThan(), false, false));
    return SortedRows.sort(rows, new RowOrder(keys, rows.types()), context);
  }

  /** Groups come in the order of their first rows, so their owners ascend. */
  private RowStore grouped(PhysicalPlan.HashAggregate ofOne) {
    var keys = new ArrayList<>(List.of(0));
    ofOne.keys().forEach(column -> keys.add(column + 1));
    List<Integer> set = IntStream.range(0, keys.size()).boxed().toList();
    var ofAll =
        new PhysicalPlan.HashAggregate(
            new PhysicalPlan.Values(List.of(), OuterSlice.withOwner(ofOne.input().types())),
            keys,
            List.of(set),
            ofOne.calls().stream().map(WholeLists::moved).toList());
    var groups = new Grouping(ofAll, set, 0, false, context);
    try {
      if (ofOne.keys().isEmpty()) {
        groups.addEmpty(new Batch(new Vector[] {slice.allOwners()}, slice.size()));
      }
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        groups.add(batch);
        slice.holds(groups.retainedBytes());
      }
      groups.finish(() -> slice.holds(groups.retainedBytes()));
      var rows = new RowStore(ofAll.types());
      for (Batch batch = groups.results(0);
          batch != null;
          batch = groups.results(rows.rowCount())) {
        rows.append(batch);
      }
      return rows;
    } finally {
      groups.close();
    }
  }

  @Override
  public boolean rewind() {
    result = null;
    return input.rewind();
  }

  @Override
  public void close() {
    result = null;
    input.close();
  }
}
