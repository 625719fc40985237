package org.orrery.sql.contrib;

import static java.util.Objects.requireNonNull;
import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.RECORD;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.sql.function.FunctionList.required;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.RandomNumbers;
import org.orrery.sql.function.SetFunction;

/** {@code tablefunc}: pivot tables, and normally distributed numbers. */
final class TableFunc {

  private TableFunc() {}

  static void declare(FunctionList all) {
    FunctionList list = all.strictly();
    var query = required("", TEXT);
    list.set(
        "normal_rand",
        List.of(required("", INT4), required("", FLOAT8), required("", FLOAT8)),
        FLOAT8,
        Volatility.VOLATILE,
        (context, a, _) -> normal(context, a));
    var crosstab = new Crosstab(List.of());
    list.set("crosstab", List.of(query), RECORD, Volatility.STABLE, crosstab);
    // The number is of a former version, and means nothing.
    list.set("crosstab", List.of(query, required("", INT4)), RECORD, Volatility.STABLE, crosstab);
    list.set("crosstab", List.of(query, query), RECORD, Volatility.STABLE, crosstab);
  }

  /** Draws numbers by the method of Box and Muller, from the session's {@code random()}. */
  private static SetFunction.Rows normal(EvaluationContext context, @Nullable Object[] a) {
    long count = (Long) requireNonNull(a[0]);
    if (count < 0) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "number of rows cannot be negative");
    }
    double mean = (Double) requireNonNull(a[1]);
    double deviation = (Double) requireNonNull(a[2]);
    RandomNumbers random = context.session(RandomNumbers.class);
    long[] left = {count};
    return () -> {
      int size = (int) Math.min(left[0], Batch.ROWS_MAX);
      if (size == 0) {
        return null;
      }
      left[0] -= size;
      var values = new DoubleVector(size);
      for (int i = 0; i < size; i++) {
        double radius = Math.sqrt(-2 * Math.log(1 - random.next()));
        values.setDouble(i, mean + deviation * radius * Math.cos(2 * Math.PI * random.next()));
      }
      return new Batch(new Vector[] {values}, size);
    };
  }
}
