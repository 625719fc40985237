package org.orrery.sql.function.kernel;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Numeric;
import org.orrery.data.Numeric.Kind;
import org.orrery.data.WideDecimal;
import org.orrery.data.number.NearestDouble;
import org.orrery.data.number.NumericText;

/**
 * Arithmetic on numerics with PostgreSQL's display scales and its rules for NaN and the infinities
 * (PostgreSQL 15, "Arbitrary Precision Numbers").
 */
public final class Numerics {

  /** The significant digits that a float8 keeps as numeric. */
  public static final int FLOAT8_DIGITS = 15;

  /** The significant digits that a float4 keeps as numeric. */
  public static final int FLOAT4_DIGITS = 6;

  /** Significant digits that a quotient has at least. */
  public static final int SIGNIFICANT_DIGITS_MIN = 16;

  /** Digits after the point that a computed (not exact) result has at most. */
  public static final int DISPLAY_SCALE_MAX = 1000;

  static final int BASE_DIGITS = 4;

  /** Squares of up to so many bits have a root that a long holds with room to round. */
  private static final int LONG_SQUARE_BITS = 124;

  private Numerics() {}

  /** The number with PostgreSQL's limits checked. */
  public static Numeric of(BigDecimal value) {
    BigDecimal result =
        value.scale() > NumericText.SCALE_MAX
            ? value.setScale(NumericText.SCALE_MAX, RoundingMode.HALF_UP)
            : value;
    if (result.signum() != 0
        && result.precision() - result.scale() > NumericText.INTEGER_DIGITS_MAX) {
      throw NumericText.overflow();
    }
    return Numeric.of(result);
  }

  /** {@code a + b}. */
  public static Numeric add(Numeric a, Numeric b) {
    if (a.isFinite() && b.isFinite()) {
      return of(a.value().add(b.value()));
    }
    if (a.kind() == Kind.NAN || b.kind() == Kind.NAN) {
      return Numeric.NAN;
    }
    if (a.isFinite()) {
      return b;
    }
    return b.isFinite() || a.kind() == b.kind() ? a : Numeric.NAN;
  }

  /** {@code -a}. */
  public static Numeric negate(Numeric a) {
    return switch (a.kind()) {
      case NAN -> a;
      case INFINITY -> Numeric.NEGATIVE_INFINITY;
      case NEGATIVE_INFINITY -> Numeric.INFINITY;
      case FINITE -> Numeric.of(a.value().negate());
    };
  }

  /** {@code a - b}. */
  public static Numeric subtract(Numeric a, Numeric b) {
    return add(a, negate(b));
  }

  /** -1, 0 or 1; not for NaN. */
  public static int sign(Numeric a) {
    return switch (a.kind()) {
      case NAN -> throw new IllegalArgumentException("NaN has no sign");
      case INFINITY -> 1;
      case NEGATIVE_INFINITY -> -1;
      case FINITE -> a.value().signum();
    };
  }

  private static Numeric infinity(int sign) {
    return sign > 0 ? Numeric.INFINITY : sign < 0 ? Numeric.NEGATIVE_INFINITY : Numeric.NAN;
  }

  /** {@code a * b}. */
  public static Numeric multiply(Numeric a, Numeric b) {
    if (a.isFinite() && b.isFinite()) {
      return of(a.value().multiply(b.value()));
    }
    if (a.kind() == Kind.NAN || b.kind() == Kind.NAN) {
      return Numeric.NAN;
    }
    return infinity(sign(a) * sign(b));
  }

  /** {@code a / b} with at least 16 significant digits. */
  public static Numeric divide(Numeric a, Numeric b) {
    if (a.isFinite() && b.isFinite()) {
      if (b.value().signum() == 0) {
        throw Errors.divisionByZero();
      }
      return of(divide(a.value(), b.value()));
    }
    if (a.kind() == Kind.NAN || b.kind() == Kind.NAN) {
      return Numeric.NAN;
    }
    if (a.isFinite()) {
      return Numeric.ZERO;
    }
    if (!b.isFinite()) {
      return Numeric.NAN;
    }
    if (b.value().signum() == 0) {
      throw Errors.divisionByZero();
    }
    return infinity(sign(a) * sign(b));
  }

