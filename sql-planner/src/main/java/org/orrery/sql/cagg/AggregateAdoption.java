package org.orrery.sql.cagg;

import java.util.List;
import java.util.function.UnaryOperator;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.TableRows;
import org.orrery.storage.api.Snapshot;

/**
 * Makes a continuous aggregate of its parts in a dump: its views and the hypertable that keeps its
 * rows. The rows and the watermark stay as they are.
 */
public final class AggregateAdoption {

  private final SessionAccess session;

  public AggregateAdoption(SessionAccess session) {
    this.session = session;
  }

  /**
   * Adopts one; one on top of another after that.
   *
   * @param id number of the hypertable that keeps its rows
   * @param direct the view that has the query as it was written
   */
  public void adopt(
      int id,
      TableEntry source,
      ViewEntry view,
      ViewEntry partial,
      ViewEntry direct,
      boolean isMaterializedOnly) {
    CatalogValue catalog = session.catalog();
    TableEntry table = hypertable(catalog, id);
    var query = AggregateQuery.ofStored(session, session.searchPath(), direct.sql(), source.oid());
    ColumnEntry bucket = Tracking.timeColumn(table);
    String hidden = AggregateSql.hiddenBucket(table, view.columns());
    List<String> names = view.columns().stream().map(ColumnEntry::name).toList();
    UnaryOperator<String> stored =
        sql -> session.planner().storedQuery(ViewText.parse(sql), session.planning());
    session.apply(
        new CatalogChange(catalog)
            .put(
                view.with(
                    view.columns(),
                    stored.apply(
                        AggregateSql.view(
                            query, table, id, names, bucket.name(), isMaterializedOnly))))
            .put(partial.with(partial.columns(), stored.apply(AggregateSql.partial(query, hidden))))
            .put(
                new ContinuousAggregateEntry(
                    view.oid(),
                    table.oid(),
                    query.source().oid(),
                    partial.oid(),
                    direct.oid(),
                    bucket.number(),
                    query.buckets().function(),
                    isMaterializedOnly))
            // Plans of its writers must be made anew, to track what they change.
            .put(query.source().nextVersion()));
    Snapshot newest = session.transaction().newest();
    if (StateTable.watermarks(session).about(id, newest).isEmpty()
        && !TableRows.exist(session, table)) {
      // The aggregate was made after the dump had taken its snapshot.
      new AggregateChanges(session).truncated(table);
    }
  }

  /**
   * Logs that rows of a hypertable have changed, if aggregates of the dump have read any.
   *
   * @param lowest in internal time, like {@code greatest}; both belong to the range
   */
  public static void sourceChanged(SessionAccess session, int id, long lowest, long greatest) {
    if (!StateTable.thresholds(session).about(id, session.transaction().newest()).isEmpty()) {
      StateTable.changes(session).add(id, lowest, greatest);
    }
  }

  private static TableEntry hypertable(CatalogValue catalog, int id) {
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableEntry table
          && table.hypertable() != null
          && table.hypertable().id() == id) {
        return table;
      }
    }
    throw OrreryException.of(SqlState.TS_HYPERTABLE_NOT_EXIST, "there is no hypertable %d", id);
  }
}
