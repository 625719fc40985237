package org.orrery.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;

/** Changes on their way between replicas. */
class ChangeTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);

  private static final List<Change> CHANGES =
      List.of(
          new Change.Directories(Path.of("segments/shard-1")),
          new Change.Create(Path.of("a/ä.tmp")),
          new Change.Write(Path.of("a/b"), 1L << 40, ByteBuffer.wrap(new byte[] {1, 2, 3})),
          new Change.Preallocate(Path.of("log/1.tmp"), 64 << 20),
          new Change.Rename(Path.of("log/1.tmp"), Path.of("log/1.free")),
          new Change.Delete(Path.of("log/1.free")));

  @Test
  void aChangeArrivesAsItWasSent() {
    for (Change change : CHANGES) {
      assertThat(Change.decode(change.encode())).isEqualTo(change);
    }
  }

  @Test
  void damageIsToldFromAnyOtherError() {
    var random = new SplittableRandom(SEED);
    for (int round = 0; round < 2000; round++) {
      byte[] bytes = CHANGES.get(random.nextInt(CHANGES.size())).encode();
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      byte[] damaged = Arrays.copyOf(bytes, random.nextInt(bytes.length + 1));
      try {
        assertThat(Change.decode(damaged)).isNotNull();
      } catch (OrreryException e) {
        assertThat(e.state().code()).as("seed %d, round %d", SEED, round).isEqualTo("XX001");
      }
    }
  }

  @Test
  void aKindThatIsNotKnownIsRefused() {
    byte[] encoded = CHANGES.getFirst().encode();
    encoded[0] = 99;

    assertThatThrownBy(() -> Change.decode(encoded)).hasMessageContaining("unknown kind 99");
  }
}
