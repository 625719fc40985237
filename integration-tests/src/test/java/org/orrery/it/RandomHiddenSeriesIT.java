package org.orrery.it;

import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The first and last rows of series are PostgreSQL's where joins, unions and windows lie between
 * them and their reader.
 */
@Timeout(3600)
class RandomHiddenSeriesIT extends DrawnStatements {

  private static final int QUERIES = USUAL_COUNT / 32;
  private static final int LAST_TIME = 12_000;

  /**
   * Devices 0 to 7 are steady and have ties, 8 has stopped, 9 begins late, 10 is rare and in no
   * list, and one has no number. Devices 11 to 14 have no readings. Two have no name.
   */
  private static final List<String> TABLES =
      List.of(
          "CREATE TABLE devices (id int PRIMARY KEY, name varchar(9) UNIQUE, site int)",
          "INSERT INTO devices SELECT g, CASE WHEN g NOT IN (5, 8) THEN 'd' || g END,"
              + " nullif(g % 5, 4) FROM generate_series(0, 14) g WHERE g <> 10",
          "CREATE TABLE owners AS SELECT g / 2 AS device, g % 2 AS n, 'o' || g % 3 AS name,"
              + " g * 700 AS since FROM generate_series(1, 19) g",
          "CREATE TABLE readings (id int NOT NULL, t int NOT NULL, device int, state int,"
              + " v float8)",
          "CREATE INDEX ON readings (device, t)",
          "CREATE TABLE by_hand AS SELECT -100 - g AS id, nullif(g * 1300, 2600) AS t,"
              + " g % 3 * 4 AS device, 0 AS state, g::float8 AS v FROM generate_series(0, 10) g",
          "SET jit = off",
          "SET work_mem = '64MB'");

  private static final String READINGS =
      """
      INSERT INTO readings
      SELECT g, g / 12, CASE WHEN g < 9000 AND g %% 13 = 0 THEN 8
        WHEN g > 130000 AND g %% 13 = 0 THEN 9 WHEN g %% 40000 = 7 THEN 10
        WHEN g %% 3001 > 0 THEN g %% 8 END, g / 70 %% 2, nullif(g * 37 %% 701, 3)
      FROM generate_series(%d, %d) g
      """;

  /** Holds for no true row: the steady devices have neighbours, except at the ends. */
  private static final String LACKS_NEIGHBOUR =
      "device IN (0, 1, 3) AND t BETWEEN 100 AND %d AND %%s(id) OVER w IS NULL"
          .formatted(LAST_TIME - 100);

  @BeforeAll
  void load() throws SQLException {
    runOnBoth(TABLES);
    run(ours(), "SELECT create_hypertable('readings', by_range('t', 2000))");
    runOnBoth(List.of(READINGS.formatted(0, 139_999)));
    run(ours(), "CHECKPOINT");
    runOnBoth(List.of(READINGS.formatted(140_000, 12 * LAST_TIME), "ANALYZE"));
  }

  private void compare(Supplier<String> queries) throws SQLException {
    assertSameAround(
        List.of(
            "DELETE FROM readings WHERE device = 2 AND t > 9000",
            "UPDATE readings SET t = t + 3000 WHERE id IN (4, 143998, 130005)",
            "UPDATE devices SET site = 3 WHERE id IN (0, 8)"),
        QUERIES,
        queries);
  }

  @Test
  void firstRowsOfJoinsAndUnions() throws SQLException {
    compare(() -> firstRows(joined(readings())));
  }

  @Test
  void firstRowsOfWindows() throws SQLException {
    compare(() -> firstRows(windowed()));
  }

  @Test
  void rangesOfWindows() throws SQLException {
    compare(
        () -> {
          int from = random.nextBoolean() ? LAST_TIME - random.nextInt(30) : time();
          return "SELECT id, v FROM (%s) s WHERE t BETWEEN %d AND %d%s ORDER BY 1"
              .formatted(windowed(), from, from + random.nextInt(40), oneOf("", "", ofDevice()));
        });
  }

