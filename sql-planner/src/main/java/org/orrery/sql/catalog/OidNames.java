package org.orrery.sql.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.parser.ast.TypeName;

/**
 * How stored text names a user's object, so that it means the same whatever the object is called
 * and whatever the search path: by a prefix and its OID, as in {@code "#16400"}.
 */
public final class OidNames {

  /** What such names begin with. An extension's name may follow in place of an OID. */
  public static final String PREFIX = "#";

  private OidNames() {}

  /** Whether a type belongs to a user or an extension, so that the search path may miss it. */
  public static boolean isNamedByOid(SqlType type) {
    return type.isDefined() || AvailableExtension.ofType(type.oid()) != null;
  }

  /** The name for a syntax tree. */
  public static String of(int oid) {
    return PREFIX + Integer.toUnsignedString(oid);
  }

  /** The name for SQL text. */
  public static String quoted(int oid) {
    return "\"" + of(oid) + "\"";
  }

  /** The type that stored text names; null for a built-in type without a schema. */
  public static @Nullable SqlType type(Catalog catalog, TypeName name) {
    SqlType type = type(catalog, name.names());
    return type != null && !name.arrayBounds().isEmpty() && type.array() != null
        ? type.array()
        : type;
  }

  static @Nullable SqlType type(Catalog catalog, List<String> name) {
    int oid = StoredFunction.oid(List.of(name.getLast(), ""));
    return oid == 0 && name.size() == 2
        ? catalog.type(name.getFirst(), name.getLast())
        : catalog.type(oid);
  }
}
