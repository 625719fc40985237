package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.Namespace.Column;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.ClusterNames;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.OidNames;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.StoredFunction;
import org.orrery.sql.catalog.StoredRelation;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.ColumnNames;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.NamesInQuery;

/**
 * What the names in a query mean, noted while it is bound, to write it as the catalog keeps it:
 * relations as {@link StoredRelation}, functions with their schema, columns with their relation's
 * name, stars as columns.
 */
public final class StoredNames implements NamesInQuery {

  public final Analysis analysis;
  private final IdentityHashMap<TableRef.Relation, Relation> relations = new IdentityHashMap<>();
  private final IdentityHashMap<Expression.ColumnRef, List<Expression.ColumnRef>> columns =
      new IdentityHashMap<>();

  private final IdentityHashMap<TableRef.Function, TableRef.Alias> aliases =
      new IdentityHashMap<>();

  /** Columns after USING, each with the name of the side whose column it is. */
  private final IdentityHashMap<Expression.ColumnRef, String> sides = new IdentityHashMap<>();

  private final IdentityHashMap<Expression.ColumnRef, Item> items = new IdentityHashMap<>();
  private final IdentityHashMap<Expression.ColumnRef, Item> wholeRows = new IdentityHashMap<>();
  private final IdentityHashMap<Expression.FunctionCall, FunctionDef> functions =
      new IdentityHashMap<>();

  /** Conversions that are written like functions. */
  private final IdentityHashMap<Expression.FunctionCall, SqlType> conversions =
      new IdentityHashMap<>();

  private final IdentityHashMap<Expression, OperatorDef> operators = new IdentityHashMap<>();

  /** Users' operators after USING. */
  private final IdentityHashMap<OperatorName, OperatorDef> orders = new IdentityHashMap<>();

  /** Calls that are written like columns: {@code t.f} for {@code f(t)}. */
  private final IdentityHashMap<Expression, Expression.FunctionCall> columnCalls =
      new IdentityHashMap<>();

  /** Fields that are written like calls: {@code c(t)} for {@code (t).c}. */
  private final IdentityHashMap<Expression, Expression> calledFields = new IdentityHashMap<>();

  /** Columns that are written like selections of fields: {@code (t).c} for {@code t.c}. */
  private final IdentityHashMap<Expression, Expression.ColumnRef> selected =
      new IdentityHashMap<>();

  /** Stars that are written like selections of fields: {@code (t).*} for {@code t.*}. */
  private final IdentityHashMap<Expression, Expression.ColumnRef> stars = new IdentityHashMap<>();

  /** Stars in rows, and those of arguments, each with the fields that it stands for. */
  private final IdentityHashMap<Expression, List<Expression>> starFields = new IdentityHashMap<>();

  /** Whole rows that are operands, where a star is not expanded. */
  private final Set<Expression> rowOperands = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Rows that have a cast. */
  private final Set<Expression> castRows = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Expressions whose conversion by a user's cast is written out. */
  private final Set<Expression> converted = Collections.newSetFromMap(new IdentityHashMap<>());

  public final NotedTypes types;
  public final NotedSources sources = new NotedSources();

  public StoredNames(Analysis analysis) {
    this.analysis = analysis;
    this.types = new NotedTypes(analysis);
  }

  /**
   * A query as the catalog keeps it.
   *
   * @throws org.orrery.base.error.OrreryException when it is not valid
   */
  public static String text(SelectStatement query, Analysis analysis) {
    return Deparser.query(query, of(query, analysis));
  }

  /** Binds a query and notes what its names mean. */
  public static StoredNames of(SelectStatement query, Analysis analysis) {
    var names = new StoredNames(analysis);
    analysis.storedNames = names;
    var _ = analysis.binders.query(analysis, query, null);
    return names;
  }

  /** Notes a literal's type. */
  void note(Bound.Literal literal, SqlType type, int typmod) {
    types.note(literal, type, typmod);
  }

