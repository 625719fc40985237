package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.PartitionBound;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.CheckEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.catalog.TypedTableEntry;
import org.orrery.sql.command.routine.TriggerCommands;
import org.orrery.sql.inheritance.Partitions;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.Constraint;
import org.orrery.sql.parser.ast.DdlStatement.CreateTable;
import org.orrery.sql.parser.ast.DdlStatement.PartitionOf;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.relation.Inherited;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.session.NamedRelation;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.RowChecks;
import org.orrery.storage.api.lock.LockMode;

/** Makes tables children and partitions of others, and frees them. */
final class InheritanceCommands {

  private final SessionAccess session;

  InheritanceCommands(SessionAccess session) {
    this.session = session;
  }

  /** The tables that a new one inherits from. */
  List<TableEntry> parents(CreateTable create, SchemaEntry schema) {
    var parents = new ArrayList<TableEntry>();
    for (QualifiedName name : create.inherits()) {
      TableEntry parent = parent(name);
      requirePlain(parent, "cannot inherit from partition \"" + parent.name() + "\"");
      requireLasting(parent, schema.oid());
      if (parents.contains(parent)) {
        throw duplicate(parent);
      }
      parents.add(parent);
    }
    PartitionOf partition = create.partitionOf();
    if (partition != null) {
      TableEntry parent = parent(partition.parent());
      if (!TableTree.isPartitioned(session.catalog(), parent)) {
        throw OrreryException.of(
            SqlState.INVALID_OBJECT_DEFINITION, "\"%s\" is not partitioned", parent.name());
      }
      requireAlike(parent, schema.oid(), "create");
      PendingWork.requireOnlyReads(session, parent, "CREATE TABLE .. PARTITION OF");
      parents.add(parent);
    }
    return parents;
  }

  private void requirePlain(TableEntry parent, String ofPartition) {
    if (TableTree.isPartitioned(session.catalog(), parent)) {
      throw wrong("cannot inherit from partitioned table \"" + parent.name() + "\"");
    } else if (TableTree.isPartition(session.catalog(), parent)) {
      throw wrong(ofPartition);
    }
  }

  /** A permanent table cannot have a temporary parent. */
  private void requireLasting(TableEntry parent, int schemaOid) {
    if (isTemporary(parent.schemaOid()) && !isTemporary(schemaOid)) {
      throw wrong("cannot inherit from temporary relation \"" + parent.name() + "\"");
    }
  }

  /** A partition is temporary if and only if its parent is. */
  private void requireAlike(TableEntry parent, int schemaOid, String verb) {
    boolean isTemporary = isTemporary(schemaOid);
    if (isTemporary != isTemporary(parent.schemaOid())) {
      throw wrong(
          "cannot %s a %s relation as partition of %s relation \"%s\""
              .formatted(
                  verb,
                  isTemporary ? "temporary" : "permanent",
                  isTemporary ? "permanent" : "temporary",
                  parent.name()));
    }
  }

  private boolean isTemporary(int schemaOid) {
    return TemporaryObjects.isTemporary(session.catalog(), schemaOid);
  }

