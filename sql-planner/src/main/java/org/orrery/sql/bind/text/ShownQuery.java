package org.orrery.sql.bind.text;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexDynamicParam;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.Binder;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.NotedSources;
import org.orrery.sql.bind.analysis.StoredConstants;
import org.orrery.sql.bind.analysis.StoredNames;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.stored.ExplicitExpressions;
import org.orrery.sql.bind.write.RuleActions;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.parser.ColumnNames;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.MergeStatement;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.QueryBody.GroupingElement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.parser.ast.WithClause;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.Layout;
import org.orrery.sql.parser.deparse.NamesInQuery;
import org.orrery.sql.pgcatalog.RuleWording;
import org.orrery.sql.pgcatalog.ShownQueries;
import org.orrery.sql.session.PlanningContext;
import org.orrery.sql.session.Variables;

/**
 * A stored query as {@code pg_get_viewdef} shows it. The query is bound, so that its conversions
 * are known; columns have their item's name, results their own, and GROUP BY and ORDER BY have
 * expressions in place of numbers and names.
 */
public final class ShownQuery implements NamesInQuery {

  private static final String VALUES = "*VALUES*";

  private final Analysis analysis;
  private final StoredNames noted;
  private final NamesInQuery present;
  private final ExplicitExpressions explicit;
  private final ShownSources sources;

  /** Queries whose results are read by name: the queries in FROM and WITH. */
  private final Set<SelectStatement> named = Collections.newSetFromMap(new IdentityHashMap<>());

  private final Set<SelectStatement> finished = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The item whose columns stand alone, outside of subqueries; null for none. */
  private @Nullable TableRef alone;

  /**
   * The routine whose name stands before its arguments, as it does beside tables; null for none.
   */
  private @Nullable String routine;

  /**
   * What a query's results are called.
   *
   * @param names the view's column names; empty where the query's own names count
   * @param areRead whether anything reads the results by name
   */
  private record Results(List<String> names, boolean areRead) {}

  private static ShownQuery of(
      SelectStatement query, NamesInQuery present, PlanningContext context) {
    var analysis = Binder.analysis(context);
    return new ShownQuery(analysis, StoredNames.of(query, analysis), present);
  }

  /** Shows a statement that has been bound. */
  ShownQuery(Analysis analysis, StoredNames noted, NamesInQuery present) {
    this.analysis = analysis;
    this.noted = noted;
    this.present = present;
    this.explicit =
        new ExplicitExpressions(analysis, noted, new StoredConstants(analysis, analysis.format));
    this.sources = new ShownSources(analysis.catalog, noted.sources, present);
  }

  /** Shows stored queries that are bound in a context. */
  public static ShownQueries in(PlanningContext context) {
    return new ShownQueries() {
      @Override
      public RuleWording rule(Relation relation, TriggerEntry.Event event) {
        return new RuleTexts(Binder.withoutParameters(context), relation, event);
      }

      @Override
      public String query(
          SelectStatement query, List<String> columns, NamesInQuery present, Layout layout) {
        var shown = of(query, present, context);
        return Deparser.query(shown.shown(query, new Results(columns, true)), shown, layout);
      }

      @Override
      public String statement(Statement statement, RoutineEntry routine, NamesInQuery present) {
        ShownQuery shown = inBody(statement, routine, present, context);
        return statement instanceof SelectStatement query
            ? Deparser.query(
                shown.shown(query, new Results(List.of(), false)), shown, Layout.IN_BODY)
            : Deparser.statement(shown.write(statement), shown, Layout.IN_BODY);
      }

      @Override
      public String returned(
          Expression value, RoutineEntry routine, NamesInQuery present, Layout layout) {
        return Deparser.expression(
            value, inBody(SelectStatement.of(value), routine, present, context), layout);
      }

      @Override
      public String condition(SelectStatement query, NamesInQuery present) {
        var shown = of(query, present, context);
        var select = (QueryBody.Select) query.body();
        shown.alone = select.from().getFirst();
        TableRef _ = shown.sources.shown(select.from().getFirst(), _ -> false);
        return Deparser.expression(Objects.requireNonNull(select.where()), shown, Layout.LINES);
      }
    };
  }

  @Override
  public Expression expression(Expression written) {
    Expression value = explicit.of(spelled(written));
    if (noted.sources.isListed(written)
        && value instanceof Expression.ColumnRef row
        && column(row).star()) {
      // Without a cast, the star would be expanded.
      return explicit.wholeRow(
          column(row), Objects.requireNonNullElse(noted.types.of(row), BuiltinTypes.RECORD));
    }
    return present.expression(value);
  }

