package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexVisitorImpl;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.RowFields;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.CatalogExpressions;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.DomainRules;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.StoredKey;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.inheritance.PartitionKeys;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.pgcatalog.admin.IdentityValues;
import org.orrery.sql.plan.RowExpressions;
import org.orrery.sql.routine.RoutineFunctions;

/**
 * Binds what the catalog keeps as text about a table: defaults, generated columns, keys of unique
 * indexes and CHECK constraints.
 */
public final class TableExpressionBinder {

  private TableExpressionBinder() {}

  /**
   * A table's expressions.
   *
   * @param rex the builder they were made with
   * @param defaults for each live column its default, of the column's type; null for none
   * @param computed generated columns and stored keys, over the live columns
   * @param checks the conditions, over the live columns
   * @param domainRules what the domains of columns and a partition's bounds ask, over the same
   */
  public record TableRex(
      RexBuilder rex,
      List<@Nullable RexNode> defaults,
      List<Computed> computed,
      List<RexNode> checks,
      List<TableTarget.Check> domainRules) {}

  /** A column of storage that is computed of the others; see {@link TableTarget.Computed}. */
  public record Computed(int column, SqlType type, RexNode value) {

    /** Lowers a bound expression for the executor. */
    public TableTarget.Computed lowered(RexBuilder rex, Catalog catalog) {
      return new TableTarget.Computed(
          column, type, RowExpressions.lower(List.of(value), rex, catalog).getFirst(), false, null);
    }
  }

  /** Binds a table's expressions; errors have no position. */
  public static TableRex bind(TableEntry table, Analysis analysis) {
    var defaults = new ArrayList<@Nullable RexNode>();
    for (ColumnEntry column : table.columns()) {
      defaults.add(defaultOf(analysis, table, column));
    }
    return new TableRex(
        analysis.rex,
        defaults,
        computed(analysis, table),
        checks(analysis, table),
        TreeBinder.rules(analysis, table, _ -> true, false));
  }

  /**
   * Binds new expressions of a table as they are written, so that errors have their places.
   *
   * @param table with its columns
   * @param defaults expressions by column
   * @param checks conditions
   */
  public static void checkWritten(
      TableEntry table,
      Map<String, Expression> defaults,
      Collection<Expression> checks,
      Analysis analysis) {
    for (ColumnEntry column : table.columns()) {
      Expression value = defaults.get(column.name());
      if (value != null && column.isGenerated()) {
        // Only here: a function may be declared otherwise later, and the column stays.
        Bound bound = bindGenerated(analysis, table, value);
        if (isMutable(analysis, table, value, analysis.coercion.value(bound).rex())) {
          throw OrreryException.of(
              SqlState.INVALID_OBJECT_DEFINITION, "generation expression is not immutable");
        }
        generated(analysis, table, column, value);
      } else if (value != null) {
        convertDefault(analysis, column, CatalogExpressions.bindDefault(analysis, value));
      }
    }
    for (Expression check : checks) {
      Scope scope = RelationBinder.scopeOf(analysis, table);
      convertCheck(analysis, ExpressionBinder.plain(scope, Clause.CHECK).bind(check));
    }
  }

  /** The default of one column for the executor; null for none. */
  public static @Nullable Expr loweredDefault(
      TableEntry table, ColumnEntry column, Analysis analysis) {
    RexNode value = defaultOf(analysis, table, column);
    return value == null
        ? null
        : RowExpressions.lower(List.of(value), analysis.rex, analysis.catalog).getFirst();
  }

  private static @Nullable RexNode defaultOf(
      Analysis analysis, TableEntry table, ColumnEntry column) {
    SequenceEntry identity = analysis.catalog.identity(table.oid(), column.number());
    if (identity != null) {
      return convertDefault(analysis, column, nextOf(analysis, identity));
    }
    String sql = DomainRules.defaultOf(analysis.catalog, column);
    return sql == null || column.isGenerated()
        ? null
        : CatalogExpressions.ofCatalog(
            analysis,
            () -> convertDefault(analysis, column, CatalogExpressions.bindDefault(analysis, sql)));
  }

  /**
   * Whether an expression over a table's row may give another value next time. As in PostgreSQL, a
   * short SQL function counts by its body if it is not declared IMMUTABLE.
   *
   * @param bound the expression with its calls as they are written, converted to its type
   */
  public static boolean isMutable(
      Analysis analysis, TableEntry table, Expression written, RexNode bound) {
    if (!Volatility.isMutable(bound)) {
      return false;
    }
    Scope scope = RelationBinder.scopeOf(analysis, table);
    Bound inlined = ExpressionBinder.plain(scope, Clause.WHERE).bind(written);
    Bound.Value converted =
        analysis.coercion.tryConvert(
            inlined, PgRelType.typeOf(bound.getType()), -1, Context.ASSIGNMENT);
    return converted == null || Volatility.isMutable(converted.rex());
  }

