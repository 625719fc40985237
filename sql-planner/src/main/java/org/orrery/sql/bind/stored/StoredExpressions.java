package org.orrery.sql.bind.stored;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.CatalogExpressions;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Polymorphism;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.StoredConstants;
import org.orrery.sql.bind.analysis.StoredNames;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.query.TableExpressionBinder;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.NamesInQuery;
import org.orrery.sql.pgcatalog.text.ColumnReferences;
import org.orrery.sql.plan.RowExpressions;
import org.orrery.sql.session.StatementPlanner.IndexExpression;
import org.orrery.sql.session.StatementPlanner.WrittenExpressions;

/**
 * Writes out the conversions in expressions that the catalog keeps as text, as PostgreSQL shows
 * them: {@code a > 'x'} becomes {@code a > 'x'::text}.
 */
public final class StoredExpressions {

  /** Where a whole row is kept as {@code t.*}. */
  private static final Set<Clause> WITH_STARS =
      Set.of(Clause.CHECK, Clause.INDEX, Clause.INDEX_PREDICATE);

  private final ExpressionBinder binder;

  private StoredExpressions(ExpressionBinder binder) {
    this.binder = binder;
  }

  /**
   * Binds an expression and gives its text.
   *
   * @param type what a literal is taken for; any other conversion of the whole is implied
   */
  private String text(Expression written, @Nullable SqlType type) {
    return text(written, type, false);
  }

  /** An expression over one row as the catalog keeps it. */
  public static String ofRow(ExpressionBinder binder, Expression written) {
    return new StoredExpressions(binder).text(written, null);
  }

  /** A condition over several rows as the catalog keeps it: its columns keep their qualifiers. */
  public static String ofRows(ExpressionBinder binder, Expression written) {
    return new StoredExpressions(binder).text(written, BuiltinTypes.BOOL, true);
  }

  private String text(Expression written, @Nullable SqlType type, boolean isQualified) {
    Analysis analysis = binder.analysis;
    StoredNames around = analysis.storedNames;
    var names = new StoredNames(analysis);
    analysis.storedNames = names;
    try {
      Bound _ = binder.bind(written);
      var explicit = new ExplicitExpressions(analysis, names, new StoredConstants(analysis));
      if (analysis.searchPath().isOfCatalog()) {
        explicit.keepShapes();
      }
      return Deparser.expression(
          explicit.constantAs(written, type), ofTable(names, explicit, isQualified));
    } finally {
      analysis.storedNames = around;
    }
  }

  /**
   * A table whose expressions are valid, with their conversions written out.
   *
   * @param written expressions of a statement, whose names the session's search path leads to; what
   *     else the table has is of the catalog
   */
  public static TableEntry typed(TableEntry table, WrittenExpressions written, Analysis analysis) {
    var defaults =
        new StoredExpressions(ExpressionBinder.plain(Scope.inside(analysis, null), Clause.DEFAULT));
    Scope scope = RelationBinder.scopeOf(analysis, table);
    var generated = new StoredExpressions(ExpressionBinder.plain(scope, Clause.GENERATED));
    var columns = new ArrayList<ColumnEntry>();
    for (ColumnEntry column : table.columns()) {
      StoredExpressions own = column.isGenerated() ? generated : defaults;
      boolean isWritten = written.defaults().containsKey(column.name());
      columns.add(own.named(isWritten, () -> column.withDefault(own.ofDefault(column))));
    }
    var conditions = new StoredExpressions(ExpressionBinder.plain(scope, Clause.CHECK));
    var checks = new ArrayList<TableEntry.CheckEntry>();
    for (TableEntry.CheckEntry check : table.checks()) {
      boolean isWritten = written.checks().containsKey(check.name());
      if (isWritten) {
        refuseSystemColumns(table, check);
      }
      checks.add(
          conditions.named(
              isWritten, () -> check.withCondition(conditions.ofCheck(check.conditionSql()))));
    }
    return table.with(columns, table.lastColumnNumber(), checks);
  }

  private static void refuseSystemColumns(TableEntry table, TableEntry.CheckEntry check) {
    for (String name : systemColumns(table, check.conditionSql())) {
      if (!name.equals("tableoid")) {
        throw ExpressionBinder.systemColumnInCheck(name);
      }
    }
  }

  /**
   * Binds an expression whose names are as a statement wrote them, or as the catalog keeps them.
   */
  private <T> T named(boolean isWritten, Supplier<T> binding) {
    return isWritten
        ? OrreryException.withoutPosition(binding)
        : CatalogExpressions.ofCatalog(binder.analysis, binding);
  }

  private String ofCheck(String sql) {
    return text(ExpressionSql.parse(sql), BuiltinTypes.BOOL);
  }

