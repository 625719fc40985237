package org.orrery.sql.exec.top;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PlainOrder;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.scan.ColumnSamples;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/** Estimates how many rows an index finds for the values that a scan asks for. */
final class RareValues {
  static final double UNKNOWN = Double.POSITIVE_INFINITY;

  private RareValues() {}

  /**
   * The fewest rows that one value or list leaves, if another index than an order's has them; else
   * {@link #UNKNOWN}.
   *
   * @param rowCount of the chunks that the scan reads
   */
  static double rowsBeside(
      IndexOrder order,
      TableScan scan,
      ScanRequest request,
      long rowCount,
      ExecutionContext context) {
    List<Integer> walked =
        order.columnIds().subList(0, Math.min(order.columnIds().size(), order.fixedCount() + 1));
    Predicate<ColumnRange> isWalked =
        range -> walked.contains(scan.table().columns().get(range.column()).columnId());
    double ofOthers = UNKNOWN;
    for (ColumnRange range : request.ranges()) {
      if (!isWalked.test(range) && SearchCosts.leadsOrder(scan.table(), range.column())) {
        ofOthers = Math.min(ofOthers, share(range, scan, context));
      }
    }
    for (ColumnRange range : request.ranges()) {
      if (ofOthers == UNKNOWN
          || (isWalked.test(range) && share(range, scan, context) <= ofOthers)) {
        return UNKNOWN;
      }
    }
    return ofOthers * rowCount;
  }

  private static double share(ColumnRange range, TableScan scan, ExecutionContext context) {
    List<Object> listed = range.anyOf();
    boolean isOne =
        range.low() != null
            && range.high() != null
            && PlainOrder.compare(range.low(), range.high()) == 0;
    SqlType type = isOne || listed != null ? type(scan, range.column()) : null;
    return type == null
        ? UNKNOWN
        : (listed == null ? 1 : Math.max(1, listed.size()))
            / ColumnSamples.of(context).valueCount(scan.table(), range.column(), type);
  }

  private static @Nullable SqlType type(TableScan scan, int column) {
    for (KeptExpression kept : scan.indexes().kept()) {
      if (kept.column() == column) {
        return kept.type();
      }
    }
    int place = scan.columns().indexOf(column);
    return place < 0 ? null : scan.columnTypes().get(place);
  }
}
