package org.orrery.sql.exec.plan;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.orrery.data.DoubleVector;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.data.type.Oids;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.SmallNumerics;

/**
 * Says that {@code first - second} is at most a length, for integers or times. So {@code b.at -
 * a.at < '5 min'} and {@code abs(a.n - b.n) <= 3} give the limits of a {@link Band}.
 *
 * @param length a {@code bigint} in the unit of the two values. The greatest one stands for any
 */
public record Difference(Expr first, Expr second, Expr length) {

  private static final Pattern SUBTRACTION =
      Pattern.compile("int[248]+mi|(?:date|timestamp|timestamptz)_mi");
  private static final Pattern ABSOLUTE = Pattern.compile("(?:int[248]|float8|numeric_)?abs");
  private static final Pattern FIELD = Pattern.compile("extract|date_part");

  private static final double MICROS_A_SECOND = 1e6;

  /** More than the share by which seconds are rounded as doubles. */
  private static final double ROUNDING = 1e-12;

  /** What follows when a value is at most another; nothing unless one of them is a difference. */
  public static List<Difference> of(Expr lesser, Expr greater) {
    List<Expr> signed = arguments(lesser, ABSOLUTE);
    List<Expr> terms = terms(signed.isEmpty() ? lesser : signed.getFirst());
    if (!terms.isEmpty()) {
      Expr length = length(greater, false);
      var ahead = new Difference(terms.getFirst(), terms.getLast(), length);
      return signed.isEmpty()
          ? List.of(ahead)
          : List.of(ahead, new Difference(terms.getLast(), terms.getFirst(), length));
    }
    terms = terms(greater);
    return terms.isEmpty()
        ? List.of()
        : List.of(new Difference(terms.getLast(), terms.getFirst(), length(lesser, true)));
  }

  /** The operands of a subtraction, also of one whose seconds are taken; else none. */
  private static List<Expr> terms(Expr value) {
    List<Expr> field = arguments(value, FIELD);
    boolean isSeconds =
        !field.isEmpty()
            && field.getFirst() instanceof Expr.Constant(byte[] name, var _)
            && new String(name, StandardCharsets.UTF_8).equalsIgnoreCase("epoch");
    return arguments(isSeconds ? field.getLast() : value, SUBTRACTION);
  }

  private static List<Expr> arguments(Expr value, Pattern names) {
    return value instanceof Expr.Call(FunctionDef function, List<Expr> arguments, var _)
            && Oids.isBuiltIn(function.oid())
            && names.matcher(function.name()).matches()
        ? arguments
        : List.of();
  }

  /** At least what a difference is compared with, or its negative. */
  private static Expr length(Expr compared, boolean isNegated) {
    return Ranks.call(
        Kernels.toLong((_, arguments, row) -> length(arguments[0], row, isNegated)), compared);
  }

  private static long length(Vector values, int row, boolean isNegated) {
    return switch (values) {
      case LongVector longs -> signed(longs.getLong(row), isNegated);
      case IntervalVector intervals ->
          signed(intervals.getInterval(row).clampedMicros(), isNegated);
      case DoubleVector seconds -> micros(seconds.getDouble(row), isNegated);
      case NumericVector seconds when !seconds.isBig(row) ->
          micros(
              SmallNumerics.toDouble(seconds.mantissas()[row], seconds.scales()[row]), isNegated);
      default -> Long.MAX_VALUE;
    };
  }

  private static long signed(long length, boolean isNegated) {
    return isNegated ? -Math.max(length, -Long.MAX_VALUE) : Math.max(length, -Long.MAX_VALUE);
  }

  private static long micros(double seconds, boolean isNegated) {
    double micros = (isNegated ? -seconds : seconds) * MICROS_A_SECOND;
    return Double.isFinite(micros)
        ? signed((long) Math.ceil(micros + Math.abs(micros) * ROUNDING), false)
        : Long.MAX_VALUE;
  }

  /** A rank that {@link #first} does not exceed. */
  public Expr greatestFirst() {
    return Ranks.call(
        Kernels.longs((value, by) -> by == Long.MAX_VALUE ? by : sum(value, by)), second, length);
  }

  /** A rank that {@link #second} is not below. */
  public Expr leastSecond() {
    return Ranks.call(
        Kernels.longs((value, by) -> by == Long.MAX_VALUE ? Long.MIN_VALUE : sum(value, -by)),
        first,
        length);
  }

  /** A sum that stops at the ends of the longs. */
  private static long sum(long a, long b) {
    return b > 0 ? Math.min(a, Long.MAX_VALUE - b) + b : Math.max(a, Long.MIN_VALUE - b) + b;
  }
}
