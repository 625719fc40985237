package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.storage.api.OrderedScan;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.TimeSpan;
import org.orrery.storage.api.schema.TableSchema;

/**
 * The first different values of a hypertable's column that leads an index, such as its first
 * devices. The index of each chunk jumps from value to value. Conditions on other columns only
 * choose the chunks, so the scan may have no row for some of the values.
 */
final class FirstSeries {

  /** A scan groups so many rows in the time of a jump in one chunk, with a wide margin. */
  private static final int ROWS_A_JUMP = 64;

  /** Opening a chunk's index costs as much as so many jumps. */
  private static final int JUMPS_A_CHUNK = 16;

  /** Reading the values may be in vain, so they must have at most this part of the rows. */
  private static final int SHARE = 8;

  /** The part where rows are sorted by another column, so that they are looked up one by one. */
  private static final int SCATTERED_SHARE = 128;

  /** Storage knows the first rows of so many keys about as fast as it finds a few keys. */
  private static final int KNOWN_KEYS_MAX = 4096;

  private FirstSeries() {}

  /** Whether a column of a scan's output suits. */
  static boolean suits(PhysicalPlan.TableScan scan, int column) {
    int position = scan.columns().get(column);
    return scan.table().partitioning() != null
        && !FewRows.isIndexed(scan.table(), position)
        && SearchCosts.leadsOrder(scan.table(), position)
        && ScanOrder.isKept(scan.columnTypes().get(column))
        && scan.bounds().stream()
            .noneMatch(each -> each.column() == position && FewRows.isEquality(each))
        && scan.indexes().asked().terms().isEmpty()
        && (scan.filter() == null || Exprs.isRepeatableInRun(scan.filter()));
  }

  /**
   * So many values in the order of a key of the scan. Null when there are fewer, when NULL is among
   * them, or when reading all rows costs little more.
   *
   * @param areRowsCostly whether the work on a row outweighs reading it
   */
  static @Nullable List<Object> values(
      PhysicalPlan.TableScan scan,
      SortKey key,
      int count,
      boolean areRowsCostly,
      Operators factory) {
    ScanSplits splits = TableScanOperator.splits(scan, factory);
    ScanRequest whole = splits.request();
    List<Split> chunks = splits.all();
    if (whole == null || chunks.isEmpty() || chunks.size() > OrderedChunks.MERGED_MAX) {
      return null;
    }
    int position = scan.columns().get(key.column());
    var request =
        new ScanRequest(
            whole.schema(),
            new int[] {position},
            whole.snapshot(),
            whole.ranges().stream().filter(each -> each.column() == position).toList(),
            whole.chunkIds());
    IndexOrders.Match match =
        IndexOrders.best(new PhysicalPlan.Sort(scan, List.of(key)), scan, request, count);
    if (match == null
        || (double) (count + JUMPS_A_CHUNK) * chunks.size() * ROWS_A_JUMP
            > rowsInTime(whole, chunks)) {
      return null;
    }
    try (OrderedScan rows =
        factory.context().access().openInOrder(request, chunks, match.index())) {
      return rows == null
          ? null
          : values(
              rows,
              count,
              rowsMax(
                  whole, areRowsCostly || isSortedBy(scan.table(), position), count, splits.rows()),
              factory.context());
    } catch (OrreryException e) {
      // An index is not needed: damage in a table's own rows is met again.
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      return null;
    }
  }

  /** How many of a scan's rows may have the first values. */
  private static long rowsMax(ScanRequest request, boolean areSoonFound, int count, long rowCount) {
    long share = rowCount / (areSoonFound ? SHARE : SCATTERED_SHARE);
    return request.firstOf() == null ? share : Math.min(share, rowCount / KNOWN_KEYS_MAX * count);
  }

  private static boolean isSortedBy(TableSchema table, int position) {
    List<Integer> order = table.sortColumnIds();
    return !order.isEmpty() && table.indexOf(order.getFirst()) == position;
  }

  private static double rowsInTime(ScanRequest request, List<Split> chunks) {
    ScanRequest.ColumnRange range = request.timeRange();
    if (range != null && range.anyOf() != null) {
      return range.anyOf().size();
    }
    long low = range != null && range.low() instanceof Long start ? start : Long.MIN_VALUE;
    long high = range != null && range.high() instanceof Long end ? end : Long.MAX_VALUE;
    double rows = 0;
    for (Split each : chunks) {
      var span =
          new TimeSpan(each.chunk().rangeStart(), each.chunk().rangeEnd(), each.rowsEstimate());
      rows += span.rowsWithin(low, high);
    }
    return rows;
  }

  private static @Nullable List<Object> values(
      OrderedScan rows, int count, long rowsMax, ExecutionContext context) {
    rows.skipRepeats();
    var values = new ArrayList<Object>(count);
    while (values.size() < count && rows.next()) {
      context.checkCancelled();
      Object value = rows.column(0).get(0);
      if (value == null || rows.passedCount() > rowsMax) {
        return null;
      }
      values.add(value);
    }
    return values.size() < count ? null : values;
  }
}
