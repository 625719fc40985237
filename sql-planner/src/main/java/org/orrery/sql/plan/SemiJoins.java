package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.plan.estimate.RowEstimates;
import org.orrery.sql.rule.CorrelatedRows;
import org.orrery.sql.rule.KnownValues;
import org.orrery.sql.rule.NotIn;
import org.orrery.sql.rule.OuterValues;
import org.orrery.sql.rule.PlanContext;
import org.orrery.sql.rule.SubqueryJoin;

/**
 * Lowers the conjuncts of a filter. [NOT] EXISTS and {@code x = ANY} become semi- and anti-joins,
 * whose further conditions are tested for each pair of rows with equal keys; any other subquery
 * stays an expression, behind the conditions that have none.
 */
final class SemiJoins {

  /** How many rows are joined in the time of running a subquery with a join once. */
  private static final double ROWS_A_LOOKUP = 1_000;

  /** With so many partners for a row, IN asks only for the first, as EXISTS does. */
  private static final double PARTNERS_MIN = 250;

  /** Rows without a key are compared with each outer row, if they are no more than these. */
  private static final double ROWS_COMPARED_MAX = 10_000;

  /** So few runs over these rows cost less than keeping them, even if none ends early. */
  private static final double RUNS_MAX = 10;

  /** The most volatile rows of IN that become an array. */
  private static final double LISTED_ROWS_MAX = 1_000;

  private final PlanContext context;
  private final PlanLowering plans;
  private final JoinLowering joins;
  private final RexLowering expressions;

  private final LogicalFilter filter;

  SemiJoins(
      LogicalFilter filter,
      PlanContext context,
      PlanLowering plans,
      JoinLowering joins,
      RexLowering expressions) {
    this.filter = filter;
    this.context = context;
    this.plans = plans;
    this.joins = joins;
    this.expressions = expressions;
  }

  /** Makes a filter of an input; {@code put} puts a plain condition over a plan. */
  Lowered filter(Lowered input, RexNode condition, FilterMaker put) {
    List<Expr> plain = new ArrayList<>();
    List<Expr> withValues = new ArrayList<>();
    List<RexNode> withSubqueries = new ArrayList<>();
    List<RexNode> conjuncts = Failures.safeFirst(condition);
    for (RexNode conjunct : conjuncts) {
      if (!SubqueryFinder.hasSubquery(conjunct)) {
        plain.add(expressions.lower(conjunct, input::column));
      } else if (Reevaluation.isMovable(conjunct) && !Failures.needsGuard(conjunct)) {
        Expr lowered = expressions.lower(conjunct, input::column);
        Expr test = plans.inits().withParameters(lowered, input.plan());
        if (!Exprs.hasSubquery(test)) {
          plain.add(test);
        } else if (Each.any(conjuncts, SemiJoins::isLateGuard) && Failures.dividesOrReads(test)) {
          // A scan would raise the error of its bound before such a condition could guard it.
          withSubqueries.add(conjunct);
        } else {
          withValues.add(test);
        }
      } else {
        withSubqueries.add(conjunct);
      }
    }
    Lowered filtered = plain.isEmpty() ? input : input.over(put.filter(input.plan(), all(plain)));
    if (!withValues.isEmpty()) {
      // Before the joins, so that they bound the scan.
      filtered = filtered.over(put.filter(filtered.plan(), all(withValues)));
    }
    List<Expr> last = new ArrayList<>();
    for (RexNode conjunct : withSubqueries) {
      NotIn notIn = NotIn.of(conjunct, filtered.columns().length, context);
      Lowered joined = notIn == null ? atEnds(conjunct, filtered) : without(notIn, filtered);
      joined = joined == null ? join(conjunct, filtered) : joined;
      if (joined == null) {
        RexNode asked = new AskedMembers(filtered, plans, context).ofCondition(conjunct);
        Expr test = expressions.over(List.of(filtered.plan())).lower(asked, filtered::column);
        last.add(filtered.plan() instanceof PhysicalPlan.TableScan ? listed(test) : test);
      } else {
        filtered = joined;
      }
    }
    return last.isEmpty() ? filtered : filtered.over(put.filter(filtered.plan(), all(last)));
  }

  /** Whether a conjunct reads no row, and still stands above the scan, as EXISTS does. */
  private static boolean isLateGuard(RexNode conjunct) {
    return SubqueryFinder.hasSubquery(conjunct)
        && !Reevaluation.isMovable(conjunct)
        && !RexUtil.containsInputRef(conjunct);
  }

