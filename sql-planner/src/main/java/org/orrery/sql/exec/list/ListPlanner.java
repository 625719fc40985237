package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.eval.Subplans.Need;
import org.orrery.sql.exec.eval.SubqueryAnswers;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PartitionChoice;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.top.KeptScan;

/**
 * Finds the {@link ListPlan} for each node of a subquery's plan, or that single runs are better.
 */
final class ListPlanner {

  /**
   * The most rows that a function or a table may give for an outer row, on average. Longer lists
   * are better left to single runs, which copy no rows.
   */
  static final int ROWS_MAX = 32;

  /** The same for a plan with joins or subqueries, whose single runs cost more to start. */
  static final int COMPOUND_ROWS_MAX = 256;

  /** The length of a list of which nothing is known. */
  static final int GUESSED_ROWS = 4;

  /** So many texts are searched in the time of a single run with joins or subqueries. */
  private static final int COSTLY_ROWS_MAX = 12;

  /** Each value of VALUES takes a vector. */
  private static final int VALUES_MAX = 512;

  /** Joins are tried in several ways, and a WITH query is planned for each reader. */
  private static final int STEPS_MAX = 4_096;

  /** Aggregates that one end of an index may answer. */
  private static final Set<String> OF_EDGES = Set.of("min", "max");

  private final Operators factory;
  private final boolean isCompound;
  private final ListExpressions expressions;
  private final ListedTables tables;
  private final ListedJoins joins;
  private final ListedRuns runs;
  private int stepCount;

  ListPlanner(PhysicalPlan whole, IdentityHashMap<PhysicalPlan, KeptScan> kept, Operators factory) {
    this.factory = factory;
    this.isCompound = isCompound(whole);
    this.runs = new ListedRuns(this, factory);
    this.expressions = new ListExpressions(this);
    this.tables = new ListedTables(this, kept);
    this.joins = new ListedJoins(this);
  }

  Operators factory() {
    return factory;
  }

  ListExpressions expressions() {
    return expressions;
  }

  /** Whether a single run would add up many rows of which the lists have the totals. */
  boolean hasTotals() {
    return tables.hasTotals();
  }

  /** Whether the whole plan has joins, windows or correlated subqueries. */
  boolean isCompound() {
    return isCompound;
  }

  static boolean isCompound(PhysicalPlan plan) {
    return Plans.has(
            plan,
            node ->
                node instanceof PhysicalPlan.HashJoin
                    || node instanceof PhysicalPlan.NestedLoop
                    || node instanceof PhysicalPlan.Window)
        || Plans.hasExpression(
            plan, node -> node instanceof Expr.Subquery && ListExpressions.varies(node));
  }

  /** How many rows the operators of a list may make for an outer row, on average. */
  long rowsMax(ListPlan plan) {
    return isCompound && plan.readsTables()
        ? (long) Math.max(COMPOUND_ROWS_MAX, 2 * plan.cost())
        : ROWS_MAX;
  }

  /**
   * Whether a node's work on the texts or documents of so many rows may cost more than a single
   * run.
   */
  boolean isCostly(PhysicalPlan node, double rows) {
    return rows > (isCompound ? COSTLY_ROWS_MAX : 2)
        && Exprs.any(Plans.expressions(node), each -> Exprs.has(each, Exprs::isCostlyCall));
  }

  /** The lists of a node; null for none. */
  @Nullable ListPlan of(PhysicalPlan plan, ListDemand demand) {
    if (++stepCount > STEPS_MAX) {
      return null;
    }
    int runsBefore = runs.plannedCount();
    ListPlan own =
        switch (plan) {
          case PhysicalPlan.TableScan scan -> tables.of(scan, demand);
          case PhysicalPlan.KeyedRows keyed -> of(keyed.each(), demand);
          case PhysicalPlan.Spool spool ->
              Plans.isClosed(spool) ? null : of(spool.input(), demand.toEnd());
          case PhysicalPlan.HashJoin join -> joins.of(join, demand);
          case PhysicalPlan.NestedLoop join -> joins.of(join, demand);
          case PhysicalPlan.Append union -> united(union, demand);
          case PhysicalPlan.SetOperation operation -> counted(operation, demand.toEnd());
          case PhysicalPlan.HashAggregate groups -> {
            ListPlan totals = tables.ofTotals(groups);
            yield totals == null ? step(plan, demand) : totals;
          }
          default -> step(plan, demand);
        };
    // Where a scan needs single runs anyway, these are better at its limit or its aggregate too.
    // Over joins, a limit saves those that run for each row of another.
    int runCount = runs.plannedCount() - runsBefore;
    boolean areRunsBetter = own == null || runCount > 1 || (runCount == 1 && !isCompound(plan));
    // The sort above kept first rows relies on their order.
    ListPlan single = areRunsBetter && !tables.areFirstKept(plan) ? runs.of(plan, demand) : null;
    own = single == null ? own : single;
    return own == null ? tables.ofClosed(plan, demand) : own;
  }

