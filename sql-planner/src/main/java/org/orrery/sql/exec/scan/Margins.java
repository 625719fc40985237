package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.WindowRange;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;

/**
 * Finds the values that a scan must read for a {@link WindowRange}: those that are wanted, and a
 * margin at each end for the rows that the window's calls look at. Computed once for an execution.
 */
final class Margins {

  /** A smaller table is read sooner than the neighbours of some rows are looked for. */
  private static final long TABLE_ROWS_MIN = 64L * Batch.ROWS_MAX;

  /** The wanted rows are read twice for that search, so they may be this part of the table. */
  private static final int WANTED_SHARE = 6;

  /** The actions of rules are one execution with several snapshots. */
  private record Key(WindowRange range, List<ColumnRange> listed, Snapshot snapshot) {}

  private final WindowRange range;

  /** The lists of the partitions' keys that joins have handed down. */
  private final List<ColumnRange> listed;

  private boolean isKnown;
  private @Nullable ColumnRange needed;

  private Margins(WindowRange range, List<ColumnRange> listed) {
    this.range = range;
    this.listed = listed;
  }

  /**
   * A scan's ranges with the one that has all needed rows; null for no rows. Any thread.
   *
   * @param ofJoins the ranges among them that joins have handed down
   */
  static @Nullable List<ColumnRange> narrowed(
      List<ColumnRange> ranges, List<ColumnRange> ofJoins, WindowRange range, Operators factory) {
    List<Integer> keys = Each.mapped(range.partition(), range.scan().columns()::get);
    List<ColumnRange> listed =
        Each.kept(ofJoins, each -> each.anyOf() != null && keys.contains(each.column()));
    var key = new Key(range, listed, factory.context().snapshot());
    ColumnRange needed =
        factory
            .context()
            .kept(key, Margins.class, () -> new Margins(range, listed))
            .needed(factory);
    if (needed == null) {
      return null;
    }
    return needed.low() == null && needed.high() == null ? ranges : ScanBounds.with(ranges, needed);
  }

  private synchronized @Nullable ColumnRange needed(Operators factory) {
    if (!isKnown) {
      needed = find(factory);
      isKnown = true;
    }
    return needed;
  }

  private @Nullable ColumnRange find(Operators factory) {
    int column = range.scan().columns().get(range.column());
    try {
      List<ColumnRange> wanted = ScanBounds.ranges(range.wanted(), factory.expressions(), _ -> {});
      if (wanted == null) {
        return null;
      }
      return wanted.isEmpty()
          ? new ColumnRange(column, null, null)
          : widened(wanted.getFirst(), factory);
    } catch (OrreryException e) {
      if (!ValueErrors.isOfValue(e)) {
        throw e;
      }
      // The query meets the error itself if a row gets that far.
      return new ColumnRange(column, null, null);
    }
  }

  private ColumnRange widened(ColumnRange wanted, Operators factory) {
    return new ColumnRange(
        wanted.column(),
        edge(wanted, true, range.below(), factory),
        edge(wanted, false, range.above(), factory));
  }

  /** The farthest value that is needed at one end; null for all. */
  private @Nullable Long edge(
      ColumnRange wanted, boolean isLow, WindowRange.@Nullable Reach reach, Operators factory) {
    if (reach == null
        || !((isLow ? wanted.low() : wanted.high()) instanceof Long end)
        || end == (isLow ? Long.MIN_VALUE : Long.MAX_VALUE)) {
      return null;
    }
    long edge = moved(end, isLow ? -reach.distance() : reach.distance());
    if (reach.rowCount() == 0) {
      return edge;
    }
    TableScan scan = range.scan();
    try (var neighbours = new NeighbourRows(scan, range.partition(), range.column(), factory)) {
      long rowsMax = neighbours.tableRows() / WANTED_SHARE;
      if (neighbours.tableRows() < TABLE_ROWS_MIN
          || neighbours.rowsWithin(low(wanted), high(wanted)) > rowsMax
          || !neighbours.learn(rowsIn(wanted, factory), rowsMax)) {
        return null;
      }
      neighbours.beginAt(isLow ? end - 1 : end + 1, isLow, reach.rowCount());
      for (Batch batch = neighbours.next(); batch != null; batch = neighbours.next()) {
        long[] times = ((LongVector) batch.column(range.column())).values();
        for (int i = 0; i < batch.size(); i++) {
          long time = times[batch.position(i)];
          edge = isLow ? Math.min(edge, time) : Math.max(edge, time);
        }
      }
    }
    return edge;
  }

  private Operator rowsIn(ColumnRange wanted, Operators factory) {
    TableScan scan = range.scan();
    KeySpans span = KeySpans.of(low(wanted), high(wanted));
    KeyFilter filter =
        KeyFilter.within(range.column(), scan.columnTypes().get(range.column()), span);
    var ranges = new ArrayList<>(listed);
    ranges.add(wanted);
    ScanSplits splits = TableScanOperator.splits(scan, factory, ranges);
    return new TableScanOperator(scan, factory, splits, List.of(filter));
  }

  private static long low(ColumnRange range) {
    return (long) Objects.requireNonNullElse(range.low(), Long.MIN_VALUE);
  }

  private static long high(ColumnRange range) {
    return (long) Objects.requireNonNullElse(range.high(), Long.MAX_VALUE);
  }

  /** A sum that stops at the ends of long. */
  static long moved(long value, long distance) {
    long sum = value + distance;
    boolean hasOverflowed = distance < 0 ? sum > value : sum < value;
    return hasOverflowed ? (distance < 0 ? Long.MIN_VALUE : Long.MAX_VALUE) : sum;
  }
}