  private static OrreryException wrong(String message) {
    return OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "%s", message);
  }

  /** Refuses a relation that is no table as the other side of an action. */
  private void requireTable(QualifiedName name, AlterTableCommand command) {
    NamedRelation named = NamedRelation.find(session, name);
    if (named != null && named.relation() != null && named.kind() != RelationKind.FOREIGN_TABLE) {
      AlterActions.require(named.kind(), named.name(), command);
    }
  }

  private TableEntry parent(QualifiedName name) {
    Relation relation = Names.relation(session, name);
    if (RelationKind.of(session.catalog(), relation).word() != ObjectKind.TABLE
        && !ForeignTableEntry.isOne(session.catalog(), relation)) {
      throw wrong("inherited relation \"" + relation.name() + "\" is not a table or foreign table");
    }
    TableEntry parent = Names.table(session, name, LockMode.SHARE_UPDATE_EXCLUSIVE);
    session.permissions().requireOwner(parent);
    if (parent.hypertable() != null) {
      throw OrreryException.notSupported("inheriting from hypertables is not supported")
          .at(name.position());
    }
    return parent;
  }

  private static OrreryException notPartitioned(TableEntry table) {
    return OrreryException.of(
        SqlState.INVALID_OBJECT_DEFINITION, "table \"%s\" is not partitioned", table.name());
  }

  private static OrreryException duplicate(TableEntry parent) {
    return OrreryException.of(
        SqlState.DUPLICATE_TABLE,
        "relation \"%s\" would be inherited from more than once",
        parent.name());
  }

  /**
   * Says how a new table inherits and is partitioned.
   *
   * @param declared names of inherited columns that it declares itself
   */
  void created(int oid, CreateTable create, List<TableEntry> parents, Set<String> declared) {
    TableEntry table = table(oid);
    PartitionKey key =
        create.partitionBy() == null
            ? null
            : new PartitionBounds(session).key(create.partitionBy(), table);
    if (key == null && parents.isEmpty()) {
      return;
    }
    PartitionOf partition = create.partitionOf();
    PartitionBound bound =
        partition == null
            ? null
            : new PartitionBounds(session)
                .read(parents.getFirst(), partition.bound(), table.name());
    var numbers = new ArrayList<Integer>();
    table.columns().stream()
        .filter(column -> declared.contains(column.name()))
        .forEach(column -> numbers.add(column.number()));
    var entry =
        new InheritanceEntry(
            oid, parents.stream().map(TableEntry::oid).toList(), key, bound, numbers);
    put(entry, parents);
    for (IndexEntry index : session.catalog().indexes(oid)) {
      InheritedKeys.check(session.catalog(), table, index);
    }
    if (partition != null) {
      checkDefault(parents.getFirst(), oid);
      new InheritedKeys(session).passOn(table(parents.getFirst().oid()), table(oid));
      new TriggerCommands(session).inherit(table(parents.getFirst().oid()), table(oid));
    }
  }

  private TableEntry table(int oid) {
    return (TableEntry) Objects.requireNonNull(session.catalog().relation(oid));
  }

  /** Statements over the parents have to be planned anew. */
  private void put(InheritanceEntry entry, List<TableEntry> parents) {
    var change = new CatalogChange(session.catalog()).put(entry);
    for (TableEntry parent : parents) {
      change.put(table(parent.oid()).nextVersion());
    }
    session.apply(change);
  }

  /** The default partition has no rows that are another's now. */
  private void checkDefault(TableEntry parent, int added) {
    for (InheritanceEntry each : session.catalog().children(parent.oid())) {
      if (each.bound() instanceof PartitionBound.Default && each.oid() != added) {
        for (TableEntry table : session.lockTree(table(each.oid()), LockMode.ACCESS_EXCLUSIVE)) {
          checkRows(
              table,
              "updated partition constraint for default partition \""
                  + table.name()
                  + "\" would be violated by some row");
        }
      }
    }
  }

  private void checkRows(TableEntry table, String message) {
    String condition = Partitions.condition(session.catalog(), table);
    if (condition != null
        && !TableTree.isPartitioned(session.catalog(), table)
        && new RowChecks(session).breaks(table, condition)) {
      throw OrreryException.of(SqlState.CHECK_VIOLATION, "%s", message)
          .about(
              ErrorSubject.table(
                  session.catalog().storageSchema(table).schemaName(), table.name()));
    }
  }

  /** INHERIT and NO INHERIT. */
  void alter(TableEntry table, AlterTableCommand.Inherit command) {
    CatalogValue catalog = session.catalog();
    if (TableTree.isPartitioned(catalog, table) || TableTree.isPartition(catalog, table)) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          TableTree.isPartition(catalog, table)
              ? "cannot change inheritance of a partition"
              : "cannot change inheritance of partitioned table");
    }
    if (table.hypertable() != null) {
      throw OrreryException.notSupported("hypertables do not support inheritance")
          .at(command.position());
    }
    requireTable(command.parent(), command);
    TableEntry parent = parent(command.parent());
    InheritanceEntry entry = catalog.inheritance(table.oid());
    boolean isChild = entry != null && entry.parents().contains(parent.oid());
    if (command.add()) {
      requireLasting(parent, table.schemaOid());
      requirePlain(parent, "cannot inherit from a partition");
      if (isChild) {
        throw duplicate(parent);
      }
      // Who gives one of these tables a child takes the same lock.
      requireOutside(parent, session.lockTree(table, LockMode.SHARE_UPDATE_EXCLUSIVE));
      adopt(parent, table, null);
    } else if (entry != null && isChild) {
      put(entry.withoutParent(parent.oid()), List.of(parent));
    } else {
      throw OrreryException.of(
          SqlState.UNDEFINED_TABLE,
          "relation \"%s\" is not a parent of relation \"%s\"",
          parent.name(),
          table.name());
    }
  }

  /** Refuses a parent that is in the tree of its new child. */
  private static void requireOutside(TableEntry parent, List<TableEntry> tree) {
    if (tree.stream().anyMatch(each -> each.oid() == parent.oid())) {
      throw OrreryException.of(SqlState.DUPLICATE_TABLE, "circular inheritance not allowed")
          .withDetail(
              "\"%s\" is already a child of \"%s\"."
                  .formatted(parent.name(), tree.getFirst().name()));
    }
  }

  /**
   * Makes a table that is there the child of another, whose columns and conditions it must have.
   */
  private void adopt(TableEntry parent, TableEntry table, @Nullable PartitionBound bound) {
    CatalogValue catalog = session.catalog();
    InheritanceEntry entry = catalog.inheritance(table.oid());
    Set<Integer> declared = new LinkedHashSet<>(entry == null ? List.of() : entry.declared());
    for (ColumnEntry column : parent.columns()) {
      ColumnEntry own = matching(column, table);
      if (Inherited.isLocal(catalog, table, own)) {
        declared.add(own.number());
      }
    }
    for (CheckEntry check : parent.inheritedChecks()) {
      CheckEntry own =
          table.checks().stream()
              .filter(each -> each.name().equals(check.name()))
              .findFirst()
              .orElseThrow(
                  () ->
                      OrreryException.of(
                          SqlState.DATATYPE_MISMATCH,
                          "child table is missing constraint \"%s\"",
                          check.name()));
      if (!own.isInheritable()) {
        throw OrreryException.of(
            SqlState.INVALID_OBJECT_DEFINITION,
            "constraint \"%s\" conflicts with non-inherited constraint on child table \"%s\"",
            own.name(),
            table.name());
      }
      if (!own.conditionSql().equals(check.conditionSql())) {
        throw OrreryException.of(
            SqlState.DATATYPE_MISMATCH,
            "child table \"%s\" has different definition for check constraint \"%s\"",
            table.name(),
            check.name());
      }
      if (check.isValidated() && !own.isValidated()) {
        throw OrreryException.of(
            SqlState.INVALID_OBJECT_DEFINITION,
            "constraint \"%s\" conflicts with NOT VALID constraint on child table \"%s\"",
            own.name(),
            table.name());
      }
      if (Inherited.isLocal(catalog, table, own)) {
        declared.add(own.oid());
      }
    }
    InheritanceEntry before =
        entry == null ? new InheritanceEntry(table.oid(), List.of(), null, null, List.of()) : entry;
    // Everything that a partition has comes from its parent.
    List<Integer> kept = bound == null ? List.copyOf(declared) : List.of();
    put(before.withParent(parent.oid(), bound, kept), List.of(parent, table));
    new TriggerCommands(session).inherit(table(parent.oid()), table(table.oid()));
  }

  private static ColumnEntry matching(ColumnEntry column, TableEntry table) {
    ColumnEntry own = table.column(column.name());
    if (own == null) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH, "child table is missing column \"%s\"", column.name());
    }
    requireSameType(table, own, column);
    if (column.isGenerated() && !own.isGenerated()) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "column \"%s\" in child table must be a generated column",
          column.name());
    } else if (column.isGenerated() && !Objects.equals(own.defaultSql(), column.defaultSql())) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "column \"%s\" in child table has a conflicting generation expression",
          column.name());
    } else if (column.isNotNull() && !own.isNotNull()) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "column \"%s\" in child table must be marked NOT NULL",
          column.name());
    }
    return own;
  }

  /** ATTACH PARTITION. */
  void attach(TableEntry parent, AlterTableCommand.AttachPartition command) {
    if (!TableTree.isPartitioned(session.catalog(), parent) || command.bound() == null) {
      throw notPartitioned(parent);
    }
    requireTable(command.partition(), command);
    TableEntry table = Names.table(session, command.partition(), LockMode.ACCESS_EXCLUSIVE);
    session.permissions().requireOwner(table);
    CatalogValue catalog = session.catalog();
    if (TableTree.isPartition(catalog, table)) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "\"%s\" is already a partition", table.name());
    }
    if (TypedTableEntry.typeOf(catalog, table.oid()) != 0) {
      throw wrong("cannot attach a typed table as partition");
    }
    if (!TableTree.parents(catalog, table).isEmpty()) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "cannot attach inheritance child as partition");
    }
    if (!TableTree.isPartitioned(catalog, table) && !TableTree.children(catalog, table).isEmpty()) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "cannot attach inheritance parent as partition");
    }
    if (table.hypertable() != null) {
      throw OrreryException.notSupported("hypertables cannot be partitions");
    }
    requireOutside(parent, session.lockTree(table, LockMode.ACCESS_EXCLUSIVE));
    requireAlike(parent, table.schemaOid(), "attach");
    for (ColumnEntry column : table.columns()) {
      if (parent.column(column.name()) == null) {
        throw OrreryException.of(
                SqlState.DATATYPE_MISMATCH,
                "table \"%s\" contains column \"%s\" not found in parent \"%s\"",
                table.name(),
                column.name(),
                parent.name())
            .withDetail("The new partition may contain only the columns present in parent.");
      }
    }
    PartitionBound bound = new PartitionBounds(session).read(parent, command.bound(), table.name());
    adopt(parent, table, bound);
    for (TableEntry each : TableTree.all(session.catalog(), table.oid())) {
      checkRows(
          each, "partition constraint of relation \"" + each.name() + "\" is violated by some row");
    }
    checkDefault(parent, table.oid());
    new InheritedKeys(session).passOn(table(parent.oid()), table(table.oid()));
  }

  /** DETACH PARTITION. */
  void detach(TableEntry parent, AlterTableCommand.DetachPartition command) {
    if (!TableTree.isPartitioned(session.catalog(), parent)) {
      throw notPartitioned(parent);
    }
    if (command.concurrently()) {
      session.refuseBlock("ALTER TABLE ... DETACH CONCURRENTLY");
      if (session.catalog().children(parent.oid()).stream()
          .anyMatch(each -> each.bound() instanceof PartitionBound.Default)) {
        throw OrreryException.of(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "cannot detach partitions concurrently when a default partition exists");
      }
    }
    Relation relation = Names.relation(session, command.partition(), LockMode.ACCESS_EXCLUSIVE);
    InheritanceEntry entry = session.catalog().inheritance(relation.oid());
    if (entry == null || entry.bound() == null || !entry.parents().contains(parent.oid())) {
      throw OrreryException.of(
          SqlState.UNDEFINED_TABLE,
          "relation \"%s\" is not a partition of relation \"%s\"",
          relation.name(),
          parent.name());
    }
    if (command.complete()) {
      throw OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "cannot complete detaching partition \"%s\"",
              relation.name())
          .withDetail("There's no pending concurrent detach.");
    }
    TableEntry table = table(relation.oid());
    new InheritedKeys(session).requireUnreferenced(table);
    put(entry.withoutParent(parent.oid()), List.of(parent, table));
    new InheritedKeys(session).free(table);
    new TriggerCommands(session).disinherit(table(table.oid()));
    if (command.concurrently() && !(entry.bound() instanceof PartitionBound.Hash)) {
      // PostgreSQL leaves the bound behind as a constraint.
      Expression condition =
          ExpressionSql.parse(Partitions.condition(session.catalog(), parent, entry.bound()));
      new CheckConstraints(new Alteration(session, table.oid()))
          .add(
              new Constraint(
                  null,
                  new Constraint.Kind.Check(condition, false),
                  null,
                  false,
                  false,
                  OrreryException.NO_POSITION),
              false);
    }
  }

  /** Whether two columns are declared with the same type. */
  static boolean isSameType(ColumnEntry a, ColumnEntry b) {
    return a.declaredOid() == b.declaredOid() && a.typmod() == b.typmod();
  }

  /** Refuses a child's column that is unlike its parent's. */
  static void requireSameType(TableEntry child, ColumnEntry own, ColumnEntry inherited) {
    if (!isSameType(own, inherited)) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "child table \"%s\" has different type for column \"%s\"",
          child.name(),
          own.name());
    }
    if (own.collationOid() != inherited.collationOid()) {
      throw OrreryException.of(
          SqlState.COLLATION_MISMATCH,
          "child table \"%s\" has different collation for column \"%s\"",
          child.name(),
          own.name());
    }
  }
}
