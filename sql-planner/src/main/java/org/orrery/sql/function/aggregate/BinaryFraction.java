package org.orrery.sql.function.aggregate;

import java.math.BigInteger;

/** The number {@code units × 2^exponent}. Sums and products of doubles are such numbers. */
public record BinaryFraction(BigInteger units, int exponent) {
  /** More than a double has, so that a remainder only decides between two neighbours. */
  private static final int QUOTIENT_BITS = 60;

  public BinaryFraction times(BinaryFraction other) {
    return new BinaryFraction(units.multiply(other.units), exponent + other.exponent);
  }

  public BinaryFraction times(long factor) {
    return new BinaryFraction(units.multiply(BigInteger.valueOf(factor)), exponent);
  }

  public BinaryFraction minus(BinaryFraction other) {
    int least = Math.min(exponent, other.exponent);
    return new BinaryFraction(
        units.shiftLeft(exponent - least).subtract(other.units.shiftLeft(other.exponent - least)),
        least);
  }

  /** The nearest double to the quotient by the product of some positive divisors. */
  public double over(long... divisors) {
    BigInteger divisor = BigInteger.ONE;
    for (long each : divisors) {
      divisor = divisor.multiply(BigInteger.valueOf(each));
    }
    BigInteger magnitude = units.abs();
    int shift = QUOTIENT_BITS + divisor.bitLength() - magnitude.bitLength();
    BigInteger[] quotient = magnitude.shiftLeft(shift).divideAndRemainder(divisor);
    boolean hasRest = quotient[1].signum() != 0 || magnitude.getLowestSetBit() < -shift;
    long leading = quotient[0].longValueExact() | (hasRest ? 1 : 0);
    return Math.scalb((double) (units.signum() * leading), exponent - shift);
  }
}
