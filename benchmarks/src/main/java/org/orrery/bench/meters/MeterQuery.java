package org.orrery.bench.meters;

import java.util.Locale;

/** What people ask of the readings of many meters. */
enum MeterQuery {
  CONSUMPTION(
      """
      SELECT count(*) FROM (SELECT kwh - lag(kwh) OVER (PARTITION BY meter ORDER BY time) AS used
      FROM readings) steps WHERE used > 1.55
      """),
  CONSUMPTION_BY_REGION(
      """
      SELECT region, max(used) FROM (SELECT region, kwh - lag(kwh) OVER (PARTITION BY meter ORDER
      BY time) AS used FROM readings JOIN meters USING (meter)) steps GROUP BY 1 ORDER BY 1
      """),
  HOURLY(
      """
      SELECT count(*), max(kwh) FROM (SELECT max(kwh) AS kwh FROM readings GROUP BY meter,
      date_trunc('hour', time)) hours
      """),
  LEVELS(
      """
      SELECT sum(levels) FROM (SELECT count(DISTINCT volts) AS levels FROM readings GROUP BY meter)
      counted
      """),
  EXPORT("SELECT max(kwh) FROM (SELECT * FROM readings ORDER BY meter, time OFFSET 1) sorted"),
  NEWEST_OF_TENANT(
      """
      SELECT max(kwh) FROM meters m, LATERAL (SELECT kwh FROM readings r WHERE r.meter = m.meter
      ORDER BY time DESC LIMIT 1) newest WHERE tenant = 7
      """),
  NEWEST_OF_REGION(
      """
      SELECT max(kwh) FROM meters m, LATERAL (SELECT kwh FROM readings r WHERE r.meter = m.meter
      ORDER BY time DESC LIMIT 1) newest WHERE region = 7
      """),
  EXTENT("SELECT count(*), min(time), max(time) FROM readings");

  private final String sql;

  MeterQuery(String sql) {
    this.sql = sql;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String sql() {
    return sql;
  }
}
