package org.orrery.it;

import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Series that other tables choose, and their first and last rows, are PostgreSQL's in each way of
 * asking for them.
 */
@Timeout(3600)
class RandomChosenSeriesIT extends DrawnStatements {

  private static final int QUERIES = USUAL_COUNT / 4;
  private static final int LAST_TIME = 3_000;

  /**
   * Devices 0 to 7 are steady and have ties, 8 has stopped, 9 begins late, and 10 is in no list.
   * Devices 11 to 59 have no readings. A reading's name is its device's, but for some NULLs.
   */
  private static final List<String> TABLES =
      List.of(
          "CREATE TABLE sites (id int PRIMARY KEY, region text)",
          "INSERT INTO sites SELECT g, 'r' || g % 3 FROM generate_series(0, 4) g",
          "CREATE TABLE devices (id bigint PRIMARY KEY, name varchar(9) UNIQUE, site int, twin"
              + " int)",
          "INSERT INTO devices SELECT g, nullif('d' || g, 'd5'), nullif(g % 6, 5), nullif(g / 2, 1)"
              + " FROM generate_series(0, 59) g WHERE g <> 10",
          "CREATE TABLE readings (id int NOT NULL, t int NOT NULL, device int NOT NULL, name text,"
              + " state int, v int)",
          "CREATE INDEX ON readings (device, t)",
          "CREATE INDEX ON readings (name, t)",
          "CREATE TABLE visits (id int PRIMARY KEY, reading int, device int)",
          "CREATE INDEX ON visits (device)",
          "INSERT INTO visits SELECT g, g * 7, g % 4000 FROM generate_series(1, 9000) g",
          "SET jit = off");

  private static final String READINGS =
      """
      INSERT INTO readings
      SELECT g, g / 12, d, CASE WHEN g %% 997 > 0 THEN 'd' || d END, g / 700 %% 3,
        nullif(g * 37 %% 701, 3)
      FROM generate_series(%d, %d) g, LATERAL (SELECT CASE WHEN g < 9000 AND g %% 13 = 0 THEN 8
        WHEN g > 30000 AND g %% 13 = 0 THEN 9 WHEN g %% 499 = 0 THEN 10 ELSE g %% 8 END) x (d)
      """;

  @BeforeAll
  void load() throws SQLException {
    runOnBoth(TABLES);
    run(ours(), "SELECT create_hypertable('readings', by_range('t', 500))");
    runOnBoth(List.of(READINGS.formatted(0, 32_999)));
    run(ours(), "CHECKPOINT");
    runOnBoth(List.of(READINGS.formatted(33_000, 12 * LAST_TIME), "ANALYZE"));
  }

  private void compare(Supplier<String> queries) throws SQLException {
    assertSameAround(
        List.of(
            "DELETE FROM readings WHERE device = 2 AND t > 2400",
            "UPDATE readings SET t = t + 900 WHERE id IN (3, 35999, 30004)",
            "UPDATE devices SET site = 3 WHERE id IN (0, 8)",
            "INSERT INTO devices VALUES (10, 'd10', 1, NULL)"),
        QUERIES,
        queries);
  }

  @Test
  void chosenSeries() throws SQLException {
    compare(
        () -> {
          String from = chosen().replace("readings r", oneOf("readings", view()) + " r");
          return ofRows().formatted(from + oneOf("", "", "", " AND " + ofReading("r")));
        });
  }

  @Test
  void endsOfSeries() throws SQLException {
    compare(
        () -> {
          String shared = oneOf("", "", " AND " + ofReading("@"));
          String own = oneOf("", "", "", " AND " + ofReading("r"));
          String from = oneOf("readings r WHERE true", chosen());
          String inner = series() + oneOf(shared, shared, " AND " + ofReading("@"));
          return "SELECT r.id FROM %s%s%s AND %s ORDER BY 1"
              .formatted(from, shared.replace("@", "r"), own, atEnd(inner.replace("@", "x")));
        });
  }

