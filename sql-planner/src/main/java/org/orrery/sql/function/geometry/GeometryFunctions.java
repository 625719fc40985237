package org.orrery.sql.function.geometry;

import static org.orrery.sql.function.geometry.Plane.differ;
import static org.orrery.sql.function.geometry.Plane.isAtMost;
import static org.orrery.sql.function.geometry.Plane.isLess;
import static org.orrery.sql.function.geometry.Plane.isSame;
import static org.orrery.sql.function.geometry.Plane.isZero;
import static org.orrery.sql.function.geometry.Plane.length;
import static org.orrery.sql.function.geometry.Plane.over;
import static org.orrery.sql.function.geometry.Plane.times;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.type.Shape;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;

/** Binds the functions and operators of shapes to their rows of {@code pg_proc}. */
public final class GeometryFunctions {
  private static final int POINT_BYTES = 2 * Double.BYTES;

  private static final Operand<Point> POINT =
      new Operand<>("point", (values, row) -> point(values, row, 0));
  private static final Operand<Line> LINE =
      shape(Shape.Kind.LINE, shape -> new Line(shape.at(0), shape.at(1), shape.at(2)));
  private static final Operand<LineSegment> LSEG =
      shape(Shape.Kind.LSEG, shape -> new LineSegment(Point.of(shape, 0), Point.of(shape, 1)));
  private static final Operand<Box> BOX =
      new Operand<>(
          "box", (values, row) -> new Box(point(values, row, 0), point(values, row, POINT_BYTES)));
  private static final Operand<Circle> CIRCLE =
      new Operand<>(
          "circle",
          (values, row) -> new Circle(point(values, row, 0), number(values, row, POINT_BYTES)));
  private static final Operand<Polyline> PATH = shape(Shape.Kind.PATH, Polyline::of);
  private static final Operand<Polygon> POLYGON =
      new Operand<>("polygon", GeometryFunctions::polygon);
  private static final Operand<Double> FLOAT8 =
      new Operand<>("float8", (values, row) -> ((DoubleVector) values).getDouble(row));
  private static final Operand<Integer> INT4 =
      new Operand<>("int4", (values, row) -> (int) ((LongVector) values).getLong(row));

  /** How many points the polygon of a circle has unless the call says it. */
  private static final int CIRCLE_POINTS = 12;

  private final Bindings to;

  private GeometryFunctions(Bindings to) {
    this.to = to;
  }

  /** An argument's type in signatures, and how a row's value is read. */
  private record Operand<T>(String type, BiFunction<Vector, Integer, T> reader) {}

  /** Gives a shape, a truth value, a number or NULL. */
  @FunctionalInterface
  private interface Unary<A> {
    @Nullable Object apply(A a);
  }

  @FunctionalInterface
  private interface Binary<A, B> {
    @Nullable Object apply(A a, B b);
  }

  private static <T> Operand<T> shape(Shape.Kind kind, Function<Shape, T> reader) {
    return new Operand<>(
        kind.name().toLowerCase(Locale.ROOT),
        (values, row) -> reader.apply(Shape.read(kind, values, row)));
  }

  /** Places and areas are read for whole tables and joins, so without a {@link Shape}. */
  private static double number(Vector values, int row, int offset) {
    var bytes = (BytesVector) values;
    return Double.longBitsToDouble(Ascii.readLong(bytes.data(), bytes.offsets()[row] + offset));
  }

  private static Point point(Vector values, int row, int offset) {
    return new Point(number(values, row, offset), number(values, row, offset + Double.BYTES));
  }

  private static Polygon polygon(Vector values, int row) {
    int length = ((BytesVector) values).lengths()[row];
    var points = new ArrayList<Point>(length / POINT_BYTES);
    for (int offset = Integer.BYTES; offset < length; offset += POINT_BYTES) {
      points.add(point(values, row, offset));
    }
    return new Polygon(points);
  }

  /** Binds all of them. */
  public static void bindAll(Bindings to) {
    var functions = new GeometryFunctions(to);
    functions.points();
    functions.lines();
    functions.segments();
    functions.boxes();
    functions.circles();
    functions.paths();
    functions.polygons();
    functions.moves();
  }

  /** Binds a function under some names, which blanks separate. */
  private <A> void bind(String names, Operand<A> first, Unary<A> function) {
    bindRows(
        names,
        first.type,
        (_, a, row, result) -> store(function.apply(first.reader.apply(a[0], row)), result, row));
  }

  private <A, B> void bind(
      String names, Operand<A> first, Operand<B> second, Binary<A, B> function) {
    bindKernel(
        names,
        first.type + "," + second.type,
        Kernels.pairs(
            (a, row) -> first.reader.apply(a[0], row),
            (a, row) -> second.reader.apply(a[1], row),
            (a, b, row, result) -> store(function.apply(a, b), result, row)));
  }

