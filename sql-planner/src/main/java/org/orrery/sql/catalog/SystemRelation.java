package org.orrery.sql.catalog;

import java.util.List;
import java.util.stream.Stream;
import org.orrery.sql.exec.plan.RowSource;

/**
 * A built-in relation: a system catalog or view, made of the catalog and the registry when it is
 * read.
 *
 * @param isView whether {@code pg_class} calls it a view
 * @param rows makes its rows, columns in order and then the unlisted ones
 * @param unlisted columns that only an earlier release of TimescaleDB had. A query can name them,
 *     as it can name {@code tableoid}; a star and the catalogs leave them out.
 */
public record SystemRelation(
    int oid,
    int schemaOid,
    String name,
    List<ColumnEntry> columns,
    boolean isView,
    RowSource rows,
    List<ColumnEntry> unlisted)
    implements Relation {
  public SystemRelation {
    columns = List.copyOf(columns);
    unlisted = List.copyOf(unlisted);
  }

  /** A relation whose columns are all listed. */
  public SystemRelation(
      int oid,
      int schemaOid,
      String name,
      List<ColumnEntry> columns,
      boolean isView,
      RowSource rows) {
    this(oid, schemaOid, name, columns, isView, rows, List.of());
  }

  /** Whether it is a table of {@code pg_catalog}, whose rows have a {@code ctid}. */
  public boolean isCatalog() {
    return !isView && schemaOid == SystemSchemas.PG_CATALOG;
  }

  /** The relation as a scan reads it: with the unlisted columns after the others. */
  public SystemRelation widened() {
    return unlisted.isEmpty()
        ? this
        : new SystemRelation(
            oid,
            schemaOid,
            name,
            Stream.concat(columns.stream(), unlisted.stream()).toList(),
            isView,
            rows);
  }
}
