package org.orrery.sql.node.literal;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.parser.ast.Assignment;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.MergeStatement;
import org.orrery.sql.parser.ast.MergeStatement.MergeAction;
import org.orrery.sql.parser.ast.MergeStatement.MergeWhen;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.parser.ast.WithClause;
import org.orrery.sql.parser.ast.WithClause.CommonTableExpression;

/**
 * Walks the clauses of a statement in the order of its text. Literals that applications change with
 * each statement are taken out at once: in WHERE of one table, in SET, in VALUES, and in the calls
 * of a query without tables. Elsewhere most literals are constants, which may give a better plan;
 * these are taken out {@link TakenLiterals#ifChanging only if they change}.
 */
final class SharedClauses {

  /** More rows of VALUES are seldom as many again, and run faster as constants. */
  private static final int ROWS_MAX = 16;

  /**
   * Longer chains of unions or joins keep their first literals, so that the walk takes little
   * stack.
   */
  private static final int CHAIN_MAX = 32;

  private final TakenLiterals taken;
  private final SharedValues values;
  private final GivenValues given;
  private final SharedConditions conditions;

  SharedClauses(TakenLiterals taken, FunctionRegistry builtins) {
    this.taken = taken;
    this.values = new SharedValues(taken, builtins);
    var inner = new InnerQueries(this::inner);
    this.given = new GivenValues(values, inner);
    this.conditions = new SharedConditions(taken, values, given, inner);
  }

  /** A statement with parameters in the places of the literals that are taken out. */
  Statement of(Statement whole) {
    return switch (whole) {
      case PreparableStatement query when !query.isSelectInto() -> replaced(query);
      case UtilityStatement.Call(var call, int position) when !values.isBuiltIn(call) ->
          new UtilityStatement.Call(values.call(call), position);
      default -> whole;
    };
  }

  private PreparableStatement replaced(PreparableStatement whole) {
    return switch (whole) {
      case SelectStatement select -> select(fromCall(select));
      case UpdateStatement update ->
          new UpdateStatement(
              with(update.with()),
              update.table(),
              Each.mapped(update.assignments(), this::assignment),
              tables(update.from()),
              where(update.where(), mayJoinWith(update.with(), update.from())),
              update.returning(),
              update.position());
      case DeleteStatement delete ->
          new DeleteStatement(
              with(delete.with()),
              delete.table(),
              tables(delete.using()),
              where(delete.where(), mayJoinWith(delete.with(), delete.using())),
              delete.returning(),
              delete.position());
      case InsertStatement insert when insert.source() != null ->
          new InsertStatement(
              with(insert.with()),
              insert.table(),
              insert.alias(),
              insert.columns(),
              insert.overriding(),
              inserted(insert.source()),
              onConflict(insert.onConflict()),
              insert.returning(),
              insert.position());
      case MergeStatement merge -> merge(merge);
      default -> whole;
    };
  }

  private Assignment assignment(Assignment written) {
    int before = taken.count();
    Assignment shared = values.assignment(written);
    return taken.count() > before
        ? shared
        : new Assignment(
            written.targets(), written.multiple(), computed(written.value()), written.position());
  }

  private Expression insertedValue(Expression written) {
    int before = taken.count();
    Expression shared = values.insertedValue(written);
    return taken.count() > before ? shared : computed(written);
  }

  /** A value that is written, and of which no literal is taken out at once. */
  private Expression computed(Expression value) {
    return taken.ifChanging(() -> given.within(value));
  }

  private MergeStatement merge(MergeStatement merge) {
    return new MergeStatement(
        with(merge.with()),
        merge.table(),
        taken.ifChanging(() -> table(merge.source(), 0)),
        taken.ifChanging(() -> conditions.of(merge.condition())),
        Each.mapped(merge.whens(), this::when),
        merge.position());
  }

  private MergeWhen when(MergeWhen when) {
    return new MergeWhen(
        when.matched(), where(when.condition(), true), action(when.action()), when.position());
  }

  private MergeAction action(MergeAction action) {
    return switch (action) {
      case MergeAction.Update(var assignments, int position) ->
          new MergeAction.Update(Each.mapped(assignments, this::assignment), position);
      case MergeAction.Insert(var columns, var overriding, var row, int position)
          when row != null ->
          new MergeAction.Insert(
              columns, overriding, Each.mapped(row, this::insertedValue), position);
      default -> action;
    };
  }

  private SelectStatement select(SelectStatement select) {
    WithClause with = with(select.with());
    QueryBody body =
        select.body() instanceof QueryBody.Select plain
            ? selecting(
                plain, select.isBare() && plain.isOnlyTargets(), with != null, select.orderBy())
            : taken.ifChanging(() -> branch(select.body(), 0));
    List<SortItem> order =
        hasGroupingSets(body)
            ? select.orderBy()
            : taken.ifChanging(() -> Each.mapped(select.orderBy(), this::key));
    Expression offset =
        select.offset() instanceof Expression.IntegerLiteral rows
            ? taken.ifChanging(() -> taken.parameter(rows))
            : select.offset();
    return withBody(select, with, body, order, offset);
  }