  public static BigDecimal divide(BigDecimal a, BigDecimal b) {
    return a.divide(b, divisionScale(a, b), RoundingMode.HALF_UP);
  }

  private static int divisionScale(BigDecimal a, BigDecimal b) {
    int weightA = weight(a);
    int weightB = weight(b);
    boolean isBelow = firstDigit(a, weightA) <= firstDigit(b, weightB);
    return divisionScale(weightA - weightB, isBelow, Math.max(a.scale(), b.scale()));
  }

  /**
   * The scale of a quotient: 16 significant digits, counted in base 10,000, or the operands'.
   *
   * @param isBelow whether the dividend's first digit in that base is at most the divisor's
   */
  static int divisionScale(int weightDifference, boolean isBelow, int operandScale) {
    int scale = SIGNIFICANT_DIGITS_MIN - (weightDifference - (isBelow ? 1 : 0)) * BASE_DIGITS;
    return Math.min(Math.max(Math.max(scale, 0), operandScale), DISPLAY_SCALE_MAX);
  }

  /** The power of 10,000 of the first digit in that base; 0 for zero. */
  public static int weight(BigDecimal value) {
    return value.signum() == 0
        ? 0
        : Math.floorDiv(value.precision() - value.scale() - 1, BASE_DIGITS);
  }

  private static int firstDigit(BigDecimal value, int weight) {
    if (value.signum() == 0) {
      return 0;
    }
    return value
        .abs()
        .movePointLeft(weight * BASE_DIGITS)
        .setScale(0, RoundingMode.DOWN)
        .intValue();
  }

  /** The remainder, with the sign of {@code a}. */
  public static Numeric modulo(Numeric a, Numeric b) {
    if (a.kind() == Kind.NAN || b.kind() == Kind.NAN) {
      return Numeric.NAN;
    }
    if (b.isFinite() && b.value().signum() == 0) {
      throw Errors.divisionByZero();
    }
    if (!a.isFinite()) {
      return Numeric.NAN;
    }
    if (!b.isFinite()) {
      return a;
    }
    int scale = Math.max(a.value().scale(), b.value().scale());
    // BigDecimal.remainder would compute a quotient of many digits and strip its zeros.
    BigInteger dividend = a.value().setScale(scale, RoundingMode.UNNECESSARY).unscaledValue();
    BigInteger divisor = b.value().setScale(scale, RoundingMode.UNNECESSARY).unscaledValue();
    return of(new BigDecimal(dividend.remainder(divisor), scale));
  }

  /** The quotient cut to a whole number. */
  public static Numeric divideTruncated(Numeric a, Numeric b) {
    if (!a.isFinite() || !b.isFinite()) {
      return divide(a, b);
    }
    if (b.value().signum() == 0) {
      throw Errors.divisionByZero();
    }
    return of(a.value().divideToIntegralValue(b.value()).setScale(0, RoundingMode.DOWN));
  }

  /** Rounds half away from zero. */
  public static Numeric round(Numeric a, int scale) {
    return scaled(a, scale, RoundingMode.HALF_UP);
  }

  /** Rounds towards zero. */
  public static Numeric truncate(Numeric a, int scale) {
    return scaled(a, scale, RoundingMode.DOWN);
  }

  /** Rounds to a scale; a negative one rounds before the point. */
  public static Numeric scaled(Numeric a, int scale, RoundingMode mode) {
    if (!a.isFinite()) {
      return a;
    }
    int bounded = Math.max(-NumericText.INTEGER_DIGITS_MAX, Math.min(scale, NumericText.SCALE_MAX));
    return of(a.value().setScale(bounded, mode));
  }

  /** The square root, with at least 16 significant digits. */
  public static Numeric squareRoot(Numeric a) {
    if (a.kind() == Kind.NAN || a.kind() == Kind.INFINITY) {
      return a;
    }
    if (sign(a) < 0) {
      throw OrreryException.of(
          SqlState.INVALID_ARGUMENT_FOR_POWER_FUNCTION,
          "cannot take square root of a negative number");
    }
    return of(squareRoot(a.value()));
  }

  /** The square root of a number that is not negative, rounded to a scale. */
  public static Numeric squareRoot(Numeric a, int scale) {
    return of(squareRoot(a.value(), scale));
  }

