package org.orrery.sql.exec.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.exec.join.BlockReaches.BLOCK_ROWS;

import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BlockReachesTest {

  @Test
  void theFirstBlockThatReachesAValueIsFound() {
    IntToLongFunction endOf = row -> row % 97 == 5 ? row * 31 % 100 : -row;
    for (int count : new int[] {1, 16, 17, 31, 32, 33, 255, 256, 700}) {
      var blocks = new BlockReaches(count, endOf);
      for (int from = 0; from < count; from += BLOCK_ROWS) {
        for (long value : new long[] {-1000, -100, 0, 55, 62, 90, 100}) {
          int expected =
              IntStream.range(from, count)
                  .filter(row -> endOf.applyAsLong(row) >= value)
                  .map(row -> row - row % BLOCK_ROWS)
                  .findFirst()
                  .orElse(Integer.MAX_VALUE);
          assertThat(blocks.firstReaching(from, value)).isEqualTo(expected);
        }
      }
    }
  }
}