  /** Also writes the field of a routine's argument as {@code (argument).field}. */
  private Expression spelled(Expression written) {
    Variables arguments = analysis.variables();
    if (written instanceof Expression.ColumnRef(var names, boolean isStar, int at)
        && !isStar
        && names.size() > 1
        && noted.sources.use((Expression.ColumnRef) written) == null
        && arguments != null
        && arguments.find(names) == null
        && arguments.find(names.subList(0, names.size() - 1)) != null) {
      return new Expression.FieldSelection(
          argument(names.get(names.size() - 2), at), names.getLast(), at);
    }
    return noted.sources.spelled(written);
  }

  private boolean isArgument(Expression.ColumnRef written) {
    return !written.star()
        && noted.types.value(written) instanceof Bound.Value value
        && value.rex() instanceof RexDynamicParam;
  }

  private Expression.ColumnRef argument(String name, int position) {
    return new Expression.ColumnRef(
        routine == null ? List.of(name) : List.of(routine, name), false, position);
  }

  @Override
  public boolean isCall(Expression.TypeCast cast) {
    return explicit.isCall(cast);
  }

  @Override
  public List<String> function(Expression.FunctionCall written) {
    return present.function(written);
  }

  @Override
  public List<String> collation(List<String> written) {
    return present.collation(written);
  }

  @Override
  public OperatorName operator(OperatorName written) {
    return present.operator(written);
  }

  @Override
  public Expression.ColumnRef column(Expression.ColumnRef written) {
    if (isArgument(written)) {
      return argument(written.names().getLast(), written.position());
    }
    NotedSources.Use use = noted.sources.use(written);
    if (use == null) {
      return routine == null ? written : noted.column(written);
    }
    String item = sources.name(use.entry());
    if (use.column() == null) {
      return new Expression.ColumnRef(List.of(item), true, written.position());
    }
    String column = sources.column(use.entry(), use.column());
    boolean isAlone = use.isLocal() && use.entry().written().equals(alone);
    return new Expression.ColumnRef(
        isAlone ? List.of(column) : List.of(item, column), false, written.position());
  }

  @Override
  public SelectStatement query(SelectStatement written) {
    return finished.contains(written)
        ? written
        : shown(written, new Results(List.of(), named.contains(written)));
  }

  private SelectStatement shown(SelectStatement query, Results results) {
    if (query.isBare() && query.body() instanceof QueryBody.Nested nested) {
      return shown(nested.query(), results);
    }
    if (query.with() != null) {
      for (WithClause.CommonTableExpression each : query.with().ctes()) {
        if (each.statement() instanceof SelectStatement inner) {
          named.add(inner);
        }
      }
    }
    QueryBody body = body(query.body(), results);
    List<TargetItem> targets =
        body instanceof QueryBody.Select select ? select.targets() : List.of();
    var shown =
        new SelectStatement(
            query.with(),
            body,
            once(
                query.orderBy().stream()
                    .map(item -> item.by(unhidden(sorted(item, query.body()), targets)))
                    .toList(),
                SortItem::expression),
            query.limit(),
            query.withTies(),
            query.offset(),
            locking(query),
            query.position());
    finished.add(shown);
    return shown;
  }

  /** One clause for each item whose rows are locked. */
  private List<SelectStatement.LockingClause> locking(SelectStatement query) {
    if (query.locking().isEmpty() || !(query.body() instanceof QueryBody.Select select)) {
      return query.locking();
    }
    var clauses = new ArrayList<SelectStatement.LockingClause>();
    for (SelectStatement.LockingClause each : query.locking()) {
      for (NotedSources.Entry entry : noted.sources.entries(select.from())) {
        boolean isLocked =
            each.of().isEmpty()
                ? entry.item().relation() != null || entry.written() instanceof TableRef.Subquery
                : each.of().stream().anyMatch(name -> name.name().equals(entry.item().name()));
        if (isLocked) {
          var name = new QualifiedName(List.of(sources.name(entry)), each.position());
          clauses.add(
              new SelectStatement.LockingClause(
                  each.strength(), List.of(name), each.lockWait(), each.position()));
        }
      }
    }
    return clauses;
  }

  private QueryBody body(QueryBody body, Results results) {
    return switch (body) {
      case QueryBody.Select select -> select(select, results);
      case QueryBody.Values values -> selected(values, results.names());
      case QueryBody.Nested(var query, int at) -> new QueryBody.Nested(shown(query, results), at);
      case QueryBody.SetOperation operation -> setOperation(operation, results);
    };
  }

