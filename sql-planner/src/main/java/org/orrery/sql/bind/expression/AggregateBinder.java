package org.orrery.sql.bind.expression;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.AggregateCalls;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Placeholder;
import org.orrery.sql.bind.analysis.ResolvedCall;
import org.orrery.sql.catalog.AggregateParts;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Expression.FunctionCall;
import org.orrery.sql.routine.RoutineAggregate;

/** One call of an aggregate without OVER. */
final class AggregateBinder {
  private final ExpressionBinder binder;
  private final Analysis analysis;
  private final FunctionCall call;
  private final @Nullable RexNode filter;

  AggregateBinder(ExpressionBinder binder, FunctionCall call) {
    this.binder = binder;
    this.analysis = binder.analysis;
    this.call = call;
    this.filter = filterOf(binder, call);
  }

  /** Binds the condition of a call's FILTER; null without one. */
  static @Nullable RexNode filterOf(ExpressionBinder binder, FunctionCall call) {
    Expression condition = call.filter();
    return condition == null
        ? null
        : ExpressionBinder.plain(binder.scope, Clause.FILTER).condition(condition, "FILTER");
  }

  /** The condition of the call's FILTER; null without one. */
  @Nullable RexNode filter() {
    return filter;
  }

  Bound bind(ResolvedCall given) {
    ResolvedCall resolved = call.distinct() ? withTexts(given) : given;
    List<AggregateCalls.Order> order = order(resolved);
    var read = new ArrayList<>(resolved.arguments());
    order.forEach(each -> read.add(each.rex()));
    Owner owner = owner(read);
    requireStar(call, resolved);
    resolved.arguments().forEach(AggregateBinder::checkNested);
    var arguments = new ArrayList<>(resolved.arguments());
    for (int i = 0; i < call.arguments().size(); i++) {
      if (call.distinct()) {
        binder.operators.requireEquality(
            typeOf(resolved, Math.min(i, resolved.arguments().size() - 1)),
            Positions.start(call.arguments().get(i).value()));
      } else if (call.withinGroup()) {
        arguments.set(i, owner.direct(arguments.get(i)));
      }
    }
    RexNode value =
        call.withinGroup()
                && resolved.function().implementation()
                    instanceof FunctionDef.Implementation.Aggregate(RoutineAggregate own)
                && own.builtIn() == null
            ? finished(resolved, own, owner)
            : owner.add(
                new AggregateCalls.Call(
                    resolved.function(),
                    resolved.type(),
                    arguments,
                    filter,
                    call.distinct(),
                    order));
    return new Bound.Value(
            analysis.collations.result(value, resolved), resolved.type(), -1, call.position())
        .as(resolved.domain());
  }

  /**
   * A user's ordered-set aggregate: its final function of the last state and the direct arguments.
   * As in PostgreSQL, sorting the rows is left to its functions.
   */
  private RexNode finished(ResolvedCall resolved, RoutineAggregate aggregate, Owner owner) {
    AggregateParts parts = aggregate.parts();
    List<RexNode> all = resolved.arguments();
    List<RexNode> ofRows = all.subList(parts.directCount(), all.size());
    List<SqlType> types = all.stream().map(each -> PgRelType.typeOf(each.getType())).toList();
    SqlType stateType = aggregate.routine().actual(parts.stateType(), types).base();
    FunctionDef states =
        resolved
            .function()
            .variant(
                resolved.function().name(),
                new FunctionDef.Implementation.Aggregate(aggregate.states()));
    RexNode state =
        owner.add(new AggregateCalls.Call(states, stateType, ofRows, filter, false, List.of()));
    FunctionDef finisher =
        parts.finalOid() == 0 ? null : analysis.functions.function(parts.finalOid());
    if (finisher == null) {
      return state;
    }
    var operands = new ArrayList<>(List.of(state));
    operands.addAll(all.subList(0, parts.directCount()));
    if (parts.isFinalExtra()) {
      types.stream()
          .skip(parts.directCount())
          .forEach(type -> operands.add(analysis.constant(type, null)));
    }
    return analysis.call(finisher, resolved.type(), operands);
  }

  /** A call whose arguments of no type are texts, which can be compared. */
  private ResolvedCall withTexts(ResolvedCall resolved) {
    var arguments = new ArrayList<>(resolved.arguments());
    arguments.replaceAll(
        each ->
            PgRelType.typeOf(each.getType()) == BuiltinTypes.UNKNOWN
                ? analysis.relabel(each, BuiltinTypes.TEXT)
                : each);
    return new ResolvedCall(
        resolved.function(), arguments, resolved.type(), resolved.outputs(), resolved.domain());
  }

  /** The query that computes the call, which reads these values and its FILTER. */
  Owner owner(List<RexNode> values) {
    var read = new ArrayList<>(values);
    if (filter != null) {
      read.add(filter);
    }
    OuterReferences references = OuterReferences.of(read);
    AggregateLevel outer = AggregateLevel.of(binder.scope, read, references);
    AggregateCalls collector =
        outer == null ? binder.aggregates : outer.aggregates(call.position());
    if (collector == null) {
      throw OrreryException.of(
              SqlState.GROUPING_ERROR,
              "aggregate functions are not allowed in %s",
              binder.clause.label())
          .at(call.position());
    }
    for (OuterAggregate nested : references.aggregates()) {
      if (nested.owner() == collector) {
        throw nestedAggregate(nested.call());
      }
    }
    return new Owner(collector, outer);
  }

  /** The query that an aggregate belongs to: the one that has the call, or an enclosing one. */
  final class Owner {
    private final AggregateCalls collector;
    private final @Nullable AggregateLevel outer;

