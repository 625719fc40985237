package org.orrery.sql.exec.list;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.scan.ColumnSamples;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.RowWidths;
import org.orrery.sql.exec.top.KeptScan;
import org.orrery.sql.exec.top.OuterBounds;
import org.orrery.storage.api.schema.TableSchema;

/** Decides which scans of a subquery become {@link LookedUpLists} or {@link KeptLists}. */
final class ListedTables {
  /** Where a single run may end at its first row, it costs as much as so many listed rows. */
  private static final int EARLY_ROWS_MAX = 16;

  /** The same in a table of {@link #CACHED_ROWS_MAX} or more, where each row decodes blocks. */
  private static final int UNCACHED_ROWS_MAX = 3;

  private static final int CACHED_ROWS_MAX = 1 << 22;

  /** Aggregates that one end of an index may answer. */
  private static final Set<String> OF_EDGES = Set.of("min", "max");

  private ListedTables() {}

  /** Whether the rows for other outer rows can be read, and tested, without anybody noticing. */
  static boolean suits(TableScan scan, @Nullable KeptScan kept) {
    var bounds = new OuterBounds(scan);
    List<Integer> keys = bounds.keyColumns();
    return (kept == null
            ? !keys.isEmpty()
            : kept.groups().asked().stream().allMatch(Exprs::hasNoTrace))
        && !bounds.conditionsOnAround().isEmpty()
        && !scan.withRowIds()
        && keys.stream().map(scan.columnTypes()::get).allMatch(ScanOrder::isKept)
        && bounds.keyBounds().stream().allMatch(each -> Exprs.hasNoTrace(each.value()))
        && bounds.conditionsOnAround().stream().allMatch(Exprs::hasNoTrace)
        && Plans.isPure(scan)
        && !Plans.hasSubqueries(scan);
  }

  /**
   * Whether indexes find few rows for each outer row in all scans of a plan.
   *
   * @param mayEndEarly whether the reader of a single run may stop at its first row
   */
  static boolean haveFewRows(
      PhysicalPlan plan,
      boolean mayEndEarly,
      IdentityHashMap<PhysicalPlan, KeptScan> kept,
      Operators factory) {
    KeptScan below = kept.get(Pipelines.scan(plan));
    if (below != null && (below.isFirst() || plan instanceof TableScan)) {
      return true;
    }
    if (mayEndEarly && isCostlyForLaterRows(plan)) {
      return false;
    }
    if (plan instanceof TableScan scan) {
      return hasFewRows(scan, mayEndEarly, factory.context());
    }
    PhysicalPlan list = PlainSteps.listOf(plan);
    if (list != null) {
      return PlainSteps.isCheap(plan, mayEndEarly, factory)
          && haveFewRows(list, mayEndEarly, kept, factory);
    }
    boolean isEarly =
        switch (plan) {
          case PhysicalPlan.Limit _ -> true;
          case PhysicalPlan.HashAggregate groups ->
              groups.keys().isEmpty()
                  && groups.calls().stream()
                      .allMatch(call -> OF_EDGES.contains(call.function().name()));
          default -> mayEndEarly;
        };
    return inputs(plan, factory).stream()
        .allMatch(each -> haveFewRows(each, isEarly, kept, factory));
  }

  /** Whether a node computes with the texts or documents of all rows of a key. */
  private static boolean isCostlyForLaterRows(PhysicalPlan node) {
    return Exprs.any(Plans.expressions(node), each -> Exprs.has(each, Exprs::isCostlyCall))
        && hasAllRows(node);
  }

  private static boolean hasAllRows(PhysicalPlan list) {
    return switch (list) {
      case TableScan scan -> !scan.isByKey();
      case PhysicalPlan.Limit limit when limit.fetch() != null -> false;
      case PhysicalPlan.HashAggregate _ -> false;
      default -> Plans.inputs(list).stream().anyMatch(ListedTables::hasAllRows);
    };
  }

  /** A node's inputs, without the partitions that this execution leaves out. */
  static List<PhysicalPlan> inputs(PhysicalPlan plan, Operators factory) {
    return plan instanceof PhysicalPlan.Append union
        ? factory.chosen(union).stream().map(union.inputs()::get).toList()
        : Plans.inputs(plan);
  }

  private static boolean hasFewRows(TableScan scan, boolean mayEndEarly, ExecutionContext context) {
    TableSchema table = scan.table();
    // Storage knows the first rows of a hypertable's keys.
    if (mayEndEarly && table.partitioning() != null) {
      return false;
    }
    if (new FewRows(context.access()).isSmall(scan)) {
      return true;
    }
    double rows = context.access().rowsEstimate(table.storageId());
    double rowsAKey = rows;
    boolean isIndexed = false;
    for (int key : new OuterBounds(scan).keyColumns()) {
      int column = scan.columns().get(key);
      isIndexed |= FewRows.isIndexed(scan, column) || SearchCosts.leadsOrder(table, column);
      rowsAKey /=
          Math.max(
              1,
              context
                  .session(ColumnSamples.class)
                  .valueCount(table, column, scan.columnTypes().get(key)));
    }
    if (scan.isByKey() || !isIndexed) {
      return isIndexed;
    }
    return mayEndEarly
        ? rowsAKey * Math.max(1, RowWidths.of(scan, context))
            <= (rows < CACHED_ROWS_MAX ? EARLY_ROWS_MAX : UNCACHED_ROWS_MAX)
        : rowsAKey <= OuterSlice.ROWS_MAX;
  }
}
