package org.orrery.sql.exec.scan;

import java.util.List;
import java.util.stream.IntStream;
import org.orrery.base.error.OrreryException;
import org.orrery.data.BytesVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.RowSelection;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;

/**
 * What long strings add to the cost of reading a whole table, such as documents that a subquery
 * would otherwise look up one by one. The lengths come from the first few rows of the scan.
 */
public final class RowWidths {

  /** So many bytes are unpacked and kept in the time that a narrow row takes, roughly. */
  private static final double BYTES_A_ROW = 64;

  /** Fewer rows are read without a sample, which costs as much as a few look-ups. */
  private static final double ROWS_MIN = 1024;

  private static final int SAMPLE_ROWS = 16;

  private RowWidths() {}

  /**
   * The further cost of a plan for all outer rows, in narrow rows. It is 0 where each run searches
   * a table, and so may unpack as much.
   *
   * @param run the plan for one outer row
   * @param rows about how many rows {@code all} gives
   */
  public static double surcharge(
      PhysicalPlan run, PhysicalPlan all, double rows, Operators factory) {
    if (rows < ROWS_MIN || !factory.context().hasTables() || !SearchCosts.needsNoSearch(run)) {
      return 0;
    }
    var sum = new double[1];
    Plans.visit(
        all,
        node -> {
          if (node instanceof TableScan scan) {
            sum[0] += ofScan(scan, rows, factory);
          }
        });
    return sum[0];
  }

  private static double ofScan(TableScan scan, double rowsMax, Operators factory) {
    double further = stringBytes(scan, factory) / BYTES_A_ROW - 1;
    long table = scan.table().storageId();
    return further > 0
        ? further * Math.min(rowsMax, factory.context().access().rowsEstimate(table))
        : 0;
  }

  /** The bytes of the strings that a scan reads of a row; 0 when that is not known. */
  private static double stringBytes(TableScan scan, Operators factory) {
    List<Integer> strings =
        IntStream.range(0, scan.columns().size())
            .filter(
                i -> scan.table().columns().get(scan.columns().get(i)).kind() == PhysicalKind.BYTES)
            .boxed()
            .toList();
    if (strings.isEmpty() || Plans.readsAround(scan) || Plans.hasSubqueries(scan)) {
      return 0;
    }
    ScanSplits splits;
    try {
      splits = TableScanOperator.splits(scan, factory);
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e)) {
        throw e;
      }
      // Whoever reads the rows meets the failing bound again.
      return 0;
    }
    ScanRequest request = splits.request();
    if (request == null || splits.all().isEmpty()) {
      return 0;
    }
    try (ScanCursor rows =
        factory.context().access().open(request.whole(), splits.all().getLast())) {
      return rows.next() ? stringBytes(rows, strings) : 0;
    }
  }

  private static double stringBytes(ScanCursor block, List<Integer> columns) {
    int count = Math.min(SAMPLE_ROWS, block.visibleCount());
    int[] visible = block.visible();
    int[] sample = visible == null ? IntStream.range(0, count).toArray() : visible;
    double bytes = 0;
    for (int column : columns) {
      var values = (BytesVector) block.column(column, new RowSelection(sample, count));
      for (int i = 0; i < count; i++) {
        bytes += values.isNull(sample[i]) ? 0 : values.lengths()[sample[i]];
      }
    }
    return bytes / count;
  }
}
