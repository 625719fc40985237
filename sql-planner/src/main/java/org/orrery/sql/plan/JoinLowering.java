package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Band;
import org.orrery.sql.exec.plan.ElementKey;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.FirstOfKeys;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin.Keys;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.function.set.DistinctElements;
import org.orrery.sql.rule.CorrelatedRows;
import org.orrery.sql.rule.PlanContext;

/** Lowers joins: by hash table where sides are compared for equality, else by nested loops. */
final class JoinLowering {

  /** With fewer rows on one side, or fewer pairs, all pairs are compared soon enough. */
  private static final double ROWS_MIN = 10;

  private static final double PAIRS_MIN = 100_000;

  /** How many rows pass through a band or a hash table in the time of one look-up by an index. */
  private static final double ROWS_A_LOOKUP = 300;

  /** With so many left rows for each row of a LATERAL, its keys are worth finding them by. */
  private static final double LEFT_ROWS_A_LATERAL_ROW = 4;

  private final PlanContext context;
  private final PlanLowering plans;
  private final RexLowering expressions;

  JoinLowering(PlanContext context, PlanLowering plans, RexLowering expressions) {
    this.context = context;
    this.plans = plans;
    this.expressions = expressions;
  }

  Lowered join(LogicalJoin join, ImmutableBitSet needed) {
    if (JoinOrder.isChain(join)) {
      return new JoinOrder(join, this, context.estimates()).lower(plans, needed);
    }
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    ImmutableBitSet used = needed.union(RelOptUtil.InputFinder.bits(join.getCondition()));
    Lowered left = plans.lower(join.getLeft(), used.get(0, leftWidth));
    Lowered right = plans.lower(join.getRight(), ofRight(used, leftWidth));
    JoinCondition condition = condition(left, right, RelOptUtil.conjunctions(join.getCondition()));
    return join(kind(join.getJoinType()), left, right, condition).narrowed(needed::get);
  }

  /** The right input's columns among a join's columns. */
  static ImmutableBitSet ofRight(ImmutableBitSet columns, int leftWidth) {
    return ImmutableBitSet.of(
        columns.asList().stream().filter(i -> i >= leftWidth).map(i -> i - leftWidth).toList());
  }

  /** Takes conditions over the columns of two inputs apart. */
  JoinCondition condition(Lowered left, Lowered right, List<RexNode> conjuncts) {
    return new JoinCondition.Splitter(expressions, left, right, left.columns().length)
        .split(conjuncts);
  }

  /** Joins two inputs; the smaller one is kept in memory, so that its keys narrow the other. */
  Lowered join(JoinKind kind, Lowered left, Lowered right, JoinCondition condition) {
    Lowered byElements = byElements(kind, left, right, condition);
    if (byElements != null) {
      return byElements;
    }
    boolean isSwapped =
        condition.hasKeys()
            && context.estimates().rows(left.plan()) < context.estimates().rows(right.plan());
    return join(kind, left, right, condition, isSwapped);
  }

  /**
   * A hash join by the elements of an array; null when it is wrong or a loop costs less. The
   * elements are never the side that is kept, where each would have a copy of its array.
   */
  private @Nullable Lowered byElements(
      JoinKind kind, Lowered left, Lowered right, JoinCondition condition) {
    JoinCondition.Membership any = condition.membership();
    if (any == null) {
      return null;
    }
    Lowered arrays = any.isArrayLeft() ? left : right;
    double arrayRows = context.estimates().rows(arrays.plan());
    double valueRows = context.estimates().rows((any.isArrayLeft() ? right : left).plan());
    // An array's row is there once for each element, so it may only come out with a partner.
    boolean givesArraysAlone =
        switch (any.isArrayLeft() ? kind : swapped(kind)) {
          case LEFT, FULL, SEMI, ANTI -> true;
          case INNER, RIGHT, RIGHT_SEMI, RIGHT_ANTI -> false;
        };
    if (givesArraysAlone || !areElementsMany(arrayRows, valueRows)) {
      return null;
    }
    Expr.Call elements = Expr.Call.of(DistinctElements.function(any.array().type()), any.array());
    Lowered expanded = arrays.over(new PhysicalPlan.ProjectSet(arrays.plan(), List.of(elements)));

    JoinCondition keyed =
        condition.withKey(any, new Expr.Input(arrays.plan().types().size(), elements.type()));
    return any.isArrayLeft()
        ? join(kind, expanded, right, keyed, false)
        : join(kind, left, expanded, keyed, true);
  }

