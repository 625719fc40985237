package org.orrery.sql.exec.portion;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.scan.Portion;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.top.KeyBorders;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.TimeSpan;

/**
 * The portions of a scan.
 *
 * @param portions in the order of the plan's result
 * @param rows about how many the scan reads
 */
record CutScan(List<Portion> portions, double rows) {
  /** A scan with the rows of fewer portions is read at once. */
  static final int PORTIONS_MIN = 8;

  /** Fewer portions would leave threads idle, and save little memory. */
  private static final int CUTS_MIN = 3;

  /** So many portions of time for each thread keep all threads busy. */
  private static final int TIMES_A_THREAD = 8;

  /** Such portions may be so many times as large as those of series, which visit every chunk. */
  private static final int TIME_WORTH = 8;

  /** So many series have enough rows for portions of whole chunks, which repeat no look-up. */
  private static final int SERIES_MIN = 16;

  /** About how many rows some splits give; 0 if they are too few for portions. */
  static double manyRows(ScanSplits splits, long portionRows, TableAccess access) {
    ScanRequest request = splits.request();
    if (request == null || splits.rows() < PORTIONS_MIN * portionRows) {
      return 0;
    }
    double rows = splits.all().stream().mapToDouble(split -> rowsOf(split, request, access)).sum();
    return rows < PORTIONS_MIN * portionRows ? 0 : rows;
  }

  /** Null if the scan is small, or storage keeps its rows in another order. */
  static @Nullable CutScan of(
      SeparablePlan plan, ScanSplits splits, long portionRows, ExecutionContext context) {
    TableAccess access = context.access();
    ScanRequest request = splits.request();
    double rows = manyRows(splits, portionRows, access);
    if (request == null || rows == 0 || !request.lookups().oneOf().isEmpty()) {
      return null;
    }
    CutScan best = null;
    int bestWorth = CUTS_MIN - 1;
    for (SeparablePlan.Key key : plan.keys()) {
      int position = request.columns()[key.column()];
      boolean isTime = plan.scan().table().isTime(position);
      if (Each.any(
          request.ranges(),
          range ->
              range.column() != position
                  && isLookedUp(plan.scan(), range)
                  && !(isTime && hasManyValues(range)))) {
        continue;
      }
      List<Object> cuts =
          isTime
              ? List.<Object>copyOf(
                  times(key.borders(), splits, portionRows, context.threadCount()))
              : access.cuts(request, splits.all(), position, portionRows);
      boolean areManyTimes = isTime && cuts.size() >= TIMES_A_THREAD * context.threadCount();
      int worth = cuts.size() * (areManyTimes ? TIME_WORTH : 1);
      if (worth > bestWorth
          && (areManyTimes || key.borders() == null || plan.gainsByTimes(context))) {
        bestWorth = worth;
        best = new CutScan(portions(key, cuts, !isTime), rows);
      }
    }
    return best;
  }

  private static List<Long> times(
      @Nullable KeyBorders borders, ScanSplits splits, long portionRows, int threads) {
    List<Long> cuts = splits.betweenChunks(portionRows);
    if (borders == null || cuts.isEmpty()) {
      return cuts;
    }
    List<Long> moved = borders.upTo(cuts, splits.all().getFirst().chunk().rangeStart());
    // A portion has one thread, where the whole has all.
    return moved.size() < threads ? List.of() : moved;
  }

  /** Whether an index finds the keys of a join, which each portion would ask again. */
  private static boolean isLookedUp(PhysicalPlan.TableScan scan, ScanRequest.ColumnRange range) {
    return scan.table().isTime(range.column())
        ? range.anyOf() != null
        : SearchCosts.leadsOrder(scan.table(), range.column());
  }

  private static boolean hasManyValues(ScanRequest.ColumnRange range) {
    return range.anyOf() != null && range.anyOf().size() >= SERIES_MIN;
  }

  private static double rowsOf(Split split, ScanRequest request, TableAccess access) {
    ScanRequest.ColumnRange range = request.timeRange();
    boolean isCut =
        range != null
            && ((range.low() instanceof Long low && low > split.chunk().rangeStart())
                || (range.high() instanceof Long high && high < split.chunk().rangeEnd() - 1));
    TimeSpan span = isCut ? access.timeSpan(split) : null;
    return split.rowsEstimate() * (range == null || span == null ? 1.0 : span.shareWithin(range));
  }

  /** Even a column that is NOT NULL may have NULLs for an old snapshot. */
  private static List<Portion> portions(
      SeparablePlan.Key key, List<Object> cuts, boolean mayHaveNulls) {
    var portions = new ArrayList<Portion>();
    for (int i = 0; i <= cuts.size(); i++) {
      portions.add(
          new Portion(
              key.column(),
              i == 0 ? null : cuts.get(i - 1),
              i == cuts.size() ? null : cuts.get(i)));
    }
    if (key.isDescending()) {
      Collections.reverse(portions);
    }
    if (mayHaveNulls) {
      portions.add(key.nullsFirst() ? 0 : portions.size(), new Portion(key.column(), null, null));
    }
    return portions;
  }
}
