package org.orrery.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.replica.SimTime.MILLI;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.CountedRows;
import org.orrery.cluster.FollowerScrubbing;
import org.orrery.cluster.LocalNode;
import org.orrery.cluster.replica.SimCluster.Node;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.manifest.AtomicFiles;

/**
 * Leaders run a whole {@link LocalNode} in simulated time. Its start must refuse damaged files and
 * no others. {@code -Dorrery.seed} starts another series, {@code -Dorrery.engine.seeds} makes it
 * longer.
 */
class EngineSimulationTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int SEEDS = Integer.getInteger("orrery.engine.seeds", 2);

  private static final class Engines implements SimCluster.World {
    private final CountedRows rows = new CountedRows();
    private final List<String> refusals = new ArrayList<>();
    private @Nullable LocalNode latest;

    @Override
    public List<Path> directories() {
      return LocalNode.directories();
    }

    @Override
    public int journalFileBytes() {
      return 256 << 10;
    }

    @Override
    public SimCluster.Engine start(FileStore files, Scheduler scheduler, Clock clock) {
      LocalNode node = open(files, scheduler, clock);
      latest = node;
      return new SimCluster.Engine() {
        private int turns;

        @Override
        public void write() {
          // Any faster, and a copy would never catch up on these slow disks.
          if (turns++ % 4 == 0) {
            rows.add(node);
          }
        }

        @Override
        public void close() {
          node.giveUp();
          node.close();
        }
      };
    }

    private LocalNode open(FileStore files, Scheduler scheduler, Clock clock) {
      try {
        return rows.open(files, scheduler, clock);
      } catch (OrreryException e) {
        if (e.state() == SqlState.DATA_CORRUPTED) {
          refusals.add(e.getMessage());
        }
        throw e;
      }
    }
  }

  private interface Story {
    void tell(SimCluster cluster, Engines engines, SimTime time) throws IOException;
  }

  private static void simulate(long seed, Story story) {
    SimCluster.simulate(
        seed,
        (scheduler, time) -> {
          var engines = new Engines();
          var cluster = new SimCluster(scheduler, time, engines, 3);
          cluster.await("the first rows", () -> cluster.isWhole() && engines.rows.count() > 3);
          story.tell(cluster, engines, time);
          cluster.stop();
        });
  }

  @Test
  void noFaultMakesSoundFilesLookDamaged() {
    for (long seed = SEED; seed < SEED + SEEDS; seed++) {
      simulate(
          seed,
          (cluster, engines, time) -> {
            ReplicationSimulationTest.randomFaults(cluster, time);
            cluster.resume();
            time.pause(300 * MILLI);
            Node leader = Objects.requireNonNull(cluster.leader());
            cluster.stop();

            cluster.checkAlone(leader);

            assertThat(engines.refusals).isEmpty();
          });
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {".log", ".manifest", ".checkpoint", ".snapshot", ".map"})
  void aFollowerMendsWhatOnlyAStartReadsWhenItCanBeSpared(String ending) {
    simulate(
        SEED,
        (cluster, engines, time) -> {
          cluster.rest();
          time.sleep(500 * MILLI);
          LocalNode engine = Objects.requireNonNull(engines.latest);
          List<Node> followers = followers(cluster);
          Node damaged = followers.getFirst();
          var scrubbing = new FollowerScrubbing(damaged.disk(), damaged.member(), time.clock());
          // Its snapshot keeps the maps.
          try (Transaction old = engine.tables().begin(Transaction.Isolation.REPEATABLE_READ)) {
            old.snapshot();
            engines.rows.add(engine, 800);
            engine.sealAll();
            followers.getLast().cutPower(true);
            time.sleep(1_000 * MILLI);
            damaged.disk().flipBit(firstFile(damaged, ending), 8 * 20);

            assertThat(copiesAfterRounds(scrubbing, damaged, time)).isFalse();

            followers.getLast().start();
            cluster.await("all nodes", cluster::isWhole);
            assertThat(copiesAfterRounds(scrubbing, damaged, time)).isTrue();
            cluster.awaitEqualFiles();
          }
        });
  }

  @Test
  void aFollowerCopiesWhatItsDiskCannotRead() {
    simulate(
        SEED,
        (cluster, _, time) -> {
          cluster.rest();
          time.sleep(500 * MILLI);
          Node follower = followers(cluster).getFirst();
          Runnable badSector =
              () -> {
                throw AtomicFiles.error("read", new IOException("Input/output error"));
              };
          var failing = new SlowFiles(follower.disk(), () -> {}, badSector);
          var scrubbing = new FollowerScrubbing(failing, follower.member(), time.clock());

          assertThat(copiesAfterRounds(scrubbing, follower, time)).isTrue();
          cluster.await("the copy's end", () -> !follower.view().isCopying() && cluster.isWhole());
          assertThat(copiesAfterRounds(scrubbing, follower, time)).isFalse();
        });
  }

  @Test
  void aFollowerTakesNoChangeForDamage() {
    simulate(
        SEED,
        (cluster, _, time) -> {
          Node follower = followers(cluster).getFirst();
          var slow = new SlowFiles(follower.disk(), () -> {}, () -> time.pause(40 * MILLI));
          var scrubbing = new FollowerScrubbing(slow, follower.member(), time.clock());
          for (int each = 0; each < 5; each++) {
            assertThat(copiesAfterRounds(scrubbing, follower, time)).isFalse();
          }
        });
  }

  private static boolean copiesAfterRounds(FollowerScrubbing scrubbing, Node node, SimTime time) {
    boolean isCopying = false;
    for (int round = 0; round < 2; round++) {
      long _ = scrubbing.round();
      for (int look = 0; look < 30; look++) {
        time.sleep(10 * MILLI);
        isCopying |= node.view().isCopying();
      }
    }
    return isCopying;
  }

  private static List<Node> followers(SimCluster cluster) {
    return cluster.nodes().stream().filter(node -> !node.equals(cluster.leader())).toList();
  }

  private static Path firstFile(Node node, String ending) {
    return LocalNode.directories().stream()
        .flatMap(directory -> node.disk().list(directory).stream().map(directory::resolve))
        .filter(file -> file.toString().endsWith(ending))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aLeaderWhoseReadHangsHandsOverButNotAgainAndAgain() {
    simulate(
        SEED,
        (cluster, engines, time) -> {
          cluster.rest();
          time.sleep(500 * MILLI);
          Objects.requireNonNull(engines.latest).sealAll();
          time.sleep(2_000 * MILLI);
          Node first = Objects.requireNonNull(cluster.leader());
          long begin = time.now();

          beginHangingRead(cluster, first);

          cluster.await("a successor", () -> cluster.leader() != null && !first.view().isElected());
          assertThat(time.now() - begin).isBetween(5_000 * MILLI, 7_000 * MILLI);

          cluster.await("the end of the read", cluster::isWhole);
          cluster.await(
              "its next term",
              () -> {
                Node leader = cluster.leader();
                if (leader != null && !leader.equals(first) && cluster.isWhole()) {
                  boolean _ = leader.raft().handOver(leader.view().term(), "a test");
                }
                return first.equals(leader) && cluster.isWhole();
              });
          long term = first.view().term();
          beginHangingRead(cluster, first);
          time.sleep(8_000 * MILLI);
          assertThat(first.view().term()).isEqualTo(term);
        });
  }

  private static void beginHangingRead(SimCluster cluster, Node node) {
    Path segment = firstFile(node, ".oseg");
    node.hangInNextRead();
    FileStore files = node.member().keeping().files();
    var _ = cluster.scheduler().spawn("reader", () -> AtomicFiles.read(files, segment));
  }

  @Test
  void aFollowerWithADamagedLastEditDoesNotCutItOffForAll() {
    simulate(
        SEED,
        (cluster, engines, time) -> {
          cluster.rest();
          time.sleep(500 * MILLI);
          Objects.requireNonNull(engines.latest).sealAll();
          time.sleep(1_000 * MILLI);
          Node leader = Objects.requireNonNull(cluster.leader());
          List<Node> followers = followers(cluster);
          Node damaged = followers.getFirst();
          Path manifest = Path.of("manifest", "shard-1.manifest");
          damaged.disk().flipBit(manifest, 8L * (damaged.disk().content(manifest).length - 16));
          followers.getLast().cutPower(true);
          time.sleep(2_000 * MILLI);

          assertThat(leader.raft().handOver(leader.view().term(), "a test")).isTrue();
          cluster.await("a refusal", () -> !engines.refusals.isEmpty());

          cluster.resume();
          cluster.recover();
          assertThat(engines.refusals).allMatch(text -> text.contains("has lost its end"));
        });
  }
}
