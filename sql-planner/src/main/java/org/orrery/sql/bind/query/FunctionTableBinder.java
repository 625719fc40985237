package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.FunctionScanRel;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.DerivedCollation;
import org.orrery.sql.bind.analysis.DomainRules;
import org.orrery.sql.bind.analysis.Inlining;
import org.orrery.sql.bind.analysis.InternalFunction;
import org.orrery.sql.bind.analysis.Namespace;
import org.orrery.sql.bind.analysis.Namespace.Source;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.ResolvedCall;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.analysis.TypeResolver;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.expression.XmlBinder;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.exec.eval.Selections;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.parser.ColumnNames;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.TableElement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TypeName;

/** Binds functions in FROM. */
final class FunctionTableBinder {

  private final Analysis analysis;

  FunctionTableBinder(Analysis analysis) {
    this.analysis = analysis;
  }

  /**
   * A column.
   *
   * @param domainOid the domain of its values, or 0
   * @param isUnchecked whether its domain, or the domains of its parts, are yet to be checked
   * @param isFitted whether its values are yet to be fitted to {@code typmod}
   * @param collation what the function gives it, unless the query defines the column
   */
  private record Column(
      String name,
      SqlType type,
      int typmod,
      int domainOid,
      boolean isUnchecked,
      boolean isFitted,
      @Nullable DerivedCollation collation) {
    Column(String name, SqlType type, int typmod, @Nullable DerivedCollation collation) {
      this(name, type, typmod, 0, false, false, collation);
    }

    /**
     * This column with the domain that its values are known to have, if there is one. One over an
     * array is left out: it would change the type of {@code ARRAY[column]} in stored views.
     */
    Column as(@Nullable SqlType domain) {
      return domain == null || !domain.isConstrained() || type.isArray()
          ? this
          : new Column(name, type, typmod, domain.oid(), false, false, collation);
    }
  }

  Source bind(TableRef.Function written, Scope outer) {
    checkDefinitions(written);
    TableRef.Function item = written.expanded();
    var binder = ExpressionBinder.plain(Scope.inside(analysis, outer), Clause.FROM_FUNCTION);
    var calls = new ArrayList<RexNode>();
    var columns = new ArrayList<Column>();
    TableRef.Alias alias = item.alias();
    boolean isPlain = false;
    boolean isComposite = false;
    SqlType rowType = null;
    ResolvedCall last = null;
    var numbered = new FunctionColumns();
    for (TableRef.TableFunction function : item.functions()) {
      List<TableElement.ColumnDefinition> definitions = definitions(item, function);
      List<SqlType.Attribute> defined = defined(definitions);
      String name = columnName(item, alias, ColumnNames.of(function.call()));
      ResolvedCall resolved = resolved(binder, function.call());
      boolean isExpression = resolved == null;
      if (resolved == null) {
        Bound.Value value = analysis.coercion.value(binder.bind(function.call()));
        resolved = identity(value);
        if (item.functions().size() == 1
            && definitions.isEmpty()
            && value.type() != BuiltinTypes.RECORD
            && !resolved.function().isComposite()) {
          isPlain = true;
          calls.add(value.rex());
          columns.add(scalar(name, value.rex(), value.type(), value.typmod()));
          numbered.add(value.type(), 1);
          continue;
        }
      }
      if (!defined.isEmpty()) {
        checkDefinitions(resolved, definitions.getFirst().position());
        resolved = withRow(resolved, defined);
      }
      FunctionDef definition = resolved.function();
      last = resolved;
      calls.add(analysis.call(definition, resolved.type(), resolved.arguments()));
      if (!definition.isComposite()) {
        requireKnown(resolved.type(), function.position());
        String own = resolved.outputs().isEmpty() ? name : resolved.outputs().getFirst().name();
        columns.add(scalar(own, calls.getLast(), resolved.type().base(), -1).as(resolved.domain()));
      } else {
        isComposite = true;
        rowType = resolved.type() == BuiltinTypes.RECORD ? null : resolved.type();
        columns.addAll(fields(resolved, defined, isExpression));
      }
      numbered.add(resolved.type(), definition.isComposite() ? resolved.outputs().size() : 1);
    }
    if (item.withOrdinality()) {
      columns.add(new Column("ordinality", BuiltinTypes.INT8, -1, null));
      numbered.add(BuiltinTypes.INT8, 1);
    }
    String name = alias == null ? ColumnNames.of(item.functions().getFirst().call()) : alias.name();
    boolean isAlone = item.functions().size() == 1 && !item.withOrdinality();
    RelNode inlined = isAlone && last != null ? inlined(last, columns) : null;
    RelNode rel =
        constrained(inlined == null ? node(item, calls, columns, isPlain) : inlined, columns);
    Namespace.Item named = numbered.item(analysis, written, name, targets(rel, columns, item));
    return new Source(rel, List.of(isAlone ? alone(named, isComposite, rowType) : named));
  }

