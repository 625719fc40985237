package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.TestTables.SERIES;
import static org.orrery.cluster.TestTables.insert;
import static org.orrery.cluster.TestTables.range;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.RowWait;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.Transaction.Isolation;

/** Locks stay with their rows when some of these get other ids. */
class MovedLocksTest {

  @Test
  void locksFollowSealedRowsAndStayWithTheOthers() {
    try (var scheduler = new SystemScheduler();
        LocalNode node =
            TestTables.node(new SimFileStore(), scheduler, new SystemClock(), NodeOptions.DEFAULT);
        Transaction holder = node.tables().begin(Isolation.READ_COMMITTED)) {
      TableAccess tables = node.tables();
      insert(tables, SERIES, range(0, 150, "sealed"));
      node.sealAll();
      insert(tables, SERIES, range(150, 300, "hot"));
      assertThat(lock(tables, holder, time -> time % 3 == 0)).hasSize(100);
      int savepoint = holder.savepoint();
      assertThat(lock(tables, holder, time -> time % 3 == 1)).hasSize(100);

      node.sealAll();
      assertThat(free(tables)).hasSize(100).allMatch(time -> time % 3 == 2);

      insert(tables, SERIES, range(300, 330, "later"));
      assertThat(lock(tables, holder, time -> time >= 300)).hasSize(30);
      node.sealAll();
      holder.rollbackTo(savepoint);
      assertThat(free(tables)).hasSize(230).allMatch(time -> time % 3 != 0 || time >= 300);
    }
  }

  private static List<Long> free(TableAccess tables) {
    try (Transaction other = tables.begin(Isolation.READ_COMMITTED)) {
      return lock(tables, other, _ -> true);
    }
  }

  /** Tries to lock the rows of some times; returns the times of those that it got. */
  private static List<Long> lock(TableAccess tables, Transaction transaction, LongPredicate times) {
    Snapshot snapshot = transaction.snapshot();
    List<Long> locked = new ArrayList<>();
    TestTables.forEach(
        tables,
        SERIES,
        snapshot,
        (name, row) -> {
          long[] ids = {name.rowId()};
          if (times.test(row.time())
              && transaction
                  .lock(
                      SERIES,
                      snapshot,
                      name.chunkId(),
                      ids,
                      1,
                      RowLock.UPDATE,
                      RowWait.SKIP_LOCKED)[0]) {
            locked.add(row.time());
          }
        });
    return locked;
  }
}
