package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.PhysicalPlan.NestedLoop;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.plan.estimate.RowEstimates;
import org.orrery.sql.rule.CorrelatedRows;

/**
 * Makes an inner join before the LATERALs whose columns it does not read, if it is likely to leave
 * few of their left rows. They then run for these rows only.
 */
final class LateLaterals {

  /** Fewer runs are not worth another order. */
  private static final double RUNS_MIN = 100;

  /** The join must leave so many times fewer rows, because sizes are guesses. */
  private static final double GAIN_MIN = 2;

  /**
   * Nothing tells what a join without keys leaves. So few rows, such as periods, rarely overlap. A
   * single comparison bounds one end at most, and may hold for all of them.
   */
  private static final double ROWS_WITHOUT_KEYS_MAX = 10;

  private final JoinLowering joins;
  private final RowEstimates estimates;

  /** The correlations of LATERALs. Other loops are look-ups, whose place is chosen already. */
  private final Set<Integer> laterals = new HashSet<>();

  LateLaterals(JoinLowering joins, RowEstimates estimates) {
    this.joins = joins;
    this.estimates = estimates;
  }

  /** Takes note of a LATERAL that has been lowered. */
  void add(int correlation) {
    laterals.add(correlation);
  }

  /** The inner join of two inputs below the LATERALs of one; null when it is better above. */
  @Nullable Lowered join(Lowered left, Lowered right, List<RexNode> conjuncts) {
    if (laterals.isEmpty() || !conjuncts.stream().allMatch(Reevaluation::isRepeatable)) {
      return null;
    }
    Lowered joined = join(left, right, conjuncts, false);
    return joined == null ? join(left, right, conjuncts, true) : joined;
  }

  private @Nullable Lowered join(
      Lowered left, Lowered right, List<RexNode> conjuncts, boolean isSwapped) {
    PhysicalPlan plan = (isSwapped ? right : left).plan();
    PhysicalPlan other = (isSwapped ? left : right).plan();
    int[] columns =
        JoinLowering.columns(
            left.columns(),
            isSwapped ? width(plan) : 0,
            right.columns(),
            isSwapped ? 0 : width(plan));
    PhysicalPlan joined = below(plan, other, moved(conjuncts, column -> columns[column]));
    return joined == null || Plans.hasEffects(plan) || !Plans.isRepeatable(plan)
        ? null
        : new Lowered(joined, columns);
  }

  /**
   * A plan that is joined with other rows below a LATERAL; null when it is not. The conjuncts and
   * the result have the plan's columns and then the other ones.
   */
  private @Nullable PhysicalPlan below(
      PhysicalPlan plan, PhysicalPlan other, List<RexNode> conjuncts) {
    IntUnaryOperator sources;
    if (plan instanceof PhysicalPlan.Project project) {
      sources = column -> Pipelines.input(project.expressions().get(column));
    } else if (plan instanceof NestedLoop loop && mayWait(loop, conjuncts)) {
      sources = column -> column < width(loop.left()) ? column : -1;
    } else {
      return null;
    }
    PhysicalPlan input = Plans.inputs(plan).getFirst();
    int own = width(plan);
    int first = width(input);
    IntUnaryOperator places = i -> i < own ? sources.applyAsInt(i) : i - own + first;
    if (CorrelatedRows.read(conjuncts).asList().stream().anyMatch(i -> places.applyAsInt(i) < 0)) {
      return null;
    }
    List<RexNode> ofInput = moved(conjuncts, places);
    PhysicalPlan joined = below(input, other, ofInput);
    if (joined == null && plan instanceof NestedLoop) {
      joined = ifFew(input, other, ofInput);
    }
    return joined == null ? null : over(plan, joined, first);
  }

  /** An inner LATERAL may keep rows from a condition that would fail for them. */
  private boolean mayWait(NestedLoop loop, List<RexNode> conjuncts) {
    return laterals.contains(loop.correlation())
        && Plans.scansStorage(loop.right())
        && (loop.kind() == JoinKind.LEFT
            || (loop.kind() == JoinKind.INNER && conjuncts.stream().allMatch(Failures::isSafe)));
  }

  /** The join of two plans, with their columns in this order; null unless it leaves few rows. */
  private @Nullable PhysicalPlan ifFew(
      PhysicalPlan rows, PhysicalPlan other, List<RexNode> conjuncts) {
    double runs = estimates.rows(rows);
    if (runs < RUNS_MIN) {
      return null;
    }
    Lowered left = Lowered.same(rows);
    Lowered right = Lowered.same(other);
    JoinCondition condition = joins.condition(left, right, conjuncts);
    Lowered pairs = joins.join(JoinKind.INNER, left, right, condition);
    boolean areFew =
        condition.hasKeys()
            ? estimates.rows(pairs.plan()) * GAIN_MIN <= runs
            : !conjuncts.isEmpty()
                && estimates.rows(other) <= (conjuncts.size() > 1 ? ROWS_WITHOUT_KEYS_MAX : 1);
    return !areFew
        ? null
        : new PhysicalPlan.Project(
            pairs.plan(), inputs(pairs.plan(), Arrays.stream(pairs.columns())));
  }

  /** A projection or LATERAL over an input with further columns from {@code first} on. */
  private static PhysicalPlan over(PhysicalPlan node, PhysicalPlan input, int first) {
    PhysicalPlan rows = input;
    var outputs = new ArrayList<Expr>();
    if (node instanceof NestedLoop loop) {
      rows = new NestedLoop(loop.kind(), input, loop.right(), loop.correlation(), null);
      outputs.addAll(inputs(rows, IntStream.range(0, first)));
      outputs.addAll(inputs(rows, IntStream.range(width(input), width(rows))));
    } else {
      outputs.addAll(((PhysicalPlan.Project) node).expressions());
    }
    outputs.addAll(inputs(rows, IntStream.range(first, width(input))));
    return new PhysicalPlan.Project(rows, outputs);
  }

  private static List<Expr> inputs(PhysicalPlan plan, IntStream columns) {
    return columns.<Expr>mapToObj(i -> new Expr.Input(i, plan.types().get(i))).toList();
  }

  private static List<RexNode> moved(List<RexNode> conjuncts, IntUnaryOperator places) {
    return conjuncts.stream().map(each -> CorrelatedRows.moved(each, places)).toList();
  }

  private static int width(PhysicalPlan plan) {
    return plan.types().size();
  }
}
