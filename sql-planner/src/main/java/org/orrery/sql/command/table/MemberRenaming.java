package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.cagg.AggregateChanges;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkIndexes;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.command.type.AttributeCommands;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.pgcatalog.text.ColumnReferences;
import org.orrery.sql.pgcatalog.text.IndexColumns;
import org.orrery.sql.session.NamedRelation;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.NewColumns;
import org.orrery.sql.table.TypeChange;
import org.orrery.storage.api.lock.LockMode;

/** RENAME COLUMN and RENAME CONSTRAINT, also of what tables inherit. */
public final class MemberRenaming {

  private final SessionAccess session;

  public MemberRenaming(SessionAccess session) {
    this.session = session;
  }

  /** Runs the statement; returns its tag. */
  public String run(AlterStatement.RenameMember rename) {
    // Whatever word the statement has, it renames a column of anything that has columns.
    NamedRelation named = NamedRelation.find(session, rename.name());
    if (named == null
        ? rename.kind() == ObjectKind.TYPE
        : named.type() != null && !rename.constraint()) {
      String _ = new AttributeCommands(session).rename(rename);
      return "ALTER " + rename.kind().sql();
    }
    String tag = "ALTER " + rename.kind().sql();
    NamedRelation target =
        NamedRelation.altered(session, rename.name(), ObjectKind.TABLE, rename.ifExists());
    if (target == null) {
      return tag;
    }
    switch (target.relation()) {
      case TableEntry table -> {
        if (rename.only()) {
          AlterTableCommands.refuseOnly(table);
        }
        if (rename.constraint()) {
          renameConstraint(table, rename);
        } else {
          renameColumn(table, rename);
        }
      }
      case ChunkRelation chunk -> throw ChunkCommands.noRenaming(chunk, rename);
      case ViewEntry view when !rename.constraint() ->
          renameColumn(view, rename.memberName(), rename.newName());
      case null -> renameColumn(Objects.requireNonNull(target.index()), rename);
      default ->
          throw rename.constraint()
              ? missing(target.name(), rename.memberName())
              : target
                  .kind()
                  .refusal("cannot rename columns of relation \"" + target.name() + "\"");
    }
    return tag;
  }

  private static OrreryException missing(String table, String constraint) {
    return OrreryException.of(
        SqlState.UNDEFINED_OBJECT,
        "constraint \"%s\" for table \"%s\" does not exist",
        constraint,
        table);
  }

  /** RENAME COLUMN of a view: what reads it keeps the names that it has written. */
  private void renameColumn(ViewEntry view, String name, String newName) {
    if (AggregateChanges.isAggregate(session.catalog(), view)) {
      new AggregateChanges(session).renameColumn(view, name, newName);
      return;
    }
    requireRenamable(view, name, newName);
    renameColumn((Relation) view, name, newName);
  }

  private void renameColumn(IndexEntry index, AlterStatement.RenameMember rename) {
    if (rename.constraint()) {
      throw missing(index.name(), rename.memberName());
    } else if (ChunkIndexes.isOid(index.oid())) {
      throw rename.unsupported("renaming the columns of a chunk's index");
    }
    var names = new ArrayList<>(IndexColumns.names(session.catalog(), index));
    if (!names.contains(rename.memberName())) {
      throw ColumnErrors.undefined(rename.memberName());
    } else if (names.contains(rename.newName())) {
      throw ColumnErrors.exists(rename.newName(), index.name());
    }
    names.set(names.indexOf(rename.memberName()), rename.newName());
    session.put(index.withColumnNames(names));
  }

  private static void requireRenamable(Relation relation, String name, String newName) {
    if (relation.columns().stream().noneMatch(each -> each.name().equals(name))) {
      throw relation instanceof TableEntry && NewColumns.SYSTEM_COLUMNS.contains(name)
          ? OrreryException.notSupported("cannot rename system column \"%s\"", name)
          : ColumnErrors.undefined(name);
    }
    if (relation instanceof TableEntry) {
      NewColumns.checkName(newName);
    }
    if (relation.columns().stream().anyMatch(each -> each.name().equals(newName))) {
      throw ColumnErrors.exists(newName, relation.name());
    }
  }

  private void renameConstraint(TableEntry table, AlterStatement.RenameMember rename) {
    String name = rename.memberName();
    if (!isInheritable(table, name)) {
      renameConstraint(table, name, rename.newName());
      return;
    }
    refuseAlone(table, rename, "constraint");
    for (TableEntry each : tree(table, rename, "constraint", each -> isInheritable(each, name))) {
      renameConstraint(current(each), name, rename.newName());
    }
  }

