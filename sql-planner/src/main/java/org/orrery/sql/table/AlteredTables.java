package org.orrery.sql.table;

import java.util.HashMap;
import java.util.Map;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.session.CommittedSchemas;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Tables whose columns or keys a transaction has changed before it writes to them. A chunk has one
 * schema. It adopts a writer's newer schema, and keeps that schema even if the writer rolls back.
 * So the rows first move to a storage of the transaction's own, which a rollback takes away. One
 * transaction's; used by its thread.
 */
public final class AlteredTables {

  /** What the storages that the transaction has made were written with last. */
  private final Map<Long, TableSchema> written = new HashMap<>();

  /**
   * Makes a relation ready to be written to.
   *
   * @param committed the catalog without the transaction's changes
   * @param canUndo whether a part of the transaction may be rolled back alone
   * @return whether its rows have moved, so that plans for it must be made anew
   */
  public boolean settle(
      SessionAccess session, CatalogValue committed, boolean canUndo, Relation relation) {
    TableEntry named = relation instanceof ChunkRelation chunk ? chunk.table() : null;
    int oid = named == null ? relation.oid() : named.oid();
    if (!(session.catalog().relation(oid) instanceof TableEntry table)) {
      return false;
    }
    TableSchema schema = session.catalog().storageSchema(table);
    boolean isOlder =
        committed.relation(oid) instanceof TableEntry before
            && before.storageId() == table.storageId();
    TableSchema known =
        isOlder
            ? CommittedSchemas.of(committed, oid)
            : written.putIfAbsent(table.storageId(), schema);
    if (known == null || CommittedSchemas.isSame(known, schema)) {
      return false;
    }
    if (!isOlder && !canUndo) {
      written.put(table.storageId(), schema);
      return false;
    }

    new TableRewrite(session).copy(table, new CatalogChange(session.catalog()));
    if (session.catalog().relation(oid) instanceof TableEntry moved) {
      written.put(moved.storageId(), session.catalog().storageSchema(moved));
    }
    return true;
  }

  /** Forgets all, at the transaction's end. */
  public void clear() {
    written.clear();
  }
}
