package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.cluster.TestTables.KEYED;
import static org.orrery.cluster.TestTables.SERIES;
import static org.orrery.cluster.TestTables.batch;
import static org.orrery.cluster.TestTables.insert;
import static org.orrery.cluster.TestTables.range;
import static org.orrery.cluster.TestTables.row;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.Transaction.Isolation;
import org.orrery.storage.api.lock.LockWaits;
import org.orrery.storage.api.lock.SessionLocks;

/** A statement's waits end with its timeouts, or by themselves. */
class BoundedWaitsTest {

  private static final long SECOND_NANOS = 1_000_000_000;

  /**
   * A node and its world.
   *
   * @param slowSealing makes the next segment take half a minute
   */
  private record Lab(
      LocalNode node,
      FileStore files,
      Scheduler scheduler,
      Clock clock,
      AtomicBoolean slowSealing) {

    TableAccess tables() {
      return node.tables();
    }

    /** Gives a chunk a segment and hot rows; returns its id. */
    long fill() {
      insert(tables(), SERIES, range(0, 500, "a"));
      node.sealAll();
      insert(tables(), SERIES, range(0, 500, "b"));
      try (Transaction reader = tables().begin(Isolation.READ_COMMITTED)) {
        return tables().chunks(SERIES.storageId(), reader.snapshot()).getFirst().chunkId();
      }
    }

    Scheduler.Task begin(Runnable slow) {
      Scheduler.Task task = scheduler.spawn("slow", slow);
      clock.pause(SECOND_NANOS / 10, "interrupted");
      return task;
    }

    void assertTimesOut(Consumer<Runnable> statement) {
      var timeout = new StatementTimeout(clock, clock.nanos() + SECOND_NANOS);
      assertThatThrownBy(() -> statement.accept(timeout::checkCancelled)).hasMessage("timed out");
      assertThat(-timeout.nanosLeft()).as("nanoseconds late").isLessThan(SECOND_NANOS / 5);
    }

    void assertGoesOn(long chunkId) {
      tables().compact(SERIES, chunkId, MergeScope.ALL, () -> {});
      assertThat(TestTables.rows(tables(), SERIES)).hasSize(1000);
      assertThat(TestTables.segmentFiles(files, ".oseg"))
          .filteredOn(file -> file.getFileName().toString().startsWith(chunkId + "-"))
          .hasSize(1);
    }

    /** Stages rows, and lets the transaction's locks go without an end that the owners hear of. */
    void lose(Batch rows) {
      SessionLocks locks = node.tables().locks().open(LockWaits.UNLIMITED);
      Transaction lost = node.tables().begin(Isolation.READ_COMMITTED, locks);
      lost.append(KEYED, rows);
      lost.flush();
      locks.close();
    }

    /** How long it takes until writing some rows fails. */
    long nanosToFail(LockWaits waits, Batch rows, SqlState state) {
      long begin = clock.nanos();
      try (SessionLocks locks = node.tables().locks().open(waits);
          Transaction writer = node.tables().begin(Isolation.READ_COMMITTED, locks)) {
        writer.append(KEYED, rows);
        assertThatThrownBy(writer::flush)
            .isInstanceOfSatisfying(
                OrreryException.class, e -> assertThat(e.state()).isEqualTo(state));
      }
      return clock.nanos() - begin;
    }
  }

  private interface Body {
    void run(Lab lab) throws InterruptedException;
  }