  /**
   * An expression or, where {@code isPredicate}, the condition of an index as the catalog keeps it.
   *
   * @throws OrreryException when it is not valid, at its place
   */
  public static IndexExpression ofIndex(
      TableEntry table, Expression written, boolean isPredicate, Analysis analysis) {
    Scope scope = RelationBinder.scopeOf(analysis, table);
    Clause clause = isPredicate ? Clause.INDEX_PREDICATE : Clause.INDEX;
    ExpressionBinder binder = ExpressionBinder.plain(scope, clause);
    var stored = new StoredExpressions(binder);
    Bound bound = binder.bind(written);
    RexNode value =
        isPredicate
            ? analysis.coercion.condition(bound, "WHERE")
            : analysis.coercion.value(bound).rex();
    if (TableExpressionBinder.isMutable(analysis, table, written, value)) {
      throw OrreryException.of(
          SqlState.INVALID_OBJECT_DEFINITION,
          "functions in index %s must be marked IMMUTABLE",
          isPredicate ? "predicate" : "expression");
    }
    Expression key =
        written instanceof Expression.ColumnRef row
                && row.names().equals(List.of(table.name()))
                && table.column(table.name()) == null
            ? new Expression.ColumnRef(row.names(), true, row.position())
            : written;
    String sql = stored.text(key, isPredicate ? BuiltinTypes.BOOL : null);
    // Earlier versions took such indexes, and their tables can still be altered.
    if (!analysis.searchPath().isOfCatalog() && !systemColumns(table, sql).isEmpty()) {
      throw OrreryException.notSupported("index creation on system columns is not supported");
    }
    return new IndexExpression(sql, PgRelType.typeOf(value.getType()));
  }

  /** An expression of CREATE STATISTICS as the catalog keeps it. It need not be immutable. */
  public static String ofStatistics(TableEntry table, Expression written, Analysis analysis) {
    Scope scope = RelationBinder.scopeOf(analysis, table);
    String sql = ofRow(ExpressionBinder.plain(scope, Clause.STATISTICS), written);
    if (!systemColumns(table, sql).isEmpty()) {
      throw OrreryException.notSupported("statistics creation on system columns is not supported");
    }
    return sql;
  }

  /** The system columns that a stored expression reads. */
  private static List<String> systemColumns(TableEntry table, String sql) {
    return ColumnReferences.of(sql).stream()
        .filter(name -> Scope.SYSTEM_COLUMNS.contains(name) && table.column(name) == null)
        .sorted()
        .toList();
  }

  /**
   * An expression that a table is partitioned by, as the catalog keeps it.
   *
   * @throws OrreryException when it is not valid
   */
  public static IndexExpression ofPartitionKey(
      TableEntry table, Expression written, int position, Analysis analysis) {
    ExpressionBinder binder =
        ExpressionBinder.plain(RelationBinder.scopeOf(analysis, table), Clause.PARTITION_KEY);
    var stored = new StoredExpressions(binder);
    RexNode value =
        OrreryException.withoutPosition(() -> analysis.coercion.value(binder.bind(written)).rex());
    for (int column : RelOptUtil.InputFinder.bits(value)) {
      ColumnEntry read = table.columns().get(column);
      if (read.isGenerated()) {
        throw invalidKey("cannot use generated column in partition key")
            .withDetail("Column \"" + read.name() + "\" is a generated column.")
            .at(position);
      }
    }
    if (TableExpressionBinder.isMutable(analysis, table, written, value)) {
      throw invalidKey("functions in partition key expression must be marked IMMUTABLE");
    }
    // A row of a named type loses a column with the field that held it; its dump must restore.
    if (RelOptUtil.InputFinder.bits(value).isEmpty()
        && !Operands.anyMatch(
            written,
            part ->
                part instanceof Expression.TypeCast cast
                    && cast.operand() instanceof Expression.Row)) {
      throw invalidKey("cannot use constant expression as partition key");
    }
    return new IndexExpression(stored.text(written, null), PgRelType.typeOf(value.getType()));
  }

