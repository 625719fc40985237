package org.orrery.sql.exec.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;

class KeyRunsTest {

  private final Random random = new Random(5);

  @Test
  void runsEndWhereAKeyChangesAndLongOnesOtherwiseOnlyAtGaps() {
    var runs = new KeyRuns();
    for (int round = 0; round < 500; round++) {
      long[] first = steps();
      long[] second = steps();
      long[] chosen = steps();
      boolean isSelected = round % 2 == 0;
      int[] rows =
          IntStream.range(0, Batch.ROWS_MAX)
              .filter(row -> !isSelected || chosen[row] % 2 == 0)
              .toArray();

      runs.find(
          new Vector[] {new LongVector(first), new LongVector(second)},
          isSelected ? rows : null,
          rows.length);

      int[] starts = Arrays.copyOf(runs.starts(), runs.count());
      int[] changes =
          IntStream.range(0, rows.length)
              .filter(
                  i ->
                      i == 0
                          || first[rows[i]] != first[rows[i - 1]]
                          || second[rows[i]] != second[rows[i - 1]])
              .toArray();
      long gaps = IntStream.range(1, rows.length).filter(i -> rows[i] != rows[i - 1] + 1).count();
      assertThat(starts).isSorted().doesNotHaveDuplicates().contains(changes);
      // Where the first runs are short, each row may be a run of its own.
      if (Arrays.stream(changes).filter(start -> start < 64).count() <= 8) {
        assertThat(starts.length).isLessThanOrEqualTo(changes.length + (int) gaps);
      }
    }
  }

  /** Numbers from 0 that now and then grow by one. */
  private long[] steps() {
    int runRows = 8 << random.nextInt(8);
    long[] values = new long[Batch.ROWS_MAX];
    for (int row = 1; row < values.length; row++) {
      values[row] = values[row - 1] + (random.nextInt(runRows) == 0 ? 1 : 0);
    }
    return values;
  }
}
