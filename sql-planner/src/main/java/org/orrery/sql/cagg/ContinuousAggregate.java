package org.orrery.sql.cagg;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;

/**
 * A continuous aggregate with all that belongs to it, as the session's catalog has it.
 *
 * @param view what users read
 * @param table what keeps its rows
 * @param query its query
 * @param catalog the version that these parts are of
 */
record ContinuousAggregate(
    ContinuousAggregateEntry entry,
    ViewEntry view,
    TableEntry table,
    AggregateQuery query,
    CatalogValue catalog) {

  /**
   * The aggregate of a view.
   *
   * @throws OrreryException {@code 42809} when the relation is none
   */
  static ContinuousAggregate of(SessionAccess session, int viewOid) {
    CatalogValue catalog = session.catalog();
    ContinuousAggregateEntry entry = catalog.continuousAggregate(viewOid);
    if (entry == null) {
      var relation = catalog.relation(viewOid);
      throw relation == null
          ? OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "%s",
              viewOid == 0 ? "invalid continuous aggregate" : "continuous aggregate does not exist")
          : OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE,
              "relation \"%s\" is not a continuous aggregate",
              relation.name());
    }
    if (catalog.relation(viewOid) instanceof ViewEntry view
        && catalog.relation(entry.tableOid()) instanceof TableEntry table
        && catalog.relation(entry.directViewOid()) instanceof ViewEntry direct) {
      return new ContinuousAggregate(
          entry,
          view,
          table,
          AggregateQuery.ofStored(session, session.searchPath(), direct.sql(), entry.sourceOid()),
          catalog);
    }
    throw Invariant.broken("a continuous aggregate in pieces: " + viewOid);
  }

  /**
   * Locks what the query reads, so that its names hold until the transaction ends.
   *
   * @return the aggregate with these names, which may have changed during the wait
   */
  ContinuousAggregate withSourcesLocked(SessionAccess session) {
    query.relations().forEach(each -> session.lock(each, LockMode.ACCESS_SHARE));
    session.lock(query.source(), LockMode.ACCESS_SHARE);
    return current(session);
  }

  /** The aggregate as the session's catalog has it now. */
  @SuppressWarnings("ReferenceEquality") // Versions of the catalog are told apart by identity.
  ContinuousAggregate current(SessionAccess session) {
    return catalog == session.catalog() ? this : of(session, view.oid());
  }

  /**
   * An aggregate keeps what its owner may see. That is all rows of the owner's own tables: it could
   * lift FORCE anyway, and a job has none of the settings that such policies ask for.
   */
  RowReader reader() {
    return new RowReader(view.ownerOid(), false, false, true);
  }

  /** The number of the hypertable that keeps its rows. */
  int id() {
    return idOf(table);
  }

  /** A hypertable's number. */
  static int idOf(TableEntry table) {
    TableEntry.Hypertable hypertable = table.hypertable();
    if (hypertable == null) {
      throw Invariant.broken("not a hypertable: " + table.name());
    }
    return hypertable.id();
  }

  /** The column that says which bucket. */
  ColumnEntry bucket() {
    return Tracking.timeColumn(table);
  }

  /** The name of that column if the view does not show it, else null. */
  @Nullable String hiddenBucket() {
    return AggregateSql.hiddenBucket(table, view.columns());
  }

  /** The type of time. */
  SqlType time() {
    return query.timeColumn().type();
  }

  /** The query for the server's own statements, where a name without a schema is a built-in one. */
  AggregateQuery qualifiedQuery(SessionAccess session) {
    var direct =
        (ViewEntry) Objects.requireNonNull(session.catalog().relation(entry.directViewOid()));
    var path = new SearchPath(List.of(SystemSchemas.PG_CATALOG));
    return AggregateQuery.ofStored(session, path, direct.sql(), entry.sourceOid());
  }
}
