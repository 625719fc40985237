package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.cluster.TestTables.KEYED;
import static org.orrery.cluster.TestTables.batch;
import static org.orrery.cluster.TestTables.delete;
import static org.orrery.cluster.TestTables.insert;
import static org.orrery.cluster.TestTables.row;
import static org.orrery.cluster.TestTables.rows;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.base.seam.sim.SimScheduler;
import org.orrery.data.Batch;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.schema.TableSchema;

/** What other transactions can do, and see, while a commit waits for the disk. */
class SlowCommitTest {

  private static final long SYNC_NANOS = 10_000_000;
  private static final int SEVERAL = 6;

  private final SimClock clock = new SimClock();
  private final SimScheduler scheduler = new SimScheduler(new SimRng(1), clock);

  /** The writes and syncs of files, as they begin. */
  private final List<String> calls = new ArrayList<>();

  private @Nullable Exception writeError;
  private final AtomicBoolean isSlow = new AtomicBoolean();
  private final AtomicBoolean isSyncing = new AtomicBoolean();

  private interface Other {
    void run(TableAccess tables, Transaction transaction);
  }

  @Test
  void othersWriteOnAndDoNotSeeIt() {
    during(
        (_, slow) -> slow.append(KEYED, batch(row(2, "t", 2))),
        (tables, other) -> {
          other.append(KEYED, batch(row(3, "t", 3)));

          assertThat(rows(tables, KEYED, other.snapshot()))
              .containsExactlyInAnyOrder(row(1, "t", 1), row(3, "t", 3));
          assertThat(isSyncing).isTrue();
        });
  }

  @Test
  void aKeyThatIsReportedAsTakenIsDurableAndVisible() {
    during(
        (_, slow) -> slow.append(KEYED, batch(row(2, "t", 2))),
        (tables, other) -> {
          other.append(KEYED, batch(row(2, "t", 5)));

          assertThatThrownBy(other::flush).hasMessageContaining("duplicate key");
          assertThat(rows(tables, KEYED)).contains(row(2, "t", 2));
        });
  }

  @Test
  void theRowInTheWayOfAnUpsertIsVisible() {
    during(
        (_, slow) -> slow.append(KEYED, batch(row(2, "t", 2))),
        (tables, other) -> {
          var conflicts = other.insert(KEYED, batch(row(2, "t", 5)), KEYED.uniqueKeys(), null);

          assertThat(conflicts.count()).isEqualTo(1);
          assertThat(rows(tables, KEYED, other.snapshot())).contains(row(2, "t", 2));
        });
  }

  @Test
  void aKeyThatItFreesIsNotSeenTwice() {
    during(
        (tables, slow) -> assertThat(delete(tables, KEYED, slow, 1)).isEqualTo(1),
        (tables, other) -> {
          other.append(KEYED, batch(row(1, "t", 5)));

          assertThat(rows(tables, KEYED, other.snapshot())).containsExactly(row(1, "t", 5));
        });
  }

  @Test
  void aStatementThatMeetsItsChangeSeesItWhenItRunsAgain() {
    during(
        (tables, slow) -> assertThat(delete(tables, KEYED, slow, 1)).isEqualTo(1),
        (tables, other) -> {
          assertThatThrownBy(() -> delete(tables, KEYED, other, 1))
              .hasMessageContaining("concurrent update");

          assertThat(rows(tables, KEYED, other.snapshot())).isEmpty();
        });
  }

  @Test
  void anUpsertThatMeetsAnOlderRowDoesNotWaitForIt() {
    during(
        (_, slow) -> slow.append(KEYED, batch(row(2, "t", 2))),
        (_, other) -> {
          var conflicts = other.insert(KEYED, batch(row(1, "t", 5)), KEYED.uniqueKeys(), null);

          assertThat(conflicts.count()).isEqualTo(1);
          assertThat(isSyncing).isTrue();
        });
  }

  @Test
  void commitsThatComeMeanwhileShareOneWriteAndOneSync() {
    during(
        (_, slow) -> slow.append(KEYED, batch(row(2, "t", 2))),
        (tables, _) -> {
          calls.clear();

          assertThat(commitSeveral(tables)).containsOnly(SqlState.SUCCESSFUL_COMPLETION);

          assertThat(calls).containsExactly("write", "sync");
          assertThat(rows(tables, KEYED)).hasSize(2 + SEVERAL);
        });
  }

