package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.TestTables.SERIES;
import static org.orrery.cluster.TestTables.batch;
import static org.orrery.cluster.TestTables.insert;
import static org.orrery.cluster.TestTables.row;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.cluster.TestTables.Name;
import org.orrery.storage.api.PreparedTransaction;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.RowWait;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.Transaction.Isolation;

class PreparedLocksTest {

  /** Runs an action when a thread next asks for the time, as the oracle does under its lock. */
  private static final class HookedClock implements Clock {
    private final Clock real = new SystemClock();
    private final Thread owner = Thread.currentThread();
    private @Nullable Runnable action;

    @Override
    public long nanos() {
      return real.nanos();
    }

    @Override
    public long wallMicros() {
      Runnable once = owner.equals(Thread.currentThread()) ? action : null;
      if (once != null) {
        action = null;
        once.run();
        real.pause(2_000_000, "interrupted");
      }
      return real.wallMicros();
    }

    @Override
    public void sleepUntil(long deadlineNanos) throws InterruptedException {
      real.sleepUntil(deadlineNanos);
    }
  }

  @Test
  void aRowThatIsSealedDuringThePrepareIsStillLockedAfterARestart() throws InterruptedException {
    var disk = new SimFileStore();
    var clock = new HookedClock();
    try (var scheduler = new SystemScheduler()) {
      try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT)) {
        TableAccess tables = node.tables();
        insert(tables, SERIES, batch(row(1, "locked", 1)));
        Transaction holder = tables.begin(Isolation.READ_COMMITTED);
        assertThat(locksTheRow(tables, holder)).isTrue();
        var label = new PreparedTransaction("p", holder.number(), 0, 0, 0);
        var preparing = new Thread(() -> holder.prepare(label, 1));
        clock.action =
            () -> {
              preparing.start();
              while (preparing.isAlive() && preparing.getState() != Thread.State.WAITING) {
                clock.pause(1_000_000, "interrupted");
              }
              // It waits for its snapshot now.
              node.sealAll();
            };
        try (Transaction other = tables.begin(Isolation.READ_COMMITTED)) {
          long _ = other.id();
        }
        preparing.join();
        node.sealAll();
      }
      try (LocalNode node = TestTables.node(disk, scheduler, clock, NodeOptions.DEFAULT);
          Transaction other = node.tables().begin(Isolation.READ_COMMITTED)) {
        assertThat(node.tables().prepared().list()).hasSize(1);
        assertThat(locksTheRow(node.tables(), other)).isFalse();
      }
    }
  }

  private static boolean locksTheRow(TableAccess tables, Transaction transaction) {
    Snapshot snapshot = transaction.snapshot();
    List<Name> names = new ArrayList<>();
    TestTables.forEach(tables, SERIES, snapshot, (name, _) -> names.add(name));
    Name name = names.getFirst();
    long[] ids = {name.rowId()};
    return transaction
        .lock(SERIES, snapshot, name.chunkId(), ids, 1, RowLock.UPDATE, RowWait.SKIP_LOCKED)[0];
  }
}
