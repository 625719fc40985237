package org.orrery.sql.table;

import org.orrery.sql.catalog.Relation;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/**
 * A command's way from table to table. PostgreSQL commits after each. Here the command commits only
 * before it has to wait, so that it holds no finished table meanwhile and closes no circle of
 * waits.
 */
public final class TableRound {

  private final SessionAccess session;
  private final boolean mayCommit;

  /**
   * Made before the command takes a lock: earlier locks tell of a pipeline's earlier statements.
   */
  public TableRound(SessionAccess session) {
    this.session = session;
    this.mayCommit = session.isAlone() && session.locks().mark() == 0;
  }

  /** Commits what is done if the next table cannot be locked at once. The caller then locks it. */
  public void approach(Relation table, LockMode mode) {
    if (mayCommit
        && !session.locks().acquire(session.lockTag(table.oid()), mode, Scope.TRANSACTION, false)) {
      session.nextTransaction();
    }
  }
}
