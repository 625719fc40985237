package org.orrery.sql.plan.bounds;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Interval;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.time.ComparedTimes;
import org.orrery.sql.function.time.InverseEdge;
import org.orrery.sql.function.time.InverseEdge.Step;
import org.orrery.sql.function.time.InverseEdge.Unit;

/**
 * A value that rises or falls with a time, such as {@code now() - t}, {@code extract(epoch FROM t)
 * * 1000} or {@code t AT TIME ZONE 'UTC'}. A limit of the value gives a limit of the time.
 *
 * @param time a timestamp or a date, or a whole number that counts time
 * @param steps what is done to the time, the last step first
 * @param operands of the steps that have one
 */
record ComputedTime(Expr time, List<Step> steps, List<Expr> operands) {

  /** The functions behind the operators of numbers. */
  private static final Pattern ARITHMETIC =
      Pattern.compile("(?:numeric_|float8|int[248]{1,2})(add|pl|sub|mi|mul|div)");

  /** One call: its steps, what it takes them on, and its other argument. */
  private record Link(Expr inner, @Nullable Expr operand, List<Step> steps) {
    Link(Expr inner, @Nullable Expr operand, Step... steps) {
      this(inner, operand, List.of(steps));
    }
  }

  /**
   * What an expression is computed from; null when that is no time. A whole number is one if a time
   * is made of it.
   *
   * @param timeInput the input by which a hypertable is cut; negative for none
   */
  static @Nullable ComputedTime of(Expr expression, int timeInput) {
    var steps = new ArrayList<Step>();
    var operands = new ArrayList<Expr>();
    Expr time = expression;
    boolean isOfTime = false;
    for (Link link = link(time); link != null; link = link(time)) {
      isOfTime |= Unit.of(time.type()) == Unit.TIME;
      steps.addAll(link.steps());
      if (link.operand() != null) {
        operands.add(link.operand());
      }
      time = link.inner();
    }
    isOfTime |= time instanceof Expr.Input(int index, var _) && index == timeInput;
    Unit unit = Unit.of(time.type());
    boolean isTime =
        unit == Unit.TIME || unit == Unit.DATE || (isOfTime && time.type().isInteger());
    return isTime && !steps.isEmpty() ? new ComputedTime(time, steps, operands) : null;
  }

  private static @Nullable Link link(Expr expression) {
    if (!(expression instanceof Expr.Call(FunctionDef function, List<Expr> arguments, var type))
        || !Oids.isBuiltIn(function.oid())
        || Unit.of(type) == null
        || arguments.stream().anyMatch(each -> Unit.of(each.type()) == null)) {
      return null;
    }
    return switch (arguments.size()) {
      case 1 -> converted(function.name(), arguments.getFirst());
      case 2 -> combined(function.name(), arguments.getFirst(), arguments.getLast(), type);
      default -> null;
    };
  }

  private static @Nullable Link converted(String name, Expr inner) {
    Unit unit = Unit.of(inner.type());
    if (unit == Unit.DATE) {
      return switch (name) {
        case "timestamp" -> new Link(inner, null, Step.MIDNIGHT);
        case "timestamptz" -> new Link(inner, null, Step.SESSION_INSTANT, Step.MIDNIGHT);
        default -> null;
      };
    }
    Step step =
        switch (name) {
          case "float8", "numeric", "to_timestamp" -> unit == Unit.NUMBER ? Step.SAME : null;
          case "int4", "int8", "floor", "ceil", "ceiling", "round", "trunc" ->
              unit == Unit.NUMBER ? Step.ROUNDED : null;
          case "timestamp" -> unit == Unit.TIME ? Step.SESSION_LOCAL : null;
          case "timestamptz" -> unit == Unit.TIME ? Step.SESSION_INSTANT : null;
          default -> null;
        };
    return step == null ? null : new Link(inner, null, step);
  }

  private static @Nullable Link combined(String name, Expr left, Expr right, SqlType type) {
    Matcher arithmetic = ARITHMETIC.matcher(name);
    return switch (arithmetic.matches() ? arithmetic.group(1) : name) {
      case "add", "pl", "date_pli", "integer_pl_date" -> either(left, right, Step.PLUS, Step.PLUS);
      case "sub", "mi", "date_mi", "date_mii", "timestamp_mi", "timestamptz_mi" ->
          either(left, right, Step.MINUS, Step.FROM);
      case "mul" ->
          isPositive(right)
              ? new Link(left, right, Step.TIMES)
              : isPositive(left) ? new Link(right, left, Step.TIMES) : null;
      case "div" ->
          isPositive(right)
              ? new Link(left, right, type.isInteger() ? Step.ROUNDED : Step.SAME, Step.DIVIDED)
              : null;
      case "mul_d_interval" -> isExact(right) ? new Link(left, right, Step.TIMES) : null;
      case "interval_mul" -> isExact(left) ? new Link(right, left, Step.TIMES) : null;
      case "timestamp_pl_interval", "timestamptz_pl_interval" -> later(left, right);
      case "interval_pl_timestamp", "interval_pl_timestamptz" -> later(right, left);
      case "date_pl_interval" -> with(left, right, Step.LATER, Step.MIDNIGHT);
      case "interval_pl_date" -> with(right, left, Step.LATER, Step.MIDNIGHT);
      case "date_mi_interval" -> with(left, right, Step.EARLIER, Step.MIDNIGHT);
      case "timestamp_mi_interval", "timestamptz_mi_interval" -> with(left, right, Step.EARLIER);
      case "timezone" -> with(right, left, zoneStep(left, type == BuiltinTypes.TIMESTAMP));
      case "extract", "date_part" -> field(left, right);
      case "age" ->
          isGiven(left)
              ? new Link(right, left, Step.AGE, Step.FROM)
              : isGiven(right) ? new Link(left, right, Step.AGE, Step.MINUS) : null;
      default -> null;
    };
  }

