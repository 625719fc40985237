package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.IntPredicate;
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
import org.orrery.base.list.Each;
import org.orrery.data.Interval;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Band;
import org.orrery.sql.exec.plan.Clue;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.FirstOfKeys;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin.Keys;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.function.set.DistinctElements;
import org.orrery.sql.plan.estimate.ColumnSource;
import org.orrery.sql.rule.CorrelatedRows;
import org.orrery.sql.rule.NarrowLateral;
import org.orrery.sql.rule.PlanContext;

/** Lowers joins: by hash table where sides are compared for equality, else by nested loops. */
final class JoinLowering {

  /** With fewer rows on one side, or fewer pairs, all pairs are compared soon enough. */
  private static final double ROWS_MIN = 10;

  private static final double PAIRS_MIN = 100_000;

  /** As many as a function in FROM is taken to give. */
  private static final double FEW_ROWS_MAX = 1_000;

  /** Pairs whose arrays or documents are compared in the time of one look-up by terms. */
  private static final double PAIRS_A_LOOKUP = 50;

  /** Keys that leave a smaller share of all pairs may well be rarer than the terms of an index. */
  private static final double KEY_SHARE_OF_TERMS_MIN = 1.0 / 200;

  /** How many rows pass through a hash join in the time of one look-up by an index. */
  private static final double ROWS_A_LOOKUP = 300;

  /** With so many left rows for each row of a LATERAL, its keys are worth finding them by. */
  private static final double LEFT_ROWS_A_LATERAL_ROW = 4;

  /** So many partners are read in the time in which an index's order gives the first few. */
  private static final double FREQUENT_ROWS_MIN = 1_000;

  /**
   * Such a window is likely to have a hundred rows of each series. Then look-ups win by their
   * cheaper pairs what they lose by decoding whole blocks.
   */
  private static final long LONG_WINDOW_MICROS = TimeUnit.MINUTES.toMicros(15);

  private final PlanContext context;
  private final PlanLowering plans;
  private final RexLowering expressions;
  private final LookupLoops loops;
  private final LateLaterals laterals;

  JoinLowering(
      PlanContext context, PlanLowering plans, RexLowering expressions, LookupLoops loops) {
    this.loops = loops;
    this.context = context;
    this.plans = plans;
    this.expressions = expressions;
    this.laterals = new LateLaterals(this, context.estimates());
  }

  Lowered join(LogicalJoin join, ImmutableBitSet needed) {
    if (JoinOrder.isChain(join)) {
      return new JoinOrder(join, this, context.estimates()).lower(plans, needed);
    }
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    ImmutableBitSet used = needed.union(RelOptUtil.InputFinder.bits(join.getCondition()));
    Lowered left = plans.lower(join.getLeft(), used.get(0, leftWidth));
    Lowered right = plans.lower(join.getRight(), ofRight(used, leftWidth));
    if (join.getJoinType() == JoinRelType.INNER) {
      List<RexNode> conjuncts = RelOptUtil.conjunctions(join.getCondition());
      return inner(left, right, conjuncts, needed::get).narrowed(needed::get);
    }
    // In other joins, a false condition has emptied an input.
    boolean hasNoPairs =
        join.getJoinType() == JoinRelType.FULL
            && Folding.isConstant(join.getCondition())
            && !Long.valueOf(1).equals(Folding.value(join.getCondition()));
    JoinCondition condition =
        hasNoPairs
            ? JoinCondition.never()
            : condition(left, right, RelOptUtil.conjunctions(join.getCondition()));
    return join(kind(join.getJoinType()), left, right, condition).narrowed(needed::get);
  }

  /** An inner join by conditions over the columns of two inputs; it may lack unneeded ones. */
  Lowered inner(Lowered left, Lowered right, List<RexNode> conjuncts, IntPredicate isNeeded) {
    Lowered early = laterals.join(left, right, conjuncts);
    if (early != null) {
      return early;
    }
    JoinCondition condition = condition(left, right, conjuncts);
    BinaryOperator<Lowered> plain = (a, b) -> join(JoinKind.INNER, a, b, condition);
    Lowered listed = plans.inits().join(left, right, condition, isNeeded, plain);
    return listed == null ? plain.apply(left, right) : listed;
  }

  /** The right input's columns among a join's columns. */
  static ImmutableBitSet ofRight(ImmutableBitSet columns, int leftWidth) {
    return columns.except(ImmutableBitSet.range(leftWidth)).shift(-leftWidth);
  }

