package org.orrery.sql.node.transaction;

import java.util.LinkedHashSet;
import java.util.List;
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
import org.orrery.storage.api.CatalogObject;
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

  private final SessionLocks locks;
  private final Supplier<CatalogValue> committed;
  private final Supplier<CatalogValue> own;
  private long admittedCount;

  /** The entries that the running command has written; null outside commands. */
  private @Nullable Set<CatalogObject.Key> written;

  /**
   * The races of one session.
   *
   * @param committed the newest committed catalog
   * @param own the same with the transaction's changes
   */
  DefinitionRaces(
      SessionLocks locks, Supplier<CatalogValue> committed, Supplier<CatalogValue> own) {
    this.locks = locks;
    this.committed = committed;
    this.own = own;
  }

  /**
   * Runs a command, and then keeps what its objects need from being dropped.
   *
   * @param mayRepeat whether it runs again if another transaction has outdated its first change of
   *     the catalog; it has that change's locks then
   */
  public String run(Supplier<String> command, boolean mayRepeat) {
    Set<CatalogObject.Key> outer = written;
    Set<CatalogObject.Key> keys = new LinkedHashSet<>();
    written = keys;
    try {
      String tag = mayRepeat ? repeatIfOvertaken(command) : command.get();
      // A command inside another one may see a catalog that is halfway through a change.
      if (outer == null || outer.isEmpty()) {
        lockNeeded(keys);
      } else {
        outer.addAll(keys);
      }
      return tag;
    } finally {
      written = outer;
    }
  }

  private String repeatIfOvertaken(Supplier<String> command) {
    while (true) {
      long admitted = admittedCount;
      CatalogValue seen = committed.get();
      try {
        return command.get();
      } catch (OrreryException e) {
        boolean isOvertaken = e.getCause() instanceof Overtaken && committed.get() != seen;
        if (!isOvertaken || admittedCount != admitted) {
          throw e;
        }
      }
    }
  }

  private void lockNeeded(Set<CatalogObject.Key> keys) {
    if (keys.isEmpty()) {
      return;
    }
    CatalogValue catalog = own.get();
    Set<CatalogObject.Key> needed = new LinkedHashSet<>();
    for (CatalogObject.Key key : keys) {
      CatalogEntry entry = catalog.entry(key);
      if (entry != null) {
        needed.addAll(DefinitionLocks.neededBy(catalog, entry));
      }
    }
    for (CatalogObject.Key key : needed) {
      LockTag tag = DefinitionLocks.tag(catalog, key);
      locks.acquire(tag, LockMode.ACCESS_SHARE, Scope.TRANSACTION, true);
      if (own.get().entry(key) == null) {
        throw concurrentUpdate();
      }
    }
  }

  private static OrreryException concurrentUpdate() {
    return OrreryException.of(
        SqlState.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update");
  }

  /** Takes the locks of a change; refuses it if another transaction was faster. */
  void admit(CatalogChange change) {
    CatalogValue seen = committed.get();
    boolean hasWaited = false;
    boolean hasWaitedToRemove = false;
    for (HeldLock lock : change.locks()) {
      if (!locks.acquire(lock.tag(), lock.mode(), Scope.TRANSACTION, false)) {
        locks.acquire(lock.tag(), lock.mode(), Scope.TRANSACTION, true);
        hasWaited = true;
        hasWaitedToRemove |= lock.mode() == LockMode.ACCESS_EXCLUSIVE;
      }
    }
    // The transaction that was waited for may have made something that needs what is removed.
    if (change.isOutdatedIn(committed.get(), own.get())
        || (hasWaitedToRemove && committed.get() != seen)) {
      throw concurrentUpdate().causedBy(new Overtaken());
    }
    for (UniqueName name : hasWaited ? change.newNames() : List.<UniqueName>of()) {
      if (name.isTaken(own.get()) && !name.isTaken(change.base())) {
        throw OrreryException.of(
                SqlState.DUPLICATE_OBJECT, "object \"%s\" already exists", name.name())
            .causedBy(new Overtaken());
      }
    }
    admittedCount++;
    if (written != null) {
      written.addAll(change.writtenKeys());
    }
  }
}
