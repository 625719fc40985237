package org.orrery.sql.table;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.orrery.data.Batch;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.RowChanges;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.schema.TableSchema;

/**
 * What other transactions write to a plain table while a command goes through its rows. The command
 * catches up in rounds, and keeps writers out only for the last one. It must hold a lock that
 * excludes other definitions. One use, on the session's thread.
 */
public final class ConcurrentWrites {
  /** A round of so few rows is short, and so will the next one be. */
  private static final int LAST_ROWS_MAX = 4096;

  /** Writers that are faster than the command have to wait after so many rounds. */
  private static final int ROUNDS_MAX = 16;

  private final SessionAccess session;
  private final TableEntry table;
  private final TableSchema schema;
  private final Snapshot first;
  private long seenTimestamp;

  /** Begins to follow a table from now on. */
  public ConcurrentWrites(SessionAccess session, TableEntry table) {
    this.session = session;
    this.table = table;
    this.schema = session.catalog().storageSchema(table);
    this.first = session.transaction().newest();
    this.seenTimestamp = first.readTimestamp();
  }

  /** The rows before the first round's changes. */
  Snapshot first() {
    return first;
  }

  /**
   * Gives a command all changes, and ends with the table locked.
   *
   * @param awaited sessions that hold the table against this mode are waited for before each round,
   *     so that the lock is mostly granted at once
   */
  public void catchUp(LockMode awaited, LockMode mode, Consumer<RowChanges> command) {
    long rowCount = Long.MAX_VALUE;
    for (int round = 0; round < ROUNDS_MAX && rowCount > LAST_ROWS_MAX; round++) {
      session.awaitHolders(table, awaited);
      rowCount = round(command);
    }
    session.lock(table, mode);
    long _ = round(command);
  }

  private long round(Consumer<RowChanges> command) {
    long now = session.transaction().newest().readTimestamp();
    RowChanges changes = session.transaction().changes(table.storageId(), seenTimestamp, now);
    seenTimestamp = now;
    command.accept(changes);
    return changes.count();
  }

  /** Reads some columns, by their numbers, of added or gone rows. */
  public void read(long chunkId, long[] rowIds, List<Integer> numbers, Consumer<Batch> output) {
    int[] columns = numbers.stream().mapToInt(schema::indexOf).toArray();
    for (int from = 0; from < rowIds.length; from += Batch.ROWS_MAX) {
      session.locks().checkCancelled();
      long[] ids = Arrays.copyOfRange(rowIds, from, Math.min(rowIds.length, from + Batch.ROWS_MAX));
      output.accept(session.transaction().read(schema, chunkId, columns, ids, ids.length));
    }
  }
}
