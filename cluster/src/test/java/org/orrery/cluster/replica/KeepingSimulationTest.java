package org.orrery.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.cluster.replica.SimTime.MILLI;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.sim.FaultPlan.Kind;
import org.orrery.base.seam.sim.FaultPlan.Operation;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.cluster.keepers.ForgedReports;
import org.orrery.cluster.keepers.Homecoming;
import org.orrery.cluster.keepers.Keeping;
import org.orrery.cluster.keepers.KeptFiles;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.cluster.replica.NodeCalls.Service;
import org.orrery.cluster.replica.SimCluster.Node;
import org.orrery.storage.api.cluster.ChunkPlacement.Rule;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.api.cluster.NodeStatus.State;
import org.orrery.storage.chunk.container.SegmentFiles;

/**
 * Whole members keep, move and give up segments through faults, in simulated time. {@code
 * -Dorrery.seed} starts another series, {@code -Dorrery.keeping.seeds} makes it longer.
 */
class KeepingSimulationTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int SEEDS = Integer.getInteger("orrery.keeping.seeds", 2);
  private static final int FAULTS = 14;

  private interface Story {
    void tell(Shelves shelves, SimTime time) throws IOException;
  }

  private static void simulate(
      long seed, Function<SimTime, Shelves> world, int nodes, Story story) {
    SimCluster.simulate(
        seed,
        (scheduler, time) -> {
          Shelves shelves = world.apply(time);
          var cluster = new SimCluster(scheduler, time, shelves, nodes);
          shelves.watch(cluster);
          cluster.await("a whole cluster", cluster::isWhole);
          time.sleep(2_000 * MILLI);
          story.tell(shelves, time);
          cluster.stop();
        });
  }

  private static void settle(Shelves shelves) {
    shelves.setWorking(false);
    shelves.cluster().wires().mend();
    shelves.cluster().nodes().forEach(Node::start);
    shelves.requireNoBreach();
    shelves.cluster().await("all copies with their keepers", shelves::isSettled);
    shelves.requireNoBreach();
  }

  private static void randomFaults(Shelves shelves, SimTime time) throws IOException {
    for (int fault = 0; fault < FAULTS; fault++) {
      strike(shelves, time.rng());
      time.pause((time.rng().nextInt(3) == 0 ? 3_000 : 400) * MILLI);
    }
    settle(shelves);
    assertThat(shelves.givenUp()).as("copies that were given up").isPositive();
    for (Node node : shelves.cluster().nodes()) {
      // The leader may not have missed a node that has just started again.
      shelves.cluster().await("a node knows its leader", () -> node.view().isServed());
      shelves.requireAll(node.member().keeping().readOnlyFiles());
    }
  }

  private static void strike(Shelves shelves, Rng rng) throws IOException {
    SimCluster cluster = shelves.cluster();
    List<Node> all = cluster.nodes();
    Node any = all.get(rng.nextInt(all.size()));
    Node victim = rng.nextInt(3) == 0 ? Objects.requireNonNullElse(cluster.leader(), any) : any;
    switch (rng.nextInt(16)) {
      case 0, 1 -> victim.cutPower(rng.nextInt(3) > 0);
      case 2 -> {
        victim.cutPower(true);
        victim.start();
      }
      case 3 -> victim.restart();
      case 4 -> {
        all.forEach(node -> node.cutPower(false));
        all.forEach(Node::start);
      }
      case 5, 6, 7 -> {
        cluster.wires().mend();
        all.forEach(Node::start);
      }
      case 8 -> cluster.wires().cut(victim.name(), all.get(rng.nextInt(all.size())).name());
      case 9 -> victim.spoil(Kind.DISK_FULL, Operation.WRITE);
      case 10 -> {
        Set<String> allowed =
            Set.copyOf(all.stream().map(Node::name).filter(_ -> rng.nextInt(4) > 0).toList());
        shelves.setRule(rng.nextInt(2), new Rule(3 + rng.nextInt(2), allowed, Set.of()));
      }
      case 11, 14 -> {
        // As an operator would: all nodes stream, and chunks may be on their way.
        cluster.wires().mend();
        all.forEach(Node::start);
        cluster.await("all nodes stream", cluster::isWhole);
        shelves.loseOneCopyOfEach();
        victim.empty();
        victim.start();
      }
      case 12 -> {
        settle(shelves);
        shelves.setWorking(true);
        victim.spoil(Kind.FAIL, rng.nextInt(2) == 0 ? Operation.SYNC : Operation.WRITE);
      }
      default -> {
        settle(shelves);
        shelves.setWorking(true);
        resize(cluster);
      }
    }
  }

  /** Adds node x, or removes it once its chunks have moved. */
  private static void resize(SimCluster cluster) throws IOException {
    Node leader = Objects.requireNonNull(cluster.leader());
    if (cluster.nodes().stream().noneMatch(node -> node.name().equals("x"))) {
      cluster.resize("x");
    } else if (!leader.name().equals("x")) {
      try {
        leader.member().keeping().placer().vacate("x", () -> {}, () -> remove(cluster, "x"));
      } catch (OrreryException e) {
        // The term may have just begun, and a disk that was spoiled earlier may end it.
        if (!e.message().contains("does not place chunks now")) {
          assertThat(e.state()).as(e.message()).isIn(SqlState.ADMIN_SHUTDOWN, SqlState.DISK_FULL);
        }
      }
    }
  }

  private static void remove(SimCluster cluster, String name) {
    try {
      cluster.resize(name);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void noCopyIsGivenUpUnlessThreeOthersRemain() {
    for (long seed = SEED; seed < SEED + SEEDS; seed++) {
      simulate(seed, Shelves::new, 4 + (int) (seed % 2), KeepingSimulationTest::randomFaults);
    }
  }

  private static void assertNoticed(Function<SimTime, Shelves> world) {
    assertThatThrownBy(
            () -> {
              for (long seed = 1; seed <= 50; seed++) {
                simulate(seed, world, 4, KeepingSimulationTest::randomFaults);
              }
            })
        .hasStackTraceContaining("was removed while only");
  }

  @Test
  void aConfirmationThatIsTakenAwayIsNoticed() {
    assertNoticed(
        time ->
            new Shelves(time) {
              // The leader's copy passes for that of a keeper which lacks one.
              @Override
              public NodeCalls calls(NodeCalls calls) {
                return (peer, service, request) -> {
                  Node leader = service == Service.INSPECT_SEGMENTS ? cluster().leader() : null;
                  CompletableFuture<byte[]> answer = calls.call(peer, service, request);
                  return leader == null
                      ? answer
                      : answer.thenCombine(
                          calls.call(new Peer(leader.name(), ""), service, request),
                          ForgedReports::withWordOf);
                };
              }
            });
  }

  @Test
  void aFetchWithoutASyncIsNoticed() {
    assertNoticed(
        time ->
            new Shelves(time) {
              @Override
              boolean syncs(Path file) {
                return !file.toString().endsWith(".part") && !file.toString().endsWith(".oseg");
              }
            });
  }

  @Test
  void damagedAndMissingCopiesOfFollowersAreFoundAndReplaced() {
    simulate(
        SEED,
        Shelves::new,
        3,
        (shelves, time) -> {
          settle(shelves);
          SimCluster cluster = shelves.cluster();
          cluster.rest();
          List<Node> followers =
              cluster.nodes().stream().filter(node -> !node.view().isLeading()).toList();
          shelves.damage(followers.getFirst());
          shelves.mislay(followers.getLast());
          assertThat(shelves.isSettled()).isFalse();
          time.sleep(30_000 * MILLI);
          settle(shelves);
        });
  }

  @Test
  void aDeadNodesCopiesAreMadeAnew() {
    simulate(
        SEED,
        Shelves::new,
        4,
        (shelves, time) -> {
          settle(shelves);
          shelves.cluster().node("d").cutPower(false);
          time.sleep(8_000 * MILLI);
          for (String name : List.of("a", "b", "c")) {
            shelves.requireAll(shelves.cluster().node(name).disk());
          }
        });
  }

  @Test
  void aKeeperThatHangsDoesNotKeepOthersFromFetching() {
    simulate(
        SEED,
        Shelves::new,
        5,
        (shelves, time) -> {
          settle(shelves);
          SimCluster cluster = shelves.cluster();
          cluster.wires().hangCallsTo("e");
          // Nodes b and c now have copies to give up, which e would have to confirm.
          shelves.setRule(0, new Rule(3, Set.of("a", "d", "e"), Set.of()));
          time.sleep(9_000 * MILLI);
          shelves.setRule(1, new Rule(4, Set.of("a", "b", "c", "d"), Set.of()));
          time.sleep(4_000 * MILLI);

          for (String name : List.of("a", "b", "c", "d")) {
            Keeping keeping = cluster.node(name).member().keeping();
            assertThat(keeping.files().list(Shelves.DIRECTORY))
                .filteredOn(file -> shelves.tableOf(SegmentFiles.chunkOf(file.toString())) == 1)
                .isNotEmpty()
                .noneMatch(file -> keeping.files().isAway(Shelves.DIRECTORY.resolve(file)));
          }
        });
  }

  @Test
  void theLeadersDamagedCopyIsNotLostWhileAKeeperIsDown() {
    simulate(
        SEED,
        Shelves::new,
        3,
        (shelves, time) -> {
          settle(shelves);
          SimCluster cluster = shelves.cluster();
          FileStore files = cluster.node("a").member().files(1);
          Path path = Shelves.DIRECTORY.resolve(files.list(Shelves.DIRECTORY).getFirst());
          byte[] sound = cluster.node("a").disk().content(path);
          var crc = new CRC32C();
          crc.update(sound);
          BooleanSupplier repair = () -> files.restore(path, sound.length, (int) crc.getValue());
          cluster.node("a").disk().flipBit(path, 4L * sound.length);
          cluster.node("b").disk().flipBit(path, 4L * sound.length);
          cluster.node("c").cutPower(true);

          assertThatThrownBy(repair::getAsBoolean).matches(DiskErrors::isUnreachable);

          cluster.node("c").start();
          cluster.await("a whole cluster", cluster::isWhole);
          assertThat(repair.getAsBoolean()).isTrue();
          assertThat(cluster.node("a").disk().content(path)).isEqualTo(sound);

          cluster.nodes().forEach(node -> node.disk().flipBit(path, 4L * sound.length + 1));
          assertThat(repair.getAsBoolean()).as("all copies are damaged").isFalse();
        });
  }

  @Test
  void aNodeThatStartsWithADamagedPlacementGetsASoundOne() {
    simulate(
        SEED,
        Shelves::new,
        4,
        (shelves, time) -> {
          settle(shelves);
          SimCluster cluster = shelves.cluster();
          cluster.rest();
          cluster.node("d").cutPower(true);
          cluster.node("d").disk().flipBit(Keeping.PLACEMENT, 8L * 20);
          time.sleep(1_800 * MILLI);

          settle(shelves);
          time.sleep(3_000 * MILLI);

          assertThat(cluster.node("d").disk().content(Keeping.PLACEMENT))
              .isEqualTo(cluster.node("a").disk().content(Keeping.PLACEMENT));
          settle(shelves);
        });
  }

  @Test
  void aFullNodeThatIsElectedGivesWayToOneThatLacksSegments() {
    var isFetching = new AtomicBoolean(true);
    simulate(
        SEED,
        time ->
            new Shelves(time) {
              @Override
              public NodeCalls calls(NodeCalls calls) {
                return (peer, service, request) ->
                    service == Service.READ_SEGMENT && !isFetching.get()
                        ? CompletableFuture.failedFuture(new IOException("no fetch succeeds"))
                        : calls.call(peer, service, request);
              }
            },
        4,
        (shelves, time) -> {
          settle(shelves);
          SimCluster cluster = shelves.cluster();
          cluster.rest();
          isFetching.set(false);
          shelves.setRule(0, new Rule(4, Set.of(), Set.of()));
          shelves.setRule(1, new Rule(4, Set.of(), Set.of()));
          time.sleep(5_000 * MILLI);
          SimFileStore disk = cluster.node("b").disk();
          disk.setVolumeBytes(disk.volumeBytes() - disk.freeBytes() + 200_000);
          Path large = Ledger.DIRECTORY.resolve("large");
          RaftNode leader = cluster.node("a").raft();
          cluster.node("a").member().files(1).open(large, FileStore.Mode.CREATE).close();
          var _ = leader.propose(1, new Change.Preallocate(large, 600_000).encode());
          time.sleep(1_000 * MILLI);
          assertThat(leader.statuses().subList(1, 4))
              .extracting(NodeStatus::state)
              .containsExactly(State.FULL, State.COPYING, State.COPYING);

          cluster.node("a").cutPower(true);

          cluster.await("a node that serves", () -> cluster.leader() != null);
          assertThat(cluster.node("b").view().term()).as("after a's term and b's").isEqualTo(3);
        });
  }

  @Test
  void aNewNodeCopiesNoChunksOfOthers() {
    simulate(
        SEED,
        Shelves::new,
        3,
        (shelves, time) -> {
          var rule = new Rule(3, Set.of("a", "b", "c"), Set.of());
          shelves.setRule(0, rule);
          shelves.setRule(1, rule);
          settle(shelves);
          time.sleep(1_000 * MILLI);
          shelves.cluster().resize("x");
          settle(shelves);
          assertThat(shelves.givenUp()).isZero();
          shelves.requireAll(shelves.cluster().node("x").member().keeping().readOnlyFiles());
        });
  }

  @Test
  void aNodeGoesOnAloneWithTheDirectoriesOfOthers() {
    simulate(
        SEED,
        Shelves::new,
        4,
        (shelves, time) -> {
          settle(shelves);
          SimCluster cluster = shelves.cluster();
          cluster.stop();
          List<SimFileStore> disks = cluster.nodes().stream().map(Node::disk).toList();
          int lacking = disks.stream().map(KeepingSimulationTest::hasStubs).toList().indexOf(true);
          SimFileStore disk = disks.get(lacking);
          var directory = new ClusterDirectory(disk, time.rng());
          KeptFiles kept = KeptFiles.ofStopped(disk, List.of(Shelves.DIRECTORY), time.clock());
          assertThatThrownBy(() -> directory.detach(kept, missing -> assertThat(missing).isEmpty()))
              .hasMessageContaining(".oseg");
          assertThat(directory.ballot()).isNotNull();

          assertThat(new Homecoming(kept).takeFrom(disks.get((lacking + 1) % 4))).isPositive();
          var _ = directory.detach(kept, missing -> assertThat(missing).isEmpty());

          shelves.requireAll(disk.crash(1));
          assertThat(hasStubs(disk)).isFalse();
        });
  }

  private static boolean hasStubs(SimFileStore disk) {
    return disk.list(Shelves.DIRECTORY).stream()
        .anyMatch(name -> name.toString().endsWith(".away"));
  }
}
