package org.orrery.sql.session;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.DefinitionLocks;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.UniqueName;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.lock.LockGroup;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.lock.SessionLocks;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/**
 * The session's transaction: its catalog, tables, snapshots, locks and commit. Thread: the
 * session's.
 */
public interface TransactionAccess extends SessionInfo {

  /** The catalog as the session's transaction sees it now. */
  @Override
  CatalogValue catalog();

  /** The newest committed catalog of a database; {@code 3D000} when it has been dropped. */
  CatalogValue catalogOf(DatabaseEntry database);

  /** The catalog at the innermost savepoint; null unless the transaction had changed it by then. */
  @Nullable SavedCatalog savedCatalog();

  /** The tables. */
  TableAccess tables();

  /** The running transaction. */
  Transaction transaction();

  /** What storage knows the transaction's own rows by; 0 while it has none. Begins nothing. */
  long writerId();

  /** A snapshot for work that starts now. */
  Snapshot snapshot();

  /**
   * Refuses a command that commits on its way with {@code 25001} inside a transaction block.
   *
   * @param command what was asked, such as {@code refresh_continuous_aggregate()}
   */
  void refuseBlock(String command);

  /** The error of {@link #refuseBlock}, which says whether a block or a function is in the way. */
  OrreryException notAlone(String command);

  /**
   * Refuses a command that commits on its way inside a PL/pgSQL block with handlers. A transaction
   * block is allowed.
   */
  void refuseHandlers(String command);

  /**
   * Whether a command may commit on its way: not inside a transaction block, a function or a block
   * with handlers.
   */
  boolean mayCommit();

  /**
   * Whether the statement is the client's own, outside a block, the only one of its query and the
   * first of its pipeline.
   */
  boolean isAlone();

  /**
   * Logs the transaction's changes so far to hypertables that continuous aggregates read, as its
   * commit would. Until the transaction ends, other writers of one hypertable cannot commit.
   */
  void logChangesBeforeRefresh(int sourceOid);

  /** Commits the implicit transaction and starts another; not inside a block. */
  void nextTransaction();

  /** Runs {@code action} when the transaction has committed; not at all if it does not. */
  void afterCommit(Runnable action);

  /** The present point, for a statement that begins. */
  RerunPoint rerunPoint();

  /** Makes a catalog change part of the transaction. */
  void apply(CatalogChange change);

  /** Adds or replaces one entry of the catalog in the transaction. */
  default void put(CatalogEntry entry) {
    apply(new CatalogChange(catalog()).put(entry));
  }

  /**
   * Makes a relation ready to be written to, which the transaction may have altered.
   *
   * @return whether the catalog has another entry for it now
   */
  boolean settle(Relation relation);

  /**
   * Refuses a change in a read-only transaction with {@code 25006}.
   *
   * @param command what was asked, such as {@code CREATE TABLE}
   */
  void checkWritable(String command);

  /**
   * Precedes each run of a user's plan, and keeps open cursors from seeing what it writes.
   *
   * @throws org.orrery.base.error.OrreryException {@code 25006} if it writes or locks rows in a
   *     read-only transaction
   */
  void beforeRun(PlannedStatement plan);

  /**
   * Computes the rows of a command's query, whose functions may not redefine its tables meanwhile.
   *
   * @return the count that {@code rows} gives
   */
  long whileRunning(PlannedStatement query, LongSupplier rows);

  /** Keeps open cursors from seeing that a command removes, empties or replaces chunks. */
  void beforeChunksChange(int tableOid);

  /**
   * Locks a relation until the transaction ends. The catalog may have changed when the call
   * returns.
   *
   * @throws org.orrery.base.error.OrreryException {@code 40P01}, {@code 55P03}, {@code 57014}
   */
  default void lock(Relation relation, LockMode mode) {
    boolean _ = lock(relation, mode, true);
  }