  @Test
  void onlyACommitOfLastingRowsWaitsForTheDisk() {
    var temporary =
        new TableSchema(
            16390,
            16390,
            1,
            "pg_temp_1",
            "own",
            KEYED.columns(),
            List.of(),
            null,
            List.of(),
            List.of());
    during(
        (_, slow) -> slow.append(KEYED, batch(row(2, "t", 2))),
        (tables, _) -> {
          insert(tables, KEYED, batch(row(3, "t", 3)));
          calls.clear();

          insert(tables, temporary, batch(row(3, "t", 3)));
          assertThat(calls).doesNotContain("sync");

          transact(
              tables,
              (_, transaction) -> {
                transaction.append(temporary, batch(row(4, "t", 4)));
                transaction.append(KEYED, batch(row(4, "t", 4)));
              },
              Transaction::commit);
          assertThat(calls).contains("sync");
        });
  }

  @Test
  void allWaitingCommitsLearnOfAWriteThatFails() {
    for (Exception error :
        List.of(new IOException("simulated"), new IllegalStateException("simulated"))) {
      during(
          (_, slow) -> slow.append(KEYED, batch(row(2, "t", 2))),
          (tables, _) -> {
            writeError = error;

            assertThat(commitSeveral(tables))
                .hasSize(SEVERAL)
                .containsOnly(SqlState.TRANSACTION_RESOLUTION_UNKNOWN);

            writeError = null;
          });
    }
  }

  /** Commits a row on each of several threads; gives how they have ended. */
  private List<SqlState> commitSeveral(TableAccess tables) {
    List<SqlState> ends = new ArrayList<>();
    List<Scheduler.Task> tasks = new ArrayList<>();
    for (int i = 0; i < SEVERAL; i++) {
      var row = batch(row(10 + i, "t", 0));
      tasks.add(scheduler.spawn("committer", () -> ends.add(commit(tables, row))));
    }
    try {
      for (Scheduler.Task task : tasks) {
        task.join();
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    return ends;
  }

  private static SqlState commit(TableAccess tables, Batch row) {
    try (Transaction transaction = tables.begin(Transaction.Isolation.READ_COMMITTED)) {
      transaction.append(KEYED, row);
      transaction.flush();
      transaction.commit();
      return SqlState.SUCCESSFUL_COMPLETION;
    } catch (OrreryException e) {
      return e.state();
    }
  }

  /** Runs {@code other} in the middle of the sync of what {@code slow} has written. */
  private void during(Other slow, Other other) {
    isSlow.set(false);
    var isDone = new AtomicBoolean();
    scheduler.spawn(
        "test",
        () -> {
          FileStore disk = slowed(FileStore.class, new SimFileStore());
          try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
            TableAccess tables = node.tables();
            insert(tables, KEYED, batch(row(1, "t", 1)));
            isSlow.set(true);
            Scheduler.Task committing =
                scheduler.spawn("slow", () -> transact(tables, slow, Transaction::commit));
            clock.sleepUntil(clock.nanos() + SYNC_NANOS / 2);
            assertThat(isSyncing).isTrue();
            transact(tables, other, Transaction::rollback);
            committing.join();
            isDone.set(true);
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
        });
    scheduler.run();
    assertThat(isDone).isTrue();
  }

  private static void transact(TableAccess tables, Other work, Consumer<Transaction> end) {
    try (Transaction transaction = tables.begin(Transaction.Isolation.READ_COMMITTED)) {
      work.run(tables, transaction);
      end.accept(transaction);
    }
  }

  /** A store or a file whose syncs take time. */
  private <T> T slowed(Class<T> type, T real) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              if (List.of("write", "sync").contains(method.getName())) {
                calls.add(method.getName());
              }
              if (method.getName().equals("write") && writeError != null) {
                throw writeError;
              }
              if (method.getName().equals("sync") && isSlow.get()) {
                isSyncing.set(true);
                clock.sleepUntil(clock.nanos() + SYNC_NANOS);
                isSyncing.set(false);
              }
              try {
                Object result = method.invoke(real, arguments);
                return result instanceof StoredFile file ? slowed(StoredFile.class, file) : result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }
}
