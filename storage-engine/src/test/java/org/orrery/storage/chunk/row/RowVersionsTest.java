package org.orrery.storage.chunk.row;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;

/** All ways to ask which rows of a young segment a snapshot sees give one answer. */
class RowVersionsTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);

  private final Random random = new Random(SEED);

  @Test
  void masksBitmapsAndBlocksAgreeWithEachRowsCommit() {
    long[] csns = {30, 10, 20, 40};
    int rowCount = 2 * Batch.ROWS_MAX + 5;
    // Later blocks have more of the commits.
    int[] indexes =
        IntStream.range(0, rowCount)
            .map(row -> 1 + random.nextInt(1 + row / Batch.ROWS_MAX))
            .toArray();
    RowVersions versions = RowVersions.of(csns, indexes);

    for (int block = 0; block < 3; block++) {
      assertThat(versions.newest()[block])
          .as("seed %d", SEED)
          .isEqualTo(
              IntStream.range(
                      block * Batch.ROWS_MAX, Math.min(rowCount, (block + 1) * Batch.ROWS_MAX))
                  .mapToLong(row -> csns[indexes[row]])
                  .max()
                  .orElseThrow());
    }
    for (long snapshot : new long[] {9, 10, 20, 39, 40}) {
      int from = random.nextInt(rowCount);
      var mask = new long[rowCount / Long.SIZE + 1];

      versions.mark(snapshot, from, rowCount, mask);

      assertThat(BitSet.valueOf(mask).stream().map(bit -> from + bit).toArray())
          .as("seed %d", SEED)
          .isEqualTo(
              IntStream.range(from, rowCount)
                  .filter(row -> csns[indexes[row]] <= snapshot)
                  .toArray());
      assertThat(versions.committedAfter(snapshot, rowCount).toArray())
          .isEqualTo(
              IntStream.range(0, rowCount).filter(row -> csns[indexes[row]] > snapshot).toArray());
    }
  }
}