  /** Binds a function, and binds it again under a second name with the arguments swapped. */
  private <A, B> void bindBoth(
      String name, String swapped, Operand<A> first, Operand<B> second, Binary<A, B> function) {
    bind(name, first, second, function);
    bind(swapped, second, first, (b, a) -> function.apply(a, b));
  }

  private void bindRows(String names, String types, Kernels.RowFunction function) {
    bindKernel(names, types, Kernels.rows(function));
  }

  private void bindKernel(String names, String types, ScalarKernel kernel) {
    to.scalar(
        kernel,
        Arrays.stream(names.split(" "))
            .map(name -> name + "(" + types + ")")
            .toArray(String[]::new));
  }

  private static void store(@Nullable Object value, Vector result, int row) {
    switch (value) {
      case null -> result.setNull(row);
      case Figure figure -> figure.shape().store(result, row);
      case Boolean truth -> result.set(row, truth ? 1L : 0L);
      case Integer count -> result.set(row, count.longValue());
      default -> result.set(row, value);
    }
  }

  /** The comparisons by a measure; {@code <>} and {@code =} are not the same for all shapes. */
  private <A> void order(String prefix, Operand<A> type, ToDoubleFunction<A> size) {
    bindBoth(
        prefix + "_lt",
        prefix + "_gt",
        type,
        type,
        (a, b) -> isLess(size.applyAsDouble(a), size.applyAsDouble(b)));
    bindBoth(
        prefix + "_le",
        prefix + "_ge",
        type,
        type,
        (a, b) -> isAtMost(size.applyAsDouble(a), size.applyAsDouble(b)));
  }

  /** Left of, right of, below and above, strictly or not, by the boxes around two shapes. */
  private <A> void sides(String prefix, Operand<A> type, Function<A, Box> bounds, boolean isExact) {
    BiPredicate<Double, Double> less = isExact ? (a, b) -> a < b : Plane::isLess;
    BiPredicate<Double, Double> atMost = isExact ? (a, b) -> a <= b : Plane::isAtMost;
    var box = new Operand<>(type.type, type.reader.andThen(bounds));
    bindBoth(
        prefix + "_left",
        prefix + "_right",
        box,
        box,
        (a, b) -> less.test(a.high().x(), b.low().x()));
    bindBoth(
        prefix + "_below",
        prefix + "_above",
        box,
        box,
        (a, b) -> less.test(a.high().y(), b.low().y()));
    bind(prefix + "_overleft", box, box, (a, b) -> atMost.test(a.high().x(), b.high().x()));
    bind(prefix + "_overright", box, box, (a, b) -> atMost.test(b.low().x(), a.low().x()));
    bind(prefix + "_overbelow", box, box, (a, b) -> atMost.test(a.high().y(), b.high().y()));
    bind(prefix + "_overabove", box, box, (a, b) -> atMost.test(b.low().y(), a.low().y()));
  }

  private void points() {
    bind("point", FLOAT8, FLOAT8, Point::new);
    bind("point_distance", POINT, POINT, Point::distance);
    bind("slope", POINT, POINT, Point::slope);
    bind("point_eq", POINT, POINT, Point::matches);
    bind("point_ne", POINT, POINT, (a, b) -> !a.matches(b));
    bindBoth("point_left", "point_right", POINT, POINT, (a, b) -> isLess(a.x(), b.x()));
    bindBoth("point_below", "point_above", POINT, POINT, (a, b) -> isLess(a.y(), b.y()));
    bind("point_vert isvertical", POINT, POINT, (a, b) -> isSame(a.x(), b.x()));
    bind("point_horiz ishorizontal", POINT, POINT, (a, b) -> isSame(a.y(), b.y()));
  }

  private void lines() {
    bind("line", POINT, POINT, Line::through);
    bind("line_eq", LINE, LINE, Line::matches);
    bind("line_vertical isvertical", LINE, line -> isZero(line.b()));
    bind("line_horizontal ishorizontal", LINE, line -> isZero(line.a()));
    bind("line_perp isperp", LINE, LINE, Line::isPerpendicular);
    bind("line_parallel isparallel", LINE, LINE, (a, b) -> a.crossing(b) == null);
    bind("line_intersect", LINE, LINE, (a, b) -> a.crossing(b) != null);
    bind("line_interpt", LINE, LINE, Line::crossing);
    bind("line_distance", LINE, LINE, Line::distance);
    bind("on_pl", POINT, LINE, (point, line) -> line.contains(point));
    bind("close_pl", POINT, LINE, (point, line) -> line.nearest(point).known());
    bindBoth("dist_pl", "dist_lp", POINT, LINE, (point, line) -> line.nearest(point).distance());
  }

