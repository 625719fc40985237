package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.cluster.TestTables.SERIES;
import static org.orrery.cluster.TestTables.delete;
import static org.orrery.cluster.TestTables.insert;
import static org.orrery.cluster.TestTables.range;
import static org.orrery.cluster.TestTables.rows;
import static org.orrery.cluster.TestTables.segmentFiles;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.sim.FaultPlan;
import org.orrery.base.seam.sim.FaultPlan.Kind;
import org.orrery.base.seam.sim.FaultPlan.Operation;
import org.orrery.base.seam.sim.FaultyFileStore;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.cluster.meta.MetaShard;
import org.orrery.cluster.owner.KeyFormatter;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.DamagedSegment;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.Transaction.Isolation;
import org.orrery.storage.api.cluster.Workshops;
import org.orrery.storage.manifest.AtomicFiles;

/** What a node does by itself. */
class MaintenanceTest {

  @Test
  void aQuietNodeForgetsFormerNamesOnceNoSnapshotNeedsThem() {
    var disk = new SimFileStore();
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
            insert(node.tables(), SERIES, range(0, 1000, "a"));
            try (Transaction open = node.tables().begin(Isolation.READ_COMMITTED)) {
              open.snapshot();
              node.sealAll();
              pass(clock);
              assertThat(segmentFiles(disk, ".map")).hasSize(1);
            }
            pass(clock);
            assertThat(segmentFiles(disk, ".map")).isEmpty();
            assertThat(rows(node.tables(), SERIES)).hasSize(1000);
            return true;
          }
        });
  }

  @Test
  void aChunkThatIsDroppedRightAfterAWriteGivesItsMemoryBack() {
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (LocalNode node =
              TestTables.node(new SimFileStore(), scheduler, clock, NodeOptions.DEFAULT)) {
            insert(node.tables(), SERIES, range(0, 1000, "a"));
            assertThat(node.usage().hotBytes()).isPositive();
            try (Transaction open = node.tables().begin(Isolation.READ_COMMITTED)) {
              long chunkId =
                  node.tables().chunks(SERIES.storageId(), open.snapshot()).getFirst().chunkId();
              open.change(
                  new CatalogEdit(
                      List.of(), List.of(), Map.of(), List.of(), List.of(), List.of(chunkId)));
              open.commit();
            }
            pass(clock);
            assertThat(node.usage().hotBytes()).isZero();
            return true;
          }
        });
  }

  @Test
  void aStartAfterACrashFindsRoomForItsLogInTheReserve() {
    NodeOptions options = CrashWorkload.SMALL.forServer(0, 4 << 20, KeyFormatter.NONE);
    Simulation.run(
        1,
        (scheduler, clock) -> {
          var disk = new SimFileStore();
          SimFileStore crashed;
          try (LocalNode node = TestTables.node(disk, scheduler, clock, options)) {
            insert(node.tables(), SERIES, range(0, 10, "a"));
            pass(clock);
            disk.syncDirectory(Path.of(""));
            crashed = disk.crash(1);
          }
          // The spare file is missing when the disk was full before.
          for (Path file : crashed.list(LocalNode.LOG_DIRECTORY)) {
            if (file.toString().endsWith(".free")) {
              crashed.delete(LocalNode.LOG_DIRECTORY.resolve(file));
            }
          }
          crashed.setVolumeBytes(Long.MAX_VALUE - crashed.freeBytes());

          try (LocalNode node =
              LocalNode.open(crashed, scheduler, clock, options, Workshops.NONE, _ -> {})) {
            assertThat(rows(node.tables(), SERIES)).hasSize(10);
            return true;
          }
        });
  }

  @Test
  void newChunksShareTheirWaitsForTheDisk() {
    int chunks = 1000;
    var syncs = new int[1];
    var disk = new FaultyFileStore(new SimFileStore(), FaultPlan.NONE);
    disk.observe(operation -> syncs[0] += operation == Operation.SYNC ? 1 : 0);
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
            List<TestTables.Row> rows = new ArrayList<>();
            for (int i = 0; i < chunks; i++) {
              rows.add(TestTables.row(i * 1000L, "a", i));
            }
            syncs[0] = 0;

            insert(node.tables(), SERIES, TestTables.batch(rows));
            assertThat(syncs[0]).isLessThan(chunks / 4);

            syncs[0] = 0;
            node.sealAll();
            // One for each segment and its index, and few for all else.
            assertThat(syncs[0]).isBetween(2 * chunks, 2 * chunks + 100);
            assertThat(rows(node.tables(), SERIES)).hasSize(chunks);
            return true;
          }
        });
  }

  @Test
  void stagedRowsOfManyChunksShareTheirWaitsForTheDisk() {
    int chunks = 300;
    var syncs = new int[1];
    var stored = new SimFileStore();
    var disk = new FaultyFileStore(stored, FaultPlan.NONE);
    disk.observe(operation -> syncs[0] += operation == Operation.SYNC ? 1 : 0);
    Simulation.run(
        1,
        (scheduler, clock) -> {
          SimFileStore killed;
          try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT);
              Transaction open = node.tables().begin(Isolation.READ_COMMITTED)) {
            for (int i = 0; i < chunks; i++) {
              open.append(SERIES, range(i * 1000L, i * 1000L + 2, "a"));
            }
            open.flush();
            syncs[0] = 0;

            node.sealAll();
            assertThat(syncs[0]).isBetween(2 * chunks, 2 * chunks + 50);
            open.commit();
            killed = stored.crash(1);
          }
          try (LocalNode node = TestTables.node(killed, scheduler, clock, NodeOptions.DEFAULT)) {
            assertThat(rows(node.tables(), SERIES)).hasSize(2 * chunks);
            return true;
          }
        });
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true", "true, true"})
  void aDamagedMapIsWrittenAnew(boolean isMerged, boolean isLost) {
    var disk = new SimFileStore();
    Simulation.run(
        1,
        (scheduler, clock) -> {
          SimFileStore killed;
          try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
            insert(node.tables(), SERIES, range(0, 300, "a"));
            node.sealAll();
            insert(node.tables(), SERIES, range(300, 600, "a"));
            node.sealAll();
            try (Transaction old = node.tables().begin(Isolation.REPEATABLE_READ)) {
              var names = new ArrayList<TestTables.Name>();
              insert(node.tables(), SERIES, range(600, 900, "a"));
              TestTables.forEach(node.tables(), SERIES, old.snapshot(), (id, _) -> names.add(id));
              node.sealAll();
              long chunkId = names.getFirst().chunkId();
              pass(clock);
              assertThat(
                      !isMerged || node.tables().compact(SERIES, chunkId, MergeScope.ALL, () -> {}))
                  .isTrue();
              assertThat(segmentFiles(disk, ".oseg")).hasSize(isMerged ? 1 : 3);
              Path map = LocalNode.segmentsOf(1).resolve(segmentFiles(disk, ".map").getLast());
              if (isLost) {
                AtomicFiles.delete(disk, map);
              } else {
                disk.flipBit(map, 8 * 20);
              }

              node.scrubSoon();
              pass(clock);

              // The replay needs the map for these.
              long[] rowIds = {names.getFirst().rowId(), names.getLast().rowId()};
              assertThat(old.delete(SERIES, old.snapshot(), chunkId, rowIds, 2)).isEqualTo(2);
              old.commit();
              killed = disk.crash(1);
            }
          }
          try (LocalNode node = TestTables.node(killed, scheduler, clock, NodeOptions.DEFAULT)) {
            assertThat(rows(node.tables(), SERIES)).hasSize(898);
            return true;
          }
        });
  }

  @Test
  void segmentsOfAChunkThatIsQuietBecomeOne() {
    var disk = new SimFileStore();
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
            for (int i = 0; i < 3; i++) {
              insert(node.tables(), SERIES, range(i * 300L, i * 300 + 300, "a"));
              node.sealAll();
            }
            pass(clock);
            assertThat(segmentFiles(disk, ".oseg")).hasSize(3);

            pass(clock, NodeOptions.DEFAULT.compaction().quietNanos());

            assertThat(segmentFiles(disk, ".oseg")).hasSize(1);
            assertThat(segmentFiles(disk, ".map")).isEmpty();
            assertThat(rows(node.tables(), SERIES)).hasSize(900);
          }
          try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
            assertThat(rows(node.tables(), SERIES)).hasSize(900);
            return true;
          }
        });
  }

  @Test
  void manySegmentsOfAChunkThatIsWrittenToBecomeOne() {
    var disk = new SimFileStore();
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
            for (int i = 0; i < 20; i++) {
              insert(node.tables(), SERIES, range(i * 10L, i * 10 + 10, "a"));
              node.sealAll();
              pass(clock);
            }

            assertThat(segmentFiles(disk, ".oseg")).hasSizeBetween(2, 8);
            assertThat(rows(node.tables(), SERIES)).hasSize(200);
            return true;
          }
        });
  }

  @Test
  void aNodeKilledWithAnOpenTransactionStartsAgainAndAgain() {
    var disk = new SimFileStore();
    Simulation.run(
        1,
        (scheduler, clock) -> {
          SimFileStore killed;
          try (LocalNode node = TestTables.node(disk, scheduler, clock, CrashWorkload.SMALL);
              Transaction open = node.tables().begin(Isolation.READ_COMMITTED)) {
            for (int chunk = 0; chunk < NodeOptions.SHARDS; chunk++) {
              open.append(SERIES, range(chunk * 1000L, chunk * 1000 + 10, "open"));
            }
            open.flush();
            node.sealAll();
            for (int round = 0; round < 60; round++) {
              fillOtherChunks(node);
              pass(clock);
            }
            killed = disk.crash(1);
          }
          SimFileStore killedAgain;
          try (LocalNode node = TestTables.node(killed, scheduler, clock, CrashWorkload.SMALL)) {
            fillOtherChunks(node);
            sleep(clock, CrashWorkload.SMALL.maintenanceNanos() * 3 / 2);
            killedAgain = killed.crash(2);
          }
          try (LocalNode node =
              TestTables.node(killedAgain, scheduler, clock, CrashWorkload.SMALL)) {
            assertThat(rows(node.tables(), SERIES)).hasSize(61 * NodeOptions.SHARDS * 250);
            return true;
          }
        });
  }

  @Test
  void damageInWhatWasReadBeforeIsFound() {
    var disk = new SimFileStore();
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
            insert(node.tables(), SERIES, range(0, 300, "a"));
            insert(node.tables(), SERIES, range(1000, 1300, "b"));
            node.sealAll();
            pass(clock);
            assertThat(rows(node.tables(), SERIES)).hasSize(600);
            Path damaged = segmentFiles(disk, ".oseg").getFirst();
            for (int shard = 1; shard <= NodeOptions.SHARDS; shard++) {
              Path file = LocalNode.segmentsOf(shard).resolve(damaged);
              if (disk.content(file).length > 0) {
                disk.flipBit(file, disk.content(file).length * 4L);
              }
            }

            pass(clock, 60_000_000_000L);

            assertThat(node.tables().damagedSegments())
                .extracting(DamagedSegment::file)
                .containsExactly(damaged.toString());
            assertThatThrownBy(() -> rows(node.tables(), SERIES))
                .isInstanceOfSatisfying(
                    OrreryException.class,
                    e -> assertThat(e.state()).isEqualTo(SqlState.DATA_CORRUPTED));
            return true;
          }
        });
  }

  @Test
  void damagedFilesThatOnlyAStartReadsAreWrittenAnew() {
    var disk = new SimFileStore();
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
            insert(node.tables(), SERIES, range(0, 300, "a"));
            node.sealAll();
            disk.flipBit(LocalNode.MANIFESTS.resolve(MetaShard.SNAPSHOT), 200);
            for (int shard = 1; shard <= NodeOptions.SHARDS; shard++) {
              disk.flipBit(LocalNode.manifestOf(shard), 200);
            }
            for (Path file : files(disk, LocalNode.MANIFESTS, ".checkpoint")) {
              disk.flipBit(file, 100);
            }
            assertThat(new NodeVerifier(disk, _ -> {}, _ -> {}).verify()).isPositive();

            pass(clock, 61_000_000_000L);

            assertThat(new NodeVerifier(disk, _ -> {}, _ -> {}).verify()).isZero();
            insert(node.tables(), SERIES, range(1000, 1300, "b"));
            node.sealAll();
          }
          try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
            assertThat(rows(node.tables(), SERIES)).hasSize(600);
            return true;
          }
        });
  }

  @ParameterizedTest
  @CsvSource({"20, false", "600, false", "600, true"})
  void aDamagedLogIsGivenUpForWhatIsInMemory(int offset, boolean isHurried) {
    var disk = new SimFileStore();
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
            insert(node.tables(), SERIES, range(0, 3000, "a"));
            insert(node.tables(), SERIES, range(3000, 3010, "a"));
            disk.flipBit(files(disk, LocalNode.LOG_DIRECTORY, ".log").getFirst(), 8L * offset);
            assertThat(new NodeVerifier(disk, _ -> {}, _ -> {}).verify()).isPositive();

            if (isHurried) {
              node.scrubSoon();
            }
            pass(clock, isHurried ? 1_000_000_000L : 61_000_000_000L);

            insert(node.tables(), SERIES, range(4000, 4010, "b"));
            node.abandon();
          }
          try (LocalNode next = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
            assertThat(rows(next.tables(), SERIES)).hasSize(3020);
            return true;
          }
        });
  }

  @Test
  void aLostCheckpointIsWrittenAnewButNotSoughtForEachCopy() {
    var disk = new SimFileStore();
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
            insert(node.tables(), SERIES, range(0, 300, "a"));
            node.sealAll();
            Path lost = files(disk, LocalNode.MANIFESTS, ".checkpoint").getFirst();

            for (boolean isFirst : List.of(true, false)) {
              assertThat(disk.delete(lost)).isTrue();
              node.scrubSoon();
              pass(clock, 1_000_000_000L);
              assertThat(files(disk, LocalNode.MANIFESTS, ".checkpoint").contains(lost))
                  .isEqualTo(isFirst);
            }
            pass(clock, 60_000_000_000L);

            assertThat(files(disk, LocalNode.MANIFESTS, ".checkpoint")).contains(lost);
            assertThat(new NodeVerifier(disk, _ -> {}, _ -> {}).verify()).isZero();
            return true;
          }
        });
  }

  private static List<Path> files(SimFileStore disk, Path directory, String suffix) {
    return disk.list(directory).stream()
        .filter(name -> name.toString().endsWith(suffix))
        .map(directory::resolve)
        .toList();
  }

  /** A segment that the manifest may name must not be written again, with other rows in it. */
  @Test
  void aNodeWhoseFilesFailToSyncWritesNothingMore() {
    for (int call = 0; call < 40; call += 2) {
      int after = call;
      var disk = new SimFileStore();
      Simulation.run(
          1,
          (scheduler, clock) -> {
            var store = new FaultyFileStore(disk, FaultPlan.NONE);
            try (LocalNode node = TestTables.node(store, scheduler, clock, NodeOptions.DEFAULT)) {
              insert(node.tables(), SERIES, range(0, 300, "a"));
              try (Transaction old = node.tables().begin(Isolation.READ_COMMITTED)) {
                old.snapshot();
                try (Transaction transaction = node.tables().begin(Isolation.READ_COMMITTED)) {
                  for (int time = 0; time < 5; time++) {
                    delete(node.tables(), SERIES, transaction, time);
                  }
                  transaction.commit();
                }
                store.setPlan(FaultPlan.of(store.calls() + after, Kind.FAIL, Operation.SYNC));
                sealUnlessFailed(node);
              }
              // Now the deleted rows would be left out.
              sealUnlessFailed(node);
            }
            try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
              assertThat(rows(node.tables(), SERIES)).as("call %d", after).hasSize(295);
              return true;
            }
          });
    }
  }

  private static void sealUnlessFailed(LocalNode node) {
    try {
      node.sealAll();
    } catch (OrreryException e) {
      assertThat(e.state()).isEqualTo(SqlState.IO_ERROR);
    }
  }

  /** Writes enough to chunks of all shards, in which no open transaction is, to have it sealed. */
  private static void fillOtherChunks(LocalNode node) {
    String tag = "new".repeat(700);
    for (int chunk = 0; chunk < NodeOptions.SHARDS; chunk++) {
      insert(node.tables(), SERIES, range(10_000 + chunk * 1000L, 10_250 + chunk * 1000L, tag));
    }
  }

  /** Waits for a round of the housekeeper. */
  private static void pass(Clock clock) {
    pass(clock, 0);
  }

  private static void pass(Clock clock, long nanos) {
    sleep(clock, nanos + 3 * NodeOptions.DEFAULT.maintenanceNanos());
  }

  private static void sleep(Clock clock, long nanos) {
    try {
      clock.sleepUntil(clock.nanos() + nanos);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
