package org.orrery.sql.function.math;

import static org.orrery.sql.function.kernel.Kernels.doubleAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.numericAt;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.function.DoubleUnaryOperator;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.number.NumericText;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.RandomNumbers;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Numerics;

/**
 * Mathematical functions of float8, and {@code random}, {@code width_bucket}, {@code factorial}.
 */
public final class MathFunctions {

  private MathFunctions() {}

  public static void bind(Bindings to) {
    bindRounding(to);
    bindPowers(to);
    bindTrigonometry(to);
    to.scalar(
        Kernels.toDouble((context, _, _) -> context.session(RandomNumbers.class).next()),
        "random()");
    to.scalar(
        Kernels.toLong((context, a, row) -> setSeed(context, doubleAt(a, 0, row))),
        "setseed(float8)");
    to.scalar(widthBuckets(), "width_bucket(float8,float8,float8,int4)");
    to.scalar(
        Kernels.toLong(
            (_, a, row) ->
                widthBucket(
                    numericAt(a, 0, row),
                    numericAt(a, 1, row),
                    numericAt(a, 2, row),
                    longAt(a, 3, row))),
        "width_bucket(numeric,numeric,numeric,int4)");
    to.scalar(Kernels.toNumeric((_, a, row) -> factorial(longAt(a, 0, row))), "factorial(int8)");
  }

