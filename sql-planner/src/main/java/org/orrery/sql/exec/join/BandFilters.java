package org.orrery.sql.exec.join;

import static java.util.Objects.requireNonNull;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Band;
import org.orrery.sql.exec.plan.Clue;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.KeySpans;
import org.orrery.sql.exec.scan.SpansByKey;

/**
 * What the right rows of a join with a {@link Band} say of the left ones: their value lies between
 * the earliest start and the latest end. A join with the hours of one day then reads that day only.
 * Where both limits are of one column, as in windows around events, the gaps are left out too. A
 * few left rows say as much of the right ones. Where the join has a key too, such as a device, each
 * key has its own ranges ({@link SpansByKey}); equal times count as ranges of one value.
 */
final class BandFilters {

  /** More ranges are not sorted. They seldom leave gaps as long as a block. */
  private static final int SPANS_MAX = 1 << 14;

  /** Fewer times are told apart well enough without their keys. */
  private static final int EQUAL_TIMES_MIN = 16;

  /** The side whose rows are left out. */
  private final PhysicalPlan narrowed;

  /** Where its columns begin in a pair. */
  private final int firstColumn;

  /** The keys that have ranges of their own; none where the right side is narrowed. */
  private final HashJoin.Keys keys;

  private final Operators factory;

  private BandFilters(
      PhysicalPlan narrowed, int firstColumn, HashJoin.Keys keys, Operators factory) {
    this.keys = keys;
    this.narrowed = narrowed;
    this.firstColumn = firstColumn;
    this.factory = factory;
  }

  /**
   * Adds the filters of a build with one table, whose left rows need a partner.
   *
   * @param target has the filters of the table's keys
   */
  static void addOfRight(JoinBuild build, Operators factory, List<KeyFilter> target) {
    HashJoin join = build.join();
    JoinTable table = build.tables().getFirst();
    var filters = new BandFilters(join.left(), 0, table.columns(), factory);
    Band band = join.residual() == null ? null : band(join);
    if (band != null) {
      int width = join.left().types().size();
      filters.add(
          band,
          () -> new RightRows(build.rows(), width, table.keysOfRows(), table.keyCount(), factory),
          target);
    }
    if (table.columns().left().size() > 1) {
      filters.addEqualTimes(build.rows(), target);
    }
  }

  /** Lets the filter of a key that is a time know the times of each value of another key. */
  private void addEqualTimes(RowStore rows, List<KeyFilter> target) {
    if (rows.rowCount() < EQUAL_TIMES_MIN || rows.rowCount() > SPANS_MAX) {
      return;
    }
    for (int key = 0; key < keys.left().size(); key++) {
      int place = placeOf(keys.left().get(key), target);
      if (place >= 0
          && target.get(place).longs() != null
          && target.get(place).type().category() == 'D') {
        var lows = new long[rows.rowCount()];
        for (int row = 0; row < lows.length; row++) {
          var times = (LongVector) rows.columnOf(row, keys.right().get(key));
          // Whatever stands for a NULL only lets more rows pass.
          lows[row] = times.getLong(RowStore.positionOf(row));
        }
        pair(place, rows, lows, lows, target);
        return;
      }
    }
  }

  /** Lets a filter of values, and the filter of some key, carry the ranges of each key. */
  private void pair(int place, RowStore rows, long[] lows, long[] highs, List<KeyFilter> target) {
    for (int key = 0; key < keys.left().size(); key++) {
      int ofKey = placeOf(keys.left().get(key), target);
      if (ofKey >= 0 && ofKey != place && target.get(ofKey).spans() == null) {
        var spans = new SpansByKey(rows, keys.right().get(key), lows, highs);
        target.set(ofKey, target.get(ofKey).as(new SpansByKey.Part(spans, true)));
        target.set(place, target.get(place).as(new SpansByKey.Part(spans, false)));
        return;
      }
    }
  }

  /** The first filter of a column that carries no ranges yet; -1 for none. */
  private static int placeOf(int column, List<KeyFilter> filters) {
    for (int i = 0; i < filters.size(); i++) {
      if (filters.get(i).column() == column && filters.get(i).part() == null) {
        return i;
      }
    }
    return -1;
  }

  /** Adds the filters that all left rows give, for right rows that need a partner. */
  static void addOfLeft(HashJoin join, RowStore left, Operators factory, List<KeyFilter> target) {
    Band band = band(join);
    if (band != null) {
      ofRightSide(join, factory)
          .add(
              band.mirrored(),
              () -> new RightRows(left, 0, new int[left.rowCount()], 1, factory),
              target);
    }
  }

  /** Whether left rows would give a filter of the right ones. */
  static boolean mayNarrowRight(HashJoin join, Operators factory) {
    Band band = band(join);
    if (band == null) {
      return false;
    }
    Band mirrored = band.mirrored();
    BandFilters filters = ofRightSide(join, factory);
    return filters.narrowed(mirrored.below()) != null || filters.narrowed(mirrored.above()) != null;
  }