  /** Goes along a chain of operations in a loop, so that its length takes no stack. */
  private QueryBody setOperation(QueryBody.SetOperation last, Results results) {
    var chain = new ArrayDeque<QueryBody.SetOperation>();
    QueryBody first = last;
    while (first instanceof QueryBody.SetOperation operation) {
      chain.push(operation);
      first = operation.left();
    }
    QueryBody left = body(first, results);
    var others = new Results(results.names(), false);
    for (QueryBody.SetOperation each : chain) {
      left =
          new QueryBody.SetOperation(
              each.operator(), each.all(), left, body(each.right(), others), each.position());
    }
    return left;
  }

  /** VALUES cannot name its columns: a SELECT around it does, where a view has other names. */
  private QueryBody selected(QueryBody.Values values, List<String> names) {
    int at = values.position();
    var targets = new ArrayList<TargetItem>();
    for (String name : names) {
      String own = "column" + (targets.size() + 1);
      var column = new Expression.ColumnRef(List.of(VALUES, own), false, at);
      targets.add(new TargetItem(column, own.equals(name) ? null : name, at));
    }
    if (targets.stream().allMatch(each -> each.alias() == null)) {
      return values(values);
    }
    var alias = new TableRef.Alias(VALUES, List.of(), at);
    var rows = new TableRef.Subquery(SelectStatement.of(values), false, alias, at);
    return QueryBody.Select.of(targets, List.of(rows), null, at);
  }

  private QueryBody values(QueryBody.Values values) {
    var types = new ArrayList<@Nullable SqlType>();
    List<List<Expression>> written = noted.sources.starless(values);
    written.forEach(row -> row.forEach(noted.sources::noteInList));
    for (int i = 0; i < written.getFirst().size(); i++) {
      int column = i;
      types.add(noted.types.common(written.stream().map(row -> row.get(column)).toList()));
    }
    var rows = new ArrayList<List<Expression>>();
    for (List<Expression> row : written) {
      rows.add(
          IntStream.range(0, row.size())
              .mapToObj(i -> explicit.constantAs(row.get(i), types.get(i)))
              .toList());
    }
    return new QueryBody.Values(rows, values.position());
  }

  private QueryBody select(QueryBody.Select select, Results results) {
    List<TableRef> from = from(select.from());
    List<TargetItem> written = expanded(withoutStars(select));
    var targets = new ArrayList<TargetItem>();
    for (TargetItem each : written) {
      String name =
          results.names().size() == written.size()
              ? results.names().get(targets.size())
              : ColumnNames.of(each);
      targets.add(target(each.expression(), name, results.areRead()));
    }
    QueryBody.GroupBy groupBy = select.groupBy();
    return new QueryBody.Select(
        new QueryBody.Distinct(
            select.distinct().isDistinct(),
            keys(select.distinct().on(), written).stream()
                .map(key -> unhidden(key, targets))
                .toList()),
        targets,
        null,
        from,
        select.where(),
        groupBy == null
            ? null
            : new QueryBody.GroupBy(
                groupBy.distinct(),
                once(grouping(groupBy.elements(), written), ShownQuery::plainKey),
                groupBy.position()),
        select.having(),
        select.windows(),
        select.position());
  }

  /** The items of a FROM as they are shown. */
  private List<TableRef> from(List<TableRef> written) {
    List<TableRef> from = written.stream().map(each -> sources.shown(each, _ -> false)).toList();
    from.forEach(this::markNamed);
    return from;
  }

  /** A RETURNING list as it is shown. */
  private List<TargetItem> returning(List<TargetItem> written) {
    return expanded(written).stream()
        .map(each -> target(each.expression(), ColumnNames.of(each), true))
        .toList();
  }

  /** Shows a statement in the body of a routine. */
  private static ShownQuery inBody(
      Statement statement, RoutineEntry routine, NamesInQuery present, PlanningContext context) {
    var analysis = Binder.inBodyOf(routine, context);
    var noted = new StoredNames(analysis);
    analysis.storedNames = noted;
    var _ = Binder.bind(statement, analysis);
    var shown = new ShownQuery(analysis, noted, present);
    shown.routine =
        analysis.dependencies.isEmpty() && noted.sources.isEmpty() ? null : routine.name();
    return shown;
  }

