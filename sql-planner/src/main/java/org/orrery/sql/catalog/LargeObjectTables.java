package org.orrery.sql.catalog;

import java.util.Arrays;
import java.util.List;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/**
 * The tables that keep large objects. They are tables like others, so that an object commits with
 * the row that names it; {@code pg_largeobject} and {@code pg_largeobject_metadata} show them.
 */
public final class LargeObjectTables {

  /** Each object and who owns it. */
  public static final int OBJECT = 14_160;

  /** The place of the owner among the columns of {@link #OBJECT}. */
  public static final int OWNER_POSITION = 1;

  private static final int OBJECT_KEY = 14_161;

  /** Pieces of the objects' contents. */
  public static final int PAGE = 14_162;

  private static final int PAGE_KEY = 14_163;

  static final List<CatalogEntry> ALL =
      List.of(
          table(
              OBJECT,
              "large_object",
              column(1, "loid", BuiltinTypes.OID),
              column(2, "owner", BuiltinTypes.OID)),
          key(OBJECT_KEY, OBJECT, "large_object_pkey", 1),
          table(
              PAGE,
              "large_object_page",
              column(1, "loid", BuiltinTypes.OID),
              column(2, "page", BuiltinTypes.INT4),
              column(3, "data", BuiltinTypes.BYTEA)),
          key(PAGE_KEY, PAGE, "large_object_page_pkey", 1, 2));

  private LargeObjectTables() {}

  private static ColumnEntry column(int number, String name, SqlType type) {
    return new ColumnEntry(number, name, type, -1, true, null, null);
  }

  private static TableEntry table(int oid, String name, ColumnEntry... columns) {
    return new TableEntry(
        oid,
        SystemSchemas.PG_TOAST,
        name,
        SystemSchemas.POSTGRES_ROLE,
        oid,
        1,
        List.of(columns),
        columns.length,
        List.of(),
        null);
  }

  private static IndexEntry key(int oid, int tableOid, String name, int... columns) {
    List<IndexEntry.Key> keys =
        Arrays.stream(columns)
            .mapToObj(column -> new IndexEntry.Key(column, null, false, false))
            .toList();
    return new IndexEntry(oid, SystemSchemas.PG_TOAST, name, tableOid, keys, true, true, 0);
  }
}
