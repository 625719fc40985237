package org.orrery.sql.table;

import org.orrery.sql.catalog.Relation;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;

/**
 * A command's way from table to table. PostgreSQL commits after each. Here the command commits only
 * before it has to wait, so that it holds no finished table meanwhile and closes no circle of
 * waits.
 */
public final class TableRound {

  private final SessionAccess session;

  public TableRound(SessionAccess session) {
    this.session = session;
  }

  /** Commits what is done if the next table cannot be locked at once. The caller then locks it. */
  public void approach(Relation table, LockMode mode) {
    if (session.isAlone() && !session.lock(table, mode, false)) {
      session.nextTransaction();
    }
  }
}
