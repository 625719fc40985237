package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.TestTables.SERIES;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.cluster.shard.SealLimits;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.Transaction.Isolation;

/**
 * Seals and drops chunks one by one, so that a replay begins amid the entries of the others, and
 * cuts the power after each step. {@code -Dorrery.seed} starts another series, {@code
 * -Dorrery.node.seeds} makes it longer.
 */
class ReplayStartTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int SEEDS = Integer.getInteger("orrery.node.seeds", 6);
  private static final int STARTS = 3;
  private static final int STEPS = 40;

  /** Of a shard, one is dropped and one is sealed while another keeps the log. */
  private static final int CHUNKS = 4 * NodeOptions.SHARDS;

  /** The start of a replay moves when a chunk is sealed for being full. */
  private static final NodeOptions SOON_FULL =
      CrashWorkload.small(new SealLimits(2, 1 << 20, 600_000_000_000L));

  @Test
  void aReplayMayBeginAnywhere() {
    for (long seed = SEED; seed < SEED + SEEDS; seed++) {
      var random = new SplittableRandom(seed);
      try {
        Simulation.run(seed, (scheduler, clock) -> new History(scheduler, clock, random).run());
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("orrery.seed=" + seed, e);
      }
    }
  }

  private static final class History {
    private final Scheduler scheduler;
    private final Clock clock;
    private final SplittableRandom random;

    /** The times of the committed rows, the newest last. */
    private final List<Long> rows = new ArrayList<>();

    private int inserts;

    /** Keeps a snapshot. */
    private @Nullable Transaction reader;

    /** Stays open between the steps, with the rows that it has added and deleted. */
    private @Nullable Transaction writer;

    private final List<Long> added = new ArrayList<>();
    private final Set<Long> deleted = new HashSet<>();

    History(Scheduler scheduler, Clock clock, SplittableRandom random) {
      this.scheduler = scheduler;
      this.clock = clock;
      this.random = random;
    }

    boolean run() {
      var disk = new SimFileStore();
      for (int start = 0; start < STARTS; start++) {
        try (LocalNode node = open(disk)) {
          for (int step = 0; step < STEPS; step++) {
            step(node.tables());
            requireRows(disk.crash(random.nextLong()));
          }
          disk = disk.crash(random.nextLong());
          endReader();
          endWriter(false);
        }
      }
      return true;
    }

    private LocalNode open(SimFileStore disk) {
      return TestTables.node(disk, scheduler, clock, SOON_FULL);
    }

    private void requireRows(SimFileStore disk) {
      try (LocalNode node = open(disk)) {
        assertThat(TestTables.rows(node.tables(), SERIES).stream().map(TestTables.Row::time))
            .containsExactlyInAnyOrderElementsOf(rows);
      }
    }

    private void step(TableAccess tables) {
      switch (random.nextInt(12)) {
        case 0, 1, 2, 3, 4 -> write(tables);
        case 5, 6, 7 -> CrashWorkload.rest(clock);
        case 8 -> seal(tables);
        case 9, 10 -> drop(tables);
        default -> read(tables);
      }
    }

    private void write(TableAccess tables) {
      Transaction transaction = writer == null ? tables.begin(Isolation.READ_COMMITTED) : writer;
      writer = transaction;
      if (!rows.isEmpty() && random.nextBoolean()) {
        long time = rows.get(rows.size() - 1 - random.nextInt(Math.min(20, rows.size())));
        assertThat(TestTables.delete(tables, SERIES, transaction, time))
            .isEqualTo(deleted.add(time) ? 1 : 0);
      }
      for (int left = random.nextInt(9); left > 0; left--) {
        long time = random.nextInt(CHUNKS) * 1000L + inserts++;
        transaction.append(SERIES, TestTables.range(time, time + 1, "a"));
        added.add(time);
      }
      if (random.nextInt(5) == 0) {
        transaction.flush();
      } else {
        endWriter(random.nextInt(8) > 0);
      }
    }

    private void endWriter(boolean isCommitted) {
      try (Transaction transaction = writer) {
        if (transaction != null && isCommitted) {
          transaction.commit();
          rows.removeAll(deleted);
          rows.addAll(added);
        }
      }
      writer = null;
      added.clear();
      deleted.clear();
    }

    private void seal(TableAccess tables) {
      try (Transaction transaction = tables.begin(Isolation.READ_COMMITTED)) {
        ChunkInfo chunk = anyChunk(tables, transaction);
        if (chunk != null) {
          tables.compact(SERIES, chunk.chunkId(), MergeScope.ALL, () -> {});
        }
      }
    }

    private void drop(TableAccess tables) {
      // A statement would wait for the writer's lock.
      endWriter(true);
      try (Transaction transaction = tables.begin(Isolation.READ_COMMITTED)) {
        ChunkInfo chunk = anyChunk(tables, transaction);
        if (chunk != null) {
          List<Long> dropped = List.of(chunk.chunkId());
          transaction.change(
              new CatalogEdit(List.of(), List.of(), Map.of(), List.of(), List.of(), dropped));
          transaction.commit();
          rows.removeIf(time -> time >= chunk.rangeStart() && time < chunk.rangeEnd());
        }
      }
    }

    private @Nullable ChunkInfo anyChunk(TableAccess tables, Transaction transaction) {
      List<ChunkInfo> chunks = tables.chunks(SERIES.storageId(), transaction.snapshot());
      return chunks.isEmpty() ? null : chunks.get(random.nextInt(chunks.size()));
    }

    private void read(TableAccess tables) {
      endReader();
      if (random.nextInt(4) > 0) {
        reader = tables.begin(Isolation.REPEATABLE_READ);
        var _ = reader.snapshot();
      }
    }

    private void endReader() {
      if (reader != null) {
        reader.close();
        reader = null;
      }
    }
  }
}
