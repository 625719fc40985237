package org.orrery.sql.reference;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.ReadableColumns;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;

/**
 * A foreign key with its tables as a catalog has them.
 *
 * @param table the one that references
 * @param referenced the other
 */
record ForeignKey(
    ForeignKeyEntry entry, TableEntry table, TableEntry referenced, CatalogValue catalog) {

  static ForeignKey of(ForeignKeyEntry entry, CatalogValue catalog) {
    if (catalog.relation(entry.tableOid()) instanceof TableEntry table
        && catalog.relation(entry.referencedOid()) instanceof TableEntry referenced) {
      return new ForeignKey(entry, table, referenced, catalog);
    }
    throw Invariant.broken("foreign key without tables: " + entry.name());
  }

  /** The columns that reference. */
  List<ColumnEntry> columns() {
    return Each.mapped(entry.columns(), table::column);
  }

  /** The columns that a DELETE sets. */
  List<ColumnEntry> columnsSetOnDelete() {
    return entry.columnsSetOnDelete().stream().map(table::column).toList();
  }

  /** The columns referenced, in the same order. */
  List<ColumnEntry> referencedColumns() {
    return Each.mapped(entry.referencedColumns(), referenced::column);
  }

  /** The referenced table for storage. */
  TableSchema referencedSchema() {
    return catalog.storageSchema(referenced);
  }

  /** The referenced key for storage. */
  UniqueKey key() {
    for (UniqueKey each : referencedSchema().uniqueKeys()) {
      if (each.indexOid() == entry.indexOid()) {
        return each;
      }
    }
    throw Invariant.broken("foreign key without index: " + entry.name());
  }

  /** For each column of {@link #key} its position among the foreign key's columns. */
  int[] keyOrder() {
    List<IndexEntry.Key> keys = index().keys();
    var order = new int[keys.size()];
    Arrays.setAll(order, i -> entry.referencedColumns().indexOf(keys.get(i).column()));
    return order;
  }

  /** The referenced index. */
  IndexEntry index() {
    IndexEntry index = catalog.index(entry.indexOid());
    if (index == null) {
      throw Invariant.broken("foreign key without index: " + entry.name());
    }
    return index;
  }

  /** The constraint of a table that has a bad row; a hypertable's row is in a chunk. */
  private ErrorSubject subject(@Nullable ChunkRelation chunk) {
    if (chunk != null) {
      return ErrorSubject.constraint(chunk.schemaName(), chunk.name(), entry.name());
    }
    String schema = catalog.storageSchema(table).schemaName();
    return ErrorSubject.constraint(schema, table.name(), entry.name());
  }

  private static String names(List<ColumnEntry> columns) {
    return columns.stream().map(ColumnEntry::name).collect(Collectors.joining(", "));
  }

  /**
   * {@code 23503}: nothing has the key that a row references.
   *
   * @param chunk where the row is; null in a plain table
   */
  OrreryException missing(String values, @Nullable ChunkRelation chunk, EvaluationContext context) {
    return violation(chunk)
        .withDetail(
            key(table, columns(), values, context)
                + " is not present in table \""
                + referenced.name()
                + "\".");
  }

  /** A key as messages name it: with its values for roles that may read them. */
  private static String key(
      TableEntry of, List<ColumnEntry> columns, String values, EvaluationContext context) {
    boolean isReadable =
        context
            .session(ReadableColumns.Source.class)
            .of(of.oid())
            .areReadable(columns.stream().map(ColumnEntry::number).toList());
    return isReadable ? "Key (" + names(columns) + ")=(" + values + ")" : "Key";
  }

  /** {@code 23503}: some columns of a MATCH FULL key are NULL. */
  OrreryException mixed() {
    return violation(null)
        .withDetail("MATCH FULL does not allow mixing of null and nonnull key values.");
  }

  private OrreryException violation(@Nullable ChunkRelation chunk) {
    ErrorSubject subject = subject(chunk);
    return OrreryException.of(
            SqlState.FOREIGN_KEY_VIOLATION,
            "insert or update on table \"%s\" violates foreign key constraint \"%s\"",
            String.valueOf(subject.table()),
            String.valueOf(subject.constraint()))
        .about(subject);
  }

  /** {@code 23503}: a row references a key of a partition that is to be none any more. */
  OrreryException stillNeeded(String values, EvaluationContext context) {
    return OrreryException.of(
            SqlState.FOREIGN_KEY_VIOLATION,
            "removing partition \"%s\" violates foreign key constraint \"%s\"",
            referenced.name(),
            entry.name())
        .withDetail(
            key(table, columns(), values, context)
                + " is still referenced from table \""
                + table.name()
                + "\".")
        .about(subject(null));
  }

  /**
   * {@code 23503}: a row references a key that is gone.
   *
   * @param chunk where the row is; null in a plain table
   */
  OrreryException stillReferenced(
      String values, @Nullable ChunkRelation chunk, EvaluationContext context) {
    ErrorSubject subject = subject(chunk);
    String referencing = String.valueOf(subject.table());
    return OrreryException.of(
            SqlState.FOREIGN_KEY_VIOLATION,
            "update or delete on table \"%s\" violates foreign key constraint \"%s\" on table"
                + " \"%s\"",
            referenced.name(),
            String.valueOf(subject.constraint()),
            referencing)
        .withDetail(
            key(referenced, referencedColumns(), values, context)
                + " is still referenced from table \""
                + referencing
                + "\".")
        .about(subject);
  }
}