  /** Notes what an expression is bound to. */
  public void note(Scope scope, Expression expression, Bound value) {
    types.note(expression, value);
    if (expression instanceof Expression.ColumnRef reference && !columns.containsKey(reference)) {
      sources.noteOther(scope, reference);
    }
    sources.noteRows(scope, expression);
    if (!(expression instanceof Expression.Row
        || expression instanceof Expression.FieldSelection)) {
      Operands.of(expression).stream().filter(wholeRows::containsKey).forEach(rowOperands::add);
    }
  }

  /**
   * A whole row as {@code t.*}, which no later column {@code t} can hide. Where a star would be
   * expanded, and for anything else, the reference stays as it is.
   */
  public Expression.ColumnRef starred(Expression.ColumnRef written) {
    return rowOperands.contains(written)
        ? new Expression.ColumnRef(written.names(), true, written.position())
        : written;
  }

  /** A relation's whole row with a cast, which keeps its star whole in a list; else as it is. */
  public Expression castIfWhole(Expression written) {
    SqlType type = wholeRows.containsKey(written) ? types.of(written) : null;
    if (type == null || !OidNames.isNamedByOid(type) || !isOfRelation(written)) {
      return written;
    }
    if (rowOperands.contains(written) || !(written instanceof Expression.ColumnRef row)) {
      return written;
    }
    // A copy, as the reference is written once for each field if it stands inside (…).*.
    var operand = new Expression.ColumnRef(row.names(), row.star(), row.position());
    wholeRows.put(operand, wholeRows.get(row));
    rowOperands.add(operand);
    sources.noteCopy(row, operand);
    return new StoredConstants(analysis).cast(operand, type);
  }

  private boolean isOfRelation(Expression row) {
    return Objects.requireNonNull(wholeRows.get(row)).relation() != null;
  }

  /** As {@link #column}, but a column after USING has its side's name, where it is that side's. */
  public Expression.ColumnRef ofSide(Expression.ColumnRef written) {
    String side = sides.get(written);
    return side == null
        ? column(written)
        : new Expression.ColumnRef(
            List.of(side, written.names().getLast()), false, written.position());
  }

  /** Notes that what is written like a column is a call. */
  public void noteCall(Expression written, Expression.FunctionCall call) {
    columnCalls.put(written, call);
  }

  /**
   * The call that is written like a column, or the field that is written like a call; any other
   * expression as it is.
   */
  public Expression asMeant(Expression written) {
    Expression call = columnCalls.get(written);
    return call == null ? calledFields.getOrDefault(written, written) : call;
  }

  /** Notes that what is written like a call is the selection of a field. */
  public void noteField(Expression.FunctionCall written, Expression.FieldSelection field) {
    calledFields.put(written, field);
  }

  /** Notes that what is written like the selection of a field is a column. */
  public void noteColumn(Expression written, Expression.ColumnRef column) {
    selected.put(written, column);
  }

  /** The column that is written like the selection of a field; any other expression as it is. */
  public Expression asColumn(Expression written) {
    Expression column = selected.get(calledFields.getOrDefault(written, written));
    return column == null ? written : asMeant(column);
  }

  /** Notes that what is written like a selection of fields is a star. */
  public void noteStar(Expression written, Expression.ColumnRef star) {
    stars.put(written, star);
  }

  /** Notes what a star in a row stands for. It stays if no text can tell these fields apart. */
  public void noteFields(Expression star, List<Expression> fields) {
    boolean hasNamesakes =
        fields.stream()
            .anyMatch(each -> each instanceof Expression.FieldSelection f && f.namesakes() > 0);
    if (!fields.isEmpty() && !hasNamesakes) {
      starFields.put(star, List.copyOf(fields));
    }
  }

  /** Without stars, which would also stand for the fields that a type gets later. */
  @Override
  public List<Expression> fields(List<Expression> written) {
    return written.stream()
        .flatMap(each -> starFields.getOrDefault(each, List.of(each)).stream())
        .toList();
  }

  public void note(TableRef.Relation reference, Relation relation) {
    relations.put(reference, relation);
  }

