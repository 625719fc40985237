package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.seam.sim.FaultPlan;
import org.orrery.base.seam.sim.FaultyFileStore;
import org.orrery.cluster.Contents.Catalog;
import org.orrery.cluster.log.LocalLogOptions;
import org.orrery.cluster.owner.KeyFormatter;
import org.orrery.cluster.shard.SealLimits;
import org.orrery.storage.api.cluster.Workshops;
import org.orrery.storage.chunk.seal.CompactionLimits;

/**
 * Two writers at the same time on a node that seals, merges, snapshots and restarts, and what they
 * were promised.
 */
final class CrashWorkload {

  static final NodeOptions SMALL = small(new SealLimits(200, 1 << 20, 600_000_000_000L));

  /** With followers, 15 rows or so for one chunk of a table without keys skip the log. */
  static final NodeOptions BULKY = small(SMALL.limits().withHotBytesMax(2 << 10));

  /** Followers that get no order. */
  private static final Workshops IDLE_FOLLOWERS =
      new Workshops() {
        @Override
        public long bytesMin() {
          return 1;
        }

        @Override
        public @Nullable Job start(Order order) {
          return null;
        }
      };

  /** With one in so many seeds the node works as a cluster's leader does. */
  private static final int LEADING_SEEDS = 5;

  private static final int WRITERS = 2;

  private final Scheduler scheduler;
  private final Clock clock;
  private final List<Writer> writers = new ArrayList<>();

  /** Errors after which a writer goes on. */
  private Predicate<OrreryException> isBearable = _ -> false;

  private NodeOptions options = SMALL;
  private Workshops workshops = Workshops.NONE;

  CrashWorkload(Scheduler scheduler, Clock clock, long seed) {
    this(scheduler, clock, seed, List.of(Writer.nothing(), Writer.nothing()));
  }

  /** A workload that goes on where promises were made. */
  CrashWorkload(Scheduler scheduler, Clock clock, long seed, List<Writer.Promise> promises) {
    this.scheduler = scheduler;
    this.clock = clock;
    if (seed % LEADING_SEEDS == 0) {
      options = BULKY;
      workshops = IDLE_FOLLOWERS;
    }
    for (int number = 0; number < WRITERS; number++) {
      writers.add(new Writer(number, seed, promises.get(number)));
    }
  }

  /** A node with a short log that merges early. */
  static NodeOptions small(SealLimits limits) {
    return new NodeOptions(
        new LocalLogOptions(32 << 10, 128 << 10, 1 << 20, 1 << 20, 10_000_000_000L, 2),
        limits,
        new CompactionLimits(2, 4, 100_000, 1 << 30, 0),
        1 << 30,
        512 << 20,
        3,
        50_000_000L,
        0,
        0,
        KeyFormatter.NONE);
  }

  /** Lets writers go on after some errors. */
  void bear(Predicate<OrreryException> errors) {
    isBearable = errors;
  }

  List<Writer.Promise> promises() {
    return writers.stream().map(Writer::promise).toList();
  }

  /** Lets other nodes seal and merge. */
  void use(Workshops others, NodeOptions sizes) {
    options = sizes;
    workshops = others;
  }

  private LocalNode open(FileStore store) {
    return LocalNode.open(store, scheduler, clock, options, workshops, _ -> {});
  }

  /** Runs until done or until the store stops it; what stopped it, null when done. */
  @Nullable OrreryException run(FileStore store, int starts, int rounds) {
    for (int start = 0; start < starts; start++) {
      LocalNode node;
      try {
        node = open(store);
      } catch (OrreryException e) {
        return e;
      }
      try (node) {
        OrreryException error = play(node, rounds);
        if (error != null) {
          return error;
        }
      }
    }
    return null;
  }

  private @Nullable OrreryException play(LocalNode node, int rounds) {
    Catalog catalog = Catalog.of(node);
    var failure = new AtomicReference<@Nullable Throwable>();
    try {
      writers.forEach(each -> each.verify(node.tables(), catalog, "start"));
    } catch (OrreryException e) {
      return e;
    }
    List<Scheduler.Task> tasks = new ArrayList<>();
    for (Writer writer : writers) {
      tasks.add(scheduler.spawn("writer", () -> play(writer, node, catalog, rounds, failure)));
    }
    tasks.forEach(CrashWorkload::join);
    return switch (failure.get()) {
      case null -> null;
      case OrreryException e -> e;
      case Throwable e -> throw new AssertionError(e);
    };
  }

  private void play(
      Writer writer,
      LocalNode node,
      Catalog catalog,
      int rounds,
      AtomicReference<@Nullable Throwable> failure) {
    try {
      for (int round = 0; round < rounds && failure.get() == null; round++) {
        playOnce(writer, node, catalog);
        if (round % 8 == 7) {
          rest(clock);
        }
      }
    } catch (OrreryException | AssertionError e) {
      failure.compareAndSet(null, e);
    } finally {
      writer.leave();
    }
  }

  private void playOnce(Writer writer, LocalNode node, Catalog catalog) {
    try {
      writer.play(node, catalog);
    } catch (OrreryException e) {
      if (!isBearable.test(e)) {
        throw e;
      }
    }
  }

  private static void join(Scheduler.Task task) {
    try {
      task.join();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Gives the node time to seal and to merge segments. */
  static void rest(Clock clock) {
    try {
      clock.sleepUntil(clock.nanos() + 4 * SMALL.maintenanceNanos());
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Opens a node, compares it with what was promised, writes, and compares again. Its files are
   * sound before and after.
   */
  void verifyAndGoOn(FileStore store, String run) {
    requireSound(store, run);
    try (LocalNode node = open(store)) {
      // A writer that meets a key of a lost transaction would ask again for ever.
      assertThat(Set.copyOf(node.openTransactions()))
          .as("%s: lost transactions", run)
          .hasSameSizeAs(node.tables().prepared().list());
      Catalog catalog = Catalog.of(node);
      for (Writer writer : writers) {
        writer.verify(node.tables(), catalog, run);
        writer.goOn(node, catalog);
        writer.verify(node.tables(), catalog, run + " after writing");
      }
    }
    requireSound(store, run + " after writing");
    verify(store, run + " and reopened");
  }

  /** What {@code orrery check} says of the files: a crash is no damage. */
  private static void requireSound(FileStore store, String run) {
    List<String> damage = new ArrayList<>();
    new NodeVerifier(store, _ -> {}, damage::add).verify();
    assertThat(damage).as(run).isEmpty();
  }

  /** Opens a node and compares it with what was promised; the node dies then. */
  void verify(FileStore store, String run) {
    var mortal = new FaultyFileStore(store, FaultPlan.NONE);
    try (LocalNode node = open(mortal)) {
      Catalog catalog = Catalog.of(node);
      writers.forEach(each -> each.verify(node.tables(), catalog, run));
      mortal.setPlan(FaultPlan.stopAt(0));
    }
  }
}
