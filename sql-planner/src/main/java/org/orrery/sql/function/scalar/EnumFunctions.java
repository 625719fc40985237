package org.orrery.sql.function.scalar;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.EnumLabels;
import org.orrery.data.type.EnumLabels.Label;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.array.ArrayElements;
import org.orrery.sql.function.kernel.Comparison;
import org.orrery.sql.function.kernel.Kernels;

/** Functions of enums, whose values are numbers in their order. */
final class EnumFunctions {

  private EnumFunctions() {}

  static void bind(Bindings to) {
    for (Comparison comparison : Comparison.values()) {
      to.scalar(comparison.longs(), "enum_" + comparison.suffix() + "(anyenum,anyenum)");
    }
    to.scalar(
        Kernels.longs((a, b) -> Integer.signum(Long.compare(a, b))), "enum_cmp(anyenum,anyenum)");
    to.scalar(Kernels.longs(Math::max), "enum_larger(anyenum,anyenum)");
    to.scalar(Kernels.longs(Math::min), "enum_smaller(anyenum,anyenum)");
    to.scalar(
        Kernels.typed((types, _) -> Kernels.toLong((_, _, _) -> some(types).getFirst().number())),
        "enum_first(anyenum)");
    to.scalar(
        Kernels.typed((types, _) -> Kernels.toLong((_, _, _) -> some(types).getLast().number())),
        "enum_last(anyenum)");
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.rows((_, _, row, result) -> range(types, new Vector[0], row, result))),
        "enum_range(anyenum)");
    to.scalar(
        Kernels.typed(
            (types, _) -> Kernels.rows((_, a, row, result) -> range(types, a, row, result))),
        "enum_range(anyenum,anyenum)");
  }

  private static List<Label> labels(List<SqlType> types) {
    EnumLabels labels = EnumLabels.of(types.getFirst());
    if (labels == null) {
      throw Invariant.broken("not an enum: " + types.getFirst());
    }
    return labels.all();
  }

  /** The labels of an enum that must have some. */
  private static List<Label> some(List<SqlType> types) {
    List<Label> labels = labels(types);
    if (labels.isEmpty()) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "enum %s contains no values",
          types.getFirst().name());
    }
    return labels;
  }

  /** The values between two bounds; a bound that is NULL or missing is none. */
  private static void range(List<SqlType> types, Vector[] bounds, int row, Vector result) {
    long low = bound(bounds, 0, row, Long.MIN_VALUE);
    long high = bound(bounds, 1, row, Long.MAX_VALUE);
    var found = new ArrayList<Object>();
    for (Label label : labels(types)) {
      if (label.number() >= low && label.number() <= high) {
        found.add(label.number());
      }
    }
    ArrayElements.store(types.getFirst(), found, 1, (BytesVector) result, row);
  }

  private static long bound(Vector[] bounds, int index, int row, long none) {
    return index >= bounds.length || bounds[index].isNull(row)
        ? none
        : Kernels.longAt(bounds, index, row);
  }
}