  /** Notes the alias that tells which fields the rows of a function have now. */
  public void note(TableRef.Function function, TableRef.Alias alias) {
    aliases.put(function, alias);
  }

  @Override
  public TableRef.@Nullable Alias alias(TableRef.Function written) {
    return aliases.getOrDefault(written, written.alias());
  }

  public void note(Expression.FunctionCall call, FunctionDef function) {
    functions.put(call, function);
  }

  public void note(Expression.FunctionCall call, SqlType converted) {
    conversions.put(call, converted);
  }

  /** The type that a call converts to; null for the call of a function. */
  public @Nullable SqlType conversion(Expression.FunctionCall call) {
    return conversions.get(call);
  }

  public void note(Expression call, OperatorDef operator) {
    operators.put(call, operator);
  }

  public void noteOrder(OperatorName using, OperatorDef operator) {
    orders.put(using, operator);
  }

  @Override
  public OperatorName operator(OperatorName written) {
    OperatorDef order = orders.get(written);
    return order == null ? written : name(order, written);
  }

  /** Whether an operator is a user's or an extension's, so that the text must tell which it is. */
  public static boolean isDroppable(OperatorDef operator) {
    return operator.isUsers() || AvailableExtension.ofBuiltIn(operator.oid()) != null;
  }

  /** Users' operators are named by OID, extensions' operators with their schema. */
  public OperatorName name(OperatorDef operator, OperatorName written) {
    if (operator.isUsers()) {
      return StoredFunction.name(operator);
    }
    AvailableExtension extension = AvailableExtension.ofBuiltIn(operator.oid());
    ExtensionEntry created =
        extension == null ? null : analysis.catalog.extension(extension.sqlName());
    return created == null ? written : StoredFunction.name(created, operator);
  }

  /** The select list that names the results of a query; empty for VALUES. */
  public static List<TargetItem> firstTargets(QueryBody body) {
    QueryBody first = body;
    while (true) {
      switch (first) {
        case QueryBody.Select select -> {
          return select.targets();
        }
        case QueryBody.Values _ -> {
          return List.of();
        }
        case QueryBody.SetOperation operation -> first = operation.left();
        case QueryBody.Nested nested -> first = nested.query().body();
      }
    }
  }

  /** The type of one of a SELECT's {@code width} results; null where that is not known. */
  public @Nullable SqlType columnType(SelectStatement query, int index, int width) {
    SqlType type =
        query.body() instanceof QueryBody.Select select && select.targets().size() == width
            ? types.declared(select.targets().get(index).expression())
            : null;
    return type == BuiltinTypes.UNKNOWN ? BuiltinTypes.TEXT : type;
  }

  /** Notes what a reference gives: one column, or all columns of a star. */
  void note(Scope scope, Expression.ColumnRef reference, Item item, List<Column> given) {
    List<Expression.ColumnRef> meant = columns.computeIfAbsent(reference, _ -> new ArrayList<>());
    if (!reference.star()) {
      meant.clear();
      items.put(reference, item);
    } else {
      sources.noteOther(scope, reference);
    }
    List<String> prefix = prefix(scope, item);
    for (Column column : given) {
      var name = new ArrayList<>(prefix);
      name.add(column.name());
      var named = new Expression.ColumnRef(name, false, reference.position());
      meant.add(named);
      Expression.ColumnRef asked = reference.star() ? named : reference;
      sources.note(scope, asked, item, column);
      if (prefix.isEmpty()) {
        noteSide(scope, asked);
      }
    }
  }

  private void noteSide(Scope scope, Expression.ColumnRef column) {
    NotedSources.Use use = sources.use(column);
    String side = use == null ? null : use.entry().item().name();
    Scope.Found found = side == null ? null : scope.itemOrNull(List.of(side));
    if (use != null
        && side != null
        && found != null
        && sources.levelOf(found.owner()) == use.entry().level()
        // Tables of two schemas may share the name.
        && sources.entries(use.entry().level()).stream()
                .filter(each -> side.equals(each.item().name()))
                .count()
            == 1) {
      sides.put(column, side);
      items.put(column, use.entry().item());
    }
  }

