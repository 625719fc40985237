package org.orrery.sql.exec.eval;

import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.collation.Collation;
import org.orrery.sql.function.collation.SortKeys;

/**
 * An order between two sort keys, answered from their texts. Plans compare keys, because indexes
 * hold them. But making a whole key costs several times as much as finding the first difference.
 */
record CollatedComparison(ScalarKernel kernel, List<Expr> texts) {

  private static final Map<String, IntPredicate> ORDERS =
      Map.of(
          "bytealt", order -> order < 0,
          "byteale", order -> order <= 0,
          "byteagt", order -> order > 0,
          "byteage", order -> order >= 0);

  /** Null for any other call. */
  static @Nullable CollatedComparison of(Expr.Call call) {
    IntPredicate holds = ORDERS.get(call.function().name());
    if (holds == null || !call.function().schema().equals("pg_catalog")) {
      return null;
    }
    Expr left = call.arguments().getFirst();
    Expr right = call.arguments().getLast();
    Collation collation = collationOf(left instanceof Expr.Constant ? right : left);
    if (collation == null) {
      return null;
    }
    Expr a = text(left, collation);
    Expr b = text(right, collation);
    return a == null || b == null
        ? null
        : new CollatedComparison(SortKeys.comparison(collation, holds), List.of(a, b));
  }

  /** The collation of a text's key; null for other expressions. */
  private static @Nullable Collation collationOf(Expr key) {
    if (!(key instanceof Expr.Call call) || call.arguments().size() != 1) {
      return null;
    }
    SqlType type = call.arguments().getFirst().type().base();
    return type == BuiltinTypes.TEXT || type == BuiltinTypes.VARCHAR
        ? SortKeys.collationOf(call.function())
        : null;
  }

  private static @Nullable Expr text(Expr key, Collation collation) {
    if (key instanceof Expr.Constant(byte[] bytes, var _)) {
      byte[] text = SortKeys.textOf(collation, bytes);
      return text == null ? null : new Expr.Constant(text, BuiltinTypes.TEXT);
    }
    return key instanceof Expr.Call call && collation.equals(collationOf(key))
        ? call.arguments().getFirst()
        : null;
  }
}