  /**
   * A value of a partition's bound, converted to the key's type.
   *
   * @param key stands for the part of the key
   */
  public static Expr ofPartitionBound(ColumnEntry key, Expression written, Analysis analysis) {
    ColumnReferences.visit(
        written,
        column -> {
          throw OrreryException.notSupported(
                  "cannot use column reference in partition bound expression")
              .at(column.position());
        });
    Bound bound =
        ExpressionBinder.plain(Scope.inside(analysis, null), Clause.PARTITION_BOUND).bind(written);
    SqlType type = Objects.requireNonNullElse(analysis.catalog.type(key.declaredOid()), key.type());
    Bound.Value value =
        analysis.coercion.tryConvert(bound, type, key.typmod(), CastDef.Context.ASSIGNMENT);
    if (value == null) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "specified value cannot be cast to type %s for column \"%s\"",
              TypeNames.format(type, -1),
              key.name())
          .at(written.position());
    }
    return RowExpressions.lower(List.of(value.rex()), analysis.rex, analysis.catalog).getFirst();
  }

  /** Refuses what may not be the condition of a policy. */
  public static void checkPolicy(TableEntry table, Expression written, Analysis analysis) {
    var _ =
        ExpressionBinder.plain(RelationBinder.scopeOf(analysis, table), Clause.POLICY)
            .condition(written, "POLICY");
  }

  /** Refuses what may not be an argument of EXECUTE. */
  public static void checkArgument(Expression written, Analysis analysis) {
    var _ =
        ExpressionBinder.plain(Scope.inside(analysis, null), Clause.EXECUTE_PARAMETER)
            .bind(written);
  }

  /** The type of USING in ALTER COLUMN … TYPE; unknown for a literal without a type. */
  public static SqlType typeOfTransform(TableEntry table, Expression written, Analysis analysis) {
    return ExpressionBinder.plain(RelationBinder.scopeOf(analysis, table), Clause.TRANSFORM)
        .bind(written)
        .type();
  }

  private static OrreryException invalidKey(String message) {
    return OrreryException.of(SqlState.INVALID_OBJECT_DEFINITION, "%s", message);
  }

  /**
   * The default of a routine's parameter as the catalog keeps it.
   *
   * @throws OrreryException when it is not valid, at its place
   */
  public static String ofParameter(Expression written, SqlType type, Analysis analysis) {
    ExpressionBinder binder =
        ExpressionBinder.plain(Scope.inside(analysis, null), Clause.PARAMETER_DEFAULT);
    var stored = new StoredExpressions(binder);
    Bound bound = binder.bind(written);
    if (!Polymorphism.isPolymorphic(type)) {
      RexNode _ = analysis.coercion.required(bound, type, "DEFAULT");
    } else if (bound.type() != BuiltinTypes.UNKNOWN
        // Earlier versions took any default, and their routines work when all arguments are given.
        && !analysis.isOfCatalogOrDump()
        && !Polymorphism.isConsistent(analysis.coercion, List.of(bound.type()), List.of(type))) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "argument of DEFAULT must be type %s, not type %s",
              type.name(),
              TypeNames.format(bound.type(), -1))
          .at(bound.position());
    }
    return stored.text(written, type.base());
  }

  private @Nullable String ofDefault(ColumnEntry column) {
    String sql = column.defaultSql();
    if (sql == null) {
      return null;
    }
    Expression value = ExpressionSql.parse(sql);
    if (value instanceof Expression.StringLiteral && column.type() == BuiltinTypes.INTERVAL) {
      // The column's fields say what a bare number means: '2' is two hours for INTERVAL HOUR.
      value = ExpressionSql.parse(sql + "::" + TypeNames.format(column.type(), column.typmod()));
    }
    if (!isNull(value)) {
      return text(value, column.type());
    }
    Bound _ = binder.bind(value);
    // PostgreSQL keeps NULL only where a modifier is applied to it.
    boolean isKept =
        column.domainOid() != 0 || (column.typmod() >= 0 && column.type() != BuiltinTypes.INTERVAL);
    return isKept ? text(new Expression.NullLiteral(-1), column.type()) : null;
  }

  private static boolean isNull(Expression value) {
    return value instanceof Expression.NullLiteral
        || (value instanceof Expression.TypeCast cast && isNull(cast.operand()));
  }

  /**
   * The names for an expression of a table. Columns stand alone, since the table may be renamed.
   */
  private NamesInQuery ofTable(
      StoredNames names, ExplicitExpressions explicit, boolean isQualified) {
    // What the catalog has already keeps its text, by which inherited checks are compared.
    boolean isKept = binder.analysis.searchPath().isOfCatalog();
    return new NamesInQuery() {
      @Override
      public List<String> collation(List<String> written) {
        return names.collation(written);
      }

      @Override
      public List<Expression> fields(List<Expression> written) {
        return isKept ? written : names.fields(written);
      }

      @Override
      public Expression expression(Expression written) {
        return explicit.of(names.asMeant(isKept ? written : names.asColumn(written)));
      }

      @Override
      public Expression.ColumnRef column(Expression.ColumnRef written) {
        if (isQualified) {
          // A name without a qualifier is a whole row there. In a list, a star would be expanded.
          return written.names().size() == 1 && !names.sources.isListed(written)
              ? new Expression.ColumnRef(written.names(), true, written.position())
              : written;
        }
        if (WITH_STARS.contains(binder.clause) && written.names().size() == 1) {
          return names.starred(written);
        }
        return written.star() || written.names().size() == 1
            ? written
            : new Expression.ColumnRef(
                List.of(written.names().getLast()), false, written.position());
      }
    };
  }
}
