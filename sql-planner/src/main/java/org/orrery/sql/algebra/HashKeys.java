package org.orrery.sql.algebra;

import java.util.List;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.time.ComparedTimes;

/**
 * Two values as keys of one hash table, which are equal exactly when PostgreSQL's {@code =} holds
 * between the values.
 */
public record HashKeys(Expr left, Expr right) {

  /** Keys for two compared values, whose types have keys in common. */
  public static HashKeys of(Expr left, Expr right) {
    FunctionDef ofLeft = ComparedTimes.conversion(left.type(), right.type());
    FunctionDef ofRight = ComparedTimes.conversion(right.type(), left.type());
    return new HashKeys(
        ofLeft == null ? left : Expr.Call.of(ofLeft, left),
        ofRight == null ? right : Expr.Call.of(ofRight, right));
  }

  /** Whether values of two types have keys in common. */
  public static boolean areComparable(SqlType a, SqlType b) {
    return isSame(a, b)
        || haveSameFields(a, b)
        || ComparedTimes.conversion(a, b) != null
        || ComparedTimes.conversion(b, a) != null;
  }

  /** Whether two composite types differ only in names, as those of a table and its copy do. */
  private static boolean haveSameFields(SqlType a, SqlType b) {
    return a.variety() == SqlType.Variety.COMPOSITE
        && b.variety() == SqlType.Variety.COMPOSITE
        && fieldTypes(a).equals(fieldTypes(b));
  }

  private static List<SqlType> fieldTypes(SqlType composite) {
    return composite.attributes().stream().map(SqlType.Attribute::type).toList();
  }

  /** Whether equal values of the two types are equal keys as they are. */
  public static boolean isSame(SqlType a, SqlType b) {
    return (a == b && !isGeometric(a))
        || (isIntegral(a) && isIntegral(b))
        || (isText(a) && isText(b))
        || (a.kind() == PhysicalKind.DOUBLE && b.kind() == PhysicalKind.DOUBLE);
  }

  /** Types whose values are equal when their bytes are. */
  private static boolean isText(SqlType type) {
    return switch (type.name()) {
      case "name", "text", "varchar" -> true;
      default -> false;
    };
  }

  /** Types whose {@code =} compares areas, lengths, or places that are near each other. */
  public static boolean isGeometric(SqlType type) {
    return switch (type.name()) {
      case "box", "circle", "line", "lseg", "path", "point", "polygon" -> true;
      default -> false;
    };
  }

  private static boolean isIntegral(SqlType type) {
    return switch (type.name()) {
      case "int2", "int4", "int8", "oid" -> true;
      default -> type.name().startsWith("reg");
    };
  }
}