  private static BigDecimal squareRoot(BigDecimal value) {
    int resultWeight =
        weight(value) >= 0
            ? weight(value) * BASE_DIGITS / 2 + 1
            : 1 - (1 - weight(value) * BASE_DIGITS) / 2;
    int scale = Math.max(Math.max(SIGNIFICANT_DIGITS_MIN - resultWeight, value.scale()), 0);
    return squareRoot(value, Math.min(scale, DISPLAY_SCALE_MAX));
  }

  private static BigDecimal squareRoot(BigDecimal value, int scale) {
    // The root cut off one digit later says how to round it.
    BigInteger square = value.setScale(2 * (scale + 1), RoundingMode.DOWN).unscaledValue();
    if (square.bitLength() > LONG_SQUARE_BITS) {
      return new BigDecimal(square.sqrt(), scale + 1).setScale(scale, RoundingMode.HALF_UP);
    }
    long root = squareRoot(square.shiftRight(Long.SIZE).longValue(), square.longValue());
    return BigDecimal.valueOf((root + 5) / 10, scale);
  }

  /** The whole part of the root of {@code high × 2^64 + low}: a double's root, corrected once. */
  private static long squareRoot(long high, long low) {
    long root = (long) Math.sqrt(high * 0x1p64 + (low >>> 1) * 2.0 + (low & 1));
    if (root > 0) {
      root += (long) Math.floor(excess(high, low, root) / (2.0 * root));
    }
    while (excess(high, low, root) < 0) {
      root--;
    }
    while (excess(high, low, root + 1) >= 0) {
      root++;
    }
    return root;
  }

  /** {@code high × 2^64 + low - root²}, with the right sign. */
  private static double excess(long high, long low, long root) {
    long lowSquare = root * root;
    long upper =
        high - Math.multiplyHigh(root, root) - (Long.compareUnsigned(low, lowSquare) < 0 ? 1 : 0);
    long lower = low - lowSquare;
    return (upper + (lower < 0 ? 1 : 0)) * 0x1p64 + (double) lower;
  }

  /** A double as numeric, as PostgreSQL casts float8. */
  public static Numeric fromDouble(double value) {
    return fromFloating(value, FLOAT8_DIGITS);
  }

  /** A double as numeric, rounded to some significant digits. */
  static Numeric fromFloating(double value, int digits) {
    if (Double.isNaN(value)) {
      return Numeric.NAN;
    }
    if (Double.isInfinite(value)) {
      return value > 0 ? Numeric.INFINITY : Numeric.NEGATIVE_INFINITY;
    }
    if (value == 0) {
      return Numeric.ZERO;
    }
    BigDecimal rounded =
        new BigDecimal(value).round(new MathContext(digits, RoundingMode.HALF_EVEN));
    return of(rounded.stripTrailingZeros());
  }

  /** A numeric as double. */
  public static double toDouble(Numeric value) {
    double result = nearestDouble(value);
    if (value.isFinite()
        && (Double.isInfinite(result) || (result == 0 && value.value().signum() != 0))) {
      throw OrreryException.of(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "\"%s\" is out of range for type double precision",
          value.value().toPlainString());
    }
    return result;
  }

  /** The nearest double; an infinity or zero for a number outside their range. */
  public static double nearestDouble(Numeric value) {
    return switch (value.kind()) {
      case NAN -> Double.NaN;
      case INFINITY -> Double.POSITIVE_INFINITY;
      case NEGATIVE_INFINITY -> Double.NEGATIVE_INFINITY;
      case FINITE -> {
        WideDecimal wide = value.wide();
        yield wide == null ? NearestDouble.of(value.value()) : NearestDouble.of(wide);
      }
    };
  }

  /**
   * A numeric rounded to a whole number of {@code bits} bits; {@code 22003} when it is too large.
   */
  public static long toLong(Numeric value, int bits, String title) {
    if (!value.isFinite()) {
      throw OrreryException.of(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot convert %s to %s",
          value.kind() == Kind.NAN ? "NaN" : "infinity",
          title);
    }
    BigInteger whole = value.value().setScale(0, RoundingMode.HALF_UP).toBigInteger();
    if (whole.bitLength() >= bits) {
      throw Errors.outOfRange(title);
    }
    return whole.longValue();
  }
}
