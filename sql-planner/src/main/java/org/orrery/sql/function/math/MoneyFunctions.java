package org.orrery.sql.function.math;

import static org.orrery.sql.function.kernel.Kernels.doubleAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.numericAt;

import java.math.BigDecimal;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Numeric;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Numerics;

/** Arithmetic of {@code money}, which is hundredths in memory. */
public final class MoneyFunctions {

  private MoneyFunctions() {}

  /** {@code a + b}, {@code 22003} when it is too much. */
  public static long sum(long a, long b) {
    try {
      return Math.addExact(a, b);
    } catch (ArithmeticException e) {
      throw outOfRange().causedBy(e);
    }
  }

  private static long difference(long a, long b) {
    // The least amount has no negative.
    return b == Long.MIN_VALUE ? sum(sum(a, 1), Long.MAX_VALUE) : sum(a, -b);
  }

  private static long product(long a, long b) {
    try {
      return Math.multiplyExact(a, b);
    } catch (ArithmeticException e) {
      throw outOfRange().causedBy(e);
    }
  }

  private static double quotient(double a, double b) {
    if (b == 0) {
      throw Errors.divisionByZero();
    }
    return a / b;
  }

  private static OrreryException outOfRange() {
    return OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "money out of range");
  }

  private static long rounded(double value) {
    double whole = Math.rint(value);
    if (!(whole >= -0x1p63 && whole < 0x1p63)) {
      throw outOfRange();
    }
    return (long) whole;
  }

  public static void bind(Bindings to) {
    to.scalar(Kernels.toText((_, a, row) -> MoneyWords.of(longAt(a, 0, row))), "cash_words(money)");
    to.scalar(Kernels.longs(MoneyFunctions::sum), "cash_pl(money,money)");
    to.scalar(Kernels.longs(MoneyFunctions::difference), "cash_mi(money,money)");
    to.scalar(
        Kernels.toDouble(
            (_, a, row) -> quotient((double) longAt(a, 0, row), (double) longAt(a, 1, row))),
        "cash_div_cash(money,money)");
    for (String type : new String[] {"int2", "int4", "int8"}) {
      to.scalar(
          Kernels.longs(MoneyFunctions::product),
          "cash_mul_" + type + "(money," + type + ")",
          type + "_mul_cash(" + type + ",money)");
      to.scalar(
          Kernels.longs(
              (a, b) -> {
                if (b == 0) {
                  throw Errors.divisionByZero();
                }
                return b == -1 ? product(a, b) : a / b;
              }),
          "cash_div_" + type + "(money," + type + ")");
    }
    for (String size : new String[] {"4", "8"}) {
      String type = "float" + size;
      to.scalar(
          Kernels.toLong((_, a, row) -> rounded(longAt(a, 0, row) * doubleAt(a, 1, row))),
          "cash_mul_flt" + size + "(money," + type + ")");
      to.scalar(
          Kernels.toLong((_, a, row) -> rounded(longAt(a, 1, row) * doubleAt(a, 0, row))),
          "flt" + size + "_mul_cash(" + type + ",money)");
      to.scalar(
          Kernels.toLong(
              (_, a, row) -> rounded(quotient((double) longAt(a, 0, row), doubleAt(a, 1, row)))),
          "cash_div_flt" + size + "(money," + type + ")");
    }
    to.scalar(Kernels.longs(a -> product(a, 100)), "money(int4)", "money(int8)");
    to.scalar(
        Kernels.toLong(
            (_, a, row) ->
                Numerics.toLong(
                    Numerics.multiply(numericAt(a, 0, row), Numeric.of(100)), 64, "bigint")),
        "money(numeric)");
    to.scalar(
        Kernels.toNumeric((_, a, row) -> Numeric.of(BigDecimal.valueOf(longAt(a, 0, row), 2))),
        "numeric(money)");
  }
}
