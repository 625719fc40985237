package org.orrery.sql.command.table;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.command.table.Alteration.Pass;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.reference.ReferentialIntegrity;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.Placement;
import org.orrery.sql.table.TableRewrite;
import org.orrery.storage.api.lock.LockMode;

/** Adds PRIMARY KEY, UNIQUE and EXCLUDE constraints to a table that is there. */
final class KeyConstraints {

  private final Alteration alteration;
  private final SessionAccess session;

  KeyConstraints(Alteration alteration) {
    this.alteration = alteration;
    this.session = alteration.session();
  }

  /** Adds a constraint and, without ONLY, its parts in all partitions. */
  void add(TableDefinition.Key key) {
    TableEntry table = alteration.table();
    if (key.usingIndex() != null) {
      adopt(table, key, key.usingIndex());
      return;
    }
    requireInsertable(session.catalog(), table, key);
    session.permissions().requireCreate(table.schemaOid());
    if (!alteration.isOnly()) {
      new IndexCommands(session).lockPartitions(table, LockMode.SHARE);
    }
    if (key.name() != null) {
      // Migrations that may run twice expect this error, not that of a taken name.
      requireNoSecond(table, key);
    }
    var oids = new TableCommands.OidRange(session.tables().catalog().allocateOids(2));
    IndexEntry index;
    try {
      index = new IndexCommands(session).ofKey(table, key, oids, Set.of());
    } catch (OrreryException e) {
      throw e.state() == SqlState.UNDEFINED_COLUMN ? e.at(OrreryException.NO_POSITION) : e;
    }
    requireFree(table, key, index.name());
    var inherited = new InheritedKeys(session);
    Set<Integer> former = inherited.of(table);
    if (index.isOfExclude()) {
      index = new StoredKeyChoice(session).stored(table, index, true);
      var change = new CatalogChange(session.catalog()).put(index);
      if (index.hasStoredValues()) {
        session.maintain(table, () -> TableRewrite.keepingKeys(session).copy(table, change));
      } else {
        session.apply(change.put(table.nextVersion()));
      }
      ReferentialIntegrity.of(session).validate(index);
    } else {
      new IndexCommands(session).build(table, index, false);
    }
    new Placement(session).created(index.oid(), table.schemaOid(), key.tablespace());
    if (!alteration.isOnly()) {
      inherited.passOn(alteration.table(), former);
    }
  }

  /** Refuses a constraint that partitions cannot keep each by itself. */
  static void requireInsertable(Catalog catalog, TableEntry table, TableDefinition.Key key) {
    if (key.excluding() != null && TableTree.isPartitioned(catalog, table)) {
      throw OrreryException.notSupported(
              "exclusion constraints are not supported on partitioned tables")
          .at(key.position());
    }
  }

  /** {@code 42P16} for a second primary key. */
  static OrreryException secondPrimaryKey(String table) {
    return Alteration.invalid("multiple primary keys for table \"" + table + "\" are not allowed");
  }

  private void requireNoSecond(TableEntry table, TableDefinition.Key key) {
    if (key.isPrimary()
        && session.catalog().indexes(table.oid()).stream().anyMatch(IndexEntry::isPrimary)) {
      throw secondPrimaryKey(table.name());
    }
  }

  private void requireFree(TableEntry table, TableDefinition.Key key, String name) {
    CatalogValue catalog = session.catalog();
    requireNoSecond(table, key);
    if (ForeignKeyCommands.namesOf(catalog, table).contains(name)) {
      throw CheckConstraints.duplicate(table, name);
    }
  }

  /** ADD CONSTRAINT … USING INDEX. */
  private void adopt(TableEntry table, TableDefinition.Key key, String indexName) {
    if (table.hypertable() != null) {
      throw OrreryException.notSupported(
          "hypertables do not support adding a constraint using an existing index");
    }
    IndexEntry index = session.catalog().index(table.schemaOid(), indexName);
    if (index == null) {
      Relation other = session.catalog().relation(table.schemaOid(), indexName);
      throw other != null
          ? Names.wrongType(other, "an index")
          : OrreryException.of(SqlState.UNDEFINED_OBJECT, "index \"%s\" does not exist", indexName)
              .at(key.position());
    }
    String name = Objects.requireNonNullElse(key.name(), indexName);
    IndexEntry adopted;
    try {
      int oid = (int) session.tables().catalog().allocateOids(1);
      adopted =
          key.timed(
              IndexCommands.adopted(session.catalog(), table, index, name, key.isPrimary(), oid));
    } catch (OrreryException e) {
      throw e.at(key.position());
    }
    if (TableTree.isPartitioned(session.catalog(), table)) {
      throw OrreryException.notSupported(
          "ALTER TABLE / ADD CONSTRAINT USING INDEX is not supported on partitioned tables");
    }
    if (!name.equals(indexName)) {
      alteration.notice(
          "ALTER TABLE / ADD CONSTRAINT USING INDEX will rename index \"%s\" to \"%s\""
              .formatted(indexName, name));
      RelationRenaming.checkNewName(session, index.schemaOid(), name);
    }
    requireFree(table, key, name);
    session.apply(new CatalogChange(session.catalog()).put(adopted).put(table.nextVersion()));
    for (int number : key.isPrimary() ? index.columns() : List.<Integer>of()) {
      String column = table.column(number).name();
      alteration.add(Pass.NOT_NULL, () -> new ColumnCommands(alteration).setNotNull(column));
    }
  }
}
