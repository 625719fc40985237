package org.orrery.sql.node.transaction;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.SharedCatalog;
import org.orrery.storage.api.lock.SessionLocks;

/**
 * The committed catalog of a session's database, which a statement asks for a dozen times. It is
 * the newest one, except while it is held: then others' commits show only when the session takes a
 * lock. So what a definition has looked up is still true at its next line. Thread: the session's.
 */
final class CommittedCatalog {

  private final SharedCatalog shared;
  private final DatabaseEntry database;
  private final SessionLocks locks;

  /** The catalog at {@link #version} of the shared ones, or later. */
  private @Nullable CatalogValue known;

  private @Nullable Object version;
  private boolean isHeld;

  /** The {@link SessionLocks#turn} in which the held catalog was the newest. */
  private long turn;

  CommittedCatalog(SharedCatalog shared, DatabaseEntry database, SessionLocks locks) {
    this.shared = shared;
    this.database = database;
    this.locks = locks;
  }

  CatalogValue get() {
    return isHeld && known != null && turn == locks.turn() ? known : newest();
  }

  /** Moves on to the newest catalog, also while one is held. */
  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  CatalogValue newest() {
    Object now = shared.version();
    if (known == null || version != now) {
      known = shared.current(database);
      version = now;
    }
    turn = locks.turn();
    return known;
  }

  /** Holds the newest catalog, or lets go; returns whether one was held. */
  boolean hold(boolean isHeld) {
    boolean wasHeld = this.isHeld;
    this.isHeld = isHeld;
    known = null;
    return wasHeld;
  }
}
