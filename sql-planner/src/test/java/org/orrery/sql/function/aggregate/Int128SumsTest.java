package org.orrery.sql.function.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Sums of 128 bits against {@link BigInteger}. */
class Int128SumsTest {

  private static final long[] EDGES = {Long.MIN_VALUE, Long.MAX_VALUE, -1, 0, 1};

  private final SplittableRandom random = new SplittableRandom(23);

  private long value() {
    return random.nextBoolean() ? EDGES[random.nextInt(EDGES.length)] : random.nextLong();
  }

  @Test
  void valuesProductsAndOtherSumsAddUpExactly() {
    for (int round = 0; round < 300; round++) {
      var sums = new Int128Sums();
      sums.grow(2);
      BigInteger[] model = {BigInteger.ZERO, BigInteger.ZERO};
      for (int step = 0; step < 20; step++) {
        int group = random.nextInt(2);
        long value = value();
        long factor = random.nextInt();
        switch (random.nextInt(4)) {
          case 0 -> {
            sums.addProduct(group, value, factor);
            model[group] =
                model[group].add(BigInteger.valueOf(value).multiply(BigInteger.valueOf(factor)));
          }
          case 1 -> {
            sums.add(group, sums, 1 - group);
            model[group] = model[group].add(model[1 - group]);
          }
          default -> {
            sums.add(group, value);
            model[group] = model[group].add(BigInteger.valueOf(value));
          }
        }

        assertThat(sums.get(group)).isEqualTo(model[group]);
        assertThat(sums.fitsLong(group)).isEqualTo(model[group].bitLength() < Long.SIZE);
      }
    }
  }
}
