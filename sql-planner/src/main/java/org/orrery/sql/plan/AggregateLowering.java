package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgAggregate;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.exec.group.GroupedCall;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FirstOfKeys;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.top.TopOfParts;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.collation.CollatedFunctions;
import org.orrery.sql.function.collation.OrderKeys;
import org.orrery.sql.rule.CorrelatedRows;
import org.orrery.sql.rule.OuterValues;
import org.orrery.sql.rule.PlanContext;

/** Lowers grouping, GROUPING() included. */
final class AggregateLowering {

  /** With fewer groups for each wanted one, all are made as fast as some are looked up. */
  private static final double GROUPS_A_WANTED_GROUP = 256;

  /** So many rows are added to the sums of known groups while one goes into a hash table. */
  private static final double FOLDED_A_HASHED_ROW = 4;

  /** A group is hashed by each thread, by their merge and by the subquery that keeps it. */
  private static final double GROUP_COST = 4;

  /** Aggregates that one end of an index may answer. */
  private static final Set<String> OF_EDGES = Set.of("min", "max");

  private final PlanContext context;
  private final PlanLowering plans;
  private final RexLowering expressions;

  AggregateLowering(PlanContext context, PlanLowering plans, RexLowering expressions) {
    this.context = context;
    this.plans = plans;
    this.expressions = expressions;
  }

  /** Lowers a grouping without the aggregates and the needless keys that nothing reads. */
  Lowered aggregate(LogicalAggregate aggregate, ImmutableBitSet needed) {
    int keyCount = aggregate.getGroupCount();
    ImmutableBitSet keys = UnusedKeys.without(aggregate, needed, context.catalog());
    var columns = new int[aggregate.getRowType().getFieldCount()];
    var kept = new ArrayList<AggregateCall>();
    for (int i = 0; i < columns.length; i++) {
      if (i < keyCount) {
        int key = aggregate.getGroupSet().nth(i);
        columns[i] = keys.get(key) ? keys.indexOf(key) : Lowered.ABSENT;
      } else if (needed.get(i)) {
        columns[i] = keys.cardinality() + kept.size();
        kept.add(aggregate.getAggCallList().get(i - keyCount));
      } else {
        columns[i] = Lowered.ABSENT;
      }
    }
    boolean hasAllKeys = keys.cardinality() == keyCount;
    LogicalAggregate read =
        hasAllKeys && kept.size() == aggregate.getAggCallList().size()
            ? aggregate
            : aggregate.copy(
                aggregate.getTraitSet(),
                aggregate.getInput(),
                keys,
                hasAllKeys ? aggregate.getGroupSets() : List.of(keys),
                kept);
    return new Lowered(plan(read), columns);
  }

  private PhysicalPlan plan(LogicalAggregate aggregate) {
    List<AggregateCall> calls =
        Each.kept(
            aggregate.getAggCallList(),
            call -> call.getAggregation().getKind() != SqlKind.GROUPING);
    Lowered input = plans.lower(aggregate.getInput(), used(aggregate, calls)).bare();
    PhysicalPlan.HashAggregate lowered = grouped(aggregate, calls, input, List.of());
    if (aggregate.getGroupSets().size() > 1 || calls.size() < aggregate.getAggCallList().size()) {
      return withGroupings(aggregate, lowered);
    }
    PhysicalPlan keyed = keyed(aggregate, lowered);
    return keyed == null
        ? DistinctCalls.of(new FewerPartners(context).ofGroups(overFoldedEdges(lowered)))
        : keyed;
  }

  /**
   * {@code min} and {@code max} over the first rows in the order of the values' lower case, sort
   * keys or order keys, where indexes have that order. NULLs come last.
   */
  private PhysicalPlan.HashAggregate overFoldedEdges(PhysicalPlan.HashAggregate plan) {
    PhysicalPlan input = plan.input();
    if (!plan.keys().isEmpty() || plan.calls().isEmpty()) {
      return plan;
    }
    var edges = new ArrayList<PhysicalPlan>();
    for (var call : plan.calls()) {
      Expr folded = call.filter() >= 0 ? null : edgeKey(call, input);
      if (folded == null) {
        return plan;
      }
      KeyColumns keyed = KeyColumns.of(input, List.of(folded));
      int key = keyed.keys().getFirst();
      FunctionDef lessThan = context.comparison("<", folded.type(), folded.type());
      var order = new SortKey(key, lessThan, call.function().name().startsWith("max"), false);
      var sort = new PhysicalPlan.Sort(keyed.plan(), List.of(order));
      TopOfParts parts = TopOfParts.of(sort, 1);
      boolean isIndexed =
          parts == null
              ? Pipelines.mayReadAgain(input) && Pipelines.keptColumn(keyed.plan(), key) >= 0
              : parts.areOrdered();
      if (!isIndexed) {
        return plan;
      }
      edges.add(Plans.first(sort, 1));
    }
    var rows = new PhysicalPlan.Append(edges, edges.getFirst().types(), null);
    return new PhysicalPlan.HashAggregate(rows, plan.keys(), plan.groupingSets(), plan.calls());
  }

