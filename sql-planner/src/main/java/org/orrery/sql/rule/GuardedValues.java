package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.orrery.base.list.Each;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.FunctionScanRel;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.exec.plan.Expr;

/**
 * Lets a condition that reads no row guard the values beside and below it, as PostgreSQL's one-time
 * filter does. In {@code $1 <> 0 AND id = 10 / $1} the quotient becomes {@code CASE WHEN $1 <> 0
 * THEN 10 / $1 END}. It is then safe wherever it goes: to the bounds of a scan, the choice of a
 * partition, or another side of a join.
 *
 * <p>A value is guarded if the guard tests one of its parameters, or if it divides or reads a text.
 * Other values stay as they are, because estimates cannot look into a CASE. A function in FROM that
 * is given a tested parameter gets the guard as its own filter, which runs before the call.
 */
final class GuardedValues {

  private final RexBuilder rex;
  private final RexNode guard;
  private final Set<RexNode> tested;

  private GuardedValues(RexBuilder rex, List<RexNode> guards) {
    this.rex = rex;
    this.guard = RexUtil.composeConjunction(rex, guards);
    this.tested = variables(guard);
  }

  /** The plan with such values guarded; the same object when there are none. */
  static RelNode of(RelNode plan) {
    return plan.accept(
        new PlanShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            return withGuards(super.visit(node));
          }
        });
  }

  private static RelNode withGuards(RelNode node) {
    RexNode condition =
        switch (node) {
          case LogicalFilter filter -> filter.getCondition();
          case LogicalJoin join -> join.getCondition();
          default -> null;
        };
    List<RexNode> guards =
        Each.kept(
            RelOptUtil.conjunctions(condition),
            each -> isFixed(each) && !variables(each).isEmpty());
    if (guards.isEmpty()) {
      return node;
    }
    var values = new GuardedValues(node.getCluster().getRexBuilder(), guards);
    return node instanceof LogicalJoin join
        ? values.join(join)
        : values.filter((LogicalFilter) node);
  }

  private RelNode filter(LogicalFilter filter) {
    RelNode input = filter.getInput();
    return with(filter, input instanceof FunctionScanRel ? input : below(input));
  }

  private RelNode with(LogicalFilter filter, RelNode input) {
    RexNode condition = condition(filter.getCondition());
    return input.equals(filter.getInput()) && condition.equals(filter.getCondition())
        ? filter
        : filter.copy(filter.getTraitSet(), input, condition);
  }

  /** The side of an outer join that keeps its rows needs them whatever the condition says. */
  private RelNode join(LogicalJoin join) {
    JoinRelType type = join.getJoinType();
    boolean isInner = type == JoinRelType.INNER;
    RelNode left = isInner ? below(join.getLeft()) : join.getLeft();
    RelNode right = isInner || type == JoinRelType.LEFT ? below(join.getRight()) : join.getRight();
    RexNode condition = condition(join.getCondition());
    return List.of(left, right).equals(join.getInputs()) && condition.equals(join.getCondition())
        ? join
        : join.copy(join.getTraitSet(), condition, left, right, type, join.isSemiJoinDone());
  }

  /**
   * A plan whose rows count only if the guard holds, with the guard at its values and functions.
   */
  private RelNode below(RelNode plan) {
    return plan.accept(
        new PlanShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            return switch (super.visit(node)) {
              case FunctionScanRel scan when readsTested(scan) -> LogicalFilter.create(scan, guard);
              case LogicalProject project -> values(project);
              case LogicalFilter filter -> values(filter);
              case RelNode other -> other;
            };
          }
        });
  }

  /** A projection gets no rows rather than NULLs, which an aggregate above it might refuse. */
  private RelNode values(LogicalProject project) {
    return project.getProjects().stream().allMatch(each -> within(each, false).equals(each))
        ? project
        : project.copy(
            project.getTraitSet(), List.of(LogicalFilter.create(project.getInput(), guard)));
  }

  /** A filter gets no rows either: a NULL might let it pass those that end a recursion. */
  private RelNode values(LogicalFilter filter) {
    return condition(filter.getCondition()).equals(filter.getCondition())
        ? filter
        : with(filter, LogicalFilter.create(filter.getInput(), guard));
  }

  private RexNode condition(RexNode condition) {
    List<RexNode> conjuncts = RelOptUtil.conjunctions(condition);
    List<RexNode> guarded =
        conjuncts.stream().map(each -> isFixed(each) ? each : within(each, false)).toList();
    return guarded.equals(conjuncts) ? condition : RexUtil.composeConjunction(rex, guarded);
  }

  /**
   * An expression with its largest fixed parts guarded.
   *
   * @param isDivisor whether a row's value is divided by the expression
   */
  private RexNode within(RexNode expression, boolean isDivisor) {
    if (isFixed(expression)) {
      return needsGuard(expression, isDivisor) ? whenTrue(expression) : expression;
    }
    // A volatile call that is made must get its true arguments.
    if (!(expression instanceof RexCall call) || !call.getOperator().isDeterministic()) {
      return expression;
    }
    if (call.getOperator() instanceof PgForm form
        && form.form() instanceof PgForm.Subquery subquery
        && call.getOperands().isEmpty()
        && subquery.kind() != Expr.Subquery.Kind.EXISTS) {
      return readsTested(subquery.plan()) ? whenTrue(call) : call;
    }
    var operands = new ArrayList<RexNode>();
    for (RexNode operand : call.getOperands()) {
      operands.add(within(operand, Failures.isDivision(call) && !operands.isEmpty()));
    }
    if (operands.equals(call.getOperands())) {
      return call;
    }
    RexCall guarded = call.clone(call.getType(), operands);
    return mayRefuseNull(call) ? whenTrue(guarded) : guarded;
  }

  /** The guard itself may be tested later, or on another side of a join. */
  private static boolean mayRefuseNull(RexCall call) {
    return switch (call.getOperator()) {
      case PgOperator operator -> !operator.function().isStrict();
      case PgForm form -> form.form() instanceof PgForm.Constrained;
      default -> false;
    };
  }

  private boolean needsGuard(RexNode value, boolean isDivisor) {
    Set<RexNode> read = variables(value);
    if (hasOuter(tested) && !hasOuter(read)) {
      // It would be computed anew for each outer row.
      return false;
    }
    return Failures.needsGuard(value, part -> !variables(part).isEmpty())
        || ((isDivisor || !Failures.isTotal(value)) && !Collections.disjoint(read, tested));
  }

  private static boolean hasOuter(Set<RexNode> variables) {
    return variables.stream().anyMatch(GuardedValues::isOuter);
  }

  private static boolean isOuter(RexNode node) {
    return node instanceof RexCall call
        && call.getOperator() instanceof PgForm form
        && form.form() instanceof PgForm.Outer;
  }

  private boolean readsTested(RelNode plan) {
    var found = new HashSet<RexNode>();
    RelNode _ =
        plan.accept(
            new RexShuttle() {
              @Override
              public RexNode visitCall(RexCall call) {
                addVariables(call, found);
                return call;
              }

              @Override
              public RexNode visitDynamicParam(RexDynamicParam parameter) {
                found.add(parameter);
                return parameter;
              }
            });
    return !Collections.disjoint(found, tested)
        || plan.getInputs().stream().anyMatch(this::readsTested);
  }

  private RexNode whenTrue(RexNode value) {
    var none = new PgForm(new PgForm.Constant(null), value.getType());
    return rex.makeCall(
        value.getType(),
        SqlStdOperatorTable.CASE,
        List.of(guard, value, rex.makeCall(value.getType(), none, List.of())));
  }

  /** Whether an expression has one value for all rows, and may be computed more than once. */
  private static boolean isFixed(RexNode expression) {
    return switch (expression) {
      case RexInputRef _ -> false;
      case RexCall call ->
          call.getOperator().isDeterministic()
              && !(call.getOperator() instanceof PgForm form
                  && (form.form() instanceof PgForm.Subquery || form.form() instanceof PgForm.Held))
              && Each.all(call.getOperands(), GuardedValues::isFixed);
      default -> true;
    };
  }

  /**
   * What an expression reads that the planner does not know: parameters, columns of outer rows, and
   * stable calls on constants, such as {@code current_setting('app.account')}.
   */
  private static Set<RexNode> variables(RexNode expression) {
    var found = new HashSet<RexNode>();
    addVariables(expression, found);
    return found;
  }

  private static void addVariables(RexNode expression, Set<RexNode> found) {
    if (expression instanceof RexDynamicParam) {
      found.add(expression);
    } else if (expression instanceof RexCall call) {
      if (isOuter(call)
          || (call.getOperator().isDynamicFunction()
              && call.getOperator().isDeterministic()
              && call.getOperands().stream().allMatch(Folding::isConstant))) {
        found.add(call);
      }
      call.getOperands().forEach(each -> addVariables(each, found));
    }
  }
}
