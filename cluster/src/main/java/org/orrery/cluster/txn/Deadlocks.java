package org.orrery.cluster.txn;

import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.cluster.txn.LockTable.Waiter;
import org.orrery.storage.api.lock.LockTag;

/** The error for a cycle of waits. */
final class Deadlocks {

  private Deadlocks() {}

  /** {@code 40P01} for a cycle of sessions: each waits for the next, and the last for the first. */
  static OrreryException error(List<Waiter> cycle) {
    var detail = new StringBuilder();
    for (int i = 0; i < cycle.size(); i++) {
      Waiter waiter = cycle.get(i);
      Waiter next = cycle.get((i + 1) % cycle.size());
      detail
          .append(i == 0 ? "" : "\n")
          .append("Process ")
          .append(waiter.session.waits().processId())
          .append(" waits for ")
          .append(wanted(waiter))
          .append("; blocked by process ")
          .append(next.session.waits().processId())
          .append('.');
    }
    return OrreryException.of(SqlState.DEADLOCK_DETECTED, "deadlock detected")
        .withDetail(detail.toString())
        .withHint("See server log for query details.");
  }

  /** What a session waits for, in PostgreSQL's words. */
  static String wanted(Waiter waiter) {
    return waiter.mode.shown() + " on " + describe(waiter.tag);
  }

  private static String describe(LockTag tag) {
    return switch (tag) {
      case LockTag.Relation(int database, int oid) ->
          "relation "
              + Integer.toUnsignedString(oid)
              + " of database "
              + Integer.toUnsignedString(database);
      case LockTag.Chunk(long chunkId) -> "chunk " + chunkId;
      case LockTag.Row(long chunkId, long name) ->
          "row " + Long.toUnsignedString(name) + " of chunk " + chunkId;
      case LockTag.Transaction(long id) -> "transaction " + id;
      case LockTag.Definition _ -> "a name or object of the catalog";
      case LockTag.Advisory(int database, int classId, int objectId, int form) ->
          "advisory lock ["
              + Integer.toUnsignedString(database)
              + ","
              + Integer.toUnsignedString(classId)
              + ","
              + Integer.toUnsignedString(objectId)
              + ","
              + form
              + "]";
    };
  }
}
