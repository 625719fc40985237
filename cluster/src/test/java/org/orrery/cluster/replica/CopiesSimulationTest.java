package org.orrery.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.replica.SimTime.MILLI;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.FaultPlan.Kind;
import org.orrery.base.seam.sim.FaultPlan.Operation;
import org.orrery.cluster.replica.SimCluster.Node;
import org.orrery.cluster.replica.SimCluster.World;

/**
 * Three members lose their leader, node a, while node c copies its files. Nodes b and c go on if
 * they can know that they have all that was acknowledged, and else wait. {@code -Dorrery.seed}
 * starts another series, {@code -Dorrery.cluster.seeds} makes it longer.
 */
class CopiesSimulationTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int SEEDS = Math.max(1, Integer.getInteger("orrery.cluster.seeds", 50) / 50);

  /** Why node c copies. */
  enum Cause {
    BEHIND,
    EMPTIED,
    FAILED_DISK
  }

  /** Copies take as long as a story wants. */
  private static final class SlowPieces implements World {
    private final SimTime time;
    private long pieceNanos;
    private boolean isHeld;

    SlowPieces(SimTime time) {
      this.time = time;
    }

    @Override
    public NodeCalls calls(NodeCalls calls) {
      return (peer, service, request) -> {
        if (service == NodeCalls.Service.READ_FILE) {
          time.sleep(pieceNanos);
          if (isHeld) {
            return CompletableFuture.failedFuture(new IOException("no answer"));
          }
        }
        return calls.call(peer, service, request);
      };
    }
  }

  private interface Story {
    void tell(SimCluster cluster, SlowPieces pieces, SimTime time) throws IOException;
  }

  private static void simulate(int seeds, Story story) {
    for (long seed = SEED; seed < SEED + seeds; seed++) {
      SimCluster.simulate(
          seed,
          (scheduler, time) -> {
            var pieces = new SlowPieces(time);
            var cluster = new SimCluster(scheduler, time, pieces, 3);
            cluster.await("a whole cluster", cluster::isWhole);
            awaitNumbers(cluster, 5 + time.rng().nextInt(40));
            story.tell(cluster, pieces, time);
            pieces.isHeld = false;
            pieces.pieceNanos = 0;
            cluster.recover();
            cluster.stop();
          });
    }
  }

  private static void awaitNumbers(SimCluster cluster, int count) {
    int before = cluster.acknowledged();
    cluster.await("more numbers", () -> cluster.acknowledged() > before + count);
  }

  private static void fallBehind(SimCluster cluster) {
    long lastIndex = cluster.node("c").raft().lastIndex();
    cluster.node("c").cutPower(true);
    awaitNumbers(cluster, 80);
    cluster.rest();
    for (String name : List.of("a", "b")) {
      cluster.await("a purge", () -> cluster.node(name).raft().base().index() > lastIndex);
    }
    cluster.resume();
  }

  /** Has node c begin a copy that does not end while the pieces are held. */
  private static void beginCopy(SimCluster cluster, SlowPieces pieces, Cause cause)
      throws IOException {
    Node copier = cluster.node("c");
    pieces.isHeld = true;
    switch (cause) {
      case BEHIND -> fallBehind(cluster);
      case EMPTIED -> copier.empty();
      case FAILED_DISK -> {
        while (!copier.view().isCopying()) {
          copier.spoil(Kind.FAIL, Operation.WRITE);
          awaitNumbers(cluster, 3);
        }
      }
    }
    copier.start();
    cluster.await("a copy", () -> copier.view().isCopying());
    long incarnation = copier.member().identity().incarnation();
    cluster.await("its vote", () -> cluster.node("b").view().members().votes("c", incarnation));
    awaitNumbers(cluster, 1);
  }

  @ParameterizedTest
  @EnumSource
  void theOtherTwoGoOnWhateverPowerCutsTheyMeet(Cause cause) {
    simulate(
        SEEDS,
        (cluster, pieces, time) -> {
          beginCopy(cluster, pieces, cause);
          pieces.pieceNanos = time.rng().nextInt(300) * MILLI;
          pieces.isHeld = false;
          time.pause(1_500 * MILLI);

          cluster.node("a").cutPower(time.rng().nextInt(2) == 0);
          for (int cuts = time.rng().nextInt(5); cuts > 0; cuts--) {
            time.pause(2_000 * MILLI);
            Node victim = cluster.node(time.rng().nextInt(2) == 0 ? "b" : "c");
            victim.cutPower(time.rng().nextInt(2) == 0);
            victim.start();
          }

          awaitNumbers(cluster, 5);
        });
  }

  /** Any node may copy, also two at once; the last leader has its files and all entries. */
  @Test
  void copiesAmidRandomFaultsLoseNothing() {
    simulate(
        2 * SEEDS,
        (cluster, pieces, time) -> {
          pieces.pieceNanos = time.rng().nextInt(100) * MILLI;
          for (int fault = 0; fault < 16; fault++) {
            strike(cluster, time.rng());
            time.pause((time.rng().nextInt(3) == 0 ? 2_500 : 300) * MILLI);
          }
        });
  }

  private static void strike(SimCluster cluster, Rng rng) throws IOException {
    Node any = cluster.nodes().get(rng.nextInt(3));
    Node leader = Objects.requireNonNullElse(cluster.leader(), any);
    switch (rng.nextInt(9)) {
      case 0, 1 -> {
        if (any.view().isServed()) {
          any.member().distrustFiles();
        }
      }
      case 2 -> leader.cutPower(rng.nextInt(2) == 0);
      case 3, 4 -> {
        any.cutPower(true);
        any.start();
      }
      case 5 -> cluster.wires().cut(leader.name(), any.name());
      case 6 -> {
        if (cluster.isWhole()) {
          any.empty();
          any.start();
        }
      }
      default -> {
        cluster.wires().mend();
        cluster.nodes().forEach(Node::start);
      }
    }
  }

  /**
   * A follower's disk may fail or be lost whenever all three vote, also while the other follower
   * copies. The leader's may when both could follow it.
   */
  @Test
  void disksThatAreLostOneAfterAnotherStopNobodyForGood() {
    simulate(
        2 * SEEDS,
        (cluster, pieces, time) -> {
          pieces.pieceNanos = time.rng().nextInt(150) * MILLI;
          for (int fault = 0; fault < 8; fault++) {
            Node victim = cluster.nodes().get(time.rng().nextInt(3));
            cluster.await(
                "a disk to spare",
                () -> victim.equals(cluster.leader()) ? cluster.isWhole() : cluster.doAllVote());
            if (time.rng().nextInt(2) == 0) {
              victim.empty();
              victim.start();
            } else {
              victim.spoil(Kind.FAIL, Operation.SYNC);
              cluster.await("a failed sync", victim::hasMetFault);
            }
            time.sleep(200 * MILLI);
          }
          cluster.recover();
          // Files must be equal on the disks, too.
          cluster.stop();
          cluster.resume();
        });
  }

  @Test
  void whenTheFilesOfAllHaveFailedOneRestartIsEnough() {
    simulate(
        1,
        (cluster, _, time) -> {
          Path path = Ledger.DIRECTORY.resolve("stray");
          cluster.node("a").member().files(1).open(path, FileStore.Mode.CREATE).close();
          cluster.rest();
          time.sleep(200 * MILLI);
          cluster.nodes().forEach(node -> node.spoilNext(Kind.FAIL, Operation.DELETE));
          var _ = cluster.node("a").raft().propose(1, new Change.Delete(path).encode());
          cluster.resume();
          time.sleep(5_000 * MILLI);
          assertThat(cluster.nodes()).allMatch(node -> node.member().appliedIndex() < 0);

          cluster.node("b").restart();

          awaitNumbers(cluster, 5);
        });
  }

  @Test
  void aNodeThatIsBackAfterTheLeadersEndCopiesFromTheNext() {
    simulate(
        1,
        (cluster, _, _) -> {
          fallBehind(cluster);
          cluster.node("a").cutPower(true);

          cluster.node("c").start();

          awaitNumbers(cluster, 5);
        });
  }

  @Test
  void aCopyOutlastsTheTermsOfALeaderThatWaitsForIt() {
    simulate(
        1,
        (cluster, pieces, _) -> {
          beginCopy(cluster, pieces, Cause.EMPTIED);
          cluster.node("a").cutPower(true);
          pieces.pieceNanos = 6_000 * MILLI;
          pieces.isHeld = false;

          awaitNumbers(cluster, 1);

          assertThat(cluster.node("b").view().term()).isGreaterThan(2);
        });
  }

  /** Node b starts without a file that the first change after its mark writes to. */
  @Test
  void aLeaderThatHasYetToRepeatItsChangesGivesSoundFiles() {
    simulate(
        1,
        (cluster, pieces, time) -> {
          beginCopy(cluster, pieces, Cause.EMPTIED);
          cluster.rest();
          FileStore files = cluster.node("a").member().files(1);
          Path path = Ledger.DIRECTORY.resolve("gone");
          try (StoredFile file = files.open(path, FileStore.Mode.CREATE)) {
            time.sleep(11_000 * MILLI);
            file.write(0, ByteBuffer.allocate(10));
            file.sync();
          }
          boolean _ = files.delete(path);
          time.sleep(200 * MILLI);
          Node next = cluster.node("b");
          next.disk().syncDirectory(Ledger.DIRECTORY);
          cluster.node("a").cutPower(true);
          next.cutPower(true);

          next.start();
          pieces.isHeld = false;
          cluster.await("a copy", () -> !cluster.node("c").view().isCopying());
          pieces.isHeld = true;
          cluster.resume();

          // A second copy would never end.
          awaitNumbers(cluster, 30);
        });
  }

  @Test
  void aLeaderWhoseFilesAreBehindTheCopiersLearnsWhatIsCommitted() {
    simulate(
        1,
        (cluster, pieces, time) -> {
          cluster.rest();
          time.sleep(200 * MILLI);
          // Node c marks all its changes when it ends in order.
          cluster.node("c").restart();
          time.sleep(500 * MILLI);
          cluster.await("a whole cluster", cluster::isWhole);
          pieces.isHeld = true;
          cluster.node("c").member().distrustFiles();
          time.sleep(500 * MILLI);
          cluster.node("a").cutPower(true);
          cluster.node("b").cutPower(true);

          cluster.node("b").start();
          pieces.isHeld = false;
          cluster.resume();

          awaitNumbers(cluster, 5);
        });
  }

  @Test
  void nobodyLeadsWhileOnlyTheCopierHasTheNewestNumbers() {
    simulate(
        1,
        (cluster, pieces, time) -> {
          cluster.node("b").cutPower(true);
          awaitNumbers(cluster, 3);
          pieces.isHeld = true;
          cluster.node("c").member().distrustFiles();
          cluster.await("a copy", () -> cluster.node("c").view().isCopying());
          cluster.node("a").cutPower(true);
          long term = cluster.node("c").view().term();

          cluster.node("b").start();
          time.sleep(5_000 * MILLI);

          assertThat(cluster.node("b").view().term()).isLessThanOrEqualTo(term);
        });
  }

  @Test
  void aNodeThatIsEmptiedAgainHasNoVote() {
    simulate(
        1,
        (cluster, pieces, time) -> {
          beginCopy(cluster, pieces, Cause.EMPTIED);
          cluster.node("b").cutPower(true);
          pieces.isHeld = false;
          awaitNumbers(cluster, 3);
          cluster.node("a").cutPower(true);

          cluster.node("c").empty();
          cluster.node("c").start();
          cluster.node("b").start();
          time.sleep(5_000 * MILLI);

          assertThat(cluster.node("b").view().isElected()).isFalse();
        });
  }
}
