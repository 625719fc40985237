package org.orrery.sql.node.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.SharedCatalog;
import org.orrery.sql.session.SavedCatalog;

/**
 * The catalog as a session's transaction sees it: the committed one with the transaction's own
 * changes, which follow it when other transactions commit. Thread: the session's.
 */
public final class TransactionCatalog {

  private final SharedCatalog shared;
  private final DatabaseEntry database;
  private final CommittedCatalog committed;
  private final List<CatalogChange.Entries> changes = new ArrayList<>();

  /** What the changes make of {@link #ownBase}, a committed catalog. */
  private @Nullable CatalogValue ownCatalog;

  private @Nullable CatalogValue ownBase;

  TransactionCatalog(SharedCatalog shared, DatabaseEntry database, CommittedCatalog committed) {
    this.shared = shared;
    this.database = database;
    this.committed = committed;
  }

  /** The {@link CommittedCatalog} with this transaction's changes. */
  public CatalogValue current() {
    CatalogValue current = committed.get();
    if (changes.isEmpty()) {
      return current;
    }
    if (ownCatalog == null || !current.equals(ownBase)) {
      CatalogValue own =
          ownCatalog == null || ownBase == null ? null : ownCatalog.movedTo(ownBase, current);
      if (own == null) {
        own = current;
        for (CatalogChange.Entries change : changes) {
          own = change.appliedTo(own);
        }
      }
      ownCatalog = own;
      ownBase = current;
    }
    return ownCatalog;
  }

  /** The newest catalog without this transaction's changes. */
  public CatalogValue newestCommitted() {
    return shared.current(database);
  }

  /** Whether the transaction has changed the catalog. */
  public boolean isChanged() {
    return !changes.isEmpty();
  }

  /** A copy of the changes, oldest first. */
  List<CatalogChange.Entries> changes() {
    return List.copyOf(changes);
  }

  int changeCount() {
    return changes.size();
  }

  /** Remembers a change that has made {@code after} of {@code before}, the current catalog. */
  void add(CatalogChange change, CatalogValue before, CatalogValue after) {
    if (changes.isEmpty()) {
      ownBase = before;
    }
    changes.add(change.entries());
    ownCatalog = after;
    shared.setUncommitted(this, after);
  }

  /** Forgets all but the first {@code count} changes. */
  void keepChanges(int count) {
    if (count < changes.size()) {
      changes.subList(count, changes.size()).clear();
      ownCatalog = null;
      ownBase = null;
      shared.setUncommitted(this, changes.isEmpty() ? null : current());
    }
  }

  /**
   * The catalog for a new savepoint; null unless the transaction has changed it.
   *
   * @param outer the catalog of the savepoint around the new one
   */
  @Nullable SavedCatalog saved(@Nullable SavedCatalog outer) {
    return changes.isEmpty() || (outer != null && outer.own().equals(current()))
        ? outer
        : new SavedCatalog(current(), Objects.requireNonNull(ownBase), outer);
  }
}
