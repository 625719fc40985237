package org.orrery.cluster.keepers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimClock;

class HangingReadsTest {

  private final SimClock clock = new SimClock();
  private final HangingReads reads = new HangingReads(clock);

  private boolean hangsLater() {
    boolean _ = reads.isAny();
    clock.advance(HangingReads.HANGING_NANOS + 1);
    return reads.isAny();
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
