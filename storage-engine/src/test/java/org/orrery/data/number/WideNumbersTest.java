package org.orrery.data.number;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.data.ByteSink;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.WideDecimal;
import org.orrery.data.form.Typmods;

/** Numerics of up to two longs, and a little more, behave as {@link BigDecimal} does. */
class WideNumbersTest {
  private static final int ROUNDS = 20_000;

  private final Random random = new Random(Long.getLong("orrery.seed", 7));
  private final NumericCodec codec = new NumericCodec();

  private BigDecimal number() {
    int bits = random.nextInt(131);
    BigInteger digits =
        switch (random.nextInt(4)) {
          case 0 -> BigInteger.TWO.pow(bits).subtract(new BigInteger(1, random));
          case 1 -> BigInteger.TEN.pow(bits / 3).subtract(new BigInteger(1, random));
          case 2 ->
              new BigInteger(bits / 2, random).multiply(BigInteger.TEN.pow(random.nextInt(30)));
          default -> new BigInteger(bits, random);
        };
    return new BigDecimal(
        random.nextBoolean() ? digits : digits.negate(),
        random.nextBoolean() ? 18 : random.nextInt(45));
  }

  @Test
  void sumsOrdersAndDoublesAreExact() {
    int sums = 0;
    for (int round = 0; round < ROUNDS; round++) {
      BigDecimal x = number();
      BigDecimal y = round % 9 == 0 ? x.setScale(x.scale() + random.nextInt(3)) : number();
      WideDecimal a = WideDecimal.of(Numeric.of(x));
      WideDecimal b = WideDecimal.of(Numeric.of(y));
      if (a == null || b == null) {
        continue;
      }
      assertThat(WideDecimal.compare(a, b)).isEqualTo(x.compareTo(y));
      assertThat(a.shortened().toBigDecimal()).isEqualByComparingTo(x);
      if (!a.fitsLong()) {
        assertThat(NearestDouble.of(a)).isEqualTo(x.doubleValue());
      }
      WideDecimal difference = a.plus(b.negated());
      if (difference != null) {
        assertThat(difference.toBigDecimal()).isEqualTo(x.subtract(y));
        sums++;
      }
    }
    assertThat(sums).isGreaterThan(ROUNDS / 3);
  }

  @Test
  void textAndBinaryFormsAreRoundedOrRefusedByTheModifier() {
    for (int round = 0; round < ROUNDS; round++) {
      BigDecimal value = number();
      int typmod =
          round % 4 == 0
              ? Typmods.NONE
              : Typmods.HEADER + ((random.nextInt(1, 60) << 16) | random.nextInt(35));
      byte[] text = value.toPlainString().getBytes(StandardCharsets.UTF_8);
      byte[] binary = binaryOf(Vector.of(PhysicalKind.NUMERIC, Numeric.of(value)));
      String expected = outcome(row -> row.set(0, Typmods.applyNumeric(Numeric.of(value), typmod)));
      assertThat(outcome(row -> NumericText.parse(text, 0, text.length, typmod, row, 0)))
          .isEqualTo(expected);
      assertThat(outcome(row -> codec.parseBinary(binary, 0, binary.length, typmod, row, 0)))
          .isEqualTo(expected);
    }
  }

  private byte[] binaryOf(Vector row) {
    var sink = new ByteSink(1);
    codec.formatBinary(row, 0, sink);
    return sink.toByteArray();
  }

  /** Both forms of the value that was set, or the error. */
  private String outcome(Consumer<NumericVector> setter) {
    var row = new NumericVector(1);
    try {
      setter.accept(row);
    } catch (OrreryException e) {
      return e.state() + e.message();
    }
    var text = new ByteSink(1);
    NumericText.format(row, 0, text);
    assertThat(text).hasToString(row.getNumeric(0).toString());
    return text + Arrays.toString(binaryOf(row));
  }
}
