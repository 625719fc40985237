package org.orrery.sql.exec.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;

/** Conditions on integers and times that a scan's bounds say as exactly. */
public final class LongBounds {

  /** Comparison functions that compare the longs their arguments are. */
  private static final Map<String, Comparison> OF_LONGS = ofLongs();

  private LongBounds() {}

  /** The scan's bound that says the same as a conjunct; null for none. */
  public static @Nullable Bound saying(Expr conjunct, TableScan scan) {
    if (!(conjunct instanceof Expr.Call call) || call.arguments().size() != 2) {
      return null;
    }
    Comparison comparison = OF_LONGS.get(call.function().name());
    if (comparison == null) {
      return null;
    }
    Expr left = call.arguments().get(0);
    Expr right = call.arguments().get(1);
    Bound asWritten = bound(left, comparison, right, scan);
    return asWritten != null ? asWritten : bound(right, flipped(comparison), left, scan);
  }

  /**
   * Whether a conjunct that holds for a value of a column holds for all greater ones too, or for
   * all lesser ones, because it only compares the column with something else.
   */
  static boolean isOpenTowards(Expr conjunct, int column, boolean isGreater) {
    if (!(conjunct instanceof Expr.Call call) || !Oids.isBuiltIn(call.function().oid())) {
      return false;
    }
    Comparison comparison = OF_LONGS.get(call.function().name());
    for (int side = 0; comparison != null && side < 2; side++) {
      if (call.arguments().get(side) instanceof Expr.Input input
          && input.index() == column
          && !Exprs.inputs(call.arguments().get(1 - side)).contains(column)) {
        return switch (side == 0 ? comparison : flipped(comparison)) {
          case GREATER, GREATER_OR_EQUAL -> isGreater;
          case LESS, LESS_OR_EQUAL -> !isGreater;
          case EQUAL, ANY -> false;
        };
      }
    }
    return false;
  }

  private static @Nullable Bound bound(
      Expr side, Comparison comparison, Expr value, TableScan scan) {
    Expr bare = side instanceof Expr.Relabel(Expr operand, var _) ? operand : side;
    if (!(bare instanceof Expr.Input(int index, var type))
        || index >= scan.columns().size()
        || type.kind() != PhysicalKind.LONG) {
      return null;
    }
    int column = scan.columns().get(index);
    for (int i = 0; i < scan.bounds().size(); i++) {
      Bound bound = scan.bounds().get(i);
      if (bound.column() == column
          && bound.comparison() == comparison
          && bound.value().equals(value)) {
        return bound;
      }
    }
    return null;
  }

  private static Map<String, Comparison> ofLongs() {
    Map<String, Comparison> byName = new HashMap<>();
    for (String types :
        List.of(
            "int2",
            "int4",
            "int8",
            "int24",
            "int28",
            "int42",
            "int48",
            "int82",
            "int84",
            "date_",
            "timestamp_",
            "timestamptz_")) {
      byName.put(types + "eq", Comparison.EQUAL);
      byName.put(types + "lt", Comparison.LESS);
      byName.put(types + "le", Comparison.LESS_OR_EQUAL);
      byName.put(types + "gt", Comparison.GREATER);
      byName.put(types + "ge", Comparison.GREATER_OR_EQUAL);
    }
    return Map.copyOf(byName);
  }

  private static Comparison flipped(Comparison comparison) {
    return switch (comparison) {
      case LESS -> Comparison.GREATER;
      case LESS_OR_EQUAL -> Comparison.GREATER_OR_EQUAL;
      case GREATER -> Comparison.LESS;
      case GREATER_OR_EQUAL -> Comparison.LESS_OR_EQUAL;
      case EQUAL, ANY -> comparison;
    };
  }
}
