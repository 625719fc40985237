package org.orrery.sql.catalog;

import java.util.List;
import org.orrery.data.type.Oids;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Temporary tables, views, sequences and functions: ordinary entries in a session's own schema,
 * which goes when the session ends. The next start removes any that a crash has left.
 */
public final class TemporaryObjects {

  /** What statements call the session's own schema. */
  public static final String ALIAS = "pg_temp";

  /** What the names of sessions' schemas begin with. */
  public static final String PREFIX = TableSchema.TEMPORARY_PREFIX;

  private TemporaryObjects() {}

  /**
   * The name for a new session's schema. An earlier session with its process id may have left one
   * behind, whose objects would come first in the search path.
   */
  public static String freeSchemaName(Catalog catalog, int processId) {
    String name = PREFIX + Integer.toUnsignedString(processId);
    String free = name;
    for (int i = 1; catalog.schema(free) != null; i++) {
      free = name + "_" + i;
    }
    return free;
  }

  /** Whether a schema is a session's temporary schema. */
  public static boolean isTemporary(SchemaEntry schema) {
    return schema.name().startsWith(PREFIX);
  }

  /** Whether a relation or index is in a session's schema. */
  public static boolean isTemporary(Catalog catalog, int schemaOid) {
    SchemaEntry schema = schemaOid < Oids.FIRST_OF_USERS ? null : catalog.schema(schemaOid);
    return schema != null && isTemporary(schema);
  }

  /**
   * Whether stored rows of a lasting table need something in a schema: for a dimension, or for a
   * field of their composite values. A change of the catalog alone would leave them unreadable.
   */
  public static boolean isNeededByRows(CatalogValue catalog, SchemaEntry schema) {
    List<ObjectAddress> objects = new Cascade(catalog, List.of(ObjectAddress.of(schema))).objects();
    var removal = new Removal(catalog, objects);
    Dependencies graph = catalog.dependencies();
    for (ObjectAddress object : objects) {
      if (!removal.leavesHolder(object)) {
        continue;
      }
      if (object.classOid() == SystemClasses.PG_PARTITIONED_TABLE) {
        return true;
      }
      if (object.isColumn()
          && (isDimension(graph, object)
              || graph.columnsOfType(graph.typeWith(object)).stream()
                  .anyMatch(use -> use.table().schemaOid() != schema.oid()))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isDimension(Dependencies graph, ObjectAddress column) {
    return graph.holder(column) instanceof TableEntry table
        && table.hypertable() != null
        && table.hypertable().isPartitionedBy(column.part());
  }

  /**
   * The change that drops schemas with all that is in them or needs it. None of them may be
   * {@linkplain #isNeededByRows needed by rows}.
   */
  public static CatalogChange dropping(CatalogValue catalog, List<SchemaEntry> schemas) {
    List<ObjectAddress> named = schemas.stream().map(ObjectAddress::of).toList();
    return new Removal(catalog, new Cascade(catalog, named).objects()).change();
  }
}
