package org.orrery.cluster.keepers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimClock;

class HangingReadsTest {

  private final SimClock clock = new SimClock();
  private final HangingReads reads = new HangingReads(clock);

  private boolean hangsLater() {
    for (int look = 0; look <= 10; look++) {
      boolean _ = reads.isAny();
      clock.advance(HangingReads.HANGING_NANOS / 10);
    }
    return reads.isAny();
  }

  @Test
  void aPauseOfTheWholeProcessIsNoHangingRead() throws IOException {
    boolean isNoticed =
        reads.watch(
            () -> {
              boolean _ = reads.isAny();
              clock.advance(10 * HangingReads.HANGING_NANOS);
              return reads.isAny();
            });

    assertThat(isNoticed).isFalse();
  }

  @Test
  void oneReadThatLastsIsNoticedBesideOthersThatEnd() throws IOException {
    assertThat(hangsLater()).isFalse();
    assertThat(reads.<Boolean>watch(reads::isAny)).isFalse();

    boolean isNoticed = reads.watch(() -> !reads.watch(reads::isAny) && hangsLater());

    assertThat(isNoticed).isTrue();
    assertThat(reads.isAny()).isFalse();
  }
}
