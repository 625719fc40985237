package org.orrery.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.orrery.data.LongVector;

class DecodedBlocksTest {

  private static final int BLOCK_BYTES = 8 * 1024;

  private final DecodedBlocks all = new DecodedBlocks(4 * BLOCK_BYTES);
  private final DecodedBlocks.OfFile file = new DecodedBlocks.OfFile();

  private void offer(DecodedBlocks.OfFile to, long from, long end) {
    LongStream.range(from, end)
        .filter(_ -> all.takesNext())
        .forEach(number -> to.offer(all, number, new LongVector(1024)));
  }

  private static long kept(DecodedBlocks.OfFile of) {
    return LongStream.range(0, 1000).filter(number -> of.get(number) != null).count();
  }

  @Test
  void noMoreIsKeptThanThereIsRoomFor() {
    offer(file, 0, 1000);

    assertThat(kept(file)).isEqualTo(4);
    assertThat(file.get(0)).isNull();
  }

  @Test
  void spareBlocksTakeHalfOfTheRoomAndGiveWayFirst() {
    offer(file, 0, 1);
    LongStream.range(10, 20).forEach(number -> file.offerSpare(all, number, new LongVector(1024)));
    assertThat(kept(file)).isEqualTo(3);
    assertThat(all.hasRoomLeftFor(3 * BLOCK_BYTES)).isTrue();

    offer(file, 1, 4);

    assertThat(LongStream.range(0, 20).filter(number -> file.get(number) != null))
        .containsExactly(0L, 1L, 2L, 3L);
    assertThat(all.hasSpareRoomFor(BLOCK_BYTES, 1)).isFalse();
  }

  @Test
  void aBlockInDemandGetsInWhenThereIsNoRoom() {
    offer(file, 0, 4);

    for (int i = 0; i < 64; i++) {
      offer(file, 9, 10);
    }

    assertThat(file.get(9)).isNotNull();
  }

  @Test
  void blocksAreFoundWhetherTheirNumbersAreCloseOrFarApart() {
    offer(file, 100, 101);
    offer(file, 999, 1000);
    offer(file, 2, 3);
    offer(file, 70, 71);

    assertThat(LongStream.range(0, 1000).filter(number -> file.get(number) != null))
        .containsExactly(2L, 70L, 100L, 999L);
  }

  @Test
  void aFileThatIsForgottenLeavesItsRoomToOthers() {
    var other = new DecodedBlocks.OfFile();
    offer(file, 0, 4);

    file.forget();
    offer(other, 0, 4);

    assertThat(kept(file)).isZero();
    assertThat(kept(other)).isEqualTo(4);
  }
}
