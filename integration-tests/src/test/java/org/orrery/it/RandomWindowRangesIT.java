package org.orrery.it;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A window's results in a range of time, and for the first rows of each series, are PostgreSQL's,
 * however far away the rows lie that its calls read.
 */
@Timeout(3600)
class RandomWindowRangesIT extends DrawnStatements {

  private static final int QUERIES = USUAL_COUNT / 4;
  private static final int MINUTES = 18_000;

  /**
   * Series 0 to 3 are steady and have ties, 7 has stopped, 8 begins late, 9 is rare, and one has no
   * name. The clocks of Berlin go back in the middle. The hour that they repeat has no rows:
   * PostgreSQL never moves a frame backwards.
   */
  private static final String TABLE =
      """
      CREATE TABLE readings AS
      SELECT g AS id, timestamptz '2025-10-20 00:00+00' + g / 8 * interval '1 minute' AS t,
        CASE WHEN g % 20000 = 19900 THEN 9 WHEN g % 3001 = 5 THEN NULL
          WHEN g < 9000 AND g % 5 = 0 THEN 7 WHEN g > 130000 AND g % 9 = 0 THEN 8
          ELSE g % 4 END AS device,
        'site ' || g / 50000 AS site, nullif(g * 37 % 701, 3) AS v
      FROM generate_series(0, 143999) g WHERE g / 8 NOT BETWEEN 8640 AND 8760
      """;

  @Test
  void answersAreThoseOfPostgres() throws SQLException {
    runOnBoth(
        List.of(
            TABLE,
            "ALTER TABLE readings ALTER t SET NOT NULL, ALTER id SET NOT NULL",
            "CREATE INDEX ON readings (device, t)",
            "SET timezone = 'Europe/Berlin'",
            "SET jit = off"));
    run(
        ours(),
        "SELECT create_hypertable('readings', by_range('t', interval '1 day'),"
            + " migrate_data => true)");
    run(ours(), "CHECKPOINT");
    runOnBoth(
        List.of(
            "ANALYZE readings",
            "BEGIN",
            "DELETE FROM readings WHERE device = 2 AND id BETWEEN 60000 AND 75000",
            "UPDATE readings SET v = v + 1 WHERE id % 7 = 0 AND id > 143000"));
    for (int i = 0; i < QUERIES; i++) {
      assertSameRows(random.nextInt(3) == 0 ? firstOfSeries() : inRange());
    }
    runOnBoth(List.of("ROLLBACK"));
  }

  private String inRange() {
    boolean isById = random.nextInt(8) == 0;
    String partition = oneOf("", "device", "device", "device, site", "device % 3");
    String window = window(partition, isById ? "id" : "t", List.of());
    int from =
        random.nextInt(4) == 0 ? 7200 + random.nextInt(3000) : random.nextInt(MINUTES + 20) - 10;
    int to = from + random.nextInt(200) - 5;
    String range =
        isById
            ? "id BETWEEN %d AND %d".formatted(8 * from, 8 * to)
            : oneOf(
                "t BETWEEN %s AND %s".formatted(time(from), time(to)),
                "t > %s AND t < %s".formatted(time(from), time(to)),
                "t = " + time(from),
                "t IN (%s, %s)".formatted(time(from), time(to)),
                "t >= " + time(MINUTES - random.nextInt(300)),
                "t <= " + time(random.nextInt(300)));
    return summary(window, range + oneOf("", "", " AND device = 3", " AND w % 2 = 0"));
  }

  private String firstOfSeries() {
    String counter = oneOf("row_number()", "row_number()", "rank()", "dense_rank()");
    String window = window(oneOf("device", "device, site"), "t", List.of(counter));
    return summary(window, oneOf("n = 1", "n <= 3", "n < 20", "n = 2 AND w > 300", "n <= 200"));
  }

  private String summary(String window, String condition) {
    return oneOf(
            "SELECT * FROM (%s) s WHERE %s ORDER BY id",
            "SELECT * FROM (%s) s WHERE %s ORDER BY t DESC, id LIMIT 5",
            "SELECT device, count(w), sum(w) FROM (%s) s WHERE %s GROUP BY 1 ORDER BY 1")
        .formatted(window, condition);
  }

  /** Rows with a column w, and n if there is a counter. */
  private String window(String partition, String key, List<String> counters) {
    String direction = oneOf("", " DESC");
    boolean hasTies = random.nextInt(3) == 0 && !counters.contains("row_number()");
    var calls = new ArrayList<String>();
    counters.forEach(counter -> calls.add(counter + " OVER o AS n"));
    boolean isAlone = !counters.isEmpty() && random.nextInt(3) == 0;
    calls.add((isAlone ? "v" : hasTies ? ofPeers(key) : ofRows()) + " AS w");
    if (!isAlone && random.nextInt(3) == 0) {
      calls.add((hasTies ? ofPeers(key) : ofRows()) + " AS other");
    }
    return "SELECT id, t, device, %s FROM readings%s WINDOW o AS (%s ORDER BY %s%s)"
        .formatted(
            String.join(", ", calls),
            oneOf("", "", "", " WHERE device = 1", " WHERE v > 690", " WHERE device > 2"),
            partition.isEmpty() ? "" : "PARTITION BY " + partition,
            key + direction,
            hasTies ? "" : ", id" + direction);
  }

  /** A call whose result does not depend on the order of ties. */
  private String ofPeers(String key) {
    String distance = key.equals("id") ? "9" : oneOf("'7 minutes'", "'1 day'", "'1 day -23 hours'");
    return oneOf(
        "sum(v) OVER o",
        "sum(v) OVER (o RANGE CURRENT ROW)",
        "sum(v) OVER (o GROUPS 2 PRECEDING)",
        "sum(v) OVER (o RANGE %s PRECEDING)".formatted(distance),
        "sum(v) OVER (o RANGE BETWEEN %1$s PRECEDING AND %1$s FOLLOWING)".formatted(distance),
        "sum(v) OVER (o RANGE BETWEEN %1$s PRECEDING AND %1$s PRECEDING)".formatted(distance),
        "count(*) OVER (o ROWS 3 PRECEDING) / 9",
        "(1000 * cume_dist() OVER o)::int");
  }

  private String ofRows() {
    return oneOf(
        "lag(v) OVER o",
        "lead(v) OVER o",
        "lag(v, 4, 0) OVER o",
        "lag(v, -2) OVER o",
        "lead(v, v % 3) OVER o",
        "first_value(v) OVER o",
        "row_number() OVER o",
        "ntile(500) OVER o",
        "sum(v) OVER (o ROWS BETWEEN 2 PRECEDING AND 5 FOLLOWING)",
        "sum(v) OVER (o ROWS BETWEEN 9 PRECEDING AND 6 PRECEDING)",
        "sum(v) OVER (o ROWS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING)");
  }

  private static String time(int minutes) {
    return "timestamptz '2025-10-20 00:00+00' + %d * interval '1 minute'".formatted(minutes);
  }
}
