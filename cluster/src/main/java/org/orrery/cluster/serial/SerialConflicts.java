package org.orrery.cluster.serial;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.cluster.tso.TimestampOracle;
import org.orrery.cluster.tso.TimestampOracle.Commit;
import org.orrery.storage.api.CatalogStore;
import org.orrery.storage.api.Transaction.Isolation;

/**
 * Lets serializable transactions commit only if they could have run one after the other. Each reads
 * from a snapshot, as with snapshot isolation; what that allows too much is found when they commit.
 *
 * <p>A transaction <em>overlooks</em> another when it has read rows as they were before the other
 * wrote them: it comes first in a serial order, although both ran at once. Whenever there is no
 * serial order, there are a reader, a pivot and a writer such that the reader overlooks the pivot,
 * the pivot overlooks the writer, and the writer was the first of the three to commit; reader and
 * writer may be the same. A reader that has written nothing does harm only if it saw the writer's
 * commit. A transaction that would complete such a triple fails at its commit. The pivot fails if
 * possible, so that a retry does not meet the same conflict; otherwise the reader fails.
 *
 * <p>Everything is decided when a transaction commits, under one lock, in which it also gets its
 * timestamp. Transactions at other levels never come here. Thread-safe.
 *
 * @see <a href="https://doi.org/10.1145/1376616.1376690">Cahill, Röhm, Fekete: Serializable
 *     Isolation for Snapshot Databases, 2008</a>
 * @see <a href="https://doi.org/10.14778/2367502.2367523">Ports, Grittner: Serializable Snapshot
 *     Isolation in PostgreSQL, 2012</a>
 */
public final class SerialConflicts {

  /** Tables with a lesser OID are the server's own. */
  static final int OID_FIRST = CatalogStore.OID_FIRST;

  /** Committed transactions that are told apart; of more, the oldest count as one. */
  static final int ENDED_MAX = 4096;

  /** Boxes of rows that committed transactions have noted together. */
  static final int NOTES_MAX = 1 << 18;

  static final String PIVOT_WRITES = "Canceled on identification as a pivot, during write.";

  private static final String PIVOT_COMMITS =
      "Canceled on identification as a pivot, during commit attempt.";
  private static final String WRITER =
      "Canceled on commit attempt with conflict in from prepared pivot.";
  private static final String READER = "Canceled on conflict out to old pivot.";

  private final TimestampOracle oracle;
  private final int endedMax;
  private final ReentrantLock lock = new ReentrantLock();

  /** Transactions with a snapshot, except the safe ones. */
  @GuardedBy("lock")
  private final Set<SerialTransaction> open = new LinkedHashSet<>();

  /** Open transactions whose snapshots others may join. */
  @GuardedBy("lock")
  private final Set<SerialTransaction> sharing = new LinkedHashSet<>();

  /** Open transactions that are prepared, so that others fail in their place. */
  @GuardedBy("lock")
  private final Set<SerialTransaction> prepared = new LinkedHashSet<>();

  /** Committed transactions that an open one has not seen, by timestamp. */
  @GuardedBy("lock")
  private final Deque<Ended> ended = new ArrayDeque<>();

  @GuardedBy("lock")
  private int noteCount;

  /** Timestamp of the last commit with writes. */
  private volatile long lastWriter;

  /** Timestamp of the last commit of a transaction that has overlooked another. */
  private volatile long lastPivot;

  /** Without transactions. */
  public SerialConflicts(TimestampOracle oracle) {
    this(oracle, ENDED_MAX);
  }

  /** Tracks conflicts with another limit instead of {@link #ENDED_MAX}. */
  SerialConflicts(TimestampOracle oracle, int endedMax) {
    this.oracle = oracle;
    this.endedMax = endedMax;
  }

  /** How many committed transactions are told apart now. */
  int endedCount() {
    lock.lock();
    try {
      return ended.size();
    } finally {
      lock.unlock();
    }
  }

  /** A new transaction, which is to be ended; null for a level that is not serializable. */
  public @Nullable SerialTransaction begin(Isolation isolation) {
    return switch (isolation) {
      case READ_COMMITTED, REPEATABLE_READ -> null;
      case SERIALIZABLE -> new SerialTransaction(this, false, false);
      case SERIALIZABLE_READ_ONLY -> new SerialTransaction(this, true, false);
      case SERIALIZABLE_DEFERRABLE -> new SerialTransaction(this, true, true);
    };
  }

