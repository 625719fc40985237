package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.cluster.replica.SimReplicas;

/**
 * A node leads, and is lost after some change that all agreed on: a node on the files of another
 * replica has all that was promised. {@code -Dorrery.seed} starts another series, {@code
 * -Dorrery.replica.points} makes it longer.
 */
class ReplicaTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int POINTS = Integer.getInteger("orrery.replica.points", 30);

  /** Within so many points a planted fault must show. */
  private static final int NOTICED_POINTS = 120;

  private static final int ROUNDS = 30;
  private static final String SEGMENTS = "segments/.*\\.oseg.*";
  private static final String MANIFESTS = "manifest/.*\\.manifest";

  /** One in so many changes of a run is the last one; every run begins at another. */
  private static final int STRIDE = 24;

  /** What was promised when a change had been made. */
  private record Loss(int change, List<Writer.Promise> promises) {}

  /** Makes the files of the replica that goes on. */
  private interface Heir {
    SimFileStore files(SimReplicas replicas, int last, long seed);
  }

  @Test
  void whicheverChangeIsTheLastAnotherNodeGoesOn() {
    loseAll(POINTS, ReplicaTest::honestReplica);
  }

  /** Every other replica had a power cut of its own before. */
  private static SimFileStore honestReplica(SimReplicas replicas, int last, long seed) {
    int cut = new SplittableRandom(seed).nextInt(1, last + 1);
    return last / STRIDE % 2 == 0
        ? replicas.replica(last)
        : replicas.replicaAfterPowerCut(cut, last, seed);
  }

  private static void assertNoticed(Heir heir) {
    assertThatThrownBy(() -> loseAll(NOTICED_POINTS, heir))
        .hasMessageContaining("lost after change");
  }

  @Test
  void aSegmentThatComesAfterItsManifestIsNoticed() {
    assertNoticed((replicas, last, _) -> replicas.replicaWithLate(SEGMENTS, STRIDE, last));
  }

  @Test
  void aManifestThatComesAfterTheEntriesWhichNeedItIsNoticed() {
    assertNoticed((replicas, last, _) -> replicas.replicaWithLate(MANIFESTS, STRIDE, last));
  }

  @Test
  void aManifestThatOnlyTheLeaderWritesIsNoticed() {
    assertNoticed((replicas, last, _) -> replicas.replicaWithLate(MANIFESTS, last, last));
  }

  private static void loseAll(int pointsMax, Heir heir) {
    int points = 0;
    for (long seed = SEED; points < pointsMax; seed++) {
      points += lose(seed, pointsMax - points, heir);
    }
  }

  private static int lose(long seed, int pointsMax, Heir heir) {
    List<Loss> losses = new ArrayList<>();
    var replicas = new SimReplicas[1];
    Simulation.run(
        seed,
        (scheduler, clock) -> {
          var workload = new CrashWorkload(scheduler, clock, seed);
          replicas[0] =
              new SimReplicas(
                  change -> {
                    if ((change + seed) % STRIDE == 0) {
                      losses.add(new Loss(change, workload.promises()));
                    }
                  });
          OrreryException error = workload.run(replicas[0].files(), 2, ROUNDS);
          if (error != null) {
            throw error;
          }
          return true;
        });
    List<Loss> wanted = losses.subList(0, Math.min(pointsMax, losses.size()));
    wanted.forEach(loss -> goOn(replicas[0], loss, seed, heir));
    return wanted.size();
  }

  private static void goOn(SimReplicas replicas, Loss loss, long seed, Heir heir) {
    long lossSeed = seed * 1_000_003 + loss.change();
    String run = "orrery.seed=%d lost after change %d".formatted(seed, loss.change());
    SimFileStore files = heir.files(replicas, loss.change(), lossSeed);
    try {
      Simulation.run(
          lossSeed,
          (scheduler, clock) -> {
            new CrashWorkload(scheduler, clock, lossSeed, loss.promises())
                .verifyAndGoOn(files, run);
            return true;
          });
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError(run, e);
    }
  }
}
