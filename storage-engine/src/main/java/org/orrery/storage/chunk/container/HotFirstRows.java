package org.orrery.storage.chunk.container;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.FirstOf;
import org.orrery.storage.api.ScanRequest.FirstOf.End;
import org.orrery.storage.api.TimeSpan;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.hot.HotColumn;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.mvcc.DeletedRows;
import org.orrery.storage.mvcc.StagedDeletes;

/**
 * The first rows of each key in a hot table, such as the newest of each device. Readers bring them
 * up to date, at the cost of the rows that have come since. Any thread; two threads may do the same
 * work twice.
 */
public final class HotFirstRows {

  /** Smaller tables are read as fast. */
  private static final int TABLE_ROWS_MIN = 2 * Batch.ROWS_MAX;

  /** A table has at least so many rows for each that is kept. */
  private static final int SHARE_MIN = 8;

  private static final int ROWS_MAX = 1 << 17;

  /** So many rows are searched in the time in which an index gives one. */
  private static final long ROWS_A_FOUND_ROW = 2;

  /** Fewer rows that have come since are handed on as they are. */
  private static final int LATER_ROWS_MIN = 64;

  /**
   * The first of the rows before {@code end}, all of which a snapshot at {@code timestamp} sees
   * unless they are deleted for it.
   *
   * @param rows ascending
   */
  private record Known(long timestamp, int end, int[] rows) {}

  private static final Known NOTHING = new Known(Long.MIN_VALUE, 0, new int[0]);

  private final HotRows table;

  /** By numbers of columns. */
  private final FirstOf wanted;

  private volatile Known newest = NOTHING;

  /** Serves the snapshots that were taken just before {@link #newest} was made. */
  private volatile Known former = NOTHING;

  /** There were too many keys; nobody looks again before the table has so many rows. */
  private volatile long hopelessBelow;

  HotFirstRows(HotRows table, FirstOf wanted) {
    this.table = table;
    this.wanted = wanted;
  }

  /** Rows among which are the first that a request wants; null when all are to be read. */
  public static @Nullable WantedRows find(
      HotView view, ScanRequest request, StagedDeletes ownDeletes) {
    FirstOf asked = request.firstOf();
    if (asked == null
        || view.rowCount() < TABLE_ROWS_MIN
        || !KeyNumbers.areOf(request.schema(), asked)) {
      return null;
    }
    for (int position : asked.keys()) {
      var column = request.schema().columns().get(position);
      if (view.rows().column(column.columnId()) == null) {
        return null;
      }
    }
    FirstOf byId = FirstRows.byId(request.schema(), asked);
    if (view.rows().column(byId.column()) == null) {
      return null;
    }
    long timestamp = request.snapshot().readTimestamp();
    HotFirstRows first = view.indexes().firstRows(byId);
    Known known = first.follow(view, timestamp);
    if (known == null
        || !(ownDeletes.isEmpty() || areSeen(known, SeenRows.of(view, timestamp, ownDeletes)))) {
      return null;
    }
    Known enough =
        FirstRows.isBeyond(request, asked, () -> first.span(known))
            ? first.within(known, view, request, asked, ownDeletes)
            : known;
    int[] rows = enough == null ? null : withLater(enough, view.rowCount());
    return rows == null ? null : new WantedRows(rows, rows.length);
  }

  /** The first rows up to the edge of a request's range; null when all are to be read. */
  private @Nullable Known within(
      Known first, HotView view, ScanRequest request, FirstOf asked, StagedDeletes ownDeletes) {
    Long edge = FirstRows.edge(request, asked.column(), asked.isDescending());
    if (edge == null || asked.end() == End.BOTH || !isLongTime(request, asked, first.end)) {
      return null;
    }
    long timestamp = request.snapshot().readTimestamp();
    var blocks = new HotBlocks(table, first.end, request);
    FirstRows ofKeys = new FirstRows(timestamp, first.rows).ofKeys(request, asked, blocks);
    // Even without gaps in the series, it passes a row or two of every key.
    long rowsMax = ROWS_A_FOUND_ROW * first.end * ofKeys.count() / Math.max(1, first.rows.length);
    if (rowsMax < 2L * first.rows.length) {
      return null;
    }
    Known last =
        view.indexes()
            .firstRows(wanted.with(End.of(!asked.isDescending())))
            .follow(view, timestamp);
    // A key that is closed by these may have a row among the later ones, which are all handed on.
    int end = last == null ? first.end : Math.min(first.end, last.end);
    FirstRows found =
        new FirstRowsWithin(edge, blocks, request, asked)
            .find(
                ofKeys,
                last == null ? null : new FirstRows(timestamp, last.rows),
                SeenRows.of(view, timestamp, ownDeletes),
                rowsMax);
    return found == null
        ? null
        : new Known(
            timestamp,
            end,
            Arrays.stream(found.ordinals().array()).filter(row -> row < end).toArray());
  }

