package org.orrery.bench.tsbs;

import org.orrery.bench.target.TargetDialect;

/**
 * Questions to all series of the cpu-only data set that the suite does not ask. Each gives few
 * rows.
 */
enum AnalysisQuery implements FixedQuery {
  DELTA(
      """
      SELECT max(v), count(v) FROM (SELECT usage_user - lag(usage_user)
        OVER (PARTITION BY tags_id ORDER BY time) AS v FROM cpu) x
      """),
  RATE(
      """
      SELECT max(v) FROM (SELECT (usage_user::int - lag(usage_user::int) OVER w)
        / extract(epoch FROM time - lag(time) OVER w) AS v
        FROM cpu WINDOW w AS (PARTITION BY tags_id ORDER BY time)) x
      """),
  RUNNING_SUM(
      """
      SELECT max(v) FROM (SELECT sum(usage_user)
        OVER (PARTITION BY tags_id ORDER BY time) AS v FROM cpu) x
      """),
  MOVING_AVERAGE(
      """
      SELECT count(*) FROM (SELECT avg(usage_user)
        OVER (PARTITION BY tags_id ORDER BY time RANGE INTERVAL '5 min' PRECEDING) AS v
        FROM cpu) x WHERE v > 90
      """),
  RANK_AT_EACH_TIME(
      """
      SELECT sum(v) FROM (SELECT rank()
        OVER (PARTITION BY time ORDER BY usage_user DESC) AS v FROM cpu) x
      """),
  HOUR_BEFORE(
      """
      SELECT count(*), max(a.usage_user - b.usage_user) FROM cpu a
        JOIN cpu b ON a.tags_id = b.tags_id AND a.time = b.time + INTERVAL '1 hour'
      """),
  AS_OF(
      """
      SELECT count(*), sum(b.usage_idle) FROM cpu a, LATERAL (SELECT usage_idle FROM cpu b
        WHERE b.tags_id = a.tags_id AND b.time < a.time ORDER BY b.time DESC LIMIT 1) b
        WHERE a.usage_user > 80
      """),
  MINUTE_BEFORE(
      """
      SELECT sum(v) FROM cpu a, LATERAL (SELECT sum(usage_idle) AS v FROM cpu b
        WHERE b.tags_id = a.tags_id AND b.time BETWEEN a.time - INTERVAL '1 min' AND a.time) b
        WHERE a.usage_user > 90
      """),
  TOTAL_SO_FAR(
      """
      SELECT max((SELECT sum(usage_idle) FROM cpu b WHERE b.tags_id = a.tags_id AND b.time <= a.time))
        FROM cpu a WHERE a.usage_user > 95
      """),
  BEST_ROWS(
      """
      SELECT count(*) FROM cpu a WHERE NOT EXISTS (SELECT FROM cpu b WHERE b.tags_id = a.tags_id
        AND (b.usage_user, b.time) > (a.usage_user, a.time))
      """),
  SUBTOTALS(
      """
      SELECT count(*), sum(v) FROM (SELECT sum(usage_idle) AS v FROM cpu
        JOIN tags ON id = tags_id GROUP BY CUBE (region, os, usage_user::int)) x
      """),
  MODE(
      """
      SELECT sum(v) FROM (SELECT mode() WITHIN GROUP (ORDER BY usage_user) AS v
        FROM cpu GROUP BY tags_id) x
      """),
  DAYS_AS_TEXT(
      """
      SELECT to_char(time, 'YYYY-MM-DD'), max(usage_user) FROM cpu GROUP BY 1 ORDER BY 1
      """),
  GAPS(
      """
      SELECT count(*), sum(v) FROM (SELECT time_bucket_gapfill('20 s', time), tags_id,
        locf(max(usage_user)) AS v FROM cpu
        WHERE usage_user > 50 AND time >= '2016-01-01' AND time < '2016-01-02' GROUP BY 1, 2) x
      """);

  private final String sql;

  AnalysisQuery(String sql) {
    this.sql = sql;
  }

  @Override
  public String sql() {
    return sql;
  }

  /**
   * DuckDB has its own syntax for joins by time and texts of times, and may choose another mode.
   * PostgreSQL takes quadratic time for totals so far.
   */
  @Override
  public boolean suits(TargetDialect dialect) {
    return switch (this) {
      case GAPS, TOTAL_SO_FAR -> dialect == TargetDialect.TIMESCALE;
      case AS_OF, MINUTE_BEFORE, BEST_ROWS, MODE, DAYS_AS_TEXT -> dialect != TargetDialect.DUCKDB;
      default -> true;
    };
  }
}
