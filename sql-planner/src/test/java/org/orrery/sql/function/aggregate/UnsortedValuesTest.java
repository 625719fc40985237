package org.orrery.sql.function.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class UnsortedValuesTest {

  @Test
  void eachPlaceHasWhatSortingGivesWhateverWasAskedBefore() {
    long seed = Long.getLong("orrery.seed", 1);
    var random = new Random(seed);
    for (int round = 0; round < 600; round++) {
      int count = random.nextInt(1, round % 3 == 0 ? 5_000 : 100);
      int shape = random.nextInt(5);
      var values = new long[count + 3];
      Arrays.setAll(
          values,
          i ->
              switch (shape) {
                case 0 -> random.nextLong();
                case 1 -> random.nextInt(3);
                case 2 -> -i;
                case 3 -> Math.min(i, count - i);
                default -> i % (1 + count / 4);
              });
      long[] sorted = Arrays.stream(values, 0, count).sorted().toArray();
      var unsorted = new UnsortedValues(values, count);

      for (int question = 0; question < 12; question++) {
        int place = Math.clamp(random.nextInt(-9, count + 9), 0, count - 1);
        assertThat(unsorted.at(place))
            .as("seed %d, round %d", seed, round)
            .isEqualTo(sorted[place]);
      }
    }
  }
}
