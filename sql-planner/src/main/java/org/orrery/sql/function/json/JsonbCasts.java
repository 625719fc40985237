package org.orrery.sql.function.json;

import org.orrery.base.error.OrreryException;
import org.orrery.data.BytesVector;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.json.JsonCursor;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.SmallNumerics;
import org.orrery.sql.function.kernel.SmallRoundings;
import org.orrery.sql.function.scalar.Casts;

/** Casts from jsonb to boolean and to numbers. */
final class JsonbCasts {

  private JsonbCasts() {}

  static void bind(Bindings to) {
    to.scalar(Kernels.test((_, a, row) -> truth((BytesVector) a[0], row)), "bool(jsonb)");
    to.scalar(numbers("numeric"), "numeric(jsonb)");
    to.scalar(converted("smallint", SmallRoundings.toLong(16, "smallint")), "int2(jsonb)");
    to.scalar(converted("integer", SmallRoundings.toLong(32, "integer")), "int4(jsonb)");
    to.scalar(converted("bigint", SmallRoundings.toLong(64, "bigint")), "int8(jsonb)");
    to.scalar(
        converted(
            "real", Kernels.toDouble((_, a, row) -> Casts.single(Kernels.numericAt(a, 0, row)))),
        "float4(jsonb)");
    to.scalar(converted("double precision", SmallNumerics.toDouble()), "float8(jsonb)");
  }

  /** Reads numerics, and casts these. */
  private static ScalarKernel converted(String target, ScalarKernel ofNumeric) {
    ScalarKernel numbers = numbers(target);
    return (context, arguments, selection, count, result) -> {
      if (count > 0) {
        var numerics = new NumericVector(selection == null ? count : selection[count - 1] + 1);
        numbers.evaluate(context, arguments, selection, count, numerics);
        ofNumeric.evaluate(context, new Vector[] {numerics}, selection, count, result);
      }
    };
  }

  private static ScalarKernel numbers(String target) {
    return (context, arguments, selection, count, result) -> {
      var values = (BytesVector) arguments[0];
      var cursor = new JsonCursor();
      FormatSettings format = context.format();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        cursor.resetCanonical(values, row);
        if (!cursor.isNumber()) {
          throw cannotCast(cursor, target);
        }
        BuiltinTypes.NUMERIC
            .codec()
            .parseText(
                cursor.data(),
                cursor.start(),
                cursor.end() - cursor.start(),
                Typmods.NONE,
                format,
                result,
                row);
      }
    };
  }

  private static boolean truth(BytesVector values, int row) {
    byte first = values.data()[values.offsets()[row]];
    if (first != 't' && first != 'f') {
      throw cannotCast(Jsons.cursor(values, row), "boolean");
    }
    return first == 't';
  }

  private static OrreryException cannotCast(JsonCursor value, String target) {
    String kind = value.isNumber() ? "numeric" : value.type();
    return Errors.invalidParameter("cannot cast jsonb " + kind + " to type " + target);
  }
}