  /** Takes conditions over the columns of two inputs apart. */
  JoinCondition condition(Lowered left, Lowered right, List<RexNode> conjuncts) {
    return new JoinCondition.Splitter(expressions, left, right, left.columns().length)
        .split(conjuncts);
  }

  /** Joins two inputs; the smaller one is kept in memory, so that its keys narrow the other. */
  Lowered join(JoinKind kind, Lowered left, Lowered right, JoinCondition condition) {
    Lowered other =
        condition.hasKeys()
            ? despiteKeys(kind, left, right, condition)
            : byElements(kind, left, right, condition);
    return other == null ? byKeys(kind, left, right, condition) : other;
  }

  private Lowered byKeys(JoinKind kind, Lowered left, Lowered right, JoinCondition condition) {
    if (!kind.givesPairs() && FewerPartners.maySuit(condition, rows(left), rows(right))) {
      Lowered plain = join(kind, left, right, condition, false);
      PhysicalPlan grouped =
          plain.plan() instanceof PhysicalPlan.HashJoin join
              ? new FewerPartners(context).ofExists(join)
              : null;
      if (grouped != null) {
        return plain.over(grouped);
      }
    }
    return join(kind, left, right, condition, condition.hasKeys() && rows(left) < rows(right));
  }

  private double rows(Lowered input) {
    return context.estimates().rows(input.plan());
  }

  /**
   * A join without keys by the elements of an array; null when it is wrong or a loop costs less.
   */
  private @Nullable Lowered byElements(
      JoinKind kind, Lowered left, Lowered right, JoinCondition condition) {
    JoinCondition.Membership any = condition.others().membership();
    if (any == null) {
      return null;
    }
    // All arrays are computed, also those that no left row would get to.
    boolean isLikeIn =
        !kind.givesPairs()
            && !any.isArrayLeft()
            && condition.residual().size() == 1
            && condition.isUnguarded();
    if (isLikeIn && rows(left) >= LookupLoops.JOINED_ROWS_MIN && rows(right) < rows(left)) {
      // Only the elements count, so they can be kept, and their keys narrow the left rows.
      PhysicalPlan set = elements(right, any);
      var element = new Expr.Input(set.types().size() - 1, set.types().getLast());
      var absent = new int[right.columns().length];
      Arrays.fill(absent, Lowered.ABSENT);
      var keys = new Lowered(new PhysicalPlan.Project(set, List.of(element)), absent);
      return byKeys(kind, left, keys, condition.withKey(any, new Expr.Input(0, element.type())));
    }
    return areElementsMany(left, right, any) ? unnested(kind, left, right, condition, any) : null;
  }

  /** Each row once for each different element of its array, which is a further column. */
  private static PhysicalPlan elements(Lowered arrays, JoinCondition.Membership any) {
    Expr.Call each = Expr.Call.of(DistinctElements.function(any.array().type()), any.array());
    return new PhysicalPlan.ProjectSet(arrays.plan(), List.of(each));
  }

  /** A join in which a further condition finds the partners too; null when the keys are enough. */
  private @Nullable Lowered despiteKeys(
      JoinKind kind, Lowered left, Lowered right, JoinCondition condition) {
    JoinCondition.Others others = condition.others();
    if (others.equalities().isEmpty() || condition.residual().isEmpty()) {
      return null;
    }
    double keyShare = share(left, right, condition.alternatives());
    boolean areWeak =
        areMany(rows(left), rows(right))
            && rows(left) * rows(right) * keyShare > rows(left) + rows(right);
    // A look-up computes its values for each row of the other side.
    boolean mayLookUp = condition.isUnguarded();
    JoinCondition.Membership any = others.membership();
    if (any != null) {
      PhysicalPlan values = (any.isArrayLeft() ? right : left).plan();
      boolean isRarer = context.estimates().valueShare(values, any.value()) < keyShare;
      Lowered found = null;
      if (mayLookUp
          && isRarer
          && !areElementsMany(left, right, any)
          && isIndexed(values, any.value())) {
        found = ofLoop(kind, left, right, condition.conjunctsBehind(any), loops::byList);
      }
      return found == null && areWeak ? unnested(kind, left, right, condition, any) : found;
    }
    if (!others.branches().isEmpty()) {
      return areWeak && 2 * share(left, right, others.branches()) < keyShare
          ? byKeys(kind, left, right, condition.byBranches())
          : null;
    }
    return !mayLookUp || keyShare < KEY_SHARE_OF_TERMS_MIN
        ? null
        : ofLoop(
            kind,
            left,
            right,
            condition.conjuncts(),
            all -> isClueBest(all) ? null : loops.byTerms(all, PAIRS_A_LOOKUP / keyShare));
  }