  /** An INSERT, UPDATE, DELETE or MERGE as it is shown; other statements stay as they are. */
  Statement write(Statement statement) {
    // The stored text gives the target an alias where another relation has its name.
    TableRef.Relation target = RuleActions.target(statement);
    if (target != null && target.alias() != null) {
      sources.reserve(target.alias().name());
    }
    // A rule's VALUES is bound as a SELECT, so the binder has not seen these lists.
    if (statement instanceof InsertStatement insert
        && insert.source() != null
        && insert.source().body() instanceof QueryBody.Values values) {
      values.rows().forEach(row -> row.forEach(noted.sources::noteInList));
    }
    return switch (statement) {
      case InsertStatement i ->
          new InsertStatement(
              i.with(),
              present.relation(Objects.requireNonNull(RuleActions.target(i))).name(),
              i.alias(),
              i.columns(),
              i.overriding(),
              i.source(),
              i.onConflict(),
              returning(i.returning()),
              i.position());
      case UpdateStatement u ->
          new UpdateStatement(
              u.with(),
              present.relation(u.table()),
              u.assignments(),
              from(u.from()),
              u.where(),
              returning(u.returning()),
              u.position());
      case DeleteStatement d ->
          new DeleteStatement(
              d.with(),
              present.relation(d.table()),
              from(d.using()),
              d.where(),
              returning(d.returning()),
              d.position());
      case MergeStatement m ->
          new MergeStatement(
              m.with(),
              present.relation(m.table()),
              from(List.of(m.source())).getFirst(),
              m.condition(),
              m.whens(),
              m.position());
      default -> statement;
    };
  }

  @Override
  public Write inWith(Statement written) {
    return new Write(write(written), this);
  }

  /** Marks a query whose columns are shown with their names. */
  SelectStatement named(SelectStatement query) {
    named.add(query);
    return query;
  }

  private void markNamed(TableRef item) {
    if (item instanceof TableRef.Subquery subquery) {
      named.add(subquery.query());
    } else if (item instanceof TableRef.Join join) {
      markNamed(join.left());
      markNamed(join.right());
    }
  }

  /** A select list with columns for the stars that stay in stored text. */
  private List<TargetItem> withoutStars(QueryBody.Select select) {
    var targets = new ArrayList<TargetItem>();
    for (TargetItem target : select.targets()) {
      List<List<String>> columns =
          target.alias() == null
                  && target.expression() instanceof Expression.ColumnRef all
                  && all.star()
              ? sources.starred(select.from(), all.names())
              : null;
      if (columns == null) {
        targets.add(target);
      } else {
        int at = target.position();
        columns.forEach(
            name ->
                targets.add(new TargetItem(new Expression.ColumnRef(name, false, at), null, at)));
      }
    }
    return targets;
  }

  /** A select list with the fields of {@code (row).*} in its place. */
  private List<TargetItem> expanded(List<TargetItem> targets) {
    var expanded = new ArrayList<TargetItem>();
    for (TargetItem target : targets) {
      List<String> fields =
          target.expression() instanceof Expression.FieldSelection all && all.isStar()
              ? fields(noted.types.value(all.operand()))
              : List.of();
      for (String field : fields) {
        Expression row = ((Expression.FieldSelection) target.expression()).operand();
        var selection = new Expression.FieldSelection(row, field, target.position());
        expanded.add(new TargetItem(selection, null, target.position()));
      }
      if (fields.isEmpty()) {
        expanded.add(target);
      }
    }
    return expanded;
  }

  private List<String> fields(@Nullable Bound row) {
    return row == null
        ? List.of()
        : Composites.expand(analysis, row, row.position()).stream().map(Target::name).toList();
  }

  /** A result with AS, unless it has that name by itself or nobody reads its name. */
  private TargetItem target(Expression written, String name, boolean isRead) {
    Expression value = explicit.of(spelled(written));
    int at = written.position();
    if (value instanceof Expression.FieldSelection all && all.isStar()) {
      return new TargetItem(value, null, at);
    }
    if (!(value instanceof Expression.ColumnRef reference)) {
      return new TargetItem(value, !isRead && name.equals(ColumnNames.ANONYMOUS) ? null : name, at);
    }
    Expression.ColumnRef column = column(reference);
    if (column.star()) {
      // Without a cast, the star would be expanded.
      SqlType type = noted.types.of(reference);
      return type == null
          ? new TargetItem(value, null, at)
          : new TargetItem(explicit.wholeRow(value, type), name, at);
    }
    boolean isNamed = column.names().getLast().equals(name) && !isArgument(reference);
    return new TargetItem(value, isNamed ? null : name, at);
  }