  /** A time moved by a given interval, or a given time by a multiple, as in {@code n * '1 s'}. */
  private static @Nullable Link later(Expr time, Expr length) {
    Link multiple = link(length);
    return multiple != null && multiple.steps().equals(List.of(Step.TIMES)) && isGiven(time)
        ? new Link(length, time, Step.PLUS)
        : with(time, length, Step.LATER);
  }

  /** Whether an interval is positive and has no days or months, whose lengths vary. */
  private static boolean isExact(Expr length) {
    return length instanceof Expr.Constant(Interval value, var _)
        && value.months() == 0
        && value.days() == 0
        && value.micros() > 0;
  }

  private static Step zoneStep(Expr zone, boolean isToLocal) {
    if (zone.type() == BuiltinTypes.INTERVAL) {
      return isToLocal ? Step.PLUS : Step.MINUS;
    }
    return isToLocal ? Step.LOCAL : Step.INSTANT;
  }

  private static @Nullable Link field(Expr field, Expr inner) {
    String name =
        field instanceof Expr.Constant(byte[] text, var _)
            ? new String(text, StandardCharsets.UTF_8).toLowerCase(Locale.ROOT)
            : "";
    Step step = name.equals("epoch") ? Step.SAME : Step.YEAR;
    if (!name.equals("epoch") && (!name.equals("year") || inner.type() == BuiltinTypes.INTERVAL)) {
      return null;
    }
    if (inner.type() == BuiltinTypes.DATE) {
      return new Link(inner, null, step, Step.MIDNIGHT);
    }
    return step == Step.YEAR && inner.type() == BuiltinTypes.TIMESTAMPTZ
        ? new Link(inner, null, step, Step.SESSION_LOCAL)
        : new Link(inner, null, step);
  }

  private static @Nullable Link either(Expr left, Expr right, Step ofLeft, Step ofRight) {
    return isGiven(right) ? new Link(left, right, ofLeft) : with(right, left, ofRight);
  }

  private static @Nullable Link with(Expr inner, Expr operand, Step... steps) {
    return isGiven(operand) ? new Link(inner, operand, steps) : null;
  }

  /** Values of outer rows are left out: joins have their own ways with such conditions. */
  private static boolean isGiven(Expr value) {
    return Exprs.isKnownAtStart(value) && !Exprs.has(value, node -> node instanceof Expr.Outer);
  }

  private static boolean isPositive(Expr factor) {
    if (!(factor instanceof Expr.Constant(Object value, var _)) || value == null) {
      return false;
    }
    double number = Unit.NUMBER.number(value);
    return number >= Double.MIN_NORMAL && Double.isFinite(number);
  }

  /** A limit of the time, which the time may be equal to. */
  record Edge(Expr value, boolean isUpper) {}

  /**
   * What a limit of the computed value says of the time; null when nothing.
   *
   * @param type of the computed value
   */
  @Nullable Edge edge(SqlType type, Expr limit, boolean isUpper) {
    FunctionDef conversion = ComparedTimes.conversion(limit.type(), type);
    Expr compared = conversion == null ? limit : Expr.Call.of(conversion, limit);
    boolean isAlike =
        compared.type() == type
            || (Unit.of(type) == Unit.NUMBER && Unit.of(compared.type()) == Unit.NUMBER);
    if (!isAlike || !isGiven(limit)) {
      return null;
    }
    var arguments = new ArrayList<>(List.of(compared));
    arguments.addAll(operands);
    List<SqlType> types = arguments.stream().map(Expr::type).toList();
    var kernel =
        new InverseEdge(
            steps, types.stream().map(ComputedTime::unit).toList(), unit(time.type()), isUpper);
    SqlType result = time.type().isInteger() ? BuiltinTypes.INT8 : time.type();
    String name = kernel.givesUpper() ? "latest" : "earliest";
    var function = FunctionDef.internal(0, name, types, result, true, Volatility.STABLE, kernel);
    return new Edge(new Expr.Call(function, arguments, result), kernel.givesUpper());
  }

  private static Unit unit(SqlType type) {
    return Objects.requireNonNull(Unit.of(type));
  }
}
