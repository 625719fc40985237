package org.orrery.storage.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PackWindowTest {

  private static final long SEED = Long.getLong("orrery.seed", 7);

  private final Random random = new Random(SEED);

  @Test
  void noWindowFromTheMinimumIsSmallerThanTheChosenOne() {
    var window = new PackWindow();
    for (int round = 0; round < 500; round++) {
      long[] values = skewed(round % 2 == 0 ? 1024 : 2 + random.nextInt(1023));
      Extent extent = Extent.of(values, 0, values.length);

      window.choose(values, 0, values.length, extent, Integer.MAX_VALUE);

      assertThat(window.exceptionCount())
          .as("round %d, seed %d", round, SEED)
          .isEqualTo(outside(values, window.base(), window.width()));
      assertThat(window.bytes())
          .as("round %d, seed %d", round, SEED)
          .isLessThanOrEqualTo(smallestFromMinimum(values, extent));
    }
  }

  private long[] skewed(int count) {
    int usualBits = random.nextInt(20);
    int rareBits = usualBits + random.nextInt(30);
    int rarity = 2 + random.nextInt(200);
    long[] values = new long[count];
    Arrays.setAll(
        values, _ -> random.nextLong(1L << (random.nextInt(rarity) == 0 ? rareBits : usualBits)));
    return values;
  }

  private static int smallestFromMinimum(long[] values, Extent extent) {
    int distanceBits = Long.SIZE + 1 - Long.numberOfLeadingZeros(extent.max() - extent.min());
    int exceptionBytes = Short.BYTES + (distanceBits + 7) / 8;
    int smallest = Integer.MAX_VALUE;
    for (int bits = 0; bits < Long.SIZE; bits++) {
      int packed = PackWindow.packedBytes(values.length, bits);
      smallest = Math.min(smallest, packed + exceptionBytes * outside(values, extent.min(), bits));
    }
    return smallest;
  }

  private static int outside(long[] values, long base, int bits) {
    return (int) Arrays.stream(values).filter(value -> (value - base) >>> bits != 0).count();
  }
}