  @Test
  void endsOfEachDevice() throws SQLException {
    compare(
        () ->
            "SELECT d.id, (SELECT %s FROM readings x WHERE %s%s) FROM devices d ORDER BY 1"
                .formatted(
                    oneOf("max(t)", "min(t)", "max(t) + 1", "coalesce(min(t), -1)", "max(v)"),
                    oneOf("x.device = d.id", "x.name = d.name", "x.device = d.twin"),
                    oneOf("", "", " AND " + ofReading("x"))));
  }

  @Test
  void listsThatManyRowsShare() throws SQLException {
    compare(
        () ->
            ("SELECT found, count(*), sum(id) FROM (SELECT r.id, %s (SELECT %s FROM readings x"
                    + " WHERE x.device = r.device ORDER BY x.t, x.id LIMIT %s) AS found"
                    + " FROM readings r WHERE r.t %s) s GROUP BY 1 ORDER BY 1")
                .formatted(
                    oneOf("r.v IN", "r.v NOT IN", "r.id IN"),
                    oneOf("x.v", "x.v", "x.id"),
                    oneOf("0", "3", "70", "300"),
                    oneOf("< 40", "BETWEEN 700 AND 720", "> 2980")));
  }

  @Test
  void pagesOfJoinsWithFewPartners() throws SQLException {
    compare(
        () -> {
          int first = random.nextInt(4_100);
          return "SELECT %s ORDER BY 1 %s, 2 LIMIT %d"
              .formatted(
                  oneOf(
                      "r.t, count(d.site) FROM readings r JOIN devices d ON d.id = r.device WHERE "
                          + ofDevice()
                          + oneOf("", " AND " + ofReading("r"))
                          + " GROUP BY 1",
                      "r.t, v.id FROM readings r JOIN visits v USING (device) WHERE v.id < "
                          + random.nextInt(30),
                      "a.id, b.id FROM visits a JOIN visits b ON a.device = b.id WHERE b.id BETWEEN"
                          + " %d AND %d".formatted(first, first + random.nextInt(400))
                          + oneOf("", " AND a.reading % 3 = 0")),
                  oneOf("", "DESC"),
                  1 + random.nextInt(12));
        });
  }

  /** A query of the rows {@code r} that a FROM and WHERE give. */
  private String ofRows() {
    return oneOf(
        "SELECT count(*), sum(r.v) FROM %s",
        "SELECT min(r.t), max(r.t) FROM %s",
        "SELECT r.id FROM %s ORDER BY r.device, r.t DESC, r.id LIMIT 7",
        "SELECT r.t / 100, max(r.v) FROM %s GROUP BY 1 ORDER BY 1 DESC LIMIT 3",
        "SELECT DISTINCT ON (r.device) r.id FROM %s ORDER BY r.device, r.t DESC, r.id",
        "SELECT * FROM (SELECT r.id, rank() OVER (PARTITION BY r.device ORDER BY r.t DESC) AS n"
            + " FROM %s) s WHERE n <= 2 ORDER BY 1",
        "SELECT * FROM (SELECT r.id, r.t, lag(r.v) OVER (PARTITION BY r.device ORDER BY r.t, r.id)"
            + " FROM %s) s WHERE t > 2995 ORDER BY 1, 3",
        "WITH w AS MATERIALIZED (SELECT r.v FROM %s) SELECT count(*), (SELECT max(v) FROM w) FROM"
            + " w",
        "SELECT s.id, (SELECT max(r.v) FROM %s AND r.state = s.id) FROM sites s ORDER BY 1",
        "SELECT s.id, count(q.v) FROM sites s LEFT JOIN (SELECT r.state, r.v FROM %s) q"
            + " ON q.state = s.id GROUP BY 1 ORDER BY 1");
  }

  /** Something like the readings, made of them by a union, a window or groups. */
  private String view() {
    String keys = oneOf("device, name", "device", "name");
    return oneOf(
        "(SELECT * FROM readings WHERE t < 900 UNION ALL SELECT * FROM readings WHERE t > 2000)",
        "(SELECT * FROM readings WHERE t < 900 UNION ALL SELECT max(id), t, device, name, 0, min(v)"
            + " FROM readings WHERE t > 2900 GROUP BY t, device, name)",
        "(SELECT id, t, device, name, state, lag(v) OVER (PARTITION BY %s ORDER BY t, id) AS v"
                .formatted(keys)
            + " FROM readings)",
        "(SELECT DISTINCT ON (%1$s, state) * FROM readings ORDER BY %1$s, state, t DESC, id)"
            .formatted(keys));
  }

