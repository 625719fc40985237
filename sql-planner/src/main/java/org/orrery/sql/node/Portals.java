package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.exec.RowMoves;
import org.orrery.sql.exec.write.TypeVersions;
import org.orrery.sql.largeobject.LargeObjects;
import org.orrery.sql.node.portal.CursorRows;
import org.orrery.sql.node.portal.Portal;
import org.orrery.sql.node.portal.QueryExecution;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.sql.role.Acting;
import org.orrery.sql.session.PlannedStatement;

/** The session's portals, cursors and open large objects. Thread: the session's. */
final class Portals {

  private record Bound(
      Portal portal,
      @Nullable PreparedStatement prepared,
      List<@Nullable Object> parameters,
      int number,
      int roleOid) {

    Bound of(int newRoleOid) {
      return new Bound(portal, prepared, parameters, number, newRoleOid);
    }
  }

  private final RunningSession access;
  private final List<PlannedStatement> running = new ArrayList<>();
  private final Map<String, Bound> byName = new LinkedHashMap<>();

  /** What the open transaction has put in the places of rows that cursors may stand at. */
  private final RowMoves moves = new RowMoves();

  private final HeldTypes typeVersions;

  private final LargeObjects largeObjects;

  /** Number of the next portal or open large object; they grow. */
  private int next = 1;

  Portals(RunningSession access) {
    this.access = access;
    this.typeVersions = new HeldTypes(access);
    this.largeObjects = new LargeObjects(access, () -> next++);
  }

  LargeObjects largeObjects() {
    return largeObjects;
  }

  /** Adds a portal of the protocol; the unnamed one replaces its predecessor. */
  void put(Portal portal, PreparedStatement prepared, List<@Nullable Object> parameters) {
    if (portal.name().isEmpty()) {
      close("");
    } else {
      requireRoom(portal.name());
    }
    byName.put(
        portal.name(),
        new Bound(portal, prepared, parameters, next++, access.identity().currentOid()));
  }

  /** The statements that compute rows right now, each inside a function of the one before. */
  List<PlannedStatement> running() {
    return running;
  }

  /** Of which types the session may hold values in a former form. */
  TypeVersions typeVersions() {
    return typeVersions;
  }

  /** A message of the client begins: only portals and deferred triggers can hold values now. */
  void settleTypes(SessionTransaction transaction) {
    if (byName.isEmpty() && transaction.deferred().isEmpty()) {
      typeVersions.settle();
    }
  }

  /** The transaction is about to change the catalog. */
  void beforeCatalogChange() {
    if (access.routines().isRunning()) {
      typeVersions.unsettle();
    }
  }

  /** Whether there is a portal of that name. */
  boolean has(String name) {
    return byName.containsKey(name);
  }

  /** Whether a cursor has outlasted its transaction. */
  boolean hasLasting() {
    return !byName.isEmpty() && all().stream().anyMatch(Portal::isFromBefore);
  }

  /** Adds a cursor. */
  void declare(Portal cursor) {
    requireRoom(cursor.name());
    byName.put(
        cursor.name(), new Bound(cursor, null, List.of(), next++, access.identity().currentOid()));
  }

  private void requireRoom(String name) {
    if (byName.containsKey(name)) {
      throw OrreryException.of(SqlState.DUPLICATE_CURSOR, "cursor \"%s\" already exists", name);
    }
    HeapGuard.keepsMore(byName.size());
  }

  private Bound bound(String name) {
    Bound bound = byName.get(name);
    if (bound == null) {
      throw OrreryException.of(SqlState.INVALID_CURSOR_NAME, "portal \"%s\" does not exist", name);
    }
    return bound;
  }

  Portal get(String name) {
    return bound(name).portal();
  }

  PreparedStatement prepared(String name) {
    return Objects.requireNonNull(bound(name).prepared());
  }

  List<@Nullable Object> parameters(String name) {
    return bound(name).parameters();
  }

  /** A cursor or portal for FETCH. */
  Portal cursor(String name) {
    Bound bound = byName.get(name);
    if (bound == null) {
      throw OrreryException.of(SqlState.INVALID_CURSOR_NAME, "cursor \"%s\" does not exist", name);
    }
    return bound.portal();
  }

  /** What the open transaction has put in the places of rows that cursors may stand at. */
  RowMoves moves() {
    return moves;
  }

  /** Whether a cursor of the open transaction names rows of a table. */
  boolean nameRowsOf(int tableOid) {
    for (Bound bound : byName.values()) {
      CursorRows rows = bound.portal().rows();
      if (rows != null && !bound.portal().isFromBefore() && rows.referencesTo(tableOid) > 0) {
        return true;
      }
    }
    return false;
  }

  Collection<Portal> all() {
    return byName.values().stream().map(Bound::portal).toList();
  }

  void close(String name) {
    Bound bound = byName.remove(name);
    if (bound != null) {
      bound.portal().close();
    }
  }

  /** Closes all but those whose functions ask for it. */
  void closeAll() {
    for (Portal each : all()) {
      if (!each.isGiving()) {
        close(each.name());
      }
    }
  }

  /** A point for {@link #closeFrom}. */
  int mark() {
    return next;
  }

  /** Leaves the portals made since {@link #mark} to the role that the session works for now. */
  void leaveFrom(int mark) {
    if (mark < next) {
      int role = access.identity().currentOid();
      byName.replaceAll((_, bound) -> bound.number() < mark ? bound : bound.of(role));
    }
  }

