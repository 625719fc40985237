package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.TestTables.KEYED;
import static org.orrery.cluster.TestTables.SERIES;
import static org.orrery.cluster.TestTables.batch;
import static org.orrery.cluster.TestTables.insert;
import static org.orrery.cluster.TestTables.row;
import static org.orrery.cluster.TestTables.rows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.cluster.TestTables.Row;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.PreparedTransaction;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.Transaction.Isolation;
import org.orrery.storage.api.schema.TableSchema;

/** Transactions end at once, one way or the other, when the log has no room and cannot grow. */
class FullLogTest {

  private static final long FULL_NANOS = 60_000_000_000L;
  private static final int OPEN = 6;
  private static final TableSchema UNDONE = TestTables.series(16700, List.of());

  /** The log ends at another place for each length of the rows that fill it. */
  private static final int LENGTHS = 12;

  @Test
  void aCommitIsRefusedAsAWholeOrReachesAllShards() {
    assertThat(endAll(true)).as("commits that have found room").isPositive();
  }

  @Test
  void aRollbackNeedsNoRoom() {
    assertThat(endAll(false)).isZero();
  }

  @Test
  void aCommitStandsThoughATableThatItHasUndoneCannotBeRemoved() {
    for (boolean isPrepared : new boolean[] {false, true}) {
      List<Boolean> outcomes = new ArrayList<>();
      for (int i = 0; i < LENGTHS; i++) {
        String filler = "x".repeat(200 + 24 * i);
        outcomes.add(
            Simulation.run(
                i,
                (scheduler, clock) ->
                    commitAfterUndoneTable(isPrepared, filler, scheduler, clock)));
      }
      assertThat(outcomes).as("prepared: %s", isPrepared).contains(true, false);
    }
  }

  @Test
  void rollbacksToSavepointsNeedNoRoom() {
    for (int i = 0; i < LENGTHS; i++) {
      String filler = "x".repeat(200 + 24 * i);
      Simulation.run(
          i,
          (scheduler, clock) -> {
            unwind(filler, scheduler, clock);
            return true;
          });
    }
  }

  private static void unwind(String filler, Scheduler scheduler, Clock clock) {
    var disk = new SimFileStore();
    try (LocalNode node = TestTables.node(disk, scheduler, clock, CrashWorkload.SMALL)) {
      TableAccess tables = node.tables();
      insert(tables, SERIES, batch(inAllShards(0)));
      Transaction transaction = tables.begin(Isolation.READ_COMMITTED);
      List<Integer> savepoints = new ArrayList<>();
      for (int i = 1; i <= OPEN; i++) {
        transaction.append(SERIES, batch(inAllShards(i)));
        savepoints.add(transaction.savepoint());
      }
      transaction.flush();
      disk.setVolumeBytes(Long.MAX_VALUE - disk.freeBytes());
      List<Row> expected = new ArrayList<>(inAllShards(0));
      while (findsRoom(() -> insert(tables, SERIES, batch(row(0, filler, 0))))) {
        expected.add(row(0, filler, 0));
      }

      for (int savepoint : savepoints.reversed()) {
        for (int i = 0; i < 100; i++) {
          transaction.rollbackTo(savepoint);
          transaction.release(transaction.savepoint());
        }
      }
      for (int i = 0; i < 100; i++) {
        boolean _ =
            findsRoom(
                () -> {
                  transaction.append(SERIES, batch(inAllShards(OPEN + 1)));
                  var _ = transaction.snapshot();
                });
        transaction.rollbackTo(savepoints.getFirst());
      }

      disk.setVolumeBytes(Long.MAX_VALUE);
      transaction.commit();
      expected.addAll(inAllShards(1));
      assertThat(rows(tables, SERIES)).containsExactlyInAnyOrderElementsOf(expected);
      try (LocalNode again =
          TestTables.node(disk.crash(1), scheduler, clock, CrashWorkload.SMALL)) {
        assertThat(rows(again.tables(), SERIES)).containsExactlyInAnyOrderElementsOf(expected);
      }
    }
  }

