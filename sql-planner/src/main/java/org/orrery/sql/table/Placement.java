package org.orrery.sql.table;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.SessionAccess;

/** Lists relations under tablespaces. No row moves: see {@link TablespaceEntry}. */
public final class Placement {

  private final SessionAccess session;

  public Placement(SessionAccess session) {
    this.session = session;
  }

  /** A tablespace that the current role may put relations in. */
  public TablespaceEntry usable(String name) {
    TablespaceEntry tablespace = TablespaceEntry.require(session.catalog(), name);
    if (tablespace.oid() != session.catalog().database().tablespaceOid()) {
      session.permissions().require(SecuredObject.of(tablespace), Privilege.CREATE.bit());
    }
    if (tablespace.oid() == TablespaceEntry.GLOBAL.oid()) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "only shared relations can be placed in pg_global tablespace");
    }
    return tablespace;
  }

  /**
   * Where a new table or index goes: where its statement says, or else by {@code
   * default_tablespace}. As in PostgreSQL, that setting does not count for temporary relations, nor
   * when it names no tablespace.
   */
  public TablespaceEntry chosen(int schemaOid, @Nullable String named) {
    if (named != null) {
      return usable(named);
    }
    CatalogValue catalog = session.catalog();
    String usual = session.settings().text("default_tablespace");
    return TablespaceEntry.find(catalog, usual) == null
            || TemporaryObjects.isTemporary(catalog, schemaOid)
        ? Objects.requireNonNullElse(
            TablespaceEntry.find(catalog, catalog.database().tablespaceOid()),
            TablespaceEntry.DEFAULT)
        : usable(usual);
  }

  /** Places a new table or index in the {@linkplain #chosen chosen} tablespace. */
  public void created(int relationOid, int schemaOid, @Nullable String named) {
    move(relationOid, chosen(schemaOid, named));
  }

  /** Places a new partition, or its index, with its parent unless the parent was never placed. */
  public void follow(int relationOid, int parentOid) {
    String name = TablespaceEntry.nameOf(session.catalog(), parentOid);
    if (name != null) {
      move(relationOid, usable(name));
    }
  }

  /** Places a relation, which is locked. */
  public void move(int relationOid, TablespaceEntry tablespace) {
    CatalogValue catalog = session.catalog();
    int oid = tablespace.oid() == catalog.database().tablespaceOid() ? 0 : tablespace.oid();
    RelationStorageEntry before = RelationStorageEntry.of(catalog, relationOid);
    if (before.tablespaceOid() != oid) {
      // For a chunk, 0 stands for its hypertable's tablespace.
      var change =
          new CatalogChange(catalog)
              .put(before.in(catalog.isChunk(relationOid) ? tablespace.oid() : oid));
      session.apply(
          TablespaceEntry.isBuiltIn(tablespace.oid()) ? change : change.dependOn(tablespace));
    }
  }
}
