package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.schema.Slice;

class NodeVerifierTest {

  private final SimFileStore disk = new SimFileStore();
  private final List<String> progress = new ArrayList<>();

  private List<String> damage(SimFileStore store) {
    List<String> damage = new ArrayList<>();
    progress.clear();
    int count = new NodeVerifier(store, progress::add, damage::add).verify();
    assertThat(damage).hasSize(count);
    return damage;
  }

  private void work() {
    Simulation.run(
        1, (scheduler, clock) -> new CrashWorkload(scheduler, clock, 1).run(disk, 2, 14) == null);
  }

  @Test
  void aNodeThatWasStoppedOrCrashedIsSound() {
    assertThat(new NodeVerifier(disk, progress::add, progress::add).isNode()).isFalse();
    work();

    assertThat(new NodeVerifier(disk, progress::add, progress::add).isNode()).isTrue();
    assertThat(damage(disk)).isEmpty();
    assertThat(damage(disk.crash(1))).isEmpty();
    assertThat(progress)
        .filteredOn(line -> !line.contains("extra file"))
        .hasSize(2 + NodeOptions.SHARDS);
  }

  /** A restore moves chunks to their hypertable, with the times of creation that the dump gives. */
  @Test
  void aChunkThatWasPlacedIntoAnotherTableIsSound() {
    place(TestTables.KEYED.storageId(), 42);

    assertThat(damage(disk)).isEmpty();
  }

  /** A merge gives the chunk that stays the time of creation of the youngest. */
  @Test
  void aChunkThatHasBecomeYoungerIsSound() {
    place(TestTables.SERIES.storageId(), Long.MAX_VALUE / 2);

    assertThat(damage(disk)).isEmpty();
  }

  private void place(long storageId, long createdMicros) {
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (LocalNode node = TestTables.node(disk, scheduler, clock, CrashWorkload.SMALL)) {
            TestTables.insert(node.tables(), TestTables.SERIES, TestTables.range(0, 20, "a"));
            try (Transaction moving = node.tables().begin(Transaction.Isolation.READ_COMMITTED)) {
              ChunkInfo chunk =
                  node.tables().chunks(TestTables.SERIES.storageId(), moving.snapshot()).getFirst();
              ChunkInfo _ =
                  moving.place(
                      storageId,
                      chunk.chunkId(),
                      1,
                      Slice.ofTime(0, 1000),
                      List.of(),
                      createdMicros);
              moving.commit();
            }
            node.sealAll();
          }
          return true;
        });
  }

  @Test
  void damageInAnyFileIsReported() throws IOException {
    work();
    // It holds no data, and a crash may tear it.
    disk.delete(Watermarks.FILE);
    List<Path> files = new ArrayList<>();
    for (Path name : disk.list(LocalNode.MANIFESTS)) {
      files.add(LocalNode.MANIFESTS.resolve(name));
    }
    for (int shard = 1; shard <= NodeOptions.SHARDS; shard++) {
      for (Path name : disk.list(LocalNode.segmentsOf(shard))) {
        files.add(LocalNode.segmentsOf(shard).resolve(name));
      }
    }
    for (Path file : files) {
      long bit = disk.content(file).length * 8L / 3;
      disk.flipBit(file, bit);
      assertThat(damage(disk)).as("%s", file).isNotEmpty();
      disk.flipBit(file, bit);
    }
    assertThat(damage(disk)).isEmpty();
  }

  @Test
  void aNodeWithoutAManifestDoesNotStartAndKeepsItsSegments() throws IOException {
    work();
    disk.delete(Watermarks.FILE);
    disk.syncDirectory(LocalNode.MANIFESTS);
    for (Path name : disk.list(LocalNode.MANIFESTS)) {
      SimFileStore left = disk.crash(1);
      left.delete(LocalNode.MANIFESTS.resolve(name));

      assertThat(stateOfStart(left)).as("without %s", name).isEqualTo(SqlState.DATA_CORRUPTED);

      assertThat(TestTables.segmentFiles(left, ".oseg"))
          .isNotEmpty()
          .isEqualTo(TestTables.segmentFiles(disk, ".oseg"));
      assertThat(name.toString().endsWith(".manifest") && damage(left).isEmpty()).isFalse();
    }
  }

  @Test
  void aNodeWithoutItsLogDoesNotStart() throws IOException {
    work();
    for (Path name : disk.list(LocalNode.LOG_DIRECTORY)) {
      if (name.toString().endsWith(".log")) {
        disk.delete(LocalNode.LOG_DIRECTORY.resolve(name));
      }
    }

    assertThat(damage(disk)).isNotEmpty();
    assertThat(stateOfStart(disk)).isEqualTo(SqlState.DATA_CORRUPTED);
  }

  /** The log has let the catalog's entries go, so that only their snapshot tells of them. */
  @Test
  void aNodeWithoutItsCatalogDoesNotStart() throws IOException {
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (LocalNode node = TestTables.node(disk, scheduler, clock, CrashWorkload.SMALL)) {
            for (long time = 0; time < 800; time += 20) {
              TestTables.insert(
                  node.tables(), TestTables.SERIES, TestTables.range(time, time + 20, "a"));
              node.sealAll();
            }
            for (int i = 800; i < 1000; i++) {
              TestTables.insert(
                  node.tables(), TestTables.SERIES, TestTables.range(i, i + 1, "long".repeat(200)));
            }
          }
          return true;
        });
    disk.delete(LocalNode.MANIFESTS.resolve("meta.snapshot"));

    assertThat(stateOfStart(disk)).isEqualTo(SqlState.DATA_CORRUPTED);
    assertThat(damage(disk)).isNotEmpty();
  }

  /** Why a node does not start; null when it does. */
  private static @Nullable SqlState stateOfStart(SimFileStore store) {
    var state = new AtomicReference<@Nullable SqlState>();
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (LocalNode _ = TestTables.node(store, scheduler, clock, CrashWorkload.SMALL)) {
            return true;
          } catch (OrreryException e) {
            state.set(e.state());
            return false;
          }
        });
    return state.get();
  }
}
