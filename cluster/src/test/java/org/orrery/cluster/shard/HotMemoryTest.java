package org.orrery.cluster.shard;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.orrery.base.seam.system.SystemClock;

/** What small transactions may add while large ones wait for sealing. */
class HotMemoryTest {

  private final HotMemory memory = new HotMemory(800, new SystemClock());

  @Test
  void anEighthPassesHoweverFarALoadHasOvershot() {
    memory.add(5000);

    assertThat(memory.hasRoom()).isFalse();
    assertThat(memory.letsPass(100)).isTrue();
    assertThat(memory.letsPass(1)).isFalse();
  }

  @Test
  void morePassesOnlyOnceThereHasBeenRoom() {
    memory.add(1000);
    assertThat(memory.letsPass(100)).isTrue();

    memory.add(-100);
    assertThat(memory.letsPass(1)).isFalse();

    memory.add(-100);
    memory.add(100);
    assertThat(memory.letsPass(100)).isTrue();
  }

  @Test
  void nothingPassesWhileAChunkIsCrowdedWithLongRows() {
    memory.addCrowded(1);

    assertThat(memory.letsPass(1)).isFalse();
  }
}
