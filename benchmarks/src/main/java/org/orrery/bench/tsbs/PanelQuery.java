package org.orrery.bench.tsbs;

import org.orrery.bench.target.TargetDialect;

/** Groupings of all rows of the cpu-only data set, as the panels of dashboards write them. */
enum PanelQuery implements FixedQuery {
  HOURS(
      """
      SELECT date_trunc('hour', time), avg(usage_user) FROM cpu GROUP BY 1 ORDER BY 1
      """),
  MINUTES(
      """
      SELECT date_trunc('minute', time), avg(usage_user) FROM cpu GROUP BY 1 ORDER BY 1
      """),
  EPOCH_BUCKETS(
      """
      SELECT floor(extract(epoch FROM time) / 300) * 300, avg(usage_user)
        FROM cpu GROUP BY 1 ORDER BY 1
      """),
  HOUR_OF_WEEK(
      """
      SELECT extract(dow FROM time), extract(hour FROM time), avg(usage_user)
        FROM cpu GROUP BY 1, 2 ORDER BY 1, 2
      """),
  WORKING_HOURS(
      """
      SELECT tags_id, avg(usage_user) FROM cpu
        WHERE extract(hour FROM time) BETWEEN 9 AND 17 GROUP BY 1 ORDER BY 1
      """),
  BY_REGION(
      """
      SELECT date_trunc('hour', time), region, avg(usage_user)
        FROM cpu JOIN tags ON id = tags_id GROUP BY 1, 2 ORDER BY 1, 2
      """),
  ACTIVE_HOSTS(
      """
      SELECT date_trunc('hour', time), count(DISTINCT tags_id), avg(usage_user)
        FROM cpu GROUP BY 1 ORDER BY 1
      """),
  THRESHOLDS(
      """
      SELECT tags_id, count(*) FILTER (WHERE usage_user > 90),
        sum(CASE WHEN usage_idle < 10 THEN 1 ELSE 0 END) FROM cpu GROUP BY 1 ORDER BY 1
      """),
  CLASSES(
      """
      SELECT CASE WHEN usage_user < 30 THEN 'low' WHEN usage_user < 70 THEN 'middle'
        ELSE 'high' END, count(*) FROM cpu GROUP BY 1 ORDER BY 1
      """),
  OTHER_UNIT(
      """
      SELECT tags_id, avg(usage_user * 1.8 + 32) FROM cpu GROUP BY 1 ORDER BY 1
      """),
  DEVIATION(
      """
      SELECT tags_id, stddev(usage_user) FROM cpu GROUP BY 1 ORDER BY 1
      """),
  LEVELS(
      """
      SELECT name, count(*) FROM cpu
        JOIN (VALUES ('low', 0, 30), ('middle', 30, 70), ('high', 70, 101)) l (name, low, high)
          ON usage_user >= low AND usage_user < high GROUP BY 1 ORDER BY 1
      """),
  OUTLIERS(
      """
      SELECT tags_id, count(*)
        FROM cpu, (SELECT avg(usage_user) AS mean, stddev(usage_user) AS spread FROM cpu) s
        WHERE abs(usage_user - mean) > 1.6 * spread GROUP BY 1 ORDER BY 1
      """),
  COLUMNS_AS_ROWS(
      """
      SELECT metric, avg(value) FROM cpu, LATERAL (
          VALUES ('user', usage_user), ('system', usage_system), ('idle', usage_idle)
        ) m (metric, value) GROUP BY 1 ORDER BY 1
      """),
  BY_LABEL(
      """
      SELECT label, avg(usage_user) FROM cpu JOIN tags t ON t.id = tags_id,
        unnest(string_to_array(t.datacenter, '-')) l (label) GROUP BY 1 ORDER BY 1
      """),
  LAST_PEAKS(
      """
      SELECT time, tags_id FROM cpu, (SELECT max(time) AS newest FROM cpu) n
        WHERE time < newest - interval '1 minute' AND usage_user > 90 ORDER BY 1 DESC, 2 LIMIT 10
      """),
  COUNTERS(
      """
      SELECT tags_id, delta(counter_agg(time, usage_user)) FROM cpu GROUP BY 1 ORDER BY 1
      """);

  private final String sql;

  PanelQuery(String sql) {
    this.sql = sql;
  }

  @Override
  public String sql() {
    return sql;
  }

  @Override
  public boolean suits(TargetDialect dialect) {
    return this != COUNTERS || dialect == TargetDialect.TIMESCALE;
  }
}
