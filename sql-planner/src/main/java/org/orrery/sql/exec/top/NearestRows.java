package org.orrery.sql.exec.top;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Interval;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.spool.StoredRowsOperator;

/**
 * The first rows of a sort by distance, as in {@code ORDER BY place <-> point(1, 2) LIMIT 5}. Any
 * few rows give a radius that has enough rows. The search begins with a small part of that radius,
 * and widens it until the last wanted row lies within.
 */
public final class NearestRows implements Operator {

  /** The table must have so many rows for each wanted row. */
  private static final int TABLE_ROWS_A_ROW = 64;

  private static final int GROWTH = 4;

  /** From here on distances of times stand for infinity. */
  private static final double RADIUS_MAX = Long.MAX_VALUE;

  private final PhysicalPlan.Sort sort;
  private final int rowsWanted;
  private final Operators factory;
  private final Surroundings around;
  private final double share;
  private final Supplier<Operator> whole;
  private @Nullable Operator rows;

  private NearestRows(
      PhysicalPlan.Sort sort,
      int rowsWanted,
      Operators factory,
      Surroundings around,
      double share,
      Supplier<Operator> whole) {
    this.sort = sort;
    this.rowsWanted = rowsWanted;
    this.factory = factory;
    this.around = around;
    this.share = share;
    this.whole = whole;
  }

  /**
   * The first rows; null for other sorts, and where reading all rows costs little.
   *
   * @param whole finds these rows without an index
   */
  public static @Nullable Operator of(
      PhysicalPlan.Sort sort, int rowsWanted, Operators factory, Supplier<Operator> whole) {
    Surroundings around =
        rowsWanted == 0 || rowsWanted > Batch.ROWS_MAX ? null : Surroundings.of(sort, factory);
    if (around == null || !Pipelines.mayReadAgain(sort.input())) {
      return null;
    }
    var few = new FewRows(factory.context());
    double share = (double) rowsWanted / few.context().rowsOf(around.scan());
    return few.isSmall(around.scan())
            || few.of(around.scan(), List.of())
            || share * TABLE_ROWS_A_ROW > 1
        ? null
        : new NearestRows(sort, rowsWanted, factory, around, share, whole);
  }

  @Override
  public @Nullable Batch next() {
    if (rows == null) {
      RowStore nearest = search();
      rows = nearest == null ? whole.get() : new StoredRowsOperator(nearest);
    }
    return rows.next();
  }

  /** The wanted rows; null when no finite radius is known to have them. */
  private @Nullable RowStore search() {
    var count = new Expr.Constant((long) rowsWanted, BuiltinTypes.INT8);
    RowStore any = top(new PhysicalPlan.Limit(sort.input(), null, count, List.of()));
    if (any.rowCount() < rowsWanted) {
      return any;
    }
    double enough = farthest(any);
    if (!(enough < RADIUS_MAX)) {
      return null;
    }
    double radius = around.shrunk(enough, share);
    while (true) {
      RowStore found = top(Pipelines.with(sort.input(), around.within(radius)));
      double reached = farthest(found);
      if (reached <= radius || radius == enough) {
        return reached <= radius ? found : null;
      }
      enough = reached < enough ? reached : enough;
      radius = radius == 0 ? enough : Math.min(enough, GROWTH * radius);
    }
  }

  private RowStore top(PhysicalPlan input) {
    var found = new RowStore(sort.types());
    try (var top =
        new TopOperator(factory.create(input), sort, rowsWanted, factory.context(), null)) {
      for (Batch batch = top.next(); batch != null; batch = top.next()) {
        found.append(batch);
      }
    }
    return found;
  }

  /** The distance of the last wanted row in the unit of the column; NaN when there is none. */
  private double farthest(RowStore found) {
    int last = rowsWanted - 1;
    if (last >= found.rowCount()) {
      return Double.NaN;
    }
    return switch (found
        .columnOf(last, sort.keys().getFirst().column())
        .get(RowStore.positionOf(last))) {
      case Number number -> number.doubleValue();
      case Interval span -> (double) span.days() * Dates.MICROS_PER_DAY + span.micros();
      case null, default -> Double.NaN;
    };
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
  }
}