  static OrreryException error(String reason) {
    return OrreryException.of(
            SqlState.SERIALIZATION_FAILURE,
            "could not serialize access due to read/write dependencies among transactions")
        .withDetail("Reason code: " + reason)
        .withHint("The transaction might succeed if retried.");
  }

  // ---------------------------------------------------------------- snapshots

  /** Opens a snapshot in the oracle for a transaction that has read nothing yet. */
  void open(SerialTransaction transaction) {
    lock.lock();
    try {
      opened(transaction, oracle.openSnapshot());
    } finally {
      lock.unlock();
    }
  }

  /** Closes it in the oracle, to be opened anew. */
  void closeSnapshot(SerialTransaction transaction) {
    oracle.closeSnapshot(transaction.readTimestamp());
  }

  @GuardedBy("lock")
  private void opened(SerialTransaction transaction, long timestamp) {
    Set<SerialTransaction> writers = new LinkedHashSet<>();
    long danger = 0;
    if (transaction.isReadOnly()) {
      for (SerialTransaction each : open) {
        if (!each.isReadOnly()) {
          writers.add(each);
        }
      }
      for (Ended each : ended) {
        boolean isUnseen = each.last() > timestamp && each.hasWritten();
        danger = isUnseen && each.firstOverwriter() <= timestamp ? each.id() : danger;
      }
    }
    transaction.opened(timestamp, writers, danger);
    if (transaction.isSafe()) {
      open.remove(transaction);
    } else {
      open.add(transaction);
    }
  }

  /** The number of a transaction that a read-only one has to wait for; 0 for none. */
  long writerOf(SerialTransaction transaction) {
    lock.lock();
    try {
      return transaction.writer();
    } finally {
      lock.unlock();
    }
  }

  /** Lets others join a transaction's snapshot until it ends. */
  void share(SerialTransaction transaction) {
    lock.lock();
    try {
      sharing.add(transaction);
    } finally {
      lock.unlock();
    }
  }

