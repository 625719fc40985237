package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.FirstOfKeys;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TopBound;
import org.orrery.sql.exec.top.LastBlocks;
import org.orrery.sql.exec.top.OrderedScanOperator;
import org.orrery.sql.exec.top.TimeRounds;
import org.orrery.sql.exec.top.TopOfParts;

/**
 * The rows with the least or greatest value of columns, which are all that {@code min}, {@code
 * max}, {@code first} and {@code last} without grouping need: the first ones in the orders of
 * indexes.
 */
final class EdgeRows implements Operator {

  /** With fewer chunks, all statistics are read. */
  private static final int CHUNKS_MIN = 4;

  private final List<Operator> orders;
  private int next;

  private EdgeRows(List<Operator> orders) {
    this.orders = orders;
  }

  /**
   * The rows; null when not all of them are found sooner than by reading all rows.
   *
   * @param isSummarised whether statistics answer for most blocks, which only an index is better
   *     than
   */
  static @Nullable EdgeRows of(
      PhysicalPlan.HashAggregate plan, OperatorFactory factory, boolean isSummarised) {
    List<PhysicalPlan.Sort> sorts = plan.keys().isEmpty() ? factory.edges(plan) : List.of();
    if (sorts.isEmpty()) {
      return null;
    }
    // Of rows that tie, first and last take the one that a scan meets first.
    boolean isAnyTieEnough = plan.calls().stream().allMatch(call -> call.arguments().size() == 1);
    List<Operator> orders = new ArrayList<>();
    for (PhysicalPlan.Sort sort : sorts) {
      Operator order = factory.firstBeyond(sort);
      if (order == null && isAnyTieEnough) {
        order = factory.firstByTime(sort, 1);
      }
      if (order == null
          && isAnyTieEnough
          && Plans.hasEffects(sort.input())
          && TimeRounds.isByTime(sort, factory)) {
        order = factory.topByTime(sort, 1);
      }
      if (order == null) {
        order = factory.firstInOrder(sort, 1, () -> factory.topOfAll(sort, 1));
      }
      if (order == null && isAnyTieEnough && sorts.size() == 1) {
        order = factory.searched(sort.input(), sort.keys(), 1, () -> factory.topOfAll(sort, 1));
      }
      if (order == null && hasShortCut(sort, factory, isSummarised)) {
        order = factory.topOfAll(sort, 1);
      }
      if (order == null) {
        orders.forEach(Operator::close);
        return null;
      }
      orders.add(order);
    }
    return new EdgeRows(orders);
  }

  /** Whether a subquery finds each of the rows in an order that it keeps for all outer rows. */
  static boolean areRepeated(PhysicalPlan.HashAggregate plan, OperatorFactory factory) {
    List<PhysicalPlan.Sort> sorts = plan.keys().isEmpty() ? factory.edges(plan) : List.of();
    return !sorts.isEmpty() && sorts.stream().allMatch(sort -> factory.orderOfEdge(sort) != null);
  }

  /** The sorts whose first rows the aggregates need; none when they need other rows too. */
  static List<PhysicalPlan.Sort> sorts(PhysicalPlan.HashAggregate plan) {
    var sorts = new ArrayList<PhysicalPlan.Sort>();
    for (SortKey key : keys(plan)) {
      sorts.add(new PhysicalPlan.Sort(plan.input(), List.of(key)));
    }
    return sorts;
  }

  /** Whether the search for a sort's first row can leave out blocks or partitions. */
  private static boolean hasShortCut(
      PhysicalPlan.Sort sort, OperatorFactory factory, boolean isSummarised) {
    TopOfParts parts = factory.parts(sort, 1);
    if (parts != null) {
      return parts.areScans();
    }
    TopBound bound = Pipelines.topBound(sort.input(), sort.keys().getFirst());
    return bound != null
        && (!isSummarised || (bound.isTimeColumn() && testsAllSeries(sort, factory)))
        && Pipelines.mayReadAgain(sort.input());
  }

  /** Whether a condition may keep statistics from answering for a block of each series. */
  private static boolean testsAllSeries(PhysicalPlan.Sort sort, OperatorFactory factory) {
    PhysicalPlan.TableScan scan = Pipelines.scan(sort.input());
    return scan != null
        && scan.filter() != null
        && !FewRows.asksForValues(scan)
        && factory.readsTableOf(LastBlocks.ROWS_MIN, scan);
  }

  /**
   * For each end of a hypertable's time that the aggregates ask for, a bound that leaves only the
   * chunks from one row of the best chunk on. None for other aggregates.
   */
  static List<TopBound> ofTime(PhysicalPlan.HashAggregate plan, OperatorFactory factory) {
    var keys = new ArrayList<>(keys(plan));
    var bounds = new ArrayList<TopBound>();
    for (SortKey key : keys) {
      TopBound bound = Pipelines.topBound(plan.input(), key);
      if (bound == null || !bound.isTimeColumn() || !Pipelines.mayReadAgain(plan.input())) {
        return List.of();
      }
      bounds.add(bound);
    }
    for (int i = 0; i < keys.size(); i++) {
      try (var input = new SharedInput(plan.input(), factory, List.of(), bounds.get(i));
          Operator rows = input.start()) {
        ScanSplits splits = input.splits();
        if (splits == null || splits.all().size() < CHUNKS_MIN) {
          return List.of();
        }
        Batch first = rows.next();
        if (first == null) {
          // No chunk has a row, so none needs to be read again.
          bounds.get(i).set(keys.get(i).isDescending() ? Long.MAX_VALUE : Long.MIN_VALUE);
          return List.of(bounds.get(i));
        }
        bounds
            .get(i)
            .set(((LongVector) first.column(keys.get(i).column())).getLong(first.position(0)));
      }
    }
    return bounds;
  }

  /** The orders whose first rows the aggregates need; none when they need other rows too. */
  private static Set<SortKey> keys(PhysicalPlan.HashAggregate plan) {
    if (!plan.keys().isEmpty() || plan.groupingSets().size() != 1) {
      return Set.of();
    }
    Set<SortKey> keys = new LinkedHashSet<>();
    for (AggregateCall call : plan.calls()) {
      SortKey key = key(call, plan.input());
      if (key == null) {
        return Set.of();
      }
      keys.add(key);
    }
    return keys;
  }

  private static @Nullable SortKey key(AggregateCall call, PhysicalPlan input) {
    FirstOfKeys.Edge edge = FirstOfKeys.edge(call);
    // Columns of these types are compared without a function.
    return edge.column() >= 0 && OrderedScanOperator.mayOrder(input.types().get(edge.column()))
        ? new SortKey(edge.column(), call.function(), edge.isLast(), false)
        : null;
  }

  @Override
  public @Nullable Batch next() {
    if (next == orders.size()) {
      return null;
    }
    try (Operator order = orders.get(next)) {
      Batch batch = order.next();
      // All orders have the same rows, so if one has none, the others need not search.
      next = batch == null ? orders.size() : next + 1;
      return batch == null ? null : batch.range(0, 1);
    }
  }

  @Override
  public void close() {
    orders.forEach(Operator::close);
  }
}