    private Owner(AggregateCalls collector, @Nullable AggregateLevel outer) {
      this.collector = collector;
      this.outer = outer;
    }

    /** Has the query compute an aggregate; gives what stands for its result. */
    RexNode add(AggregateCalls.Call written) {
      AggregateCalls.Call aggregate =
          analysis.collations.aggregate(
              outer == null ? CountedRows.of(written, analysis) : written);
      return outer == null
          ? collector.add(
              aggregate,
              binder.clause == Clause.ORDER_BY || binder.clause == Clause.DISTINCT_ON,
              call.position())
          : new OuterAggregate(
              analysis.nextNumber(),
              collector,
              collector.add(outer.own(aggregate), call.position()),
              outer.rows());
    }

    /** Marks an argument before WITHIN GROUP, which reads the group and not its rows. */
    RexNode direct(RexNode argument) {
      RexNode own = outer == null ? argument : outer.own(argument);
      collector.addDirect(own);
      return RexUtil.containsInputRef(own)
          ? analysis.form(
              new PgForm.Direct(), PgRelType.typeOf(argument.getType()), List.of(argument))
          : argument;
    }
  }

  /** Refuses a call that has neither arguments nor a star. */
  static void requireStar(FunctionCall call, ResolvedCall resolved) {
    if (!call.star() && resolved.arguments().isEmpty()) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE,
              "%s(*) must be used to call a parameterless aggregate function",
              CallBinder.name(call))
          .at(call.position());
    }
  }

  private static SqlType typeOf(ResolvedCall resolved, int argument) {
    return PgRelType.typeOf(resolved.arguments().get(argument).getType());
  }

  private List<AggregateCalls.Order> order(ResolvedCall resolved) {
    var order = new ArrayList<AggregateCalls.Order>();
    int ordered = call.arguments().size();
    for (var item : call.orderBy()) {
      RexNode rex =
          call.withinGroup()
              ? resolved.arguments().get(ordered++)
              : analysis.coercion.value(binder.bind(item.expression())).rex();
      checkNested(rex);
      if (call.distinct()) {
        rex = argument(resolved, rex);
      }
      SqlType type = PgRelType.typeOf(rex.getType());
      SortDirections.Direction direction = SortDirections.of(analysis, item, type);
      RexNode key = direction.key(analysis, rex);
      RexNode sorted = SortDirections.isBytewise(item) ? analysis.collations.plain(key) : key;
      order.add(new AggregateCalls.Order(sorted, direction.isDescending(), direction.nullsFirst()));
      if (call.distinct() && !resolved.arguments().contains(rex)) {
        throw OrreryException.of(
                SqlState.INVALID_COLUMN_REFERENCE,
                "in an aggregate with DISTINCT, ORDER BY expressions must appear in argument list")
            .at(item.expression().position());
      }
    }
    if (call.distinct() && keepsOrder(resolved.function())) {
      addArguments(resolved, order);
    }
    return order;
  }

  /** The argument that an expression is but for an implicit conversion; else the expression. */
  private RexNode argument(ResolvedCall resolved, RexNode expression) {
    var value =
        new Bound.Value(
            expression, PgRelType.typeOf(expression.getType()), -1, OrreryException.NO_POSITION);
    for (RexNode argument : resolved.arguments()) {
      Bound.Value converted =
          analysis.coercion.tryConvert(
              value, PgRelType.typeOf(argument.getType()), -1, CastDef.Context.IMPLICIT);
      if (bare(argument).equals(bare(expression))
          || (converted != null && bare(argument).equals(bare(converted.rex())))) {
        return argument;
      }
    }
    return expression;
  }

  private static RexNode bare(RexNode expression) {
    return expression instanceof RexCall call
            && call.getOperator() instanceof PgForm form
            && form.form() instanceof PgForm.Relabel
        ? bare(call.getOperands().getFirst())
        : expression;
  }

  private static boolean keepsOrder(FunctionDef function) {
    return function.implementation() instanceof FunctionDef.Implementation.Aggregate(var aggregate)
        && aggregate.keepsOrder();
  }

  /** DISTINCT sorts, which shows in the results of aggregates that keep the order of their rows. */
  private static void addArguments(ResolvedCall resolved, List<AggregateCalls.Order> order) {
    for (RexNode argument : resolved.arguments()) {
      if (order.stream().noneMatch(sorted -> sorted.rex().equals(argument))) {
        order.add(new AggregateCalls.Order(argument, false, false));
      }
    }
  }

  private static OrreryException nestedAggregate(Placeholder inner) {
    return OrreryException.of(SqlState.GROUPING_ERROR, "aggregate function calls cannot be nested")
        .at(inner.position());
  }

  static void checkNested(RexNode argument) {
    Placeholder aggregate = Placeholder.findIn(argument, true);
    if (aggregate != null) {
      throw nestedAggregate(aggregate);
    }
    Placeholder window = Placeholder.findWindowIn(argument);
    if (window != null) {
      throw OrreryException.of(
              SqlState.GROUPING_ERROR,
              "aggregate function calls cannot contain window function calls")
          .at(window.position());
    }
    refuseSets(argument, "aggregate");
  }

  /** Refuses a set-returning call in an argument of an aggregate or window function. */
  static void refuseSets(RexNode argument, String kind) {
    Placeholder set = Placeholder.findIn(argument, false);
    if (set != null) {
      throw OrreryException.notSupported(
              "%s function calls cannot contain set-returning function calls", kind)
          .withHint(
              "You might be able to move the set-returning function into a LATERAL FROM item.")
          .at(set.position());
    }
  }
}