  /** What storage's columns hold beside what is written, in their order. */
  public static List<Computed> computed(Analysis analysis, TableEntry table) {
    var computed = new ArrayList<Computed>();
    for (int i = 0; i < table.columns().size(); i++) {
      ColumnEntry column = table.columns().get(i);
      String sql = column.defaultSql();
      if (column.isGenerated() && sql != null) {
        RexNode value =
            CatalogExpressions.ofCatalog(
                analysis, () -> generated(analysis, table, column, ExpressionSql.parse(sql)));
        computed.add(new Computed(i, column.type(), value));
      }
    }
    int position = table.columns().size();
    for (StoredKey key : StoredKey.of(table, analysis.catalog.indexes(table.oid()))) {
      Scope scope = RelationBinder.scopeOf(analysis, table);
      RexNode value =
          analysis.coercion.implicit(
              CatalogExpressions.bind(scope, Clause.INDEX, key.sql()), key.type());
      computed.add(new Computed(position++, key.type(), value));
    }
    if (table.hasWriters()) {
      computed.add(new Computed(position, BuiltinTypes.XID, XminColumn.current(analysis)));
    }
    return computed;
  }

  /** Computes the keys of indexes that storage does not keep, if a row may make them fail. */
  public static List<TableTarget.Check> trials(Analysis analysis, TableEntry table) {
    var trials = new ArrayList<TableTarget.Check>();
    for (IndexEntry index : analysis.catalog.indexes(table.oid())) {
      String sql = index.trialSql();
      if (sql != null) {
        Scope scope = RelationBinder.scopeOf(analysis, table);
        RexNode trial = convertCheck(analysis, CatalogExpressions.bind(scope, Clause.INDEX, sql));
        if (!Failures.isTotal(trial)) {
          trials.add(
              new TableTarget.Check(
                  index.name(),
                  RowExpressions.lower(List.of(trial), analysis.rex, analysis.catalog).getFirst()));
        }
      }
    }
    return trials;
  }

  /** The expressions of dimensions and of indexes whose values storage keeps. */
  static List<KeptExpression> kept(Analysis analysis, TableEntry table) {
    List<IndexEntry> indexes = analysis.catalog.indexes(table.oid());
    var kept = new ArrayList<KeptExpression>();
    int position = table.columns().size();
    for (StoredKey stored : StoredKey.of(table, indexes)) {
      boolean isOfDimension =
          position - table.columns().size() < StoredKey.ofDimensions(table).size();
      if (isOfDimension || isForLookups(indexes, stored.number())) {
        Expr asStored = keyOf(analysis, table, stored, Clause.INDEX);
        kept.add(new KeptExpression(position, stored.type(), asStored));
        // A query has the bodies of short functions in the place of their calls.
        Expr asAsked =
            Exprs.has(asStored, TableExpressionBinder::mayBeReplaced)
                ? keyOf(analysis, table, stored, Clause.WHERE)
                : asStored;
        if (!asAsked.equals(asStored)) {
          kept.add(new KeptExpression(position, stored.type(), asAsked));
        }
      }
      position++;
    }
    return kept;
  }

  /** The expressions by which the tables above a partition are divided, as a query has them. */
  static List<KeptExpression> partitionKeys(Analysis analysis, TableEntry table) {
    var keys = new ArrayList<KeptExpression>();
    for (PartitionKeys.Level level : PartitionKeys.levels(analysis.catalog, table)) {
      if (level.column() < 0) {
        String sql = level.part().sql();
        var key = new StoredKey(0, sql, level.part().type(), sql);
        keys.add(
            new KeptExpression(
                level.column(), key.type(), keyOf(analysis, table, key, Clause.WHERE)));
      }
    }
    return keys;
  }

  private static boolean mayBeReplaced(Expr node) {
    return node instanceof Expr.Call call && RoutineFunctions.routineOf(call.function()) != null;
  }

  /** The expression of an index's key, whatever storage keeps of it. */
  public static Expr indexKey(Analysis analysis, TableEntry table, IndexEntry.Key key) {
    String sql = Objects.requireNonNull(key.expressionSql());
    var plain = new StoredKey(key.storedAs(), sql, Objects.requireNonNull(key.type()), sql);
    return keyOf(analysis, table, plain, Clause.INDEX);
  }