  /** A key's index has the name of its constraint. */
  private void renameConstraint(TableEntry table, String name, String newName) {
    CatalogValue catalog = session.catalog();
    Map<String, Integer> constraints = ForeignKeyCommands.constraintsOf(catalog, table);
    Integer oid = constraints.get(name);
    if (oid == null) {
      throw missing(table.name(), name);
    }
    CatalogEntry holder = catalog.dependencies().holder(ObjectAddress.constraint(oid));
    if (holder instanceof IndexEntry && Names.isTaken(catalog, table.schemaOid(), newName)) {
      throw Names.duplicate(newName);
    } else if (constraints.containsKey(newName)) {
      throw CheckConstraints.duplicate(table, newName);
    }
    List<TableEntry.CheckEntry> checks =
        table.checks().stream()
            .map(each -> each.oid() == oid ? each.withName(newName) : each)
            .toList();
    var change =
        new CatalogChange(catalog)
            .put(table.with(table.columns(), table.lastColumnNumber(), checks).nextVersion());
    if (holder instanceof IndexEntry index) {
      change.put(index.withPlace(index.schemaOid(), newName));
    } else if (holder instanceof ForeignKeyEntry key) {
      change.put(key.withName(newName));
    } else if (holder instanceof TriggerEntry trigger) {
      change.put(trigger.withConstraintName(newName));
    }
    session.apply(change);
  }

  private static boolean isInheritable(TableEntry table, String check) {
    return table.inheritedChecks().stream().anyMatch(each -> each.name().equals(check));
  }

  private void renameColumn(TableEntry table, AlterStatement.RenameMember rename) {
    String name = rename.memberName();
    TypedTables.requireUntyped(session.catalog(), table, "rename column of");
    refuseAlone(table, rename, "column");
    var tree = new ArrayList<>(tree(table, rename, "column", each -> each.column(name) != null));
    // PostgreSQL tells what is wrong with the children first.
    Collections.rotate(tree, -1);
    for (TableEntry each : tree) {
      requireRenamable(each, name, rename.newName());
      renameColumn(current(each), name, rename.newName());
    }
  }

  /** Refuses ONLY for tables that others inherit from. */
  private void refuseAlone(TableEntry table, AlterStatement.RenameMember rename, String noun) {
    boolean isAlone = rename.only() || rename.kind() == ObjectKind.TYPE;
    if (isAlone && !TableTree.children(session.catalog(), table).isEmpty()) {
      throw OrreryException.of(
          SqlState.INVALID_TABLE_DEFINITION,
          "inherited %s \"%s\" must be renamed in child tables too",
          noun,
          rename.memberName());
    }
  }

  /** A table and all below it, locked; none may have the column or constraint from others too. */
  private List<TableEntry> tree(
      TableEntry root,
      AlterStatement.RenameMember rename,
      String noun,
      Predicate<TableEntry> hasMember) {
    List<TableEntry> tree =
        session.lockAll(
            catalog -> owned(TableTree.all(catalog, root.oid())), LockMode.ACCESS_EXCLUSIVE);
    Set<Integer> oids = tree.stream().map(TableEntry::oid).collect(Collectors.toSet());
    for (TableEntry each : tree) {
      for (TableEntry parent : TableTree.parents(session.catalog(), each)) {
        if (!oids.contains(parent.oid()) && hasMember.test(parent)) {
          throw OrreryException.of(
              SqlState.INVALID_TABLE_DEFINITION,
              "cannot rename inherited %s \"%s\"",
              noun,
              rename.memberName());
        }
      }
    }
    return tree;
  }

  private List<TableEntry> owned(List<TableEntry> tables) {
    tables.forEach(session.permissions()::requireOwner);
    return tables;
  }

  private TableEntry current(TableEntry table) {
    return (TableEntry) Objects.requireNonNull(session.catalog().relation(table.oid()));
  }

  /** A column under another name, also in the texts that name it. */
  private void renameColumn(Relation relation, String name, String newName) {
    ColumnEntry column =
        relation.columns().stream()
            .filter(each -> each.name().equals(name))
            .findAny()
            .orElseThrow();
    List<ColumnEntry> columns =
        relation.columns().stream()
            .map(each -> each.equals(column) ? each.withName(newName) : each)
            .toList();
    CatalogEntry renamed =
        relation instanceof TableEntry table
            ? table.with(columns, table.lastColumnNumber(), table.checks()).nextVersion()
            : ((ViewEntry) relation).with(columns, ((ViewEntry) relation).sql());
    // The columns of indexes keep their names.
    for (IndexEntry index : session.catalog().allIndexes(relation.oid())) {
      List<String> names = IndexColumns.names(session.catalog(), index);
      if (index.columnNames().isEmpty() && names.stream().anyMatch(each -> each.startsWith(name))) {
        session.put(index.withColumnNames(names));
      }
    }
    TypeChange.renameField(
        session, renamed, ObjectAddress.column(relation.oid(), column.number()), newName);
    for (IndexEntry index : ChunkIndexes.ownOfChunks(session.catalog(), relation.oid())) {
      if (!index.isPlain()) {
        session.put(index.withExpressions(sql -> ColumnReferences.renamed(sql, name, newName)));
      }
    }
  }
}
