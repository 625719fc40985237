package org.orrery.server.http;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.orrery.cluster.LocalNode;
import org.orrery.cluster.StorageUsage;
import org.orrery.sql.node.SqlNode;
import org.orrery.sql.pgcatalog.SessionActivity;
import org.orrery.sql.statistics.DatabaseCounters;
import org.orrery.sql.statistics.StatementLatencies;

/**
 * A running engine's figures at one time. Counts begin at 0 with each engine.
 *
 * @param quarantinedCount segments that were found damaged
 * @param queryBytes heap that queries hold
 */
public record EngineFigures(
    StorageUsage storage,
    int quarantinedCount,
    long queryBytes,
    Sessions sessions,
    Work work,
    StatementLatencies.Counts statements) {

  /**
   * The open sessions, runs of jobs included.
   *
   * @param countMax {@code max_connections}
   */
  public record Sessions(Map<SessionActivity.State, Long> counts, long countMax) {
    public Sessions {
      counts = Map.copyOf(counts);
    }
  }

  /** Sums over all databases of what {@code pg_stat_database} shows. */
  public record Work(
      long committed, long rolledBack, long deadlocks, long inserted, long updated, long deleted) {}

  /** Reads the figures of an engine, on any thread. */
  public static EngineFigures of(LocalNode storage, SqlNode sql) {
    Map<SessionActivity.State, Long> counts = new EnumMap<>(SessionActivity.State.class);
    sql.sessions().activities().forEach(session -> counts.merge(session.state(), 1L, Long::sum));
    List<DatabaseCounters> databases = sql.statistics().databases();
    return new EngineFigures(
        storage.usage(),
        sql.tables().damagedSegments().size(),
        sql.memory().bytes(),
        new Sessions(counts, sql.settings().number("max_connections")),
        new Work(
            sum(databases, DatabaseCounters::committed),
            sum(databases, DatabaseCounters::rolledBack),
            sum(databases, DatabaseCounters::deadlocks),
            sum(databases, each -> each.rows().inserted()),
            sum(databases, each -> each.rows().updated()),
            sum(databases, each -> each.rows().deleted())),
        sql.statistics().latencies().counts());
  }

  private static long sum(
      List<DatabaseCounters> databases, ToLongFunction<DatabaseCounters> count) {
    return databases.stream().mapToLong(count).sum();
  }
}
