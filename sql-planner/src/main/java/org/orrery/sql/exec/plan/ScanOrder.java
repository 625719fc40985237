package org.orrery.sql.exec.plan;

import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.kernel.CanonicalValue;

/**
 * Tells for which types storage's statistics and indexes follow the order of the comparison
 * operators. For these types, comparing a column with a value says which rows to look up.
 */
public final class ScanOrder {

  private ScanOrder() {}

  /** Whether storage orders values of a type as SQL does. */
  public static boolean isKept(SqlType type) {
    return TypeOrder.isOfLongs(type)
        || isText(type)
        || isFloat(type)
        || isAddress(type)
        || type == BuiltinTypes.NUMERIC
        || type == BuiltinTypes.UUID
        || type == BuiltinTypes.LTREE
        || type == BuiltinTypes.BIT
        || type == BuiltinTypes.VARBIT
        || type == BuiltinTypes.BYTEA;
  }

  /** Whether storage finds ranges of a type's values, and an index gives them in order. */
  public static boolean isRanged(SqlType type) {
    return isKept(type) || type == BuiltinTypes.INTERVAL;
  }

  /** Whether storage finds the values of a type that equal a given one. */
  public static boolean isFound(SqlType type) {
    return isRanged(type) || TypeOrder.isUnsigned(type);
  }

  /**
   * Whether a type's values have parts, and are equal only with equal bytes. Storage finds them
   * too, but its order is not theirs.
   */
  public static boolean isFoundByBytes(SqlType type) {
    boolean hasParts =
        type.isArray()
            || type.variety() == SqlType.Variety.RANGE
            || type.variety() == SqlType.Variety.MULTIRANGE
            || type == BuiltinTypes.TIMETZ
            || type == BuiltinTypes.HSTORE;
    return hasParts && !type.isDefined() && !CanonicalValue.isNeeded(type);
  }

  /** Whether values of two such types are in one order, so that they compare as they are kept. */
  public static boolean isSame(SqlType column, SqlType value) {
    return column == value
        || (column.isInteger() && value.isInteger())
        || (isText(column) && isText(value))
        || (isFloat(column) && isFloat(value))
        || (isAddress(column) && isAddress(value));
  }

  private static boolean isText(SqlType type) {
    return type == BuiltinTypes.TEXT || type == BuiltinTypes.VARCHAR || type == BuiltinTypes.NAME;
  }

  private static boolean isAddress(SqlType type) {
    return type == BuiltinTypes.INET || type == BuiltinTypes.CIDR;
  }

  private static boolean isFloat(SqlType type) {
    return type == BuiltinTypes.FLOAT4 || type == BuiltinTypes.FLOAT8;
  }
}
