package org.orrery.sql.rule;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.orrery.base.list.Each;
import org.orrery.data.type.Oids;
import org.orrery.sql.algebra.Folding;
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
 * <p>Where the branches of an OR read different inputs of a join, as in {@code a.id = $1 OR b.id =
 * $2}, it is a switch too whether a compared parameter is NULL. That branch then never holds, and
 * the other one narrows its input.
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

  /** Each switch repeats its exits, which a long CASE would pay for by their square. */
  private static final int TESTED_EXITS = 8;

  private final RexBuilder rex;
  private final UnaryOperator<RexNode> decide;

  /** Conditions on parameters, in their written order, under which the visited one is of no use. */
  private final List<RexNode> exits = new ArrayList<>();

  private Switches(RexBuilder rex, UnaryOperator<RexNode> decide) {
    this.rex = rex;
    this.decide = decide;
  }

  /** The plan with each switch as the context decides it; the same object when none changes. */
  static RelNode decided(RelNode plan, PlanContext context) {
    var switches = new Switches(plan.getCluster().getRexBuilder(), context::decided);
    return plan.accept(
        new PlanShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            RelNode visited = visitChildren(node);
            return visited instanceof LogicalFilter || visited instanceof LogicalJoin
                ? visited.accept(switches.conditionsOf(visited))
                : visited;
          }
        });
  }

  private RexShuttle conditionsOf(RelNode node) {
    return new RexShuttle() {
      @Override
      public RexNode visitCall(RexCall condition) {
        return chooses(condition) ? within(withoutNullBranches(condition, node), false) : condition;
      }
    };
  }

  private RexNode within(RexNode condition, boolean isChoice) {
    if (isGiven(condition)) {
      return isChoice && hasParameter(condition) ? decided(condition) : condition;
    }
    return condition instanceof RexCall call
            && (call.isA(SqlKind.AND) || call.isA(SqlKind.OR) || call.isA(SqlKind.CASE))
        ? withOperands(call, each -> within(each, isChoice || !call.isA(SqlKind.AND)))
        : withinValue(condition);
  }

  /** A filter's or join's condition, with false for each such branch that compares with NULL. */
  private RexNode withoutNullBranches(RexNode condition, RelNode node) {
    if (!(condition instanceof RexCall call)) {
      return condition;
    }
    List<RexNode> operands = call.getOperands();
    if (call.isA(SqlKind.AND)) {
      operands = operands.stream().map(each -> withoutNullBranches(each, node)).toList();
    } else if (call.isA(SqlKind.OR) && readDifferentInputs(operands, node)) {
      operands =
          operands.stream().map(each -> neverHolds(each) ? rex.makeLiteral(false) : each).toList();
    }
    return operands.equals(call.getOperands()) ? call : call.clone(call.getType(), operands);
  }

  private static boolean readDifferentInputs(List<RexNode> branches, RelNode node) {
    return branches.stream()
            .map(RelOptUtil.InputFinder::bits)
            .filter(columns -> !columns.isEmpty())
            .map(columns -> columns.asList().stream().map(i -> input(node, i)).collect(toSet()))
            .distinct()
            .count()
        > 1;
  }

  /** The input of joins that has one of their columns, as the place of its first column. */
  private static int input(RelNode node, int column) {
    if (node instanceof LogicalJoin join) {
      int width = join.getLeft().getRowType().getFieldCount();
      return column < width
          ? input(join.getLeft(), column)
          : width + input(join.getRight(), column - width);
    }
    return node instanceof LogicalFilter filter ? input(filter.getInput(), column) : 0;
  }

  private boolean neverHolds(RexNode branch) {
    return RelOptUtil.conjunctions(branch).stream()
        .anyMatch(each -> !RelOptUtil.InputFinder.bits(each).isEmpty() && isNull(each));
  }

  /** Whether a value is known to be NULL because a constant or a parameter is. Calls nothing. */
  private boolean isNull(RexNode value) {
    if (Folding.isConstant(value)) {
      return Folding.value(value) == null;
    }
    if (value instanceof RexDynamicParam) {
      return decide.apply(rex.makeCall(SqlStdOperatorTable.IS_NULL, value)).isAlwaysTrue();
    }
    return value instanceof RexCall call
        && (call.getOperator() instanceof PgForm special
            ? special.form() instanceof PgForm.Relabel
            : call.getOperator() instanceof PgOperator operator && operator.function().isStrict())
        && call.getOperands().stream().anyMatch(this::isNull);
  }

  /** Where NULL and false differ, only the WHENs of a CASE have switches. */
  private RexNode withinValue(RexNode value) {
    if (!(value instanceof RexCall call) || call.getOperands().isEmpty() || isGiven(call)) {
      return value;
    }
    if (call.isA(SqlKind.CASE)) {
      return withOperands(call, this::withinValue);
    }
    List<RexNode> operands = call.getOperands().stream().map(this::withinValue).toList();
    return operands.equals(call.getOperands()) ? call : call.clone(call.getType(), operands);
  }

  /** An AND, OR or CASE with its WHENs decided and its other operands changed. Notes the exits. */
  private RexNode withOperands(RexCall call, UnaryOperator<RexNode> change) {
    int outerExits = exits.size();
    List<RexNode> written = call.getOperands();
    var operands = new ArrayList<RexNode>(written.size());
    for (int i = 0; i < written.size(); i++) {
      RexNode operand = written.get(i);
      boolean isWhen = call.isA(SqlKind.CASE) && i % 2 == 0 && i + 1 < written.size();
      operands.add(isWhen ? within(operand, true) : change.apply(operand));
      if (call.isA(SqlKind.CASE) && i % 2 == 1) {
        // Behind a THEN, its WHEN is known not to hold.
        if (isGiven(written.get(i - 1))) {
          exits.set(exits.size() - 1, written.get(i - 1));
        }
      } else if (i + 1 < written.size() && isGiven(operand)) {
        exits.add(
            call.isA(SqlKind.OR)
                ? operand
                : rex.makeCall(SqlStdOperatorTable.IS_NOT_TRUE, operand));
      }
    }
    exits.subList(outerExits, exits.size()).clear();
    return operands.equals(written) ? call : call.clone(call.getType(), operands);
  }

  /** A function may send a notice or take long, so it is not called behind an exit that holds. */
  private RexNode decided(RexNode condition) {
    if (exits.isEmpty() || !callsFunction(condition)) {
      return decide.apply(condition);
    }
    var branches = new ArrayList<RexNode>();
    for (RexNode exit : exits.subList(0, Math.min(exits.size(), TESTED_EXITS))) {
      branches.add(exit);
      branches.add(rex.makeLiteral(false));
    }
    branches.add(condition);
    RexNode known =
        decide.apply(rex.makeCall(condition.getType(), SqlStdOperatorTable.CASE, branches));
    return known instanceof RexLiteral ? known : condition;
  }

  private static boolean chooses(RexNode node) {
    return node instanceof RexCall call
        && (call.isA(SqlKind.OR)
            || call.isA(SqlKind.CASE)
            || Each.any(call.getOperands(), Switches::chooses));
  }

  private static boolean callsFunction(RexNode node) {
    return node instanceof RexCall call
        && ((call.getOperator() instanceof PgOperator && call.isA(SqlKind.OTHER_FUNCTION))
            || call.getOperands().stream().anyMatch(Switches::callsFunction));
  }

  /** Whether a value reads a parameter, and follows from the parameters alone. */
  static boolean isOfParameters(RexNode value) {
    return isGiven(value) && hasParameter(value);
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
    return isImmutable(call) && Each.all(call.getOperands(), Switches::isGiven);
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