  private void segments() {
    bind("lseg", POINT, POINT, LineSegment::new);
    bind("length lseg_length", LSEG, LineSegment::length);
    bind("point lseg_center", LSEG, each -> each.start().halfwayTo(each.end()));
    bind("lseg_eq", LSEG, LSEG, LineSegment::matches);
    bind("lseg_ne", LSEG, LSEG, (a, b) -> !a.matches(b));
    order("lseg", LSEG, LineSegment::length);
    bind("lseg_vertical isvertical", LSEG, each -> isSame(each.start().x(), each.end().x()));
    bind("lseg_horizontal ishorizontal", LSEG, each -> isSame(each.start().y(), each.end().y()));
    bind("lseg_parallel isparallel", LSEG, LSEG, (a, b) -> isSame(a.slope(), b.slope()));
    bind(
        "lseg_perp isperp", LSEG, LSEG, (a, b) -> isSame(a.slope(), b.start().crossSlope(b.end())));
    bind("lseg_intersect", LSEG, LSEG, (a, b) -> a.crossing(b) != null);
    bind("lseg_interpt", LSEG, LSEG, LineSegment::crossing);
    bind("lseg_distance", LSEG, LSEG, (a, b) -> a.nearest(b).distance());
    bind("close_lseg", LSEG, LSEG, (a, b) -> a.slope() == b.slope() ? null : b.nearest(a).known());
    bind("on_ps", POINT, LSEG, (point, each) -> each.contains(point));
    bind("close_ps", POINT, LSEG, (point, each) -> each.nearest(point).known());
    bindBoth("dist_ps", "dist_sp", POINT, LSEG, (point, each) -> each.nearest(point).distance());
    bind(
        "on_sl",
        LSEG,
        LINE,
        (each, line) -> line.contains(each.start()) && line.contains(each.end()));
    bind("inter_sl", LSEG, LINE, (each, line) -> each.crossing(line) != null);
    bind(
        "close_ls",
        LINE,
        LSEG,
        (line, each) -> each.slope() == line.slope() ? null : each.nearest(line).known());
    bindBoth("dist_sl", "dist_ls", LSEG, LINE, (each, line) -> each.nearest(line).distance());
  }

  private void boxes() {
    bind("box", POINT, POINT, Box::of);
    bind("box", POINT, point -> new Box(point, point));
    bind("area", BOX, Box::area);
    bind("width", BOX, Box::width);
    bind("height", BOX, Box::height);
    bind("center box_center point", BOX, Box::center);
    bind("diagonal lseg", BOX, box -> new LineSegment(box.high(), box.low()));
    bind("polygon", BOX, Box::polygon);
    bind("circle", BOX, box -> new Circle(box.center(), box.center().distance(box.high())));
    bind("bound_box", BOX, BOX, Box::union);
    bind("box_intersect", BOX, BOX, Box::intersection);
    bind("box_distance", BOX, BOX, (a, b) -> a.center().distance(b.center()));
    bind("box_same", BOX, BOX, (a, b) -> a.high().matches(b.high()) && a.low().matches(b.low()));
    bind("box_overlap", BOX, BOX, Box::overlaps);
    bindBoth("box_contain", "box_contained", BOX, BOX, Box::contains);
    bind("box_eq", BOX, BOX, (a, b) -> isSame(a.area(), b.area()));
    order("box", BOX, Box::area);
    sides("box", BOX, box -> box, false);
    bindBoth(
        "box_below_eq", "box_above_eq", BOX, BOX, (a, b) -> isAtMost(a.high().y(), b.low().y()));
    bindBoth("box_contain_pt", "on_pb", BOX, POINT, Box::contains);
    bind("close_pb", POINT, BOX, (point, box) -> box.nearest(point).known());
    bindBoth("dist_pb", "dist_bp", POINT, BOX, (point, box) -> box.nearest(point).distance());
    bind("on_sb", LSEG, BOX, (each, box) -> box.contains(each.start()) && box.contains(each.end()));
    bind("inter_sb", LSEG, BOX, (each, box) -> box.meets(each));
    bind("inter_lb", LINE, BOX, (line, box) -> box.meets(line));
    bind("close_sb", LSEG, BOX, (each, box) -> box.nearest(each).known());
    bindBoth("dist_sb", "dist_bs", LSEG, BOX, (each, box) -> box.nearest(each).distance());
  }