  /** The share of all pairs that are equal in one of some sets of keys. */
  private double share(Lowered left, Lowered right, List<JoinCondition.Keys> alternatives) {
    double share = 0;
    for (JoinCondition.Keys keys : alternatives) {
      share += context.estimates().equalShare(left.plan(), keys.left(), right.plan(), keys.right());
    }
    return share;
  }

  /** What {@code better} makes of a loop over all pairs; null when it makes nothing. */
  private @Nullable Lowered ofLoop(
      JoinKind kind,
      Lowered left,
      Lowered right,
      List<RexNode> conjuncts,
      Function<PhysicalPlan.NestedLoop, @Nullable PhysicalPlan> better) {
    int[] columns = columns(left.columns(), 0, right.columns(), left.plan().types().size());
    Expr when =
        residual(conjuncts, new Lowered(left.plan(), columns), List.of(left.plan(), right.plan()));
    PhysicalPlan plan =
        better.apply(new PhysicalPlan.NestedLoop(kind, left.plan(), right.plan(), -1, when));
    return plan == null ? null : new Lowered(plan, kind.givesPairs() ? columns : left.columns());
  }

  /** Whether an expression over a plan is a table's column that leads an index. */
  private static boolean isIndexed(PhysicalPlan plan, Expr value) {
    ColumnSource source = ColumnSource.of(plan, value);
    return source != null
        && source.plan() instanceof PhysicalPlan.TableScan scan
        && source.column() < scan.columns().size()
        && FewRows.isIndexed(scan.table(), scan.columns().get(source.column()));
  }

  /**
   * A hash join in which an array's row is there once for each element; null where that row may
   * come out without a partner. The elements are never the side that is kept, where each would have
   * a copy of its array.
   */
  private @Nullable Lowered unnested(
      JoinKind kind,
      Lowered left,
      Lowered right,
      JoinCondition condition,
      JoinCondition.Membership any) {
    boolean givesArraysAlone =
        switch (any.isArrayLeft() ? kind : swapped(kind)) {
          case LEFT, FULL, SEMI, ANTI -> true;
          case INNER, RIGHT, RIGHT_SEMI, RIGHT_ANTI -> false;
        };
    if (givesArraysAlone) {
      return null;
    }
    Lowered arrays = any.isArrayLeft() ? left : right;
    Lowered expanded = arrays.over(elements(arrays, any));
    List<SqlType> types = expanded.plan().types();
    JoinCondition keyed = condition.withKey(any, new Expr.Input(types.size() - 1, types.getLast()));
    return any.isArrayLeft()
        ? join(kind, expanded, right, keyed, false)
        : join(kind, left, expanded, keyed, true);
  }

  private boolean areElementsMany(Lowered left, Lowered right, JoinCondition.Membership any) {
    return any.isArrayLeft()
        ? areElementsMany(rows(left), rows(right))
        : areElementsMany(rows(right), rows(left));
  }

  /** Whether a hash table of all values costs less than a loop or a look-up for each array. */
  private static boolean areElementsMany(double arrayRows, double valueRows) {
    return areMany(arrayRows, valueRows) && arrayRows * ROWS_A_LOOKUP >= valueRows;
  }

  /**
   * Whether a loop pairs a large table with a few rows, such as thresholds, patterns or an average.
   * It would read all of the table, and on one thread.
   */
  private boolean isLargeWithFew(PhysicalPlan.NestedLoop all) {
    double left = context.estimates().rows(all.left());
    double right = context.estimates().rows(all.right());
    return Math.max(left, right) >= PAIRS_MIN
        && Math.min(left, right) <= FEW_ROWS_MAX
        && (left > right || all.kind().givesPairs())
        && Pipelines.joinedScan(left > right ? all.left() : all.right()) != null
        && Plans.expressions(all).stream().allMatch(Pipelines::isParallelSafe);
  }

