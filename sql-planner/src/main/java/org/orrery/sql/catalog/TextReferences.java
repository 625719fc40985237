package org.orrery.sql.catalog;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.TextScope.Item;
import org.orrery.sql.parser.ColumnNames;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.Assignment;
import org.orrery.sql.parser.ast.AssignmentTarget;
import org.orrery.sql.parser.ast.AstNode;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.IndexElement;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.MergeStatement;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableElement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.parser.ast.WithClause;

/**
 * Finds the objects that stored text names: relations and their columns, functions, operators,
 * types, and the primary keys that a query groups by. It resolves columns through the scopes of the
 * syntax tree alone, so it needs no session and binds nothing.
 */
public final class TextReferences {

  /** The type of {@code VALUE} in a domain's text; null in other texts. */
  private @Nullable SqlType valueType;

  /** The inputs of the routine whose body is searched; none in other texts. */
  private List<RoutineEntry.Parameter> parameters = List.of();

  private final Catalog catalog;
  private final TextScope outermost = new TextScope(null);
  private final Set<ObjectAddress> found = new LinkedHashSet<>();
  private final ObjectsInText objects;

  private final UngroupedColumns ungrouped = new UngroupedColumns();

  /**
   * The expressions and steps of assignments that name a field of a type by the field's own name.
   */
  private final IdentityHashMap<AstNode, ObjectAddress> fieldNames = new IdentityHashMap<>();

  /** The type of the first column of each subquery that was searched. */
  private final IdentityHashMap<SelectStatement, @Nullable SqlType> subqueryTypes =
      new IdentityHashMap<>();

  /** For the union of a recursive query, what makes the columns of its first part known. */
  private final IdentityHashMap<QueryBody, Consumer<List<TextColumn>>> recursions =
      new IdentityHashMap<>();

  TextReferences(Catalog catalog, @Nullable Relation over) {
    this.catalog = catalog;
    this.objects = new ObjectsInText(catalog, found);
    if (over != null) {
      List<TextColumn> columns = TextColumn.of(over);
      for (String alias : List.of(over.name(), "old", "new")) {
        outermost.add(new Item(alias, columns, catalog.type(RowTypes.oid(over))));
      }
    }
  }

  /** What the texts name. A relation stands for itself only when no column of it is named. */
  Set<ObjectAddress> found() {
    var result = new LinkedHashSet<>(found);
    found.stream().filter(ObjectAddress::isColumn).forEach(each -> result.remove(each.whole()));
    return result;
  }

  /** Whether a searched node names a field, so that it must change when the field's name does. */
  public boolean names(AstNode node, ObjectAddress field) {
    return field.equals(fieldNames.get(node));
  }

  /** For each result of a stored query, the relation's column that it passes on, if any. */
  public static List<Optional<ObjectAddress>> sources(Catalog catalog, SelectStatement query) {
    return new TextReferences(catalog, null)
        .statement(query, new TextScope(null)).stream()
            .map(each -> Optional.ofNullable(each.source()))
            .toList();
  }

  /** Searches a statement that is already parsed. */
  TextReferences statement(Statement statement) {
    statement(statement, outermost);
    return this;
  }

  /** Searches an expression; null has no names. */
  @CanIgnoreReturnValue
  TextReferences expression(@Nullable String sql) {
    // Not as a select list, where a whole row t.* would stand for its columns.
    return sql == null ? this : statements("SELECT ARRAY[" + sql + "]");
  }

  /** Searches queries and statements that write. */
  @CanIgnoreReturnValue
  TextReferences statements(String sql) {
    PgParser.parseStored(sql).forEach(parsed -> statement(parsed.statement(), outermost));
    return this;
  }

  /** Searches a routine's body in SQL's own syntax. */
  TextReferences body(RoutineEntry routine, DdlStatement.FunctionBody body) {
    parameters = routine.inputs();
    body.statements().forEach(statement -> statement(statement, outermost));
    visit(body.returned(), outermost);
    return this;
  }

