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

/**
 * What the right rows of a join with a {@link Band} say of the left ones: their value lies between
 * the earliest start and the latest end. A join with the hours of one day then reads that day only.
 * Where both limits are of one column, as in windows around events, the gaps are left out too. A
 * few left rows say as much of the right ones.
 */
final class BandFilters {

  /** More ranges are not sorted. They seldom leave gaps as long as a block. */
  private static final int SPANS_MAX = 1 << 14;

  /** The side whose rows are left out. */
  private final PhysicalPlan narrowed;

  /** Where its columns begin in a pair. */
  private final int firstColumn;

  private final Operators factory;

  private BandFilters(PhysicalPlan narrowed, int firstColumn, Operators factory) {
    this.narrowed = narrowed;
    this.firstColumn = firstColumn;
    this.factory = factory;
  }

  /** Adds the filters of a build with one table, whose left rows need a partner. */
  static void addOfRight(JoinBuild build, Operators factory, List<KeyFilter> target) {
    HashJoin join = build.join();
    Band band = band(join);
    if (band != null) {
      JoinTable table = build.tables().getFirst();
      int width = join.left().types().size();
      new BandFilters(join.left(), 0, factory)
          .add(
              band,
              () ->
                  new RightRows(build.rows(), width, table.keysOfRows(), table.keyCount(), factory),
              target);
    }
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
    return new BandFilters(join.right(), join.left().types().size(), factory);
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
    int count = 0;
    for (int row = 0; row < rowCount; row++) {
      if (lows[row] <= highs[row]) {
        lows[count] = lows[row];
        highs[count++] = highs[row];
      }
    }
    return count > 0
        && target.add(
            KeyFilter.within(column.index(), column.type(), KeySpans.union(lows, highs, count)));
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
    var few = new FewRows(factory.context().access());
    return KeySources.ofWholeTables(narrowed, column).stream()
        .map(KeySources.Source::scan)
        .anyMatch(scan -> !(scan instanceof PhysicalPlan.SystemScan) && !few.isSmall(scan));
  }
}
