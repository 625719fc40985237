package org.orrery.sql.bind.expression;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.AggregateCalls;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.UnionTypes;
import org.orrery.sql.bind.analysis.UsersOrder;
import org.orrery.sql.catalog.AggregateParts;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.aggregate.OpaqueStates;
import org.orrery.sql.parser.ast.Expression.FunctionCall;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.routine.RoutineFunctions;

/**
 * {@code rank}, {@code dense_rank}, {@code percent_rank} and {@code cume_dist} with WITHIN GROUP:
 * which place a row would have among others. That is one more than there are rows before it.
 */
final class HypotheticalRanks {

  private static final String CONSTRUCT = "WITHIN GROUP";
  private static final Set<String> NAMES =
      Set.of("rank", "dense_rank", "percent_rank", "cume_dist");

  private final ExpressionBinder binder;
  private final Analysis analysis;
  private final FunctionCall call;
  private final int position;
  private final List<RexNode> keys = new ArrayList<>();
  private final List<RexNode> supposed = new ArrayList<>();
  private final List<SortDirections.Direction> directions = new ArrayList<>();
  private final @Nullable RexNode filter;
  private final AggregateBinder.Owner owner;

  private HypotheticalRanks(ExpressionBinder binder, FunctionCall call, List<Bound> arguments) {
    this.binder = binder;
    this.analysis = binder.analysis;
    this.call = call;
    this.position = call.position();
    pair(arguments);
    var aggregate = new AggregateBinder(binder, call);
    List<RexNode> read = Stream.concat(supposed.stream(), keys.stream()).toList();
    this.filter = aggregate.filter();
    this.owner = aggregate.owner(read);
    read.forEach(AggregateBinder::checkNested);
    supposed.replaceAll(owner::direct);
  }

  /** Binds a call as other aggregates; null when it is none of these. */
  static @Nullable Bound bind(ExpressionBinder binder, FunctionCall call) {
    String name = call.name().getLast();
    if (!NAMES.contains(name)) {
      return null;
    }
    if (!call.withinGroup()) {
      boolean isBuiltIn =
          binder.analysis.functions.functions(name).stream().allMatch(each -> each.kind() == 'w');
      if (isBuiltIn && !call.arguments().isEmpty()) {
        throw OrderedSets.withinGroupRequired(call);
      }
      return null;
    }
    if (call.over() != null) {
      throw OrreryException.notSupported("OVER is not supported for ordered-set aggregate %s", name)
          .at(call.position());
    }
    return new HypotheticalRanks(binder, call, binder.calls().arguments(call)).place(name);
  }

  /** Binds a call of a user's aggregate that has the functions of one of these; else null. */
  static @Nullable Bound bind(
      ExpressionBinder binder, FunctionCall call, List<Bound> arguments, FunctionDef aggregate) {
    AggregateParts parts = RoutineFunctions.partsOf(aggregate);
    FunctionDef finisher =
        parts == null ? null : binder.analysis.functions.function(parts.finalOid());
    String name = finisher == null ? null : OpaqueStates.rank(finisher);
    if (name != null && !call.withinGroup()) {
      throw OrderedSets.withinGroupRequired(call);
    }
    return name == null ? null : new HypotheticalRanks(binder, call, arguments).place(name);
  }

  /** Each direct argument has an ordering column, and both get their common type. */
  private void pair(List<Bound> arguments) {
    int direct = call.arguments().size();
    if (direct != call.orderBy().size()) {
      throw OrderedSets.notFound(call, arguments.stream().map(Bound::type).toList())
          .withHint(
              "To use the hypothetical-set aggregate %s, the number of hypothetical direct arguments (here %d) must match the number of ordering columns (here %d)."
                  .formatted(CallBinder.name(call), direct, call.orderBy().size()));
    }
    for (int i = 0; i < direct; i++) {
      List<Bound> pair = List.of(arguments.get(direct + i), arguments.get(i));
      SqlType type = UnionTypes.of(analysis.coercion, pair, CONSTRUCT).type();
      RexNode key = UnionTypes.convert(analysis.coercion, pair.getFirst(), type, CONSTRUCT);
      RexNode value = UnionTypes.convert(analysis.coercion, pair.getLast(), type, CONSTRUCT);
      SortItem item = call.orderBy().get(i);
      SortDirections.Direction direction = SortDirections.of(analysis, item, type);
      directions.add(direction);
      UsersOrder order =
          direction.using() == null
              ? UsersOrder.of(analysis, type, SqlKind.LESS_THAN)
              : direction.using();
      if (order != null) {
        key = order.key(analysis, key);
        value = order.key(analysis, value);
      }
      boolean isBytewise = SortDirections.isBytewise(item);
      keys.add(isBytewise ? analysis.collations.plain(key) : key);
      supposed.add(isBytewise ? analysis.collations.plain(value) : value);
    }
  }

