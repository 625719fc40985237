package org.orrery.sql.exec.scan;

import java.util.ArrayList;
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
 * the sort keys before it unpacks long strings. A row is left out only if as many rows of its own
 * block come strictly before it as are wanted, so ties are decided as without this.
 */
final class Contenders {

  /** Shorter strings are unpacked sooner than their rows are compared. */
  private static final double STRING_BYTES_MIN = 192;

  private final TableScan scan;
  private final List<SortKey> keys;
  private final int rowsWanted;
  private final ExecutionContext context;
  private boolean isDecided;

  /** Null where picking does not pay. */
  private @Nullable RowOrder order;

  Contenders(TableScan scan, List<SortKey> keys, int rowsWanted, ExecutionContext context) {
    this.scan = scan;
    this.keys = keys;
    this.rowsWanted = rowsWanted;
    this.context = context;
  }

  /** Narrows the selection of a batch whose selected rows have passed the scan's filter. */
  void select(Batch batch, ScanFilter.Columns columns) {
    RowOrder by = batch.size() < 2L * rowsWanted ? null : order();
    if (by == null) {
      return;
    }
    keys.forEach(key -> columns.load(key.column()));
    Vector[] values = batch.columns();
    var best = new PriorityQueue<Integer>(rowsWanted, (a, b) -> by.compare(values, b, values, a));
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      if (i < rowsWanted) {
        best.add(row);
      } else if (by.compare(values, row, values, best.element()) < 0) {
        best.remove();
        best.add(row);
      }
    }
    int last = best.element();
    var kept = new int[batch.size()];
    int count = 0;
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      if (by.compare(values, row, values, last) <= 0) {
        kept[count++] = row;
      }
    }
    batch.select(kept, count);
  }

  private @Nullable RowOrder order() {
    if (!isDecided) {
      isDecided = true;
      order = pays() ? new RowOrder(keys, scan.types()) : null;
    }
    return order;
  }

  private boolean pays() {
    var others = new ArrayList<>(scan.columns());
    for (SortKey key : keys) {
      if (key.column() >= scan.columns().size()) {
        return false;
      }
      others.remove(/* element */ scan.columns().get(key.column()));
    }
    return context.hasTables()
        && context.session(ColumnSamples.class).width(scan.table(), others) >= STRING_BYTES_MIN;
  }
}
