package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.orrery.base.list.Each;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans.TableSizes;
import org.orrery.storage.api.schema.TableSchema;

/**
 * What the rows cost that a subquery's own conditions reject, such as those of other tenants under
 * a row policy. Look-ups for single outer rows never meet them; reading for all outer rows does.
 */
public final class SearchCosts {

  /** So many rows are rejected in the time in which one is kept, roughly. */
  public static final int REJECTED_A_KEPT_ROW = 8;

  private SearchCosts() {}

  /**
   * The cost in kept rows of searching the tables in which a run looks its outer row up. It is 0
   * where each run must search a table too.
   *
   * @param run the plan for one outer row
   */
  public static double ofAll(PhysicalPlan run, TableSizes sizes) {
    if (!needsNoSearch(run)) {
      return 0;
    }
    var scans = new ArrayList<TableScan>();
    Plans.visit(
        run,
        node -> {
          if (node instanceof TableScan scan && Plans.readsAround(scan)) {
            scans.add(scan);
          }
        });
    double rows = 0;
    for (TableScan scan : scans) {
      boolean isNarrowed =
          hasLeadingBound(scan, false)
              || scan.indexes().ofPartial() != 0
              || !scan.indexes().asked().equals(ScanIndexes.NONE.asked());
      rows += isNarrowed ? 0 : sizes.rowsOf(scan);
    }
    return rows / REJECTED_A_KEPT_ROW;
  }

  /** Whether an index finds the outer row's rows in each scan that reads that row. */
  public static boolean needsNoSearch(PhysicalPlan run) {
    return !Plans.has(
        run,
        node ->
            node instanceof TableScan scan
                && Plans.readsAround(scan)
                && !hasLeadingBound(scan, true));
  }

  /** Whether a plan reads a table or partitions, in which an index finds the outer row's rows. */
  public static boolean isLookedUp(PhysicalPlan plan) {
    return readsOnly(plan, scan -> hasLeadingBound(scan, true));
  }

  /** The same for an index whose further columns may tell which of these rows come first. */
  public static boolean isLookedUpInOrder(PhysicalPlan plan) {
    return readsOnly(
        plan,
        scan ->
            scan.bounds().stream()
                .anyMatch(
                    bound ->
                        Exprs.has(bound.value(), Expr.Outer.class::isInstance)
                            && leadsOrder(scan.table(), bound.column(), 2)));
  }

  /** Whether a plan just reads a table or partitions, by scans that all pass a test. */
  public static boolean readsOnly(PhysicalPlan plan, Predicate<TableScan> test) {
    return switch (plan) {
      case TableScan scan -> test.test(scan);
      case PhysicalPlan.Filter _, PhysicalPlan.Project _, PhysicalPlan.Append _ ->
          Plans.inputs(plan).stream().allMatch(input -> readsOnly(input, test));
      default -> false;
    };
  }

  /** Whether a scan bounds a leading column by a value of an outer row, or by another value. */
  private static boolean hasLeadingBound(TableScan scan, boolean isOfOuterRow) {
    Predicate<TableScan.Bound> isLeading =
        bound ->
            Exprs.has(bound.value(), Expr.Outer.class::isInstance) == isOfOuterRow
                && leads(scan.table(), bound.column());
    // The outer row's jsonb gives a range of bytes.
    return Each.any(scan.bounds(), isLeading)
        || (isOfOuterRow
            && Each.any(scan.indexes().optional(), each -> Each.any(each.bounds(), isLeading)));
  }

  private static boolean leads(TableSchema table, int column) {
    TableSchema.Partitioning partitioning = table.partitioning();
    return leadsOrder(table, column)
        || (partitioning != null && table.indexOf(partitioning.timeColumnId()) == column);
  }

  /** Whether a column is the first of an index, or of the order of sealed rows. */
  public static boolean leadsOrder(TableSchema table, int column) {
    return leadsOrder(table, column, 1);
  }

  private static boolean leadsOrder(TableSchema table, int column, int columnsMin) {
    int id = table.columns().get(column).columnId();
    Predicate<List<Integer>> isLed = order -> order.size() >= columnsMin && order.getFirst() == id;
    return isLed.test(table.sortColumnIds()) || Each.any(table.indexes(), isLed);
  }
}
