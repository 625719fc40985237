package org.orrery.sql.exec.top;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.term.TermKind;
import org.orrery.data.type.GeometricTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.TermBound;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.function.FunctionDef;

/**
 * The rows of a scan around a value, where a sort's first key is a column's distance from that
 * value and an index finds what is near.
 *
 * @param column position in the table's schema
 * @param terms the kind of the column's index of shapes; null for numbers and times
 * @param centre a point, a long or a double
 */
record Surroundings(
    TableScan scan, int column, SqlType type, @Nullable TermKind terms, Object centre) {

  private static final Set<String> OF_SHAPES = Set.of("point_distance", "dist_pb", "dist_bp");

  private static final Set<String> OF_NUMBERS =
      Set.of(
          "int2_dist",
          "int4_dist",
          "int8_dist",
          "float4_dist",
          "float8_dist",
          "cash_dist",
          "date_dist",
          "time_dist",
          "ts_dist",
          "tstz_dist");

  /** Distances are rounded, those of {@code real} most, so a somewhat greater radius is read. */
  private static final double SLACK = 1.0001;

  /** Null when the sort is by something else, or no index helps. */
  static @Nullable Surroundings of(PhysicalPlan.Sort sort, Operators factory) {
    SortKey key = sort.keys().getFirst();
    TableScan scan = Pipelines.scan(sort.input());
    if (scan == null
        || key.isDescending()
        || key.nullsFirst()
        || !(sort.input() instanceof PhysicalPlan.Project(PhysicalPlan rows, List<Expr> outputs))
        || !(outputs.get(key.column())
            instanceof Expr.Call(FunctionDef function, List<Expr> sides, var _))
        || !Oids.isBuiltIn(function.oid())
        || !(OF_SHAPES.contains(function.name()) || OF_NUMBERS.contains(function.name()))) {
      return null;
    }
    List<Expr> pair = Exprs.isKnownAtStart(sides.getFirst()) ? sides.reversed() : sides;
    int input = Pipelines.input(pair.getFirst());
    int scanned = input < 0 ? -1 : Pipelines.scanColumn(rows, input);
    if (scanned < 0 || !Exprs.isKnownAtStart(pair.getLast())) {
      return null;
    }
    int column = scan.columns().get(scanned);
    SqlType type = pair.getFirst().type();
    TermKind terms = TermKind.of(type, null);
    boolean isIndexed =
        terms == null
            ? ScanOrder.isKept(type) && FewRows.isIndexed(scan.table(), column)
            : pair.getLast().type() == GeometricTypes.POINT
                && scan.table()
                    .indexes()
                    .contains(terms.of(scan.table().columns().get(column).columnId()));
    Object centre = isIndexed ? factory.expressions().valueOf(pair.getLast()) : null;
    return centre == null ? null : new Surroundings(scan, column, type, terms, centre);
  }

  /** The radius that has a share of the rows within another one, if they lie evenly. */
  double shrunk(double radius, double share) {
    return radius * (terms == null ? share : Math.sqrt(share));
  }

  /** A scan of all rows within a finite distance, and perhaps of others. */
  TableScan within(double radius) {
    double reach = radius * SLACK;
    if (terms != null) {
      ByteBuffer point = ByteBuffer.wrap((byte[]) centre);
      double x = point.getDouble();
      double y = point.getDouble();
      ByteBuffer corners = ByteBuffer.allocate(4 * Double.BYTES);
      corners.putDouble(above(x, reach)).putDouble(above(y, reach));
      corners.putDouble(below(x, reach)).putDouble(below(y, reach));
      var square = new Expr.Constant(corners.array(), GeometricTypes.BOX);
      return scan.withIndexes(
          scan.indexes()
              .with(
                  new TermBound(
                      column,
                      terms,
                      terms == TermKind.PLACE ? "<@" : "&&",
                      square,
                      false,
                      square)));
    }
    var bounds = new ArrayList<>(scan.bounds());
    if (centre instanceof Long whole) {
      // A double too large for a long becomes the greatest or least long.
      bounds.add(
          bound(Comparison.GREATER_OR_EQUAL, (long) below(Math.nextDown((double) whole), reach)));
      bounds.add(bound(Comparison.LESS_OR_EQUAL, (long) above(Math.nextUp((double) whole), reach)));
    } else {
      bounds.add(bound(Comparison.GREATER_OR_EQUAL, below((Double) centre, reach)));
      bounds.add(bound(Comparison.LESS_OR_EQUAL, above((Double) centre, reach)));
    }
    return scan.withBounds(bounds);
  }

  private static double above(double value, double reach) {
    return Math.nextUp(value + reach);
  }

  private static double below(double value, double reach) {
    return Math.nextDown(value - reach);
  }

  private TableScan.Bound bound(Comparison comparison, Object value) {
    return new TableScan.Bound(column, comparison, new Expr.Constant(value, type));
  }
}