  /**
   * Locks a relation as {@link #lock(Relation, LockMode)} does. A chunk's hypertable is locked
   * first, in a weak mode: commands that merge, split or drop chunks lock in this order too.
   *
   * @return false if another session is in the way and the call was not to wait
   */
  default boolean lock(Relation relation, LockMode mode, boolean waits) {
    if (relation instanceof ChunkRelation chunk) {
      boolean isLocked =
          LockGroup.isWeak(mode)
              ? lock(chunk.table(), mode, waits)
              : lockForChunks(chunk.table(), LockMode.ROW_EXCLUSIVE, waits);
      if (!isLocked) {
        return false;
      }
    }
    return locks().acquire(lockTag(relation.oid()), mode, Scope.TRANSACTION, waits);
  }

  /**
   * Locks a hypertable for a command that goes on to lock chunks in a strong mode. A conversion
   * that merges holds its chunk and then wants the whole hypertable, so the command waits for such
   * conversions first. It does not if it holds the hypertable already: one may be waiting for that.
   *
   * @return false if another session is in the way and the call was not to wait
   */
  default boolean lockForChunks(TableEntry table, LockMode mode, boolean waits) {
    if (table.hypertable() != null
        && table.hypertable().columnstore().chunkInterval() != 0
        && !locks().holds(lockTag(table.oid()))) {
      LockTag turn = DefinitionLocks.conversion(catalog(), table.oid());
      if (!locks().acquire(turn, LockMode.SHARE, Scope.TRANSACTION, waits)) {
        return false;
      }
    }
    return lock(table, mode, waits);
  }

  /**
   * Locks the relations that a catalog lists, in their order. They are listed again whenever the
   * catalog has moved at a lock, since others may have changed the list meanwhile.
   *
   * @return the list of a catalog in which all were locked
   */
  @SuppressWarnings("ReferenceEquality") // Versions of the catalog are told apart by identity.
  default <R extends Relation> List<R> lockAll(
      Function<CatalogValue, List<R>> listing, LockMode mode) {
    Set<Integer> locked = new HashSet<>();
    while (true) {
      CatalogValue known = catalog();
      List<R> listed = listing.apply(known);
      boolean isCurrent = true;
      for (int i = 0; isCurrent && i < listed.size(); i++) {
        if (locked.add(listed.get(i).oid())) {
          lock(listed.get(i), mode);
          isCurrent = catalog() == known;
        }
      }
      if (isCurrent) {
        return listed;
      }
    }
  }

  /** A table and its descendants, locked by {@link #lockAll}; none if it has been dropped. */
  default List<TableEntry> lockTree(TableEntry root, LockMode mode) {
    return lockAll(catalog -> TableTree.all(catalog, root.oid()), mode);
  }

  /**
   * Waits for the sessions that now hold a relation against {@code mode}, and keeps no other
   * session waiting. After it, a command with CONCURRENTLY mostly gets its lock at once.
   */
  default void awaitHolders(Relation relation, LockMode mode) {
    locks().awaitHolders(lockTag(relation.oid()), mode);
  }

  /**
   * Locks a name until the transaction ends. {@link #apply} does so for each new name; a command
   * does it earlier if what it does depends on whether the name is taken.
   */
  default void reserve(UniqueName name) {
    locks()
        .acquire(DefinitionLocks.tag(catalog(), name), LockMode.EXCLUSIVE, Scope.TRANSACTION, true);
  }

  /** The tag under which a relation of the database is locked. */
  default LockTag.Relation lockTag(int relationOid) {
    return new LockTag.Relation(catalog().database().oid(), relationOid);
  }

  /**
   * Locks a chunk that is to be dropped or emptied until the transaction ends. Waits for sessions
   * that have named the chunk or write to its rows; throws as {@link #lock}.
   */
  default void lockChunk(ChunkRelation chunk) {
    beforeChunksChange(chunk.table().oid());
    long chunkId = chunk.info().chunkId();
    LockTag relation = lockTag(catalog().chunkOid(chunkId));
    locks().acquire(relation, LockMode.ACCESS_EXCLUSIVE, Scope.TRANSACTION, true);
    locks().acquire(new LockTag.Chunk(chunkId), LockMode.ACCESS_EXCLUSIVE, Scope.TRANSACTION, true);
  }

  /** The session's locks. */
  SessionLocks locks();
}