  /**
   * Notes that a reference begins with a routine's argument. Its number becomes its qualifier, so
   * that neither a new column nor another name of the routine changes what it means.
   *
   * @param parts how many names at the end are the argument's and its field's
   */
  public void noteArgument(Expression.ColumnRef reference, int number, int parts) {
    List<String> written = reference.names();
    var names = new ArrayList<>(written.subList(written.size() - parts, written.size()));
    names.addFirst("$" + number);
    var named = new Expression.ColumnRef(names, false, reference.position());
    columns.put(reference, new ArrayList<>(List.of(named)));
  }

  /** Notes that a single name means the whole row of an item. */
  void noteWholeRow(Expression.ColumnRef reference, Item item) {
    wholeRows.put(reference, item);
  }

  /** Whether a single name means a whole row. */
  public boolean isWholeRow(Expression.ColumnRef reference) {
    return wholeRows.containsKey(reference);
  }

  /** Whether a single name means the whole row of a relation. */
  public boolean isWholeRow(Expression.ColumnRef reference, Relation relation) {
    Item item = wholeRows.get(reference);
    Relation owner = item == null ? null : item.relation();
    return owner != null && owner.oid() == relation.oid();
  }

  /** Whether a reference names a column of a relation that has no alias there. */
  public boolean isOfUnaliased(Expression.ColumnRef reference, Relation relation) {
    Item item = items.get(reference);
    Relation owner = item == null || item.schema() == null ? null : item.relation();
    return owner != null && owner.oid() == relation.oid();
  }

  /** The shortest name that means an item; none when only its columns have names. */
  private static List<String> prefix(Scope scope, Item item) {
    String name = item.name();
    if (name == null || !item.isNameVisible()) {
      return List.of();
    }
    String schema = item.schema();
    for (List<String> each :
        schema == null ? List.of(List.of(name)) : List.of(List.of(name), List.of(schema, name))) {
      Scope.Found found = scope.itemOrNull(each);
      if (found != null && found.item().equals(item)) {
        return each;
      }
    }
    return List.of();
  }

  @Override
  public TableRef.Relation relation(TableRef.Relation written) {
    Relation relation = relations.get(written);
    SchemaEntry schema = relation == null ? null : analysis.catalog.schema(relation.schemaOid());
    if (relation == null || schema == null) {
      return written;
    }
    TableRef.Alias alias = written.alias();
    int position = written.position();
    if (relation instanceof SystemRelation
        && AvailableExtension.ofBuiltIn(relation.oid()) == null) {
      var name = new QualifiedName(List.of(schema.name(), relation.name()), position);
      if (alias == null && !relation.name().equals(written.name().name())) {
        // Columns are qualified by the name that was written, as for orrery.cluster.
        alias = new TableRef.Alias(written.name().name(), List.of(), position);
      }
      return new TableRef.Relation(name, written.only(), alias, written.sample(), position);
    }
    var stored =
        new StoredRelation(
            relation.oid(),
            relation.columns().stream().map(ColumnEntry::number).toList(),
            alias == null ? schema.name() : null,
            alias == null ? 0 : alias.columns().size());
    var names = new ArrayList<String>(alias == null ? List.of() : alias.columns());
    for (int i = names.size(); i < relation.columns().size(); i++) {
      names.add(relation.columns().get(i).name());
    }
    return new TableRef.Relation(
        stored.name(position),
        written.only(),
        new TableRef.Alias(alias == null ? relation.name() : alias.name(), names, position),
        written.sample(),
        position);
  }

  @Override
  public Write inWith(Statement written) {
    throw OrreryException.notSupported("views must not contain data-modifying statements in WITH");
  }