  /** Returns whether the commit has found room. */
  private static boolean commitAfterUndoneTable(
      boolean isPrepared, String filler, Scheduler scheduler, Clock clock) {
    var disk = new SimFileStore();
    try (LocalNode node = TestTables.node(disk, scheduler, clock, CrashWorkload.SMALL)) {
      TableAccess tables = node.tables();
      Transaction transaction = tables.begin(Isolation.READ_COMMITTED);
      create(transaction, KEYED);
      int savepoint = transaction.savepoint();
      create(transaction, UNDONE);
      transaction.rollbackTo(savepoint);
      var label = new PreparedTransaction("p", transaction.number(), 0, 0, 0);
      Runnable commit = transaction::commit;
      if (isPrepared) {
        transaction.prepare(label, 1);
        commit = () -> tables.prepared().end(label, true);
      }
      Transaction other = tables.begin(Isolation.READ_COMMITTED);
      if (isPrepared) {
        other.append(SERIES, batch(row(0, "makes room by its end", 0)));
        other.flush();
      }
      disk.setVolumeBytes(Long.MAX_VALUE - disk.freeBytes());
      while (findsRoom(() -> insert(tables, SERIES, batch(row(0, filler, 0))))) {
        // Fills the log.
      }
      other.rollback();

      boolean isCommitted = findsRoom(commit);

      assertThat(rows(tables, KEYED)).hasSize(isCommitted ? 1 : 0);
      disk.setVolumeBytes(Long.MAX_VALUE);
      if (isPrepared && !isCommitted) {
        commit.run();
      }
      node.sealAll();
      try (LocalNode again =
          TestTables.node(disk.crash(1), scheduler, clock, CrashWorkload.SMALL)) {
        assertThat(rows(again.tables(), KEYED)).hasSize(isCommitted || isPrepared ? 1 : 0);
        assertThat(rows(again.tables(), UNDONE)).isEmpty();
      }
      return isCommitted;
    }
  }

  /** Makes a storage with one row. */
  private static void create(Transaction transaction, TableSchema schema) {
    transaction.change(
        new CatalogEdit(
            List.of(), List.of(), Map.of(), List.of(schema.storageId()), List.of(), List.of()));
    transaction.append(schema, batch(row(0, "t", 0)));
    transaction.flush();
  }

  /** Returns how many transactions have committed. */
  private static int endAll(boolean commits) {
    int[] count = {0};
    for (int i = 0; i < LENGTHS; i++) {
      String filler = "x".repeat(200 + 24 * i);
      Simulation.run(
          i,
          (scheduler, clock) -> {
            count[0] += endAll(commits, filler, scheduler, clock);
            return true;
          });
    }
    return count[0];
  }

  private static int endAll(boolean commits, String filler, Scheduler scheduler, Clock clock) {
    var disk = new SimFileStore();
    try (LocalNode node = TestTables.node(disk, scheduler, clock, CrashWorkload.SMALL)) {
      TableAccess tables = node.tables();
      List<Row> expected = new ArrayList<>(inAllShards(0));
      insert(tables, SERIES, batch(expected));
      List<Transaction> open = new ArrayList<>();
      for (int i = 1; i <= OPEN; i++) {
        open.add(tables.begin(Isolation.READ_COMMITTED));
        open.getLast().append(SERIES, batch(inAllShards(i)));
        open.getLast().flush();
      }
      disk.setVolumeBytes(Long.MAX_VALUE - disk.freeBytes());
      Scheduler.Task relief =
          scheduler.after(FULL_NANOS, "relief", () -> disk.setVolumeBytes(Long.MAX_VALUE));
      long begin = clock.nanos();
      while (findsRoom(() -> insert(tables, SERIES, batch(row(0, filler, 0))))) {
        expected.add(row(0, filler, 0));
      }

      int committed = 0;
      for (int i = 1; i <= OPEN; i++) {
        if (!commits) {
          open.get(i - 1).rollback();
        } else if (findsRoom(open.get(i - 1)::commit)) {
          expected.addAll(inAllShards(i));
          committed++;
        }
      }

      assertThat(clock.nanos() - begin).as("nanoseconds waited").isLessThan(FULL_NANOS);
      relief.cancel();
      assertThat(node.openTransactions()).isEmpty();
      assertThat(rows(tables, SERIES)).containsExactlyInAnyOrderElementsOf(expected);
      disk.setVolumeBytes(Long.MAX_VALUE);
      try (LocalNode again =
          TestTables.node(disk.crash(1), scheduler, clock, CrashWorkload.SMALL)) {
        assertThat(rows(again.tables(), SERIES)).containsExactlyInAnyOrderElementsOf(expected);
      }
      return committed;
    }
  }

  private static List<Row> inAllShards(int number) {
    return IntStream.range(0, NodeOptions.SHARDS)
        .mapToObj(chunk -> row(chunk * 1000L + number, "t", number))
        .toList();
  }

  private static boolean findsRoom(Runnable write) {
    try {
      write.run();
      return true;
    } catch (OrreryException e) {
      assertThat(e.state()).isEqualTo(SqlState.DISK_FULL);
      return false;
    }
  }
}
