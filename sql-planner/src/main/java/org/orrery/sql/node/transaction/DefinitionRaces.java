package org.orrery.sql.node.transaction;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.DefinitionLocks;
import org.orrery.sql.catalog.UniqueName;
import org.orrery.sql.session.RerunPoint;
import org.orrery.storage.api.CatalogObject;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.lock.HeldLock;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.lock.SessionLocks;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/**
 * Lets a session's changes of the catalog take turns with other transactions' changes of the same
 * entries and names. Thread: the session's.
 */
@SuppressWarnings("ReferenceEquality") // Versions of the catalog are told apart by identity.
public final class DefinitionRaces {

  /** The cause of the error for a change that another transaction's commit has outdated. */
  private static final class Overtaken extends RuntimeException {
    Overtaken() {
      super(null, null, false, false);
    }
  }

  private final SessionTransaction transaction;
  private final SessionLocks locks;
  private final CommittedCatalog committed;
  private final TransactionCatalog catalog;

  /**
   * The entries that the running command has written, each with the catalog before its first write;
   * null outside commands.
   */
  private @Nullable Map<CatalogObject.Key, CatalogValue> written;

  DefinitionRaces(
      SessionTransaction transaction,
      SessionLocks locks,
      CommittedCatalog committed,
      TransactionCatalog catalog) {
    this.transaction = transaction;
    this.locks = locks;
    this.committed = committed;
    this.catalog = catalog;
  }

  /**
   * Runs a definition on a catalog that moves only at its locks, as {@link #run} does.
   *
   * @param mayRepeat whether it is undone and runs again if another transaction has outdated one of
   *     its changes; it keeps its locks, and so gets further each time
   */
  public String define(Supplier<String> command, boolean mayRepeat) {
    boolean wasHeld = committed.hold(true);
    try {
      return mayRepeat ? repeatIfOvertaken(command) : run(command);
    } finally {
      committed.hold(wasHeld);
    }
  }

  /** Runs a command, and then keeps what its objects need from being dropped. */
  public String run(Supplier<String> command) {
    Map<CatalogObject.Key, CatalogValue> outer = written;
    Map<CatalogObject.Key, CatalogValue> keys = new LinkedHashMap<>();
    written = keys;
    try {
      String tag = command.get();
      // A command inside another one may see a catalog that is halfway through a change.
      if (outer == null || outer.isEmpty()) {
        lockNeeded(keys);
      } else {
        keys.forEach(outer::putIfAbsent);
      }
      return tag;
    } finally {
      written = outer;
    }
  }

  /** The running command has ended a transaction, whose entries need no locks any more. */
  public void forgetWritten() {
    if (written != null) {
      written.clear();
    }
  }

  private String repeatIfOvertaken(Supplier<String> command) {
    Transaction storage = transaction.storage();
    RerunPoint point = transaction.rerunPoint();
    int savepoint = storage.savepoint();
    try {
      while (true) {
        CatalogValue seen = committed.get();
        try {
          return run(command);
        } catch (OrreryException e) {
          // A command that has committed on its way is in another transaction.
          if (!(e.getCause() instanceof Overtaken)
              || committed.newest() == seen
              || transaction.storage() != storage) {
            throw e;
          }
        }
        storage.rollbackTo(savepoint);
        point.forget(true);
      }
    } finally {
      storage.release(savepoint);
    }
  }

  private void lockNeeded(Map<CatalogObject.Key, CatalogValue> keys) {
    if (keys.isEmpty()) {
      return;
    }
    CatalogValue current = catalog.current();
    Set<CatalogObject.Key> needed = new LinkedHashSet<>();
    keys.forEach(
        (key, before) -> {
          CatalogEntry entry = current.entry(key);
          if (entry != null) {
            needed.addAll(DefinitionLocks.neededBy(current, entry, before.entry(key)));
          }
        });
    for (CatalogObject.Key key : needed) {
      LockTag tag = DefinitionLocks.tag(current, key);
      locks.acquire(tag, LockMode.ACCESS_SHARE, Scope.TRANSACTION, true);
      if (catalog.current().entry(key) == null) {
        throw concurrentUpdate();
      }
    }
  }

  private static OrreryException concurrentUpdate() {
    return OrreryException.of(
            SqlState.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update")
        .causedBy(new Overtaken());
  }

  /** Takes the locks of a change; refuses it if another transaction was faster. */
  void admit(CatalogChange change) {
    CatalogValue seen = committed.get();
    CatalogValue before = catalog.current();
    boolean hasWaitedToRemove = false;
    for (HeldLock lock : change.locks()) {
      if (!locks.acquire(lock.tag(), lock.mode(), Scope.TRANSACTION, false)) {
        locks.acquire(lock.tag(), lock.mode(), Scope.TRANSACTION, true);
        hasWaitedToRemove |= lock.mode() == LockMode.ACCESS_EXCLUSIVE;
      }
    }
    CatalogValue newest = committed.newest();
    CatalogValue own = catalog.current();
    // Another transaction may have made something that needs what is removed.
    if (change.isOutdatedIn(newest, own)
        || (newest != seen && (hasWaitedToRemove || change.removesWhatIsNeededAnew(before, own)))) {
      throw concurrentUpdate();
    }
    for (UniqueName name : own != change.base() ? change.newNames() : List.<UniqueName>of()) {
      if (name.isTaken(own) && !name.isTaken(change.base())) {
        throw OrreryException.of(
                SqlState.DUPLICATE_OBJECT, "object \"%s\" already exists", name.name())
            .causedBy(new Overtaken());
      }
    }
    if (written != null) {
      for (CatalogObject.Key key : change.writtenKeys()) {
        written.putIfAbsent(key, own);
      }
    }
  }
}
