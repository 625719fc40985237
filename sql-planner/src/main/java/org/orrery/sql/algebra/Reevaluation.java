package org.orrery.sql.algebra;

import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.orrery.base.list.Each;
import org.orrery.data.type.Oids;

/**
 * Says which expressions a rewrite may evaluate more often, or for other rows, than written. {@link
 * Failures} says which of them can fail for such rows.
 */
public final class Reevaluation {

  private Reevaluation() {}

  /** Whether an expression has nothing volatile, and no subquery, which would run again. */
  public static boolean isRepeatable(RexNode expression) {
    return expression instanceof RexInputRef
        || (RexUtil.isDeterministic(expression) && !SubqueryFinder.hasSubquery(expression));
  }

  /**
   * Whether an expression is repeatable but for subqueries that give one value for all rows. All
   * copies of such a subquery share one run, so the expression may be tested in several places.
   */
  public static boolean isMovable(RexNode expression) {
    if (!(expression instanceof RexCall call)) {
      return true;
    }
    boolean isOwnMovable =
        (call.getOperator() instanceof PgForm form
                && form.form() instanceof PgForm.Subquery subquery)
            ? subquery.isOneValue() && !isVolatile(subquery.plan()) && !locks(subquery.plan())
            : !(call instanceof RexSubQuery) && call.getOperator().isDeterministic();
    return isOwnMovable && call.getOperands().stream().allMatch(Reevaluation::isMovable);
  }

  /**
   * A filter or join whose volatile calls equal no others; any other node as it is. Calcite keeps
   * one of equal conditions, but {@code random() < 0.5} in a view and again above it are two draws.
   */
  public static RelNode withUniqueCalls(RelNode node) {
    if (!(node instanceof Filter || node instanceof Join)) {
      return node;
    }
    RexBuilder rex = node.getCluster().getRexBuilder();
    return node.accept(
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall written) {
            var call = (RexCall) super.visitCall(written);
            return call.getOperator() instanceof PgOperator operator && !operator.isDeterministic()
                ? rex.makeCall(call.getType(), operator.unique(), call.getOperands())
                : call;
          }
        });
  }

  /** Whether a plan locks rows. */
  public static boolean locks(RelNode plan) {
    return Rels.has(plan, node -> node instanceof LockRowsRel);
  }

  /** Whether all expressions of a projection are repeatable. */
  public static boolean isRepeatable(Project project) {
    return Each.all(project.getProjects(), Reevaluation::isRepeatable);
  }

  /** Whether a node's own expressions call a volatile function, also inside their subqueries. */
  public static boolean hasVolatileCall(RelNode node) {
    var found = new boolean[1];
    RelNode _ =
        node.accept(
            new RexShuttle() {
              @Override
              public RexNode visitCall(RexCall call) {
                found[0] = found[0] || hasVolatileCall(call);
                return call;
              }
            });
    return found[0];
  }

  /** The same of one expression. */
  public static boolean hasVolatileCall(RexNode expression) {
    return expression instanceof RexCall call
        && (!call.getOperator().isDeterministic()
            || (call.getOperator() instanceof PgForm form
                && form.form() instanceof PgForm.Subquery subquery
                && isVolatile(subquery.plan()))
            || Each.any(call.getOperands(), Reevaluation::hasVolatileCall));
  }

  private static boolean isVolatile(RelNode plan) {
    return Rels.has(plan, Reevaluation::hasVolatileCall);
  }

  /**
   * Whether a value may be computed wherever it is read: it has no column, no user's function, no
   * subquery.
   */
  public static boolean isPlainValue(RexNode value) {
    if (Folding.isConstant(value) || value instanceof RexDynamicParam) {
      return true;
    }
    if (!(value instanceof RexCall call)) {
      return false;
    }
    boolean isOwnPlain =
        switch (call.getOperator()) {
          case PgOperator operator ->
              Oids.isBuiltIn(operator.function().oid())
                  && operator.isDeterministic()
                  && !operator.function().runsStatements();
          case PgForm form ->
              form.form() instanceof PgForm.Relabel
                  || form.form() instanceof PgForm.TextCast
                  || form.form() instanceof PgForm.ArrayOf;
          default -> !(call instanceof RexSubQuery);
        };
    return isOwnPlain && call.getOperands().stream().allMatch(Reevaluation::isPlainValue);
  }
}
