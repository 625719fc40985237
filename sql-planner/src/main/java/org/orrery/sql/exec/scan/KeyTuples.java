package org.orrery.sql.exec.scan;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Where the values of a {@link KeyFilter} stand beside those of a join's other keys. The lists of
 * two columns allow all combinations of their values; an index on both is asked for those that
 * occur.
 *
 * @param rows the same object for all keys of one join
 * @param column of these rows
 */
public record KeyTuples(RowStore rows, int column) {

  /** Storage tries up to so many combinations soon enough. */
  private static final int COMBINATIONS_MAX = 16;

  /** So many rows are scanned in the time of one search. */
  private static final int ROWS_A_SEARCH = 64;

  /** Each chunk looks through all combinations for its own. */
  private static final int OF_CHUNKS_MAX = 1_024;

  /** A scan that also asks for the combinations that filters have; else the same scan. */
  public static TableScan asked(TableScan scan, List<KeyFilter> filters, ExecutionContext context) {
    if (filters.size() < 2 || !context.hasTables() || !scan.indexes().asked().oneOf().isEmpty()) {

      return scan;
    }
    List<KeyFilter> best = List.of();
    for (List<Integer> index : scan.table().indexes()) {
      List<KeyFilter> keys = ofIndex(scan, index, filters);
      best = keys.size() > best.size() ? keys : best;
    }
    double combinations = 1;
    for (KeyFilter each : best) {
      combinations *= requireNonNull(each.listed()).size();
    }
    if (best.size() < 2 || combinations <= COMBINATIONS_MAX || !suitChunks(scan, best)) {
      return scan;
    }
    int rowCount = requireNonNull(best.getFirst().tuples()).rows.rowCount();
    return combinations <= 2.0 * rowCount || rowCount > context.rowsOf(scan) / ROWS_A_SEARCH
        ? scan
        : scan.withIndexes(scan.indexes().inOneOf(branches(scan, best, rowCount)));
  }

  /**
   * In a hypertable, combinations pay if they spare each chunk the series of the other chunks'
   * times.
   */
  private static boolean suitChunks(TableScan scan, List<KeyFilter> keys) {
    TableSchema.Partitioning partitioning = scan.table().partitioning();
    if (partitioning == null) {
      return true;
    }
    KeyFilter last = keys.getLast();
    if (scan.columns().get(last.column()) != scan.table().indexOf(partitioning.timeColumnId())
        || scan.indexes().firstOf() != null
        || requireNonNull(last.tuples()).rows.rowCount() > OF_CHUNKS_MAX) {
      return false;
    }
    LongSummaryStatistics times =
        requireNonNull(last.listed()).stream().mapToLong(Long.class::cast).summaryStatistics();
    return (double) times.getMax() - times.getMin() > partitioning.chunkInterval();
  }

  /** The filters of one join on the first columns of an index. */
  @SuppressWarnings("ReferenceEquality")
  private static List<KeyFilter> ofIndex(
      TableScan scan, List<Integer> index, List<KeyFilter> filters) {
    var keys = new ArrayList<KeyFilter>();
    for (int columnId : index) {
      KeyFilter filter = ofColumn(scan, scan.table().indexOf(columnId), filters);
      if (filter == null
          || (!keys.isEmpty()
              && requireNonNull(filter.tuples()).rows
                  != requireNonNull(keys.getFirst().tuples()).rows)) {
        break;
      }
      keys.add(filter);
    }
    return keys;
  }

  private static @Nullable KeyFilter ofColumn(
      TableScan scan, int position, List<KeyFilter> filters) {
    for (KeyFilter filter : filters) {
      int column = filter.column();
      if (filter.tuples() != null
          && column < scan.columns().size()
          && scan.columns().get(column) == position
          && (filter.type() == BuiltinTypes.BPCHAR
              ? scan.indexes().widths().containsKey(position)
              : ScanOrder.isKept(filter.type())
                  && ScanOrder.isSame(scan.columnTypes().get(column), filter.type()))) {
        return filter;
      }
    }
    return null;
  }

  private static List<ScanIndexes.Branch> branches(
      TableScan scan, List<KeyFilter> keys, int rowCount) {
    var branches = new ArrayList<ScanIndexes.Branch>(rowCount);
    for (int row = 0; row < rowCount; row++) {
      var bounds = new ArrayList<TableScan.Bound>(keys.size());
      for (KeyFilter key : keys) {
        int position = scan.columns().get(key.column());
        bounds.add(
            new TableScan.Bound(
                position,
                TableScan.Comparison.EQUAL,
                stored(key, row, scan.indexes().widths().get(position))));
      }
      branches.add(new ScanIndexes.Branch(List.of(), bounds, List.of()));
    }
    return branches;
  }

  /** The value of a key in a row, as a column with this width has it. */
  private static Expr stored(KeyFilter key, int row, @Nullable Integer width) {
    KeyTuples of = requireNonNull(key.tuples());
    Object value = of.rows.columnOf(row, of.column).get(RowStore.positionOf(row));
    return value != null && width != null && key.type() == BuiltinTypes.BPCHAR
        ? new Expr.Constant(KeyFilter.padded(KeyFilter.trimmed(value), width), BuiltinTypes.TEXT)
        : new Expr.Constant(value, key.type());
  }
}
