package org.orrery.sql.table;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.schema.ColumnSchema;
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
        isOlder ? committedSchema(committed, oid) : written.putIfAbsent(table.storageId(), schema);
    if (known == null || isSame(known, schema)) {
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

  /** Whether a table's chunks may take over its schema: no rollback would have to take it back. */
  @SuppressWarnings("ReferenceEquality") // Versions of the catalog are told apart by identity.
  public static boolean isAsCommitted(SessionAccess session, TableEntry table) {
    CatalogValue newest = session.catalogOf(session.catalog().database());
    if (newest == session.catalog() && newest.relation(table.oid()) == table) {
      return true;
    }
    TableSchema committed = committedSchema(newest, table.oid());
    return committed != null
        && committed.storageId() == table.storageId()
        && isSame(committed, session.catalog().storageSchema(table));
  }

  private static @Nullable TableSchema committedSchema(CatalogValue committed, int oid) {
    return committed.relation(oid) instanceof TableEntry table
        ? committed.storageSchema(table)
        : null;
  }

  /** Whether rows and keys are the same in both; names and what speeds reading up may differ. */
  private static boolean isSame(TableSchema a, TableSchema b) {
    List<ColumnSchema> columns = a.columns();
    if (columns.size() != b.columns().size()
        || !a.uniqueKeys().equals(b.uniqueKeys())
        || !Objects.equals(a.identity(), b.identity())) {
      return false;
    }
    for (int i = 0; i < columns.size(); i++) {
      ColumnSchema column = columns.get(i);
      ColumnSchema other = b.columns().get(i);
      if (column.columnId() != other.columnId()
          || column.kind() != other.kind()
          || !Objects.deepEquals(column.missingValue(), other.missingValue())) {
        return false;
      }
    }
    return true;
  }

  /** Forgets all, at the transaction's end. */
  public void clear() {
    written.clear();
  }
}
