package org.orrery.sql.reference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.reference.AnnouncedRows.Announcement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.lock.SessionLocks;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/**
 * Makes a writer wait for the open transactions whose rows may be in its way. It locks the values
 * in which others would have to be equal, and compares its rows with those that others have {@link
 * AnnouncedRows announced}. Then it announces its own rows and lets the values go. A writer that
 * cannot announce its rows keeps the values locked until its end. Thread: the session's.
 */
final class ExclusionLocks {
  /** Values that a check locks one by one; beyond that, others may write none at all. */
  private static final int LOCKED_MAX = 1024;

  /** Every writer compares its rows with these, so a transaction announces no more. */
  private static final int ANNOUNCED_ROWS_MAX = 1024;

  private static final int ANNOUNCED_BYTES_MAX = 1 << 20;

  /** Tell these locks from applications' advisory locks. Prepared transactions store them. */
  private static final int KEY_LOCK_FORM = 5;

  private static final int ALL_LOCK_FORM = 6;
  private static final int ANNOUNCEMENT_LOCK_FORM = 7;

  /** What one transaction has announced and not rolled back. */
  private static final class Own {
    final Transaction transaction;
    final Set<Announcement> announcements = new HashSet<>();
    int rowCount;
    long bytes;

    /** Whether it has locked the values of all announced rows, and announces no more. */
    boolean isLocking;

    Own(Transaction transaction) {
      this.transaction = transaction;
    }

    void count(RowStore rows, int sign) {
      rowCount += sign * rows.rowCount();
      bytes += sign * rows.valueBytes();
    }
  }

  private final SessionAccess session;
  private final ReferencingRows statements;
  private final AnnouncedRows announced;
  private @Nullable Own latest;

  ExclusionLocks(SessionAccess session, ReferencingRows statements, AnnouncedRows announced) {
    this.session = session;
    this.statements = statements;
    this.announced = announced;
  }

  /**
   * Asks whether a stored row is in the way of some rows, once no other transaction can add one.
   *
   * @param written values of the constraint's columns
   */
  boolean isRefused(ComparedRows constraint, RowStore written, BooleanSupplier search) {
    NavigableSet<Integer> hashes = hashes(constraint, written);
    if (hashes.isEmpty()) {
      return search.getAsBoolean();
    } else if (!mayAnnounce(constraint, written)) {
      lockAlone(constraint, written, hashes);
      return search.getAsBoolean();
    } else if (!areAnyCovered(constraint, written)) {
      return false;
    }
    SessionLocks locks = session.locks();
    Announcement announcement = draft(constraint, written);
    boolean isKept = false;
    try {
      int mark = locks.mark();
      lockAlone(constraint, written, hashes);
      announced.add(announcement);
      locks.releaseTo(mark);
      if (!search.getAsBoolean()) {
        keep(announcement);
        isKept = true;
      }
      return !isKept;
    } finally {
      if (!isKept) {
        announced.withdraw(announcement);
      }
      locks.release(announcement.lock(), LockMode.EXCLUSIVE);
    }
  }

  /** Locks the values of the transaction's announced rows: only locks outlast a restart. */
  void lockAnnounced() {
    Own own = own();
    if (own.isLocking) {
      return;
    }
    Map<LockTag.Advisory, NavigableSet<Integer>> byConstraint =
        new TreeMap<>(Comparator.comparingInt(LockTag.Advisory::classId));
    for (Announcement each : own.announcements) {
      NavigableSet<Integer> hashes =
          byConstraint.computeIfAbsent(each.constraint(), _ -> new TreeSet<>());
      Arrays.stream(each.hashes()).forEach(hashes::add);
    }
    byConstraint.forEach(this::lock);
    own.isLocking = true;
    own.transaction.onRollback(() -> own.isLocking = false);
  }

  private Own own() {
    Transaction transaction = session.transaction();
    if (latest == null || !latest.transaction.equals(transaction)) {
      var own = new Own(transaction);
      transaction.onCommit(
          _ -> {
            own.announcements.forEach(announced::withdraw);
            own.announcements.clear();
          });
      latest = own;
    }
    return latest;
  }

  /** The hashes of the rows that can conflict; one more than are locked if there are too many. */
  private static NavigableSet<Integer> hashes(ComparedRows constraint, RowStore written) {
    NavigableSet<Integer> hashes = new TreeSet<>();
    for (int row = 0; row < written.rowCount() && hashes.size() <= LOCKED_MAX; row++) {
      if (constraint.mayConflict(written, row)) {
        hashes.add(constraint.hash(written, row));
      }
    }
    return hashes;
  }

  /**
   * Two large writers of the same values would deadlock if each locked only some of them, so the
   * first that stops announcing locks all that it has written.
   */
  private boolean mayAnnounce(ComparedRows constraint, RowStore written) {
    if (!constraint.isAnnounced) {
      return false;
    }
    Own own = own();
    if (own.rowCount + written.rowCount() > ANNOUNCED_ROWS_MAX
        || own.bytes + written.valueBytes() > ANNOUNCED_BYTES_MAX) {
      lockAnnounced();
    }
    return !own.isLocking;
  }

  /**
   * Whether the constraint's condition holds for any of the rows. If it fails for one, their writer
   * gets the error, and nobody else.
   */
  private boolean areAnyCovered(ComparedRows constraint, RowStore written) {
    if (constraint.index.predicateSql() == null) {
      return true;
    }
    var given = new GivenRows(constraint);
    return first(
            "SELECT pg_catalog.count(*) FROM " + given.add(KeySet.all(written)) + " AS a", given)
        > 0;
  }

