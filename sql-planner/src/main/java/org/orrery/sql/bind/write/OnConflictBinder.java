package org.orrery.sql.bind.write;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.ConflictRule;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.CatalogExpressions;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.InternalFunction;
import org.orrery.sql.bind.analysis.Namespace;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.query.XminColumn;
import org.orrery.sql.bind.stored.StoredExpressions;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.RowExclusion;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.IndexElement;
import org.orrery.sql.parser.ast.InsertStatement.ConflictTarget;
import org.orrery.sql.parser.ast.InsertStatement.OnConflict;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.privilege.Privilege;
import org.orrery.storage.api.schema.UniqueKey;

/**
 * Binds ON CONFLICT: finds the unique indexes that decide, and binds DO UPDATE over the row that is
 * there and {@code excluded}, the row that cannot be inserted.
 */
final class OnConflictBinder {

  private static final String EXCLUDED = "excluded";
  private static final String BTREE = "btree";
  private static final OperatorClasses CLASSES = new OperatorClasses();

  private static final FunctionDef CONFIRMS =
      InternalFunction.CONFIRMS_INDEX.of(
          List.of(BuiltinTypes.BOOL),
          BuiltinTypes.BOOL,
          Kernels.test(
              (_, a, row) -> {
                if (a[0].isNull(row) || Kernels.longAt(a, 0, row) == 0) {
                  throw noIndex();
                }
                return true;
              }));

  private final Analysis analysis;
  private final WriteTarget target;
  private final String name;
  private final Scope outer;
  private final List<UniqueKey> keys;
  private Set<CorrelationId> correlations = Set.of();

  /** What the parameters must meet for the partial index that decides; null for nothing. */
  private @Nullable RexNode assumed;

  /**
   * A binder for an INSERT into {@code target}, which is called {@code name} in it.
   *
   * @param outer has the common tables of the statement
   */
  OnConflictBinder(Analysis analysis, WriteTarget target, String name, Scope outer) {
    this.outer = outer;
    this.analysis = analysis;
    this.target = target;
    this.name = name;
    this.keys = analysis.catalog.storageSchema(target.table()).uniqueKeys();
  }