  private void circles() {
    bind("circle", POINT, FLOAT8, Circle::new);
    bind("area", CIRCLE, Circle::area);
    bind("radius", CIRCLE, Circle::radius);
    bind("diameter", CIRCLE, circle -> times(circle.radius(), 2));
    bind("center circle_center point", CIRCLE, Circle::center);
    bind("box", CIRCLE, circle -> circle.square(over(circle.radius(), Math.sqrt(2))));
    bind("polygon", CIRCLE, circle -> circle.polygon(CIRCLE_POINTS));
    bind("polygon", INT4, CIRCLE, (count, circle) -> circle.polygon(count));
    bind("circle_same", CIRCLE, CIRCLE, Circle::matches);
    bind("circle_overlap", CIRCLE, CIRCLE, Circle::overlaps);
    bind("circle_distance", CIRCLE, CIRCLE, Circle::distance);
    bindBoth("circle_contain", "circle_contained", CIRCLE, CIRCLE, Circle::contains);
    bind("circle_eq", CIRCLE, CIRCLE, (a, b) -> isSame(a.area(), b.area()));
    bind("circle_ne", CIRCLE, CIRCLE, (a, b) -> differ(a.area(), b.area()));
    order("circle", CIRCLE, Circle::area);
    sides("circle", CIRCLE, circle -> circle.square(circle.radius()), false);
    bindBoth("circle_contain_pt", "pt_contained_circle", CIRCLE, POINT, Circle::contains);
    bindBoth("dist_cpoint", "dist_pc", CIRCLE, POINT, Circle::distance);
    bindBoth("dist_cpoly", "dist_polyc", CIRCLE, POLYGON, Circle::distance);
  }

  private void paths() {
    bind("length path_length", PATH, Polyline::length);
    bind("area", PATH, Polyline::area);
    bind("npoints path_npoints", PATH, path -> path.points().size());
    bind("isclosed", PATH, Polyline::isClosed);
    bind("isopen", PATH, path -> !path.isClosed());
    bind("pclose", PATH, path -> new Polyline(path.points(), true));
    bind("popen", PATH, path -> new Polyline(path.points(), false));
    bind("polygon", PATH, Polyline::polygon);
    bind("path_add", PATH, PATH, Polyline::followedBy);
    bind("path_inter", PATH, PATH, Polyline::crosses);
    bind("path_distance", PATH, PATH, Polyline::distance);
    bind("path_n_eq", PATH, PATH, (a, b) -> a.points().size() == b.points().size());
    order("path_n", PATH, path -> path.points().size());
    bindBoth("path_contain_pt", "on_ppath", PATH, POINT, Polyline::contains);
    bindBoth("dist_pathp", "dist_ppath", PATH, POINT, Polyline::distance);
  }

  private void polygons() {
    bind("npoints poly_npoints", POLYGON, polygon -> polygon.points().size());
    bind("path", POLYGON, Polygon::border);
    bind("box", POLYGON, Polygon::bounds);
    bind("circle", POLYGON, Polygon::circle);
    bind("point poly_center", POLYGON, polygon -> polygon.circle().center());
    bind("poly_same", POLYGON, POLYGON, Polygon::matches);
    bind("poly_overlap", POLYGON, POLYGON, Polygon::overlaps);
    bind("poly_distance", POLYGON, POLYGON, Polygon::distance);
    bindBoth("poly_contain", "poly_contained", POLYGON, POLYGON, Polygon::contains);
    sides("poly", POLYGON, Polygon::bounds, true);
    bindBoth("poly_contain_pt", "pt_contained_poly", POLYGON, POINT, Polygon::contains);
    bindBoth("dist_polyp", "dist_ppoly", POLYGON, POINT, Polygon::distance);
  }

  /** Adding and subtracting a point move a shape; multiplying and dividing turn and scale it. */
  private void moves() {
    move("add", Point::add, (radius, _) -> radius);
    move("sub", Point::subtract, (radius, _) -> radius);
    move("mul", Point::multiply, (radius, by) -> times(radius, length(by.x(), by.y())));
    move("div", Point::divide, (radius, by) -> over(radius, length(by.x(), by.y())));
  }

  private void move(
      String name, BinaryOperator<Point> move, BiFunction<Double, Point, Double> radius) {
    bind("point_" + name, POINT, POINT, move::apply);
    bind("box_" + name, BOX, POINT, (box, by) -> box.moved(point -> move.apply(point, by)));
    bind(
        "path_" + name + "_pt",
        PATH,
        POINT,
        (path, by) -> path.moved(point -> move.apply(point, by)));
    bind(
        "circle_" + name + "_pt",
        CIRCLE,
        POINT,
        (circle, by) ->
            new Circle(move.apply(circle.center(), by), radius.apply(circle.radius(), by)));
  }
}