  /** Searches a statement and returns the columns of its result. */
  @CanIgnoreReturnValue
  private List<TextColumn> statement(Statement statement, TextScope outer) {
    var scope = new TextScope(outer);
    switch (statement) {
      case SelectStatement query -> {
        with(query.with(), scope);
        List<TextColumn> result = body(query.body(), query.orderBy(), scope);
        objects.order(query.orderBy());
        visit(query.limit(), scope);
        visit(query.offset(), scope);
        return result;
      }
      case InsertStatement insert -> {
        with(insert.with(), scope);
        insert(insert, scope);
        return targets(insert.returning(), scope);
      }
      case UpdateStatement update -> {
        with(update.with(), scope);
        List<TextColumn> own = from(update.table(), scope);
        update.from().forEach(each -> from(each, scope));
        assign(own, update.assignments(), scope);
        visit(update.where(), scope);
        return targets(update.returning(), scope);
      }
      case DeleteStatement delete -> {
        with(delete.with(), scope);
        from(delete.table(), scope);
        delete.using().forEach(each -> from(each, scope));
        visit(delete.where(), scope);
        return targets(delete.returning(), scope);
      }
      case MergeStatement merge -> merge(merge, scope);
      default -> {
        // Stored text has no other statement that names objects.
      }
    }
    return List.of();
  }

  private void insert(InsertStatement insert, TextScope scope) {
    int count = insert.source() == null ? 0 : statement(insert.source(), scope).size();
    var alias = insert.alias() == null ? null : new TableRef.Alias(insert.alias(), List.of(), 0);
    List<TextColumn> own =
        from(new TableRef.Relation(insert.table(), false, alias, null, 0), scope);
    fill(own, insert.columns(), count, scope);
    InsertStatement.OnConflict conflict = insert.onConflict();
    if (conflict != null) {
      if (conflict.target() != null) {
        for (IndexElement element : conflict.target().elements()) {
          use(element.column() == null ? List.of() : TextColumn.named(own, element.column()));
          visit(element.expression(), scope);
        }
        visit(conflict.target().where(), scope);
        objects.arbiter(own, conflict.target().constraint());
      }
      var inner = new TextScope(scope);
      inner.add(new Item("excluded", own, null));
      assign(own, conflict.assignments(), inner);
      visit(conflict.where(), inner);
    }
  }

  private void merge(MergeStatement merge, TextScope scope) {
    with(merge.with(), scope);
    List<TextColumn> own = from(merge.table(), scope);
    from(merge.source(), scope);
    visit(merge.condition(), scope);
    for (MergeStatement.MergeWhen when : merge.whens()) {
      visit(when.condition(), scope);
      if (when.action() instanceof MergeStatement.MergeAction.Update update) {
        assign(own, update.assignments(), scope);
      } else if (when.action() instanceof MergeStatement.MergeAction.Insert insert
          && insert.values() != null) {
        fill(own, insert.columns(), insert.values().size(), scope);
        insert.values().forEach(value -> visit(value, scope));
      }
    }
  }

  /** Notes the columns that get values: the listed ones, or else the first {@code count}. */
  private void fill(
      List<TextColumn> own, List<AssignmentTarget> listed, int count, TextScope scope) {
    for (AssignmentTarget target : listed) {
      List<TextColumn> column =
          heldBy(target.column()).orElseGet(() -> TextColumn.named(own, target.column()));
      use(column);
      SqlType type = TextColumn.typeOf(column);
      for (AssignmentTarget.Indirection step : target.indirection()) {
        if (step.index() == null) {
          List<TextColumn> field =
              TextColumn.named(
                  TextColumn.fields(catalog, type), Objects.requireNonNull(step.field()));
          use(step, field);
          type = TextColumn.typeOf(field);
        } else {
          visit(step.index().lower(), scope);
          visit(step.index().upper(), scope);
          type = type == null ? null : Objects.requireNonNullElse(type.element(), type).base();
        }
      }
    }
    use(own.subList(0, listed.isEmpty() ? Math.min(count, own.size()) : 0));
  }

