package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.TestTables.SERIES;
import static org.orrery.cluster.TestTables.insert;
import static org.orrery.cluster.TestTables.range;
import static org.orrery.cluster.TestTables.rows;
import static org.orrery.cluster.TestTables.segmentFiles;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.sim.FaultPlan;
import org.orrery.base.seam.sim.FaultyFileStore;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.cluster.SimFollowers.Fault;
import org.orrery.cluster.log.LocalLogOptions;
import org.orrery.cluster.owner.KeyFormatter;
import org.orrery.cluster.shard.SealLimits;
import org.orrery.data.Batch;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.Transaction.Isolation;
import org.orrery.storage.api.cluster.Workshops;

/** Followers seal and merge for a node, which loses nothing whatever becomes of them or of it. */
class WorkshopsTest {
  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int SEEDS = Integer.getInteger("orrery.node.seeds", 8);
  private static final long SECOND_NANOS = 1_000_000_000L;

  /** Rounds seal nearly all rows, before the log needs their room. */
  private static final NodeOptions EAGER =
      new NodeOptions(
          new LocalLogOptions(32 << 10, 1 << 20, 1 << 20, 1 << 20, 10 * SECOND_NANOS, 2),
          new SealLimits(3, 1 << 20, 600 * SECOND_NANOS),
          CrashWorkload.SMALL.compaction(),
          1 << 30,
          512 << 20,
          3,
          CrashWorkload.SMALL.maintenanceNanos(),
          0,
          0,
          KeyFormatter.NONE);

