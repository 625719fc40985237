package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.storage.api.TableAccess;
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
  public static double ofAll(PhysicalPlan run, TableAccess tables) {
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
      if (!hasLeadingBound(scan, true)) {
        return 0;
      }
      boolean isNarrowed =
          hasLeadingBound(scan, false)
              || scan.indexes().ofPartial() != 0
              || !scan.indexes().asked().equals(ScanIndexes.NONE.asked());
      rows += isNarrowed ? 0 : tables.rowsEstimate(scan.table().storageId());
    }
    return rows / REJECTED_A_KEPT_ROW;
  }

  /** Whether a scan bounds a leading column by a value of an outer row, or by another value. */
  public static boolean hasLeadingBound(TableScan scan, boolean isOfOuterRow) {
    return scan.bounds().stream()
        .anyMatch(
            bound ->
                Exprs.has(bound.value(), Expr.Outer.class::isInstance) == isOfOuterRow
                    && leads(scan.table(), bound.column()));
  }

  private static boolean leads(TableSchema table, int column) {
    TableSchema.Partitioning partitioning = table.partitioning();
    return leadsOrder(table, column)
        || (partitioning != null && table.indexOf(partitioning.timeColumnId()) == column);
  }

  /** Whether a column is the first of an index, or of the order of sealed rows. */
  public static boolean leadsOrder(TableSchema table, int column) {
    int id = table.columns().get(column).columnId();
    return (!table.sortColumnIds().isEmpty() && table.sortColumnIds().getFirst() == id)
        || table.indexes().stream().anyMatch(index -> index.getFirst() == id);
  }
}