  /** A loop keeps all right rows, however few the left ones are. */
  private static boolean isLoopCostly(JoinKind kind, double leftRows, double rightRows) {
    return areMany(leftRows, rightRows) || (kind.givesPairs() && rightRows >= PAIRS_MIN);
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
    var pair = new Lowered(leftPlan, columns);
    List<PhysicalPlan> sides =
        isSwapped ? List.of(rightPlan, leftPlan) : List.of(leftPlan, rightPlan);
    List<RexNode> rest = condition.residual();
    if (condition.hasKeys() && !rest.isEmpty()) {
      // Keys leave about as many pairs as the smaller side has rows.
      Lowered few = pair.over(rows(left) < rows(right) ? leftPlan : rightPlan);
      rest = Each.mapped(rest, new AskedMembers(few, plans, context)::ofCondition);
    }
    Expr residual = residual(rest, pair, sides);
    PhysicalPlan plan;
    if (condition.hasKeys()) {
      plan =
          FirstOfKeys.of(
              new PhysicalPlan.HashJoin(
                  isSwapped ? swapped(kind) : kind,
                  isSwapped ? rightPlan : leftPlan,
                  isSwapped ? leftPlan : rightPlan,
                  Arrays.asList(alternatives),
                  condition.nullsMatch(),
                  residual));
      if (plan instanceof PhysicalPlan.HashJoin join && mayBeLookedUp(join, condition)) {
        plan =
            loops.orRowByRow(
                join, () -> expressions.over(sides).lowerAll(condition.conjuncts(), pair::column));
      }
      if (plan instanceof PhysicalPlan.HashJoin join && isByFrequentKey(join)) {
        plan = join.with(new FewOuterRows.Frequent());
      }

    } else {
      var all = new PhysicalPlan.NestedLoop(kind, leftPlan, rightPlan, -1, residual);
      plan = isClueBest(all) ? all : loops.of(all, condition.isUnguarded());
      if (plan.equals(all)
          && (isLargeWithFew(all)
              || (isLoopCostly(kind, rows(left), rows(right)) && clue(all) != null))) {
        // A hash join keeps the smaller side, and threads share the other.
        return join(kind, left, right, condition.withEmptyKey());
      }
    }
    return new Lowered(plan, kind.givesPairs() ? columns : left.columns());
  }

  /** Whether each of a few right rows has many partners in a plain table. */
  private boolean isByFrequentKey(PhysicalPlan.HashJoin join) {
    List<Integer> keys = join.alternatives().getFirst().left();
    if ((join.kind() != JoinKind.INNER && join.kind() != JoinKind.SEMI)
        || join.ifFew() != null
        || join.nullsMatch()
        || join.alternatives().size() != 1
        || keys.size() != 1
        || context.estimates().rows(join.right()) > FewOuterRows.Frequent.ROWS_MAX) {
      return false;
    }
    var key = new Expr.Input(keys.getFirst(), join.left().types().get(keys.getFirst()));
    ColumnSource source = ColumnSource.of(join.left(), key);
    if (source == null
        || !(source.plan() instanceof PhysicalPlan.TableScan scan)
        || scan.table().partitioning() != null) {
      return false;
    }
    return context.estimates().rows(scan) >= LookupLoops.JOINED_ROWS_MIN
        && context.rowsOf(scan.table().tableOid())
                * context.estimates().valueShare(join.left(), key)
            >= FREQUENT_ROWS_MIN;
  }

  /**
   * Whether a join's conjuncts say all of it and may be computed for each row of a side. A join by
   * keys alone has no use for that: it hands them to its scan.
   */
  private static boolean mayBeLookedUp(PhysicalPlan.HashJoin join, JoinCondition condition) {
    return join.residual() != null
        && !join.nullsMatch()
        && (join.alternatives().size() > 1
            || join.alternatives().getFirst().left().size()
                == condition.others().equalities().size())
        && condition.isUnguarded()
        && condition.conjuncts().stream().noneMatch(SubqueryFinder::hasSubquery);
  }

  /** Whether an index of the smaller side, made for the join, costs less than any look-ups. */
  private boolean isClueBest(PhysicalPlan.NestedLoop all) {
    double left = context.estimates().rows(all.left());
    double right = context.estimates().rows(all.right());
    Clue clue = areMany(left, right) ? clue(all) : null;
    return clue != null
        && clue.isSharp()
        && Math.min(left, right) * rowsALookup(all, clue, left >= right) >= Math.max(left, right);
  }

