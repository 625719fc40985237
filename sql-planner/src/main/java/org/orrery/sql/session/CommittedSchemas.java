package org.orrery.sql.session;

import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;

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

  /**
   * The committed schema with the transaction's new keys as tentative ones; null if the table's
   * columns or its committed keys have changed too.
   */
  public static @Nullable TableSchema withTentativeKeys(
      TransactionAccess session, TableEntry table) {
    CatalogValue newest = session.catalogOf(session.catalog().database());
    TableEntry committed = inSameStorage(newest, table);
    if (committed == null) {
      return null;
    }
    TableSchema before = newest.storageSchema(committed);
    TableSchema now = session.catalog().storageSchema(table);
    if (!before.qualifiedName().equals(now.qualifiedName())
        || !hasSameColumns(
            before, now, (a, b) -> a.name().equals(b.name()) && a.isNotNull() == b.isNotNull())
        || !Objects.equals(before.partitioning(), now.partitioning())
        || !now.uniqueKeys().containsAll(before.uniqueKeys())) {
      return null;
    }
    return before.withMoreKeys(
        now.uniqueKeys().stream()
            .filter(key -> !before.uniqueKeys().contains(key))
            .map(UniqueKey::asTentative)
            .toList());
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
        && hasSameColumns(a, b, (_, _) -> true);
  }

  /** Whether rows are stored alike in both, and their columns agree in a further respect. */
  private static boolean hasSameColumns(
      TableSchema a, TableSchema b, BiPredicate<ColumnSchema, ColumnSchema> agree) {
    List<ColumnSchema> columns = a.columns();
    if (columns.size() != b.columns().size()) {
      return false;
    }
    for (int i = 0; i < columns.size(); i++) {
      ColumnSchema column = columns.get(i);
      ColumnSchema other = b.columns().get(i);
      if (column.columnId() != other.columnId()
          || column.kind() != other.kind()
          || !Objects.deepEquals(column.missingValue(), other.missingValue())
          || !agree.test(column, other)) {
        return false;
      }
    }
    return true;
  }
}
