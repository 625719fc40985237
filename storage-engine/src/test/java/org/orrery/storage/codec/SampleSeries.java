package org.orrery.storage.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Numeric;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;

/**
 * Series as sensors and applications write them, each with the bits a row that a dense block may
 * take.
 */
public enum SampleSeries {
  SINGLE_DECIMALS(PhysicalKind.DOUBLE, 4),
  TIMES_A_TENTH(PhysicalKind.DOUBLE, 4),
  OTHER_UNIT(PhysicalKind.DOUBLE, 8),
  COUNTS_TIMES_A_FACTOR(PhysicalKind.DOUBLE, 12),
  COUNTS_WITH_AN_OFFSET(PhysicalKind.DOUBLE, 12),
  SHARE_OF_A_TOTAL(PhysicalKind.DOUBLE, 14),
  FEW_FRACTIONS(PhysicalKind.DOUBLE, 7),
  SINGLE_NOISE(PhysicalKind.DOUBLE, 20),
  HALF_NULL_NOISE(PhysicalKind.DOUBLE, 31),
  SINGLE_NOISE_AROUND_ZERO(PhysicalKind.DOUBLE, 30),
  HALVES(PhysicalKind.DOUBLE, 4),
  FEW_IDENTIFIERS(PhysicalKind.LONG, 6),
  RARE_NULLS(PhysicalKind.LONG, 1),
  TRIMMED_PRICES(PhysicalKind.NUMERIC, 6),
  PADDED_PRICES(PhysicalKind.NUMERIC, 4),
  WIDE_NOISE(PhysicalKind.NUMERIC, 92);

  private final PhysicalKind kind;
  private final int bitsMax;

  SampleSeries(PhysicalKind kind, int bitsMax) {
    this.kind = kind;
    this.bitsMax = bitsMax;
  }

  public PhysicalKind kind() {
    return kind;
  }

  int bitsMax() {
    return bitsMax;
  }

  /** Draws a series that wanders from a level. */
  public Vector draw(int rows, long level, Random random) {
    Vector vector = Vector.allocate(kind, rows);
    long walk = level;
    for (int row = 0; row < rows; row++) {
      walk += random.nextInt(-3, 4);
      vector.set(row, value(walk, random));
    }
    return vector;
  }

  private @Nullable Object value(long walk, Random random) {
    return switch (this) {
      case SINGLE_DECIMALS -> (double) (float) (walk / 10.0);
      case TIMES_A_TENTH -> walk * 0.1;
      case OTHER_UNIT -> walk / 10.0 * 1.8 + 32;
      case COUNTS_TIMES_A_FACTOR -> (walk * 9 + random.nextInt(9)) * 3.3 / 4095;
      case COUNTS_WITH_AN_OFFSET -> (walk * 9 + random.nextInt(9)) * Math.E + Math.PI;
      case SHARE_OF_A_TOTAL -> 100.0 * (walk * 99 + random.nextInt(99)) / 4_023_311;
      case FEW_FRACTIONS -> Math.sqrt(random.nextInt(16));
      case SINGLE_NOISE -> (double) (50 + random.nextFloat());
      case HALF_NULL_NOISE -> random.nextBoolean() ? null : 50 + random.nextDouble();
      case SINGLE_NOISE_AROUND_ZERO -> (double) (float) random.nextGaussian();
      case HALVES -> walk / 2.0;
      case FEW_IDENTIFIERS -> new Random(random.nextInt(16)).nextLong();
      case RARE_NULLS -> random.nextInt(100) == 0 ? null : 7L;
      case TRIMMED_PRICES -> Numeric.of(BigDecimal.valueOf(walk, 2).stripTrailingZeros());
      case PADDED_PRICES -> Numeric.of(BigDecimal.valueOf(walk, 2).setScale(30));
      case WIDE_NOISE -> Numeric.of(new BigDecimal(new BigInteger(90, random), 18));
    };
  }

  /** A row's bits, or its digits with all zeros. */
  public static String exactly(Vector vector, int row) {
    return vector.get(row) instanceof Double value
        ? Long.toHexString(Double.doubleToRawLongBits(value))
        : String.valueOf(vector.get(row));
  }
}
