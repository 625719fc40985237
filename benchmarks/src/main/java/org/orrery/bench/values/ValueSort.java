package org.orrery.bench.values;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a column of measurements may hold. Each series wanders in small whole steps, from which its
 * values follow.
 */
public enum ValueSort {
  TENTHS("float8"),
  REAL_TENTHS("real"),
  SCALED_COUNTS("float8"),
  FAHRENHEIT("float8"),
  NOISE("float8"),
  HALF_NULL_NOISE("float8"),
  MIXED_SERIES("float8"),
  IDENTIFIERS("bigint"),
  PRICES("numeric"),
  PADDED_PRICES("numeric(38, 18)"),
  AXES("real[]", 3),
  BUCKETS("bigint[]", 12),
  EMBEDDINGS("real[]", 360),
  WAVEFORMS("smallint[]", 1_440);

  private final String type;
  private final int elementCount;

  ValueSort(String type) {
    this(type, 1);
  }

  ValueSort(String type, int elementCount) {
    this.type = type;
    this.elementCount = elementCount;
  }

  /** The numbers in a value; 1 unless it is an array. */
  int elementCount() {
    return elementCount;
  }

  /** What a query reads to get each number as {@code number}. */
  String numbers() {
    return elementCount == 1
        ? table() + " AS readings (time, series, number)"
        : table() + ", unnest(value) AS number";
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
      case AXES -> array(i -> (i * 490 + walk + random.nextInt(5)) / 100.0);
      case BUCKETS -> array(i -> (i + 1L) * (100_000 + walk) + random.nextInt(4));
      case EMBEDDINGS -> array(_ -> (float) (random.nextGaussian() / 20));
      case WAVEFORMS ->
          array(i -> Math.round(3_000 * Math.sin(walk + i / 30.0)) + random.nextInt(-20, 20));
    };
  }

  private String array(IntFunction<Number> element) {
    return IntStream.range(0, elementCount)
        .mapToObj(i -> element.apply(i).toString())
        .collect(Collectors.joining(",", "{", "}"));
  }
}
