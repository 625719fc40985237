package org.orrery.sql.catalog;

import org.orrery.data.type.SqlType;

/** Says whether the server's own statements may group and join values of a type by {@code =}. */
public final class TypeEquality {
  private TypeEquality() {}

  /** Some types lack the operator, and for shapes it compares areas. */
  public static boolean exists(SqlType type) {
    SqlType base = type.base();
    SqlType element = base.isArray() ? base.element() : null;
    if (element != null) {
      return exists(element);
    }
    return base.isRow()
        ? base.attributes().stream().allMatch(each -> exists(each.type()))
        : OperatorClasses.BUILT_IN.find(IndexEntry.BTREE, null, base) != 0
            || OperatorClasses.BUILT_IN.find("hash", null, base) != 0;
  }
}
