package org.orrery.storage.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;

class DivisorTest {
  @Test
  void dividesAsTheProcessorDoes() {
    Draws.repeat(
        5_000,
        draws -> {
          long by =
              Math.max(1, draws.oneOf(draws.anyLong(), 1L << draws.between(0, 62), Long.MAX_VALUE));
          var divisor = new Divisor(by);
          long multiple = draws.anyLong() / by * by;
          for (long value :
              new long[] {
                draws.anyLong(),
                multiple - 1,
                multiple,
                multiple + 1,
                Long.MIN_VALUE,
                Long.MAX_VALUE
              }) {
            long magnitude = value & Long.MAX_VALUE;
            assertThat(
                    new long[] {
                      divisor.quotient(value),
                      divisor.floorDiv(value),
                      divisor.restOfMagnitude(magnitude)
                    })
                .as("%d by %d", value, by)
                .containsExactly(value / by, Math.floorDiv(value, by), magnitude % by);
          }
        });
  }
}
