package org.orrery.sql.cagg;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.session.InternalStatements;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;

/**
 * The statements that compute a range of a continuous aggregate anew. One plan serves all ranges
 * that are limited on the same sides, in all batches of a refresh, until the catalog changes or a
 * chunk that it names is gone. To be called in the name of the aggregate's owner.
 */
final class RefreshPlans {

  /** The parameters of both statements are the limits of a range of buckets, then of its times. */
  record Plans(PlannedStatement delete, PlannedStatement insert) {}

  private record Kept(PlannedStatement plan, CatalogValue catalog) {}

  private final SessionAccess session;
  private final Map<Window, Kept> deletes = new HashMap<>();
  private final Map<Window, Kept> inserts = new HashMap<>();

  /** The plans whose relations the present batch has locked. */
  private final Map<Window, Plans> held = new HashMap<>();

  RefreshPlans(SessionAccess session) {
    this.session = session;
  }

  /** Notes that the locks of earlier batches are gone. */
  void beginBatch() {
    held.clear();
  }

  /** The plans for a range, with their relations locked until the transaction ends. */
  Plans of(ContinuousAggregate aggregate, Window range) {
    return held.computeIfAbsent(
        range.sides(),
        sides ->
            new Plans(
                locked(deletes, sides, () -> delete(aggregate, sides)),
                locked(inserts, sides, () -> insert(aggregate, sides))));
  }

  private PlannedStatement locked(
      Map<Window, Kept> plans, Window sides, Supplier<PlannedStatement> planner) {
    return session.runner().locked(() -> keptOrNew(plans, sides, planner));
  }

  @SuppressWarnings("ReferenceEquality") // Versions of the catalog are told apart by identity.
  private PlannedStatement keptOrNew(
      Map<Window, Kept> plans, Window sides, Supplier<PlannedStatement> planner) {
    CatalogValue now = session.catalog();
    Kept kept = plans.get(sides);
    if (kept == null || kept.catalog() != now || !kept.plan().isValidIn(now, now)) {
      kept = new Kept(planner.get(), now);
      plans.put(sides, kept);
    }
    return kept.plan();
  }

  private PlannedStatement delete(ContinuousAggregate aggregate, Window sides) {
    SqlType time = aggregate.time();
    String sql =
        AggregateSql.delete(session.catalog(), aggregate.table(), aggregate.bucket().name(), sides);
    return new InternalStatements(session).plan(sql, time, time, time, time);
  }

  private PlannedStatement insert(ContinuousAggregate aggregate, Window sides) {
    SqlType time = aggregate.time();
    String sql =
        AggregateSql.insert(
            aggregate.qualifiedQuery(session), aggregate.table(), aggregate.hiddenBucket(), sides);
    return session.planStored(
        (PreparableStatement) PgParser.parseStored(sql).getFirst().statement(),
        List.of(time, time, time, time),
        aggregate.reader());
  }
}