  private Bound place(String name) {
    Bound one = value(analysis.int4(1));
    return switch (name) {
      case "rank" -> operator("+", count(isBefore(false), false), one);
      case "dense_rank" -> operator("+", count(isBefore(false), true), one);
      case "cume_dist" ->
          operator(
              "/",
              real(operator("+", count(isBefore(true), false), one)),
              operator("+", count(null, false), one));
      default ->
          operator(
              "/",
              real(count(isBefore(false), false)),
              binder
                  .calls()
                  .invoke(
                      List.of("pg_catalog", "int8larger"),
                      List.of(count(null, false), one),
                      position));
    };
  }

  private Bound.Value value(RexNode rex) {
    return new Bound.Value(rex, PgRelType.typeOf(rex.getType()), -1, position);
  }

  private Bound.Value operator(String symbol, Bound left, Bound right) {
    return binder.operators.call(OperatorName.of(symbol), left, right, position);
  }

  private Bound real(Bound number) {
    return value(analysis.coercion.implicit(number, BuiltinTypes.FLOAT8));
  }

  /** Counts the rows, or the different ones, that the call's own FILTER and a condition leave. */
  private Bound count(@Nullable RexNode condition, boolean isDistinct) {
    List<RexNode> arguments =
        isDistinct
            ? List.of(analysis.form(new PgForm.RowOf(List.of()), BuiltinTypes.RECORD, keys))
            : List.of();
    FunctionDef count =
        analysis.functions.functions("count").stream()
            .filter(each -> each.schema().equals("pg_catalog"))
            .filter(each -> each.argumentTypes().size() == arguments.size())
            .findFirst()
            .orElseThrow();
    RexNode counted =
        condition == null || filter == null
            ? (condition == null ? filter : condition)
            : and(analysis.rex.makeCall(SqlStdOperatorTable.IS_TRUE, filter), condition);
    return value(
        owner.add(
            new AggregateCalls.Call(
                count, BuiltinTypes.INT8, arguments, counted, isDistinct, List.of())));
  }

  /** Whether a row sorts before the one that is supposed, or also the same. */
  private RexNode isBefore(boolean orSame) {
    RexNode isBefore = orSame ? analysis.bool(true) : null;
    for (int i = keys.size() - 1; i >= 0; i--) {
      Bound.Value key = value(keys.get(i));
      Bound.Value other = value(supposed.get(i));
      boolean nullsFirst = directions.get(i).nullsFirst();
      RexNode isLess =
          or(
              operator(directions.get(i).isDescending() ? "<" : ">", other, key).rex(),
              and(isNull(key, nullsFirst), isNull(other, !nullsFirst)));
      RexNode isSame =
          or(operator("=", other, key).rex(), and(isNull(key, true), isNull(other, true)));
      isBefore = isBefore == null ? isLess : or(isLess, and(isSame, isBefore));
    }
    return Objects.requireNonNull(isBefore);
  }

  private RexNode isNull(Bound.Value value, boolean isNull) {
    return analysis.rex.makeCall(
        isNull ? SqlStdOperatorTable.IS_NULL : SqlStdOperatorTable.IS_NOT_NULL, value.rex());
  }

  private RexNode and(RexNode left, RexNode right) {
    return analysis.logic(SqlStdOperatorTable.AND, List.of(left, right));
  }

  private RexNode or(RexNode left, RexNode right) {
    return analysis.logic(SqlStdOperatorTable.OR, List.of(left, right));
  }
}