  private SortItem key(SortItem key) {
    return new SortItem(
        given.searches(key.expression()),
        key.direction(),
        key.nulls(),
        key.using(),
        key.position());
  }

  private QueryBody branch(QueryBody body, int depth) {
    return switch (body) {
      case QueryBody.Select plain -> selecting(plain, false, false, List.of());
      case QueryBody.Values(var rows, int position) when rows.size() <= ROWS_MAX ->
          new QueryBody.Values(rows.stream().map(given::of).toList(), position);
      case QueryBody.Nested(var query, int position) ->
          new QueryBody.Nested(select(query), position);
      case QueryBody.SetOperation(var operator, boolean all, var left, var right, int position)
          when depth < CHAIN_MAX ->
          new QueryBody.SetOperation(
              operator, all, branch(left, depth + 1), branch(right, depth + 1), position);
      default -> body;
    };
  }

  private QueryBody.Select selecting(
      QueryBody.Select body, boolean isOnlyTargets, boolean hasWith, List<SortItem> order) {
    boolean hasSets = hasGroupingSets(body);
    List<TargetItem> targets =
        hasSets || hasSubqueryInKey(body, order)
            ? body.targets()
            : Each.mapped(
                body.targets(), each -> target(each, isOnlyTargets, !body.from().isEmpty()));
    List<TableRef> from =
        !hasWith && body.from().size() == 1 && body.from().getFirst() instanceof TableRef.Subquery
            ? List.of(table(body.from().getFirst(), 0))
            : tables(body.from());
    Expression where = where(body.where(), !isOfOneTable(body));
    return withClauses(
        body, targets, from, where, hasSets ? body.having() : where(body.having(), true));
  }

  /**
   * Whether a group may lack a key. An expression that is written as that key is NULL there; with a
   * parameter it would be another expression, and be computed.
   */
  private static boolean hasGroupingSets(QueryBody body) {
    return body instanceof QueryBody.Select select
        && select.groupBy() != null
        && !Each.all(
            select.groupBy().elements(),
            QueryBody.GroupingElement.GroupingExpression.class::isInstance);
  }

  /**
   * Whether a key may repeat a column that has a subquery. With a parameter the column would be
   * another expression, and a volatile one would get another value than the key.
   */
  private static boolean hasSubqueryInKey(QueryBody.Select body, List<SortItem> order) {
    return Each.any(order, key -> InnerQueries.areIn(key.expression()))
        || Each.any(body.distinct().on(), InnerQueries::areIn)
        || (body.groupBy() != null
            && Each.any(
                body.groupBy().elements(),
                each ->
                    each instanceof QueryBody.GroupingElement.GroupingExpression key
                        && InnerQueries.areIn(key.expression())));
  }

  private static QueryBody.Select withClauses(
      QueryBody.Select body,
      List<TargetItem> targets,
      List<TableRef> from,
      @Nullable Expression where,
      @Nullable Expression having) {
    return new QueryBody.Select(
        body.distinct(),
        targets,
        body.into(),
        from,
        where,
        body.groupBy(),
        having,
        body.windows(),
        body.position());
  }

  private @Nullable Expression where(@Nullable Expression condition, boolean isOfJoin) {
    if (condition == null) {
      return null;
    }
    return isOfJoin ? taken.ifChanging(() -> conditions.of(condition)) : conditions.of(condition);
  }

  private List<TableRef> tables(List<TableRef> tables) {
    return taken.ifChanging(() -> Each.mapped(tables, each -> table(each, 0)));
  }

  private TableRef table(TableRef table, int depth) {
    return switch (table) {
      case TableRef.Function source ->
          source.with(source.functions().stream().map(this::function).toList());
      case TableRef.Subquery(var query, boolean lateral, var alias, int position) ->
          new TableRef.Subquery(inner(query), lateral, alias, position);
      case TableRef.Join join when depth < CHAIN_MAX ->
          new TableRef.Join(
              join.type(),
              join.natural(),
              table(join.left(), depth + 1),
              table(join.right(), depth + 1),
              join.using(),
              join.usingAlias(),
              where(join.condition(), true),
              join.alias(),
              join.position());
      default -> table;
    };
  }

  private TableRef.TableFunction function(TableRef.TableFunction function) {
    return new TableRef.TableFunction(
        given.source(function.call()), function.columnDefinitions(), function.position());
  }

  /** A query that takes all rows of a user's function, as drivers call one. */
  private SelectStatement fromCall(SelectStatement select) {
    if (!(select.with() == null
        && select.body() instanceof QueryBody.Select body
        && body.into() == null
        && body.where() == null
        && body.from().size() == 1
        && body.from().getFirst() instanceof TableRef.Function source
        && source.functions().size() == 1
        && source.functions().getFirst()
            instanceof
            TableRef.TableFunction(Expression.FunctionCall call, var columns, int position)
        && !values.isBuiltIn(call))) {
      return select;
    }
    var function = new TableRef.TableFunction(values.call(call), columns, position);
    taken.isOfSource = taken.isOfCall;
    return withBody(
        select,
        null,
        withClauses(
            body, body.targets(), List.of(source.with(List.of(function))), null, body.having()),
        select.orderBy(),
        select.offset());
  }