  private void assign(List<TextColumn> own, List<Assignment> assignments, TextScope scope) {
    for (Assignment assignment : assignments) {
      fill(own, assignment.targets(), 0, scope);
      visit(assignment.value(), scope);
    }
  }

  private void with(@Nullable WithClause with, TextScope scope) {
    if (with == null) {
      return;
    }
    if (with.recursive()) {
      with.ctes()
          .forEach(cte -> scope.addQuery(cte.name(), TextColumn.renamed(List.of(), cte.columns())));
    }
    for (WithClause.CommonTableExpression cte : with.ctes()) {
      Consumer<List<TextColumn>> known =
          columns -> scope.addQuery(cte.name(), TextColumn.renamed(columns, cte.columns()));
      if (with.recursive() && cte.statement() instanceof SelectStatement query) {
        recursions.put(query.body(), known);
      }
      known.accept(statement(cte.statement(), scope));
    }
  }

  @CanIgnoreReturnValue
  private List<TextColumn> body(QueryBody body, List<SortItem> orderBy, TextScope scope) {
    return switch (body) {
      case QueryBody.Select select -> select(select, orderBy, new TextScope(scope));
      case QueryBody.Nested nested -> statement(nested.query(), scope);
      case QueryBody.SetOperation operation -> {
        List<TextColumn> result = body(operation.left(), List.of(), scope);
        recursions.getOrDefault(operation, _ -> {}).accept(result);
        yield TextColumn.united(result, body(operation.right(), List.of(), scope));
      }
      case QueryBody.Values values -> {
        values.rows().forEach(row -> row.forEach(value -> visit(value, scope)));
        List<TextColumn> result =
            values.rows().stream()
                .map(row -> listed(row, scope))
                .reduce(TextColumn::united)
                .orElseThrow();
        var sorting = new TextScope(scope);
        sorting.add(new Item("", result, null));
        orderBy.forEach(item -> visit(item.expression(), sorting));
        yield result;
      }
    };
  }

  /** The columns of a row of VALUES. */
  private List<TextColumn> listed(List<Expression> row, TextScope scope) {
    return IntStream.range(0, row.size())
        .mapToObj(i -> new TextColumn("column" + (i + 1), type(row.get(i), scope)))
        .toList();
  }

  private List<TextColumn> select(
      QueryBody.Select select, List<SortItem> orderBy, TextScope scope) {
    select.from().forEach(each -> from(each, scope));
    visit(select.where(), scope);
    int first = ungrouped.mark();
    List<TextColumn> result = targets(select.targets(), scope);
    visit(select.having(), scope);
    select.windows().forEach(window -> objects.order(window.orderBy()));
    select.windows().forEach(window -> Operands.of(window).forEach(each -> visit(each, scope)));
    var keys = new ArrayList<>(select.distinct().on());
    orderBy.forEach(item -> keys.add(item.expression()));
    for (Expression key : keys) {
      boolean isOutput =
          key instanceof Expression.ColumnRef column
              && column.names().size() == 1
              && !TextColumn.named(result, column.names().getFirst()).isEmpty();
      visit(isOutput ? null : key, scope);
    }
    if (select.groupBy() != null) {
      group(select, ungrouped.since(first), scope);
    }
    return result;
  }

  /** Searches GROUP BY, and notes the primary keys that the shown columns need. */
  private void group(QueryBody.Select select, List<ObjectAddress> shown, TextScope scope) {
    int first = ungrouped.mark();
    for (QueryBody.GroupingElement element : Objects.requireNonNull(select.groupBy()).elements()) {
      for (Expression key : Operands.of(element)) {
        visit(grouped(key, select.targets(), scope), scope);
      }
    }
    found.addAll(UngroupedColumns.keysNeeded(catalog, shown, ungrouped.since(first)));
  }

