package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Dependencies;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.command.table.Alteration.Pass;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.relation.Inherited;
import org.orrery.sql.routine.event.EventTriggers;
import org.orrery.sql.session.Constants;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.StatementPlanner.WrittenExpressions;
import org.orrery.sql.table.NewColumns;
import org.orrery.sql.table.RowChecks;
import org.orrery.sql.table.TableRewrite;
import org.orrery.sql.table.TableRows;
import org.orrery.sql.table.TypeChange;

/**
 * The actions of ALTER TABLE that add, drop and constrain columns, also in the table's children.
 */
final class ColumnCommands {

  private final Alteration alteration;
  private final SessionAccess session;

  ColumnCommands(Alteration alteration) {
    this.alteration = alteration;
    this.session = alteration.session();
  }

  /** A column that an action alters; {@code 42703} when there is none. */
  static ColumnEntry column(TableEntry table, String name) {
    return column(table, name, "alter");
  }

  private static ColumnEntry column(TableEntry table, String name, String verb) {
    ColumnEntry column = table.column(name);
    if (column != null) {
      return column;
    }
    throw NewColumns.SYSTEM_COLUMNS.contains(name)
        ? OrreryException.notSupported("cannot %s system column \"%s\"", verb, name)
        : OrreryException.of(SqlState.UNDEFINED_COLUMN, "%s does not exist", words(table, name));
  }

  private static String words(TableEntry table, String column) {
    return "column \"" + column + "\" of relation \"" + table.name() + "\"";
  }

  /** Refuses to change what the values of a table's row type look like while columns keep them. */
  static void requireRowTypeUnused(CatalogValue catalog, TableEntry table) {
    List<Dependencies.StoredColumn> uses = catalog.columnsOfRowType(table);
    if (!uses.isEmpty()) {
      Dependencies.StoredColumn use = uses.getFirst();
      throw OrreryException.notSupported(
          "cannot alter table \"%s\" because column \"%s.%s\" uses its row type",
          table.name(), use.table().name(), use.column().name());
    }
  }