  private static BandFilters ofRightSide(HashJoin join, Operators factory) {
    var none = new HashJoin.Keys(List.of(), List.of());
    return new BandFilters(join.right(), join.left().types().size(), none, factory);
  }

  private static @Nullable Band band(HashJoin join) {
    Clue clue = Clue.of(join.residual(), join.left().types().size());
    if (clue instanceof Clue.AllOf(List<Clue> all)) {
      clue = all.getFirst();
    }
    return clue instanceof Band band ? band : null;
  }

  /** Adds the filters of a band whose left side is the narrowed one. */
  private void add(Band band, Supplier<RightRows> known, List<KeyFilter> target) {
    if (narrowed(band.below()) == null && narrowed(band.above()) == null) {
      return;
    }
    RightRows rows = known.get();
    if (!addSpans(band.below(), band.above(), rows, target)) {
      add(band.below(), true, rows, target);
      add(band.above(), false, rows, target);
    }
  }

  /** Adds the union of the right rows' ranges; false when it is not known. */
  private boolean addSpans(
      Band.@Nullable Limit below,
      Band.@Nullable Limit above,
      RightRows rows,
      List<KeyFilter> target) {
    Expr.Input column = narrowed(below);
    int rowCount = rows.rows().rowCount();
    if (column == null || !column.equals(narrowed(above)) || rowCount > SPANS_MAX) {
      return false;
    }
    // A row with a NULL end has no partner.
    var lows = new long[rowCount];
    var highs = new long[rowCount];
    Arrays.fill(lows, Long.MAX_VALUE);
    Arrays.fill(highs, Long.MIN_VALUE);
    if (!read(requireNonNull(below), rows, (row, value) -> lows[row] = value)
        || !read(requireNonNull(above), rows, (row, value) -> highs[row] = value)) {
      return false;
    }
    KeySpans all = union(lows, highs);
    if (all == null) {
      return false;
    }
    target.add(KeyFilter.within(column.index(), column.type(), all));
    if (rows.keyCount() > 1) {
      pair(target.size() - 1, rows.rows(), lows, highs, target);
    }
    return true;
  }

  /** The union of the ranges that are not empty; null when all are. */
  private static @Nullable KeySpans union(long[] lows, long[] highs) {
    var keptLows = new long[lows.length];
    var keptHighs = new long[lows.length];
    int count = 0;
    for (int row = 0; row < lows.length; row++) {
      if (lows[row] <= highs[row]) {
        keptLows[count] = lows[row];
        keptHighs[count++] = highs[row];
      }
    }
    return count == 0 ? null : KeySpans.union(keptLows, keptHighs, count);
  }

  private void add(
      Band.@Nullable Limit limit, boolean isLow, RightRows rows, List<KeyFilter> target) {
    Expr.Input column = narrowed(limit);
    if (column == null) {
      return;
    }
    long[] ends = {Long.MAX_VALUE, Long.MIN_VALUE};
    Values widen =
        (_, value) -> {
          ends[0] = Math.min(ends[0], value);
          ends[1] = Math.max(ends[1], value);
        };
    boolean isKnown = read(requireNonNull(limit), rows, widen);
    long low = isLow ? ends[0] : Long.MIN_VALUE;
    long high = isLow ? Long.MAX_VALUE : ends[1];
    if (isKnown && (low > Long.MIN_VALUE || high < Long.MAX_VALUE)) {
      target.add(KeyFilter.within(column.index(), column.type(), KeySpans.of(low, high)));
    }
  }

  /** The left column that a limit narrows; null when it gives no useful filter. */
  private Expr.@Nullable Input narrowed(Band.@Nullable Limit limit) {
    return limit != null
            && limit.ofLeft() instanceof Expr.Input column
            && !Exprs.hasSubquery(limit.ofRight())
            && isOfLargeTable(column.index() - firstColumn)
        ? new Expr.Input(column.index() - firstColumn, column.type())
        : null;
  }

  /** Takes the right rows' values that are not NULL. */
  @FunctionalInterface
  private interface Values {
    void take(int row, long value);
  }

  /** Reads a limit's right values; false when one fails, which says nothing of its partners. */
  private static boolean read(Band.Limit limit, RightRows rows, Values target) {
    RightRows.Reader reader =
        (row, values, position) -> {
          if (!values.isNull(position)) {
            target.take(row, ((LongVector) values).getLong(position));
          }
        };
    return rows.read(limit.ofRight(), reader).isEmpty();
  }

  private boolean isOfLargeTable(int column) {
    var few = new FewRows(factory.context());
    return KeySources.ofWholeTables(narrowed, column).stream()
        .map(KeySources.Source::scan)
        .anyMatch(scan -> !(scan instanceof PhysicalPlan.SystemScan) && !few.isSmall(scan));
  }
}
