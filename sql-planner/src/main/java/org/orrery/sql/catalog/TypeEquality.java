package org.orrery.sql.catalog;

import java.util.List;
import org.orrery.data.type.SqlType;

/** Says whether the server's own statements may group and join values of a type by {@code =}. */
public final class TypeEquality {
  private TypeEquality() {}

  /** Some types lack the operator, and for shapes it compares areas. */
  public static boolean exists(SqlType type) {
    return hasClass(type, List.of(IndexEntry.BTREE, "hash"));
  }

  /** Whether they may also sort the values. */
  public static boolean hasOrder(SqlType type) {
    return hasClass(type, List.of(IndexEntry.BTREE));
  }

  private static boolean hasClass(SqlType type, List<String> methods) {
    SqlType base = type.base();
    SqlType element = base.isArray() ? base.element() : null;
    if (element != null) {
      return hasClass(element, methods);
    }
    return base.isRow()
        ? base.attributes().stream().allMatch(each -> hasClass(each.type(), methods))
        : methods.stream().anyMatch(each -> OperatorClasses.BUILT_IN.find(each, null, base) != 0);
  }
}
