package org.orrery.cluster.keepers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.cluster.replica.SimReplicas;
import org.orrery.data.Wire;

/** The placement as a follower reads it, against a map. */
class PlacementFileTest {

  private static final Path PATH = Path.of("placement");

  private final SimFileStore disk = new SimFileStore();
  private final SimRng rng = new SimRng(1);
  private final PlacementFile leader = new PlacementFile(disk, PATH);

  private static KeeperSet set(long version) {
    return new KeeperSet(
        version, List.of("a", "b", "n" + version % 7), version % 2 == 0 ? 3 : KeeperSet.UNPINNED);
  }

  private static Map<Long, KeeperSet> read(PlacementFile file) throws IOException {
    file.refresh();
    return file.chunkIds().stream().collect(Collectors.toMap(id -> id, file::of));
  }

  @Test
  void aFollowerSeesEveryChangeAndTheFileStaysShort() throws IOException {
    var follower = new PlacementFile(disk, PATH);
    Map<Long, KeeperSet> model = new HashMap<>();
    for (long version = 1; version <= 3_000; version++) {
      long chunkId = rng.nextInt(20);
      boolean isGone = rng.nextInt(4) == 0;
      KeeperSet next =
          isGone ? new KeeperSet(version, List.of(), KeeperSet.UNPINNED) : set(version);
      leader.write(disk, Map.of(chunkId, next), rng);
      model.compute(chunkId, (_, _) -> isGone ? null : next);
      if (rng.nextInt(10) == 0) {
        assertThat(read(follower)).isEqualTo(model);
      }
    }
    assertThat(disk.content(PATH).length).isLessThan(70 << 10);
  }

  @Test
  void aDamagedRecordEndsTheFileUntilItIsWrittenAnew() throws IOException {
    leader.write(disk, Map.of(1L, set(1)), rng);
    leader.write(disk, Map.of(2L, set(2)), rng);
    disk.flipBit(PATH, 8L * disk.content(PATH).length - 1);
    var next = new PlacementFile(disk, PATH);
    assertThat(read(next)).containsOnlyKeys(1L);

    next.write(disk, Map.of(3L, set(3)), rng);

    assertThat(read(new PlacementFile(disk, PATH))).containsOnlyKeys(1L, 3L);
  }

  @Test
  void aWriteFailsWhenTheTermEndsBeforeTheLeaderCanReadIt() throws IOException {
    leader.write(disk, Map.of(1L, set(1)), rng);

    assertThatIOException()
        .isThrownBy(
            () -> leader.write(SimReplicas.deposedAfterASync(disk), Map.of(1L, set(2)), rng));
  }

  @Test
  void aChangeCostsTheSameAmongManyChunks() throws IOException {
    Map<Long, KeeperSet> all = new HashMap<>();
    LongStream.range(0, 100_000).forEach(id -> all.put(id, set(1 + id % 7)));
    leader.write(disk, all, rng);
    int bytes = disk.content(PATH).length;

    leader.write(disk, Map.of(5L, set(9)), rng);

    assertThat(bytes).isLessThan(810_000);
    assertThat(disk.content(PATH).length - bytes).isBetween(1, 64);
  }

  @Test
  void aPinThatIsStoredAsAFlagKeepsAllItsCopies() {
    byte[] stored =
        Wire.encode(
            sink -> {
              sink.writeLong(7);
              Wire.writeList(List.of("a", "b", "c", "d"), Wire::writeText, sink);
              Wire.writeFlag(true, sink);
            });

    assertThat(Wire.decode(stored, "keepers", KeeperSet::read).pinnedCopies()).isEqualTo(4);
  }
}
