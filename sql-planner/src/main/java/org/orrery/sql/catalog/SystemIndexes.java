package org.orrery.sql.catalog;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The indexes and keys of the system catalogs, as PostgreSQL lists them. They are no entries of a
 * catalog: the rows of system relations are computed, and are looked up by any column. Thread-safe.
 */
public final class SystemIndexes {

  /** All of them. */
  public static final List<IndexEntry> ALL =
      Resources.named("index.tsv").stream().map(SystemIndexes::index).toList();

  private static final Map<Integer, IndexEntry> BY_OID =
      ALL.stream().collect(Collectors.toUnmodifiableMap(IndexEntry::oid, each -> each));

  private static final Map<String, IndexEntry> BY_NAME =
      ALL.stream().collect(Collectors.toUnmodifiableMap(IndexEntry::name, each -> each));

  private static final Map<Integer, List<IndexEntry>> BY_TABLE =
      ALL.stream().collect(Collectors.groupingBy(IndexEntry::tableOid));

  private SystemIndexes() {}

  private static IndexEntry index(Map<String, String> row) {
    return new IndexEntry(
        Integer.parseInt(row.get("indexrelid")),
        SystemSchemas.PG_CATALOG,
        Objects.requireNonNull(row.get("relname")),
        Integer.parseInt(row.get("indrelid")),
        IndexEntry.BTREE,
        Stream.of(Objects.requireNonNull(row.get("indkey")).split(" "))
            .map(number -> new IndexEntry.Key(Integer.parseInt(number), null, false, false))
            .toList(),
        List.of(),
        null,
        "t".equals(row.get("indisunique")),
        false,
        "t".equals(row.get("indisprimary")),
        Integer.parseInt(row.get("conoid")),
        null,
        List.of());
  }

  /** The index of an OID, or null. */
  public static @Nullable IndexEntry find(int oid) {
    return BY_OID.get(oid);
  }

  /** The index of a name in a schema, or null. */
  static @Nullable IndexEntry find(int schemaOid, String name) {
    return schemaOid == SystemSchemas.PG_CATALOG ? BY_NAME.get(name) : null;
  }

  /** The index of a key, or null. */
  static @Nullable IndexEntry ofConstraint(int oid) {
    return oid == 0
        ? null
        : ALL.stream().filter(each -> each.constraintOid() == oid).findAny().orElse(null);
  }

  /** The indexes of any relation that the catalogs list. */
  public static List<IndexEntry> listed(Catalog catalog, int relationOid) {
    List<IndexEntry> own = BY_TABLE.get(relationOid);
    return own == null ? catalog.allIndexes(relationOid) : own;
  }
}