  /** The lists of a nested subquery; null for none. */
  @Nullable ListPlan of(Expr.Subquery subquery) {
    int runsBefore = runs.plannedCount();
    ListPlan own = of(subquery.plan(), new ListDemand(SubqueryAnswers.need(subquery)));
    ListPlan single =
        own == null || (runs.plannedCount() > runsBefore && !isCompound(subquery.plan()))
            ? runs.of(subquery)
            : null;
    return single == null ? own : single;
  }

  private @Nullable ListPlan united(PhysicalPlan.Append union, ListDemand demand) {
    PartitionChoice choice = union.choice();
    if (choice != null && !Each.all(choice.wanted(), each -> Exprs.isFixed(each.value()))) {
      return null;
    }
    var parts = new ArrayList<ListPlan>();
    for (int chosen : factory.chosen(union)) {
      PhysicalPlan branch = union.inputs().get(chosen);
      boolean isLastResort = choice == null && demand.mayEndEarly() && !parts.isEmpty();
      int runsBefore = runs.plannedCount();
      ListPlan part = isLastResort && mayCostMuch(branch) ? null : of(branch, demand);
      if (part == null || (isLastResort && runs.plannedCount() > runsBefore)) {
        return null;
      }
      parts.add(part);
    }
    return new ListPlan(
        parts.stream().mapToDouble(ListPlan::rows).sum(),
        parts.stream().mapToDouble(ListPlan::cost).sum(),
        parts.stream().mapToDouble(ListPlan::searched).sum(),
        operators ->
            new UnitedLists(
                Each.mapped(parts, part -> part.maker().make(operators)),
                union.types(),
                operators.slice()));
  }

  /** Whether a plan may do work that the lengths of its lists do not tell of. */
  private static boolean mayCostMuch(PhysicalPlan plan) {
    return Plans.hasSubqueries(plan)
        || Plans.has(
            plan,
            node ->
                node instanceof PhysicalPlan.NestedLoop
                    || node instanceof PhysicalPlan.Spool
                    || (node instanceof PhysicalPlan.HashAggregate && Plans.isClosed(node)));
  }

  private @Nullable ListPlan counted(PhysicalPlan.SetOperation plan, ListDemand demand) {
    ListPlan left = of(plan.left(), demand);
    ListPlan right = left == null ? null : of(plan.right(), demand);
    return left == null || right == null
        ? null
        : new ListPlan(
            left.rows(),
            left.cost() + right.cost(),
            left.searched() + right.searched(),
            operators ->
                new CountedLists(
                    left.maker().make(operators),
                    right.maker().make(operators),
                    plan,
                    operators.slice()));
  }

  /** A node with one input or none. */
  private @Nullable ListPlan step(PhysicalPlan plan, ListDemand demand) {
    if (!hasShape(plan)) {
      return null;
    }
    List<PhysicalPlan> inputs = Plans.inputs(plan);
    ListPlan input =
        inputs.isEmpty() ? ListPlan.ONE_ROW : of(inputs.getFirst(), onInput(plan, demand));
    if (input == null) {
      return null;
    }
    boolean areSpare = demand.mayEndEarly() && input.rows() > 1 && !isLimited(plan);
    if ((areSpare
            && input.readsTables()
            && !tables.areFirstKept(plan)
            && isCostly(plan, input.rows()))
        || !expressions.suit(Plans.expressions(plan), areSpare)) {
      return null;
    }
    return over(input, plan);
  }

