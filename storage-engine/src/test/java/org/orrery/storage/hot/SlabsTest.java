package org.orrery.storage.hot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Columns in slabs against one array. */
class SlabsTest {

  private static final int ROWS = 3 * Slabs.SLAB_ROWS + 77;

  private final SplittableRandom random = new SplittableRandom(43);
  private final long[] model = random.longs(ROWS, 0, 50_000).toArray();

  /** Appends the model in pieces that grow, in all three ways. */
  private LongSlabs filled() {
    var slabs = new LongSlabs();
    int[] positions = IntStream.range(0, ROWS).toArray();
    int at = 0;
    while (at < ROWS) {
      slabs.set(at, model[at]);
      at++;
      int count = Math.min(ROWS - at, random.nextInt(Math.min(at, 3000) + 1));
      if (random.nextBoolean()) {
        slabs.append(at, model, at, count);
      } else {
        slabs.appendSelected(at, model, positions, at, count);
      }
      at += count;
    }
    return slabs;
  }

  @Test
  void valuesSurviveGrowthAndTheBordersOfSlabs() {
    LongSlabs slabs = filled();
    var gathered = new long[ROWS];

    slabs.gather(IntStream.range(0, ROWS).toArray(), 0, ROWS, gathered);

    assertThat(gathered).isEqualTo(model);
    assertThat(slabs.capacity()).isEqualTo(4L * Slabs.SLAB_ROWS);
  }

  @Test
  void theNextRowWithAValueIsFoundInAnySlab() {
    LongSlabs slabs = filled();
    for (int round = 0; round < 50; round++) {
      int from = random.nextInt(ROWS);
      int to = random.nextInt(from, ROWS + 1);
      long value = model[random.nextInt(from, ROWS)];

      assertThat(slabs.next(from, to, value))
          .isEqualTo(
              IntStream.range(from, to).filter(row -> model[row] == value).findFirst().orElse(to));
    }
  }

  @Test
  void aTinyColumnStaysTiny() {
    var slabs = new IntSlabs();

    slabs.append(0, new int[] {1, 2, 3}, 0, 3);

    assertThat(slabs.capacity()).isEqualTo(4);
  }
}
