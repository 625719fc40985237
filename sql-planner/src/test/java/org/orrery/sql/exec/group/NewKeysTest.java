package org.orrery.sql.exec.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Lab;

class NewKeysTest {
  private static final int ROWS = 4_000_000;
  private static final int NEVER = -1;

  private final SplittableRandom random = new SplittableRandom(Long.getLong("orrery.seed", 1));

  @Test
  void usersWhoComeByChanceGetPartitionsSoon() {
    assertThat(keysAtTheChange(_ -> random.nextInt(1_000_000), 0)).isBetween(131_072, 150_000);
  }

  @Test
  void keysThatNeverRepeatGetThemLater() {
    assertThat(keysAtTheChange(row -> row, 0)).isEqualTo(262_144);
  }

  @Test
  void seriesInTurnKeepTheirTable() {
    assertThat(keysAtTheChange(row -> row % 200_000, 0)).isEqualTo(NEVER);
  }

  @Test
  void bucketsOfSeriesKeepTheirTable() {
    assertThat(keysAtTheChange(row -> row / 800_000 * 200_000 + row % 200_000, 0)).isEqualTo(NEVER);
  }

  @Test
  void longStringsAreNotCopied() {
    assertThat(keysAtTheChange(_ -> random.nextInt(1_000_000), 100)).isEqualTo(NEVER);
  }

  private static int keysAtTheChange(IntUnaryOperator keyOfRow, int stringBytes) {
    var watch = new NewKeys(() -> ROWS, _ -> true);
    Batch batch =
        Lab.batch(List.of(Lab.TEXT), Collections.nCopies(Batch.ROWS_MAX, "x".repeat(stringBytes)));
    var numberOfKey = new int[ROWS];
    var numbers = new int[Batch.ROWS_MAX];
    int count = 0;
    for (int row = 0; row < ROWS; row++) {
      int key = keyOfRow.applyAsInt(row);
      numberOfKey[key] = numberOfKey[key] == 0 ? ++count : numberOfKey[key];
      numbers[row % numbers.length] = numberOfKey[key] - 1;
      if ((row + 1) % numbers.length == 0
          && watch.areManyAfter(batch, numbers, numbers.length, count)) {
        return count;
      }
    }
    return NEVER;
  }
}