  private static long setSeed(EvaluationContext context, double seed) {
    if (!(seed >= -1 && seed <= 1)) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "setseed parameter %s is out of allowed range [-1,1]",
          seed == Math.rint(seed) ? Long.toString((long) seed) : Double.toString(seed));
    }
    context.session(RandomNumbers.class).seed(seed);
    return 0;
  }

  private static void bindRounding(Bindings to) {
    to.scalar(Kernels.doubles(Math::ceil), "ceil(float8)", "ceiling(float8)");
    to.scalar(Kernels.doubles(Math::floor), "floor(float8)");
    to.scalar(Kernels.doubles(Math::rint), "round(float8)", "dround(float8)");
    to.scalar(
        Kernels.doubles(a -> a < 0 ? Math.ceil(a) : Math.floor(a)),
        "trunc(float8)",
        "dtrunc(float8)");
    to.scalar(Kernels.doubles(a -> a > 0 ? 1 : a < 0 ? -1 : 0), "sign(float8)");
  }

  private static void bindPowers(Bindings to) {
    to.scalar(Kernels.doubles(MathFunctions::squareRoot), "sqrt(float8)", "dsqrt(float8)");
    to.scalar(Kernels.doubles(CLibrary.CBRT::of), "cbrt(float8)", "dcbrt(float8)");
    to.scalar(
        Kernels.doubles(MathFunctions::power),
        "power(float8,float8)",
        "pow(float8,float8)",
        "dpow(float8,float8)");
    to.scalar(Kernels.doubles(MathFunctions::exponential), "exp(float8)", "dexp(float8)");
    to.scalar(Kernels.doubles(logarithm(CLibrary.LOG::of)), "ln(float8)", "dlog1(float8)");
    to.scalar(
        Kernels.doubles(logarithm(CLibrary.LOG10::of)),
        "log(float8)",
        "log10(float8)",
        "dlog10(float8)");
  }

  private static double squareRoot(double a) {
    if (a < 0) {
      throw OrreryException.of(
          SqlState.INVALID_ARGUMENT_FOR_POWER_FUNCTION,
          "cannot take square root of a negative number");
    }
    return Math.sqrt(a);
  }

  /** Whether a square lies so near a double that the C library rounds to it too. */
  private static boolean isPlainSquare(double a) {
    double square = a * a;
    return square > 0x1p-900
        && Math.abs(Math.fma(a, a, -square)) < 0.4 * Math.ulp(Math.nextDown(square));
  }

  private static double power(double a, double b) {
    if (a == 0 && b < 0) {
      throw OrreryException.of(
          SqlState.INVALID_ARGUMENT_FOR_POWER_FUNCTION,
          "zero raised to a negative power is undefined");
    }
    if (a < 0 && b != Math.rint(b) && !Double.isNaN(b)) {
      throw OrreryException.of(
          SqlState.INVALID_ARGUMENT_FOR_POWER_FUNCTION,
          "a negative number raised to a non-integer power yields a complex result");
    }
    if (a == 1 || (a == -1 && Double.isInfinite(b))) {
      return 1;
    }
    double result = b == 2 && isPlainSquare(a) ? a * a : CLibrary.POW.ofBoth(a, b);
    if (Double.isInfinite(result) && !Double.isInfinite(a) && !Double.isInfinite(b)) {
      throw Errors.floatOverflow();
    }
    if (result == 0 && a != 0 && !Double.isInfinite(a) && !Double.isInfinite(b)) {
      throw Errors.floatUnderflow();
    }
    return result;
  }

  private static double exponential(double a) {
    double result = CLibrary.EXP.of(a);
    if (Double.isInfinite(result) && !Double.isInfinite(a)) {
      throw Errors.floatOverflow();
    }
    if (result == 0 && !Double.isInfinite(a)) {
      throw Errors.floatUnderflow();
    }
    return result;
  }

  private static DoubleUnaryOperator logarithm(DoubleUnaryOperator function) {
    return a -> {
      if (a == 0) {
        throw OrreryException.of(
            SqlState.INVALID_ARGUMENT_FOR_LOGARITHM, "cannot take logarithm of zero");
      }
      if (a < 0) {
        throw OrreryException.of(
            SqlState.INVALID_ARGUMENT_FOR_LOGARITHM, "cannot take logarithm of a negative number");
      }
      return function.applyAsDouble(a);
    };
  }

  private static void bindTrigonometry(Bindings to) {
    to.scalar(Kernels.doubles(finite(CLibrary.SIN::of)), "sin(float8)");
    to.scalar(Kernels.doubles(finite(CLibrary.COS::of)), "cos(float8)");
    to.scalar(Kernels.doubles(finite(CLibrary.TAN::of)), "tan(float8)");
    to.scalar(Kernels.doubles(finite(a -> 1 / CLibrary.TAN.of(a))), "cot(float8)");
    to.scalar(Kernels.doubles(unit(CLibrary.ASIN::of)), "asin(float8)");
    to.scalar(Kernels.doubles(unit(CLibrary.ACOS::of)), "acos(float8)");
    to.scalar(Kernels.doubles(CLibrary.ATAN::of), "atan(float8)");
    to.scalar(Kernels.doubles(CLibrary.ATAN2::ofBoth), "atan2(float8,float8)");
    to.scalar(Kernels.doubles(CLibrary.SINH::of), "sinh(float8)");
    to.scalar(Kernels.doubles(CLibrary.COSH::of), "cosh(float8)");
    to.scalar(Kernels.doubles(CLibrary.ASINH::of), "asinh(float8)");
    to.scalar(Kernels.doubles(MathFunctions::areaCosine), "acosh(float8)");
    to.scalar(Kernels.doubles(unit(CLibrary.ATANH::of)), "atanh(float8)");
    to.scalar(Kernels.doubles(CLibrary.TANH::of), "tanh(float8)");
    to.scalar(Kernels.doubles(MathFunctions::degrees), "degrees(float8)");
    to.scalar(Kernels.doubles(a -> a * (Math.PI / 180)), "radians(float8)");
    to.scalar(Kernels.toDouble((_, _, _) -> Math.PI), "pi()");
  }

  private static double degrees(double radians) {
    double degrees = radians / (Math.PI / 180);
    if (Double.isInfinite(degrees) && Double.isFinite(radians)) {
      throw Errors.floatOverflow();
    }
    return degrees;
  }

  private static double areaCosine(double a) {
    if (a < 1) {
      throw inputOutOfRange();
    }
    return CLibrary.ACOSH.of(a);
  }

  private static DoubleUnaryOperator finite(DoubleUnaryOperator function) {
    return a -> {
      if (Double.isInfinite(a)) {
        throw inputOutOfRange();
      }
      return function.applyAsDouble(a);
    };
  }

  static DoubleUnaryOperator unit(DoubleUnaryOperator function) {
    return a -> {
      if (a < -1 || a > 1) {
        throw inputOutOfRange();
      }
      return function.applyAsDouble(a);
    };
  }

  static OrreryException inputOutOfRange() {
    return OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "input is out of range");
  }

  private static OrreryException bucket(String message) {
    return OrreryException.of(SqlState.INVALID_ARGUMENT_FOR_WIDTH_BUCKET_FUNCTION, "%s", message);
  }

  private static ScalarKernel widthBuckets() {
    return (_, a, selection, count, result) -> {
      double[] values = ((DoubleVector) a[0]).valuesToRead();
      double[] lows = ((DoubleVector) a[1]).valuesToRead();
      double[] highs = ((DoubleVector) a[2]).valuesToRead();
      long[] counts = ((LongVector) a[3]).values();
      long[] target = ((LongVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = widthBucket(values[row], lows[row], highs[row], counts[row]);
      }
    };
  }

  private static long widthBucket(double value, double low, double high, long count) {
    if (count <= 0) {
      throw bucket("count must be greater than zero");
    }
    if (Double.isNaN(value) || Double.isNaN(low) || Double.isNaN(high)) {
      throw bucket("operand, lower bound, and upper bound cannot be NaN");
    }
    if (Double.isInfinite(low) || Double.isInfinite(high)) {
      throw bucket("lower and upper bounds must be finite");
    }
    if (low == high) {
      throw bucket("lower bound cannot equal upper bound");
    }
    boolean isAscending = low < high;
    if (isAscending ? value < low : value > low) {
      return 0;
    }
    if (isAscending ? value >= high : value <= high) {
      return count + 1 == (int) (count + 1) ? count + 1 : tooLarge();
    }
    return Math.min(count, (long) (count * ((value - low) / (high - low))) + 1);
  }

  private static long tooLarge() {
    throw Errors.outOfRange("integer");
  }

  private static long widthBucket(Numeric value, Numeric low, Numeric high, long count) {
    if (count <= 0) {
      throw bucket("count must be greater than zero");
    }
    if (!value.isFinite() || !low.isFinite() || !high.isFinite()) {
      return widthBucket(
          Numerics.toDouble(value), Numerics.toDouble(low), Numerics.toDouble(high), count);
    }
    int order = low.compareTo(high);
    if (order == 0) {
      throw bucket("lower bound cannot equal upper bound");
    }
    if (value.compareTo(low) * order > 0) {
      return 0;
    }
    if (value.compareTo(high) * order <= 0) {
      return count + 1 == (int) (count + 1) ? count + 1 : tooLarge();
    }
    BigDecimal above = value.value().subtract(low.value()).multiply(BigDecimal.valueOf(count));
    BigDecimal width = high.value().subtract(low.value());
    return above.divide(width, 0, RoundingMode.DOWN).longValueExact() + 1;
  }

  private static Numeric factorial(long n) {
    if (n < 0) {
      throw OrreryException.of(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "factorial of a negative number is undefined");
    }
    if (n > 32_177) {
      throw NumericText.overflow();
    }
    return Numeric.of(new BigDecimal(n < 2 ? BigInteger.ONE : product(2, n)));
  }

  /** The product of {@code first} to {@code last}; factors of like size multiply fastest. */
  private static BigInteger product(long first, long last) {
    long middle = (first + last) / 2;
    return first == last
        ? BigInteger.valueOf(first)
        : product(first, middle).multiply(product(middle + 1, last));
  }
}