  @Test
  void windowsOfOneEnd() throws SQLException {
    compare(
        () -> {
          String key = key();
          String order = "t %1$s, id %1$s".formatted(oneOf("", "DESC"));
          String frame =
              oneOf(
                  "",
                  "ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING",
                  "ROWS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING",
                  "ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING");
          String rows = joined(readings());
          return oneOf(
              ("SELECT count(*), sum(x) FROM (SELECT DISTINCT %1$s, %2$s(id) OVER (PARTITION BY"
                      + " %1$s ORDER BY %3$s %4$s) AS x FROM (%5$s) s) e")
                  .formatted(key, oneOf("first_value", "last_value"), order, frame, rows),
              ("SELECT count(*), sum(id), sum(y) FROM (SELECT id, t, %s(t) OVER w AS x, %s OVER w"
                      + " AS y FROM (%s) s WINDOW w AS (PARTITION BY %s)) e WHERE t = x")
                  .formatted(
                      oneOf("min", "max"), oneOf("max(t)", "min(t)", "count(*)"), rows, key));
        });
  }

  /** A query of the first few of some rows, overall or for each key. */
  private String firstRows(String rows) {
    String key = key();
    String order = "t " + oneOf("", "DESC", "DESC", "DESC NULLS LAST", "NULLS FIRST");
    String from = "FROM (%s) s WHERE true%s".formatted(rows, oneOf("", "", "", ofDevice()));
    int count = 1 + random.nextInt(5);
    String rank =
        "%s OVER (PARTITION BY %s ORDER BY %s) AS n"
            .formatted(oneOf("rank()", "dense_rank()"), key, order);
    String number =
        "row_number() OVER (PARTITION BY %s ORDER BY %s, id) AS n".formatted(key, order);
    String neighbour =
        "%s OVER (PARTITION BY %s ORDER BY t %s, id) AS v"
            .formatted(call(), oneOf(key, "device"), oneOf("", "DESC"));
    String bound =
        oneOf("n <= %d", "n = %d", "%d > n", "n IN (1, %d)", "(n = 2 OR n < %d)").formatted(count);
    return oneOf(
        "SELECT id, v, n FROM (SELECT id, v, %s %s) e WHERE %s ORDER BY 1"
            .formatted(oneOf(rank, number), from, bound),
        "SELECT id, v, n FROM (SELECT id, %s %s) e WHERE %s ORDER BY 1"
            .formatted(oneOf(number + ", " + neighbour, neighbour + ", " + rank), from, bound),
        "WITH e AS (SELECT id, v, %s %s) SELECT id, v FROM e WHERE n = 1".formatted(number, from)
            + " UNION ALL SELECT id, v FROM e WHERE %s ORDER BY 1".formatted(bound),
        "SELECT DISTINCT ON (%1$s) id, v %2$s ORDER BY %1$s, %3$s, id".formatted(key, from, order),
        "SELECT id, v %s ORDER BY %s%s, id LIMIT %d OFFSET %d"
            .formatted(from, oneOf("", key + ", "), order, 3 * count, random.nextInt(3)),
        "SELECT (array_agg(v ORDER BY %1$s, id))[%2$s]::text %3$s GROUP BY %4$s ORDER BY %4$s"
            .formatted(order, oneOf("%d", "2:%d", ":%d").formatted(count), from, key),
        "SELECT DISTINCT %1$s %2$s ORDER BY %1$s".formatted(key, from),
        "SELECT %1$s(t) %2$s GROUP BY %3$s ORDER BY %3$s"
            .formatted(oneOf("min", "max"), from, key));
  }

  /** Rows whose {@code v} comes from their neighbours, joined before or after that. */
  private String windowed() {
    boolean isJoinedFirst = random.nextBoolean();
    String readings = readings();
    String rows = isJoinedFirst ? joined(readings) : readings;
    String partition = isJoinedFirst ? key() : oneOf("device", "device", "device, state");
    String check =
        rows.contains("WHERE") || rows.contains("since")
            ? "0"
            : "0 / CASE WHEN %s THEN 0 ELSE 1 END"
                .formatted(LACKS_NEIGHBOUR.formatted(oneOf("lag", "lead")));
    String call =
        random.nextInt(3) > 0
            ? call() + " OVER w"
            : "%s OVER (w %s)".formatted(oneOf("sum(v)", "count(*)"), frame());
    String window =
        ("SELECT id, t, device, state, %s%s + %s AS v FROM (%s) s"
                + " WINDOW w AS (PARTITION BY %s ORDER BY t %s, id)")
            .formatted(
                isJoinedFirst ? "name, site, " : "",
                call,
                oneOf(check, "0"),
                rows,
                partition,
                oneOf("", "", "DESC", "NULLS FIRST"));
    return isJoinedFirst ? window : joined(window);
  }

