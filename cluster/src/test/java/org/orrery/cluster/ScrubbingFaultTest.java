package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.TestTables.SERIES;
import static org.orrery.cluster.TestTables.delete;
import static org.orrery.cluster.TestTables.insert;
import static org.orrery.cluster.TestTables.range;
import static org.orrery.cluster.TestTables.rows;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.seam.sim.FaultPlan;
import org.orrery.base.seam.sim.FaultPlan.Kind;
import org.orrery.base.seam.sim.FaultPlan.Operation;
import org.orrery.base.seam.sim.FaultyFileStore;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.cluster.meta.MetaShard;
import org.orrery.cluster.owner.KeyFormatter;
import org.orrery.cluster.shard.ShardSealer;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.cluster.Workshops;

/**
 * A fault meets the repair of a damaged log, manifest, checkpoint and catalog. {@code
 * -Dorrery.repair.step=1} tries each call to the files.
 */
class ScrubbingFaultTest {

  private static final int STEP = Integer.getInteger("orrery.repair.step", 23);
  private static final long SECOND = 1_000_000_000L;

  /** Housekeeping is rare, so that a minute passes quickly. */
  private static final NodeOptions OPTIONS =
      new NodeOptions(
          CrashWorkload.SMALL.log(),
          CrashWorkload.SMALL.limits(),
          CrashWorkload.SMALL.compaction(),
          1 << 30,
          512 << 20,
          3,
          20 * SECOND,
          0,
          0,
          KeyFormatter.NONE);

  private static final int ROWS = 1_600 + 150 - 1;

  /** A running node with damaged files. */
  private static final class Damaged {
    private final Scheduler scheduler;
    private final Clock clock;
    private final SimFileStore disk = new SimFileStore();
    private final FaultyFileStore store = new FaultyFileStore(disk, FaultPlan.NONE);
    private final List<OrreryException> failures = new ArrayList<>();
    private final LocalNode node;

    /** The damaged files, and a bit in each. */
    private final Map<Path, Long> bits = new HashMap<>();

    private final Map<Path, byte[]> beginnings = new HashMap<>();

    Damaged(Scheduler scheduler, Clock clock) {
      this.scheduler = scheduler;
      this.clock = clock;
      node = LocalNode.open(store, scheduler, clock, OPTIONS, Workshops.NONE, failures::add);
      for (int chunk = 0; chunk < NodeOptions.SHARDS; chunk++) {
        insert(node.tables(), SERIES, range(chunk * 1000L, chunk * 1000L + 400, "a"));
      }
      node.sealAll();
      insert(node.tables(), SERIES, range(400, 550, "b".repeat(300)));
      try (Transaction open = node.tables().begin(Transaction.Isolation.READ_COMMITTED)) {
        delete(node.tables(), SERIES, open, 1001);
        open.commit();
      }
      disk.list(LocalNode.LOG_DIRECTORY).stream()
          .filter(name -> name.toString().endsWith(".log"))
          .forEach(name -> damage(LocalNode.LOG_DIRECTORY.resolve(name), 520));
      damage(LocalNode.MANIFESTS.resolve(MetaShard.SNAPSHOT), 20);
      damage(LocalNode.manifestOf(1), 20);
      damage(LocalNode.MANIFESTS.resolve(ShardSealer.checkpointName(2)), 12);
    }

    private void damage(Path file, int offset) {
      disk.flipBit(file, 8L * offset);
      bits.put(file, 8L * offset);
      beginnings.put(file, Arrays.copyOf(disk.content(file), offset + 1));
    }

    void pass(long nanos) {
      clock.pause(nanos, "a test");
    }

    void repair() {
      node.scrubSoon();
      pass(SECOND / 5);
    }

    /** The files that a power cut leaves have all rows, if the damage that is left is undone. */
    void requireAllAfterCrash(long seed, boolean isMended) {
      SimFileStore crashed = disk.crash(seed);
      if (!isMended) {
        beginnings.forEach(
            (file, bytes) -> {
              if (Arrays.equals(bytes, Arrays.copyOf(crashed.content(file), bytes.length))) {
                crashed.flipBit(file, bits.getOrDefault(file, 0L));
              }
            });
      }
      try (LocalNode next = TestTables.node(crashed, scheduler, clock, OPTIONS)) {
        assertThat(rows(next.tables(), SERIES)).hasSize(ROWS);
      }
    }
  }

  private static void simulate(String name, Consumer<Damaged> story) {
    try {
      Simulation.run(
          1,
          (scheduler, clock) -> {
            var damaged = new Damaged(scheduler, clock);
            try {
              story.accept(damaged);
            } finally {
              damaged.node.abandon();
            }
            return true;
          });
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError(name, e);
    }
  }

  private static long callsOfARepair() {
    var calls = new long[1];
    simulate(
        "no fault",
        damaged -> {
          assertThat(new NodeVerifier(damaged.disk, _ -> {}, _ -> {}).verify()).isEqualTo(4);
          long before = damaged.store.calls();
          damaged.repair();
          calls[0] = damaged.store.calls() - before;
          damaged.requireAllAfterCrash(1, true);
        });
    return calls[0];
  }

  @Test
  void aCrashOrAFailedCallDuringARepairLosesNothing() {
    for (long call = callsOfARepair(); call > 0; call -= STEP) {
      long after = call;
      for (Kind kind : List.of(Kind.STOP, Kind.FAIL, Kind.DISK_FULL)) {
        simulate(
            kind + " at " + call,
            damaged -> {
              damaged.store.setPlan(
                  new FaultPlan(
                      damaged.store.calls() + after, kind, EnumSet.allOf(Operation.class)));
              damaged.repair();
              damaged.requireAllAfterCrash(after, false);
              if (damaged.failures.isEmpty() && kind != Kind.STOP) {
                damaged.pass(61 * SECOND);
                damaged.requireAllAfterCrash(after, damaged.failures.isEmpty());
              }
            });
      }
    }
  }

  @Test
  void aRepairOnAFullDiskGoesOnWhenThereIsRoom() {
    for (long room = 0; room < 80_000; room += 500L * STEP) {
      long bytes = room;
      simulate(
          "room for " + room,
          damaged -> {
            damaged.disk.setVolumeBytes(Long.MAX_VALUE - damaged.disk.freeBytes() + bytes);
            damaged.repair();
            damaged.requireAllAfterCrash(bytes, false);
            assertThat(rows(damaged.node.tables(), SERIES)).hasSize(ROWS);

            damaged.disk.setVolumeBytes(Long.MAX_VALUE);
            damaged.pass(61 * SECOND);

            assertThat(damaged.failures).isEmpty();
            damaged.requireAllAfterCrash(bytes, true);
          });
    }
  }
}
