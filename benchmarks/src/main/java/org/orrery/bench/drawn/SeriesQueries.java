package org.orrery.bench.drawn;

import java.util.ArrayList;

/** Draws a query on one table of {@code series.sql}. Each order leaves no ties. */
final class SeriesQueries {
  private static final String TIMES =
      """
      time >= :moment AND time < timestamptz :moment + interval '{1 min|10 min|1 hour|1 day}'
      time {<|>|=} :moment
      time {<|>} :moment
      time > '2024-01-28 18:00'
      time IN (:moment, '2024-01-#27 #23:00')
      (time, sensor) > (:moment, 7)
      time > (SELECT max(time) FROM :table) - interval '5 min'
      """;

  private static final String KEYS =
      """
      sensor = #550
      sensor {=|>|<>} #500
      sensor {IN (#500, #500, #500)|BETWEEN 70 AND 73}
      sensor = (SELECT id FROM sensors WHERE name = 's#500')
      sensor IN (SELECT id FROM sensors WHERE site = #49)
      tag {= 't#20000'|IN ('t#999', 't#9999')|LIKE 't1#999%'}
      serial {= #99999|> #99999|BETWEEN 5000 AND 5500}
      {(sensor = #500 OR tag = 't#999')|(sensor, time) > (#500, :moment)|state = 'fault'}
      """;

  private static final String VALUES =
      """
      value {> 99.9|> 60|IS NULL|IS NOT NULL}
      state {= 'idle'|<> 'on'|IN ('fault', 'idle')}
      level {= 5|< 100}
      """;

  private static final String ORDERS =
      """
      time{| DESC| DESC| DESC NULLS LAST}
      time{| DESC}{|, sensor}
      :key{| DESC}, time{| DESC}
      {|value, |value DESC, }serial{| DESC}
      """;

  private static final String PAGE = "SELECT * :rows ORDER BY :order :limit{|||| OFFSET 100}";

  private static final String OTHERS =
      """
      SELECT {min(:column)|max(:column)|min(:column), max(:column)} :rows
      SELECT count(*), sum(level) :rows
      SELECT EXISTS (SELECT :rows)
      SELECT DISTINCT :column :rows ORDER BY 1{| DESC} :limit
      SELECT DISTINCT ON (:key) * :rows ORDER BY :key, time{| DESC} :limit
      SELECT :key, {count(*)|max(time)|max(value)} :rows GROUP BY 1 ORDER BY 1{| DESC} :limit
      SELECT date_trunc('{minute|hour|day}', time), max(value) :rows GROUP BY 1 ORDER BY 1{| DESC} :limit
      SELECT time, lag(value) OVER (ORDER BY time) :rows ORDER BY time :limit
      SELECT time, lag(value) OVER (PARTITION BY sensor ORDER BY time) :rows ORDER BY sensor, time :limit
      SELECT * FROM :table WHERE time = (SELECT max(time) :rows)
      SELECT id, (SELECT level FROM (SELECT * :rows) r WHERE sensor = id ORDER BY time{| DESC} LIMIT 1) \
      FROM sensors WHERE site = 3
      SELECT id FROM sensors WHERE site = 3 AND {|NOT }EXISTS (SELECT FROM (SELECT * :rows) r WHERE sensor = id)
      SELECT time, (SELECT value FROM :table WHERE :key = r.:key AND time < r.time ORDER BY time DESC LIMIT 1) \
      FROM (SELECT * :rows ORDER BY :order LIMIT 20) r
      """;

  private SeriesQueries() {}

  static DrawnQuery draw(Draws draws) {
    var conditions = new ArrayList<String>();
    if (draws.chance(55)) {
      conditions.add(draws.line(TIMES));
    }
    if (draws.chance(65)) {
      conditions.add(draws.line(KEYS));
    }
    if (draws.chance(30)) {
      conditions.add(draws.line(VALUES));
    }
    return DrawnQuery.of(
        draws
            .line(draws.chance(35) ? PAGE : OTHERS)
            .replace(":rows", "FROM :table" + Draws.where(conditions))
            .replace(":order", draws.line(ORDERS))
            .replace(":limit", draws.text("LIMIT {1|10|100|1000}"))
            .replace(":moment", draws.text("'2024-01-#27 #23:00'"))
            .replace(":column", draws.text("{time|sensor|tag|serial|value|state}"))
            .replace(":key", draws.text("{sensor|sensor|tag|state}"))
            .replace(":table", draws.text("{plain|by_time|by_sensor|by_day|indexed_late}")));
  }
}
