package org.orrery.sql.bind.query;

import java.util.List;
import java.util.Objects;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexVisitorImpl;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.parser.ast.OperatorName;

/**
 * From where to where gaps are filled: the call's arguments, else the tightest comparisons of the
 * bucketed column with expressions without columns among the conditions that all rows satisfy.
 */
final class GapFillRange {

  private final Analysis analysis;
  private final OperatorResolver operators;
  private final RexNode time;
  private final SqlType type;

  /** The type in which bounds are compared: only the tightest must fit the column. */
  private final SqlType compared;

  private final List<RexNode> conditions;

  /** The range for a call over rows that satisfy {@code conditions}. */
  GapFillRange(Scope scope, RexCall call, List<RexNode> conditions) {
    this.analysis = scope.analysis;
    this.operators = new OperatorResolver(analysis);
    this.time = call.getOperands().get(1);
    this.type = PgRelType.typeOf(time.getType());
    this.compared = type.isInteger() ? BuiltinTypes.NUMERIC : type;
    this.conditions = conditions;
  }

  RexNode start(RexNode argument) {
    return stands(argument) ? argument : inferred("start", true);
  }

  RexNode finish(RexNode argument) {
    return stands(argument) ? argument : inferred("finish", false);
  }

  /** Whether an argument is taken as it is. A view needs its bounds only when it is read. */
  private boolean stands(RexNode argument) {
    return !analysis.isRun() || !Folding.isConstant(argument) || Folding.value(argument) != null;
  }

  /** Refuses arguments that read the rows. */
  static void requireSimple(RexNode argument, String name) {
    if (!isFree(argument)) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid time_bucket_gapfill argument: %s must be a simple expression",
          name);
    }
  }

  private RexNode inferred(String argument, boolean isStart) {
    if (!(time instanceof RexInputRef)) {
      throw withHint(
          "invalid time_bucket_gapfill argument: ts needs to refer to a single column if no start"
              + " or finish is supplied");
    }
    RexNode tightest = null;
    for (RexNode condition : conditions) {
      RexNode bound = bound(condition, isStart);
      if (bound != null) {
        tightest = tightest == null ? bound : tighter(tightest, bound, isStart);
      }
    }
    if (tightest == null) {
      throw withHint(
          "missing time_bucket_gapfill argument: could not infer "
              + argument
              + " from WHERE clause");
    }
    return Objects.requireNonNull(converted(tightest, type)).rex();
  }

  private Bound.@Nullable Value converted(RexNode value, SqlType target) {
    return analysis.coercion.tryConvert(Bound.Value.of(value), target, -1, Context.ASSIGNMENT);
  }

  private static OrreryException withHint(String message) {
    return OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "%s", message)
        .withHint("Specify start and finish as arguments or in the WHERE clause.");
  }

  /** The bound a comparison sets, of the compared type; null for none. */
  private @Nullable RexNode bound(RexNode condition, boolean isStart) {
    if (!(condition instanceof RexCall call)
        || !(call.getOperator() instanceof PgOperator)
        || call.getOperands().size() != 2) {
      return null;
    }
    SqlKind kind = call.getOperator().getKind();
    RexNode left = call.getOperands().get(0);
    RexNode right = call.getOperands().get(1);
    RexNode other;
    if (left.equals(time)) {
      other = right;
    } else if (right.equals(time)) {
      other = left;
      kind = kind.reverse();
    } else {
      return null;
    }
    boolean setsStart = kind == SqlKind.GREATER_THAN || kind == SqlKind.GREATER_THAN_OR_EQUAL;
    boolean setsFinish = kind == SqlKind.LESS_THAN || kind == SqlKind.LESS_THAN_OR_EQUAL;
    if (!(isStart ? setsStart : setsFinish) || !isFree(other)) {
      return null;
    }
    Bound.Value value = converted(other, compared);
    if (value == null) {
      return null;
    }
    boolean isNext = kind == SqlKind.GREATER_THAN || kind == SqlKind.LESS_THAN_OR_EQUAL;
    return isNext ? next(value) : value.rex();
  }

  /** The instant or number after a bound. */
  private RexNode next(Bound.Value value) {
    SqlType stepType;
    Object step = 1L;
    if (type == BuiltinTypes.TIMESTAMPTZ || type == BuiltinTypes.TIMESTAMP) {
      stepType = BuiltinTypes.INTERVAL;
      step = new Interval(0, 0, 1);
    } else {
      stepType = BuiltinTypes.INT4;
    }
    Bound one = new Bound.Value(analysis.constant(stepType, step), stepType, -1, value.position());
    return operators.call(OperatorName.of("+"), value, one, value.position()).rex();
  }

  /** Of two bounds; NULL only if both are. */
  private RexNode tighter(RexNode a, RexNode b, boolean isStart) {
    RexNode first =
        operators
            .call(
                OperatorName.of(isStart ? ">=" : "<="),
                Bound.Value.of(a),
                Bound.Value.of(b),
                OrreryException.NO_POSITION)
            .rex();
    RexNode isAlone = analysis.rex.makeCall(SqlStdOperatorTable.IS_NULL, b);
    return analysis.rex.makeCall(
        analysis.relType(compared), SqlStdOperatorTable.CASE, List.of(first, a, isAlone, a, b));
  }

  /** Whether an expression reads no column and is the same for a whole execution. */
  static boolean isFree(RexNode expression) {
    var isFree = new boolean[] {true};
    expression.accept(
        new RexVisitorImpl<Void>(true) {
          @Override
          public @Nullable Void visitInputRef(RexInputRef reference) {
            isFree[0] = false;
            return null;
          }

          @Override
          public @Nullable Void visitCall(RexCall call) {
            isFree[0] &=
                !(call.getOperator() instanceof PgOperator operator)
                    || !operator.function().isVolatile();
            return super.visitCall(call);
          }
        });
    return isFree[0];
  }
}