  /** A call whose row has the fields that a column definition list gives it. */
  private static ResolvedCall withRow(ResolvedCall call, List<SqlType.Attribute> fields) {
    FunctionDef definition = call.function().withRow(call.type(), fields);
    return new ResolvedCall(definition, call.arguments(), call.type(), definition.outputs());
  }

  /** An item of one call, whose whole row has the type of the call's result. */
  private static Namespace.Item alone(
      Namespace.Item item, boolean isComposite, @Nullable SqlType rowType) {
    if (!isComposite) {
      return item.asScalar();
    }
    return rowType == null ? item : item.withRowType(rowType);
  }

  /** The one column of a call that gives no rows of fields. */
  private Column scalar(String name, RexNode call, SqlType type, int typmod) {
    return new Column(name, type, typmod, analysis.collations.of(call));
  }

  private static List<TableElement.ColumnDefinition> definitions(
      TableRef.Function item, TableRef.TableFunction function) {
    if (function.call() instanceof Expression.XmlTable table) {
      return XmlBinder.definitions(table);
    }
    return function.columnDefinitions().isEmpty()
        ? item.columnDefinitions()
        : function.columnDefinitions();
  }

  /** The query of a function in SQL, if its values need no conversion to the columns; else null. */
  private @Nullable RelNode inlined(ResolvedCall call, List<Column> columns) {
    boolean hasDomains = call.type().attributes().stream().anyMatch(this::isOfDomain);
    BoundQuery query =
        hasDomains ? null : Inlining.query(analysis, call.function(), call.arguments());
    if (query == null || query.columns().size() != columns.size()) {
      return null;
    }
    var values = new ArrayList<RexNode>();
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      if (!(query.columns().get(i).value() instanceof Bound.Value value)
          || value.type() != column.type()
          || (column.typmod() >= 0 && value.typmod() != column.typmod())) {
        return null;
      }
      values.add(analysis.rex.makeInputRef(query.rel(), i));
    }
    return Relations.project(query.rel(), values, uniqueNames(columns));
  }

  private boolean isOfDomain(SqlType.Attribute attribute) {
    SqlType declared =
        attribute.declaredOid() == 0 ? null : analysis.catalog.type(attribute.declaredOid());
    return declared != null && declared.isConstrained();
  }

  private static List<String> uniqueNames(List<Column> columns) {
    return SqlValidatorUtil.uniquify(columns.stream().map(Column::name).toList(), true);
  }

  /** An expression as the call of a function that gives its value. */
  private static ResolvedCall identity(Bound.Value value) {
    SqlType type = value.type();
    FunctionDef function =
        InternalFunction.IDENTITY.of(
            List.of(type),
            type,
            (_, arguments, selection, count, result) ->
                Selections.copy(arguments[0], selection, count, result));
    if (type.variety() == SqlType.Variety.COMPOSITE) {
      function = function.withRow(type, type.attributes());
    }
    return new ResolvedCall(function, List.of(value.rex()), type, function.outputs());
  }

  /** The function of an item; null when the item is another expression. */
  private static @Nullable ResolvedCall resolved(ExpressionBinder binder, Expression call) {
    return switch (call) {
      case Expression.FunctionCall function -> {
        ResolvedCall found = binder.calls().inFrom(function);
        // The expression checks the row as a whole, so a NULL row breaks no rule of a field.
        yield found != null && isWholeChecked(found) ? null : found;
      }
      case Expression.XmlTable table -> new XmlBinder(binder).table(table);
      default -> null;
    };
  }

  private static boolean isWholeChecked(ResolvedCall call) {
    return DomainRules.fillsRows(call.function())
        && !call.function().returnsSet()
        && ((call.domain() != null && call.domain().isConstrained())
            || call.type().attributes().stream().anyMatch(SqlType.Attribute::hasDomain));
  }

  private static void requireKnown(SqlType type, int position) {
    if (type == BuiltinTypes.RECORD) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "a column definition list is required for functions returning \"record\"")
          .at(position);
    }
  }

  /**
   * The columns of a call that gives rows; {@code defined} are the columns that the query lists.
   *
   * @param isExpression whether it only passes on a row, which keeps the rules of its domains
   */
  private List<Column> fields(
      ResolvedCall call, List<SqlType.Attribute> defined, boolean isExpression) {
    List<SqlType.Attribute> known = defined.isEmpty() ? call.type().attributes() : defined;
    var columns = new ArrayList<Column>();
    for (OutputColumn output : call.outputs()) {
      SqlType.Attribute attribute = known.isEmpty() ? null : known.get(columns.size());
      int typmod = attribute == null ? -1 : attribute.typmod();
      boolean isUnchecked = !defined.isEmpty() || DomainRules.fillsRows(call.function());
      int domain =
          attribute != null && (isUnchecked || isExpression) && attribute.hasDomain()
              ? attribute.declaredOid()
              : 0;
      var column =
          new Column(
              output.name(),
              output.type(),
              typmod,
              domain,
              isUnchecked && (domain != 0 || output.type().isDefined()),
              !defined.isEmpty() && typmod >= 0,
              analysis.collations.declared(
                  ColumnCollations.ofAttribute(analysis.catalog, call.type(), output.name())));
      // A single row may be NULL, which the domains of its fields may forbid.
      boolean isTyped = defined.isEmpty() && domain == 0 && call.function().returnsSet();
      columns.add(isTyped ? column.as(declared(call, columns.size())) : column);
    }
    return columns;
  }

  /** The type that a column of a call's rows was declared with, if it is known. */
  private @Nullable SqlType declared(ResolvedCall call, int column) {
    if (call.type() != BuiltinTypes.RECORD) {
      return analysis.catalog.type(call.type().attributes().get(column).declaredOid());
    }
    RoutineEntry routine = analysis.catalog.routine(call.function().oid());
    return routine == null ? null : routine.outputs().get(column).type();
  }

  private List<SqlType.Attribute> defined(List<TableElement.ColumnDefinition> definitions) {
    var columns = new ArrayList<SqlType.Attribute>();
    for (TableElement.ColumnDefinition each : definitions) {
      if (columns.stream().anyMatch(column -> column.name().equals(each.name()))) {
        throw OrreryException.of(
            SqlState.DUPLICATE_COLUMN, "column name \"%s\" specified more than once", each.name());
      }
      TypeName name = each.type();
      if (name != null) {
        TypeResolver.TypeReference type = analysis.type(name);
        boolean isDomain = type.type().isConstrained();
        columns.add(
            new SqlType.Attribute(
                columns.size() + 1,
                each.name(),
                type.type().base(),
                isDomain ? type.type().baseTypmod() : type.typmod(),
                isDomain ? type.type().oid() : 0));
      }
    }
    return columns;
  }

  /** Refuses column definitions where the columns are known. */
  private static void checkDefinitions(ResolvedCall call, int position) {
    String flaw;
    if (call.type().variety() == SqlType.Variety.COMPOSITE) {
      flaw = "redundant for a function returning a named composite type";
    } else if (call.type() != BuiltinTypes.RECORD) {
      flaw = "only allowed for functions returning \"record\"";
    } else if (!call.outputs().isEmpty()) {
      flaw = "redundant for a function with OUT parameters";
    } else {
      return;
    }
    throw OrreryException.of(SqlState.SYNTAX_ERROR, "a column definition list is %s", flaw)
        .at(position);
  }

  /** Column definitions behind the whole item belong to its only function. */
  private static void checkDefinitions(TableRef.Function item) {
    if (item.columnDefinitions().isEmpty()) {
      return;
    }
    int position = item.columnDefinitions().getFirst().position();
    if (item.functions().size() == 1
        && !item.functions().getFirst().columnDefinitions().isEmpty()) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "multiple column definition lists are not allowed for the same function")
          .at(position);
    }
    if (item.expanded().functions().size() > 1) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "%s cannot have a column definition list",
              item.rowsFrom()
                  ? "ROWS FROM() with multiple functions"
                  : "UNNEST() with multiple arguments")
          .withHint(
              item.rowsFrom()
                  ? "Put a separate column definition list for each function inside ROWS FROM()."
                  : "Use separate UNNEST() calls inside ROWS FROM(), and attach a column definition"
                      + " list to each one.")
          .at(position);
    }
    if (item.withOrdinality()) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "WITH ORDINALITY cannot be used with a column definition list")
          .withHint("Put the column definition list inside ROWS FROM().")
          .at(position);
    }
  }

  /** The rows with the lengths and the rules of domains that their definitions name. */
  private RelNode constrained(RelNode rel, List<Column> columns) {
    if (columns.stream().allMatch(column -> !column.isUnchecked() && !column.isFitted())) {
      return rel;
    }
    var values = new ArrayList<RexNode>();
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      int declared = column.domainOid() == 0 ? column.type().oid() : column.domainOid();
      SqlType domain = column.isUnchecked() ? analysis.catalog.type(declared) : null;
      var given =
          new Bound.Value(
              analysis.rex.makeInputRef(rel, i),
              column.type(),
              column.isFitted() ? -1 : column.typmod(),
              -1);
      Bound.Value value =
          analysis.coercion.convertOrFail(
              given, column.type(), column.typmod(), CastDef.Context.ASSIGNMENT, -1);
      values.add((domain == null ? value : DomainRules.constrained(analysis, value, domain)).rex());
    }
    return Relations.project(rel, values, rel.getRowType().getFieldNames());
  }

  /** A single function's one column is called like its alias. */
  private static String columnName(
      TableRef.Function item, TableRef.@Nullable Alias alias, String name) {
    return alias != null && item.functions().size() == 1 ? alias.name() : name;
  }

  private RelNode node(
      TableRef.Function item, List<RexNode> calls, List<Column> columns, boolean isPlain) {
    List<RelDataType> types = columns.stream().map(each -> analysis.relType(each.type())).toList();
    List<String> unique = uniqueNames(columns);
    if (isPlain) {
      var expressions = new ArrayList<>(calls);
      if (item.withOrdinality()) {
        expressions.add(analysis.constant(BuiltinTypes.INT8, 1L));
      }
      return Relations.project(Relations.oneRow(analysis), expressions, unique);
    }
    analysis.hasVolatileInFrom |= Each.any(calls, Volatility::isVolatile);
    return new FunctionScanRel(
        analysis.cluster,
        calls,
        item.withOrdinality(),
        Rels.rowType(analysis.types, unique, types));
  }

  private List<Target> targets(RelNode rel, List<Column> columns, TableRef.Function item) {
    var definitions = new ArrayList<>(item.columnDefinitions());
    item.functions().forEach(function -> definitions.addAll(function.columnDefinitions()));

    var targets = new ArrayList<Target>();
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      targets.add(
          Target.of(
                  column.name(),
                  new Bound.Value(
                          analysis.rex.makeInputRef(rel, i), column.type(), column.typmod(), -1)
                      .as(analysis.catalog.type(column.domainOid())))
              .withCollation(collation(definitions, column)));
    }
    return targets;
  }

  /**
   * The collation that a list of column definitions gives a column; else the function's or its
   * domain's.
   */
  private @Nullable DerivedCollation collation(
      List<TableElement.ColumnDefinition> definitions, Column column) {
    for (TableElement.ColumnDefinition each : definitions) {
      if (each.name().equals(column.name()) && each.collation() != null) {
        return analysis.collations.declared(
            ColumnCollations.declared(
                analysis.catalog, analysis.searchPath(), column.type(), each.collation()));
      }
    }
    SqlType domain = column.collation() == null ? analysis.catalog.type(column.domainOid()) : null;
    return domain == null
        ? column.collation()
        : analysis.collations.declared(ColumnCollations.ofType(analysis.catalog, domain));
  }
}