  private static Expr keyOf(Analysis analysis, TableEntry table, StoredKey key, Clause clause) {
    Scope scope = RelationBinder.scopeOf(analysis, table);
    // Reading what storage has computed calls no function.
    RexNode value =
        analysis.accesses.quietly(
            () ->
                analysis.coercion.implicit(
                    CatalogExpressions.bind(scope, clause, key.sql()), key.type()));
    RexNode plain = value.accept(new RowFields(analysis.rex));
    return RowExpressions.lower(List.of(plain), analysis.rex, analysis.catalog).getFirst();
  }

  /**
   * Whether a column keeps a key or the condition of an index; a plain column of a partial one
   * needs no such help.
   */
  private static boolean isForLookups(List<IndexEntry> indexes, int storedAs) {
    return Each.any(indexes, index -> index.conditionStoredAs() == storedAs)
        || Each.any(indexes, index -> Each.any(index.keys(), key -> key.orderedAs() == storedAs))
        || indexes.stream()
            .flatMap(
                index ->
                    index.keys().stream()
                        .filter(key -> index.predicateSql() == null || key.column() == 0))
            .anyMatch(key -> key.storedAs() == storedAs);
  }

  private static Bound bindGenerated(Analysis analysis, TableEntry table, Expression expression) {
    Scope scope = RelationBinder.scopeOf(analysis, table);
    return ExpressionBinder.plain(scope, Clause.GENERATED).bind(expression);
  }

  private static RexNode generated(
      Analysis analysis, TableEntry table, ColumnEntry column, Expression expression) {
    RexNode value = convertDefault(analysis, column, bindGenerated(analysis, table, expression));
    value.accept(
        new RexVisitorImpl<Void>(true) {
          @Override
          public @Nullable Void visitInputRef(RexInputRef input) {
            ColumnEntry read = table.columns().get(input.getIndex());
            if (read.isGenerated()) {
              throw OrreryException.of(
                      SqlState.INVALID_OBJECT_DEFINITION,
                      "cannot use generated column \"%s\" in column generation expression",
                      read.name())
                  .withDetail("A generated column cannot reference another generated column.")
                  .at(expression.position());
            }
            return null;
          }
        });
    return value;
  }

  private static RexNode convertDefault(Analysis analysis, ColumnEntry column, Bound value) {
    // A literal that does not fit the modifier fails only where the default is used. An interval's
    // modifier says how to read the literal.
    Bound typed =
        value instanceof Bound.Literal
                && column.typmod() >= 0
                && column.type() != BuiltinTypes.INTERVAL
            ? analysis.coercion.tryConvert(value, column.type(), -1, Context.ASSIGNMENT)
            : value;
    Bound.Value converted =
        typed == null
            ? null
            : analysis.coercion.tryConvert(
                typed, column.type(), column.typmod(), Context.ASSIGNMENT);
    if (converted == null) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "column \"%s\" is of type %s but default expression is of type %s",
              column.name(),
              TypeNames.format(column.type(), -1),
              TypeNames.format(value.type(), -1))
          .withHint("You will need to rewrite or cast the expression.");
    }
    return converted.rex();
  }

  /** The conditions of a table's CHECK constraints over its live columns. */
  private static List<RexNode> checks(Analysis analysis, TableEntry table) {
    var checks = new ArrayList<RexNode>();
    for (TableEntry.CheckEntry check : table.checks()) {
      Scope scope = RelationBinder.scopeOf(analysis, table);
      checks.add(
          OrreryException.withoutPosition(
              () ->
                  convertCheck(
                      analysis,
                      CatalogExpressions.bind(scope, Clause.CHECK, check.conditionSql()))));
    }
    return checks;
  }

  private static RexNode convertCheck(Analysis analysis, Bound condition) {
    Bound.Value converted =
        analysis.coercion.tryConvert(condition, BuiltinTypes.BOOL, -1, Context.ASSIGNMENT);
    if (converted == null) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "argument of CHECK must be type boolean, not type %s",
              TypeNames.format(condition.type(), -1))
          .at(condition.position());
    }
    return converted.rex();
  }

  /** The next value of an identity column. */
  public static Bound nextOf(Analysis analysis, SequenceEntry sequence) {
    RexNode oid = analysis.constant(BuiltinTypes.REGCLASS, Integer.toUnsignedLong(sequence.oid()));
    RexNode next = analysis.call(IdentityValues.NEXT, BuiltinTypes.INT8, List.of(oid));
    return new Bound.Value(next, BuiltinTypes.INT8, -1, OrreryException.NO_POSITION);
  }
}
