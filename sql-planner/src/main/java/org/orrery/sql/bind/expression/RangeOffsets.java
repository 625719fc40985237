package org.orrery.sql.bind.expression;

import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.exec.plan.WindowFrame.BoundKind;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.parser.ast.OperatorName;

/**
 * The ends of a frame in RANGE mode that are a distance away from the current row's value. They are
 * computed beside that value, in a type that has room for both.
 */
final class RangeOffsets {

  private static final String KIND = "RANGE with offset PRECEDING/FOLLOWING";

  /** An interval without its days and months, which do not move a time of day. */
  private static final FunctionDef CLOCK_PART =
      FunctionDef.internal(
          0,
          "clock_part",
          List.of(BuiltinTypes.INTERVAL),
          BuiltinTypes.INTERVAL,
          true,
          FunctionDef.Volatility.IMMUTABLE,
          Kernels.toInterval(
              (_, a, row) -> new Interval(0, 0, Kernels.intervalAt(a, 0, row).micros())));

  /** A float and a distance, which may add up to infinity; {@code +} would refuse that. */
  private static final FunctionDef FLOAT_AFTER = floatLimit("float_after", 1);

  private static final FunctionDef FLOAT_BEFORE = floatLimit("float_before", -1);

  private final Analysis analysis;
  private final WindowCalls calls;
  private final boolean isDescending;
  private final SqlType type;
  private final SqlType distanceType;
  private final Bound.Value value;

  private RangeOffsets(
      Analysis analysis,
      WindowCalls calls,
      boolean isDescending,
      SqlType type,
      SqlType distanceType,
      Bound.Value value) {
    this.analysis = analysis;
    this.calls = calls;
    this.isDescending = isDescending;
    this.type = type;
    this.distanceType = distanceType;
    this.value = value;
  }

  private static FunctionDef floatLimit(String name, int sign) {
    return FunctionDef.internal(
        0,
        name,
        List.of(BuiltinTypes.FLOAT8, BuiltinTypes.FLOAT8),
        BuiltinTypes.FLOAT8,
        true,
        FunctionDef.Volatility.IMMUTABLE,
        Kernels.toDouble(
            (_, a, row) -> Kernels.doubleAt(a, 0, row) + sign * Kernels.doubleAt(a, 1, row)));
  }

  /** The offsets for a window's order; the positions are the window's and an offset's. */
  static RangeOffsets of(
      Analysis analysis,
      WindowCalls calls,
      WindowCalls.Spec spec,
      int windowPosition,
      int position) {
    if (spec.order().size() != 1) {
      throw OrreryException.of(
              SqlState.WINDOWING_ERROR, "%s requires exactly one ORDER BY column", KIND)
          .at(windowPosition);
    }
    WindowCalls.Order order = spec.order().getFirst();
    RexNode key = calls.inputs().get(order.input());
    SqlType type = PgRelType.typeOf(key.getType());
    SqlType distance = distanceOf(type);
    if (distance == null) {
      throw OrreryException.notSupported(
              "%s is not supported for column type %s", KIND, TypeNames.format(type, -1))
          .at(position);
    }
    SqlType wide = widened(type);
    var given = new Bound.Value(key, type, -1, position);
    return new RangeOffsets(
        analysis,
        calls,
        order.direction().isDescending(),
        type,
        distance,
        new Bound.Value(
            analysis.coercion.argument(
                type == BuiltinTypes.TIMETZ ? sinceMidnight(analysis, given) : given, wide),
            wide,
            -1,
            position));
  }

  /** How long after midnight in UTC a time with a zone is. */
  private static Bound sinceMidnight(Analysis analysis, Bound.Value time) {
    int position = time.position();
    CallBinder calls = ExpressionBinder.plain(Scope.inside(analysis, null), Clause.WINDOW).calls();
    Bound seconds =
        calls.invoke(
            List.of("pg_catalog", "date_part"),
            List.of(new Bound.Literal("epoch", position), time),
            position);
    return calls.invoke(
        List.of("pg_catalog", "interval_mul"),
        List.of(new Bound.Literal("1 second", position), seconds),
        position);
  }

