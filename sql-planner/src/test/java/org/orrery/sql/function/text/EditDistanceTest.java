package org.orrery.sql.function.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The table of costs against the definition. */
class EditDistanceTest {

  private static int cheapest(int[] from, int i, int[] to, int j, int[] costs) {
    if (i == from.length || j == to.length) {
      return (to.length - j) * costs[0] + (from.length - i) * costs[1];
    }
    int inserted = costs[0] + cheapest(from, i, to, j + 1, costs);
    int deleted = costs[1] + cheapest(from, i + 1, to, j, costs);
    int replaced = (from[i] == to[j] ? 0 : costs[2]) + cheapest(from, i + 1, to, j + 1, costs);
    return Math.min(replaced, Math.min(inserted, deleted));
  }

  @Test
  void theDistanceIsTheCheapestSequenceOfEdits() {
    var random = new SplittableRandom(17);
    for (int round = 0; round < 500; round++) {
      int[] from = random.ints(random.nextInt(6), 0, 3).toArray();
      int[] to = random.ints(random.nextInt(6), 0, 3).toArray();
      int[] costs = random.ints(3, 0, 5).toArray();

      assertThat(EditDistance.of(from, to, costs[0], costs[1], costs[2]))
          .isEqualTo(cheapest(from, 0, to, 0, costs));
    }
  }
}
