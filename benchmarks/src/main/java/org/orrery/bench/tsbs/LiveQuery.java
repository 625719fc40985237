package org.orrery.bench.tsbs;

import java.util.Locale;
import java.util.SplittableRandom;

/**
 * What dashboards ask of the newest rows. {@code :time} is another moment in each run, so nothing
 * that a server has kept of an earlier answer helps. {@code :name} is another name, so no kept plan
 * does.
 */
enum LiveQuery {
  NEWEST_ROWS("SELECT * FROM cpu ORDER BY time DESC, tags_id LIMIT 20"),
  ROWS_BEFORE("SELECT * FROM cpu WHERE time < :time ORDER BY time DESC, tags_id LIMIT 20"),
  EXTREMES("SELECT min(time), max(time), max(usage_user) FROM cpu"),
  ALL_HOSTS_THEN(
      """
      SELECT sum(usage_user) FROM tags t, LATERAL (SELECT usage_user FROM cpu
        WHERE tags_id = t.id AND time <= :time ORDER BY time DESC LIMIT 1) c
      """),
  SOME_HOSTS_THEN(
      """
      SELECT id, (SELECT usage_user FROM cpu WHERE tags_id = t.id AND time <= :time
        ORDER BY time DESC LIMIT 1) FROM tags t WHERE id % 10 = 0 ORDER BY id
      """),
  LAST_SEEN("SELECT id, (SELECT max(time) FROM cpu WHERE tags_id = t.id) FROM tags t ORDER BY id"),
  STEPS_OF_CHOSEN(
      """
      SELECT time, tags_id, usage_user - lag(usage_user) OVER (PARTITION BY tags_id ORDER BY time)
        FROM cpu JOIN tags t ON t.id = tags_id WHERE t.region = 'eu-west-1'
        ORDER BY time DESC, tags_id LIMIT 20
      """),
  NEWEST_STEPS(
      """
      SELECT DISTINCT ON (tags_id) tags_id,
          usage_user - lag(usage_user) OVER (PARTITION BY tags_id ORDER BY time)
        FROM cpu ORDER BY tags_id, time DESC
      """),
  LAST_THREE_BY_NAME(
      """
      SELECT hostname, time, usage_user FROM (SELECT t.hostname, time, usage_user,
          row_number() OVER (PARTITION BY t.hostname ORDER BY time DESC) AS n
        FROM cpu JOIN tags t ON t.id = tags_id) s WHERE n <= 3 ORDER BY 1, 2
      """),
  NEW_STATEMENT(
      """
      SELECT t.hostname, max(usage_user) AS :name FROM tags t JOIN cpu ON tags_id = t.id
        WHERE t.id = 3 AND time BETWEEN :time AND :time + INTERVAL '1 min' GROUP BY 1 ORDER BY 1
      """);

  private final String sql;

  LiveQuery(String sql) {
    this.sql = sql;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String sql(CpuData data, int run) {
    long millis = new SplittableRandom(data.seed() + run).nextLong(data.duration().toMillis());
    return sql.replace(":time", "TIMESTAMPTZ '" + data.start().plusMillis(millis) + "'")
        .replace(":name", "run_" + run);
  }
}
