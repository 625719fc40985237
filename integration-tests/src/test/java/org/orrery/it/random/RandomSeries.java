package org.orrery.it.random;

import java.util.ArrayList;
import java.util.List;

/**
 * The life of a table of readings, drawn from a seed: rows arrive, also late, are changed and
 * sealed, and dashboards ask for the first and last ones. The table is large enough for storage to
 * use what it knows of blocks and series. Each query has one right answer.
 */
public final class RandomSeries {
  private static final int ROWS_A_LOAD = 9_000;

  private final Dice dice;
  private final int seriesCount;
  private final int rowsATime;

  /** Makes a key of the number {@code n}. */
  private final String key;

  private int rowCount;

  public RandomSeries(long seed) {
    this.dice = new Dice(seed * 0x9E3779B97F4A7C15L);
    this.seriesCount = dice.any(7, 40, 300, 5_000);
    this.rowsATime = dice.any(1, 1, 20, 100);
    this.key = dice.any("(n)", "('s' || (n))", "md5((n)::text)::uuid", "((n) * 0.5)");
  }

  /** Makes the tables {@code readings} and {@code series} anew. */
  public List<String> tables() {
    return List.of(
        "DROP TABLE IF EXISTS readings, series",
        "CREATE TABLE series AS SELECT n, %s AS k FROM generate_series(0, 599) n".formatted(key),
        "UPDATE series SET k = NULL WHERE n = 2",
        "CREATE TABLE readings AS SELECT 0::int8 AS time, k, 0 AS id, 0::float8 AS v FROM series"
            + " LIMIT 0",
        "ALTER TABLE readings ALTER time SET NOT NULL",
        "CREATE INDEX ON readings (k, time DESC)");
  }

  /** Makes {@code readings} a hypertable. */
  public String hypertable() {
    return "SELECT create_hypertable('readings', by_range('time', %d))"
        .formatted(dice.any(12_000, 1_000_000) / rowsATime);
  }

  /** Whether the rows so far are sealed now. */
  public boolean seals() {
    return dice.percent(35);
  }

  /** The next rows. Some series begin and end, and some are rare. */
  public String load() {
    String series =
        dice.any(
            "g % #",
            "g % #",
            "(g % # + g / 4000) % #",
            "# / (1 + g % #)",
            "g % (# / 2)",
            "nullif(g % #, 3)");
    String arrival = dice.any("g", "g", "CASE WHEN g % 50 = 0 THEN g / 3 ELSE g END");
    String value =
        dice.any(
            "g % 97",
            "g / 500",
            "nullif(g / 2000 % 3, 1)",
            "CASE WHEN g % 4000 = 7 THEN 'NaN' ELSE -(g % 50) - 1::float8 END");
    rowCount += ROWS_A_LOAD;
    return "INSERT INTO readings SELECT %s / %d, %s, g, %s FROM generate_series(%d, %d) g"
        .formatted(
            arrival,
            rowsATime,
            keyOf(series.replace("#", "" + seriesCount)),
            value,
            rowCount - ROWS_A_LOAD,
            rowCount - 1);
  }

  /** Statements for an open transaction. */
  public List<String> changes() {
    var changes = new ArrayList<String>();
    for (int i = dice.below(3); i > 0; i--) {
      String rows =
          dice.any(
              "id > " + (rowCount - dice.below(900)),
              "id < " + dice.below(900),
              "id % 7 = " + dice.below(7),
              "k = " + anyKey(),
              shortTime());
      changes.add(
          dice.any(
                  "DELETE FROM readings",
                  "UPDATE readings SET v = v + 1",
                  "UPDATE readings SET time = time - 5")
              + " WHERE "
              + rows);
    }
    if (dice.percent(25)) {
      changes.addAll(List.of("SAVEPOINT s", load(), dice.any("RELEASE s", "ROLLBACK TO s")));
    }
    return changes;
  }

  /** A query of one row, which sums a dashboard's rows up. */
  public String query() {
    String order = dice.any("time DESC, id", "time DESC, id DESC", "time, id");
    String rows =
        "FROM readings r WHERE "
            + time()
            + dice.any("", "", "", " AND v IS NOT NULL", " AND v > 1");
    String ofKeys = rows + dice.any("", "", " AND k IN (" + keys() + ")");
    String first = rows + " AND r.k = s.k ORDER BY " + order + " LIMIT " + dice.any(1, 1, 1, 3);
    String asking = "FROM (SELECT * FROM series WHERE n < " + dice.any(5, 30, 200, 600) + ") s";
    String end = dice.any("min", "max");
    String query =
        dice.any(
            "SELECT DISTINCT ON (k) * " + ofKeys + " ORDER BY k, " + order,
            "SELECT k, " + end + "(time) " + ofKeys + " GROUP BY k",
            "SELECT DISTINCT k " + ofKeys,
            "SELECT n, f.* " + asking + " LEFT JOIN LATERAL (SELECT * " + first + ") f ON true",
            "SELECT n, (SELECT id " + first.replace("LIMIT 3", "LIMIT 1") + ") " + asking,
            "SELECT n, (SELECT " + end + "(time) " + rows + " AND r.k = s.k) " + asking,
            "SELECT * "
                + ofKeys
                + " ORDER BY "
                + dice.any(order, order, "id DESC", "v DESC, id", "v, id")
                + " LIMIT 20",
            "SELECT count(*), count(v), min(v), max(v), " + end + "(time) " + rows,
            "SELECT count(*) FROM readings WHERE v "
                + dice.any("> 96", "= 'NaN'", "< 0", "IS NULL"));
    return "SELECT count(*), md5(string_agg(md5(x::text), '' ORDER BY md5(x::text))) FROM ("
        + query
        + ") x";
  }

  private String time() {
    int at = dice.below(rowCount) / rowsATime;
    return dice.any(
        "true",
        "time <= " + at,
        "time < " + at,
        "time >= " + at,
        "time BETWEEN " + at / 2 + " AND " + at,
        shortTime());
  }

  private String shortTime() {
    int row = dice.below(rowCount);
    return "time BETWEEN %d AND %d"
        .formatted(row / rowsATime, (row + dice.any(100, 2_000)) / rowsATime);
  }

  private String keys() {
    var keys = new ArrayList<String>();
    for (int i = dice.any(2, 8, 30); i > 0; i--) {
      keys.add(anyKey());
    }
    return String.join(", ", keys);
  }

  private String anyKey() {
    return keyOf("" + dice.below(seriesCount));
  }

  private String keyOf(String number) {
    return key.replace("(n)", "(" + number + ")");
  }
}
