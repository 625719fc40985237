package org.orrery.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Digits are written several at a time. */
class ByteSinkTest {

  @Test
  void wholeNumbersOfEveryLengthHaveTheirDigits() {
    var random = new SplittableRandom(1);
    for (int i = 0; i < 10_000; i++) {
      assertDigits(random.nextLong() >> random.nextInt(Long.SIZE));
      // Every group of four digits, in each place of a group of eight.
      assertDigits(100_000_000L + i * 10_000L + (9_999 - i));
    }
    assertDigits(Long.MAX_VALUE);
    assertDigits(Long.MIN_VALUE);
  }

  @Test
  void everyPairHasItsDigitsInEachOfThreePlaces() {
    for (int i = 0; i < 100; i++) {
      var sink = new ByteSink(1);

      sink.writePairs(i, 99 - i, i * 7 % 100, ':');

      assertThat(sink.toString()).isEqualTo("%02d:%02d:%02d", i, 99 - i, i * 7 % 100);
    }
  }

  private static void assertDigits(long value) {
    var sink = new ByteSink(1);
    sink.writeDecimal(value);
    assertThat(sink.toString()).isEqualTo(Long.toString(value));
  }
}
