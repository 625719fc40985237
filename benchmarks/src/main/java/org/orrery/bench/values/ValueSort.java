package org.orrery.bench.values;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * What a column of measurements may hold. Each series wanders in small whole steps, from which its
 * values follow.
 */
enum ValueSort {
  TENTHS("float8"),
  REAL_TENTHS("real"),
  SCALED_COUNTS("float8"),
  FAHRENHEIT("float8"),
  NOISE("float8"),
  HALF_NULL_NOISE("float8"),
  MIXED_SERIES("float8"),
  IDENTIFIERS("bigint"),
  PRICES("numeric"),
  PADDED_PRICES("numeric(38, 18)");

  private final String type;

  ValueSort(String type) {
    this.type = type;
  }

  String type() {
    return type;
  }

  String table() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** A value as COPY takes it. */
  String text(int series, int walk, SplittableRandom random) {
    return switch (this) {
      case TENTHS, REAL_TENTHS -> Double.toString(walk / 10.0);
      case SCALED_COUNTS -> Double.toString(walk * 3.3 / 4095);
      case FAHRENHEIT -> Double.toString(walk / 10.0 * 1.8 + 32);
      case NOISE -> Double.toString(walk + random.nextDouble());
      case HALF_NULL_NOISE -> random.nextBoolean() ? "\\N" : NOISE.text(series, walk, random);
      case MIXED_SERIES -> (series % 4 == 0 ? NOISE : TENTHS).text(series, walk, random);
      case IDENTIFIERS -> Long.toString(new SplittableRandom(random.nextInt(16)).nextLong());
      case PRICES, PADDED_PRICES ->
          BigDecimal.valueOf(10_000L + walk, 2).stripTrailingZeros().toPlainString();
    };
  }
}
