package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.sort.RowOrder;

/**
 * The rows of a block that may be among the first of an order. A scan below a top-N picks them by
 * the sort keys before it unpacks long strings, or fetches rows that lie in many blocks. Of equal
 * rows the earliest stay, as in the top-N itself.
 */
final class Contenders {

  /** Shorter strings are unpacked sooner than their rows are compared. */
  private static final double STRING_BYTES_MIN = 192;

  /** Fewer scattered rows are fetched as fast as they are compared. */
  private static final int GATHERED_MIN = 64;

  private final TableScan scan;
  private final List<SortKey> keys;
  private final int rowsWanted;
  private final ExecutionContext context;

  /** Null until it is needed. */
  private @Nullable Boolean hasLongStrings;

  private @Nullable RowOrder order;

  Contenders(
      TableScan scan,
      boolean hasText,
      List<SortKey> keys,
      int rowsWanted,
      ExecutionContext context) {
    this.hasLongStrings = hasText ? null : false;
    this.scan = scan;
    this.keys = keys;
    this.rowsWanted = rowsWanted;
    this.context = context;
  }

  /** Narrows the selection of a batch whose selected rows have passed the scan's filter. */
  void select(Batch batch, boolean isGathered, ScanFilter.Columns columns) {
    if (batch.size() < 2L * rowsWanted
        || !((isGathered && batch.size() >= GATHERED_MIN) || hasLongStrings())) {
      return;
    }
    RowOrder by = order == null ? new RowOrder(keys, scan.types()) : order;
    order = by;
    keys.forEach(key -> columns.load(key.column()));
    Vector[] values = batch.columns();
    Comparator<Integer> worstFirst = (a, b) -> by.compare(values, b, values, a);
    var best = new PriorityQueue<>(rowsWanted, worstFirst.thenComparing(Comparator.reverseOrder()));
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      if (i < rowsWanted) {
        best.add(row);
      } else if (by.compare(values, row, values, best.element()) < 0) {
        best.remove();
        best.add(row);
      }
    }
    batch.select(best.stream().mapToInt(Integer::intValue).sorted().toArray(), rowsWanted);
  }

  private boolean hasLongStrings() {
    if (hasLongStrings == null) {
      var others = new ArrayList<>(scan.columns());
      keys.forEach(key -> others.remove(/* element */ scan.columns().get(key.column())));
      hasLongStrings =
          context.hasTables()
              && ColumnSamples.of(context).width(scan.table(), others) >= STRING_BYTES_MIN;
    }
    return hasLongStrings;
  }
}