  private String call() {
    return oneOf("lag(v)", "lag(v)", "lead(v)", "lag(id, 3)", "lead(id, 2)", "row_number()");
  }

  private String frame() {
    return oneOf(
        "ROWS 2 PRECEDING",
        "ROWS BETWEEN 1 PRECEDING AND 3 FOLLOWING",
        "GROUPS 2 PRECEDING",
        "ROWS UNBOUNDED PRECEDING");
  }

  private String readings() {
    String all = "SELECT id, t, device, state, v FROM readings";
    int time = time();
    return oneOf(
        all,
        all,
        all,
        all + " WHERE " + oneOf("v > 350", "v > 699 AND device <> 1", "state = 1", "t < " + time),
        "%1$s WHERE t < %2$d UNION ALL %1$s WHERE t >= %2$d".formatted(all, time),
        all + " UNION ALL SELECT * FROM by_hand");
  }

  /** Some readings with a name and a site. */
  private String joined(String readings) {
    String columns = "SELECT %s AS id, t, %s AS device, state, v, %s AS name, %s AS site FROM ";
    String ofDevices =
        columns.formatted("coalesce(r.id, -d.id)", oneOf("r.device", "d.id"), "d.name", "d.site");
    String r = "(" + readings + ") r";
    return oneOf(
        ofDevices + r + " JOIN devices d ON d.id = r.device",
        ofDevices
            + r
            + " JOIN devices d ON d.id = r.device"
            + oneOf(" AND d.site <> state", ofSite()),
        ofDevices + r + oneOf(" LEFT", " RIGHT", " FULL") + " JOIN devices d ON d.id = r.device",
        ofDevices + r + " LEFT JOIN devices d ON d.id = r.device AND d.site > state",
        columns.formatted("2 * r.id + o.n", "r.device", "o.name", "o.n")
            + r
            + " JOIN owners o ON o.device = r.device"
            + oneOf("", " AND t > since", " AND since >= t", " AND t > since AND t < 9 * since"),
        columns.formatted("2 * r.id + coalesce(o.n, 0)", "r.device", "o.name", "o.n")
            + r
            + " LEFT JOIN owners o ON o.device = r.device AND t >= since",
        columns.formatted(
                "id", "device", "(SELECT name FROM devices d WHERE d.id = device)", "state")
            + r
            + " WHERE "
            + oneOf(
                "device NOT IN (SELECT id FROM devices WHERE site = 3)",
                "(state = 0 OR device IN (SELECT id FROM devices WHERE site = 1))",
                "t > (SELECT min(since) FROM owners o WHERE o.device = r.device)",
                "t < (SELECT max(since) FROM owners o WHERE o.device = r.device)",
                "EXISTS (SELECT FROM owners o WHERE o.device = r.device AND t >= since)",
                "NOT EXISTS (SELECT FROM owners o WHERE o.device = r.device AND t >= since)"),
        columns.formatted("id", "device", "'d' || device", "device % 3")
            + r
            + oneOf(
                "",
                " WHERE device IN (SELECT id FROM devices d WHERE true%s)".formatted(ofSite()),
                " WHERE NOT EXISTS (SELECT FROM devices d WHERE d.id = device%s)"
                    .formatted(ofSite())));
  }

  private String key() {
    return oneOf("device", "device", "device", "name", "site", "device, state", "name, device");
  }

  private String ofSite() {
    return oneOf(" AND d.site = 3", " AND d.name ~ 'd[0-39]$'", " AND d.site IS DISTINCT FROM 1");
  }

  private String ofDevice() {
    return oneOf(" AND name = 'd1'", " AND site = 3", " AND site IS NULL", " AND name ~ '[39]'");
  }

  private int time() {
    return random.nextInt(LAST_TIME + 20);
  }
}