  /** Binds the clause to the action for a conflict. */
  ConflictRule bind(OnConflict conflict) {
    ConflictTarget written = conflict.target();
    if (written == null && conflict.update()) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "ON CONFLICT DO UPDATE requires inference specification or constraint name")
          .withHint("For example, ON CONFLICT (column_name).")
          .at(conflict.position());
    }
    List<Integer> exclusions = exclusions(written);
    List<UniqueKey> arbiters =
        written == null ? keys : exclusions.isEmpty() ? arbiters(written) : List.of();
    List<Integer> deciding = Each.mapped(arbiters, UniqueKey::indexOid);
    target.onConflict(written == null ? null : deciding);
    if (!conflict.update()) {
      return new ConflictRule(arbiters, List.of(), null, exclusions);
    }
    if (!exclusions.isEmpty()) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "ON CONFLICT DO UPDATE not supported with exclusion constraints");
    }
    Scope scope = Scope.inside(analysis, outer);
    RelDataType rowType = setBothRows(scope);
    var assignments = new Assignments(analysis, target, scope, rowType.getFieldCount());
    var row = new ArrayList<>(assignments.bind(conflict.assignments(), rowType));
    row.addAll(assignments.shared());
    Expression where = conflict.where();
    RexNode condition =
        where == null
            ? null
            : ExpressionBinder.plain(scope, Clause.WHERE).condition(where, "WHERE");
    correlations = scope.takeCorrelations();
    return new ConflictRule(arbiters, row, condition, List.of());
  }

  /** What the subqueries of what was bound call its rows. */
  Set<CorrelationId> correlations() {
    return correlations;
  }

  /** A scope around RETURNING's, whose names it must not use but which its errors know. */
  Scope aroundReturning(OnConflict conflict) {
    if (!conflict.update()) {
      return outer;
    }
    Scope scope = Scope.inside(analysis, null);
    RelDataType rowType = setBothRows(scope);
    return Scope.inside(analysis, outer).beside(scope.items(), rowType, false);
  }

  /** Names of the row that is there, then of the one that cannot be inserted. */
  private RelDataType setBothRows(Scope scope) {
    var relations = new RelationBinder(analysis);
    TableEntry table = target.table();
    RelNode rows = relations.scan(table, false);
    var names = new ArrayList<String>();
    var types = new ArrayList<RelDataType>();
    for (String prefix : List.of("", EXCLUDED + ".")) {
      for (RelDataTypeField field : rows.getRowType().getFieldList()) {
        names.add(prefix + field.getName());
        types.add(field.getType());
      }
    }
    // The subqueries in a view's columns must be bound to the second row; they cannot be shifted.
    RelNode both =
        LogicalValues.createEmpty(rows.getCluster(), Rels.rowType(analysis.types, names, types));
    Namespace.Item moved =
        target.item(both, name, null, item -> item.shifted(target.columns().size()));
    // The row is in no table, so it has the target's row type and no system columns.
    int rowTypeOid = RowTypes.oid(Objects.requireNonNull(moved.relation()));
    var excluded =
        new Namespace.Item(EXCLUDED, null, null, moved.columns(), true, true)
            .withRowType(Objects.requireNonNull(analysis.catalog.type(rowTypeOid)));
    names.addAll(List.of(Rels.CHUNK_COLUMN, Rels.ROW_COLUMN, "$table"));
    Stream.of(BuiltinTypes.INT8, BuiltinTypes.INT8, BuiltinTypes.OID)
        .forEach(type -> types.add(analysis.relType(type)));
    RelDataType rowType = Rels.rowType(analysis.types, names, types);
    scope.setItems(
        List.of(target.item(rows, name, null, item -> withPlace(item, rowType)), excluded),
        rowType);
    return rowType;
  }

  /** The row that is there with its system columns, which follow both rows. */
  private Namespace.Item withPlace(Namespace.Item present, RelDataType rowType) {
    if (target.isWrittenByTriggers()) {
      return present;
    }
    int behind = 2 * target.columns().size();
    RexNode chunk = RexInputRef.of(behind + Modify.CHUNK_AT, rowType);
    RexNode row = RexInputRef.of(behind + Modify.ROW_AT, rowType);
    TableEntry table = target.table();
    if (TableTree.isPartitioned(analysis.catalog, table)) {
      return present.withNames(RexInputRef.of(behind + Modify.TABLE_AT, rowType), row);
    }
    return present
        .withNames(table.hypertable() == null ? null : chunk, row)
        .withWriter(table.hasWriters() ? XminColumn.of(analysis, chunk, row) : null);
  }

  private List<UniqueKey> arbiters(ConflictTarget written) {
    String constraint = written.constraint();
    return constraint == null ? inferred(written) : List.of(keyOf(constraint));
  }

  /** OIDs of the indexes of the exclusion constraints that decide. */
  private List<Integer> exclusions(@Nullable ConflictTarget written) {
    var found = new ArrayList<Integer>();
    for (IndexEntry index : analysis.catalog.indexes(target.table().oid())) {
      if (index.exclusion() != null
          && (written == null || index.name().equals(written.constraint()))) {
        requireEnforced(index);
        if (written != null) {
          // An expression counts as the whole row.
          reads(
              index.columns().contains(0)
                  ? target.columns().stream().map(ColumnEntry::number).toList()
                  : index.columns());
        }
        found.add(index.oid());
      }
    }
    return found;
  }

  /** Refuses to look for conflicts by a constraint whose check may wait. */
  private void requireEnforced(IndexEntry index) {
    RowExclusion.requireImmediate(analysis.catalog, target.table(), index);
  }

  /** A statement that asks whether a key exists reads the key's columns. */
  private void reads(Collection<Integer> columns) {
    columns.forEach(
        column -> analysis.accesses.needs(target.relation().oid(), column, Privilege.SELECT));
    target.readsKeys();
  }

  private UniqueKey keyOf(String constraint) {
    TableEntry table = target.table();
    for (IndexEntry index : analysis.catalog.indexes(table.oid())) {
      if (index.constraintOid() != 0 && index.name().equals(constraint)) {
        requireEnforced(index);
        reads(index.columns());
        for (UniqueKey key : keys) {
          if (key.indexOid() == index.oid()) {
            return key;
          }
        }
      }
    }
    if (table.checks().stream().anyMatch(check -> check.name().equals(constraint))) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "constraint in ON CONFLICT clause has no associated index");
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_OBJECT,
        "constraint \"%s\" for table \"%s\" does not exist",
        constraint,
        table.name());
  }

  /**
   * An element of the conflict target.
   *
   * @param column its attribute number; 0 for an expression
   * @param value the expression over a row of the table; null for a column
   */
  private record Element(int column, @Nullable RexNode value, IndexElement written) {}

  /** The unique indexes of exactly the columns and expressions written, in any order. */
  private List<UniqueKey> inferred(ConflictTarget written) {
    RelNode all = new RelationBinder(analysis).scan(target.table(), false);
    Scope names = Scope.inside(analysis, null);
    names.setItems(List.of(target.item(all, name, null)), all.getRowType());
    List<Element> elements =
        Each.mapped(written.elements(), each -> element(each, names, written.position()));
    Expression where = written.where();
    RexNode given = where == null ? null : premise(names, where);
    Scope rows = RelationBinder.scopeOf(analysis, target.table());
    var implication = new Implication(analysis);
    var certain = new ArrayList<IndexEntry>();
    var possible = new LinkedHashMap<IndexEntry, RexNode>();
    for (IndexEntry index : analysis.catalog.indexes(target.table().oid())) {
      if (index.isUnique()
          && TableTree.isComplete(analysis.catalog, index)
          && hasElements(index, elements, rows)) {
        RexNode covers = coversRows(index, rows, given);
        if (implication.is(covers, true)) {
          certain.add(index);
        } else if (!implication.is(covers, false)) {
          possible.put(index, covers);
        }
      }
    }
    // The plan serves all values of the parameters, so they can only confirm a single index.
    if (certain.isEmpty() && possible.size() == 1) {
      certain.add(possible.firstEntry().getKey());
      assumed = possible.firstEntry().getValue();
    }
    var found = new ArrayList<UniqueKey>();
    for (IndexEntry index : certain) {
      requireEnforced(index);
      keys.stream().filter(key -> key.indexOid() == index.oid()).forEach(found::add);
    }
    // A statement that is only stored or shown needs no index yet: dumps make routines first.
    if (found.isEmpty() && analysis.storedNames == null) {
      throw noIndex();
    }
    return found;
  }

  private static OrreryException noIndex() {
    return OrreryException.of(
        SqlState.INVALID_COLUMN_REFERENCE,
        "there is no unique or exclusion constraint matching the ON CONFLICT specification");
  }

  /** The rows to insert. Reading them fails if the parameters rule out the index that was bound. */
  RelNode guarded(RelNode rows) {
    if (assumed == null) {
      return rows;
    }
    RexNode check =
        analysis.accesses.quietly(
            () ->
                analysis.call(
                    CONFIRMS, BuiltinTypes.BOOL, List.of(Objects.requireNonNull(assumed))));
    return Relations.filter(rows, check, Set.of());
  }

  private Element element(IndexElement element, Scope names, int position) {
    checkPlain(element, position);
    Expression expression =
        Objects.requireNonNullElseGet(
            element.expression(),
            () ->
                new Expression.ColumnRef(
                    List.of(String.valueOf(element.column())), false, position));
    if (expression instanceof Expression.ColumnRef reference
        && Scope.SYSTEM_COLUMNS.contains(reference.names().getLast())) {
      return new Element(-1, null, element);
    }
    RexNode value = value(names, expression);
    if (value instanceof RexInputRef column
        && (expression instanceof Expression.ColumnRef
            || expression instanceof Expression.FieldSelection)) {
      return new Element(target.columns().get(column.getIndex()).number(), value, element);
    }
    if (!(expression instanceof Expression.ColumnRef)) {
      // The catalog writes some forms in another way, such as IN as ANY.
      String sql = StoredExpressions.ofRow(ExpressionBinder.plain(names, Clause.INDEX), expression);
      return new Element(0, stored(names, sql), element);
    }
    throw OrreryException.notSupported(
        "whole row unique index inference specifications are not supported");
  }

  /** Whether each key of an index is among the elements, and each element among its keys. */
  private boolean hasElements(IndexEntry index, List<Element> elements, Scope rows) {
    return Each.all(index.keys(), key -> Each.any(elements, each -> isOf(key, each, rows)))
        && Each.all(
            elements,
            each -> Each.any(index.keys(), key -> isOf(key, each, rows) && isAlike(key, each)));
  }

  private boolean isOf(IndexEntry.Key key, Element element, Scope rows) {
    String sql = key.expressionSql();
    // Earlier builds kept a key such as t.a as an expression.
    return sql == null ? key.column() == element.column : stored(rows, sql).equals(element.value);
  }

  private RexNode stored(Scope rows, String sql) {
    return CatalogExpressions.ofCatalog(analysis, () -> value(rows, ExpressionSql.parse(sql)));
  }

  private RexNode value(Scope rows, Expression expression) {
    return analysis
        .coercion
        .value(ExpressionBinder.plain(rows, Clause.INDEX).bind(expression))
        .rex();
  }

  /** Whether a key has the collation and the operator class that an element names. */
  private boolean isAlike(IndexEntry.Key key, Element element) {
    QualifiedName collation = element.written.collation();
    QualifiedName operators = element.written.operatorClass();
    SqlType type =
        Objects.requireNonNullElseGet(key.type(), () -> target.table().column(key.column()).type());
    return (collation == null
            || ColumnCollations.entry(
                    analysis.catalog, key.collationOid(analysis.catalog, target.table()))
                .equals(
                    TextObjects.COLLATIONS.require(
                        analysis.catalog, analysis.searchPath(), collation.parts())))
        && (operators == null
            || classOid(operators, type)
                == (key.classOid() != 0
                    ? key.classOid()
                    : CLASSES.find(BTREE, key.operatorClass(), type)));
  }

  private int classOid(QualifiedName name, SqlType type) {
    var made = OperatorClasses.made(analysis.catalog, analysis.searchPath(), BTREE, name);
    return made == null ? CLASSES.find(BTREE, name.name(), type) : made.oid();
  }

  /** When an index has all rows that a condition leaves; null stands for all rows of the table. */
  private RexNode coversRows(IndexEntry index, Scope rows, @Nullable RexNode given) {
    String sql = index.predicateSql();
    if (sql == null || given == null) {
      return analysis.bool(sql == null);
    }
    return new Implication(analysis).when(given, storedCondition(rows, sql));
  }

  /**
   * A condition of the target, together with what it would be in the catalog, which writes some
   * forms in another way. Parameters have no such text.
   */
  private RexNode premise(Scope names, Expression written) {
    RexNode given = condition(names, written);
    if (hasParameters(given)) {
      return given;
    }
    String sql =
        StoredExpressions.ofRow(ExpressionBinder.plain(names, Clause.INDEX_PREDICATE), written);
    return analysis.logic(SqlStdOperatorTable.AND, List.of(given, storedCondition(names, sql)));
  }

  private static boolean hasParameters(RexNode value) {
    return value instanceof RexDynamicParam
        || (value instanceof RexCall call
            && call.getOperands().stream().anyMatch(OnConflictBinder::hasParameters));
  }

  private RexNode storedCondition(Scope rows, String sql) {
    return CatalogExpressions.ofCatalog(analysis, () -> condition(rows, ExpressionSql.parse(sql)));
  }

  private RexNode condition(Scope rows, Expression condition) {
    Bound bound = ExpressionBinder.plain(rows, Clause.INDEX_PREDICATE).bind(condition);
    return analysis.coercion.value(bound).rex();
  }

  private void checkPlain(IndexElement element, int position) {
    if (element.direction() != SortItem.Direction.DEFAULT) {
      throw invalid("ASC/DESC is not allowed in ON CONFLICT clause", position);
    }
    if (element.nulls() != SortItem.Nulls.DEFAULT) {
      throw invalid("NULLS FIRST/LAST is not allowed in ON CONFLICT clause", position);
    }
    QualifiedName operators = element.operatorClass();
    if (operators != null
        && !CLASSES.exists(BTREE, operators.name())
        && OperatorClasses.made(analysis.catalog, analysis.searchPath(), BTREE, operators)
            == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "operator class \"%s\" does not exist for access method \"btree\"",
          operators.display());
    }
  }

  private static OrreryException invalid(String message, int position) {
    return OrreryException.of(SqlState.INVALID_COLUMN_REFERENCE, "%s", message).at(position);
  }
}
