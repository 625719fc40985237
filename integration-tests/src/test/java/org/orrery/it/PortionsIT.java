package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plans that run in portions of a key answer as they do when they run as a whole. {@code
 * -Dorrery.seed} begins other queries, {@code -Dorrery.it.queries} scales their number.
 */
@Timeout(3600)
class PortionsIT extends HypertableSession {
  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int QUERIES = Integer.getInteger("orrery.it.queries", 400) / 10;
  private static final String SMALL_PORTIONS = "SET orrery.portion_rows = 200";
  private static final String STEPS =
      "SELECT k, t, v - lag(v) OVER (PARTITION BY k ORDER BY t) AS v FROM ";

  /** Each table with the expression that makes its key of a number. */
  private static final List<List<String>> TABLES =
      List.of(
          List.of("numbered", "(%s - 300)::int8"),
          List.of("named", "repeat('long', 30) || %s"),
          List.of("plain", "md5(%s::text)::uuid"));

  private final SplittableRandom random = new SplittableRandom(SEED);

  @BeforeAll
  void load() throws SQLException {
    for (List<String> each : TABLES) {
      String table = each.getFirst();
      String key =
          each.getLast()
              .formatted(table.equals("plain") ? "(g * 7 % 601)" : "nullif(g * 7 % 601, 5)");
      String rows =
          "SELECT " + key + " AS k, g AS t, nullif(g * 37 % 23, 3) AS v FROM generate_series";
      execute("CREATE TABLE " + table + " AS " + rows + "(1, 0) g");
      if (table.equals("plain")) {
        execute("ALTER TABLE plain ADD PRIMARY KEY (k, t)");
      } else {
        execute(
            "SELECT create_hypertable('" + table + "', by_range('t', 4500))",
            "CREATE INDEX ON " + table + " (k, t)");
      }
      execute(
          "INSERT INTO " + table + " " + rows + "(1, 19000) g",
          "CREATE TABLE "
              + table
              + "_keys AS SELECT k, t % 5 AS site FROM "
              + table
              + " WHERE t % 700 < 400 AND t < 800");
    }
    execute("CHECKPOINT");
    for (List<String> each : TABLES) {
      execute(
          "UPDATE " + each.getFirst() + " SET v = v + 1 WHERE t % 97 = 0",
          "INSERT INTO %1$s SELECT k, t + 19000, v FROM %1$s WHERE t < 2500"
              .formatted(each.getFirst()));
    }
    execute("ANALYZE");
  }

  @BeforeEach
  void useSmallPortions() throws SQLException {
    execute("ROLLBACK", SMALL_PORTIONS, "RESET work_mem", "SET orrery.min_remote_scan_blocks = -1");
  }

  @Test
  void drawnQueriesAnswerAsWithoutPortions() throws SQLException {
    int dividedCount = 0;
    for (int i = 0; i < QUERIES; i++) {
      String query = query();
      execute("SET orrery.portion_rows = 0", oneOf("RESET work_mem", "SET work_mem = '1MB'"));
      String whole = digest(query);
      execute(SMALL_PORTIONS);

      assertThat(digest(query)).as("-Dorrery.seed=%d: %s", SEED, query).isEqualTo(whole);
      dividedCount += isDivided(query) ? 1 : 0;
    }
    assertThat(dividedCount).isGreaterThan(QUERIES / 3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM named ORDER BY k DESC, t",
        "SELECT * FROM numbered ORDER BY t",
        "SELECT k, t / 900, sum(v) FROM plain GROUP BY 1, 2",
        "SELECT DISTINCT ON (k, v) * FROM plain ORDER BY k, v, -t",
        "SELECT site, lag(v) OVER (PARTITION BY d.k ORDER BY t) FROM plain r JOIN plain_keys d ON"
            + " d.k = r.k"
      })
  void plansThatKeepKeysApartAreDivided(String query) throws SQLException {
    assertThat(isDivided(query)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM named ORDER BY v, k",
        "SELECT k, t, sum(v) FROM plain GROUP BY ROLLUP (k, t)",
        "SELECT k, sum(v) FROM plain WHERE t < 50 GROUP BY 1",
        "SELECT k, random() FROM plain ORDER BY 1, 2"
      })
  void otherPlansRunAsAWhole(String query) throws SQLException {
    assertThat(isDivided(query)).isFalse();
  }

