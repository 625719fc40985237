package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.it.harness.PortionQueries;

/**
 * Plans that run in portions of a key answer as they do when they run as a whole. {@code
 * -Dorrery.seed} begins other queries, {@code -Dorrery.it.queries} scales their number.
 */
@Timeout(3600)
class PortionsIT extends HypertableSession {
  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int QUERIES = Integer.getInteger("orrery.it.queries", 400) / 10;
  private static final String STEPS =
      "SELECT k, t, v - lag(v) OVER (PARTITION BY k ORDER BY t) AS v FROM ";

  private final PortionQueries drawn = new PortionQueries(SEED);

  @BeforeAll
  void load() throws SQLException {
    execute(PortionQueries.statements().toArray(String[]::new));
    execute(
        "CREATE TABLE timed (at timestamptz NOT NULL, v int)",
        "SELECT create_hypertable('timed', by_range('at', interval '15 hours'))",
        "INSERT INTO timed SELECT timestamptz '2024-10-24' + g * interval '2 minutes', g % 7"
            + " FROM generate_series(1, 9000) g");
  }

  @BeforeEach
  void useSmallPortions() throws SQLException {
    execute(
        "ROLLBACK",
        PortionQueries.SMALL_PORTIONS,
        "RESET work_mem",
        "SET orrery.min_remote_scan_blocks = -1");
  }

  @Test
  void drawnQueriesAnswerAsWithoutPortions() throws SQLException {
    int dividedCount = 0;
    for (int i = 0; i < QUERIES; i++) {
      String query = drawn.next();
      execute(
          "SET orrery.portion_rows = 0", i % 2 == 0 ? "RESET work_mem" : "SET work_mem = '1MB'");
      var whole = rows(PortionQueries.digest(query));
      execute(PortionQueries.SMALL_PORTIONS);

      assertThat(rows(PortionQueries.digest(query)))
          .as("-Dorrery.seed=%d: %s", SEED, query)
          .isEqualTo(whole);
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
        "SELECT site, sum(v) FROM (" + STEPS + "plain) r JOIN plain_keys USING (k) GROUP BY 1",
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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "time_bucket('1 hour', at)",
        "time_bucket('50 minutes', at, 'America/St_Johns')",
        "time_bucket('1 day', at, \"offset\" => interval '5 hours')",
        "date_bin('7 hours', at, '2024-01-01')",
        "date_trunc('hour', at)"
      })
  void noBucketIsCutInTwo(String bucket) throws SQLException {
    execute("BEGIN", "SET LOCAL TimeZone = 'Europe/Berlin'");
    String query =
        "SELECT " + bucket + ", array_agg(v ORDER BY at) FROM timed GROUP BY 1 ORDER BY 1 DESC";
    var divided = rows(query);

    assertThat(isDivided(query)).isTrue();
    execute("SET orrery.portion_rows = 0");
    assertThat(divided.equals(rows(query))).isTrue();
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

  private boolean isDivided(String query) throws SQLException {
    return Pattern.compile("loops=([4-9]|\\d\\d)")
        .matcher(rows("EXPLAIN ANALYZE " + query).toString())
        .find();
  }
}
