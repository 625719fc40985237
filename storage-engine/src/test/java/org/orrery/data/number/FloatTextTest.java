package org.orrery.data.number;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.orrery.data.ByteSink;

class FloatTextTest {

  private static final int ROUNDS = 5_000;

  @Test
  void fractionsHaveTheFewestDigits() {
    var random = new SplittableRandom(1);
    for (int i = 0; i < ROUNDS; i++) {
      check(random.nextDouble() * 100);
      check(random.nextDouble() / (1 << random.nextInt(14)));
      check(random.nextInt(1_000) / 1e4);
      check((double) random.nextLong(1L << random.nextInt(1, 50)));
      check(random.nextInt(100_000) / (1.0 + random.nextInt(3600)));
      check(random.nextLong(1L << 49) / Math.pow(10, random.nextInt(16)));
      double power = Math.scalb(1.0, random.nextInt(62) - 13);
      check(power);
      check(Math.nextUp(power));
      check(Math.nextDown(power));
    }
  }

  @Test
  void floatsHaveTheFewestDigits() {
    var random = new SplittableRandom(3);
    for (int i = 0; i < ROUNDS; i++) {
      float power = Math.scalb(1f, i % 34 - 14);
      checkFloat(power);
      checkFloat(Math.nextDown(power));
      checkFloat(power * (1 + random.nextFloat()));
      checkFloat(power * (1 + random.nextInt(1024) / 1024f));
      checkFloat((float) (random.nextInt(100_000) / FloatText.power(random.nextInt(9))));
    }
  }

  private static void checkFloat(float value) {
    if (value >= 1e-4f && value < 1e6) {
      var sink = new ByteSink(32);
      FloatText.writeFloat(-value, 1, sink);

      assertThat(sink.toString())
          .isEqualTo(new BigDecimal(Float.toString(-value)).stripTrailingZeros().toPlainString());
    }
  }

  @Test
  void aStoredDecimalIsWrittenAsItsDoubleIs() {
    var random = new SplittableRandom(2);
    for (int i = 0; i < ROUNDS; i++) {
      int mantissa = (random.nextInt() >> random.nextInt(32)) * (i % 3 == 0 ? 100 : 1);
      int decimals = random.nextInt(FloatText.PLAIN_DECIMALS_MAX + 1);
      var expected = new ByteSink(0);
      FloatText.writeDouble(mantissa / FloatText.power(decimals), 1, expected);
      var sink = new ByteSink(0);

      FloatText.writeDecimal(mantissa, decimals, sink);

      assertThat(sink.toString()).isEqualTo(expected.toString());
    }
  }

  @Test
  void integersOfEveryLengthHaveTheirDigits() {
    for (int bits = 0; bits < Long.SIZE; bits++) {
      for (long edge : new long[] {1L << bits, Math.powExact(10L, bits % 19)}) {
        for (long value : new long[] {edge - 1, edge, edge + 1, -edge, 1 - edge}) {
          var sink = new ByteSink(0);
          sink.writeDecimal(value);
          assertThat(sink.toString()).isEqualTo(Long.toString(value));
        }
      }
    }
  }

  /** Java finds the same digits; only PostgreSQL's choice of notation differs. */
  private static void check(double value) {
    if (value < 1e-4 || value >= 1e15) {
      return;
    }
    var sink = new ByteSink(32);
    FloatText.writeDouble(value, 1, sink);
    FloatText.writeDouble(-value, 1, sink);

    String text = new BigDecimal(Double.toString(value)).stripTrailingZeros().toPlainString();
    assertThat(sink.toString()).isEqualTo(text + "-" + text);
  }
}