  private List<GroupingElement> grouping(List<GroupingElement> elements, List<TargetItem> targets) {
    var shown = new ArrayList<GroupingElement>();
    for (GroupingElement element : elements) {
      shown.add(
          switch (element) {
            case GroupingElement.GroupingExpression(var key, int at) ->
                new GroupingElement.GroupingExpression(key(key, targets), at);
            case GroupingElement.Rollup(var keys, int at) ->
                new GroupingElement.Rollup(keys(keys, targets), at);
            case GroupingElement.Cube(var keys, int at) ->
                new GroupingElement.Cube(keys(keys, targets), at);
            case GroupingElement.GroupingSets(var sets, int at) ->
                new GroupingElement.GroupingSets(flat(grouping(sets, targets)), at);
            case GroupingElement.EmptyGroupingSet empty -> empty;
          });
    }
    return shown;
  }

  /** Grouping sets, with nested sets replaced by their members. */
  private static List<GroupingElement> flat(List<GroupingElement> sets) {
    return sets.stream()
        .flatMap(
            each ->
                each instanceof GroupingElement.GroupingSets inner
                    ? inner.sets().stream()
                    : Stream.of(each))
        .toList();
  }

  private static @Nullable Expression plainKey(GroupingElement element) {
    return element instanceof GroupingElement.GroupingExpression plain ? plain.expression() : null;
  }

  /** The entries, except entries that name a column again. */
  private <T> List<T> once(List<T> entries, Function<T, @Nullable Expression> key) {
    var seen = new HashSet<List<String>>();
    return entries.stream()
        .filter(
            each ->
                !(key.apply(each) instanceof Expression.ColumnRef named)
                    || seen.add(column(named).names()))
        .toList();
  }

  private List<Expression> keys(List<Expression> keys, List<TargetItem> targets) {
    return keys.stream().map(each -> key(each, targets)).toList();
  }

  /** The result that a key's number or name means; else the key. */
  private Expression key(Expression key, List<TargetItem> targets) {
    if (key instanceof Expression.Row(var fields, boolean isExplicit, int at) && !isExplicit) {
      return new Expression.Row(keys(fields, targets), false, at);
    }
    int place = place(key, targets);
    return place < 0 ? key : targets.get(place).expression();
  }

  /** The index of the result that a key names; -1 for a key that the binder has computed. */
  private int place(Expression key, List<TargetItem> targets) {
    if (key instanceof Expression.IntegerLiteral(int number, int _)) {
      return number <= targets.size() ? number - 1 : -1;
    }
    if (key instanceof Expression.ColumnRef column && noted.types.value(column) == null) {
      return targets.stream().map(ColumnNames::of).toList().indexOf(column.names().getLast());
    }
    return -1;
  }

  /**
   * A key of ORDER BY or DISTINCT ON that is not taken for another result. A column that USING
   * computes has no qualifier, so a result of its name would hide it.
   */
  private Expression unhidden(Expression key, List<TargetItem> shown) {
    List<String> name =
        key instanceof Expression.ColumnRef own && !column(own).star()
            ? column(own).names()
            : List.of();
    if (name.size() != 1
        || shown.stream().noneMatch(each -> name.getFirst().equals(each.alias()))) {
      return key;
    }
    for (int i = 0; i < shown.size(); i++) {
      if (shown.get(i).expression() instanceof Expression.ColumnRef result
          && column(result).names().equals(name)) {
        return explicit.done(new Expression.IntegerLiteral(i + 1, key.position()));
      }
    }
    return explicit.done(new Expression.Coalesce(List.of(key), key.position()));
  }

  /** A key of ORDER BY; the results of a set operation have only their numbers. */
  private Expression sorted(SortItem item, QueryBody body) {
    if (body instanceof QueryBody.Select select) {
      return key(item.expression(), expanded(withoutStars(select)));
    }
    int place =
        item.expression() instanceof Expression.IntegerLiteral(int number, int _)
            ? number - 1
            : place(item.expression(), expanded(StoredNames.firstTargets(body)));
    if (place < 0
        && body instanceof QueryBody.SetOperation
        && item.expression() instanceof Expression.ColumnRef column
        && column.names().getLast().matches("column\\d{1,4}")) {
      // The first operand is VALUES, whose columns have their numbers in their names.
      place = Integer.parseInt(column.names().getLast().substring("column".length())) - 1;
    }
    return place < 0
        ? item.expression()
        : explicit.done(new Expression.IntegerLiteral(place + 1, item.position()));
  }
}
