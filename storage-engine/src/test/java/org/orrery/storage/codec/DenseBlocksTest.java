package org.orrery.storage.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.orrery.data.DoubleVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;

class DenseBlocksTest {
  private static final int ROWS = BlockLimits.BLOCK_ROWS_MAX;
  private static final double[] ODD_DOUBLES = {
    0.0,
    -0.0,
    Double.NaN,
    Double.POSITIVE_INFINITY,
    Double.MAX_VALUE,
    -Double.MAX_VALUE,
    Double.MIN_VALUE,
    0x1p200,
    -999
  };

  private final Random random = new Random(Long.getLong("orrery.seed", 3));
  private final ColumnEncoder encoder = new ColumnEncoder();
  private final ColumnDecoder decoder = new ColumnDecoder();
  private final EncodeBuffer buffer = new EncodeBuffer(64);

  private Vector roundTrip(Vector vector) {
    buffer.reset();
    encoder.setDense(true);
    encoder.encode(vector, 0, vector.capacity(), buffer);
    Vector decoded = Vector.allocate(vector.kind(), vector.capacity());
    assertThat(decoder.decode(MemorySegment.ofArray(buffer.array()), 0, buffer.size(), decoded))
        .isEqualTo(buffer.size());
    assertThat(rowsOf(decoded)).isEqualTo(rowsOf(vector));
    PickedRows.assertSame(decoder, MemorySegment.ofArray(buffer.array()), decoded, random);
    return decoded;
  }

  private static List<String> rowsOf(Vector vector) {
    return IntStream.range(0, vector.capacity())
        .mapToObj(row -> SampleSeries.exactly(vector, row))
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  void aSeriesTakesFewBits(SampleSeries series) {
    int bytes = 0;
    for (int block = 0; block < Byte.SIZE; block++) {
      roundTrip(series.draw(ROWS, random.nextInt(500, 20_000), random));
      bytes += buffer.size();
    }
    assertThat((double) bytes / ROWS).isLessThan(series.bitsMax());
  }

  @ParameterizedTest
  @EnumSource
  void anyLevelComesBackAmongOddValuesAndNulls(SampleSeries series) {
    for (int round = 0; round < 100; round++) {
      int rows = random.nextBoolean() ? random.nextInt(1, ROWS + 1) : 64 * random.nextInt(1, 4);
      Vector vector = series.draw(rows, random.nextLong() >> random.nextInt(Long.SIZE), random);
      for (int left = random.nextInt(4); left > 0; left--) {
        int first = random.nextInt(3) == 0 ? 0 : random.nextInt(rows);
        int end = Math.min(rows, first + (1 << random.nextInt(9)));
        Object odd = random.nextBoolean() ? null : oddValue(series.kind());
        IntStream.range(first, end).forEach(row -> vector.set(row, odd));
      }
      roundTrip(vector);
    }
  }

  private Object oddValue(PhysicalKind kind) {
    if (kind == PhysicalKind.NUMERIC) {
      return random.nextInt(9) == 0 ? Numeric.NAN : Numeric.of(besideALimit());
    }
    if (kind == PhysicalKind.DOUBLE) {
      return ODD_DOUBLES[random.nextInt(ODD_DOUBLES.length)];
    }
    return Long.MAX_VALUE + random.nextInt(2);
  }

  private BigDecimal besideALimit() {
    int[] bits = {0, 20, 62, 63, 64, 119, 126, 127};
    BigInteger digits =
        BigInteger.TWO
            .pow(bits[random.nextInt(bits.length)])
            .add(BigInteger.valueOf(random.nextInt(-1, 2)))
            .multiply(BigInteger.TEN.pow(random.nextBoolean() ? 0 : random.nextInt(32)));
    return new BigDecimal(random.nextBoolean() ? digits : digits.negate(), random.nextInt(40));
  }

  @Test
  void numericsAtTheLimitsOfLongsKeepTheirDigitsAndScales() {
    for (int round = 0; round < 5_000; round++) {
      Numeric[] pair = {Numeric.of(besideALimit()), Numeric.of(besideALimit())};
      var vector = new NumericVector(random.nextInt(1, 3 * ColumnEncoder.DENSE_ROWS_MIN));
      for (int row = 0; row < vector.capacity(); row++) {
        vector.setNumeric(row, pair[random.nextInt(2)]);
      }
      // Decoded values have their digits as longs.
      roundTrip(roundTrip(vector));
    }
  }

  @Test
  void gridsAtTheEndsOfTheDoublesComeBack() {
    for (int exponent = -1080; exponent < 1030; exponent += 3) {
      double step = Math.scalb(Math.PI, exponent);
      roundTrip(new DoubleVector(random.ints(100, -50, 50).mapToDouble(k -> k * step).toArray()));
    }
  }

  @Test
  void decimalsWithACommonFactorAreReadAsMantissas() {
    assertThat(((DoubleVector) roundTrip(SampleSeries.HALVES.draw(ROWS, 40, random))).mantissas())
        .isNotNull();
  }
}