  /** An announcement whose lock the session holds. */
  private Announcement draft(ComparedRows constraint, RowStore written) {
    var rows = new RowStore(written.types());
    int[] hashes = new int[written.rowCount()];
    for (int row = 0; row < written.rowCount(); row++) {
      if (constraint.mayConflict(written, row)) {
        hashes[rows.appendRow(written.pageOf(row), RowStore.positionOf(row))] =
            constraint.hash(written, row);
      }
    }
    LockTag.Advisory all = allValues(constraint);
    LockTag lock;
    do {
      // A transaction that was prepared before the start may hold a number.
      lock = part(all, announced.nextNumber(), ANNOUNCEMENT_LOCK_FORM);
    } while (!session.locks().acquire(lock, LockMode.EXCLUSIVE, Scope.SESSION, false));
    return new Announcement(all, lock, rows, Arrays.copyOf(hashes, rows.rowCount()));
  }

  /** Lets an announcement last as long as the rows that the transaction has written until now. */
  private void keep(Announcement announcement) {
    Own own = own();
    session.locks().acquire(announcement.lock(), LockMode.EXCLUSIVE, Scope.TRANSACTION, true);
    own.announcements.add(announcement);
    own.count(announcement.rows(), 1);
    own.transaction.onRollback(
        () -> {
          announced.withdraw(announcement);
          own.announcements.remove(announcement);
          own.count(announcement.rows(), -1);
        });
  }

  /**
   * Locks values at a moment when no announced row is in the way. It does not wait for such a row
   * with the locks, since that row's writer may need them to go on.
   */
  private void lockAlone(ComparedRows constraint, RowStore written, NavigableSet<Integer> hashes) {
    SessionLocks locks = session.locks();
    while (true) {
      int mark = locks.mark();
      lock(allValues(constraint), hashes);
      Announcement obstacle = obstacle(constraint, written, hashes);
      if (obstacle == null) {
        return;
      }
      locks.releaseTo(mark);
      locks.acquire(obstacle.lock(), LockMode.SHARE, Scope.TRANSACTION, true);
      locks.releaseTo(mark);
      announced.withdraw(obstacle);
    }
  }

  private void lock(LockTag.Advisory all, NavigableSet<Integer> hashes) {
    SessionLocks locks = session.locks();
    if (hashes.size() > LOCKED_MAX) {
      locks.acquire(all, LockMode.EXCLUSIVE, Scope.TRANSACTION, true);
      return;
    }
    locks.acquire(all, LockMode.ROW_EXCLUSIVE, Scope.TRANSACTION, true);
    for (int hash : hashes) {
      locks.acquire(part(all, hash, KEY_LOCK_FORM), LockMode.EXCLUSIVE, Scope.TRANSACTION, true);
    }
  }

  private static LockTag.Advisory allValues(ComparedRows constraint) {
    int database = constraint.catalog.database().oid();
    return new LockTag.Advisory(database, constraint.index.oid(), 0, ALL_LOCK_FORM);
  }

  private static LockTag part(LockTag.Advisory all, int number, int form) {
    return new LockTag.Advisory(all.database(), all.classId(), number, form);
  }

  /** Another transaction's announcement with a row in the way; null for none. */
  private @Nullable Announcement obstacle(
      ComparedRows constraint, RowStore written, Set<Integer> hashes) {
    Set<Announcement> mine = own().announcements;
    var rows = new RowStore(written.types());
    var sources = new ArrayList<Announcement>();
    for (Announcement each : announced.of(allValues(constraint))) {
      for (int row = 0; row < each.hashes().length; row++) {
        boolean isNear = hashes.size() > LOCKED_MAX || hashes.contains(each.hashes()[row]);
        if (isNear && !mine.contains(each)) {
          if (!each.rows().types().equals(written.types())) {
            // One of the two has altered a type.
            return each;
          }
          int _ = rows.appendRow(each.rows().pageOf(row), RowStore.positionOf(row));
          sources.add(each);
        }
      }
    }
    int met = sources.isEmpty() ? -1 : firstMet(constraint, written, rows);
    return met < 0 ? null : sources.get(met);
  }

  /** The number of one of the other rows that a written row meets; -1 for none. */
  private int firstMet(ComparedRows constraint, RowStore written, RowStore others) {
    for (KeySet part : KeySet.all(written).cut(KeyPieces.pairsCountMax(written))) {
      var given = new GivenRows(constraint);
      String from = given.add(part) + " AS a, " + given.add(KeySet.all(others)) + " AS b";
      long met =
          first(
              "SELECT b.id FROM " + from + " WHERE " + constraint.comparisons() + " LIMIT 1",
              given);
      if (met >= 0) {
        return (int) met;
      }
    }
    return -1;
  }

  /** The number that a query of at most one row gives; -1 without a row. */
  private long first(String sql, GivenRows given) {
    long[] first = {-1};
    statements.run(
        sql,
        given.types,
        given.values,
        session.transaction()::newest,
        batch -> {
          if (batch.size() > 0) {
            first[0] = ((LongVector) batch.column(0)).getLong(batch.position(0));
          }
        });
    return first[0];
  }
}
