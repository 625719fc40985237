package org.orrery.bench.events;

import java.util.Locale;
import org.orrery.bench.target.TargetDialect;

/**
 * What people ask of a log of page views. A {@code #} stands for the number of the run, so that a
 * server cannot reuse what it has found before.
 */
enum EventQuery {
  VISITORS("SELECT count(DISTINCT visitor) FROM views"),
  DAILY_VISITORS(
      "SELECT time::date, count(DISTINCT visitor), count(*) FROM views GROUP BY 1 ORDER BY 1"),
  TOP_VISITORS(
      """
      SELECT visitor, count(*), avg(seconds), stddev(seconds) FROM views GROUP BY 1 ORDER BY 2
      DESC, 1 LIMIT 10
      """),
  TOP_PAGES("SELECT url, count(*) FROM views GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT 10"),
  DUPLICATES("SELECT count(*) FROM (SELECT id FROM views GROUP BY 1 HAVING count(*) > 1) twice"),
  PAIRS("SELECT count(DISTINCT (visitor, site)) FROM views"),
  PATHS(
      """
      SELECT max(array_length(sites, 1)) FROM (SELECT array_agg(site) AS sites FROM views GROUP
      BY visitor) paths
      """),
  COHORTS(
      """
      SELECT began, count(*) FROM views JOIN (SELECT visitor, min(time)::date AS began FROM
      views GROUP BY 1) firsts USING (visitor) GROUP BY 1 ORDER BY 1
      """),
  FIRST_VIEWS(
      """
      SELECT count(*) FROM views v WHERE NOT EXISTS (SELECT 1 FROM views e WHERE e.visitor =
      v.visitor AND e.time < v.time)
      """),
  DEEP_PAGE("SELECT * FROM views WHERE site <> # ORDER BY time DESC, id LIMIT 20 OFFSET 50000"),
  LIKE("SELECT count(*) FROM views WHERE url LIKE '%search%#%'"),
  ILIKE("SELECT count(*) FROM views WHERE url ILIKE '%Search_All%#%'"),
  REGEX("SELECT count(*) FROM views WHERE regexp_like(url, '(search|lookup)_all/[0-9]+#')"),
  FAILED_PAGES("SELECT count(*) FROM views WHERE url LIKE '%catalog%#%' AND status <> 200"),
  SAME_SEARCH("SELECT count(*) FROM views WHERE url LIKE '%search%'"),
  NEW_FIELD("SELECT avg(coalesce(details ->> 'millis', '#')::float8) FROM views"),
  SAME_FIELDS(
      """
      SELECT details ->> 'country', avg((details ->> 'millis')::float8) FROM views WHERE site <> #
      GROUP BY 1 ORDER BY 1
      """);

  private final String sql;

  EventQuery(String sql) {
    this.sql = sql;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String sql(TargetDialect dialect, int run) {
    String text = sql.replace("#", Integer.toString(run));
    return dialect == TargetDialect.DUCKDB ? text.replace("regexp_like", "regexp_matches") : text;
  }
}