  private static @Nullable SqlType distanceOf(SqlType type) {
    return switch (type.name()) {
      case "int2", "int4", "int8" -> BuiltinTypes.INT8;
      case "float4", "float8" -> BuiltinTypes.FLOAT8;
      case "numeric" -> BuiltinTypes.NUMERIC;
      case "date", "timestamp", "timestamptz", "interval", "time", "timetz" ->
          BuiltinTypes.INTERVAL;
      default -> null;
    };
  }

  /** Where the value of a type and a distance add up to something in every case. */
  private static SqlType widened(SqlType type) {
    return switch (type.name()) {
      case "int2", "int4", "int8" -> BuiltinTypes.NUMERIC;
      case "float4" -> BuiltinTypes.FLOAT8;
      case "date" -> BuiltinTypes.TIMESTAMP;
      case "time", "timetz" -> BuiltinTypes.INTERVAL;
      default -> type;
    };
  }

  /** An offset as a distance between values. */
  RexNode distance(Bound offset) {
    if (!offset.isUnknown()
        && !analysis.coercion.isPossible(
            List.of(offset.type()), List.of(distanceType), Context.IMPLICIT)) {
      throw OrreryException.notSupported(
              "%s is not supported for column type %s and offset type %s",
              KIND, TypeNames.format(type, -1), TypeNames.format(offset.type(), -1))
          .withHint("Cast the offset value to an appropriate type.")
          .at(offset.position());
    }
    // A parameter beside a column of integers takes the column's type.
    Bound typed =
        offset instanceof Bound.Parameter && distanceType == BuiltinTypes.INT8
            ? analysis.coercion.convertOrFail(offset, type, -1, Context.IMPLICIT, offset.position())
            : offset;
    RexNode distance = analysis.coercion.required(typed, distanceType, "RANGE");
    if (type != BuiltinTypes.TIME && type != BuiltinTypes.TIMETZ) {
      return distance;
    }
    return analysis.call(CLOCK_PART, BuiltinTypes.INTERVAL, List.of(distance));
  }

  /** The value, and where the frame begins and ends, as columns that the call reads. */
  List<Integer> limits(WindowFrame.Bound<RexNode> start, WindowFrame.Bound<RexNode> end) {
    return List.of(
        calls.input(value.rex()), calls.input(limit(start, true)), calls.input(limit(end, false)));
  }

  private RexNode limit(WindowFrame.Bound<RexNode> bound, boolean isStart) {
    RexNode offset = bound.offset();
    if (offset == null) {
      return value.rex();
    }
    boolean isLess = (bound.kind() == BoundKind.OFFSET_PRECEDING) != isDescending;
    var operator = OperatorName.of(isLess ? "-" : "+");
    var operators = new OperatorResolver(analysis);
    var distance = new Bound.Value(offset, distanceType, -1, -1);
    RexNode limit =
        distanceType == BuiltinTypes.FLOAT8
            ? analysis.call(
                isLess ? FLOAT_BEFORE : FLOAT_AFTER, distanceType, List.of(value.rex(), offset))
            : operators.call(operator, value, distance, value.position()).rex();
    boolean mayBeInfinite =
        (distanceType == BuiltinTypes.FLOAT8 || distanceType == BuiltinTypes.NUMERIC)
            && (!Folding.isConstant(offset) || offset.equals(infinity(true).rex()));
    if (!mayBeInfinite) {
      return limit;
    }
    // Infinity less infinity is no number: such a frame reaches as far as numbers do.
    RexNode isUndefined =
        analysis.logic(
            SqlStdOperatorTable.AND,
            List.of(
                operators.call(OperatorName.of("="), distance, infinity(true), -1).rex(),
                operators.call(OperatorName.of("="), value, infinity(isLess), -1).rex()));
    return analysis.rex.makeCall(
        limit.getType(),
        SqlStdOperatorTable.CASE,
        List.of(isUndefined, infinity(isStart == isDescending).rex(), limit));
  }

  private Bound.Value infinity(boolean isPositive) {
    return new Bound.Value(
        analysis.parse(isPositive ? "Infinity" : "-Infinity", distanceType, -1, -1),
        distanceType,
        -1,
        -1);
  }
}
