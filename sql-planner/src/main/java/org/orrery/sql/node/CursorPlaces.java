package org.orrery.sql.node;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.CursorPositions;
import org.orrery.sql.exec.RowMoves;
import org.orrery.sql.exec.RowMoves.Place;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.node.portal.CursorRows;
import org.orrery.sql.node.portal.Portal;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.storage.api.Transaction;

/** The rows at which a session's cursors stand. Thread: the session's. */
final class CursorPlaces implements CursorPositions {

  private final Portals portals;
  private final SessionTransaction transaction;

  CursorPlaces(Portals portals, SessionTransaction transaction) {
    this.portals = portals;
    this.transaction = transaction;
  }

  @Override
  public @Nullable Place current(String cursor, int tableOid, String table) {
    Portal portal = portals.cursor(cursor);
    CursorRows rows = portal.rows();
    if (portal.isFromBefore()) {
      throw OrreryException.of(
          SqlState.INVALID_CURSOR_STATE,
          "cursor \"%s\" is held from a previous transaction",
          cursor);
    }
    if (rows == null || rows.referencesTo(tableOid) == 0) {
      throw rows != null && rows.isLocking()
          ? OrreryException.of(
              SqlState.INVALID_CURSOR_STATE,
              "cursor \"%s\" does not have a FOR UPDATE/SHARE reference to table \"%s\"",
              cursor,
              table)
          : OrreryException.of(
              SqlState.INVALID_CURSOR_STATE,
              "cursor \"%s\" is not a simply updatable scan of table \"%s\"",
              cursor,
              table);
    }
    if (rows.referencesTo(tableOid) > 1) {
      throw OrreryException.of(
          SqlState.INVALID_CURSOR_STATE,
          "cursor \"%s\" has multiple FOR UPDATE/SHARE references to table \"%s\"",
          cursor,
          table);
    }
    if (!rows.isAtRow()) {
      throw OrreryException.of(
          SqlState.INVALID_CURSOR_STATE, "cursor \"%s\" is not positioned on a row", cursor);
    }
    Place place = rows.place(tableOid);
    Place now = place == null ? null : portals.moves().find(place.chunkId(), place.rowId());
    return now == null ? place : now;
  }

  @Override
  public @Nullable RowMoves moves(int tableOid) {
    return portals.nameRowsOf(tableOid) ? portals.moves() : null;
  }

  @Override
  public boolean isRead(int relationOid, List<Integer> ancestorOids) {
    Predicate<IntPredicate> isItself =
        reads -> reads.test(relationOid) && ancestorOids.stream().noneMatch(reads::test);
    for (Portal portal : portals.all()) {
      if (isItself.test(portal::reads) && !isLeftOut(relationOid, portal)) {
        return true;
      }
    }
    return portals.running().stream().anyMatch(plan -> isItself.test(plan::uses));
  }

  /** A plan may name a table and not read it, as in an outer join that changes nothing. */
  private boolean isLeftOut(int relationOid, Portal portal) {
    Catalog catalog = transaction.catalog().current();
    return catalog.relation(relationOid) instanceof TableEntry table
        && !TableTree.isPartitioned(catalog, table)
        && portal.leavesOut(table.storageId());
  }

  @Override
  public boolean passesOverChanged() {
    return transaction.modes().isolation().storage() == Transaction.Isolation.READ_COMMITTED;
  }
}
