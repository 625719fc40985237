package org.orrery.sql.function.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Sums do not depend on whether values come as doubles or as the decimals that a segment holds. */
class DoubleSumsTest {

  private static final int COUNT = 700;

  private final Random random = new Random(7);

  @Test
  void decimalsOfAllScalesAddUpExactlyWhateverTheirForm() {
    for (int round = 0; round < 200; round++) {
      var sums = new DoubleSums();
      sums.grow(2);
      BigDecimal expected = BigDecimal.ZERO;
      for (int run = 0; run < 4; run++) {
        int exponent = random.nextInt(6);
        var mantissas = new int[COUNT];
        var values = new double[COUNT];
        for (int i = 0; i < COUNT; i++) {
          mantissas[i] = random.nextInt(2_000_000) - 1_000_000;
          BigDecimal value = BigDecimal.valueOf(mantissas[i], exponent);
          values[i] = value.doubleValue();
          expected = expected.add(value);
        }
        add(sums, mantissas, exponent, values);
      }
      assertThat(sums.get(1)).isEqualTo(expected.doubleValue());
      assertThat(sums.get(0)).isZero();
    }
  }

  private void add(DoubleSums sums, int[] mantissas, int exponent, double[] values) {
    int[] groups = new int[COUNT];
    Arrays.fill(groups, 1);
    switch (random.nextInt(3)) {
      case 0 -> sums.addAll(1, values, null, COUNT);
      case 1 -> sums.addAll(1, mantissas, exponent, null, COUNT);
      default -> sums.addAll(groups, mantissas, exponent, null, COUNT);
    }
  }

  @Test
  void decimalsOfAnySizeAndOneOtherValueAreRoundedOnce() {
    var random = new SplittableRandom(Long.getLong("orrery.seed", 1));
    for (int round = 0; round < 2_000; round++) {
      var sums = new DoubleSums();
      sums.grow(1);
      BigDecimal expected = BigDecimal.ZERO;
      int scale = random.nextInt(13);
      long least = random.nextBoolean() ? 0 : -(1L << 49);
      for (int left = round % 100 == 0 ? 50_000 : random.nextInt(9); left > 0; left--) {
        var value = BigDecimal.valueOf(random.nextLong(least, 1L << 49), scale);
        sums.add(0, value.doubleValue());
        expected = expected.add(value);
      }
      double other = round % 3 == 0 ? 0 : Math.scalb(Math.PI, random.nextInt(-90, -60));
      sums.add(0, other);

      assertThat(sums.get(0)).isEqualTo(expected.add(new BigDecimal(other)).doubleValue());
    }
  }
}
