package org.orrery.sql.function.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.sql.function.StatelessContext;

/** Samples are fair, and do not depend on how rows come in batches. */
class RowSamplerTest {
  private static final int BATCHES = 2000;
  private static final int PLACES = 64;
  private static final double[] PERCENTAGES = {0, 0.05, 3, 15, 16, 80, 100};

  private static int[] sample(
      boolean takesPages, double percentage, long first, int @Nullable [] selection) {
    var rowIds = new long[Batch.ROWS_MAX];
    Arrays.setAll(rowIds, row -> first + row);
    Vector[] arguments = {
      Vector.repeated(PhysicalKind.DOUBLE, percentage, rowIds.length),
      Vector.repeated(PhysicalKind.DOUBLE, 1.0, rowIds.length),
      Vector.repeated(PhysicalKind.LONG, 3L, rowIds.length),
      new LongVector(rowIds)
    };
    var chosen = new int[rowIds.length];
    int count =
        new RowSampler(takesPages, true)
            .select(
                StatelessContext.INSTANCE,
                arguments,
                selection,
                selection == null ? rowIds.length : selection.length,
                chosen);
    return Arrays.copyOf(chosen, count);
  }

  @Test
  void eachPlaceOfAPageHasTheSameChance() {
    for (boolean takesPages : List.of(false, true)) {
      for (double percentage : PERCENTAGES) {
        var counts = new double[PLACES];
        for (long batch = 0; batch < BATCHES; batch++) {
          for (int row : sample(takesPages, percentage, batch * Batch.ROWS_MAX, null)) {
            counts[row % PLACES]++;
          }
        }

        double share = percentage / 100;
        double expected = share * BATCHES * Batch.ROWS_MAX / PLACES;
        for (double count : counts) {
          assertThat(count).isCloseTo(expected, within(5 * Math.sqrt(expected * (1 - share))));
        }
      }
    }
  }

  @Test
  void scatteredRowsGetTheAnswersOfTheirBlock() {
    int[] everyThird = IntStream.range(0, Batch.ROWS_MAX).filter(row -> row % 3 == 0).toArray();
    for (boolean takesPages : List.of(false, true)) {
      for (double percentage : PERCENTAGES) {
        long first = (7L << 32) + 3_700;

        int[] all = sample(takesPages, percentage, first, null);

        assertThat(sample(takesPages, percentage, first, everyThird))
            .isEqualTo(Arrays.stream(all).filter(row -> row % 3 == 0).toArray());
      }
    }
  }
}
