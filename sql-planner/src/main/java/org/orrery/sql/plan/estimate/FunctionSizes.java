package org.orrery.sql.plan.estimate;

import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Interval;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.function.set.DistinctElements;

/** How many rows set-returning functions give, as far as their arguments tell. */
final class FunctionSizes {

  /** The guess for any other call. */
  static final double UNKNOWN_ROWS = 1_000;

  /** The parts of a row's array, document or text, where its length is not known. */
  private static final double UNKNOWN_PARTS = 20;

  /** What such a part takes, roughly. */
  private static final double PART_BYTES = 16;

  /** Keeps products of several estimates finite. */
  private static final double ROWS_MAX = 1e12;

  /**
   * A number or a time as a distance from a value that is not known yet.
   *
   * @param origin such as {@code now()}; null for a constant
   */
  private record Point(@Nullable Expr origin, double distance) {}

  private FunctionSizes() {}

  /** The rows of calls that run side by side. */
  static double of(List<Expr.Call> calls) {
    return calls.stream().mapToDouble(FunctionSizes::of).max().orElse(UNKNOWN_ROWS);
  }

  /**
   * The same for calls that run for each row of a plan.
   *
   * @param bytesOf how long the strings of a row are that a call reads; 0 when that is not known,
   *     and negative when it reads none
   */
  static double ofEachRow(List<Expr.Call> calls, ToDoubleFunction<Expr> bytesOf) {
    double most = 1;
    for (Expr.Call call : calls) {
      double rows = of(call);
      double bytes = rows == UNKNOWN_ROWS && splits(call) ? bytesOf.applyAsDouble(call) : -1;
      most = Math.max(most, bytes < 0 ? rows : bytes == 0 ? UNKNOWN_PARTS : bytes / PART_BYTES);
    }
    return most;
  }

  private static double of(Expr.Call call) {
    if (DistinctElements.is(call.function())) {
      return Selectivity.ELEMENTS;
    }
    double rows =
        switch (builtInName(call)) {
          case "generate_series" -> ofSeries(call.arguments());
          case "unnest" -> ofArray(call.arguments().getFirst());
          default -> UNKNOWN_ROWS;
        };
    return Math.clamp(rows, 1, ROWS_MAX);
  }

  /** Whether a built-in function takes a string of bytes, which its rows then are parts of. */
  private static boolean splits(Expr.Call call) {
    return !call.function().isSetOfUser()
        && Each.any(call.arguments(), each -> each.type().kind() == PhysicalKind.BYTES);
  }

  private static String builtInName(Expr.Call call) {
    return Oids.isBuiltIn(call.function().oid()) ? call.function().name() : "";
  }

  private static double ofArray(Expr array) {
    return switch (array) {
      case Expr.Constant(byte[] value, SqlType type) when type.element() != null ->
          ArrayValue.count(value);
      case Expr.ArrayOf listed when !listed.isNested() -> listed.elements().size();
      case Expr.ArrayCast cast -> ofArray(cast.operand());
      case Expr.Relabel same -> ofArray(same.operand());
      default -> UNKNOWN_ROWS;
    };
  }

  private static double ofSeries(List<Expr> arguments) {
    Point start = point(arguments.get(0));
    Point stop = point(arguments.get(1));
    Point step = arguments.size() > 2 ? point(arguments.get(2)) : new Point(null, 1);
    boolean isKnown =
        Objects.equals(start.origin, stop.origin) && step.origin == null && step.distance != 0;
    return isKnown
        ? Math.floor((stop.distance - start.distance) / step.distance) + 1
        : UNKNOWN_ROWS;
  }

  private static Point point(Expr value) {
    return switch (value) {
      case Expr.Constant(Long number, SqlType type) when isCounted(type) ->
          new Point(null, (double) number);
      case Expr.Constant(Interval length, SqlType _) ->
          new Point(null, (double) length.clampedMicros());
      case Expr.Call call -> ofCall(call);
      default -> new Point(value, 0);
    };
  }

  /** Whether a type's values are integers or microseconds. */
  private static boolean isCounted(SqlType type) {
    return type.name().matches("int[248]|timestamp(tz)?");
  }

  private static Point ofCall(Expr.Call call) {
    String name = builtInName(call);
    if (name.matches("int[48]") && isCounted(call.arguments().getFirst().type())) {
      return point(call.arguments().getFirst());
    }
    if (name.matches("int[248]+(pl|mi)|timestamp(tz)?_(pl|mi)_interval")) {
      Point from = point(call.arguments().getFirst());
      Point by = point(call.arguments().getLast());
      if (by.origin == null) {
        return new Point(
            from.origin, from.distance + (name.contains("pl") ? by.distance : -by.distance));
      }
    }
    return new Point(call, 0);
  }
}
