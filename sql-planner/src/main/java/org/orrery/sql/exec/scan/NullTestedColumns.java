package org.orrery.sql.exec.scan;

import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;
import org.orrery.sql.exec.ColumnUse;
import org.orrery.sql.exec.DeferredInput;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;

/**
 * The strings of a long scan of which its conditions and its reader only ask whether they are NULL.
 * Storage need not unpack them. One thread.
 */
final class NullTestedColumns {

  private final TableScan scan;
  private final Supplier<ColumnUse> use;
  private int rowsBefore = DeferredInput.ROWS_BEFORE;
  private @Nullable BitSet columns;

  NullTestedColumns(TableScan scan, Supplier<ColumnUse> use) {
    this.scan = scan;
    this.use = use;
  }

  /** Counts the rows of a block that is about to be read. */
  void begin(int rowCount) {
    if (columns == null) {
      rowsBefore -= rowCount;
      columns = rowsBefore > 0 ? null : find();
    }
  }

  private BitSet find() {
    var values = (BitSet) use.get().values().clone();
    if (scan.filter() != null) {
      Exprs.addValueInputs(scan.filter(), values);
    }
    var found = new BitSet();
    List<Integer> read = scan.columns();
    for (int i = 0; i < read.size(); i++) {
      found.set(
          i,
          !values.get(i) && scan.table().columns().get(read.get(i)).kind() == PhysicalKind.BYTES);
    }
    return found;
  }

  boolean has(int column) {
    return columns != null && columns.get(column);
  }
}