  /** Whether a hash table of all values costs less than a loop or a look-up for each array. */
  private static boolean areElementsMany(double arrayRows, double valueRows) {
    return areMany(arrayRows, valueRows) && arrayRows * ROWS_A_LOOKUP >= valueRows;
  }

  private static boolean areMany(double rows, double others) {
    return Math.min(rows, others) >= ROWS_MIN && rows * others >= PAIRS_MIN;
  }

  private Lowered join(
      JoinKind kind, Lowered left, Lowered right, JoinCondition condition, boolean isSwapped) {
    PhysicalPlan leftPlan = left.plan();
    PhysicalPlan rightPlan = right.plan();
    var alternatives = new Keys[condition.alternatives().size()];
    for (int i = 0; i < alternatives.length; i++) {
      KeyColumns leftKeys = KeyColumns.of(leftPlan, condition.alternatives().get(i).left());
      KeyColumns rightKeys = KeyColumns.of(rightPlan, condition.alternatives().get(i).right());
      leftPlan = leftKeys.plan();
      rightPlan = rightKeys.plan();
      alternatives[i] =
          isSwapped
              ? new Keys(rightKeys.keys(), leftKeys.keys())
              : new Keys(leftKeys.keys(), rightKeys.keys());
    }
    int[] columns =
        columns(
            left.columns(),
            isSwapped ? rightPlan.types().size() : 0,
            right.columns(),
            isSwapped ? 0 : leftPlan.types().size());
    Expr residual =
        residual(
            condition.residual(),
            new Lowered(leftPlan, columns),
            isSwapped ? List.of(rightPlan, leftPlan) : List.of(leftPlan, rightPlan));
    PhysicalPlan plan =
        !condition.hasKeys()
            ? loop(kind, leftPlan, rightPlan, residual)
            : FirstOfKeys.of(
                new PhysicalPlan.HashJoin(
                    isSwapped ? swapped(kind) : kind,
                    isSwapped ? rightPlan : leftPlan,
                    isSwapped ? leftPlan : rightPlan,
                    Arrays.asList(alternatives),
                    condition.nullsMatch(),
                    residual));
    if (!condition.hasKeys()
        && residual != null
        && isBandBetter(plan, leftPlan, rightPlan, residual)) {
      return join(kind, left, right, condition.withEmptyKey());
    }
    return new Lowered(plan, kind.givesPairs() ? columns : left.columns());
  }

  /** A nested loop, which keeps its right rows where they are found by many arrays' elements. */
  private PhysicalPlan loop(
      JoinKind kind, PhysicalPlan left, PhysicalPlan right, @Nullable Expr when) {
    return ElementKey.of(when, left.types().size()) != null
            && areElementsMany(context.estimates().rows(left), context.estimates().rows(right))
        ? new PhysicalPlan.NestedLoop(kind, left, right, -1, when)
        : plans.loop(kind, left, right, when);
  }

  /** Whether sorting the smaller side by what a condition compares costs less than a loop. */
  private boolean isBandBetter(
      PhysicalPlan loop, PhysicalPlan left, PhysicalPlan right, Expr when) {
    if (Band.of(when, left.types().size()) == null) {
      return false;
    }
    double fewer = Math.min(context.estimates().rows(left), context.estimates().rows(right));
    double more = Math.max(context.estimates().rows(left), context.estimates().rows(right));
    boolean looksUp = !(loop instanceof PhysicalPlan.NestedLoop all && all.correlation() < 0);
    return areMany(fewer, more) && (!looksUp || fewer * ROWS_A_LOOKUP >= more);
  }

