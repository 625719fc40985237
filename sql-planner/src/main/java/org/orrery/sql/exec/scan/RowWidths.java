package org.orrery.sql.exec.scan;

import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SearchCosts;

/**
 * What long strings add to the cost of reading a whole table, such as documents that a subquery
 * would otherwise look up one by one.
 */
public final class RowWidths {

  /** So many bytes are unpacked and kept in the time that a narrow row takes, roughly. */
  private static final double BYTES_A_ROW = 64;

  /** Fewer rows are soon read, however wide they are. */
  private static final double ROWS_MIN = 1024;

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
    double further = of(scan, factory.context()) - 1;
    long table = scan.table().storageId();
    return further > 0
        ? further * Math.min(rowsMax, factory.context().access().rowsEstimate(table))
        : 0;
  }

  /** As how many narrow rows the strings count that a scan reads of a row. */
  public static double of(TableScan scan, ExecutionContext context) {
    return ColumnSamples.of(context).width(scan.table(), scan.columns()) / BYTES_A_ROW;
  }
}
