package org.orrery.storage.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The ends of runs against a plain loop. */
class RangeKernelsTest {

  private static final long[] EDGES = {
    Long.MIN_VALUE, Long.MIN_VALUE + 1, -1, 0, 1, Long.MAX_VALUE - 1, Long.MAX_VALUE
  };

  @Test
  void runsEndAtTheRightRowAlsoForExtremeBounds() {
    var random = new SplittableRandom(53);
    for (int round = 0; round < 3000; round++) {
      var values = new long[200];
      for (int at = 0; at < values.length; at += 1 + random.nextInt(100)) {
        Arrays.fill(values, at, values.length, EDGES[random.nextInt(EDGES.length)]);
      }
      int first = random.nextInt(EDGES.length);
      long low = EDGES[first];
      long high = EDGES[random.nextInt(first, EDGES.length)];
      int from = random.nextInt(values.length);
      int to = random.nextInt(from, values.length + 1);
      IntPredicate isInside = row -> values[row] >= low && values[row] <= high;

      assertThat(RangeKernels.endOfInside(values, from, to, low, high))
          .isEqualTo(IntStream.range(from, to).filter(isInside.negate()).findFirst().orElse(to));
      assertThat(RangeKernels.endOfOutside(values, from, to, low, high))
          .isEqualTo(IntStream.range(from, to).filter(isInside).findFirst().orElse(to));
    }
  }

  @Test
  void aStrayValueAmongEvenStepsEndsTheRun() {
    var random = new SplittableRandom(54);
    for (int round = 0; round < 3000; round++) {
      var values = new long[400];
      long step = random.nextLong(-3, 4);
      Arrays.setAll(values, row -> 1000 + row * step);
      values[random.nextInt(values.length)] = EDGES[random.nextInt(EDGES.length)];
      long low = random.nextLong(-500, 1000);
      long high = random.nextLong(1000, 2500);
      int from = random.nextInt(50);

      assertThat(RangeKernels.endOfInside(values, from, values.length, low, high))
          .isEqualTo(
              IntStream.range(from, values.length)
                  .filter(row -> values[row] < low || values[row] > high)
                  .findFirst()
                  .orElse(values.length));
      long near = low - 600;
      assertThat(RangeKernels.endOfOutside(values, from, values.length, near, low))
          .isEqualTo(
              IntStream.range(from, values.length)
                  .filter(row -> values[row] >= near && values[row] <= low)
                  .findFirst()
                  .orElse(values.length));
    }
  }
}
