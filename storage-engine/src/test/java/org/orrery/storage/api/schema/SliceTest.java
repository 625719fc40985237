package org.orrery.storage.api.schema;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;

class SliceTest {

  /** Otherwise a row would belong to no chunk, or to two. */
  @Test
  void slicesOfOneWidthCutTheWholeLineWithoutGapsOrOverlaps() {
    Draws.repeat(
        5_000,
        draws -> {
          long width = Math.max(2, draws.anyLong() & Long.MAX_VALUE);
          assertThat(Slice.around(0, Long.MAX_VALUE, width).contains(Long.MAX_VALUE)).isTrue();
          long value = Math.min(draws.anyLong(), Long.MAX_VALUE - 1);
          Slice slice = Slice.around(0, value, width);
          assertThat(slice.contains(value)).isTrue();
          assertThat(slice.start()).isLessThan(slice.end());
          assertThat(Slice.around(0, slice.start(), width)).isEqualTo(slice);
          assertThat(Slice.around(0, slice.end() - 1, width)).isEqualTo(slice);
          if (slice.end() != Long.MAX_VALUE) {
            Slice next = Slice.around(0, slice.end(), width);
            assertThat(next.start()).isEqualTo(slice.end());
            assertThat(next.overlaps(slice) || slice.contains(next.start())).isFalse();
          }
        });
  }
}