  /** A column of a query. Its name stays. */
  private TargetItem target(TargetItem item, boolean isOnlyTargets, boolean hasTables) {
    Expression shared =
        switch (item.expression()) {
          case Expression.FunctionCall call
              when isOnlyTargets && call.orderBy().isEmpty() && call.over() == null ->
              conditions.subquery(values.call(call));
          case Expression any when !hasTables && isGivenColumn(item) -> computed(any);
          case Expression.Case choice when !hasCalls(choice) -> computed(choice);
          case Expression any when isOnlyTargets -> conditions.subquery(any);
          default -> taken.ifChanging(() -> given.searches(conditions.subquery(item.expression())));
        };
    return new TargetItem(shared, item.alias(), item.position());
  }

  /**
   * A number's parameter has a cast, which would give the column its name. A pattern stays, since
   * its beginning may leave out partitions or bound a branch of an OR.
   */
  private static boolean isGivenColumn(TargetItem item) {
    return GivenValues.isGiven(item.expression())
        && (item.alias() != null || Literal.of(item.expression()) == null)
        && !Operands.anyMatch(item.expression(), SharedClauses::mayBePattern);
  }

  private static boolean mayBePattern(Expression value) {
    return value instanceof Expression.StringLiteral(String text, int _)
        && (text.contains("%") || text.startsWith("^"));
  }

  /** Whether a value may be volatile, so that it must stay equal to a key that repeats it. */
  private static boolean hasCalls(Expression value) {
    return InnerQueries.areIn(value)
        || Operands.anyMatch(value, Expression.FunctionCall.class::isInstance);
  }

  private static boolean isOfOneTable(QueryBody.Select body) {
    return body.from().size() <= 1 && Each.none(body.from(), TableRef.Join.class::isInstance);
  }

  /** A query inside of another. */
  private SelectStatement inner(SelectStatement query) {
    return query.body() instanceof QueryBody.Select body && isOfOneTable(body)
        ? select(query)
        : taken.ifChanging(() -> select(query));
  }

  /** Whether a write has WITH queries and other tables, so that it may join its table to one. */
  private static boolean mayJoinWith(@Nullable WithClause with, List<TableRef> others) {
    return with != null && !others.isEmpty();
  }

  private @Nullable WithClause with(@Nullable WithClause with) {
    if (with == null) {
      return null;
    }
    Supplier<List<CommonTableExpression>> walk =
        () -> with.ctes().stream().map(this::common).toList();
    return new WithClause(
        with.recursive(), with.recursive() ? taken.ifChanging(walk) : walk.get(), with.position());
  }

  private CommonTableExpression common(CommonTableExpression table) {
    return new CommonTableExpression(
        table.name(),
        table.columns(),
        table.materialized(),
        table.statement() instanceof SelectStatement query
            ? inner(query)
            : replaced(table.statement()),
        table.search(),
        table.cycle(),
        table.position());
  }

  private SelectStatement inserted(SelectStatement source) {
    if (!(source.body() instanceof QueryBody.Values(var written, int position))) {
      return taken.ifChanging(() -> select(withGivenTargets(source)));
    }
    if (written.size() > ROWS_MAX || !source.isBare()) {
      return source;
    }
    List<List<Expression>> rows =
        Each.mapped(written, row -> Each.mapped(row, this::insertedValue));
    return withBody(source, null, new QueryBody.Values(rows, position), List.of(), null);
  }

  /** A query whose rows are inserted, so that the names of its columns do not count. */
  private SelectStatement withGivenTargets(SelectStatement source) {
    if (!(source.isBare() && source.body() instanceof QueryBody.Select body)
        || hasGroupingSets(body)) {
      return source;
    }
    List<TargetItem> targets =
        body.targets().stream()
            .map(each -> new TargetItem(given.of(each.expression()), each.alias(), each.position()))
            .toList();
    QueryBody shared = withClauses(body, targets, body.from(), body.where(), body.having());
    return withBody(source, null, shared, List.of(), null);
  }

  private InsertStatement.@Nullable OnConflict onConflict(
      InsertStatement.@Nullable OnConflict rule) {
    return rule == null
        ? null
        : new InsertStatement.OnConflict(
            rule.target(),
            rule.update(),
            rule.assignments().stream().map(this::assignment).toList(),
            where(rule.where(), true),
            rule.position());
  }

  private static SelectStatement withBody(
      SelectStatement select,
      @Nullable WithClause with,
      QueryBody body,
      List<SortItem> order,
      @Nullable Expression offset) {
    return new SelectStatement(
        with,
        body,
        order,
        select.limit(),
        select.withTies(),
        offset,
        select.locking(),
        select.position());
  }
}