  /** What {@code min} or {@code max} orders values by, if not by their bytes; else null. */
  private @Nullable Expr edgeKey(org.orrery.sql.exec.plan.AggregateCall call, PhysicalPlan input) {
    if (call.type() == BuiltinTypes.CITEXT && isOfEdge(call.function())) {
      return context.compared(new Expr.Input(call.arguments().getFirst(), call.type()));
    }
    if (OrderKeys.areIndexed(call.type()) && isOfEdge(call.function())) {
      return Expr.Call.of(
          OrderKeys.FUNCTION, new Expr.Input(call.arguments().getFirst(), call.type()));
    }
    PhysicalPlan.TableScan scan =
        Pipelines.scan(
            input instanceof PhysicalPlan.Append union && !union.inputs().isEmpty()
                ? union.inputs().getLast()
                : input);
    if (scan == null || call.type() != BuiltinTypes.TEXT) {
      return null;
    }
    for (KeptExpression kept : scan.indexes().kept()) {
      if (kept.value() instanceof Expr.Call key
          && OF_EDGES.stream()
              .anyMatch(
                  name ->
                      CollatedFunctions.isUnderCollationOf(
                          key.function(), call.function(), name))) {
        int column = call.arguments().getFirst();
        Expr text = new Expr.Input(column, input.types().get(column));
        return new Expr.Call(key.function(), List.of(text), key.type());
      }
    }
    return null;
  }

  /** Groups for all rows around at once; null when they cannot be found by keys. */
  private @Nullable PhysicalPlan keyed(LogicalAggregate aggregate, PhysicalPlan each) {
    OuterKeys outer = OuterKeys.of(aggregate.getInput());
    if (outer == null || !OuterValues.isRepeatable(aggregate)) {
      return null;
    }
    ImmutableBitSet used =
        used(aggregate, aggregate.getAggCallList()).union(CorrelatedRows.read(outer.ofRows()));
    Lowered input = plans.lower(outer.rows(), used).bare();
    OuterKeys.Compared compared = outer.compared(expressions, input);
    KeyColumns keys = KeyColumns.of(input.plan(), compared.ofRows());
    PhysicalPlan.HashAggregate all =
        grouped(aggregate, aggregate.getAggCallList(), input.over(keys.plan()), keys.keys());
    boolean isOfEdges =
        aggregate.getAggCallList().stream()
            .allMatch(call -> OF_EDGES.contains(call.getAggregation().getName()));
    return Plans.isSameThroughout(all)
        ? new PhysicalPlan.KeyedRows(
            each,
            all,
            compared.values(),
            cost(all, outer.rowsRead(input.plan(), compared.ofRows(), context.estimates())),
            context.estimates().isListable(input.plan(), compared.ofRows(), isOfEdges),
            Long.MAX_VALUE)
        : null;
  }

  /** What groups of so many rows cost, in rows that go into a hash table. */
  private double cost(PhysicalPlan.HashAggregate groups, double rows) {
    boolean isFolded =
        Pipelines.scan(groups.input()) != null
            && groups.calls().stream().allMatch(GroupedCall::isFolding);
    return isFolded
        ? rows / FOLDED_A_HASHED_ROW + GROUP_COST * context.estimates().rows(groups)
        : rows;
  }

  private static ImmutableBitSet used(LogicalAggregate aggregate, List<AggregateCall> calls) {
    ImmutableBitSet used = aggregate.getGroupSet();
    for (AggregateCall call : calls) {
      used = used.union(ImmutableBitSet.of(call.getArgList()));
      used = used.union(ImmutableBitSet.of(call.getCollation().getKeys()));
      if (call.filterArg >= 0) {
        used = used.set(call.filterArg);
      }
    }
    return used;
  }

  /** Groups of an input, in each set by {@code first} and then by what the aggregate says. */
  private PhysicalPlan.HashAggregate grouped(
      LogicalAggregate aggregate, List<AggregateCall> calls, Lowered input, List<Integer> first) {
    List<SqlType> inputTypes = PlanLowering.types(aggregate.getInput().getRowType());
    List<Integer> logicalKeys = aggregate.getGroupSet().asList();
    var keys = new ArrayList<>(first);
    logicalKeys.forEach(key -> keys.add(input.column(key)));
    List<List<Integer>> sets = new ArrayList<>();
    for (ImmutableBitSet set : aggregate.getGroupSets()) {
      var places = new ArrayList<Integer>();
      for (int i = 0; i < keys.size(); i++) {
        if (i < first.size() || set.get(logicalKeys.get(i - first.size()))) {
          places.add(i);
        }
      }
      sets.add(List.copyOf(places));
    }
    var groups =
        new PhysicalPlan.HashAggregate(
            input.plan(), keys, sets, Each.mapped(calls, call -> call(call, input, inputTypes)));
    return FirstOfKeys.of(FirstOfSeries.of(EdgeWindows.of(groups), context));
  }