  /** See {@link SerialTransaction#join}. */
  boolean join(SerialTransaction transaction, long timestamp) {
    lock.lock();
    try {
      SerialTransaction source = null;
      for (SerialTransaction each : sharing) {
        source = each.readTimestamp() == timestamp ? each : source;
      }
      if (!oracle.joinSnapshot(timestamp)) {
        return false;
      }
      if (source == null || (source.isReadOnly() && !transaction.isReadOnly())) {
        oracle.closeSnapshot(timestamp);
        throw OrreryException.notSupported(
            source == null
                ? "a serializable transaction cannot import a snapshot from a non-serializable"
                    + " transaction"
                : "a non-read-only serializable transaction cannot import a snapshot from a"
                    + " read-only transaction");
      }
      if (source.isSafe()) {
        transaction.opened(timestamp, Set.of(), 0);
      } else {
        opened(transaction, timestamp);
        open.forEach(each -> each.joined(transaction));
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  // ---------------------------------------------------------------- ending

  /** Lets a transaction commit and takes its timestamp, or throws {@code 40001}. */
  Commit commit(SerialTransaction transaction) {
    lock.lock();
    try {
      long firstOverwriter = requireSerial(transaction);
      Commit commit = oracle.beginCommit();
      committed(transaction, commit.timestamp(), firstOverwriter);
      return commit;
    } finally {
      lock.unlock();
    }
  }

  /** Lets a transaction be prepared, or throws {@code 40001}. */
  void prepare(SerialTransaction transaction) {
    lock.lock();
    try {
      long _ = requireSerial(transaction);
      boolean isPivot = !overlooking(transaction).isEmpty() && !overlooked(transaction).isEmpty();
      boolean isReader = false;
      for (SerialTransaction each : overlooked(transaction)) {
        isReader |= !overlooked(each).isEmpty();
      }
      if (isPivot || isReader) {
        // The one that is overlooked may be the first to commit.
        throw error(isPivot ? PIVOT_COMMITS : READER);
      }
      if (open.contains(transaction)) {
        prepared.add(transaction);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Commits a prepared transaction; others have seen to it that it may. */
  Commit commitPrepared(SerialTransaction transaction) {
    lock.lock();
    try {
      Commit commit = oracle.beginCommit();
      if (prepared.remove(transaction)) {
        long firstOverwriter = firstOverwriter(transaction, unseenBy(transaction));
        committed(transaction, commit.timestamp(), firstOverwriter);
      }
      return commit;
    } finally {
      lock.unlock();
    }
  }

  /**
   * A transaction that was prepared before the node's restart, open and prepared again.
   *
   * @param id by which others wait for its end
   */
  public SerialTransaction recover(long id, SerialNotes notes) {
    var transaction = new SerialTransaction(this, false, false);
    transaction.recover(id, notes);
    lock.lock();
    try {
      opened(transaction, oracle.visibleTimestamp());
      prepared.add(transaction);
    } finally {
      lock.unlock();
    }
    return transaction;
  }

  /** Commits a transaction that has written nothing. */
  void commitReads(SerialTransaction transaction) {
    if (transaction.isSafe()) {
      return;
    }
    lock.lock();
    try {
      if (open.contains(transaction)) {
        long firstOverwriter = requireSerial(transaction);
        committed(transaction, oracle.next(), firstOverwriter);
      }
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void committed(SerialTransaction transaction, long timestamp, long firstOverwriter) {
    var end = new Ended(transaction, timestamp, firstOverwriter);
    transaction.setEnded(end);
    ended.addLast(end);
    noteCount += end.noteCount();
    if (end.hasWritten()) {
      lastWriter = timestamp;
      lastPivot = firstOverwriter == Ended.NEVER ? lastPivot : timestamp;
    }
    close(transaction, end.hasWritten() ? firstOverwriter : Ended.NEVER);
    while (ended.size() > endedMax || (noteCount > NOTES_MAX && ended.size() > 1)) {
      joinOldest();
    }
  }

  @GuardedBy("lock")
  private void joinOldest() {
    Ended oldest = ended.removeFirst();
    Ended next = ended.removeFirst();
    noteCount -= oldest.noteCount() + next.noteCount();
    oldest.join(next);
    noteCount += oldest.noteCount();
    ended.addFirst(oldest);
  }

  /** Ends a transaction; one that could not commit after all has done nothing. */
  void end(SerialTransaction transaction, boolean isCommitted) {
    lock.lock();
    try {
      sharing.remove(transaction);
      prepared.remove(transaction);
      Ended end = transaction.ended();
      if (end == null) {
        close(transaction, Ended.NEVER);
      } else if (!isCommitted && ended.remove(end)) {
        noteCount -= end.noteCount();
      }
      forgetSeen();
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void close(SerialTransaction transaction, long firstOverwriter) {
    if (open.remove(transaction) && !transaction.isReadOnly()) {
      for (Iterator<SerialTransaction> each = open.iterator(); each.hasNext(); ) {
        SerialTransaction other = each.next();
        other.writerEnded(transaction, firstOverwriter);
        if (other.isSafe()) {
          each.remove();
        }
      }
    }
  }

  /** Forgets committed transactions that every snapshot sees, now and from now on. */
  @GuardedBy("lock")
  private void forgetSeen() {
    long oldest = oracle.visibleTimestamp();
    for (SerialTransaction each : open) {
      oldest = Math.min(oldest, each.readTimestamp());
    }
    while (!ended.isEmpty() && ended.getFirst().last() <= oldest) {
      noteCount -= ended.removeFirst().noteCount();
    }
  }

  // ---------------------------------------------------------------- the rules

  /**
   * The committed transactions that one has not seen, the oldest first. There are few, also while
   * an old transaction keeps many.
   */
  @GuardedBy("lock")
  private Collection<Ended> unseenBy(SerialTransaction transaction) {
    var unseen = new ArrayDeque<Ended>();
    Iterator<Ended> newestFirst = ended.descendingIterator();
    while (newestFirst.hasNext()) {
      Ended each = newestFirst.next();
      if (each.last() <= transaction.readTimestamp()) {
        break;
      }
      unseen.addFirst(each);
    }
    return unseen;
  }

  /** Whether a transaction could not commit now. */
  boolean isDoomed(SerialTransaction transaction) {
    lock.lock();
    try {
      Collection<Ended> unseen = unseenBy(transaction);
      return isBehindPivot(transaction, unseen)
          || isPivot(transaction, unseen, firstOverwriter(transaction, unseen));
    } finally {
      lock.unlock();
    }
  }

  /** Throws when a transaction has read so that it can never commit. Cheap unless it is close. */
  void checkReader(SerialTransaction transaction) {
    if (lastPivot > transaction.readTimestamp()) {
      lock.lock();
      try {
        if (isBehindPivot(transaction, unseenBy(transaction))) {
          throw error(READER);
        }
      } finally {
        lock.unlock();
      }
    }
  }

  /** Throws when a transaction has written so that it can never commit. */
  void checkWriter(SerialTransaction transaction) {
    if (lastWriter > transaction.readTimestamp() && isDoomed(transaction)) {
      throw error(PIVOT_WRITES);
    }
  }

  /** Throws unless a transaction may commit; returns the first commit that it overlooks. */
  @GuardedBy("lock")
  private long requireSerial(SerialTransaction transaction) {
    Collection<Ended> unseen = unseenBy(transaction);
    long firstOverwriter = firstOverwriter(transaction, unseen);
    if (firstOverwriter != Ended.NEVER) {
      if (isPivot(transaction, unseen, firstOverwriter)) {
        throw error(PIVOT_COMMITS);
      }
      if (isBehindPivot(transaction, unseen)) {
        throw error(READER);
      }
    }
    for (SerialTransaction each : prepared) {
      if (isPivotBefore(each, transaction)) {
        throw error(READER);
      }
    }
    for (SerialTransaction each : overlooking(transaction)) {
      if (!overlooking(each).isEmpty()) {
        throw error(WRITER);
      }
    }
    return firstOverwriter;
  }

  /** The prepared transactions that overlook one which has not committed. */
  @GuardedBy("lock")
  private List<SerialTransaction> overlooking(SerialTransaction writer) {
    return prepared.stream()
        .filter(each -> !each.equals(writer) && each.hasRead(writer.writes()))
        .toList();
  }

  /** The prepared transactions that one overlooks. */
  @GuardedBy("lock")
  private List<SerialTransaction> overlooked(SerialTransaction reader) {
    return prepared.stream()
        .filter(each -> !each.equals(reader) && reader.hasRead(each.writes()))
        .toList();
  }

  /**
   * Whether a prepared transaction, which cannot fail any more, would be a pivot if a reader
   * committed: the reader overlooks it, and it overlooks the reader, or one that has committed.
   */
  @GuardedBy("lock")
  private boolean isPivotBefore(SerialTransaction pivot, SerialTransaction reader) {
    if (pivot.equals(reader) || !reader.hasRead(pivot.writes())) {
      return false;
    }
    long writerMax = reader.writes().isEmpty() ? reader.readTimestamp() : Ended.NEVER - 1;
    return pivot.hasRead(reader.writes()) || firstOverwriter(pivot, unseenBy(pivot)) <= writerMax;
  }

  /** The first commit among the transactions that one overlooks; NEVER when there is none. */
  private static long firstOverwriter(SerialTransaction transaction, Collection<Ended> unseen) {
    if (transaction.mayHaveOverlooked()) {
      return Ended.LONG_AGO;
    }
    for (Ended each : unseen) {
      if (isOverlooked(each, transaction)) {
        return each.first();
      }
    }
    return Ended.NEVER;
  }

  private static boolean isOverlooked(Ended writer, SerialTransaction reader) {
    return writer.hasWritten() && reader.hasRead(writer.writes());
  }

  /** Whether a transaction is a reader that overlooks a committed pivot. */
  private static boolean isBehindPivot(SerialTransaction transaction, Collection<Ended> unseen) {
    long writerMax = transaction.writes().isEmpty() ? transaction.readTimestamp() : Ended.NEVER - 1;
    for (Ended each : unseen) {
      if (each.firstOverwriter() <= writerMax && isOverlooked(each, transaction)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a transaction is a pivot.
   *
   * @param writer the first commit that it overlooks
   */
  @GuardedBy("lock")
  private boolean isPivot(SerialTransaction transaction, Collection<Ended> unseen, long writer) {
    RowNotes writes = transaction.writes();
    if (writer == Ended.NEVER || writes.isEmpty()) {
      return false;
    }
    for (Ended each : unseen) {
      if (each.last() >= writer
          && (each.hasWritten() || writer <= each.readTimestamp())
          && each.reads().meets(writes)) {
        return true;
      }
    }
    for (SerialTransaction each : open) {
      if (!each.equals(transaction)
          && (!each.isReadOnly() || writer <= each.readTimestamp())
          && each.hasRead(writes)) {
        return true;
      }
    }
    return false;
  }

  /** Rows of dropped tables are in others from now on, as after ALTER TABLE has rewritten them. */
  public void moved(Collection<Long> from, Collection<Long> to) {
    if (from.isEmpty() || to.isEmpty()) {
      return;
    }
    lock.lock();
    try {
      for (Ended each : ended) {
        noteCount -= each.noteCount();
        each.reads().move(from, to);
        // An older snapshot reads the rows from before these writes under the new storage's id.
        each.writes().move(from, to);
        noteCount += each.noteCount();
      }
      open.forEach(each -> each.move(from, to));
    } finally {
      lock.unlock();
    }
  }
}
