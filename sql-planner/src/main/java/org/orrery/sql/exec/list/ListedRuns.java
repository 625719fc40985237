package org.orrery.sql.exec.list;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.eval.Subplans.Need;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SearchCosts;

/** Decides which parts of a subquery with joins or subqueries become {@link SingleRuns}. */
final class ListedRuns {

  /** So many rows are looked up in the time of one run. */
  static final int ROWS_A_RUN = 24;

  private final ListPlanner planner;
  private final Operators factory;
  private int plannedCount;

  ListedRuns(ListPlanner planner, Operators factory) {
    this.planner = planner;
    this.factory = factory;
  }

  /** How many plans it has given. It grows while a node above one of them is planned. */
  int plannedCount() {
    return plannedCount;
  }

  /** Runs of a node that has few rows; null for other nodes. */
  @Nullable ListPlan of(PhysicalPlan plan, ListDemand demand) {
    if (!planner.isCompound()) {
      return null;
    }
    return switch (plan) {
      // The scan would not end early.
      case TableScan _
          when demand.mayEndEarly()
              && (ListPlanner.isCompound(plan) || planner.isCostly(plan, Batch.ROWS_MAX)) ->
          null;
      case TableScan scan
          when demand.need() == Need.ANY_ROW
              && SearchCosts.isLookedUp(scan)
              && (demand.keys().isEmpty() || isNarrow(scan)) ->
          tried(scan);
      case TableScan scan when isNarrow(scan) -> whole(scan, ListPlanner.GUESSED_ROWS);
      case PhysicalPlan.HashAggregate groups
          when groups.keys().isEmpty() && !ListPlanner.isCompound(plan) ->
          whole(plan, 1);
      case PhysicalPlan.Limit limit
          when limit.fetch() instanceof Expr.Constant(Long count, var _)
              && count > 0
              && count <= ListPlanner.ROWS_MAX
              && ListLimit.suits(limit) ->
          !ListPlanner.isCompound(plan)
              ? whole(plan, (double) count)
              : firstRowsJoined(limit, count.intValue());
      default -> null;
    };
  }

  /** Runs of a nested subquery that reads one row; null for other kinds. */
  @Nullable ListPlan of(Expr.Subquery subquery) {
    PhysicalPlan plan = subquery.plan();
    return switch (subquery.kind()) {
      case SCALAR -> whole(plan, 1);
      case EXISTS ->
          planned(
              plan,
              1,
              operators -> new SingleRuns(plan, () -> factory.anyRow(plan), _ -> 1, operators));
      case ANY, ALL, ARRAY -> null;
    };
  }

  private @Nullable ListPlan whole(PhysicalPlan plan, double rows) {
    return planned(
        plan,
        rows,
        operators ->
            new SingleRuns(plan, () -> factory.create(plan), _ -> Long.MAX_VALUE, operators));
  }

  private @Nullable ListPlan tried(TableScan scan) {
    return planned(
        scan,
        ExistsTrial.TRIED_ROWS,
        operators ->
            operators
                .trial()
                .cut(
                    new SingleRuns(
                        scan,
                        () -> factory.create(scan),
                        _ -> operators.trial().rowsMax(),
                        operators)));
  }

  private @Nullable ListPlan planned(PhysicalPlan plan, double rows, ListPlan.Maker maker) {
    boolean isIndexed = plan instanceof TableScan || SearchCosts.needsNoSearch(plan);
    if (!isIndexed
        || Plans.isClosed(plan)
        || !Plans.scansStorage(plan)
        || !ListExpressions.isQuiet(plan)) {
      return null;
    }
    plannedCount++;
    return new ListPlan(rows, ROWS_A_RUN, 0, maker);
  }

  /** Joins the first few rows of the table that a limit sorts by. */
  private @Nullable ListPlan firstRowsJoined(PhysicalPlan.Limit limit, int count) {
    PhysicalPlan first =
        limit.offset() == null && limit.tieKeys().isEmpty()
            ? overFirstRows(limit.input(), count)
            : null;
    ListPlan tried = first == null ? null : planner.of(first, new ListDemand(Need.ALL_ROWS));
    return tried == null
        ? null
        : tried
            .withRows(count)
            .then(
                (rows, operators) -> {
                  var full =
                      new FullLists(
                          new ListLimit(rows, limit, operators),
                          limit.types(),
                          count,
                          operators.slice());
                  var others =
                      new SingleRuns(limit, () -> factory.create(limit), full::missing, operators);
                  return new UnitedLists(List.of(full, others), limit.types(), operators.slice());
                });
  }

  private @Nullable PhysicalPlan overFirstRows(PhysicalPlan plan, int count) {
    if (plan instanceof PhysicalPlan.Project(var input, var columns)) {
      PhysicalPlan below = overFirstRows(input, count);
      return below == null ? null : new PhysicalPlan.Project(below, columns);
    }
    return plan instanceof PhysicalPlan.Sort sort ? factory.overFirstRows(sort, count) : null;
  }

  /**
   * Whether an index finds a scan's rows by a list or the terms of an outer row, or between two
   * ends.
   */
  private static boolean isNarrow(TableScan scan) {
    boolean hasList =
        scan.table().partitioning() == null
            && Each.any(scan.bounds(), bound -> bound.comparison() == TableScan.Comparison.ANY);
    return Each.any(scan.indexes().asked().terms(), term -> ListExpressions.varies(term.value()))
        || (SearchCosts.isLookedUp(scan) && (hasList || hasBothEnds(scan)));
  }

  private static boolean hasBothEnds(TableScan scan) {
    var starts = new BitSet();
    var ends = new BitSet();
    for (TableScan.Bound bound : scan.bounds()) {
      switch (bound.comparison()) {
        case GREATER, GREATER_OR_EQUAL -> starts.set(bound.column());
        case LESS, LESS_OR_EQUAL -> ends.set(bound.column());
        case EQUAL, ANY -> {}
      }
    }
    return starts.intersects(ends);
  }
}
