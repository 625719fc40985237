package org.orrery.sql.catalog;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.function.FunctionRegistry;

/**
 * Names such as {@code orrery.cluster} and {@code orrery.drain}.
 *
 * <p>There is no built-in schema {@code orrery}, since users may have one of their own. The objects
 * are in {@code pg_catalog} as {@code pg_orrery_cluster} and so on, where listings and dumps pass
 * over them. A query's {@code orrery.x} means {@code pg_orrery_x} unless a user has made an {@code
 * orrery.x}.
 */
public final class ClusterNames {

  /** What stands before the short names. */
  public static final String SCHEMA = "orrery";

  /** What the names in {@code pg_catalog} begin with. */
  public static final String PREFIX = "pg_orrery_";

  private static final Set<String> FUNCTIONS =
      Set.of("add_nodes", "remove_node", "drain", "move_chunk");

  private ClusterNames() {}

  /** The built-in relation that a qualified name stands for; null for all other names. */
  public static @Nullable Relation relation(Catalog catalog, String schemaName, String name) {
    if (!schemaName.equals(SCHEMA)) {
      return null;
    }
    SchemaEntry users = catalog.schema(SCHEMA);
    return users != null && catalog.relation(users.oid(), name) != null
        ? null
        : catalog.relation(SystemSchemas.PG_CATALOG, PREFIX + name);
  }

  /**
   * The name in {@code pg_catalog} of a relation or function that a value such as {@code
   * 'orrery.cluster'::regclass} names; other names as they are. Beside a user's schema {@code
   * orrery} it means only that schema's objects, since scripts ask so whether they have made one.
   */
  public static List<String> identifier(Catalog catalog, List<String> name) {
    if (name.size() < 2
        || !name.get(name.size() - 2).equals(SCHEMA)
        || catalog.schema(SCHEMA) != null) {
      return name;
    }
    Relation view = relation(catalog, SCHEMA, name.getLast());
    return view != null ? List.of("pg_catalog", view.name()) : function(catalog.functions(), name);
  }

  /** The name of the built-in function that a name stands for; other names as they are. */
  public static List<String> function(FunctionRegistry functions, List<String> name) {
    boolean isOurs =
        name.size() > 1
            && name.get(name.size() - 2).equals(SCHEMA)
            && FUNCTIONS.contains(name.getLast())
            && functions.functions(name.getLast()).stream()
                .noneMatch(each -> each.schema().equals(SCHEMA));
    return isOurs ? List.of("pg_catalog", PREFIX + name.getLast()) : name;
  }
}
