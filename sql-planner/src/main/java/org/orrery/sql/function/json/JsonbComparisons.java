package org.orrery.sql.function.json;

import java.util.function.IntPredicate;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.json.JsonOrder;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.CancelCheck;
import org.orrery.sql.function.kernel.Kernels;

/** The order and equality of jsonb, and containment. */
final class JsonbComparisons {

  private JsonbComparisons() {}

  static void bind(Bindings to) {
    to.scalar(Kernels.test((_, a, row) -> isEqual(a, row)), "jsonb_eq(jsonb,jsonb)");
    to.scalar(Kernels.test((_, a, row) -> !isEqual(a, row)), "jsonb_ne(jsonb,jsonb)");
    comparison(to, "lt", order -> order < 0);
    comparison(to, "le", order -> order <= 0);
    comparison(to, "gt", order -> order > 0);
    comparison(to, "ge", order -> order >= 0);
    to.scalar(Kernels.toLong((_, a, row) -> compare(a, row)), "jsonb_cmp(jsonb,jsonb)");
    to.scalar(containment(0, 1), "jsonb_contains(jsonb,jsonb)");
    to.scalar(containment(1, 0), "jsonb_contained(jsonb,jsonb)");
  }

  private static ScalarKernel containment(int wholeAt, int partAt) {
    return (context, a, selection, count, result) -> {
      long[] target = ((LongVector) result).values();
      var containment = new JsonbContainment(new CancelCheck(context));
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] =
            containment.contains((BytesVector) a[wholeAt], (BytesVector) a[partAt], row) ? 1 : 0;
      }
    };
  }

  private static void comparison(Bindings to, String suffix, IntPredicate holds) {
    to.scalar(
        Kernels.test((_, a, row) -> holds.test(compare(a, row))),
        "jsonb_" + suffix + "(jsonb,jsonb)");
  }

  private static boolean isEqual(Vector[] a, int row) {
    return JsonOrder.isEqual((BytesVector) a[0], (BytesVector) a[1], row);
  }

  private static int compare(Vector[] a, int row) {
    return JsonOrder.compare((BytesVector) a[0], row, (BytesVector) a[1], row);
  }
}