  private static FileStore beforeSegment(FileStore files, Runnable action) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (method.getName().equals("open")
              && arguments[1] == FileStore.Mode.CREATE
              && arguments[0].toString().contains(".oseg")) {
            action.run();
          }
          try {
            return method.invoke(files, arguments);
          } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
          }
        };
    return (FileStore)
        Proxy.newProxyInstance(
            FileStore.class.getClassLoader(), new Class<?>[] {FileStore.class}, handler);
  }

  private static void simulate(Body body) {
    Simulation.run(
        1,
        (scheduler, clock) -> {
          var slowSealing = new AtomicBoolean();
          Runnable delay =
              () -> {
                if (slowSealing.getAndSet(false)) {
                  clock.pause(30 * SECOND_NANOS, "interrupted");
                }
              };
          FileStore files = beforeSegment(new SimFileStore(), delay);
          try (LocalNode node = TestTables.node(files, scheduler, clock, NodeOptions.DEFAULT)) {
            body.run(new Lab(node, files, scheduler, clock, slowSealing));
            return true;
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
        });
  }

  @Test
  void theKeyOfALostTransactionIsWaitedForFiveSeconds() {
    simulate(
        lab -> {
          lab.lose(batch(row(1, "t", 1)));

          long nanos =
              lab.nanosToFail(
                  LockWaits.UNLIMITED, batch(row(1, "t", 1)), SqlState.LOCK_NOT_AVAILABLE);

          assertThat(nanos).isBetween(5 * SECOND_NANOS, 6 * SECOND_NANOS);
        });
  }

  @Test
  void theWaitForALostTransactionCanBeCancelled() {
    simulate(
        lab -> {
          lab.lose(batch(row(1, "t", 1)));
          var timeout = new StatementTimeout(lab.clock(), lab.clock().nanos() + SECOND_NANOS);

          long nanos = lab.nanosToFail(timeout, batch(row(1, "t", 1)), SqlState.QUERY_CANCELED);

          assertThat(nanos).isLessThan(2 * SECOND_NANOS);
        });
  }

  @Test
  void aMergeThatWaitsForAnotherCanBeCancelled() {
    simulate(
        lab -> {
          long chunkId = lab.fill();
          Runnable slowMerge =
              () ->
                  lab.tables()
                      .compact(
                          SERIES,
                          chunkId,
                          MergeScope.ALL,
                          () -> lab.clock().pause(10 * SECOND_NANOS, "interrupted"));
          Scheduler.Task slow = lab.begin(slowMerge);

          lab.assertTimesOut(check -> lab.tables().compact(SERIES, chunkId, MergeScope.ALL, check));

          slow.join();
        });
  }

  @Test
  void statementsThatWaitForASlowRoundCanBeCancelled() {
    simulate(
        lab -> {
          long chunkId = lab.fill();
          lab.slowSealing().set(true);
          Scheduler.Task slow = lab.begin(lab.node()::sealAll);

          lab.assertTimesOut(lab.tables()::checkpoint);
          lab.assertTimesOut(check -> lab.tables().compact(SERIES, chunkId, MergeScope.ALL, check));
          lab.assertTimesOut(check -> lab.tables().buildIndexes(SERIES, check, _ -> {}));

          slow.join();
          lab.assertGoesOn(chunkId);
        });
  }

  @Test
  void aMergeThatIsCancelledBeforeItsTurnToPublishLeavesNoFile() {
    simulate(
        lab -> {
          long chunkId = lab.fill();
          var isRoundBegun = new AtomicBoolean();
          Runnable beginRound =
              () -> {
                if (!isRoundBegun.getAndSet(true)) {
                  insert(lab.tables(), KEYED, batch(row(1, "t", 1)));
                  lab.slowSealing().set(true);
                  var _ = lab.begin(lab.node()::sealAll);
                }
              };

          lab.assertTimesOut(
              check ->
                  lab.tables()
                      .compact(
                          SERIES,
                          chunkId,
                          MergeScope.ALL,
                          () -> {
                            beginRound.run();
                            check.run();
                          }));

          lab.assertGoesOn(chunkId);
        });
  }

  @Test
  void aStatementLearnsThatTheHeapWasTooSmallForItsSealing() {
    Simulation.run(
        1,
        (scheduler, clock) -> {
          var isShort = new AtomicBoolean(true);
          Runnable allocate =
              () -> {
                if (isShort.getAndSet(false)) {
                  throw new OutOfMemoryError("Java heap space");
                }
              };
          FileStore files = beforeSegment(new SimFileStore(), allocate);
          try (LocalNode node = TestTables.node(files, scheduler, clock, NodeOptions.DEFAULT)) {
            insert(node.tables(), SERIES, range(0, 500, "a"));

            assertThatThrownBy(() -> node.tables().checkpoint(() -> {}))
                .isInstanceOf(OutOfMemoryError.class);

            node.tables().checkpoint(() -> {});
            assertThat(TestTables.rows(node.tables(), SERIES)).hasSize(500);
            return true;
          }
        });
  }

  @Test
  void aStatementCanBeCancelledWhileItsOwnSealingIsSlow() {
    simulate(
        lab -> {
          long chunkId = lab.fill();
          lab.slowSealing().set(true);
          lab.assertTimesOut(lab.tables()::checkpoint);
          lab.assertGoesOn(chunkId);
        });
    simulate(
        lab -> {
          long chunkId = lab.fill();
          lab.slowSealing().set(true);
          lab.assertTimesOut(check -> lab.tables().compact(SERIES, chunkId, MergeScope.ALL, check));
          lab.assertGoesOn(chunkId);
        });
  }
}
