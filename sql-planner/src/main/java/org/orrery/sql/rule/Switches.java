package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.SqlKind;
import org.orrery.data.type.Oids;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.function.FunctionDef;

/**
 * Finds the switches in WHERE and ON: conditions on parameters and constants alone that choose
 * among other conditions, as {@code $1 IS NULL} does in {@code $1 IS NULL OR name = $1}.
 *
 * <p>A switch may be replaced by whether it is true, because:
 *
 * <ul>
 *   <li>only AND, OR and CASE lie between it and the whole condition or a WHEN, so NULL and false
 *       do the same;
 *   <li>it calls only immutable built-in functions, so it has one value, and no effects.
 * </ul>
 *
 * <p>A conjunct of the whole condition chooses nothing and is no switch; see {@link GuardedValues}.
 */
final class Switches {

  private static final Set<SqlKind> LOGIC =
      Set.of(
          SqlKind.AND,
          SqlKind.OR,
          SqlKind.NOT,
          SqlKind.IS_NULL,
          SqlKind.IS_NOT_NULL,
          SqlKind.IS_TRUE,
          SqlKind.IS_NOT_TRUE,
          SqlKind.IS_FALSE,
          SqlKind.IS_NOT_FALSE,
          SqlKind.COALESCE,
          SqlKind.CASE);

  private final UnaryOperator<RexNode> decide;

  private Switches(UnaryOperator<RexNode> decide) {
    this.decide = decide;
  }

  /** The plan with each switch as the context decides it; the same object when none changes. */
  static RelNode decided(RelNode plan, PlanContext context) {
    var switches = new Switches(context::decided);
    var conditions =
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall condition) {
            return switches.within(condition, false);
          }
        };
    return plan.accept(
        new PlanShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            RelNode visited = visitChildren(node);
            return visited instanceof LogicalFilter || visited instanceof LogicalJoin
                ? visited.accept(conditions)
                : visited;
          }
        });
  }

  private RexNode within(RexNode condition, boolean isChoice) {
    if (isGiven(condition)) {
      return isChoice && hasParameter(condition) ? decide.apply(condition) : condition;
    }
    if (!(condition instanceof RexCall call)
        || !(call.isA(SqlKind.AND) || call.isA(SqlKind.OR) || call.isA(SqlKind.CASE))) {
      return withinValue(condition);
    }
    var operands = new ArrayList<RexNode>(call.getOperands().size());
    for (RexNode operand : call.getOperands()) {
      operands.add(within(operand, isChoice || !call.isA(SqlKind.AND)));
    }
    return operands.equals(call.getOperands()) ? call : call.clone(call.getType(), operands);
  }

  /** Where NULL and false differ, only the WHENs of a CASE have switches. */
  private RexNode withinValue(RexNode value) {
    if (!(value instanceof RexCall call) || call.getOperands().isEmpty() || isGiven(call)) {
      return value;
    }
    List<RexNode> written = call.getOperands();
    var operands = new ArrayList<RexNode>(written.size());
    for (int i = 0; i < written.size(); i++) {
      boolean isWhen = call.isA(SqlKind.CASE) && i % 2 == 0 && i + 1 < written.size();
      operands.add(isWhen ? within(written.get(i), true) : withinValue(written.get(i)));
    }
    return operands.equals(written) ? call : call.clone(call.getType(), operands);
  }

  private static boolean hasParameter(RexNode node) {
    return node instanceof RexDynamicParam
        || (node instanceof RexCall call
            && call.getOperands().stream().anyMatch(Switches::hasParameter));
  }

  /** Whether a value follows from the parameters alone. */
  private static boolean isGiven(RexNode node) {
    if (!(node instanceof RexCall call)) {
      return node instanceof RexDynamicParam || node instanceof RexLiteral;
    }
    // Settings decide what a conversion through text gives, but not whether that is NULL.
    if ((call.isA(SqlKind.IS_NULL) || call.isA(SqlKind.IS_NOT_NULL))
        && call.getOperands().getFirst() instanceof RexCall cast
        && cast.getOperator() instanceof PgForm special
        && special.form() instanceof PgForm.TextCast) {
      return cast.getOperands().getFirst() instanceof RexDynamicParam parameter
          && !PgRelType.typeOf(parameter.getType()).isDefined()
          && !PgRelType.typeOf(cast.getType()).isDefined();
    }
    return isImmutable(call) && call.getOperands().stream().allMatch(Switches::isGiven);
  }

  private static boolean isImmutable(RexCall call) {
    return switch (call.getOperator()) {
      case PgOperator operator -> isImmutable(operator.function());
      case PgForm special ->
          switch (special.form()) {
            case PgForm.Constant _, PgForm.Relabel _, PgForm.ArrayOf _ -> true;
            case PgForm.In(var equality) -> isImmutable(equality);
            case PgForm.IsDistinct(var equality, var _) -> isImmutable(equality);
            case PgForm.Quantified(var operator, var _) -> isImmutable(operator);
            default -> false;
          };
      default -> call.isA(LOGIC);
    };
  }

  private static boolean isImmutable(FunctionDef function) {
    return Oids.isBuiltIn(function.oid())
        && function.volatility() == FunctionDef.Volatility.IMMUTABLE
        && !function.runsStatements();
  }
}
