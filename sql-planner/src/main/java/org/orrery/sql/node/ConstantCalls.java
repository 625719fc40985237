package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.List;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.session.PlanningAccess;

/**
 * Calls of constants that PostgreSQL computes when it plans, so that Bind reports their errors.
 * Calls that a condition may guard are left to the execution, as are calls in subqueries and joins.
 */
final class ConstantCalls {

  /** OID of the function that fits an interval to the fields and precision of a column. */
  private static final int INTERVAL_OF_FIELDS = 1200;

  private ConstantCalls() {}

  /** The largest such expressions of a plan. */
  static List<Expr> of(PhysicalPlan plan) {
    var found = new ArrayList<Expr>();
    List<PhysicalPlan> nodes = List.of(plan);
    while (nodes.size() == 1) {
      PhysicalPlan node = nodes.getFirst();
      if (!(node instanceof Modify)) {
        Plans.expressions(node).forEach(expression -> collect(expression, false, found));
      }
      nodes = Plans.inputs(node);
    }
    return found;
  }

  /**
   * The calls of a plan whose parameters stand for literals, which PostgreSQL computes likewise.
   * Those that {@link #fitsInterval fit an interval} count anywhere, also in a field or an element.
   */
  static List<Expr> ofLiterals(PhysicalPlan plan) {
    var found = new ArrayList<Expr>();
    Plans.visit(plan, node -> Plans.expressions(node).forEach(each -> collect(each, true, found)));
    Plans.visitExpressions(
        plan,
        each -> {
          if (fitsInterval(each) && Exprs.isConstant(each, true)) {
            found.add(each);
          }
        });
    found.removeIf(call -> Exprs.isConstant(call, false));
    return found;
  }

  /** Whether calls do no more than bring parameters to the types that a function takes. */
  static boolean areCasts(List<Expr> calls, FunctionRegistry builtins) {
    for (Expr each : calls) {
      if (!(each instanceof Expr.Call(var function, var arguments, var type)
          && arguments.size() == 1
          && arguments.getFirst() instanceof Expr.Parameter parameter)) {
        return false;
      }
      CastDef cast = builtins.cast(parameter.type(), type);
      if (cast == null
          || cast.context() != CastDef.Context.IMPLICIT
          || !function.equals(cast.function())) {
        return false;
      }
    }
    return true;
  }

  static boolean fitsInterval(Expr expression) {
    return expression instanceof Expr.Call call && call.function().oid() == INTERVAL_OF_FIELDS;
  }

  private static void collect(Expr expression, boolean withParameters, List<Expr> found) {
    if (!(expression instanceof Expr.Call || expression instanceof Expr.TextCast)) {
      return;
    }
    if (Exprs.isConstant(expression, withParameters)) {
      found.add(expression);
    } else {
      Exprs.children(expression).forEach(child -> collect(child, withParameters, found));
    }
  }

  /** Computes the calls of a plan, for their errors. */
  static void check(PhysicalPlan plan, PlanningAccess session) {
    List<Expr> calls = of(plan);
    session.authorizeCalls(calls);
    compute(calls, session.execution());
  }

  /** Computes calls for their errors, and closes the execution. */
  static void compute(List<Expr> calls, ExecutionContext context) {
    try (context) {
      ExpressionCompiler compiler = new OperatorFactory(context).expressions();
      for (Expr call : calls) {
        Object _ = compiler.valueOf(call);
      }
    }
  }
}
