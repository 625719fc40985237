package org.orrery.sql.function.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Random;
import org.junit.jupiter.api.Test;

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

  private static void check(BigDecimal value) {
    assertThat(NearestDouble.of(value)).as("%s", value).isEqualTo(value.doubleValue());
    assertThat(0 - NearestDouble.of(value.negate()))
        .as("-%s", value)
        .isEqualTo(value.doubleValue());
  }
}