  /** ADD COLUMN; the column's constraints follow in later passes. */
  void add(AlterTableCommand.AddColumn add) {
    TableEntry table = alteration.table();
    String name = add.column().name();
    if (TableTree.isPartition(session.catalog(), table)) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "cannot add column to a partition");
    }
    if (table.column(name) != null) {
      if (!add.ifNotExists()) {
        throw OrreryException.of(
            SqlState.DUPLICATE_COLUMN, "%s already exists", words(table, name));
      }
      session.notice(
          Notice.notice(
              SqlState.DUPLICATE_COLUMN, words(table, name) + " already exists, skipping"));
      return;
    }
    var definition = new TableDefinition(session, table.schemaOid(), table.name());
    ColumnEntry written = definition.add(add.column(), table.lastColumnNumber() + 1);
    ColumnEntry column = typed(session, withColumn(table, written), written, definition.written());
    boolean isIdentity =
        definition.sequences().stream().anyMatch(each -> each.entry().isIdentity());
    if (alteration.skipsChildren()) {
      throw Alteration.invalid("column must be added to child tables too");
    }
    if (isIdentity && !alteration.children(table).isEmpty()) {
      throw Alteration.invalid(
          "cannot recursively add identity column to table that has child tables");
    }
    if (definition.sequences().isEmpty()) {
      requireDefault(table, column);
    }
    if (column.defaultSql() != null || isIdentity) {
      requireRowTypeUnused(session.catalog(), table);
    }
    add(table, column, definition.sequences());
    alteration.addConstraints(definition);
    definition.store(alteration.table());
  }

  private void add(TableEntry table, ColumnEntry given, List<TableDefinition.Sequence> sequences) {
    int number = NewColumns.nextNumber(session, table);
    NewColumns.checkCount(number);
    PartitionBounds.requireNoWholeRow(session.catalog(), table);
    ColumnEntry column = given.withNumber(number);
    var change = new CatalogChange(session.catalog());
    for (TableDefinition.Sequence sequence : sequences) {
      SequenceCommands.create(
          session.catalog(),
          change,
          sequence.entry().ownedBy(table.oid(), column.number()),
          sequence.isLogged());
    }
    TableEntry after = withColumn(table, column);
    // Domains have defaults too.
    boolean mayHaveDefault = column.defaultSql() != null || column.domainOid() != 0;
    boolean isComputed =
        column.isGenerated()
            || !sequences.isEmpty()
            || (mayHaveDefault && Constants.isVolatile(session, after, column));
    if (isComputed) {
      EventTriggers.of(session).rewriting(table, EventTriggers.COLUMN_FILLED);
    }
    var rowType =
        new TypeChange(
            session,
            RowTypes.mayBeUsed(session.catalog(), table)
                ? List.of(RowTypes.oid(table))
                : List.of());
    if (!TableRows.exist(session, table)) {
      rowType.apply(change.put(after));
    } else if (isComputed) {
      CatalogValue before = session.catalog();
      rewrite(table, after, change);
      rowType.follow(before, table);
      new RowChecks(session).domain(alteration.current(table), column);
    } else {
      String missing = mayHaveDefault ? Constants.text(session, after, column) : null;
      if (column.isNotNull() && missing == null) {
        throw new RowChecks(session).nulls(table, column);
      }
      new RowChecks(session).domain(column, missing);
      rowType.apply(change.put(withColumn(table, column.withMissing(missing))));
    }
    alteration.children(table).forEach(child -> inherit(alteration.current(child), column));
  }

  private void inherit(TableEntry child, ColumnEntry column) {
    ColumnEntry own = child.column(column.name());
    if (own == null) {
      add(child, column, List.of());
      return;
    }
    InheritanceCommands.requireSameType(child, own, column);
    alteration.notice(
        "merging definition of column \"%s\" for child \"%s\"".formatted(own.name(), child.name()));
    if (alteration.before().relation(child.oid()) instanceof TableEntry before
        && before.column(own.name()) != null
        && Inherited.isLocal(alteration.before(), before, own)) {
      alteration.declare(child, own.number());
    }
  }

  /** A column of a columnstore may be NOT NULL only where a default fills the present rows. */
  private static void requireDefault(TableEntry table, ColumnEntry column) {
    TableEntry.Hypertable hypertable = table.hypertable();
    if (hypertable != null
        && hypertable.columnstore().isEnabled()
        && column.isNotNull()
        && column.defaultSql() == null) {
      throw OrreryException.notSupported(
          "cannot add column with NOT NULL constraint without default to a hypertable that has"
              + " columnstore enabled");
    }
  }

  private void rewrite(TableEntry before, TableEntry after, CatalogChange change) {
    try {
      new TableRewrite(session).run(before, after, change);
    } catch (OrreryException e) {
      throw e.state() == SqlState.NOT_NULL_VIOLATION && after.columns().getLast().isNotNull()
          ? new RowChecks(session).nulls(after, after.columns().getLast())
          : e;
    }
  }

  private static TableEntry withColumn(TableEntry table, ColumnEntry column) {
    var columns = new ArrayList<>(table.columns());
    columns.add(column);
    return table.with(columns, column.number(), table.checks()).nextVersion();
  }

  /** A column of a table with its expression as the catalog keeps it, if that is valid. */
  private static ColumnEntry typed(
      SessionAccess session, TableEntry table, ColumnEntry column, WrittenExpressions written) {
    if (column.isGenerated()) {
      return OrreryException.withoutPosition(
          () -> {
            var own = new WrittenExpressions(written.defaults(), Map.of());
            session.planner().checkWritten(table, own, session.planning());
            return session.planner().typed(table, own, session.planning()).column(column.number());
          });
    }
    // A default reads no column, so the rest of the table need not be bound again.
    TableEntry alone =
        table.withHypertable(null).with(List.of(column), table.lastColumnNumber(), List.of());
    ColumnEntry typed =
        session.planner().typed(alone, written, session.planning()).columns().getFirst();
    Expr _ = session.planner().columnDefault(table, typed, session.planning());
    return typed;
  }

  /**
   * DROP COLUMN. Children lose the column unless they declare it or have it from elsewhere.
   *
   * @param isConverted whether a change of another column's type is still to read the values
   */
  void drop(AlterTableCommand.DropColumn drop, boolean isConverted) {
    TableEntry table = alteration.table();
    String name = drop.column();
    if (drop.ifExists()
        && table.column(name) == null
        && !NewColumns.SYSTEM_COLUMNS.contains(name)) {
      alteration.notice(words(table, name) + " does not exist, skipping");
      return;
    }
    if (Inherited.count(session.catalog(), table, column(table, name, "drop")) > 0) {
      throw Alteration.invalid("cannot drop inherited column \"" + name + "\"");
    }
    var dropped = new ArrayList<ObjectAddress>();
    collect(table, name, new HashSet<>(), dropped);
    if (isConverted) {
      alteration.add(Pass.TYPES, new Drops(session).dropColumnsLater(dropped, drop.cascade()));
    } else {
      new Drops(session).drop(dropped, drop.cascade());
    }
  }

  private void collect(
      TableEntry table, String name, Set<Integer> losing, List<ObjectAddress> dropped) {
    ColumnEntry column = column(table, name);
    PartitionBounds.requireFree(session.catalog(), table, column, "drop");
    Drops.requireNoDimension(table, column);
    if (alteration.skipsPartitions()) {
      throw Alteration.notOnly(
          "cannot drop column from only the partitioned table when partitions exist");
    }
    losing.add(table.oid());
    for (TableEntry child : alteration.children(table)) {
      ColumnEntry own = column(child, name);
      if (alteration.isOnly()) {
        alteration.declare(child, own.number());
      } else if (!losing.contains(child.oid())
          && !Inherited.isLocal(session.catalog(), child, own)
          && TableTree.parents(session.catalog(), child).stream()
              .allMatch(each -> losing.contains(each.oid()) || each.column(name) == null)) {
        collect(child, name, losing, dropped);
      }
    }
    dropped.add(ObjectAddress.column(table.oid(), column.number()));
  }

  /** SET DEFAULT and DROP DEFAULT. */
  void setDefault(AlterTableCommand.ColumnDefault change) {
    Expression expression = change.expression();
    for (TableEntry table : alteration.tree()) {
      ColumnEntry column = column(table, change.column());
      new IdentityCommands(session).checkNoOrigin(table, column, expression == null);
      if (expression == null && column.defaultSql() != null) {
        EventTriggers.of(session)
            .dropping(ObjectAddress.columnDefault(table.oid(), column.number()));
      }
      alteration.put(withDefault(session, table, column, expression));
    }
  }

  /** A table with a statement's expression as the default of a column; null for none. */
  static TableEntry withDefault(
      SessionAccess session,
      TableEntry table,
      ColumnEntry column,
      @Nullable Expression expression) {
    if (expression == null) {
      return table.withColumn(column.withDefault(null));
    }
    ColumnEntry changed = column.withDefault(Deparser.expression(expression));
    var written = new WrittenExpressions(Map.of(column.name(), expression), Map.of());
    return table.withColumn(typed(session, table.withColumn(changed), changed, written));
  }

  /** SET NOT NULL; the rows are looked at last. */
  void setNotNull(String name) {
    ColumnEntry _ = column(alteration.table(), name);
    if (alteration.skipsPartitions()) {
      for (TableEntry each : TableTree.all(session.catalog(), alteration.table())) {
        if (each.oid() != alteration.table().oid() && !column(each, name).isNotNull()) {
          throw Alteration.notOnly("constraint must be added to child tables too")
              .withDetail(
                  "Column \"%s\" of relation \"%s\" is not already NOT NULL."
                      .formatted(name, each.name()));
        }
      }
    }
    for (TableEntry table : alteration.tree()) {
      ColumnEntry column = column(table, name);
      if (!column.isNotNull()) {
        alteration.put(table.withColumn(column.withNotNull(true)));
        alteration.add(
            Pass.ROWS, () -> new RowChecks(session).notNull(alteration.current(table), column));
      }
    }
  }

  /** DROP NOT NULL. */
  void dropNotNull(String name) {
    if (alteration.skipsPartitions()) {
      throw Alteration.notOnly(
          "cannot remove constraint from only the partitioned table when partitions exist");
    }
    for (TableEntry table : alteration.tree()) {
      ColumnEntry column = column(table, name);
      if (column.isNotNull()) {
        checkMayBeNull(table, column);
        alteration.put(table.withColumn(column.withNotNull(false)));
      }
    }
  }

  private void checkMayBeNull(TableEntry table, ColumnEntry column) {
    CatalogValue catalog = session.catalog();
    if (catalog.identity(table.oid(), column.number()) != null) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "%s is an identity column", words(table, column.name()));
    }
    TableEntry.Hypertable hypertable = table.hypertable();
    if (hypertable != null
        && hypertable.dimensions().stream()
            .anyMatch(each -> each.column() == column.number() && !each.isSpace())) {
      throw OrreryException.of(
          SqlState.TS_OPERATION_NOT_SUPPORTED,
          "cannot drop not-null constraint from a time-partitioned column");
    }
    for (IndexEntry index : catalog.indexes(table.oid())) {
      if (index.isPrimary() && index.columns().contains(column.number())) {
        throw Alteration.invalid("column \"" + column.name() + "\" is in a primary key");
      }
    }
    new StorageCommands(session).requireNoIdentity(table, column);
    if (TableTree.isPartition(catalog, table)
        && column(TableTree.parents(catalog, table).getFirst(), column.name()).isNotNull()) {
      throw Alteration.invalid(
          "column \"" + column.name() + "\" is marked NOT NULL in parent table");
    }
  }

  /** DROP EXPRESSION. */
  void dropExpression(AlterTableCommand.DropExpression drop) {
    if (alteration.skipsChildren()) {
      throw OrreryException.notSupported(
          "ALTER TABLE / DROP EXPRESSION must be applied to child tables too");
    }
    TableEntry root = alteration.table();
    if (Inherited.count(session.catalog(), root, column(root, drop.column())) > 0) {
      throw Alteration.invalid("cannot drop generation expression from inherited column");
    }
    for (TableEntry table : alteration.tree()) {
      new IdentityCommands(session)
          .dropExpression(table, column(table, drop.column()), drop.ifExists());
    }
  }
}