  /** With its type, so that it means the same in any session. */
  @Override
  public Expression literal(Expression.StringLiteral written) {
    if (types.takenWithModifier(written) instanceof NotedTypes.Modified(SqlType of, int typmod)) {
      // A cast could cut it short. How an array's intervals are read depends on the conversion.
      return of.element() == BuiltinTypes.INTERVAL
          ? written
          : new StoredConstants(analysis)
              .fixed(written, of, of == BuiltinTypes.INTERVAL ? typmod : -1);
    }
    SqlType type = types.taken(written);
    return type == null ? written : new StoredConstants(analysis).cast(written, type);
  }

  @Override
  public Expression expression(Expression written) {
    SqlType wanted = types.usersCast(written);
    if (wanted != null && converted.add(written)) {
      // Written out, the conversion shows that the text needs the user's cast.
      return new StoredConstants(analysis).cast(written, wanted);
    }
    if (columnCalls.containsKey(written) || calledFields.containsKey(written)) {
      return asMeant(written);
    }
    if (written instanceof Expression.TypeCast cast
        && cast.operand() instanceof Expression.Row row) {
      castRows.add(row);
    }
    SqlType composite = written instanceof Expression.Row row ? types.converted(row) : null;
    if (composite != null && !castRows.contains(written)) {
      // With its type, the row follows when the type gains or loses a field.
      var row = (Expression.Row) written;
      var copy = new Expression.Row(row.fields(), row.explicit(), row.position());
      castRows.add(copy);
      return new StoredConstants(analysis).cast(copy, composite);
    }
    Expression tests = types.apart(written);
    if (tests != null) {
      return tests;
    }
    List<Expression> untyped =
        switch (written) {
          case Expression.InList in -> in.values();
          case Expression.Row row -> row.fields();
          case Expression.NullTest test -> List.of(test.operand());
          default -> List.of();
        };
    // Such strings are text by default, and PostgreSQL shows them with other types or none.
    for (Expression value : untyped) {
      if (value instanceof Expression.StringLiteral && types.taken(value) == BuiltinTypes.TEXT) {
        types.forget(value);
      }
    }
    if (written instanceof Expression.OperatorCall call && operators.containsKey(call)) {
      return new Expression.OperatorCall(
          name(operators.get(call), call.operator()), call.left(), call.right(), call.position());
    }
    OperatorDef operator = operators.get(written);
    if (operator != null && written instanceof Expression.QuantifiedArray test) {
      return new Expression.QuantifiedArray(
          test.left(), name(operator, test.operator()), test.all(), test.array(), test.position());
    } else if (operator != null && written instanceof Expression.QuantifiedSubquery test) {
      return new Expression.QuantifiedSubquery(
          test.left(), name(operator, test.operator()), test.all(), test.query(), test.position());
    } else if (operator != null && written instanceof Expression.InSubquery in) {
      var test =
          new Expression.QuantifiedSubquery(
              in.operand(), StoredFunction.name(operator), false, in.query(), in.position());
      return in.negated() ? new Expression.Not(test, in.position()) : test;
    }
    return written;
  }

  /** Users' collations are named by OID. */
  @Override
  public List<String> collation(List<String> written) {
    return TextObjects.COLLATIONS.storedName(
        TextObjects.COLLATIONS.require(analysis.catalog, analysis.searchPath(), written));
  }

  /** Users' functions are named by OID, extensions' functions with their schema. */
  @Override
  public List<String> function(Expression.FunctionCall written) {
    FunctionDef function = functions.get(written);
    List<String> stored = function == null ? null : StoredFunction.name(function);
    if (stored != null) {
      return stored;
    }
    SqlType converted = conversions.get(written);
    if (converted != null && OidNames.isNamedByOid(converted)) {
      return List.of(StoredConstants.typeName(converted));
    }
    return function == null || (function.schema().equals("pg_catalog") && !hasShortName(written))
        ? written.name()
        : List.of(function.schema(), function.name());
  }

  /** Whether a call names a built-in function as {@code orrery.x}, which a user may take later. */
  private boolean hasShortName(Expression.FunctionCall written) {
    FunctionDef function = functions.get(written);
    return function != null
        && function.name().equals(ClusterNames.PREFIX + written.name().getLast());
  }