  /** What a key of GROUP BY stands for: it may give the place or the name of a result. */
  private Expression grouped(Expression key, List<TargetItem> targets, TextScope scope) {
    if (key instanceof Expression.IntegerLiteral place && place.value() <= targets.size()) {
      return targets.get(place.value() - 1).expression();
    }
    if (key instanceof Expression.ColumnRef column && meant(column.names(), scope).isEmpty()) {
      for (TargetItem target : targets) {
        if (column.names().equals(List.of(ColumnNames.of(target)))) {
          return target.expression();
        }
      }
    }
    return key;
  }

  private List<TextColumn> targets(List<TargetItem> targets, TextScope scope) {
    var result = new ArrayList<TextColumn>();
    for (TargetItem target : targets) {
      if (target.expression() instanceof Expression.ColumnRef column && column.star()) {
        List<TextColumn> all = scope.columns(column.names());
        use(all);
        all.forEach(
            each ->
                result.add(new TextColumn(each.name(), null, false, each.source(), each.type())));
        continue;
      }
      ObjectAddress source = null;
      if (target.expression() instanceof Expression.ColumnRef column) {
        source =
            meant(column.names(), scope).stream().findFirst().map(TextColumn::source).orElse(null);
      }
      visit(target.expression(), scope);
      result.add(
          new TextColumn(
              ColumnNames.of(target), null, false, source, type(target.expression(), scope)));
    }
    return result;
  }

  /** Adds an item of FROM to a scope and returns its columns. */
  @CanIgnoreReturnValue
  private List<TextColumn> from(TableRef item, TextScope scope) {
    return switch (item) {
      case TableRef.Relation table -> {
        if (table.sample() != null) {
          objects.sampleMethod(table.sample().method().name());
          table.sample().arguments().forEach(each -> visit(each, scope));
          visit(table.sample().repeatable(), scope);
        }
        List<TextColumn> columns = columns(table.name(), scope);
        ObjectAddress first = columns.isEmpty() ? null : columns.getFirst().origin();
        Relation relation = first == null ? null : catalog.relation(first.oid());
        SqlType type = relation == null ? null : catalog.type(RowTypes.oid(relation));
        yield scope.add(new Item(table.name().name(), columns, type), table.alias());
      }
      case TableRef.Subquery query ->
          scope.add(new Item("", statement(query.query(), scope), null), query.alias());
      case TableRef.Function functions -> functions(functions.expanded(), scope);
      case TableRef.Join join -> join(join, scope);
    };
  }

  private List<TextColumn> functions(TableRef.Function item, TextScope scope) {
    var calls = new ArrayList<List<TextColumn>>();
    String name = "";
    for (TableRef.TableFunction function : item.functions()) {
      visit(function.call(), scope);
      var own = new ArrayList<>(defined(item.columnDefinitions()));
      own.addAll(defined(function.columnDefinitions()));
      own.addAll(fields(function.call(), scope));
      // A scalar takes one of the alias's names before those of the next function.
      calls.add(
          own.isEmpty() && item.functions().size() > 1 ? List.of(new TextColumn("", null)) : own);
      name =
          name.isEmpty() && function.call() instanceof Expression.FunctionCall c
              ? c.name().getLast()
              : name;
    }
    SqlType type = calls.size() == 1 ? type(item.functions().getFirst().call(), scope) : null;
    TableRef.Alias alias = item.alias();
    StoredFields stored = StoredFields.of(alias);
    return alias == null || stored == null
        ? scope.add(new Item(name, calls.stream().flatMap(List::stream).toList(), type), alias)
        : scope.add(new Item(alias.name(), stored.columns(calls), type));
  }

  /** The columns that FROM lists for a function of records; notes their types. */
  private List<TextColumn> defined(List<TableElement.ColumnDefinition> definitions) {
    var columns = new ArrayList<TextColumn>();
    for (TableElement.ColumnDefinition each : definitions) {
      TypeName type = Objects.requireNonNull(each.type());
      objects.type(type);
      if (each.collation() != null) {
        found.add(TextObjects.COLLATIONS.address(StoredFunction.oid(each.collation().parts())));
      }
      columns.add(new TextColumn(each.name(), OidNames.type(catalog, type)));
    }
    return columns;
  }

