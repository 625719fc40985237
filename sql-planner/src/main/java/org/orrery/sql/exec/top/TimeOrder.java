package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.spool.StoredRowsOperator;
import org.orrery.sql.exec.stream.ProjectOperator;

/**
 * The first rows of a hypertable in a sort by {@link RisingKey}s alone, found in the order of the
 * time. If the keys never fall, the first rows by time are the answer. Otherwise only the rows
 * within the keys' margin of them can be better, and a second pass reads these.
 */
public final class TimeOrder implements Operator {

  private final PhysicalPlan.Sort sort;
  private final List<RisingKey> keys;
  private final PhysicalPlan.Limit byTime;
  private final int rowsNeeded;
  private final Operators factory;
  private final Function<PhysicalPlan.Sort, Operator> top;
  private @Nullable Operator rows;

  private TimeOrder(
      PhysicalPlan.Sort sort,
      List<RisingKey> keys,
      PhysicalPlan.Limit byTime,
      int rowsNeeded,
      Operators factory,
      Function<PhysicalPlan.Sort, Operator> top) {
    this.sort = sort;
    this.keys = keys;
    this.byTime = byTime;
    this.rowsNeeded = rowsNeeded;
    this.factory = factory;
    this.top = top;
  }

  /**
   * The first rows of a sort, in order; null when the time does not give them.
   *
   * @param limits the limits by time of sorts, so that each run of a subquery has the same node
   * @param top makes what finds the first rows by reading all of a sort's input
   */
  public static @Nullable Operator of(
      PhysicalPlan.Sort sort,
      int rowsNeeded,
      Operators factory,
      Map<PhysicalPlan.Sort, PhysicalPlan.Limit> limits,
      Function<PhysicalPlan.Sort, Operator> top) {
    if (rowsNeeded == 0
        || !(sort.input() instanceof PhysicalPlan.Project(PhysicalPlan input, List<Expr> columns))
        || Pipelines.scan(input) == null) {
      return null;
    }
    List<RisingKey> keys = keys(sort, factory);
    int time = keys.isEmpty() ? -1 : timeColumn(input, keys.getFirst());
    if (time < 0 || !Plans.isRepeatable(sort.input())) {
      return null;
    }
    var count = new Expr.Constant((long) rowsNeeded, BuiltinTypes.INT8);
    PhysicalPlan.Limit byTime = limits.get(sort);
    if (byTime == null) {
      SortKey order = keys.getFirst().byTime(time, sort.keys().getFirst().isDescending());
      var sorted = new PhysicalPlan.Sort(input, List.of(order));
      byTime = new PhysicalPlan.Limit(sorted, null, count, List.of());
      limits.put(sort, byTime);
    } else if (!count.equals(byTime.fetch())) {
      // The row around gives the count, and the execution would keep a node for each run.
      return null;
    }
    return keys.stream().allMatch(RisingKey::neverFalls)
        ? new ProjectOperator(factory.create(byTime), columns, factory.expressions())
        : new TimeOrder(sort, keys, byTime, rowsNeeded, factory, top);
  }

  /** The keys of a sort; none unless the first is computed and all rise in one direction. */
  private static List<RisingKey> keys(PhysicalPlan.Sort sort, Operators factory) {
    var keys = new ArrayList<RisingKey>();
    for (SortKey each : sort.keys()) {
      RisingKey key = RisingKey.of(sort.input(), each.column(), factory);
      if (key == null
          || each.isDescending() != sort.keys().getFirst().isDescending()
          // An index has the order of the time, and perhaps that of an expression.
          || (keys.isEmpty() && (key.isTime() || !key.scan().indexes().kept().isEmpty()))) {
        return List.of();
      }
      keys.add(key);
    }
    return keys;
  }

  /** The time's place in the output of a chain over the key's scan; -1 when it has none. */
  private static int timeColumn(PhysicalPlan chain, RisingKey key) {
    for (int column = 0; column < chain.types().size(); column++) {
      if (Pipelines.scanColumn(chain, column) == key.timeColumn()) {
        return column;
      }
    }
    return -1;
  }

  /** Finds the first rows by time, and sorts those that may be as good. */
  private Operator start() {
    SortKey order = ((PhysicalPlan.Sort) byTime.input()).keys().getFirst();
    var first = new RowStore(byTime.types());
    try (Operator found = factory.create(byTime)) {
      for (Batch batch = found.next(); batch != null; batch = found.next()) {
        first.append(batch);
      }
    }
    if (first.rowCount() < rowsNeeded) {
      return sorted(first);
    }
    int last = rowsNeeded - 1;
    long time =
        ((LongVector) first.columnOf(last, order.column())).getLong(RowStore.positionOf(last));
    long margin = 1 + keys.stream().mapToLong(key -> key.margin(time, time)).max().orElseThrow();
    long edge = order.isDescending() ? time - margin : time + margin;
    if (edge < time != order.isDescending()) {
      // Nothing lies so far beyond an infinite time.
      return top.apply(sort);
    }
    RisingKey key = keys.getFirst();
    PhysicalPlan near =
        key.with(sort.input(), key.before(key.scan(), edge, order.isDescending()), null);
    return top.apply(new PhysicalPlan.Sort(near, sort.keys()));
  }

  /** The sort of all the rows that its projection has as input. */
  private Operator sorted(RowStore all) {
    List<Expr> columns = ((PhysicalPlan.Project) sort.input()).expressions();
    var projected =
        new ProjectOperator(new StoredRowsOperator(all), columns, factory.expressions());
    return new TopOperator(projected, sort, rowsNeeded, factory.context(), null);
  }

  @Override
  public @Nullable Batch next() {
    rows = rows == null ? start() : rows;
    return rows.next();
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
  }
}