  /** How many rows of one side pass through a hash join in the time of one look-up in that side. */
  private double rowsALookup(PhysicalPlan.NestedLoop all, Clue clue, boolean isLeft) {
    Clue first = clue instanceof Clue.AllOf(List<Clue> each) ? each.getFirst() : clue;
    // Where one partner is enough, a look-up ends at its first block.
    if (!all.kind().givesPairs() || !(first instanceof Band band)) {
      return ROWS_A_LOOKUP;
    }
    Band seen = isLeft ? band : band.mirrored();
    Band.Limit below = seen.below();
    Band.Limit above = seen.above();
    if (below == null || above == null || !isShortWindow(below.ofRight(), above.ofRight())) {
      return ROWS_A_LOOKUP;
    }
    return Math.max(ROWS_A_LOOKUP, context.estimates().rowsAroundTime(all, below.ofLeft()));
  }

  /** Whether two ends are one time, moved by short constants. Any other window may be long. */
  private static boolean isShortWindow(Expr start, Expr end) {
    return unmoved(start).equals(unmoved(end));
  }

  /** The time to which an expression adds short intervals, or from which it takes them. */
  private static Expr unmoved(Expr time) {
    return time instanceof Expr.Call call
            && call.function().name().matches("(date|timestamp|timestamptz)_(pl|mi)_interval")
            && call.arguments().getLast() instanceof Expr.Constant(Interval length, SqlType _)
            && length.clampedMicros() > -LONG_WINDOW_MICROS
            && length.clampedMicros() < LONG_WINDOW_MICROS
        ? unmoved(call.arguments().getFirst())
        : time;
  }

  private static @Nullable Clue clue(PhysicalPlan.NestedLoop all) {
    return Clue.of(all.condition(), all.left().types().size());
  }

  /** Places of the columns of two inputs whose columns begin at these places in a pair. */
  static int[] columns(int[] left, int leftFirst, int[] right, int rightFirst) {
    var columns = new int[left.length + right.length];
    for (int i = 0; i < left.length; i++) {
      columns[i] = left[i] == Lowered.ABSENT ? Lowered.ABSENT : leftFirst + left[i];
    }
    for (int i = 0; i < right.length; i++) {
      columns[left.length + i] =
          right[i] == Lowered.ABSENT ? Lowered.ABSENT : rightFirst + right[i];
    }
    return columns;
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
    NarrowLateral narrow = NarrowLateral.of(correlate, needed);
    if (narrow != null) {
      ImmutableBitSet kept = narrow.columns();
      Lowered rows =
          correlate(
              narrow.lateral(), ImmutableBitSet.of(Each.mapped(needed.asList(), kept::indexOf)));
      int[] places = Lowered.places(kept, correlate.getRowType().getFieldCount());
      Arrays.setAll(places, i -> kept.get(i) ? rows.columns()[places[i]] : Lowered.ABSENT);
      return new Lowered(rows.plan(), places);
    }
    int correlation = correlate.getCorrelationId().getId();
    List<SqlType> types = PlanLowering.types(correlate.getLeft().getRowType());
    Lowered lateral =
        plans.correlated().lateral(correlate.getRight(), ofRight(needed, types.size()));
    PhysicalPlan right = lateral.plan();
    ImmutableBitSet.Builder read = needed.get(0, types.size()).rebuild();
    read.addAll(Plans.outerColumns(right, correlation));
    Lowered left = plans.lower(correlate.getLeft(), read.build());
    boolean hasFewRows =
        (right instanceof PhysicalPlan.Project project ? project.input() : right)
                instanceof PhysicalPlan.KeyedRows keyed
            && keyed.rowsRead() * LEFT_ROWS_A_LATERAL_ROW <= context.estimates().rows(left.plan());
    PlainLateral plain = hasFewRows ? PlainLateral.of(correlate) : null;
    if (plain != null) {
      return joined(left, plain, needed);
    }
    laterals.add(correlation);
    JoinKind kind = kind(correlate.getJoinType());
    int[] places = IntStream.range(0, types.size()).toArray();
    return new Lowered(
        new PhysicalPlan.NestedLoop(kind, left.completeWithNulls(types), right, correlation, null),
        kind.givesPairs() ? columns(places, 0, lateral.columns(), places.length) : places);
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
