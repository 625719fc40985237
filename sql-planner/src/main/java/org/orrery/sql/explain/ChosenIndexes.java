package org.orrery.sql.explain;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.IndexLookups;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.PlanMeasures.InOrder;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.stream.LimitOperator;
import org.orrery.sql.exec.top.OrderedScanOperator;
import org.orrery.sql.plan.bounds.IndexPath;
import org.orrery.storage.api.IndexOrder;

/**
 * The indexes that scans of plain tables go by. Beyond the planned ones, a run chooses those that
 * give a sort's order or find the keys of a join. Without a run, only orders can be foretold.
 */
final class ChosenIndexes {

  private final Catalog catalog;
  private final OperatorFactory factory;
  private final @Nullable PlanMeasures measures;
  private final IdentityHashMap<TableScan, InOrder> expected = new IdentityHashMap<>();

  /**
   * How a scan reads.
   *
   * @param path what the index is asked for
   * @param isBackward whether the rows come against the index's order
   * @param isByJoin whether a join says which keys are looked up
   */
  record Use(IndexPath path, boolean isBackward, boolean isByJoin) {}

  ChosenIndexes(Catalog catalog, OperatorFactory factory) {
    this.catalog = catalog;
    this.factory = factory;
    this.measures = factory.context().measures();
  }

  /** Foretells the order of the scan below a limit. Must come before questions about them. */
  void expect(PhysicalPlan.Limit limit) {
    PhysicalPlan below = limit.input();
    while (below instanceof PhysicalPlan.Project || below instanceof PhysicalPlan.LockRows) {
      below = Plans.inputs(below).getFirst();
    }
    if (measures != null || !(below instanceof PhysicalPlan.Sort sort)) {
      return;
    }
    TableScan scan = Pipelines.scan(sort.input());
    if (scan != null
        && scan.table().partitioning() == null
        && isKnown(limit.offset())
        && isKnown(limit.fetch())
        && Plans.isClosed(scan)
        && !Plans.hasExpression(scan, Expr.Subquery.class::isInstance)) {
      long rows = LimitOperator.rowsNeeded(limit, factory.expressions());
      InOrder order = OrderedScanOperator.expected(sort, rows, factory);
      if (order != null) {
        expected.put(scan, order);
      }
    }
  }

  /** A negative count is no error before a run. */
  private static boolean isKnown(@Nullable Expr count) {
    return count == null || (count instanceof Expr.Constant(Long rows, var _) && rows >= 0);
  }

  /** Whether the index of the scan below a sort leaves nothing to sort. */
  boolean spare(PhysicalPlan.Sort sort) {
    TableScan scan = Pipelines.scan(sort.input());
    InOrder order = scan == null ? null : order(scan);
    return scan != null
        && order != null
        && order.hasAllKeys()
        && indexOf(scan, order.index()) != null;
  }

  /** Null for a scan that goes by no index. */
  @Nullable Use of(TableScan scan) {
    InOrder order = order(scan);
    IndexEntry ordering = order == null ? null : indexOf(scan, order.index());
    if (order != null && ordering != null) {
      return new Use(IndexPath.along(scan, ordering), isBackward(order.index(), ordering), false);
    }
    IndexPath planned = IndexPath.of(scan, catalog);
    PlanMeasures.Measure measure = measures == null ? null : measures.find(scan);
    if (measure != null && order == null && measure.index() != scan.indexes().with(List.of())) {
      for (IndexEntry index : catalog.indexes(scan.table().tableOid())) {
        if (index.oid() == measure.index()) {
          return new Use(IndexPath.along(scan, index), false, true);
        }
      }
    }
    return planned == null ? null : new Use(planned, false, false);
  }

  private @Nullable InOrder order(TableScan scan) {
    PlanMeasures.Measure measure = measures == null ? null : measures.find(scan);
    return measure == null ? expected.get(scan) : measure.order();
  }

  /** Null for a hypertable, whose chunks have orders of their own. */
  private @Nullable IndexEntry indexOf(TableScan scan, IndexOrder order) {
    if (scan.table().partitioning() != null
        || !(catalog.relation(scan.table().tableOid()) instanceof TableEntry table)) {
      return null;
    }
    return catalog.indexes(table.oid()).stream()
        .filter(index -> IndexLookups.of(table, index).contains(order.columnIds()))
        .min(Comparator.comparing(index -> index.predicateSql() != null))
        .orElse(null);
  }

  private static boolean isBackward(IndexOrder order, IndexEntry index) {
    List<Integer> free = order.columnIds().subList(order.fixedCount(), order.columnIds().size());
    return index.keys().stream()
        .filter(
            key -> Each.any(List.of(key.column(), key.storedAs(), key.orderedAs()), free::contains))
        .limit(1)
        .anyMatch(key -> key.isDescending() != order.isDescending());
  }
}