  /** A node that seals from 200 rows on. */
  private record Lab(LocalNode node, SimFileStore disk, SimFollowers followers, Clock clock) {
    void pass(long seconds) {
      try {
        clock.sleepUntil(clock.nanos() + seconds * SECOND_NANOS);
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  private static void run(Supplier<Fault> faults, Consumer<Lab> test) {
    run(CrashWorkload.SMALL, faults, test);
  }

  private static void run(NodeOptions options, Supplier<Fault> faults, Consumer<Lab> test) {
    var disk = new SimFileStore();
    Simulation.run(
        SEED,
        (scheduler, clock) -> {
          var followers = new SimFollowers(disk, scheduler, clock, SEED, faults);
          try (LocalNode node =
              LocalNode.open(disk, scheduler, clock, options, followers, _ -> {})) {
            var lab = new Lab(node, disk, followers, clock);
            test.accept(lab);
            lab.pass(40);
            assertThat(followers.leftFiles()).isEmpty();
            assertThat(segmentFiles(disk, ".tmp")).isEmpty();
          }
          return true;
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void commitsAreWholeWhenFollowersMisbehaveAndTheLeaderDies(boolean isBulky) {
    var total = new int[3];
    for (long seed = SEED; seed < SEED + SEEDS; seed++) {
      SimFollowers followers = crash(seed, isBulky ? CrashWorkload.BULKY : EAGER);
      total[0] += followers.seals();
      total[1] += followers.merges();
      total[2] += followers.failures();
    }

    assertThat(IntStream.of(total)).as("seals, merges, failures").allMatch(count -> count > 1);
  }

  private static SimFollowers crash(long seed, NodeOptions options) {
    var random = new SplittableRandom(seed);
    long call = random.nextInt(1000, 6000);
    Supplier<Fault> faults =
        () ->
            random.nextInt(60) > 0
                ? Fault.NONE
                : List.of(Fault.values()).get(random.nextInt(Fault.values().length));
    var used = new ArrayList<SimFollowers>();
    Simulation.run(
        seed,
        (scheduler, clock) -> {
          var disk = new SimFileStore();
          var workload = new CrashWorkload(scheduler, clock, seed);
          used.add(new SimFollowers(disk, scheduler, clock, seed, faults));
          workload.use(used.getFirst(), options);
          workload.run(new FaultyFileStore(disk, FaultPlan.stopAt(call)), 2, 60);
          workload.use(Workshops.NONE, options);
          workload.verifyAndGoOn(disk.crash(seed), "orrery.seed=" + seed);
          return true;
        });
    return used.getFirst();
  }

  /** Large commits keep their bodies; small ones, and rows that a commit leaves out, do not. */
  private static List<TestTables.Row> load(Lab lab) {
    TableAccess tables = lab.node().tables();
    for (int from = 0; from < 1000; from += 500) {
      insert(tables, SERIES, range(from, from + 3, "z"));
      insert(tables, SERIES, range(from + 3, from + 150, "y"));
      for (int undone = 0; undone < 2; undone++) {
        try (Transaction open = tables.begin(Isolation.READ_COMMITTED)) {
          long first = from + 150L * (1 + undone);
          open.append(SERIES, range(first, first + 150, "x"));
          int savepoint = open.savepoint();
          open.append(SERIES, range(0, 130L * undone, "undone"));
          var _ = open.savepoint();
          open.rollbackTo(savepoint);
          open.commit();
        }
      }
      List<TestTables.Row> before = rows(tables, SERIES);
      lab.pass(20);
      assertThat(rows(tables, SERIES)).containsExactlyInAnyOrderElementsOf(before);
    }
    return rows(tables, SERIES);
  }

  @Test
  void followersSealAndMergeTheSameRowsWithTheirIndexes() {
    run(
        () -> Fault.NONE,
        lab -> {
          assertThat(load(lab)).hasSize(900);

          assertThat(List.of(lab.followers().seals(), lab.followers().merges()))
              .containsExactly(2, 1);
          assertThat(segmentFiles(lab.disk(), ".oseg")).hasSize(1);
          assertThat(segmentFiles(lab.disk(), ".oidx")).hasSize(1);
        });
  }

  @Test
  void theLeaderDoesTheWorkOfFollowersThatAreFrozenOrTooSlow() {
    for (Fault fault : List.of(Fault.FROZEN, Fault.SLOW, Fault.FILE_FLIPPED, Fault.RESTARTED)) {
      var calls = new AtomicInteger();
      run(
          () -> fault == Fault.SLOW && calls.incrementAndGet() > 2 ? Fault.FROZEN : fault,
          lab -> {
            assertThat(load(lab)).hasSize(900);

            assertThat(lab.followers().seals() + lab.followers().merges()).isZero();
            assertThat(lab.followers().failures()).as("%s", fault).isBetween(2, 3);
            assertThat(segmentFiles(lab.disk(), ".oseg")).hasSize(1);
          });
    }
  }

  @Test
  void aLeaderWithAProcessorToSpareOrdersNothing() {
    run(
        () -> Fault.NONE,
        lab -> {
          lab.followers().relieveLeader();
          assertThat(load(lab)).hasSize(900);
          assertThat(lab.followers().seals() + lab.followers().merges()).isZero();
          assertThat(segmentFiles(lab.disk(), ".oseg")).hasSize(1);
        });
  }

  @Test
  void onlyAKeeperMerges() {
    run(
        () -> Fault.NONE,
        lab -> {
          lab.followers().keepOn(List.of("a"));

          assertThat(load(lab)).hasSize(900);

          assertThat(List.of(lab.followers().seals(), lab.followers().merges()))
              .containsExactly(2, 0);
          assertThat(segmentFiles(lab.disk(), ".oseg")).hasSize(1);
        });
  }

  @Test
  void aTransactionFindsItsRowsWhileTheyAreSealedElsewhere() {
    run(
        () -> Fault.SLOW,
        lab -> {
          TableAccess tables = lab.node().tables();
          try (Transaction open = tables.begin(Isolation.READ_COMMITTED)) {
            for (String tag : List.of("z", "y", "x")) {
              long first = 300L * ('z' - tag.charAt(0));
              open.append(SERIES, range(first, first + 150, tag));
              open.append(SERIES, range(first + 150, first + 300, "a"));
              var _ = open.savepoint();
              lab.pass(1);
            }

            assertThat(TestTables.delete(tables, SERIES, open, 7)).isOne();
            lab.pass(30);
            assertThat(TestTables.delete(tables, SERIES, open, 607)).isOne();
            open.commit();
          }

          assertThat(rows(tables, SERIES).stream().map(TestTables.Row::time))
              .hasSize(898)
              .doesNotHaveDuplicates()
              .doesNotContain(7L, 607L);
          assertThat(lab.followers().seals()).isGreaterThanOrEqualTo(3);
        });
  }

  @Test
  void tightMemoryMakesNoSmallSegmentsWhileAnOrderIsOpen() {
    NodeOptions usual = NodeOptions.DEFAULT;
    var tight =
        new NodeOptions(
            usual.log(),
            usual.limits(),
            usual.compaction(),
            8 << 20,
            usual.writeBytesMax(),
            3,
            usual.maintenanceNanos(),
            0,
            0,
            KeyFormatter.NONE);
    run(
        tight,
        () -> Fault.SLOW,
        lab -> {
          Batch rows = range(0, 1000, "a");
          for (int batches : new int[] {220, 70}) {
            insert(
                lab.node().tables(),
                SERIES,
                Collections.nCopies(batches, rows).toArray(Batch[]::new));
            lab.pass(1);
          }
          lab.pass(20);

          assertThat(lab.followers().seals()).isOne();
          assertThat(segmentFiles(lab.disk(), ".oseg")).hasSize(1);
        });
  }

  @Test
  void anOrderEndsWithItsTransaction() {
    run(
        () -> Fault.SLOW,
        lab -> {
          try (Transaction open = lab.node().tables().begin(Isolation.READ_COMMITTED)) {
            open.append(SERIES, range(0, 300, "a"));
            var _ = open.savepoint();
            lab.pass(3);
          }
          lab.pass(5);

          assertThat(lab.followers().leftFiles()).isEmpty();
          assertThat(lab.followers().failures()).isZero();
          assertThat(segmentFiles(lab.disk(), ".oseg")).isEmpty();
        });
  }

  @Test
  void anIndexThatIsCreatedMeanwhileCoversTheSegment() {
    run(
        () -> Fault.SLOW,
        lab -> {
          insert(lab.node().tables(), SERIES, range(0, 300, "a"));
          lab.pass(1);

          lab.node()
              .tables()
              .buildIndexes(SERIES.indexedBy(List.of(List.of(3), List.of(1))), () -> {}, _ -> {});

          assertThat(segmentFiles(lab.disk(), ".oidx")).hasSize(2);
          assertThat(lab.followers().seals()).isOne();
        });
  }
}
