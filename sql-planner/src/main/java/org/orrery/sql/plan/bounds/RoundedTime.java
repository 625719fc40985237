package org.orrery.sql.plan.bounds;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Interval;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.function.time.ComparedTimes;
import org.orrery.sql.function.time.InverseEdge;
import org.orrery.sql.function.time.InverseEdge.Step;
import org.orrery.sql.function.time.RoundingEdge;

/**
 * A time rounded down, by {@code time_bucket}, {@code date_bin}, {@code date_trunc} or to a date.
 * The time is not before what it is rounded to, and not a width after it.
 *
 * @param time what is rounded
 * @param width no less than what lies between two rounded times: an interval or a whole number;
 *     null when nobody knows
 * @param local the call, if its result may be a local midnight that comes twice, and so be later
 *     than the time
 */
record RoundedTime(Expr time, Expr.@Nullable Constant width, Expr.@Nullable Call local) {

  /** How much longer than usual a local day or hour may be. */
  private static final Interval LOCAL = new Interval(0, 1, 0);

  /** How many days earlier a month may end when it is counted in another zone. */
  private static final int MONTH_DAYS = 4;

  private static final Map<String, Interval> UNITS =
      Map.of(
          "minute", new Interval(0, 0, 60 * Dates.MICROS_PER_SECOND),
          "hour", new Interval(0, 0, 3_600 * Dates.MICROS_PER_SECOND),
          "day", new Interval(0, 1, 0),
          "week", new Interval(0, 7, 0),
          "month", new Interval(1, 0, 0),
          "quarter", new Interval(3, 0, 0),
          "year", new Interval(12, 0, 0));

  private RoundedTime(Expr time, Expr.@Nullable Constant width) {
    this(time, width, null);
  }

  /** What an expression rounds; null when it does not. */
  static @Nullable RoundedTime of(Expr expression, FunctionRegistry functions) {
    if (!(expression instanceof Expr.Call call) || !Oids.isBuiltIn(call.function().oid())) {
      return null;
    }
    List<Expr> arguments = call.arguments();
    return switch (call.function().name()) {
      case "time_bucket", "date_bin" -> bucket(arguments, functions);
      case "date_trunc" ->
          arguments.get(1).type() == BuiltinTypes.INTERVAL
              ? null
              : new RoundedTime(arguments.get(1), unit(arguments.getFirst()), call);
      case "date" ->
          new RoundedTime(arguments.getFirst(), new Expr.Constant(1L, BuiltinTypes.INT4), call);
      default -> null;
    };
  }

  private static @Nullable RoundedTime bucket(List<Expr> arguments, FunctionRegistry functions) {
    Expr time = arguments.get(1);
    if (time.type() == BuiltinTypes.UUID) {
      FunctionDef timeOf = functions.functions("uuid_timestamp").getFirst();
      time = new Expr.Call(timeOf, List.of(time), timeOf.returnType());
    }
    if (arguments.size() > 2 && mayHaveMonths(arguments.getLast())) {
      // A month back and forth moves the last days of a month to an earlier one. With days or hours
      // in the offset too, a bucket may even be named by a later time than it holds.
      return arguments.getLast() instanceof Expr.Constant(Interval offset, var _)
              && offset.days() == 0
              && offset.micros() == 0
          ? new RoundedTime(time, null)
          : null;
    }
    if (!(arguments.getFirst() instanceof Expr.Constant(Object width, SqlType type))
        || !isPositive(width)) {
      return new RoundedTime(time, null);
    }
    boolean isLocal = arguments.size() > 2 && arguments.get(2).type() == BuiltinTypes.TEXT;
    return new RoundedTime(
        time,
        width instanceof Interval interval
            ? new Expr.Constant(isLocal ? longer(interval) : exact(interval), type)
            : new Expr.Constant(width, type));
  }

  /** Another width would leave out all rows, and with them its refusal. */
  private static boolean isPositive(Object width) {
    return width instanceof Interval interval
        ? interval.months() > 0 || (interval.months() == 0 && exact(interval).micros() > 0)
        : width instanceof Long number && number > 0;
  }