  /**
   * IN over a few volatile rows as ANY of their array; another test as it is. A join may read its
   * input twice, while the array is made once, and an index can look its elements up.
   */
  private Expr listed(Expr test) {
    if (!(test instanceof Expr.Subquery in)
        || in.kind() != Expr.Subquery.Kind.ANY
        || !in.isByKey()
        || in.correlation() >= 0
        || !(in.operands().size() == 1 && in.operands().getFirst() instanceof Expr.Input column)
        || Plans.isRepeatable(in.plan())
        || Plans.readsAround(in.plan())
        || mostRows(in.plan()) > LISTED_ROWS_MAX) {
      return test;
    }
    SqlType element = in.plan().types().getFirst();
    SqlType array =
        ScanOrder.isKept(element) && !element.isDefined() ? BuiltinTypes.arrayOf(element) : null;
    if (array == null) {
      return test;
    }
    var rows = new PhysicalPlan.Spool(context.nextCorrelation(), in.plan());
    var values =
        new Expr.Subquery(
            Expr.Subquery.Kind.ARRAY,
            rows,
            -1,
            List.of(),
            List.of(),
            List.of(),
            false,
            null,
            array);
    return context.quantified(column, values, in.operators().getFirst(), false);
  }

  /** The rows that a plan has at most. An estimate will not do: an array cannot go to a file. */
  private double mostRows(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Values values -> values.rows().size();
      case PhysicalPlan.Project project -> mostRows(project.input());
      case PhysicalPlan.Limit limit
          when limit.tieKeys().isEmpty()
              && limit.fetch() instanceof Expr.Constant(Long count, var _) ->
          count;
      case PhysicalPlan.FunctionScan scan
          when Each.all(scan.calls(), SemiJoins::isConstantSeries) ->
          context.estimates().rows(scan);
      default -> Double.POSITIVE_INFINITY;
    };
  }

  private static boolean isConstantSeries(Expr.Call call) {
    return Oids.isBuiltIn(call.function().oid())
        && call.function().name().equals("generate_series")
        && call.type().isInteger()
        && Each.all(call.arguments(), Expr.Constant.class::isInstance);
  }

  /** Puts a condition over a plan. */
  @FunctionalInterface
  interface FilterMaker {
    PhysicalPlan filter(PhysicalPlan input, Expr condition);
  }

  private static Expr all(List<Expr> conditions) {
    return conditions.size() == 1 ? conditions.getFirst() : new Expr.And(conditions);
  }

  /** The rows that pass a condition which only ends of series can; null for other conditions. */
  private @Nullable Lowered atEnds(RexNode conjunct, Lowered input) {
    if (!(input.plan() instanceof PhysicalPlan.TableScan scan)
        || !SeriesEnds.maySuit(scan, conjunct)) {
      return null;
    }
    SeriesEnds.Candidates ends =
        SeriesEnds.candidates(scan, expressions.lower(conjunct, input::column), context);
    if (ends == null) {
      return null;
    }
    Lowered joined = ends.areFew() ? null : join(conjunct, input.over(ends.rows()));
    if (joined != null) {
      return joined;
    }
    Expr test = expressions.over(List.of(ends.rows())).lower(conjunct, input::column);
    return input.over(new PhysicalPlan.Filter(ends.rows(), test));
  }

  /** The rows that NOT IN holds for. Its value is computed once, as a further column. */
  private Lowered without(NotIn notIn, Lowered input) {
    int width = input.columns().length;
    Expr value = expressions.lower(notIn.value(), input::column);
    KeyColumns withValue = KeyColumns.of(input.plan(), List.of(value));
    int[] columns = Arrays.copyOf(input.columns(), width + 1);
    columns[width] = withValue.keys().getFirst();
    var rows = new Lowered(withValue.plan(), columns);
    Lowered left = join(notIn.condition(), rows);
    Supplier<Expr> test =
        () -> expressions.over(List.of(rows.plan())).lower(notIn.condition(), rows::column);
    left =
        left == null
            ? rows.over(new PhysicalPlan.Filter(rows.plan(), test.get()))
            : orRangeByRange(left, test);
    return new Lowered(left.plan(), Arrays.copyOf(left.columns(), width));
  }

  /** Lets the join of NOT IN give way to a look-up of each outer row's range, if these are few. */
  private Lowered orRangeByRange(Lowered joined, Supplier<Expr> ofRow) {
    if (!(joined.plan() instanceof PhysicalPlan.HashJoin join)
        || join.kind() != JoinKind.RIGHT_ANTI
        || join.ifFew() != null
        || Plans.hasSubqueries(join.left())) {
      return joined;
    }
    double rowCount = context.estimates().rowsTested(join.left());
    Expr test = rowCount < LookupLoops.JOINED_ROWS_MIN ? null : ofRow.get();
    return test != null && Exprs.has(test, SemiJoins::readsRange)
        ? joined.over(join.with(new FewOuterRows.Tested(test, LookupLoops.lookupsMax(rowCount))))
        : joined;
  }

  /** Whether an expression is a subquery whose outer row gives both ends of an indexed range. */
  private static boolean readsRange(Expr node) {
    PhysicalPlan.TableScan scan =
        node instanceof Expr.Subquery subquery ? Pipelines.scan(subquery.plan()) : null;
    if (scan == null || Plans.hasSubqueries(scan)) {
      return false;
    }
    var starts = new BitSet();
    var ends = new BitSet();
    for (var bound : scan.bounds()) {
      if (!Exprs.isFixed(bound.value()) && FewRows.isIndexed(scan.table(), bound.column())) {
        switch (bound.comparison()) {
          case GREATER, GREATER_OR_EQUAL -> starts.set(bound.column());
          case LESS, LESS_OR_EQUAL -> ends.set(bound.column());
          default -> {}
        }
      }
    }
    return starts.intersects(ends);
  }

  /** The rows that a condition with a subquery holds for; null when no join says so. */
  private @Nullable Lowered join(RexNode conjunct, Lowered input) {
    SubqueryJoin inner = SubqueryJoin.of(conjunct, input.columns().length, context);
    if (inner == null) {
      return null;
    }
    PgForm.Subquery subquery = inner.subquery();
    List<RexNode> conditions = inner.conditions();
    ImmutableBitSet read =
        JoinLowering.ofRight(CorrelatedRows.read(conditions), input.columns().length);
    Lowered right = plans.lower(inner.rows(), read);
    JoinCondition condition = joins.condition(input, right, conditions);
    Lowered listed = inner.isNegated() ? null : plans.inits().semiJoin(input, right, condition);
    if (listed != null) {
      return listed;
    }
    JoinKind kind = inner.isNegated() ? JoinKind.ANTI : JoinKind.SEMI;
    if (condition.hasKeys()) {
      if (subquery.correlation() >= 0 && pairsStrangers(input.plan(), right.plan(), condition)) {
        return null;
      }
      boolean isFirstEnough = isFirstPartnerCheaper(input.plan(), right.plan(), condition);
      RexNode exists =
          subquery.kind() == Expr.Subquery.Kind.ANY && isFirstEnough
              ? SubqueryJoin.exists(inner.rows(), conditions, input.columns().length, context)
              : null;
      if (exists != null) {
        Expr test = expressions.over(List.of(input.plan())).lower(exists, input::column);
        return input.over(new PhysicalPlan.Filter(input.plan(), test));
      }
      boolean mayEndEarly =
          SubqueryJoin.read(subquery) instanceof LogicalJoin
              || SubqueryJoin.read(subquery) instanceof LogicalCorrelate
              || (subquery.kind() == Expr.Subquery.Kind.EXISTS
                  && (isIndexed(right.plan(), condition)
                      || (isFirstEnough && right.plan() instanceof PhysicalPlan.Append)
                      || hasComputedBranch(condition)));
      boolean isWorth =
          !mayEndEarly
              || isWorthAll(input.plan(), right.plan())
              || isSharedByRuns(input.plan(), right.plan(), conditions, condition);
      if (!isWorth) {
        return null;
      }
      RelNode narrowed = narrowed(inner, input);
      Lowered partners = narrowed.equals(inner.rows()) ? right : plans.lower(narrowed, read);
      Lowered joined =
          joins.join(
              kind,
              input,
              partners,
              narrowed.equals(inner.rows())
                  ? condition
                  : joins.condition(input, partners, conditions));
      return hasManyPartners(right.plan(), condition)
          ? orRowByRow(joined, conjunct, inner, input, right.plan())
          : joined;
    }
    if (subquery.kind() != Expr.Subquery.Kind.EXISTS && !inner.isCorrelatedIn(context)) {
      return null;
    }
    Lowered joined = joins.join(kind, input, right, condition);
    return isWorthWithoutKeys(joined.plan(), input.plan(), right.plan())
            || (joined.plan() instanceof PhysicalPlan.HashJoin && isSearchedWhole(right, read))
        ? orRowByRow(joined, conjunct, inner, input, right.plan())
        : null;
  }

  /**
   * The rows of a join's subquery, with the values and times that the outer rows are known to have.
   * A single outer row hands its keys down when the join runs.
   */
  private RelNode narrowed(SubqueryJoin inner, Lowered input) {
    return input.columns().length == filter.getRowType().getFieldCount()
            && context.estimates().rows(input.plan()) > 1
        ? KnownValues.ofPartners(filter, inner, context)
        : inner.rows();
  }

  /** Whether a join without keys costs less than a run of EXISTS for each outer row. */
  private boolean isWorthWithoutKeys(PhysicalPlan join, PhysicalPlan outer, PhysicalPlan inner) {
    double rows = context.estimates().rows(inner);
    PhysicalPlan.TableScan scan = Pipelines.scan(inner);
    if (join instanceof PhysicalPlan.HashJoin) {
      return rows <= ROWS_COMPARED_MAX || isWorthAll(outer, inner);
    }
    // A loop reads all rows before it compares any, while a run ends at its first partner.
    boolean areRunsShort =
        join instanceof PhysicalPlan.NestedLoop loop
            && loop.correlation() < 0
            && scan != null
            && rows > Batch.ROWS_MAX
            && context.estimates().rows(outer) <= RUNS_MAX
            && !Plans.scansStorage(outer);
    return rows <= ROWS_COMPARED_MAX && !areRunsShort;
  }

  /** Whether neither chunks nor an index could shorten a run that compares these columns. */
  private static boolean isSearchedWhole(Lowered rows, ImmutableBitSet compared) {
    PhysicalPlan.TableScan scan = Pipelines.scan(rows.plan());
    if (scan == null) {
      return false;
    }
    for (int each : compared) {
      int place = Pipelines.scanColumn(rows.plan(), rows.column(each));
      if (place < 0
          || SearchCosts.leadsOrder(scan.table(), scan.columns().get(place))
          || FewRows.isIndexed(scan.table(), scan.columns().get(place))) {
        return false;
      }
    }
    return scan.bounds().stream()
        .noneMatch(bound -> Exprs.has(bound.value(), Expr.Outer.class::isInstance));
  }

  /**
   * Whether a join runs for each row of a query around, with one table of unique or rare keys for
   * all these runs. A subquery that reads that row would begin anew each time.
   */
  private boolean isSharedByRuns(
      PhysicalPlan outer, PhysicalPlan inner, List<RexNode> conjuncts, JoinCondition condition) {
    return isIndexed(inner, condition)
        && conjuncts.stream().anyMatch(each -> OuterValues.isReadBy(each, OuterValues.OF_ANY))
        && context.estimates().rows(outer) > 1
        && Plans.isClosed(inner)
        && !hasManyPartners(inner, condition);
  }

  /**
   * Lets a join with a large table become look-ups if its outer rows prove to be few. A join by
   * keys alone hands them to its scan, and ends when each has a partner. Null for a union whose
   * rows are looked up, because its join reads all of them even for a few first results.
   */
  private @Nullable Lowered orRowByRow(
      Lowered joined, RexNode conjunct, SubqueryJoin inner, Lowered input, PhysicalPlan rows) {
    double rowCount = context.estimates().rowsTested(rows);
    if (!(joined.plan() instanceof PhysicalPlan.HashJoin join)
        || join.residual() == null
        || join.ifFew() != null
        || rowCount < LookupLoops.JOINED_ROWS_MIN
        || !hasOnlyScans(rows, _ -> true)
        || Plans.hasSubqueries(rows)
        || inner.conditions().stream().anyMatch(SubqueryFinder::hasSubquery)) {
      return joined;
    }
    RexNode exists =
        inner.subquery().kind() == Expr.Subquery.Kind.EXISTS
            ? conjunct
            : SubqueryJoin.exists(
                inner.rows(), inner.conditions(), input.columns().length, context);
    if (exists == null) {
      return joined;
    }
    Expr test = expressions.over(List.of(input.plan())).lower(exists, input::column);
    if (!Exprs.has(test, SemiJoins::isLookedUp)) {
      return joined;
    }
    return Pipelines.scan(rows) == null
        ? null
        : joined.over(join.with(new FewOuterRows.Tested(test, LookupLoops.lookupsMax(rowCount))));
  }

  /** Whether an expression is a subquery whose rows an index or a choice of partitions finds. */
  private static boolean isLookedUp(Expr node) {
    return node instanceof Expr.Subquery subquery
        && (hasOnlyScans(subquery.plan(), LookupLoops::isAnswered)
            || Plans.has(
                subquery.plan(),
                each -> each instanceof PhysicalPlan.Append parts && parts.choice() != null));
  }

  /** Whether a plan filters and projects one such scan, or a union of them, as partitions are. */
  private static boolean hasOnlyScans(PhysicalPlan plan, Predicate<PhysicalPlan.TableScan> test) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan -> test.test(scan);
      case PhysicalPlan.Filter _, PhysicalPlan.Project _, PhysicalPlan.Append _ ->
          Plans.inputs(plan).stream().allMatch(input -> hasOnlyScans(input, test));
      default -> false;
    };
  }

  /** Whether an index finds the rows of a key, of which the first decides an EXISTS. */
  private static boolean isIndexed(PhysicalPlan rows, JoinCondition condition) {
    if (condition.alternatives().size() > 1
        || condition.nullsMatch()
        || !(rows instanceof PhysicalPlan.TableScan scan)) {
      return false;
    }
    for (Expr key : condition.alternatives().getFirst().right()) {
      if (key instanceof Expr.Input(int index, var _) && index < scan.columns().size()) {
        int id = scan.table().columns().get(scan.columns().get(index)).columnId();
        if (scan.table().indexes().stream().anyMatch(each -> each.getFirst() == id)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Whether few outer rows each find their first partner sooner than a join reads the many others.
   * A row without a partner asks each part of a union, so all large parts need the index.
   */
  private boolean isFirstPartnerCheaper(
      PhysicalPlan outer, PhysicalPlan inner, JoinCondition condition) {
    if (!(inner instanceof PhysicalPlan.Append union)) {
      return !isWorthAll(outer, inner) && hasManyPartners(inner, condition);
    }
    List<PhysicalPlan> parts = union.inputs();
    RowEstimates estimates = context.estimates();
    if (estimates.rows(outer) * parts.size() * ROWS_A_LOOKUP >= estimates.rowsTested(inner)
        || !hasOnlyScans(inner, _ -> true)) {
      return false;
    }
    PhysicalPlan largest = Collections.max(parts, Comparator.comparingDouble(estimates::rows));
    return parts.stream()
            .allMatch(
                part ->
                    estimates.rowsTested(part) <= ROWS_A_LOOKUP
                        || leadingKey(part, condition) != null)
        && hasManyPartners(largest, condition);
  }

  /** Whether an index has many rows for a key, which a join would all read. */
  private boolean hasManyPartners(PhysicalPlan rows, JoinCondition condition) {
    Expr key = leadingKey(rows, condition);
    return key != null
        && context.estimates().rows(rows) * context.estimates().valueShare(rows, key)
            >= PARTNERS_MIN;
  }

  /** The first key of a join that leads an index of a scan; null for none. */
  private static @Nullable Expr leadingKey(PhysicalPlan rows, JoinCondition condition) {
    PhysicalPlan.TableScan scan = Pipelines.scan(rows);
    if (scan == null || condition.alternatives().size() > 1 || condition.nullsMatch()) {
      return null;
    }
    for (Expr key : condition.alternatives().getFirst().right()) {
      int column = key instanceof Expr.Input(int at, var _) ? Pipelines.scanColumn(rows, at) : -1;
      if (column >= 0 && SearchCosts.leadsOrder(scan.table(), scan.columns().get(column))) {
        return key;
      }
    }
    return null;
  }

  /** Whether a join would read all rows for a branch of an OR, which a subquery may look up. */
  private static boolean hasComputedBranch(JoinCondition condition) {
    return condition.alternatives().size() > 1
        && condition.alternatives().stream()
            .anyMatch(keys -> keys.right().stream().noneMatch(Expr.Input.class::isInstance));
  }

  /** Whether all rows of joined tables cost less than looking them up for each outer row. */
  private boolean isWorthAll(PhysicalPlan outer, PhysicalPlan inner) {
    return context.estimates().rows(outer) * ROWS_A_LOOKUP >= context.estimates().rowsTested(inner);
  }

  /**
   * Whether the joins of a subquery would pair far more rows for all outer rows than runs for these
   * do.
   */
  private boolean pairsStrangers(PhysicalPlan outer, PhysicalPlan inner, JoinCondition condition) {
    double pairs =
        context.estimates().pairsAcrossKeys(inner, condition.alternatives().getFirst().right());
    return pairs > context.estimates().rows(outer) * ROWS_A_LOOKUP;
  }
}