  private boolean hasShape(PhysicalPlan plan) {
    List<Expr> computed = Plans.expressions(plan);
    return switch (plan) {
      case PhysicalPlan.Project _, PhysicalPlan.Filter _ -> true;
      case PhysicalPlan.ProjectSet _, PhysicalPlan.FunctionScan _ ->
          !Exprs.any(computed, Exprs::hasSubquery);
      case PhysicalPlan.Values values ->
          values.rows().size() > 0
              && values.rows().size() <= VALUES_MAX / Math.max(1, values.types().size());
      case PhysicalPlan.Sort sort -> !sort.keys().isEmpty();
      case PhysicalPlan.DistinctOn _ -> true;
      case PhysicalPlan.Limit limit ->
          ListLimit.suits(limit)
              && (Each.all(computed, Exprs::isFixed) || !Plans.has(limit, tables::areFirstKept));
      case PhysicalPlan.HashAggregate groups ->
          groups.groupingSets().size() == 1
              && groups.groupingSets().getFirst().size() == groups.keys().size()
              && Each.all(groups.calls(), call -> Oids.isBuiltIn(call.function().oid()));
      case PhysicalPlan.Window window ->
          !(window.calls().isEmpty() && window.order().isEmpty())
              && Each.all(window.calls(), call -> Oids.isBuiltIn(call.function().oid()))
              && Each.all(computed, Exprs::isFixed);
      default -> false;
    };
  }

  private static ListDemand onInput(PhysicalPlan plan, ListDemand demand) {
    return switch (plan) {
      case PhysicalPlan.Project project ->
          demand.moved(i -> Pipelines.input(project.expressions().get(i)));
      case PhysicalPlan.ProjectSet sets -> demand.moved(i -> KeySources.inputColumn(sets, i));
      case PhysicalPlan.Window window -> demand.moved(i -> KeySources.key(window, i)).complete();
      case PhysicalPlan.DistinctOn first -> demand.moved(i -> KeySources.key(first, i)).complete();
      case PhysicalPlan.HashAggregate groups when groups.keys().isEmpty() ->
          new ListDemand(
              Each.all(groups.calls(), call -> OF_EDGES.contains(call.function().name()))
                  ? Need.FIRST_ROWS
                  : Need.ALL_ROWS);
      case PhysicalPlan.HashAggregate groups ->
          demand.moved(i -> KeySources.key(groups, i)).toEnd();
      case PhysicalPlan.Limit _ -> new ListDemand(Need.FIRST_ROWS);
      default -> demand;
    };
  }

  /** Whether a limit or a grouping has left few of a key's rows. */
  static boolean isLimited(PhysicalPlan list) {
    return switch (list) {
      case PhysicalPlan.Limit limit -> limit.fetch() != null;
      case PhysicalPlan.HashAggregate _ -> true;
      case PhysicalPlan.Project _,
          PhysicalPlan.Filter _,
          PhysicalPlan.Sort _,
          PhysicalPlan.KeyedRows _,
          PhysicalPlan.NestedLoop _ ->
          isLimited(Plans.inputs(list).getFirst());
      default -> false;
    };
  }

  private ListPlan over(ListPlan input, PhysicalPlan plan) {
    ListPlan.Step whole =
        (rows, operators) -> new WholeLists(rows, plan, operators.slice(), factory.context());
    return switch (plan) {
      case PhysicalPlan.Filter filter ->
          joins.filtered(input, filter.types(), Exprs.conjuncts(filter.condition()));
      case PhysicalPlan.Project(var below, var columns) ->
          input.then((rows, operators) -> operators.project(rows, below.types().size(), columns));
      case PhysicalPlan.ProjectSet sets ->
          input
              .then((rows, operators) -> operators.sets(rows, sets))
              .withRows(input.rows() * GUESSED_ROWS);
      case PhysicalPlan.FunctionScan scan ->
          input.then((rows, operators) -> operators.functions(rows, scan)).withRows(GUESSED_ROWS);
      case PhysicalPlan.Values values ->
          input
              .then((rows, operators) -> operators.values(rows, values))
              .withRows(values.rows().size());
      case PhysicalPlan.Limit limit ->
          input
              .then((rows, operators) -> new ListLimit(rows, limit, operators))
              .withRows(
                  limit.fetch() instanceof Expr.Constant(Long count, var _) && count >= 0
                      ? Math.min(count, input.rows())
                      : input.rows());
      case PhysicalPlan.Sort sort -> tables.areFirstKept(sort.input()) ? input : input.then(whole);
      case PhysicalPlan.HashAggregate groups ->
          input.then(whole).withRows(groups.keys().isEmpty() ? 1 : input.rows());
      case PhysicalPlan.DistinctOn first ->
          input.then(
              (rows, operators) ->
                  new CountedLists(rows, first.types(), first.keys(), operators.slice()));
      case PhysicalPlan.Window window ->
          input.then((rows, _) -> ForEachSlice.of(window, rows, factory));
      default -> throw Invariant.broken("not a step of a list");
    };
  }
}
