package org.orrery.storage.chunk.row;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Old row ids lead to the same rows, however often the rows have moved. */
class TranslationTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);

  private final Random random = new Random(SEED);

  /** Moves rows to a segment in a random order, and drops about a quarter of them. */
  private Translation move(long firstRowId, int rowCount, int container) {
    var ordinals = new ArrayList<>(IntStream.range(0, rowCount).boxed().toList());
    Collections.shuffle(ordinals, random);
    int[] kept = ordinals.stream().mapToInt(each -> random.nextInt(4) == 0 ? -1 : each).toArray();
    return new Translation(firstRowId, kept, container, Long.MAX_VALUE);
  }

  @Test
  void twoMovesJoinedLeadWhereOneAfterTheOtherLeads() {
    for (int round = 0; round < 50; round++) {
      int rowCount = 1 + random.nextInt(40);
      Translation sealing = move(RowIds.hot(random.nextInt(1000)), rowCount, 7);
      Translation merging = move(RowIds.sealed(7, 0), rowCount, 9);

      Translation both = sealing.andThen(merging);

      for (int row = 0; row < rowCount; row++) {
        long sealed = sealing.translate(sealing.firstRowId() + row);
        assertThat(both.translate(sealing.firstRowId() + row))
            .as("seed %d", SEED)
            .isEqualTo(sealed == RowIds.NONE ? RowIds.NONE : merging.translate(sealed));
      }
    }
  }

  @Test
  void aMergeOfAnotherSegmentMovesNothing() {
    Translation sealing = move(RowIds.hot(0), 10, 7);

    assertThat(sealing.andThen(move(RowIds.sealed(6, 0), 10, 9))).isSameAs(sealing);
    assertThat(sealing.andThen(move(RowIds.sealed(8, 0), 10, 9))).isSameAs(sealing);
  }

  @Test
  void aRangeIsMetWhenOneOfItsIdsIsContained() {
    Translation sealing = move(RowIds.hot(3), 4, 7);
    for (int first = 0; first < 10; first++) {
      for (int last = first; last < 10; last++) {
        assertThat(sealing.meets(RowIds.hot(first), RowIds.hot(last)))
            .isEqualTo(
                IntStream.rangeClosed(first, last)
                    .anyMatch(row -> sealing.contains(RowIds.hot(row))));
      }
    }
  }
}
