package org.orrery.sql.function.math;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/**
 * Exponentials and logarithms by power series over integers that stand for binary fractions, which
 * cost a shift where decimal fractions cost a division.
 */
final class BinarySeries {
  private static final double BITS_A_DIGIT = Math.log(10) / Math.log(2);
  private static final int GUARD_BITS = 24;

  /**
   * An exponent is halved until it is below two to the minus this, so that few terms are needed.
   */
  private static final int REDUCTION_BITS = 8;

  private BinarySeries() {}

  /** {@code e^x} at a scale, computed with so many significant digits. */
  static BigDecimal exp(BigDecimal x, int digits, int scale) {
    int bits = bits(digits);
    var power = new BigDecimal(exp(fixed(x.abs(), bits), bits));
    var one = new BigDecimal(BigInteger.ONE.shiftLeft(bits));
    return x.signum() < 0
        ? one.divide(power, scale, RoundingMode.HALF_UP)
        : power.divide(one, scale, RoundingMode.HALF_UP);
  }

  /**
   * The logarithm of a number from 1 to 10, with so many digits behind the point. With a first
   * guess g it is g + 2 atanh((x - e^g) / (x + e^g)), whose terms shrink by 100 bits each.
   */
  static BigDecimal ln(BigDecimal x, int digits) {
    int bits = bits(digits);
    BigInteger value = fixed(x, bits);
    BigInteger guess =
        BigInteger.valueOf((long) Math.scalb(Math.log(x.doubleValue()), 56)).shiftLeft(bits - 56);
    BigInteger power = exp(guess, bits);
    BigInteger ratio = value.subtract(power).shiftLeft(bits).divide(value.add(power));
    BigInteger square = ratio.multiply(ratio).shiftRight(bits);
    BigInteger sum = BigInteger.ZERO;
    BigInteger term = ratio.abs();
    for (int n = 1; term.signum() != 0; n += 2) {
      sum = sum.add(term.divide(BigInteger.valueOf(n)));
      term = term.multiply(square).shiftRight(bits);
    }
    BigInteger result = guess.add((ratio.signum() < 0 ? sum.negate() : sum).shiftLeft(1));
    return new BigDecimal(result.multiply(BigInteger.TEN.pow(digits)).shiftRight(bits), digits);
  }

  private static int bits(int digits) {
    return (int) (digits * BITS_A_DIGIT) + GUARD_BITS;
  }

  private static BigInteger fixed(BigDecimal x, int bits) {
    return x.multiply(new BigDecimal(BigInteger.ONE.shiftLeft(bits))).toBigInteger();
  }

  /** {@code e^x = (e^(x / 2^n))^(2^n)} for x from 0 on. Each squaring costs a bit of precision. */
  private static BigInteger exp(BigInteger x, int bits) {
    int halvings = Math.max(0, x.bitLength() - bits + REDUCTION_BITS);
    int wide = bits + halvings;
    BigInteger sum = BigInteger.ONE.shiftLeft(wide);
    BigInteger term = x;
    for (int n = 2; term.signum() != 0; n++) {
      sum = sum.add(term);
      term = term.multiply(x).shiftRight(wide).divide(BigInteger.valueOf(n));
    }
    for (int i = 0; i < halvings; i++) {
      sum = sum.multiply(sum).shiftRight(wide);
    }
    return sum.shiftRight(halvings);
  }
}