  private org.orrery.sql.exec.plan.AggregateCall call(
      AggregateCall call, Lowered input, List<SqlType> inputTypes) {
    if (!(call.getAggregation() instanceof PgAggregate aggregate)) {
      throw Invariant.broken("cannot lower aggregate " + call.getAggregation());
    }
    return new org.orrery.sql.exec.plan.AggregateCall(
        aggregate.function(),
        Each.mapped(call.getArgList(), input::column),
        call.filterArg < 0 ? -1 : input.column(call.filterArg),
        call.isDistinct() && !isOfEdge(aggregate.function()),
        plans.sortKeys(call.getCollation(), inputTypes, input::column),
        PgRelType.typeOf(call.getType()));
  }

  private static boolean isOfEdge(FunctionDef aggregate) {
    return Oids.isBuiltIn(aggregate.oid()) && OF_EDGES.contains(aggregate.name());
  }

  /** Drops the set number that several grouping sets add, after making GROUPING() of it. */
  private PhysicalPlan withGroupings(
      LogicalAggregate aggregate, PhysicalPlan.HashAggregate lowered) {
    List<SqlType> types = lowered.types();
    int keyCount = lowered.keys().size();
    List<Expr> outputs = new ArrayList<>();
    for (int key = 0; key < keyCount; key++) {
      outputs.add(new Expr.Input(key, types.get(key)));
    }
    int next = keyCount;
    for (AggregateCall call : aggregate.getAggCallList()) {
      if (call.getAggregation().getKind() == SqlKind.GROUPING) {
        outputs.add(grouping(call, aggregate, types.size() - 1));
      } else {
        outputs.add(new Expr.Input(next, types.get(next)));
        next++;
      }
    }
    return new PhysicalPlan.Project(lowered, outputs);
  }

  /** The bits of the arguments that a row's grouping set leaves out, first argument highest. */
  private Expr grouping(AggregateCall call, LogicalAggregate aggregate, int setColumn) {
    SqlType type = PgRelType.typeOf(call.getType());
    FunctionDef equal = context.comparison("=", BuiltinTypes.INT4, BuiltinTypes.INT4);
    List<Expr.Case.When> whens = new ArrayList<>();
    List<ImmutableBitSet> sets = aggregate.getGroupSets();
    for (int set = 0; set < sets.size(); set++) {
      long bits = 0;
      for (int argument : call.getArgList()) {
        bits = bits << 1 | (sets.get(set).get(argument) ? 0 : 1);
      }
      var value = new Expr.Constant(bits, type);
      if (sets.size() == 1) {
        return value;
      }
      List<Expr> operands =
          List.of(
              new Expr.Input(setColumn, BuiltinTypes.INT4),
              new Expr.Constant((long) set, BuiltinTypes.INT4));
      whens.add(new Expr.Case.When(new Expr.Call(equal, operands, BuiltinTypes.BOOL), value));
    }
    return new Expr.Case(whens, new Expr.Constant(null, type), type);
  }

  /**
   * A plan of which any {@code count} rows are wanted. If these are a few of many small groups, it
   * sorts them by a key that leads an index, whose first values then find them without the others.
   */
  PhysicalPlan inOrderOfIndex(PhysicalPlan plan, long count) {
    if (plan instanceof PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs)) {
      return new PhysicalPlan.Project(inOrderOfIndex(input, count), outputs);
    }
    PhysicalPlan below =
        plan instanceof PhysicalPlan.Filter(PhysicalPlan input, Expr having)
                && Exprs.isSteady(having)
                && !Exprs.hasEffects(having)
            ? input
            : plan;
    if (!(below instanceof PhysicalPlan.HashAggregate groups)
        || groups.keys().isEmpty()
        || Plans.isDistinctScan(plan)) {
      return plan;
    }
    for (int key = 0; key < groups.keys().size(); key++) {
      SqlType type = groups.types().get(key);
      List<KeySources.Source> sources = KeySources.of(groups, key);
      if (sources.size() == 1
          && sources.getFirst().scan() instanceof PhysicalPlan.TableScan scan
          && ScanOrder.isKept(type)
          && scan.indexes()
              .byFirstColumn()
              .containsKey(scan.columns().get(sources.getFirst().column()))
          && context.estimates().isListable(groups, List.of(new Expr.Input(key, type)), false)
          && context.estimates().rows(groups) >= GROUPS_A_WANTED_GROUP * count) {
        return new PhysicalPlan.Sort(
            plan, List.of(new SortKey(key, context.comparison("<", type, type), false, false)));
      }
    }
    return plan;
  }
}
