package org.orrery.sql.exec.join;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Band;
import org.orrery.sql.exec.plan.Clue;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;

/**
 * What the right rows of a join with a {@link Band} say of the left ones: their value lies between
 * the earliest start and the latest end. A join with the hours of one day then reads that day only.
 */
final class BandFilters {

  private final HashJoin join;
  private final JoinBuild build;
  private final Operators factory;

  private BandFilters(JoinBuild build, Operators factory) {
    this.join = build.join();
    this.build = build;
    this.factory = factory;
  }

  /** Adds the filters of a build with one table, whose left rows need a partner. */
  static void add(JoinBuild build, Operators factory, List<KeyFilter> target) {
    HashJoin join = build.join();
    Clue clue = Clue.of(join.residual(), join.left().types().size());
    if (clue instanceof Clue.AllOf(List<Clue> all)) {
      clue = all.getFirst();
    }
    if (clue instanceof Band band) {
      var filters = new BandFilters(build, factory);
      filters.add(band.below(), true, target);
      filters.add(band.above(), false, target);
    }
  }

  private void add(Band.@Nullable Limit limit, boolean isLow, List<KeyFilter> target) {
    if (limit == null
        || !(limit.ofLeft() instanceof Expr.Input(int column, SqlType type))
        || Exprs.hasSubquery(limit.ofRight())
        || !isOfLargeTable(column)) {
      return;
    }
    JoinTable table = build.tables().getFirst();
    var rows =
        new RightRows(
            build.rows(),
            join.left().types().size(),
            table.keysOfRows(),
            table.keyCount(),
            factory);
    long[] ends = {Long.MAX_VALUE, Long.MIN_VALUE};
    RightRows.Reader widen =
        (_, values, position) -> {
          if (!values.isNull(position)) {
            long value = ((LongVector) values).getLong(position);
            ends[0] = Math.min(ends[0], value);
            ends[1] = Math.max(ends[1], value);
          }
        };
    // A value that fails says nothing of its partners.
    boolean isKnown = rows.read(limit.ofRight(), widen).isEmpty();
    long low = isLow ? ends[0] : Long.MIN_VALUE;
    long high = isLow ? Long.MAX_VALUE : ends[1];
    if (isKnown && (low > Long.MIN_VALUE || high < Long.MAX_VALUE)) {
      target.add(KeyFilter.between(column, type, low, high));
    }
  }

  private boolean isOfLargeTable(int column) {
    var few = new FewRows(factory.context().access());
    return KeySources.ofWholeTables(join.left(), column).stream()
        .map(KeySources.Source::scan)
        .anyMatch(scan -> !(scan instanceof PhysicalPlan.SystemScan) && !few.isSmall(scan));
  }
}
