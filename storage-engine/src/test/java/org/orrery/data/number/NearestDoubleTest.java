package org.orrery.data.number;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.orrery.data.DoubleVector;
import org.orrery.data.form.FormatSettings;

/** Decimals of many digits become the doubles that long division gives. */
class NearestDoubleTest {

  private static final int ROUNDS = 20_000 * Integer.getInteger("orrery.rounds.factor", 1);

  private final Random random = new Random(1);

  @Test
  void anyDigitsGiveTheNearestDouble() {
    for (int i = 0; i < ROUNDS; i++) {
      check(new BigDecimal(new BigInteger(50 + random.nextInt(70), random), random.nextInt(25)));
    }
  }

  @Test
  void valuesAtAndBesideTheMiddleOfTwoDoublesAreRoundedRightly() {
    for (int i = 0; i < ROUNDS; i++) {
      double below = Math.scalb(i % 8 == 0 ? Math.nextDown(2.0) : 1 + random.nextDouble(), i % 90);
      BigDecimal middle =
          new BigDecimal(below)
              .add(new BigDecimal(Math.ulp(below) / 2))
              .setScale(random.nextInt(23), RoundingMode.HALF_UP);
      check(middle);
      check(middle.add(middle.ulp()));
      check(middle.subtract(middle.ulp()));
    }
  }

  @Test
  void aRealIsRoundedOnce() {
    var target = new DoubleVector(1);
    for (int i = 0; i < ROUNDS; i++) {
      float below = Math.scalb(1 + random.nextFloat(), i % 70 - 20);
      String text =
          new BigDecimal(below + Math.ulp(below) / 2.0)
              .round(new MathContext(1 + random.nextInt(19)))
              .toPlainString();
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);

      new FloatCodec(true).parseText(bytes, 0, bytes.length, -1, FormatSettings.DEFAULT, target, 0);

      assertThat(target.getDouble(0)).as(text).isEqualTo((double) Float.parseFloat(text));
    }
  }

  private static void check(BigDecimal value) {
    assertThat(NearestDouble.of(value)).as("%s", value).isEqualTo(value.doubleValue());
    assertThat(0 - NearestDouble.of(value.negate()))
        .as("-%s", value)
        .isEqualTo(value.doubleValue());
    if (value.unscaledValue().bitLength() < Long.SIZE) {
      assertThat(0 - NearestDouble.of(-value.unscaledValue().longValue(), value.scale()))
          .as("-%s", value)
          .isEqualTo(value.doubleValue());
    }
    assertThat(FloatCodec.parseDouble(value.toPlainString())).isEqualTo(value.doubleValue());
  }
}