  /** Closes the portals made and the large objects opened since {@link #mark}. */
  void closeFrom(int mark) {
    largeObjects.closeFrom(mark);
    for (Bound bound : new ArrayList<>(byName.values())) {
      if (bound.number() >= mark) {
        close(bound.portal().name());
      }
    }
  }

  /** Like {@link #closeFrom} after an error in a block: the names stay until the rollback. */
  void failFrom(int mark) {
    largeObjects.closeFrom(mark);
    for (Bound bound : bounds()) {
      if (bound.number() >= mark && !bound.portal().isFromBefore()) {
        bound.portal().fail();
        bound.portal().close();
      }
    }
  }

  /**
   * Keeps the rows that started portals have not given yet: they must not see what the transaction
   * writes from now on. The rows are always read in the name of the portal's role: a user's cursor
   * must not call functions with the rights of a SECURITY DEFINER function that writes.
   *
   * <p>A query whose calls have effects is left as it is: its calls would be made too early, and a
   * rollback to a savepoint would undo them for good. So is a query of a large table.
   */
  void beforeWrite() {
    keepUnread(query -> !query.bearsWrites());
  }

  /** The same for all queries of a hypertable: no snapshot hides a change of its chunks. */
  void beforeChunksChange(int tableOid) {
    keepUnread(query -> query.readsChunksOf(tableOid) || !query.bearsWrites());
  }

  private void keepUnread(Predicate<QueryExecution> isExposed) {
    if (!hasUnreadRows(isExposed)) {
      return;
    }
    for (Bound bound : bounds()) {
      if (hasUnreadRows(bound.portal(), isExposed)) {
        keepEarly(bound.portal(), bound.roleOid());
      }
    }
  }

  private boolean hasUnreadRows(Predicate<QueryExecution> isExposed) {
    for (Bound bound : byName.values()) {
      if (hasUnreadRows(bound.portal(), isExposed)) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasUnreadRows(Portal portal, Predicate<QueryExecution> isExposed) {
    return portal.execution() instanceof QueryExecution query
        && query.isQuery()
        && !portal.isDone()
        && !portal.hasFailed()
        && !portal.isGiving()
        && isExposed.test(query);
  }

  private void keepEarly(Portal portal, int roleOid) {
    boolean mayWait = portal.execution() instanceof QueryExecution query && query.failsCleanly();
    if (roleOid == access.identity().currentOid()) {
      keep(portal, mayWait);
      return;
    }
    Object _ =
        access.actingAs(
            roleOid,
            Acting.Reason.MAINTENANCE,
            () -> {
              keep(portal, mayWait);
              return portal;
            });
  }

  private void keep(Portal portal, boolean mayWait) {
    CursorRows rows = portal.rows();
    List<ResultColumn> columns = Objects.requireNonNull(portal.columns());
    portal.materialize(
        rows == null ? StatementRouter.types(columns) : rows.types(), access.memory(), mayWait);
  }

  /**
   * Keeps the rows of cursors that are to outlive the transaction, and closes the other portals.
   *
   * @param isCommit false for a routine's ROLLBACK, which only the cursors of its loops outlive
   */
  void beforeEnd(boolean isCommit) {
    // A loop's cursor has no statement of its own.
    Predicate<Portal> stays = each -> mayStay(each) && (isCommit || each.statement() == null);
    try {
      boolean _ = keepAll(stays);
    } finally {
      closeUnless(stays.and(Portals::isKept));
    }
  }

  /** Keeps the rows of cursors WITH HOLD that deferred triggers have declared, if there are any. */
  boolean keepHeld() {
    return keepAll(Portals::mayStay);
  }

  private static boolean mayStay(Portal portal) {
    return portal.isHeld() && !portal.hasFailed();
  }

  private boolean keepAll(Predicate<Portal> stays) {
    boolean hasKept = false;
    for (Bound bound : bounds()) {
      Portal portal = bound.portal();
      if (stays.test(portal)) {
        if (!isKept(portal)) {
          keep(portal, false);
          hasKept = true;
        }
        // The commit may drop its table.
        portal.leaveTables();
      }
    }
    return hasKept;
  }

  /** The transaction has ended as {@link #beforeEnd} was told, so the kept cursors outlive it. */
  void afterEnd() {
    closeUnless(Portals::isKept);
    bounds().forEach(bound -> bound.portal().outlive());
  }

  private static boolean isKept(Portal portal) {
    return mayStay(portal) && portal.isKept();
  }

  /** Refuses with {@code 0A000} cursors that would outlive a transaction about to be prepared. */
  void beforePrepare() {
    for (Bound bound : byName.values()) {
      if (bound.portal().isHeld() && !bound.portal().isFromBefore()) {
        throw OrreryException.notSupported(
            "cannot PREPARE a transaction that has created a cursor WITH HOLD");
      }
    }
  }

  /** Closes all portals that no commit has let outlive their transaction. */
  void endTransaction() {
    closeUnless(_ -> false);
  }

  private void closeUnless(Predicate<Portal> stays) {
    close("");
    for (Bound bound : bounds()) {
      if (!bound.portal().isFromBefore() && !stays.test(bound.portal())) {
        close(bound.portal().name());
      }
    }
    moves.truncate(0);
  }

  /** A copy, since functions that a query calls may open and close cursors. */
  private List<Bound> bounds() {
    return byName.isEmpty() ? List.of() : List.copyOf(byName.values());
  }
}