  private static boolean mayHaveMonths(Expr offset) {
    return offset instanceof Expr.Constant(var value, var _)
        ? value instanceof Interval interval && interval.months() != 0
        : offset.type() == BuiltinTypes.INTERVAL;
  }

  /** Days are of 24 hours, whatever the session's zone. */
  private static Interval exact(Interval width) {
    return width.months() == 0
        ? new Interval(0, 0, width.days() * Dates.MICROS_PER_DAY + width.micros())
        : longer(width);
  }

  private static Interval longer(Interval width) {
    return new Interval(
        width.months(),
        width.days() + (width.months() == 0 ? LOCAL.days() : MONTH_DAYS),
        width.micros());
  }

  private static Expr.@Nullable Constant unit(Expr name) {
    if (!(name instanceof Expr.Constant(byte[] text, var _))) {
      return null;
    }
    Interval unit =
        UNITS.get(new String(text, StandardCharsets.UTF_8).strip().toLowerCase(Locale.ROOT));
    return unit == null ? null : new Expr.Constant(longer(unit), BuiltinTypes.INTERVAL);
  }

  /** Whether a sum of numbers may be no value of the type. */
  private static boolean mayOverflow(Expr value, Expr.Constant width) {
    long greatest =
        value.type() == BuiltinTypes.INT2
            ? Short.MAX_VALUE
            : value.type() == BuiltinTypes.INT4 ? Integer.MAX_VALUE : Long.MAX_VALUE;
    return !(value instanceof Expr.Constant(Long number, var _)
        && width.value() instanceof Long more
        && number <= greatest - more);
  }

  /** What the time is not before when it is rounded to a value or more; null when nobody knows. */
  @Nullable Expr start(Expr value) {
    if (local == null || time.type() != BuiltinTypes.TIMESTAMPTZ) {
      return value;
    }
    var arguments = new ArrayList<>(List.of(converted(value)));
    local.arguments().stream().skip(2).forEach(arguments::add);
    return arguments.stream().allMatch(Exprs::isKnownAtStart)
        ? call(RoundingEdge.EARLIEST, arguments)
        : null;
  }

  /**
   * The last timestamp before an {@link #end}, or a whole number that was cut at the end of its
   * type; null for other ends.
   */
  @Nullable Expr last(Expr end) {
    if (end instanceof Expr.Call call
        && call.function().implementation() instanceof Implementation.Scalar(InverseEdge _)) {
      return end;
    }
    Expr converted = converted(end);
    return converted.type() == BuiltinTypes.TIMESTAMP
            || converted.type() == BuiltinTypes.TIMESTAMPTZ
        ? call(RoundingEdge.LATEST, List.of(converted))
        : null;
  }

  private Expr converted(Expr value) {
    FunctionDef conversion = ComparedTimes.conversion(value.type(), time.type());
    return conversion == null ? value : Expr.Call.of(conversion, value);
  }

  private static Expr call(RoundingEdge edge, List<Expr> arguments) {
    FunctionDef function = edge.of(arguments.stream().map(Expr::type).toList());
    return new Expr.Call(function, arguments, function.returnType());
  }

  /**
   * Where the times end that are rounded to a value or less; null when nobody knows.
   *
   * @param value a value of the rounded time's type
   */
  @Nullable Expr end(Expr value, FunctionRegistry functions) {
    boolean isTime = value.type().category() == 'D';
    if (width == null) {
      return null;
    }
    if (!isTime && mayOverflow(value, width)) {
      ComputedTime.Edge edge =
          new ComputedTime(time, List.of(Step.MINUS), List.of(width))
              .edge(time.type(), value, true);
      return edge == null ? null : edge.value();
    }
    Expr start = isTime ? Expr.Call.of(ComparedTimes.infiniteIfFar(value.type()), value) : value;
    for (OperatorDef plus : functions.operators("+")) {
      if (plus.left() == value.type() && plus.right() == width.type()) {
        return new Expr.Call(plus.function(), List.of(start, width), plus.function().returnType());
      }
    }
    return null;
  }
}