  @Test
  void anErrorWaitsForItsRow() throws SQLException {
    String query = "SELECT 1 / (k - 20) + v FROM (" + STEPS + "numbered) steps";
    String before = rows("SELECT count(*) FROM numbered WHERE k < 20").getFirst().getFirst();

    assertThat(String.valueOf(rows(query + " LIMIT " + before).size())).isEqualTo(before);
    assertFails("22012", "division by zero", query);
  }

  @Test
  void aCursorSeesNoLaterWritesOfItsTransaction() throws SQLException {
    execute("BEGIN", "DELETE FROM plain WHERE v = 1");
    var expected = rows(STEPS + "plain OFFSET 10");

    execute(
        "DECLARE steps CURSOR FOR " + STEPS + "plain",
        "MOVE 10 FROM steps",
        "UPDATE plain SET v = 0",
        "CHECKPOINT");

    assertThat(rows("FETCH ALL FROM steps").equals(expected)).isTrue();
  }

  @Test
  void anInsertSeesNoWritesOfItsTriggers() throws SQLException {
    var expected = rows("SELECT count(*) FROM plain");

    execute(
        "BEGIN",
        "CREATE TABLE copied (LIKE plain)",
        "CREATE FUNCTION purge() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN DELETE FROM plain;"
            + " RETURN NEW; END'",
        "CREATE TRIGGER purge BEFORE INSERT ON copied FOR EACH ROW WHEN (NEW.t < 9) EXECUTE"
            + " FUNCTION purge()",
        "INSERT INTO copied " + STEPS + "plain");

    assertThat(rows("SELECT count(*) FROM copied")).isEqualTo(expected);
  }

  private String digest(String query) throws SQLException {
    return rows("SELECT count(*), md5(string_agg(hashtext(q::text)::text, ',')) FROM ("
            + query
            + " OFFSET 0) q")
        .toString();
  }

  private boolean isDivided(String query) throws SQLException {
    return Pattern.compile("loops=([4-9]|\\d\\d)")
        .matcher(rows("EXPLAIN ANALYZE " + query).toString())
        .find();
  }

  private String query() {
    String table = TABLES.get(random.nextInt(TABLES.size())).getFirst();
    String join =
        oneOf(" JOIN ", " JOIN ", " LEFT JOIN ", " RIGHT JOIN ") + table + "_keys d ON d.k = r.k";
    String rows =
        oneOf(
            "SELECT * FROM " + table,
            "SELECT * FROM "
                + table
                + " WHERE "
                + oneOf("t > 3000", "t BETWEEN 2000 AND 20000", "v <> 4"),
            "SELECT * FROM "
                + table
                + " r WHERE "
                + oneOf("", "NOT ")
                + "EXISTS (SELECT FROM "
                + table
                + "_keys d WHERE d.k = r.k)",
            "SELECT " + oneOf("r", "d") + ".k, t, v + site AS v FROM " + table + " r" + join);
    for (int steps = random.nextInt(3); steps > 0; steps--) {
      rows = step().formatted("(" + rows + ") s");
    }
    return "SELECT * FROM ("
        + rows
        + ") s ORDER BY "
        + oneOf("k%s, t, v", "k%s, v, t", "t%s, k, v").formatted(direction());
  }

  /** Each step takes and gives the columns k, t and v. */
  private String step() {
    return oneOf(
        "SELECT k, t, lag(v) OVER (PARTITION BY k ORDER BY t, v) AS v FROM %s",
        "SELECT k, t, sum(v) OVER (PARTITION BY v, k ORDER BY t DESC) AS v FROM %s",
        "SELECT k, t, count(*) OVER (PARTITION BY v) AS v FROM %s",
        "SELECT k, t / 1500 AS t, "
            + oneOf("sum(v)", "count(DISTINCT v)", "(array_agg(v ORDER BY t, v))[2]")
            + " AS v FROM %s GROUP BY 1, 2",
        "SELECT k, max(t) AS t, percentile_disc(0.5) WITHIN GROUP (ORDER BY v) AS v FROM %s GROUP"
            + " BY 1",
        "SELECT k, time_bucket_gapfill(800, t, 0, 9000) AS t, locf(max(v)) AS v FROM %s WHERE t IS"
            + " NOT NULL GROUP BY 1, 2",
        "SELECT DISTINCT ON (k, v) k, t, v FROM %s ORDER BY k" + direction() + ", v, -t",
        "SELECT k, t, v FROM (SELECT *, rank() OVER (PARTITION BY k ORDER BY v) AS place FROM %s) r"
            + " WHERE place < 3");
  }

  private String direction() {
    return oneOf("", " DESC") + oneOf("", " NULLS FIRST", " NULLS LAST");
  }

  private String oneOf(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