  /**
   * Rows arrive about in the order of a hypertable's time. An index finds those of a short time.
   */
  private boolean isLongTime(ScanRequest request, FirstOf asked, int rowCount) {
    ScanRequest.ColumnRange range = request.timeRange();
    TimeSpan span = table.timeSpan(rowCount);
    return range != null
        && span != null
        && range.column() == asked.column()
        && range.anyOf() == null
        && span.rowsWithin(
                    range.low() instanceof Long low ? low : Long.MIN_VALUE,
                    range.high() instanceof Long high ? high : Long.MAX_VALUE)
                * SHARE_MIN
            >= rowCount;
  }

  /** Bytes of heap held. */
  long bytes() {
    return (long) Integer.BYTES * (newest.rows.length + former.rows.length);
  }

  private @Nullable Known follow(HotView view, long timestamp) {
    Known latest = newest;
    Known known = latest.timestamp <= timestamp ? latest : former;
    if (known.timestamp > timestamp
        || known.end > view.rowCount()
        || view.rowCount() < hopelessBelow) {
      return null;
    }
    if (!view.deletes().isEmpty()
        && !areSeen(known, SeenRows.of(view, timestamp, StagedDeletes.EMPTY))) {
      known = withSuccessors(known, view, timestamp);
      if (known.end > 0 && latest.timestamp <= timestamp) {
        former = latest;
        newest = known;
        latest = known;
      }
    }
    if (latest.timestamp <= timestamp
        && view.rowCount() - known.end >= Math.max(LATER_ROWS_MIN, known.rows.length)) {
      int end = view.runs().visibleEnd(timestamp, known.end, view.rowCount());
      int[] rows =
          end == known.end
              ? known.rows
              : best(withLater(known, end), 0, view.deletes().visible(timestamp));
      if (rows == null || rows.length > view.rowCount() / SHARE_MIN) {
        hopelessBelow = 2L * view.rowCount();
        return null;
      }
      if (end > known.end) {
        known = new Known(timestamp, end, rows);
        former = latest;
        newest = known;
      }
    }
    return known.end < view.rowCount() / 2 ? null : known;
  }

  /**
   * The first rows after some were deleted, if later rows are as good, as after an UPDATE of each
   * device's newest row. Else {@link #NOTHING}: any row may be among the first now.
   */
  private Known withSuccessors(Known known, HotView view, long timestamp) {
    int end = view.runs().visibleEnd(timestamp, known.end, view.rowCount());
    int[] rows = best(withLater(known, end), known.rows.length, view.deletes().visible(timestamp));
    return rows == null || rows.length > view.rowCount() / SHARE_MIN
        ? NOTHING
        : new Known(timestamp, end, rows);
  }

  private static boolean areSeen(Known known, SeenRows seen) {
    for (int row : known.rows) {
      if (!seen.sees(row)) {
        return false;
      }
    }
    return true;
  }

  private static int[] withLater(Known known, int end) {
    int[] rows = Arrays.copyOf(known.rows, known.rows.length + end - known.end);
    for (int row = known.end; row < end; row++) {
      rows[known.rows.length + row - known.end] = row;
    }
    return rows;
  }

  /**
   * The first of some rows; null when they are too many.
   *
   * @param knownCount so many rows at the start stand for others too. If one of these is deleted
   *     and no row is as good, the result is null as well.
   */
  private int @Nullable [] best(int[] rows, int knownCount, @Nullable DeletedRows deleted) {
    record Gone(int key, boolean isNull, long time) {}
    List<Gone> gone = new ArrayList<>();
    var best = new BestRows(wanted.end(), ROWS_MAX);
    var numbers = new KeyNumbers(wanted);
    List<Vector> keys = new ArrayList<>();
    for (int columnId : wanted.keys()) {
      keys.add(Vector.allocate(column(columnId).kind(), Batch.ROWS_MAX));
    }
    var times = new LongVector(Batch.ROWS_MAX);
    for (int from = 0; from < rows.length; from += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, rows.length - from);
      for (int i = 0; i < keys.size(); i++) {
        keys.get(i).clear();
        column(wanted.keys().get(i)).gather(rows, from, count, keys.get(i));
      }
      times.clear();
      column(wanted.column()).gather(rows, from, count, times);
      int[] ofRows = numbers.of(keys, 0, count);
      for (int i = 0; i < count; i++) {
        if (deleted == null || !deleted.rows().contains(rows[from + i])) {
          best.add(ofRows[i], rows[from + i], times.isNull(i), times.getLong(i));
        } else if (from + i < knownCount) {
          gone.add(new Gone(ofRows[i], times.isNull(i), times.getLong(i)));
        }
      }
      if (best.isFull()) {
        return null;
      }
    }
    return gone.stream().allMatch(each -> best.matches(each.key, each.isNull, each.time))
        ? best.rows()
        : null;
  }

  /** The least and the greatest time of the rows. */
  private LongSummaryStatistics span(Known known) {
    var span = new LongSummaryStatistics();
    HotColumn times = column(wanted.column());
    var time = new LongVector(1);
    for (int row : known.rows) {
      time.clear();
      times.readRow(row, time, 0);
      if (!time.isNull(0)) {
        span.accept(time.getLong(0));
      }
    }
    return span;
  }

  private HotColumn column(int columnId) {
    HotColumn column = table.column(columnId);
    if (column == null) {
      throw Invariant.broken("column of a hot table is gone while it is read");
    }
    return column;
  }
}
