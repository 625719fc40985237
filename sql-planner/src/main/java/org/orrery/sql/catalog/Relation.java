package org.orrery.sql.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.storage.api.schema.ColumnSchema;

/** What can stand in FROM: a table, a chunk of one, a view, or a built-in relation. */
public sealed interface Relation
    permits TableEntry, ChunkRelation, ViewEntry, SequenceEntry, SystemRelation {

  /** Its {@code pg_class} OID. */
  int oid();

  /** OID of its schema. */
  int schemaOid();

  /** Its name. */
  String name();

  /** Live columns, by attribute number. */
  List<ColumnEntry> columns();

  /** The column of a name; null when there is none. */
  default @Nullable ColumnEntry column(String columnName) {
    for (ColumnEntry column : columns()) {
      if (column.name().equals(columnName)) {
        return column;
      }
    }
    return null;
  }

  /** The column of an attribute number; null when there is none. */
  default @Nullable ColumnEntry columnNumbered(int number) {
    List<ColumnEntry> all = columns();
    for (int attempt = 0; attempt < all.size(); attempt++) {
      ColumnEntry column = all.get(ColumnSchema.likelyPlace(number, all.size(), attempt));
      if (column.number() == number) {
        return column;
      }
    }
    return null;
  }

  /**
   * The column of a name.
   *
   * @throws OrreryException {@code 42703} when there is none
   */
  default ColumnEntry requireColumn(String columnName) {
    ColumnEntry column = column(columnName);
    if (column == null) {
      throw ColumnErrors.undefined(columnName, name());
    }
    return column;
  }
}
