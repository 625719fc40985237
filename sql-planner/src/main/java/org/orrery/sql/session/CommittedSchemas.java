package org.orrery.sql.session;

import java.util.Objects;
import java.util.stream.IntStream;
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
    return inSameStorage(newest, table) != null && !mayBeTakenBack(session, table);
  }

  /**
   * Whether a rollback, also one to a savepoint, would leave the table's storage with other columns
   * or keys than it has now.
   */
  @SuppressWarnings("ReferenceEquality") // Versions of an entry are told apart by identity.
  public static boolean mayBeTakenBack(TransactionAccess session, TableEntry table) {
    CatalogValue now = session.catalog();
    for (SavedCatalog saved = session.savedCatalog(); saved != null; saved = saved.earlier()) {
      TableEntry then = inSameStorage(saved.own(), table);
      // What the transaction had not changed by then, others may have changed since.
      if (then == null || then == saved.committed().relation(table.oid())) {
        break;
      }
      if (then != table && !isSame(saved.own().storageSchema(then), now.storageSchema(table))) {
        return true;
      }
    }
    CatalogValue newest = session.catalogOf(now.database());
    TableEntry committed = inSameStorage(newest, table);
    // A newer version is another transaction's, which has committed this moment.
    return committed != null
        && committed.version() < table.version()
        && !isSame(newest.storageSchema(committed), now.storageSchema(table));
  }

  /** A table as it is committed; null unless its rows are in the same storage. */
  public static @Nullable TableEntry committed(TransactionAccess session, TableEntry table) {
    return inSameStorage(session.catalogOf(session.catalog().database()), table);
  }

  /**
   * Whether chunks can take rows of the table's present columns and still serve after any rollback.
   */
  public static boolean mayBeTentative(TransactionAccess session, TableEntry table) {
    TableSchema now = session.catalog().storageSchema(table);
    CatalogValue newest = session.catalogOf(session.catalog().database());
    TableEntry committed = inSameStorage(newest, table);

    for (SavedCatalog saved = session.savedCatalog(); saved != null; saved = saved.earlier()) {
      TableEntry then = inSameStorage(saved.own(), table);
      if (then != null && !agree(saved.own().storageSchema(then), now)) {
        return false;
      }
    }
    return committed == null || agree(newest.storageSchema(committed), now);
  }

  /** A table as another catalog has it; null unless its rows are in the same storage there. */
  private static @Nullable TableEntry inSameStorage(CatalogValue other, TableEntry table) {
    return other.relation(table.oid()) instanceof TableEntry found
            && found.storageId() == table.storageId()
        ? found
        : null;
  }

  /** Whether rows and keys are the same in both; names of columns and indexes may differ. */
  private static boolean isSame(TableSchema a, TableSchema b) {
    return a.uniqueKeys().equals(b.uniqueKeys())
        && Objects.equals(a.identity(), b.identity())
        && a.columns().size() == b.columns().size()
        && IntStream.range(0, a.columns().size())
            .allMatch(i -> a.columns().get(i).isStoredAs(b.columns().get(i)));
  }

  /**
   * Whether a later schema stores each column as an earlier one does, or has added it to the
   * table's own.
   */
  private static boolean agree(TableSchema earlier, TableSchema later) {
    for (ColumnSchema column : later.columns()) {
      int place = earlier.indexOf(column.columnId());
      if (place < 0
          ? column.columnId() >= TableSchema.WRITER_ID
          : !column.isStoredAs(earlier.columns().get(place))) {
        return false;
      }
    }
    return true;
  }
}