  private List<TextColumn> join(TableRef.Join join, TextScope scope) {
    int first = scope.itemCount();
    List<TextColumn> left = from(join.left(), scope);
    List<TextColumn> right = from(join.right(), scope);
    visit(join.condition(), scope);
    var common = new ArrayList<>(join.using());
    for (TextColumn column : join.natural() ? left : List.<TextColumn>of()) {
      if (!TextColumn.named(right, column.name()).isEmpty()) {
        common.add(column.name());
      }
    }
    var columns = new ArrayList<TextColumn>();
    for (String name : common) {
      SqlType type = TextColumn.typeOf(TextColumn.named(left, name));
      boolean isAlike = Objects.equals(type, TextColumn.typeOf(TextColumn.named(right, name)));
      columns.add(new TextColumn(name, isAlike ? type : null));
    }
    if (join.usingAlias() != null) {
      scope.add(new Item(join.usingAlias(), List.copyOf(columns), null));
    }
    for (TextColumn column : Stream.concat(left.stream(), right.stream()).toList()) {
      if (common.contains(column.name())) {
        use(List.of(column));
      } else {
        columns.add(column);
      }
    }
    if (join.alias() == null) {
      return columns;
    }
    scope.hideFrom(first);
    return scope.add(new Item("", columns, null), join.alias());
  }

  /** The columns of a relation or WITH query by its name; notes the relation. */
  private List<TextColumn> columns(QualifiedName name, TextScope scope) {
    StoredRelation stored = StoredRelation.of(name);
    if (stored != null) {
      found.add(ObjectAddress.relation(stored.oid()));
      Relation relation = catalog.relation(stored.oid());
      var types = new HashMap<Integer, SqlType>();
      if (relation != null) {
        relation.columns().forEach(each -> types.put(each.number(), each.type()));
      }
      return stored.columns().stream()
          .map(
              number ->
                  new TextColumn("", ObjectAddress.column(stored.oid(), number), types.get(number)))
          .toList();
    }
    List<TextColumn> query = name.schema() == null ? scope.query(name.name()) : null;
    if (query != null) {
      return query;
    }
    SchemaEntry schema = name.schema() == null ? null : catalog.schema(name.schema());
    Relation relation = schema == null ? null : catalog.relation(schema.oid(), name.name());
    if (relation == null) {
      return List.of();
    }
    found.add(ObjectAddress.relation(relation.oid()));
    return TextColumn.of(relation);
  }

  /** The columns of a value that is a whole row of FROM, or the fields of its composite type. */
  private List<TextColumn> fields(Expression row, TextScope scope) {
    List<RoutineEntry.Parameter> outputs = TextTypes.outputs(catalog, row);
    if (!outputs.isEmpty()) {
      return outputs.stream().map(each -> new TextColumn(each.name(), each.type())).toList();
    }
    List<TextColumn> whole =
        row instanceof Expression.ColumnRef item
                && !item.names().isEmpty()
                && (item.star() || meant(item.names(), scope).isEmpty())
            ? scope.columns(item.names())
            : List.of();
    return whole.isEmpty() ? TextColumn.fields(catalog, type(row, scope)) : whole;
  }

  private @Nullable SqlType type(Expression value, TextScope scope) {
    return new TextTypes(
            catalog,
            named ->
                switch (named) {
                  case Expression.ColumnRef column -> typeOf(column, scope);
                  case Expression.Parameter(int number, int _) ->
                      number <= parameters.size() ? parameters.get(number - 1).type() : null;
                  case Expression.FieldSelection(Expression row, String field, int _, int _)
                      when field != null ->
                      TextColumn.typeOf(TextColumn.named(fields(row, scope), field));
                  default -> subqueryTypes.get(Operands.subquery(named));
                })
        .of(value);
  }

  /** The type of a column, or else of the whole row that has the name. */
  private @Nullable SqlType typeOf(Expression.ColumnRef column, TextScope scope) {
    List<TextColumn> meant = column.star() ? List.of() : meant(column.names(), scope);
    if (!meant.isEmpty()) {
      return meant.getFirst().type();
    }
    return scope.items(column.names()).stream()
        .findFirst()
        .map(Item::type)
        .or(() -> parameterType(column.names()))
        .orElse(valueType);
  }