  /** Users' types are named by OID. */
  @Override
  public TypeName type(TypeName written) {
    SqlType type = new TypeResolver(analysis).find(written.names());
    return type == null || !OidNames.isNamedByOid(type)
        ? written
        : new TypeName(
            List.of("pg_catalog", StoredConstants.typeName(type)),
            written.modifiers(),
            written.arrayBounds(),
            written.setOf(),
            written.intervalFields(),
            written.percentType(),
            written.position());
  }

  /** Whether a result may have the name of a type that the stored text does not spell out. */
  private boolean mayBeNamedByType(@Nullable Expression value) {
    return switch (value) {
      case Expression.TypeCast cast -> !type(cast.type()).names().equals(cast.type().names());
      case Expression.FunctionCall call -> conversions.containsKey(call);
      case Expression.Collate collate -> mayBeNamedByType(collate.operand());
      case Expression.Subscript subscript -> mayBeNamedByType(subscript.operand());
      case null, default -> false;
    };
  }

  private @Nullable List<Expression.ColumnRef> noted(Expression expression) {
    return expression instanceof Expression.ColumnRef column ? columns.get(column) : null;
  }

  @Override
  public Expression.ColumnRef column(Expression.ColumnRef written) {
    List<Expression.ColumnRef> meant = written.star() ? null : noted(written);
    return meant == null ? written : meant.getFirst();
  }

  @Override
  public List<TargetItem> targets(TargetItem written) {
    if (written.alias() == null && columnCalls.containsKey(written.expression())) {
      return List.of(
          new TargetItem(written.expression(), ColumnNames.of(written), written.position()));
    }
    boolean isRenamable =
        written.alias() == null
            && written.expression() instanceof Expression.FunctionCall call
            && (StoredFunction.oid(function(call)) != 0 || hasShortName(call));
    Expression bare =
        written.expression() instanceof Expression.Collate collate
            ? collate.operand()
            : written.expression();
    // A string gets a cast, which would give the result the name of a type.
    if (isRenamable
        || (written.alias() == null
            && (bare instanceof Expression.StringLiteral || mayBeNamedByType(bare)))) {
      return List.of(
          new TargetItem(written.expression(), ColumnNames.of(written), written.position()));
    }
    List<Expression> fields = starFields.get(written.expression());
    if (fields != null) {
      return fields.stream().map(each -> new TargetItem(each, null, written.position())).toList();
    }
    Expression.ColumnRef star = stars.get(written.expression());
    if (star != null) {
      return targets(new TargetItem(star, null, written.position()));
    }
    if (written.expression() instanceof Expression.FieldSelection all && all.isStar()) {
      Bound row = types.value(all.operand());
      // Fields that the type gets later are not meant.
      if (row != null
          && (row.type().variety() == SqlType.Variety.COMPOSITE
              || all.operand() instanceof Expression.FunctionCall)) {
        return Composites.expand(analysis, row, all.position()).stream()
            .map(each -> new Expression.FieldSelection(all.operand(), each.name(), all.position()))
            .map(each -> new TargetItem(each, null, written.position()))
            .toList();
      }
    }
    boolean isStar = written.expression() instanceof Expression.ColumnRef column && column.star();
    List<Expression.ColumnRef> meant = isStar ? noted(written.expression()) : null;
    return meant == null || areAmbiguous(meant.stream().map(Expression.ColumnRef::names).toList())
        ? List.of(written)
        : meant.stream().map(each -> new TargetItem(each, null, written.position())).toList();
  }

  /**
   * Whether the columns of a star cannot be told apart by their names. Such a star stays: relations
   * of a stored query show only the columns that they had.
   */
  private static boolean areAmbiguous(List<List<String>> names) {
    Map<String, Long> counts =
        names.stream().collect(Collectors.groupingBy(List::getLast, Collectors.counting()));
    return new HashSet<>(names).size() < names.size()
        || names.stream()
            .anyMatch(name -> name.size() == 1 && counts.getOrDefault(name.getFirst(), 0L) > 1);
  }
}
