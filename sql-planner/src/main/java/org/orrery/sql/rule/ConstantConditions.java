package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.SqlKind;
import org.orrery.base.list.Each;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.function.FunctionDef;

/**
 * Decides comparisons of constants in WHERE and ON, and the AND, OR and CASE around them. Templates
 * write such switches, as in {@code ON 'by_id' = 'by_name' OR a.id = b.id}, and they hide keys and
 * bounds. Other calls are not computed here, where no cancel would reach them.
 */
final class ConstantConditions extends RexShuttle {

  private final PlanContext context;
  private final RexBuilder rex;

  private ConstantConditions(PlanContext context) {
    this.context = context;
    this.rex = context.rexBuilder();
  }

  /** The plan with such conditions decided; the same object when there are none. */
  static RelNode decided(RelNode plan, PlanContext context) {
    var conditions = new ConstantConditions(context);
    return plan.accept(
        new PlanShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            RelNode visited = visitChildren(node);
            if (visited instanceof LogicalFilter || visited instanceof LogicalJoin) {
              visited = visited.accept(conditions);
            }
            return visited instanceof LogicalFilter filter && filter.getCondition().isAlwaysTrue()
                ? filter.getInput()
                : visited;
          }
        });
  }

  @Override
  public RexNode visitCall(RexCall written) {
    var call = (RexCall) super.visitCall(written);
    List<RexNode> operands = call.getOperands();
    if (call.getKind() == SqlKind.AND || call.getKind() == SqlKind.OR) {
      return joined(call, call.getKind() == SqlKind.OR);
    }
    if (call.getKind() == SqlKind.CASE) {
      return chosen(call);
    }
    if (call.getKind() == SqlKind.COALESCE) {
      return firstGiven(call);
    }
    if (operands.isEmpty() || !Each.all(operands, Folding::isConstant)) {
      return call;
    }
    if (call.getOperator() instanceof PgOperator operator) {
      return context.ordering(operator.function()) != null
              || context.isInequality(operator.function())
          ? Folding.fold(rex, call)
          : call;
    }
    if (call.getOperator() instanceof PgForm special
        && special.form() instanceof PgForm.In(FunctionDef equality)) {
      return context.isEquality(equality) ? member(call, equality) : call;
    }
    Object value = Folding.value(operands.getFirst());
    return switch (call.getKind()) {
      case IS_NULL -> rex.makeLiteral(value == null);
      case IS_NOT_NULL -> rex.makeLiteral(value != null);
      case NOT -> value == null ? operands.getFirst() : rex.makeLiteral(value.equals(0L));
      default -> call;
    };
  }

  /** Whether a constant is among others, as in {@code 'All' IN ('a', 'b')}; else the IN. */
  private RexNode member(RexCall in, FunctionDef equality) {
    var equals = new PgOperator(equality, SqlKind.EQUALS, in.getType());
    List<RexNode> operands = in.getOperands();
    for (RexNode listed : operands.subList(1, operands.size())) {
      RexNode isEqual =
          Folding.fold(
              rex, rex.makeCall(in.getType(), equals, List.of(operands.getFirst(), listed)));
      if (!isEqual.isAlwaysFalse()) {
        return isEqual.isAlwaysTrue() ? isEqual : in;
      }
    }
    return rex.makeLiteral(false);
  }

  /** The constant that a COALESCE always gives; else the COALESCE. */
  private static RexNode firstGiven(RexCall coalesce) {
    for (RexNode operand : coalesce.getOperands()) {
      if (!Folding.isConstant(operand)) {
        return coalesce;
      }
      if (Folding.value(operand) != null) {
        return operand;
      }
    }
    return coalesce;
  }

  /** An AND or OR; {@code deciding} is the value of an operand that decides the whole. */
  private RexNode joined(RexCall call, boolean deciding) {
    if (call.getOperands().contains(rex.makeLiteral(deciding))) {
      return rex.makeLiteral(deciding);
    }
    var open = new ArrayList<>(call.getOperands());
    RexNode idle = rex.makeLiteral(!deciding);
    if (!open.removeIf(idle::equals)) {
      return call;
    }
    return open.isEmpty()
        ? idle
        : open.size() == 1 ? open.getFirst() : call.clone(call.getType(), open);
  }

  /** The branch that a CASE always takes; else the CASE. */
  private static RexNode chosen(RexCall call) {
    List<RexNode> operands = call.getOperands();
    for (int when = 0; when + 1 < operands.size(); when += 2) {
      if (!Folding.isConstant(operands.get(when))) {
        return call;
      }
      if (operands.get(when).isAlwaysTrue()) {
        return operands.get(when + 1);
      }
    }
    return operands.getLast();
  }
}