  /** FROM and WHERE of the readings of some devices. */
  private String chosen() {
    String devices = "FROM devices d WHERE " + ofDevice();
    String own = oneOf("r.device", "r.device", "r.name");
    String key = own.equals("r.name") ? "d.name" : oneOf("d.id", "d.id", "d.twin");
    String joined = "readings r %s devices d ON %s = %s".formatted("%s", own, key);
    return oneOf(
        joined.formatted(oneOf("JOIN", "LEFT JOIN")) + " WHERE " + ofDevice(),
        joined.formatted("JOIN") + " JOIN sites z ON z.id = d.site WHERE z.region = 'r1'",
        "devices d JOIN %s JOIN readings r ON %s = %s WHERE z.id < 3"
            .formatted(oneOf("sites z ON z.id = d.id", "devices z ON z.name = d.name"), own, key),
        "devices d, readings r WHERE %s = %s AND %s".formatted(key, own, ofDevice()),
        "readings r WHERE %s %s (SELECT %s %s)".formatted(own, oneOf("IN", "NOT IN"), key, devices),
        "readings r WHERE EXISTS (SELECT %s AND %s = %s)".formatted(devices, key, own),
        "readings r WHERE %s %s (ARRAY(SELECT %s %s))"
            .formatted(own, oneOf("= ANY", "= ANY", "<> ALL"), key, devices),
        "readings r WHERE %s = (SELECT %s FROM devices d WHERE d.id = %d)"
            .formatted(own, key, random.nextInt(13)));
  }

  private String ofDevice() {
    int id = random.nextInt(13);
    return oneOf(
        "d.name = 'd%d'".formatted(id),
        "d.name IN ('d%d', 'd8', 'd9')".formatted(id),
        "d.site = " + id % 6,
        "d.site IS NULL",
        "d.name ~ '^d[%d-9]$'".formatted(id % 10),
        "d.id > " + id,
        "d.site IN (SELECT id FROM sites WHERE region = 'r%d')".formatted(id % 4),
        "d.id % 4 = " + id % 4);
  }

  private String ofReading(String alias) {
    int time = random.nextInt(LAST_TIME + 100);
    return alias
        + oneOf(
            ".t < " + time,
            ".t >= " + time,
            ".t % 7 = 3",
            ".v > 350",
            ".v IS NOT NULL",
            ".state = 1",
            ".device IN (2, 8, 9)");
  }

  private String series() {
    return oneOf(
        "x.device = r.device",
        "r.device = x.device",
        "x.device = r.device AND x.state = r.state",
        "x.name = r.name",
        "x.device = r.state");
  }

  /** A condition that a row {@code r} is at an end of some rows {@code x}, or looks like one. */
  private String atEnd(String rows) {
    String from = "FROM readings x WHERE " + rows;
    String first = "%s ORDER BY x.t %s".formatted(from, oneOf("", "DESC"));
    String beyond =
        oneOf("x.t > r.t", "r.t > x.t", "x.t >= r.t", "(x.t, x.id) > (r.t, r.id)", "x.t > r.t + 2");
    // PostgreSQL runs these for each row, so the slower forms get fewer rows.
    String some = "r.id %% 8 = %d AND ".formatted(random.nextInt(8));
    String few = "r.t NOT BETWEEN 3 AND %d AND r.id %% 3 = 0 AND ".formatted(LAST_TIME - 3);
    return oneOf(
        oneOf("", some, some) + "r.t = (SELECT %s(x.t) %s)".formatted(oneOf("min", "max"), from),
        some + "(SELECT x.t %s LIMIT 1) = r.t".formatted(first),
        some + "r.t IN (SELECT max(x.t) %s)".formatted(from),
        few
            + "r.t IN (SELECT x.t %s %s)"
                .formatted(first, oneOf("", "LIMIT 9", "LIMIT 1 OFFSET 2")),
        some + "NOT EXISTS (SELECT %s AND %s)".formatted(from, beyond));
  }
}