  /** The type of the parameter that a name means, with or without its routine's name. */
  private Optional<SqlType> parameterType(List<String> names) {
    return parameters.stream()
        .filter(each -> !names.isEmpty() && names.getLast().equals(each.name()))
        .map(each -> each.type().base())
        .findFirst();
  }

  /** Says that the text belongs to a domain, whose {@code VALUE} has a type. */
  TextReferences ofValue(@Nullable SqlType type) {
    valueType = type;
    return this;
  }

  private void use(List<TextColumn> columns) {
    for (TextColumn column : columns) {
      if (column.origin() != null) {
        found.add(column.origin());
        ungrouped.add(column.origin());
      }
    }
  }

  private void visit(@Nullable Expression expression, TextScope scope) {
    if (expression == null) {
      return;
    }
    int first = ungrouped.mark();
    Operands.of(expression).forEach(operand -> visit(operand, scope));
    SelectStatement subquery = Operands.subquery(expression);
    if (subquery != null) {
      List<TextColumn> result = statement(subquery, scope);
      subqueryTypes.put(subquery, result.isEmpty() ? null : result.getFirst().type());
    }
    switch (expression) {
      case Expression.ColumnRef column -> {
        List<TextColumn> meant = column.star() ? List.of() : meant(column.names(), scope);
        use(column, meant);
        if (meant.isEmpty()) {
          ungrouped.addWholeRow(scope.columns(column.names()));
        }
      }
      case Expression.Row row ->
          row.fields().stream()
              .filter(each -> each instanceof Expression.ColumnRef column && column.star())
              .forEach(each -> use(fields(each, scope)));
      case Expression.FieldSelection selection -> {
        if (selection.operand() instanceof Expression.ColumnRef) {
          ungrouped.forgetWholeRowsSince(first);
        }
        List<TextColumn> fields = fields(selection.operand(), scope);
        if (selection.field() == null) {
          use(fields);
        } else {
          use(selection, TextColumn.named(fields, selection.field()));
        }
      }
      case Expression.TypeCast cast -> objects.cast(cast, () -> type(cast.operand(), scope));
      case Expression.Collate collate ->
          found.add(TextObjects.COLLATIONS.address(StoredFunction.oid(collate.collation())));
      case Expression.FunctionCall call -> {
        if (objects.function(call) && call.over() == null) {
          ungrouped.forgetSince(first);
        }
      }
      case Expression.OperatorCall call -> objects.operator(call.operator());
      case Expression.QuantifiedArray test -> objects.operator(test.operator());
      case Expression.QuantifiedSubquery test -> objects.operator(test.operator());
      default -> {
        // Names nothing itself.
      }
    }
  }

  private void use(AstNode name, List<TextColumn> meant) {
    use(meant);
    meant.stream().filter(TextColumn::isField).forEach(each -> fieldNames.put(name, each.origin()));
  }

  /** The column that a placeholder stands for. A placeholder follows new names by itself. */
  private Optional<List<TextColumn>> heldBy(String name) {
    ObjectAddress address = RuleEntry.columnOf(name);
    Relation relation = address == null ? null : catalog.relation(address.oid());
    ColumnEntry column =
        address == null || relation == null ? null : relation.columnNumbered(address.part());
    return Optional.ofNullable(column)
        .map(each -> List.of(new TextColumn(name, address, false, address, each.type())));
  }

  private List<TextColumn> meant(List<String> names, TextScope scope) {
    Optional<List<TextColumn>> held = heldBy(names.getLast());
    if (held.isPresent()) {
      return held.get();
    }
    List<String> qualifier = names.subList(0, names.size() - 1);
    List<TextColumn> meant = scope.column(qualifier, names.getLast());
    if (!meant.isEmpty()) {
      return meant;
    }
    return TextColumn.named(
        TextColumn.fields(catalog, parameterType(qualifier).orElse(null)), names.getLast());
  }
}
