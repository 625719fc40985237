package org.orrery.sql.function.math;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.SplittableRandom;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.orrery.data.Numeric;

/** Powers and logarithms of numerics against doubles and exact products. */
class NumericPowersTest {

  private static final Percentage CLOSE = Percentage.withPercentage(1e-10);

  private final SplittableRandom random = new SplittableRandom(29);

  @Test
  void functionsAgreeWithDoubles() {
    for (int round = 0; round < 100; round++) {
      BigDecimal a = BigDecimal.valueOf(random.nextInt(2000, 900_000), 3);
      BigDecimal b = BigDecimal.valueOf(random.nextInt(1, 3000), 2);

      assertThat(NumericPowers.ln(Numeric.of(a)).value().doubleValue())
          .isCloseTo(Math.log(a.doubleValue()), CLOSE);
      assertThat(NumericPowers.exp(Numeric.of(b)).value().doubleValue())
          .isCloseTo(Math.exp(b.doubleValue()), CLOSE);
      assertThat(NumericPowers.power(Numeric.of(a), Numeric.of(b)).value().doubleValue())
          .isCloseTo(Math.pow(a.doubleValue(), b.doubleValue()), CLOSE);
    }
  }

  @Test
  void wholePowersOfWholeNumbersAreExactAndTheirLogarithmsToo() {
    for (int round = 0; round < 50; round++) {
      var base = Numeric.of(random.nextInt(2, 100));
      int exponent = random.nextInt(1, 30);

      Numeric power = NumericPowers.power(base, Numeric.of(exponent));

      assertThat(power.value()).isEqualByComparingTo(base.value().pow(exponent));
      assertThat(NumericPowers.log(base, power).value())
          .isEqualByComparingTo(BigDecimal.valueOf(exponent));
    }
  }
}
