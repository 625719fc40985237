package org.orrery.sql.session;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;

/** Compares a table's columns and keys in a transaction with those that a rollback would leave. */
public final class CommittedSchemas {

  private CommittedSchemas() {}

  /** Whether a table's chunks may take over its schema: no rollback would have to take it back. */
  @SuppressWarnings("ReferenceEquality") // Versions of the catalog are told apart by identity.
  public static boolean isAsCommitted(TransactionAccess session, TableEntry table) {
    CatalogValue newest = session.catalogOf(session.catalog().database());
    if (newest == session.catalog() && newest.relation(table.oid()) == table) {
      return true;
    }
    TableSchema committed = of(newest, table.oid());
    return committed != null
        && committed.storageId() == table.storageId()
        && isSame(committed, session.catalog().storageSchema(table));
  }

  /** A table's schema in a committed catalog; null when the table is not there. */
  public static @Nullable TableSchema of(CatalogValue committed, int oid) {
    return committed.relation(oid) instanceof TableEntry table
        ? committed.storageSchema(table)
        : null;
  }

  /** Whether rows and keys are the same in both; names and what speeds reading up may differ. */
  public static boolean isSame(TableSchema a, TableSchema b) {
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
}
