package org.orrery.cluster.tso;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** Where the numbers of transactions begin after a start. */
class FirstNumbersTest {

  private static final long YEAR_2100_MICROS = 4_102_444_800_000_000L;

  @Test
  void aLaterStartBeginsAboveAllThatAnEarlierRunCanHaveGiven() {
    var random = new Random(1);
    for (int i = 0; i < 10_000; i++) {
      long start = random.nextLong(YEAR_2100_MICROS);
      long runMicros = random.nextLong(1L << random.nextInt(1, 40));

      long next = TransactionNumbers.first(start + runMicros);

      assertThat(next).isGreaterThanOrEqualTo(TransactionNumbers.first(start) + runMicros);
      assertThat(next)
          .as("earlier versions began at the time")
          .isGreaterThanOrEqualTo(start + runMicros);
    }
  }

  @Test
  void theLowerHalfFitsAnIntegerForABillionTransactions() {
    var random = new Random(2);
    for (int i = 0; i < 10_000; i++) {
      long first = TransactionNumbers.first(random.nextLong(YEAR_2100_MICROS));

      assertThat((int) (first + 1_000_000_000)).isPositive();
    }
  }
}
