package org.orrery.sql.catalog;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * An access method, which has the handler of a built-in one.
 *
 * @param indexMethod the built-in method for indexes whose handler it has; null for a method for
 *     tables, which has the handler of {@code heap}
 */
public record AccessMethodEntry(int oid, String name, @Nullable String indexMethod)
    implements NamedEntry {

  /** The method of all tables that name no other. */
  public static final AccessMethodEntry HEAP = new AccessMethodEntry(2, "heap", null);

  /** The method of a name, or null. */
  public static @Nullable AccessMethodEntry find(Catalog catalog, String name) {
    int builtIn = OperatorClasses.BUILT_IN.method(name);
    if (builtIn != 0
        && AvailableExtension.isCreated(catalog, AvailableExtension.ofBuiltIn(builtIn))) {
      return new AccessMethodEntry(builtIn, name, name);
    }
    return name.equals(HEAP.name) ? HEAP : catalog.find(AccessMethodEntry.class, 0, name);
  }

  /** The OID of the method of a name; 0 when there is none. */
  public static int oidOf(Catalog catalog, String name) {
    AccessMethodEntry method = find(catalog, name);
    return method == null ? 0 : method.oid;
  }

  /**
   * The built-in method whose abilities a method for indexes has.
   *
   * @throws OrreryException {@code 42704} when there is no such method
   */
  public static String builtInOf(Catalog catalog, String name) {
    AccessMethodEntry method = find(catalog, name);
    if (method == null || method.indexMethod == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT, "access method \"%s\" does not exist", name);
    }
    return method.indexMethod;
  }

  /** The name of the handler's function. */
  public String handler() {
    return switch (indexMethod) {
      case null -> "heap_tableam_handler";
      case "btree" -> "bthandler";
      case "bloom" -> "blhandler";
      case "spgist" -> "spghandler";
      default -> indexMethod + "handler";
    };
  }

  @Override
  public int classOid() {
    return SystemClasses.PG_AM;
  }

  @Override
  public String noun() {
    return "access method";
  }

  @Override
  public AccessMethodEntry withPlace(int newNamespace, String newName, int newOwnerOid) {
    return new AccessMethodEntry(oid, newName, indexMethod);
  }
}
