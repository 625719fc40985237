package org.orrery.storage.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class KernelTest {

  private static final long SEED = Long.getLong("orrery.seed", 20261120L);

  private final Random random = new Random(SEED);

  @Test
  void sumsAreExactWhereLongsOverflow() {
    for (int shift = 0; shift < Long.SIZE; shift += 3) {
      int bits = shift;
      long[] values = random.longs(1024).map(value -> value >> bits).toArray();
      var sum = new WideSum();

      SumKernels.sum(values, 0, values.length, sum);

      assertThat(
              new BigInteger(
                  ByteBuffer.allocate(16).putLong(sum.high()).putLong(sum.low()).array()))
          .as("seed %d, shift %d", SEED, shift)
          .isEqualTo(
              LongStream.of(values)
                  .mapToObj(BigInteger::valueOf)
                  .reduce(BigInteger.ZERO, BigInteger::add));
    }
  }

  @Test
  void onlyWhatIsCountedGetsSorted() {
    long[] values = random.longs(1000).toArray();
    long[] expected = values.clone();
    Arrays.sort(expected, 0, 900);

    SortKernels.sort(values, 900);
    assertThat(values).as("seed %d", SEED).isEqualTo(expected);
    SortKernels.sort(values, 900);
    assertThat(values).isEqualTo(expected);
  }
}