  /** Places of the columns of two inputs whose columns begin at these places in a pair. */
  private static int[] columns(int[] left, int leftFirst, int[] right, int rightFirst) {
    return IntStream.concat(
            Arrays.stream(left).map(i -> i == Lowered.ABSENT ? i : leftFirst + i),
            Arrays.stream(right).map(i -> i == Lowered.ABSENT ? i : rightFirst + i))
        .toArray();
  }

  private @Nullable Expr residual(List<RexNode> conjuncts, Lowered pair, List<PhysicalPlan> sides) {
    List<Expr> lowered = expressions.over(sides).lowerAll(conjuncts, pair::column);
    lowered.removeIf(
        conjunct ->
            conjunct instanceof Expr.Constant(var value, SqlType _)
                && Long.valueOf(1).equals(value));
    return switch (lowered.size()) {
      case 0 -> null;
      case 1 -> lowered.getFirst();
      default -> new Expr.And(lowered);
    };
  }

  private static JoinKind swapped(JoinKind kind) {
    return switch (kind) {
      case INNER, FULL -> kind;
      case LEFT -> JoinKind.RIGHT;
      case RIGHT -> JoinKind.LEFT;
      case SEMI -> JoinKind.RIGHT_SEMI;
      case ANTI -> JoinKind.RIGHT_ANTI;
      case RIGHT_SEMI -> JoinKind.SEMI;
      case RIGHT_ANTI -> JoinKind.ANTI;
    };
  }

  private static JoinKind kind(JoinRelType type) {
    return switch (type) {
      case INNER -> JoinKind.INNER;
      case LEFT -> JoinKind.LEFT;
      case RIGHT -> JoinKind.RIGHT;
      case FULL -> JoinKind.FULL;
      case SEMI -> JoinKind.SEMI;
      case ANTI -> JoinKind.ANTI;
      default -> throw Invariant.broken("unexpected join " + type);
    };
  }

  /** LATERAL: the right side runs for each left row, whose columns keep their places. */
  Lowered correlate(LogicalCorrelate correlate, ImmutableBitSet needed) {
    int correlation = correlate.getCorrelationId().getId();
    PhysicalPlan right = plans.keyed(correlate.getRight());
    List<SqlType> types = PlanLowering.types(correlate.getLeft().getRowType());
    ImmutableBitSet.Builder read = needed.get(0, types.size()).rebuild();
    Plans.visitExpressions(
        right,
        node -> {
          if (node instanceof Expr.Outer outer && outer.correlation() == correlation) {
            read.set(outer.index());
          }
        });
    Lowered left = plans.lower(correlate.getLeft(), read.build());
    boolean hasFewRows =
        (right instanceof PhysicalPlan.Project project ? project.input() : right)
                instanceof PhysicalPlan.KeyedRows keyed
            && keyed.rowsRead() * LEFT_ROWS_A_LATERAL_ROW <= context.estimates().rows(left.plan());
    PlainLateral plain = hasFewRows ? PlainLateral.of(correlate) : null;
    if (plain != null) {
      return joined(left, plain, needed);
    }
    return Lowered.same(
        new PhysicalPlan.NestedLoop(
            kind(correlate.getJoinType()),
            left.completeWithNulls(types),
            right,
            correlation,
            null));
  }

  private Lowered joined(Lowered left, PlainLateral lateral, ImmutableBitSet needed) {
    int width = left.columns().length;
    var columns = new int[width + lateral.outputs().size()];
    Arrays.fill(columns, Lowered.ABSENT);
    List<RexNode> outputs = new ArrayList<>();
    for (int column : needed) {
      columns[column] = outputs.size();
      outputs.add(
          column < width
              ? new RexInputRef(
                  column, context.types().of(left.plan().types().get(left.column(column))))
              : lateral.outputs().get(column - width));
    }
    ImmutableBitSet used =
        CorrelatedRows.read(outputs).union(CorrelatedRows.read(lateral.conditions()));
    Lowered right = plans.lower(lateral.rows(), ofRight(used, width));
    Lowered pairs = join(JoinKind.INNER, left, right, condition(left, right, lateral.conditions()));
    return new Lowered(
        new PhysicalPlan.Project(pairs.plan(), expressions.lowerAll(outputs, pairs::column)),
        columns);
  }
}
