package org.orrery.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.orrery.cluster.replica.SimTime.MILLI;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.FaultPlan.Kind;
import org.orrery.base.seam.sim.FaultPlan.Operation;
import org.orrery.base.seam.sim.NegligentFileStore;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.cluster.raft.Member;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.SimCluster.Node;
import org.orrery.cluster.replica.SimCluster.World;
import org.orrery.storage.api.cluster.NodeStatus;

/**
 * Whole members, with their threads and files, meet faults in simulated time. Nothing acknowledged
 * may be lost, no query may miss it, and all nodes must end with equal files. {@code -Dorrery.seed}
 * starts another series, {@code -Dorrery.cluster.seeds} makes it longer.
 */
class ReplicationSimulationTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int SEEDS = Integer.getInteger("orrery.cluster.seeds", 25);
  private static final int FAULTS = 12;
  private static final Path STRAY = Ledger.DIRECTORY.resolve("stray");
  private static final Path BALLAST = Ledger.DIRECTORY.resolve("ballast");
  private static final World HONEST = new World() {};

  /** A journal's file holds a whole message, as on a server, and a short lag begins no copy. */
  private static final World PATIENT =
      new World() {
        @Override
        public int journalFileBytes() {
          return 256 << 10;
        }
      };

  private interface Story {
    void tell(SimCluster cluster, SimTime time) throws IOException;
  }

  private static void simulate(long seed, World world, int nodes, Story story) {
    SimCluster.simulate(
        seed,
        (scheduler, time) -> {
          var cluster = new SimCluster(scheduler, time, world, nodes);
          cluster.await("the first numbers", () -> cluster.isWhole() && cluster.acknowledged() > 3);
          story.tell(cluster, time);
          cluster.stop();
        });
  }

  static void randomFaults(SimCluster cluster, SimTime time) throws IOException {
    for (int fault = 0; fault < FAULTS; fault++) {
      strike(cluster, time.rng());
      time.pause((time.rng().nextInt(3) == 0 ? 2_500 : 150) * MILLI);
    }
    cluster.recover();
  }

  private static void strike(SimCluster cluster, Rng rng) throws IOException {
    List<Node> all = cluster.nodes();
    Node any = all.get(rng.nextInt(all.size()));
    Node leader = Objects.requireNonNullElse(cluster.leader(), any);
    Node victim = rng.nextInt(2) == 0 ? leader : any;
    switch (rng.nextInt(15)) {
      case 0, 1 -> victim.cutPower(rng.nextInt(3) > 0);
      case 2 -> {
        victim.cutPower(true);
        victim.start();
      }
      case 3 -> {
        all.forEach(node -> node.cutPower(false));
        all.forEach(Node::start);
      }
      case 4, 5, 6 -> {
        cluster.wires().mend();
        all.forEach(Node::start);
      }
      case 7 -> isolate(cluster, victim, rng.nextInt(2) == 0);
      case 8 -> cluster.wires().cut(victim.name(), any.name());
      case 9 -> cluster.wires().roughen();
      case 10 -> {
        boolean _ = leader.view().isLeading() && leader.raft().handOver(leader.view().term(), "");
      }
      case 11 -> victim.spoil(Kind.DISK_FULL, Operation.WRITE);
      case 12 -> {
        // Two nodes with failed disks are too many.
        if (cluster.isWhole()) {
          victim.spoil(Kind.FAIL, rng.nextInt(2) == 0 ? Operation.SYNC : Operation.WRITE);
        }
      }
      case 13 -> {
        if (cluster.isWhole()) {
          victim.empty();
          victim.start();
        }
      }
      default -> {
        if (cluster.isWhole()) {
          cluster.wires().mend();
          cluster.resize("x");
        }
      }
    }
  }

  /** Cuts a node off; the others may see its connections end while it lives on. */
  private static void isolate(SimCluster cluster, Node node, boolean isNoticed) {
    for (Node other : cluster.nodes()) {
      cluster.wires().cut(node.name(), other.name());
      cluster.wires().cut(other.name(), node.name());
      if (isNoticed) {
        cluster.wires().hangUp(node.name(), other.name());
      }
    }
  }

  @Test
  void randomFaultsLoseNothing() {
    for (long seed = SEED; seed < SEED + SEEDS; seed++) {
      simulate(seed, HONEST, seed % 5 == 0 ? 5 : 3, ReplicationSimulationTest::randomFaults);
    }
  }

  @Test
  void aLeaderThatHangsUpIsReplacedWithinItsLease() {
    simulate(
        SEED,
        HONEST,
        3,
        (cluster, time) -> {
          Objects.requireNonNull(cluster.leader()).cutPower(true);
          long begin = time.now();
          int before = cluster.acknowledged();

          cluster.await("a successor", () -> cluster.acknowledged() > before + 1);

          assertThat(time.now() - begin).isLessThan(500 * MILLI);
        });
  }

  @Test
  void aFollowerThatWasCutOffDisturbsNobodyWhenItIsBack() {
    simulate(
        SEED,
        HONEST,
        3,
        (cluster, time) -> {
          isolate(cluster, cluster.node("c"), true);
          time.sleep(10_000 * MILLI);

          cluster.recover();

          assertThat(cluster.node("a").view().isLeading()).isTrue();
          assertThat(cluster.node("a").view().term()).isOne();
        });
  }

  @Test
  void aNewcomerIsNamedOnlyOnceItsAdditionCannotBeLost() {
    simulate(
        SEED,
        HONEST,
        3,
        (cluster, time) -> {
          Node leader = cluster.node("a");
          Member newcomer = Member.learner(new Peer("d", "d:1"));
          isolate(cluster, leader, true);

          assertThat(leader.raft().changeMembers(1, all -> all.with(newcomer))).isTrue();
          time.sleep(200 * MILLI);

          assertThat(leader.view().members().find("d")).isNotNull();
          assertThat(leader.view().committedMembers().find("d")).isNull();
          cluster.await("a successor", () -> cluster.node("b").view().term() > 1);
          cluster.recover();
          cluster.resize("d");
          assertThat(Objects.requireNonNull(cluster.leader()).view().committedMembers().find("d"))
              .isNotNull();
        });
  }

  @Test
  void aLeaderThatHearsNobodyIsReplaced() {
    simulate(
        SEED,
        HONEST,
        3,
        (cluster, _) -> {
          cluster.wires().cut("b", "a");
          cluster.wires().cut("c", "a");
          int before = cluster.acknowledged();

          cluster.await("a successor", () -> cluster.acknowledged() > before + 10);

          assertThat(cluster.node("a").view().isElected()).isFalse();
        });
  }

  @Test
  void aChangeThatNoMajorityGetsEndsInAnError() {
    simulate(
        SEED,
        HONEST,
        3,
        (cluster, time) -> {
          Node leader = cluster.node("a");
          long term = leader.view().term();
          isolate(cluster, leader, false);

          CompletableFuture<Boolean> change =
              leader.raft().propose(term, new Change.Create(STRAY).encode());
          time.sleep(3_000 * MILLI);

          assertThat(change).as("the wait for a majority").isCompletedWithValue(false);
        });
  }

  @Test
  void anEngineOfAnEarlierTermChangesNothingWhenItsNodeLeadsAgain() {
    simulate(
        SEED,
        HONEST,
        3,
        (cluster, _) -> {
          Node node = cluster.node("a");
          long term = node.view().term();
          FileStore earlier = node.member().files(term);
          cluster.await("the same leader in a later term", () -> leadsAfter(cluster, node, term));

          Throwable refusal = catchThrowable(() -> earlier.open(STRAY, FileStore.Mode.CREATE));

          assertThat(refusal).as("an earlier engine's change").hasMessage(DiskErrors.TAKEN_OVER);
          cluster.recover();
          assertThat(node.disk().list(Ledger.DIRECTORY)).doesNotContain(STRAY.getFileName());
        });
  }

  /** Whether a node leads a later term; else the leadership is passed on. */
  private static boolean leadsAfter(SimCluster cluster, Node node, long term) {
    if (node.view().isLeading() && node.view().term() > term) {
      return true;
    }
    Node leader = cluster.leader();
    boolean _ = leader != null && leader.raft().handOver(leader.view().term(), "a test");
    return false;
  }

  @Test
  void theJournalStaysSmallWhileANodeIsAway() {
    simulate(
        SEED,
        HONEST,
        3,
        (cluster, _) -> {
          cluster.node("c").cutPower(true);
          cluster.await("many numbers", () -> cluster.acknowledged() > 600);

          assertThat(journalFiles(cluster.node("a"))).isLessThan(16);
          cluster.recover();
        });
  }

  private static int journalFiles(Node node) throws IOException {
    return node.disk().list(ClusterDirectory.PATH.resolve("journal")).size();
  }

  @Test
  void theJournalStopsGrowingWhileACopyFailsAgainAndAgain() {
    simulate(
        SEED,
        HONEST,
        3,
        (cluster, time) -> {
          cluster.await("many numbers", () -> cluster.acknowledged() > 20);
          SimFileStore disk = emptyWithoutRoom(cluster.node("c"));
          time.sleep(20_000 * MILLI);
          int before = journalFiles(cluster.node("a"));

          time.sleep(40_000 * MILLI);

          assertThat(journalFiles(cluster.node("a"))).isLessThan(before * 3 / 2);
          disk.setVolumeBytes(Long.MAX_VALUE);
          cluster.recover();
        });
  }

  @Test
  void aSlowCopyFindsAllEntriesSinceItsListing() {
    SimCluster.simulate(
        SEED,
        (scheduler, time) -> {
          var listings = new AtomicInteger();
          var pieceNanos = new AtomicLong();
          World slow =
              new World() {
                @Override
                public NodeCalls calls(NodeCalls calls) {
                  return (peer, service, request) -> {
                    if (service == NodeCalls.Service.LIST_FILES) {
                      listings.incrementAndGet();
                    } else if (service == NodeCalls.Service.READ_FILE) {
                      time.sleep(pieceNanos.get());
                    }
                    return calls.call(peer, service, request);
                  };
                }
              };
          var cluster = new SimCluster(scheduler, time, slow, 3);
          cluster.await("many numbers", () -> cluster.isWhole() && cluster.acknowledged() > 100);
          listings.set(0);
          pieceNanos.set(4_000 * MILLI);

          cluster.node("c").empty();
          cluster.recover();

          assertThat(listings).hasValue(1);
          cluster.stop();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 200})
  void aNodeThatIsRestoredFromAnEarlierCopyOfItselfCatchesUp(int forgotten) {
    simulate(
        SEED,
        HONEST,
        3,
        (cluster, _) -> {
          Node node = cluster.node("c");
          SimFileStore copy = node.disk().crash(SEED);
          int before = cluster.acknowledged();
          cluster.await("later numbers", () -> cluster.acknowledged() > before + forgotten);

          node.restore(copy);

          cluster.recover();
          assertThat(cluster.node("a").view().term()).isOne();
        });
  }

  @Test
  void aNodeWithoutRoomForItsCopyIsShownAsFullAndHasNoVote() {
    simulate(
        SEED,
        HONEST,
        5,
        (cluster, time) -> {
          cluster.await("many numbers", () -> cluster.acknowledged() > 20);
          SimFileStore disk = emptyWithoutRoom(cluster.node("c"));

          cluster.await(
              "a full node",
              () ->
                  cluster.node("a").raft().statuses().stream()
                      .anyMatch(node -> node.state() == NodeStatus.State.FULL));
          time.sleep(1_000 * MILLI);
          assertThat(cluster.node("a").view().members().voterCount()).as("voters").isEqualTo(4);
          assertThat(cluster.node("c").view().isCopying()).isTrue();
          disk.setVolumeBytes(Long.MAX_VALUE);
          cluster.recover();
          assertThat(cluster.node("c").view().isCopying()).isFalse();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 300_000})
  void aFollowerThatItsOwnFilesHaveFilledRecoversWhenTheyAreRemoved(int freeBytes) {
    simulate(
        SEED,
        PATIENT,
        3,
        (cluster, time) -> {
          FileStore files = fillWithOwnFiles(cluster, time, freeBytes, "c");
          time.sleep(10_000 * MILLI);
          assertThat(cluster.node("c").view().isCopying()).as("a copy that cannot fit").isFalse();

          boolean _ = files.delete(BALLAST);

          cluster.await("a whole cluster", cluster::isWhole);
          cluster.awaitEqualFiles();
        });
  }

  @Test
  void aFullFollowerKeepsItsFilesWhileTheOthersAreNoMajority() {
    simulate(
        SEED,
        PATIENT,
        3,
        (cluster, time) -> {
          boolean _ = fillWithOwnFiles(cluster, time, 0, "c").delete(BALLAST);
          cluster.node("b").cutPower(true);

          time.sleep(20_000 * MILLI);

          assertThat(cluster.node("c").disk().list(Ledger.DIRECTORY))
              .contains(BALLAST.getFileName());
          cluster.node("b").start();
          cluster.await("a whole cluster", cluster::isWhole);
          cluster.awaitEqualFiles();
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c", "abc"})
  void powerCutsWhileAFullFollowerCopiesLoseNothing(String victims) {
    for (long seed = SEED; seed < SEED + Math.max(1, SEEDS / 200); seed++) {
      simulate(
          seed,
          PATIENT,
          3,
          (cluster, time) -> {
            boolean _ = fillWithOwnFiles(cluster, time, 300_000, "c").delete(BALLAST);
            cluster.resume();
            cluster.await("a copy", () -> cluster.node("c").view().isCopying());
            time.pause(200 * MILLI);

            for (String victim : victims.split("")) {
              cluster.node(victim).cutPower(time.rng().nextInt(2) == 0);
            }
            time.sleep(3_000 * MILLI);

            cluster.recover();
          });
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void twoFullFollowersCopyOneAfterTheOther(boolean isLeaderLost) {
    for (long seed = SEED; seed < SEED + Math.max(1, SEEDS / 200); seed++) {
      simulate(
          seed,
          PATIENT,
          3,
          (cluster, time) -> {
            boolean _ = fillWithOwnFiles(cluster, time, 300_000, "b", "c").delete(BALLAST);

            cluster.await("a copy", () -> copiers(cluster) > 0);
            if (isLeaderLost) {
              time.pause(200 * MILLI);
              cluster.node("a").cutPower(true);
              time.sleep(5_000 * MILLI);
              cluster.node("a").start();
            }
            cluster.await(
                "a whole cluster",
                () -> {
                  assertThat(copiers(cluster)).as("nodes without files").isLessThan(2);
                  return cluster.isWhole();
                });
            cluster.awaitEqualFiles();
          });
    }
  }

  private static long copiers(SimCluster cluster) {
    return cluster.nodes().stream().filter(node -> node.view().isCopying()).count();
  }

  /** Has nodes hold {@link #BALLAST} and lack room for the next file; the leader's files. */
  private static FileStore fillWithOwnFiles(
      SimCluster cluster, SimTime time, int freeBytes, String... names) throws IOException {
    cluster.rest();
    FileStore files = cluster.node("a").member().files(1);
    write(files, BALLAST, 80);
    cluster.awaitEqualFiles();
    time.sleep(11_000 * MILLI);
    Path next = Ledger.DIRECTORY.resolve("next");
    for (String name : names) {
      SimFileStore disk = cluster.node(name).disk();
      disk.setVolumeBytes(disk.volumeBytes() - disk.freeBytes() + freeBytes);
    }
    if (names.length == 1) {
      time.sleep(200 * MILLI);
      write(files, next, 30);
    } else {
      // The leader refuses writes as soon as it knows that both are short of room.
      files.open(next, FileStore.Mode.CREATE).close();
      var _ = cluster.node("a").raft().propose(1, new Change.Preallocate(next, 600_000).encode());
    }
    cluster.await(
        "full nodes",
        () ->
            cluster.node("a").raft().statuses().stream()
                    .filter(node -> node.state() == NodeStatus.State.FULL)
                    .count()
                == names.length);
    return files;
  }

  private static void write(FileStore files, Path path, int pieces) throws IOException {
    try (StoredFile file = files.open(path, FileStore.Mode.CREATE)) {
      for (int each = 0; each < pieces; each++) {
        file.write(20_000L * each, ByteBuffer.allocate(20_000).putInt(0, each + 1));
        file.sync();
      }
    }
  }

  /** Starts a node anew on a disk that is too small for a copy. */
  private static SimFileStore emptyWithoutRoom(Node node) throws IOException {
    node.empty();
    SimFileStore disk = node.disk();
    disk.setVolumeBytes(disk.volumeBytes() - disk.freeBytes() + 1_000);
    node.start();
    return disk;
  }

  @Test
  void aLeaderTakenOutOfItsClusterHasAllThatWasAcknowledged() {
    for (long seed = SEED; seed < SEED + 10; seed++) {
      simulate(
          seed,
          HONEST,
          3,
          (cluster, time) -> {
            time.pause(1_000 * MILLI);
            cluster.stop();

            cluster.checkAlone(cluster.node("a"));
          });
    }
  }

  private static void assertNoticed(World world, Story story, String message) {
    assertThatThrownBy(
            () -> {
              for (long seed = SEED; seed < SEED + 100; seed++) {
                simulate(seed, world, 3, story);
              }
            })
        .cause()
        .hasMessageFindingMatch(message);
  }

  @Test
  void aJournalThatIsNotSyncedIsNoticed() {
    assertNoticed(
        new World() {
          @Override
          public FileStore disk(FileStore files) {
            return NegligentFileStore.withoutSyncOf(files, "journal");
          }
        },
        ReplicationSimulationTest::randomFaults,
        "journal|number");
  }

  @Test
  void filesThatAreNotSyncedBeforeTheirMarkAreNoticed() {
    assertNoticed(
        new World() {
          @Override
          public FileStore disk(FileStore files) {
            return NegligentFileStore.withoutSyncOf(files, "data");
          }
        },
        ReplicationSimulationTest::randomFaults,
        "file|number");
  }

  /** The first leader is cut off while the others see it hang up. */
  private static void falseEnd(SimCluster cluster, SimTime time) {
    isolate(cluster, cluster.node("a"), true);
    time.sleep(3_000 * MILLI);
    cluster.recover();
  }

  @Test
  void aLeaderThatIsTakenForDeadAnswersNoQueryTooLate() {
    for (long seed = SEED; seed < SEED + 10; seed++) {
      simulate(seed, HONEST, 3, ReplicationSimulationTest::falseEnd);
    }
  }

  @Test
  void aLeaseOnAClockThatRunsFarTooSlowIsNoticed() {
    assertNoticed(
        new World() {
          @Override
          public Clock clock(String node, Clock clock) {
            return node.equals("a") ? new SlowClock(clock) : clock;
          }
        },
        ReplicationSimulationTest::falseEnd,
        "a query sees");
  }

  private record SlowClock(Clock real) implements Clock {
    private static final int FACTOR = 4;

    @Override
    public long nanos() {
      return real.nanos() / FACTOR;
    }

    @Override
    public long wallMicros() {
      return real.wallMicros();
    }

    @Override
    public void sleepUntil(long deadlineNanos) throws InterruptedException {
      real.sleepUntil(deadlineNanos * FACTOR);
    }
  }

  /** Of the two nodes that have the newest numbers, one is emptied while the other is away. */
  private static void forgetfulMajority(SimCluster cluster, SimTime time) throws IOException {
    cluster.node("c").cutPower(true);
    int before = cluster.acknowledged();
    cluster.await("numbers that c lacks", () -> cluster.acknowledged() > before + 3);
    cluster.node("a").cutPower(true);
    cluster.node("b").empty();
    cluster.node("b").start();
    cluster.node("c").start();
    time.sleep(5_000 * MILLI);
    cluster.recover();
  }

  @Test
  void anEmptiedNodeElectsNobodyWhoLacksWhatItHad() {
    simulate(SEED, HONEST, 3, ReplicationSimulationTest::forgetfulMajority);
  }

  @Test
  void anEmptiedNodeThatPassesForItsFormerSelfIsNoticed() {
    assertNoticed(
        new World() {
          @Override
          public Rng chance(String node, Rng rng) {
            return new SimRng(node.hashCode());
          }
        },
        ReplicationSimulationTest::forgetfulMajority,
        "acknowledged numbers|committed entries stay");
  }
}
