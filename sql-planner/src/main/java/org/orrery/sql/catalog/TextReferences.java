package org.orrery.sql.catalog;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.Assignment;
import org.orrery.sql.parser.ast.AssignmentTarget;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.MergeStatement;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.ast.Statement;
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

  /**
   * A column of an item of FROM.
   *
   * @param origin the relation's column; null for a column that a query or function computes
   * @param isField whether the name is a type's field, not an alias
   * @param source the relation's column whose values it passes on, also through queries
   */
  private record Column(
      String name,
      @Nullable ObjectAddress origin,
      boolean isField,
      @Nullable ObjectAddress source) {
    Column(String name, @Nullable ObjectAddress origin, boolean isField) {
      this(name, origin, isField, origin);
    }

    Column(String name, @Nullable ObjectAddress origin) {
      this(name, origin, false);
    }
  }

  /** The type of {@code VALUE} in a domain's text; null in other texts. */
  private @Nullable SqlType valueType;

  /** An item of FROM. */
  private record Item(String alias, List<Column> columns) {}

  /** The names that one level of a statement can use. */
  private record Scope(@Nullable Scope outer, List<Item> items, Map<String, List<Column>> queries) {
    Scope(@Nullable Scope outer) {
      this(outer, new ArrayList<>(), new HashMap<>());
    }
  }

  private final Catalog catalog;
  private final Scope outermost = new Scope(null);
  private final Set<ObjectAddress> found = new LinkedHashSet<>();

  /** The columns that were met outside the arguments of aggregates, in order. */
  private final List<ObjectAddress> ungrouped = new ArrayList<>();

  /** The expressions that name a field of a type by the field's own name. */
  private final IdentityHashMap<Expression, ObjectAddress> fieldNames = new IdentityHashMap<>();

  TextReferences(Catalog catalog, @Nullable Relation over) {
    this.catalog = catalog;
    if (over != null) {
      List<Column> columns = columns(over);
      for (String alias : List.of(over.name(), "old", "new")) {
        outermost.items().add(new Item(alias, columns));
      }
    }
  }

  /** What the texts name. A relation stands for itself only when no column of it is named. */
  public Set<ObjectAddress> found() {
    var result = new LinkedHashSet<>(found);
    found.stream().filter(ObjectAddress::isColumn).forEach(each -> result.remove(each.whole()));
    return result;
  }

  /**
   * Whether a searched expression names a field, so that it must change when the field's name does.
   */
  public boolean names(Expression expression, ObjectAddress field) {
    return field.equals(fieldNames.get(expression));
  }

  /** For each result of a stored query, the relation's column that it passes on, if any. */
  public static List<Optional<ObjectAddress>> sources(Catalog catalog, SelectStatement query) {
    return new TextReferences(catalog, null)
        .statement(query, new Scope(null)).stream()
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
  public TextReferences expression(@Nullable String sql) {
    return sql == null ? this : statements("SELECT " + sql);
  }

  /** Searches queries and statements that write. */
  @CanIgnoreReturnValue
  public TextReferences statements(String sql) {
    PgParser.parseStored(sql).forEach(parsed -> statement(parsed.statement(), outermost));
    return this;
  }

  /** Searches a routine's body in SQL's own syntax. */
  TextReferences body(DdlStatement.FunctionBody body) {
    body.statements().forEach(statement -> statement(statement, outermost));
    visit(body.returned(), outermost);
    return this;
  }

  /** Searches a statement and returns the columns of its result. */
  @CanIgnoreReturnValue
  private List<Column> statement(Statement statement, Scope outer) {
    var scope = new Scope(outer);
    switch (statement) {
      case SelectStatement query -> {
        with(query.with(), scope);
        List<Column> result = body(query.body(), query.orderBy(), scope);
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
        List<Column> own = from(update.table(), scope);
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

  private void insert(InsertStatement insert, Scope scope) {
    int count = insert.source() == null ? 0 : statement(insert.source(), scope).size();
    var alias = insert.alias() == null ? null : new TableRef.Alias(insert.alias(), List.of(), 0);
    List<Column> own = from(new TableRef.Relation(insert.table(), false, alias, null, 0), scope);
    fill(own, insert.columns(), count);
    InsertStatement.OnConflict conflict = insert.onConflict();
    if (conflict != null) {
      var inner = new Scope(scope);
      inner.items().add(new Item("excluded", own));
      assign(own, conflict.assignments(), inner);
      visit(conflict.where(), inner);
    }
  }

  private void merge(MergeStatement merge, Scope scope) {
    with(merge.with(), scope);
    List<Column> own = from(merge.table(), scope);
    from(merge.source(), scope);
    visit(merge.condition(), scope);
    for (MergeStatement.MergeWhen when : merge.whens()) {
      visit(when.condition(), scope);
      if (when.action() instanceof MergeStatement.MergeAction.Update update) {
        assign(own, update.assignments(), scope);
      } else if (when.action() instanceof MergeStatement.MergeAction.Insert insert
          && insert.values() != null) {
        fill(own, insert.columns(), insert.values().size());
        insert.values().forEach(value -> visit(value, scope));
      }
    }
  }

  /** Notes the columns that get values: the listed ones, or else the first {@code count}. */
  private void fill(List<Column> own, List<AssignmentTarget> listed, int count) {
    listed.forEach(target -> use(named(own, target.column())));
    use(own.subList(0, listed.isEmpty() ? Math.min(count, own.size()) : 0));
  }

  private void assign(List<Column> own, List<Assignment> assignments, Scope scope) {
    for (Assignment assignment : assignments) {
      fill(own, assignment.targets(), 0);
      visit(assignment.value(), scope);
    }
  }

  private void with(@Nullable WithClause with, Scope scope) {
    if (with == null) {
      return;
    }
    if (with.recursive()) {
      with.ctes()
          .forEach(cte -> scope.queries().put(cte.name(), renamed(List.of(), cte.columns())));
    }
    for (WithClause.CommonTableExpression cte : with.ctes()) {
      scope.queries().put(cte.name(), renamed(statement(cte.statement(), scope), cte.columns()));
    }
  }

  @CanIgnoreReturnValue
  private List<Column> body(QueryBody body, List<SortItem> orderBy, Scope scope) {
    return switch (body) {
      case QueryBody.Select select -> select(select, orderBy, new Scope(scope));
      case QueryBody.Nested nested -> statement(nested.query(), scope);
      case QueryBody.SetOperation operation -> {
        List<Column> result = body(operation.left(), List.of(), scope);
        body(operation.right(), List.of(), scope);
        yield renamed(List.of(), result.stream().map(Column::name).toList());
      }
      case QueryBody.Values values -> {
        values.rows().forEach(row -> row.forEach(value -> visit(value, scope)));
        yield IntStream.rangeClosed(1, values.rows().getFirst().size())
            .mapToObj(number -> new Column("column" + number, null))
            .toList();
      }
    };
  }

  private List<Column> select(QueryBody.Select select, List<SortItem> orderBy, Scope scope) {
    select.from().forEach(each -> from(each, scope));
    visit(select.where(), scope);
    int first = ungrouped.size();
    List<Column> result = targets(select.targets(), scope);
    visit(select.having(), scope);
    select.windows().forEach(window -> Operands.of(window).forEach(each -> visit(each, scope)));
    var keys = new ArrayList<>(select.distinct().on());
    orderBy.forEach(item -> keys.add(item.expression()));
    for (Expression key : keys) {
      boolean isOutput =
          key instanceof Expression.ColumnRef column
              && column.names().size() == 1
              && !named(result, column.names().getFirst()).isEmpty();
      visit(isOutput ? null : key, scope);
    }
    if (select.groupBy() != null) {
      group(select, List.copyOf(ungrouped.subList(first, ungrouped.size())), scope);
    }
    return result;
  }

  /** A query that shows columns which it does not group by needs their table's primary key. */
  private void group(QueryBody.Select select, List<ObjectAddress> shown, Scope scope) {
    int first = ungrouped.size();
    for (QueryBody.GroupingElement element : Objects.requireNonNull(select.groupBy()).elements()) {
      for (Expression key : Operands.of(element)) {
        boolean isPlace =
            key instanceof Expression.IntegerLiteral place
                && place.value() <= select.targets().size();
        visit(
            isPlace
                ? select.targets().get(((Expression.IntegerLiteral) key).value() - 1).expression()
                : key,
            scope);
      }
    }
    Set<ObjectAddress> grouped = new HashSet<>(ungrouped.subList(first, ungrouped.size()));
    for (ObjectAddress column : shown) {
      for (IndexEntry index : catalog.indexes(column.oid())) {
        if (index.isPrimary()
            && !grouped.contains(column)
            && index.columns().stream()
                .allMatch(number -> grouped.contains(ObjectAddress.column(column.oid(), number)))) {
          found.add(ObjectAddress.constraint(index.constraintOid()));
        }
      }
    }
  }

  private List<Column> targets(List<TargetItem> targets, Scope scope) {
    var result = new ArrayList<Column>();
    for (TargetItem target : targets) {
      String name = target.alias();
      if (target.expression() instanceof Expression.ColumnRef column && column.star()) {
        List<Column> all = all(column.names(), scope);
        use(all);
        all.forEach(each -> result.add(new Column(each.name(), null, false, each.source())));
        continue;
      }
      ObjectAddress source = null;
      if (target.expression() instanceof Expression.ColumnRef column) {
        name = name == null ? column.names().getLast() : name;
        source = meant(column.names(), scope).stream().findFirst().map(Column::source).orElse(null);
      }
      visit(target.expression(), scope);
      result.add(new Column(name == null ? "" : name, null, false, source));
    }
    return result;
  }

  /** Adds an item of FROM to a scope and returns its columns. */
  @CanIgnoreReturnValue
  private List<Column> from(TableRef item, Scope scope) {
    return switch (item) {
      case TableRef.Relation table -> {
        if (table.sample() != null) {
          table.sample().arguments().forEach(each -> visit(each, scope));
        }
        yield add(table.name().name(), table.alias(), columns(table.name(), scope), scope);
      }
      case TableRef.Subquery query ->
          add("", query.alias(), statement(query.query(), scope), scope);
      case TableRef.Function functions -> {
        var columns = new ArrayList<Column>();
        String name = "";
        functions.columnDefinitions().forEach(each -> type(each.type()));
        for (TableRef.TableFunction function : functions.functions()) {
          visit(function.call(), scope);
          function.columnDefinitions().forEach(each -> type(each.type()));
          columns.addAll(fields(function.call(), scope));
          name = function.call() instanceof Expression.FunctionCall c ? c.name().getLast() : name;
        }
        yield add(name, functions.alias(), columns, scope);
      }
      case TableRef.Join join -> join(join, scope);
    };
  }

  private List<Column> join(TableRef.Join join, Scope scope) {
    int first = scope.items().size();
    List<Column> left = from(join.left(), scope);
    List<Column> right = from(join.right(), scope);
    visit(join.condition(), scope);
    var common = new ArrayList<>(join.using());
    for (Column column : join.natural() ? left : List.<Column>of()) {
      if (!named(right, column.name()).isEmpty()) {
        common.add(column.name());
      }
    }
    var columns = new ArrayList<>(renamed(List.of(), common));
    for (Column column : Stream.concat(left.stream(), right.stream()).toList()) {
      if (common.contains(column.name())) {
        use(List.of(column));
      } else {
        columns.add(column);
      }
    }
    if (join.alias() == null) {
      return columns;
    }
    scope.items().subList(first, scope.items().size()).clear();
    return add("", join.alias(), columns, scope);
  }

  private static List<Column> add(
      String name, TableRef.@Nullable Alias alias, List<Column> columns, Scope scope) {
    Item item =
        alias == null
            ? new Item(name, columns)
            : new Item(alias.name(), renamed(columns, alias.columns()));
    scope.items().add(item);
    return item.columns();
  }

  /** Columns of which the first have other names. */
  private static List<Column> renamed(List<Column> columns, List<String> names) {
    var result = new ArrayList<Column>();
    for (int i = 0; i < Math.max(columns.size(), names.size()); i++) {
      Column own = i < columns.size() ? columns.get(i) : new Column("", null);
      result.add(
          i < names.size() ? new Column(names.get(i), own.origin(), false, own.source()) : own);
    }
    return result;
  }

  /** The columns of a relation or WITH query by its name; notes the relation. */
  private List<Column> columns(QualifiedName name, Scope scope) {
    StoredRelation stored = StoredRelation.of(name);
    if (stored != null) {
      found.add(ObjectAddress.relation(stored.oid()));
      return stored.columns().stream()
          .map(number -> new Column("", ObjectAddress.column(stored.oid(), number)))
          .toList();
    }
    for (Scope each = scope; each != null && name.schema() == null; each = each.outer()) {
      List<Column> query = each.queries().get(name.name());
      if (query != null) {
        return query;
      }
    }
    SchemaEntry schema = name.schema() == null ? null : catalog.schema(name.schema());
    Relation relation = schema == null ? null : catalog.relation(schema.oid(), name.name());
    if (relation == null) {
      return List.of();
    }
    found.add(ObjectAddress.relation(relation.oid()));
    return columns(relation);
  }

  private static List<Column> columns(Relation relation) {
    return relation.columns().stream()
        .map(
            each ->
                new Column(each.name(), ObjectAddress.column(relation.oid(), each.number()), true))
        .toList();
  }

  /** The columns of a value that is a whole row of FROM, or the fields of its composite type. */
  private List<Column> fields(Expression row, Scope scope) {
    List<Column> whole =
        row instanceof Expression.ColumnRef item && !item.names().isEmpty()
            ? all(item.names(), scope)
            : List.of();
    SqlType type = whole.isEmpty() ? type(row, scope) : null;
    if (type == null) {
      return whole;
    }
    TypeEntry entry = catalog.definedType(type.oid());
    if (entry != null && entry.definition() instanceof TypeEntry.Composite composite) {
      return composite.fields().stream()
          .map(
              each ->
                  new Column(
                      each.name(),
                      ObjectAddress.column(composite.relationOid(), each.number()),
                      true))
          .toList();
    }
    Relation relation = RowTypes.relation(catalog, type);
    return relation == null ? List.of() : columns(relation);
  }

  /** The type of a value without its domain, as far as the catalog tells; null when it does not. */
  private @Nullable SqlType type(Expression value, Scope scope) {
    SqlType type =
        switch (value) {
          case Expression.ColumnRef column when !column.star() -> {
            ObjectAddress origin =
                meant(column.names(), scope).stream()
                    .map(Column::origin)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
            Relation relation = origin == null ? null : catalog.relation(origin.oid());
            yield origin == null || relation == null
                ? valueType
                : relation.columns().stream()
                    .filter(each -> each.number() == origin.part())
                    .map(ColumnEntry::type)
                    .findFirst()
                    .orElse(null);
          }
          case Expression.FieldSelection selection -> {
            SqlType row = type(selection.operand(), scope);
            yield row == null
                ? null
                : row.attributes().stream()
                    .filter(each -> each.name().equals(selection.field()))
                    .map(SqlType.Attribute::type)
                    .findFirst()
                    .orElse(null);
          }
          case Expression.Subscript subscript -> {
            SqlType array = type(subscript.operand(), scope);
            yield array == null ? null : array.element();
          }
          case Expression.TypeCast cast -> typeNamed(catalog, cast.type());
          case Expression.FunctionCall call -> {
            RoutineEntry routine = catalog.routine(StoredFunction.oid(call.name()));
            yield routine == null ? null : routine.returnType();
          }
          default -> null;
        };
    return type == null ? null : type.base();
  }

  /** Says that the text is a domain's, whose {@code VALUE} has a type. */
  TextReferences ofValue(@Nullable SqlType type) {
    valueType = type;
    return this;
  }

  /** The columns of the nearest item of a name; without a name, of all items of the scope. */
  private static List<Column> all(List<String> qualifier, Scope scope) {
    if (qualifier.isEmpty()) {
      return scope.items().stream().flatMap(item -> item.columns().stream()).toList();
    }
    for (Scope each = scope; each != null; each = each.outer()) {
      List<Item> items =
          each.items().stream().filter(item -> item.alias().equals(qualifier.getLast())).toList();
      if (!items.isEmpty()) {
        return items.stream().flatMap(item -> item.columns().stream()).toList();
      }
    }
    return List.of();
  }

  private static List<Column> named(List<Column> columns, String name) {
    return columns.stream().filter(each -> each.name().equals(name)).toList();
  }

  private void use(List<Column> columns) {
    for (Column column : columns) {
      if (column.origin() != null) {
        found.add(column.origin());
        ungrouped.add(column.origin());
      }
    }
  }

  private void visit(@Nullable Expression expression, Scope scope) {
    if (expression == null) {
      return;
    }
    int first = ungrouped.size();
    Operands.of(expression).forEach(operand -> visit(operand, scope));
    SelectStatement subquery = Operands.subquery(expression);
    if (subquery != null) {
      statement(subquery, scope);
    }
    switch (expression) {
      case Expression.ColumnRef column when !column.star() ->
          use(column, meant(column.names(), scope));
      case Expression.Row row ->
          row.fields().stream()
              .filter(each -> each instanceof Expression.ColumnRef column && column.star())
              .forEach(each -> use(fields(each, scope)));
      case Expression.FieldSelection selection -> {
        List<Column> fields = fields(selection.operand(), scope);
        if (selection.field() == null) {
          use(fields);
        } else {
          use(selection, named(fields, selection.field()));
        }
      }
      case Expression.TypeCast cast -> cast(cast);
      case Expression.Collate collate ->
          found.add(TextObjects.COLLATIONS.address(StoredFunction.oid(collate.collation())));
      case Expression.FunctionCall call -> {
        if (function(call) && call.over() == null) {
          ungrouped.subList(first, ungrouped.size()).clear();
        }
      }
      case Expression.OperatorCall call -> operator(call.operator());
      case Expression.QuantifiedArray test -> operator(test.operator());
      case Expression.QuantifiedSubquery test -> operator(test.operator());
      default -> {
        // Names nothing itself.
      }
    }
  }

  private void use(Expression name, List<Column> meant) {
    use(meant);
    meant.stream().filter(Column::isField).forEach(each -> fieldNames.put(name, each.origin()));
  }

  private List<Column> meant(List<String> names, Scope scope) {
    List<String> qualifier = names.subList(0, names.size() - 1);
    for (Scope each = scope; each != null; each = each.outer()) {
      List<Column> meant = named(all(qualifier, each), names.getLast());
      if (!meant.isEmpty()) {
        return meant;
      }
    }
    return List.of();
  }

  private void cast(Expression.TypeCast cast) {
    type(cast.type());
    TextObjects<?> sort = TextObjects.namedBy(cast.type().name());
    if (cast.operand() instanceof Expression.StringLiteral(String oid, int _)
        && cast.type().name().startsWith("reg")
        && oid.matches("[0-9]{1,10}")) {
      int number = (int) Long.parseLong(oid);
      switch (cast.type().name()) {
        case "regclass" -> found.add(ObjectAddress.relation(number));
        case "regtype" -> found.add(ObjectAddress.type(number));
        case "regproc", "regprocedure" -> found.add(ObjectAddress.function(number));
        default -> {
          if (sort != null) {
            found.add(sort.address(number));
          }
        }
      }
    }
  }

  private void type(@Nullable TypeName name) {
    note(name == null ? null : typeNamed(catalog, name));
  }

  private void note(@Nullable SqlType type) {
    if (type != null) {
      found.add(ObjectAddress.type(type.oid()));
    }
  }

  /** The type that stored text names; null for a built-in type without a schema. */
  public static @Nullable SqlType typeNamed(Catalog catalog, TypeName name) {
    SqlType type = typeNamed(catalog, name.names());
    return type != null && !name.arrayBounds().isEmpty() && type.array() != null
        ? type.array()
        : type;
  }

  private static @Nullable SqlType typeNamed(Catalog catalog, List<String> name) {
    int oid = StoredFunction.oid(List.of(name.getLast(), ""));
    return oid == 0 && name.size() == 2
        ? catalog.type(name.getFirst(), name.getLast())
        : catalog.type(oid);
  }

  /** Notes what a call names and returns whether it is an aggregate. */
  private boolean function(Expression.FunctionCall call) {
    List<String> name = call.name();
    FunctionDef meant = catalog.functions().function(StoredFunction.oid(name));
    // Of a built-in function the text has only the name; its overloads are of one extension.
    for (FunctionDef each : catalog.functions().functions(name.getLast())) {
      String schema = name.size() == 1 ? "pg_catalog" : name.get(name.size() - 2);
      boolean isBetter = meant == null || meant.argumentTypes().size() != call.arguments().size();
      if (StoredFunction.oid(name) == 0 && each.schema().equals(schema) && isBetter) {
        meant = each;
      }
    }
    if (meant == null) {
      note(typeNamed(catalog, name));
      return false;
    }
    if (StoredFunction.name(meant) != null || AvailableExtension.of(meant) != null) {
      found.add(ObjectAddress.function(meant.oid()));
    }
    return meant.implementation() instanceof FunctionDef.Implementation.Aggregate;
  }

  private void operator(OperatorName name) {
    if (name.schema().isEmpty()) {
      return;
    }
    int oid = StoredFunction.oid(List.of(name.schema().getLast(), name.symbol()));
    if (oid == 0 && !name.schema().getLast().equals("pg_catalog")) {
      // Of an extension's operator the text has only the symbol, which must tell the extension.
      List<OperatorDef> meant =
          catalog.functions().operators(name.symbol()).stream()
              .filter(each -> isOfCreatedExtension(each.oid()))
              .toList();
      boolean isClear =
          meant.stream().map(each -> AvailableExtension.ofBuiltIn(each.oid())).distinct().count()
              == 1;
      oid = isClear ? meant.getFirst().oid() : 0;
    }
    found.add(ObjectAddress.of(SystemClasses.PG_OPERATOR, oid));
  }

  private boolean isOfCreatedExtension(int oid) {
    AvailableExtension extension = AvailableExtension.ofBuiltIn(oid);
    return extension != null && catalog.extension(extension.sqlName()) != null;
  }
}
