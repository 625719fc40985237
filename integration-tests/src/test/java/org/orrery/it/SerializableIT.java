package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.it.harness.Outcome;
import org.orrery.it.harness.RowSet;
import org.orrery.it.harness.Scenario;
import org.orrery.it.harness.ScenarioRunner;

/**
 * Serializable transactions where PostgreSQL cannot say what is right: hypertables, and rows that
 * Orrery tells apart. {@link TransactionsIT} compares the others.
 */
@Timeout(300)
class SerializableIT extends HypertableSession {

  private static final String SERIES =
      """
      setup: CREATE TABLE t (time timestamptz NOT NULL, tag text, v float8)
      setup: SELECT FROM public.create_hypertable('t', 'time', chunk_time_interval => interval '1 day')
      setup: INSERT INTO t SELECT '2026-01-01Z'::timestamptz + h * interval '1 hour', 'x', h FROM generate_series(0, 95) h
      """;

  private static final String BOTH =
      """
      a: BEGIN ISOLATION LEVEL SERIALIZABLE
      b: BEGIN ISOLATION LEVEL SERIALIZABLE
      """;

  /** How the sessions' last statements ended. */
  private List<String> last(String... parts) throws SQLException {
    var steps = new ArrayList<Scenario.Step>();
    for (String line : String.join("", parts).lines().toList()) {
      int colon = line.indexOf(": ");
      steps.add(new Scenario.Step(line.substring(0, colon), line.substring(colon + 2)));
    }
    return ScenarioRunner.play(new Scenario("", steps), () -> subject().connect())
        .entrySet()
        .stream()
        .filter(each -> !each.getKey().equals("setup"))
        .map(each -> each.getValue().getLast())
        .map(text -> text.replaceFirst("(40001).*", "$1"))
        .toList();
  }

  @Test
  void rowsThatComeIntoARangeOfTimeThatWasRead() throws SQLException {
    assertThat(
            last(
                SERIES,
                BOTH,
                """
                a: SELECT avg(v) FROM t WHERE time >= '2026-01-01 06:00Z' AND time < '2026-01-01 09:00Z'
                b: SELECT avg(v) FROM t WHERE time >= '2026-01-03 06:00Z' AND time < '2026-01-03 09:00Z'
                a: INSERT INTO t VALUES ('2026-01-03 07:30Z', 'y', 1)
                b: INSERT INTO t VALUES ('2026-01-01 07:30Z', 'y', 1)
                a: COMMIT
                b: COMMIT
                """))
        .containsExactly("COMMIT -> 0", "COMMIT -> 40001");
  }

  @Test
  void rowsThatMakeAChunkWhereNoneWas() throws SQLException {
    assertThat(
            last(
                SERIES,
                BOTH,
                """
                a: SELECT count(*) FROM t WHERE time >= '2027-01-01Z' AND time < '2027-01-02Z'
                b: SELECT count(*) FROM t WHERE time >= '2028-01-01Z' AND time < '2028-01-02Z'
                a: INSERT INTO t VALUES ('2028-01-01 07:30Z', 'y', 1)
                b: INSERT INTO t VALUES ('2027-01-01 07:30Z', 'y', 1)
                a: COMMIT
                b: COMMIT
                """))
        .containsExactly("COMMIT -> 0", "COMMIT -> 40001");
  }

  @Test
  void rowsBesideTheRangeThatWasReadDoNoHarm() throws SQLException {
    assertThat(
            last(
                SERIES,
                BOTH,
                """
                a: SELECT avg(v) FROM t WHERE time >= '2026-01-01 06:00Z' AND time < '2026-01-01 09:00Z'
                b: SELECT avg(v) FROM t WHERE time >= '2026-01-01 12:00Z' AND time < '2026-01-01 15:00Z'
                a: INSERT INTO t VALUES ('2026-01-01 07:30Z', 'y', 1)
                b: DELETE FROM t WHERE time = '2026-01-01 13:00Z'
                a: COMMIT
                b: COMMIT
                """))
        .containsExactly("COMMIT -> 0", "COMMIT -> 0");
  }

  @Test
  void otherKeysOfOneTableDoNoHarm() throws SQLException {
    assertThat(
            last(
                """
                setup: CREATE TABLE t (id text PRIMARY KEY, v int)
                setup: INSERT INTO t SELECT 'key ' || n, 0 FROM generate_series(1, 100) n
                """,
                BOTH,
                """
                a: SELECT v FROM t WHERE id = 'key 1'
                b: SELECT v FROM t WHERE id IN ('key 2', 'key 4')
                a: UPDATE t SET v = 1 WHERE id = 'key 1'
                b: UPDATE t SET v = 1 WHERE id = 'key 2'
                a: INSERT INTO t VALUES ('key 101', 0)
                a: COMMIT
                b: COMMIT
                """))
        .containsExactly("COMMIT -> 0", "COMMIT -> 0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(SELECT count(*) FROM t WHERE k = g)",
        "(SELECT v FROM t WHERE k = g AND v <= g ORDER BY v DESC LIMIT 1)",
        "(SELECT count(*) FROM t WHERE k BETWEEN g AND g + 1)",
        "(SELECT count(*) FROM t JOIN t u ON u.id = t.v WHERE t.k = g)"
      })
  void subqueriesCountForTheirOuterRowsAndFewForNoOthers(String subquery) throws SQLException {
    assertThat(endOfReader(subquery, 40, 40)).isEqualTo("COMMIT -> 40001");
    assertThat(endOfReader(subquery, 40, 5000)).isEqualTo("COMMIT -> 0");
    assertThat(endOfReader(subquery, 3000, 3000)).isEqualTo("COMMIT -> 40001");
  }

  /** One transaction asks for the keys 1 to {@code outerRows}, while another adds a key. */
  private String endOfReader(String subquery, int outerRows, int addedKey) throws SQLException {
    return last(
            """
            setup: CREATE TABLE t (id int PRIMARY KEY, k int, v int)
            setup: CREATE INDEX ON t (k, v)
            setup: CREATE TABLE sums (n bigint)
            setup: INSERT INTO t SELECT n, n % 2900, n % 20 + 1 FROM generate_series(1, 9000) n
            """,
            BOTH,
            """
            a: SELECT count(*) FROM sums
            b: INSERT INTO sums SELECT sum(%s) FROM generate_series(1, %d) g
            a: INSERT INTO t VALUES (-1, %d, 1)
            a: COMMIT
            b: COMMIT
            """
                .formatted(subquery, outerRows, addedKey))
        .getLast();
  }

  @ParameterizedTest
  @CsvSource({"2026-01-01, 40001", "2026-01-02, 0"})
  void aLargeDeleteCountsForItsChunk(String dayRead, String end) throws SQLException {
    assertThat(
            last(
                SERIES,
                """
                setup: INSERT INTO t SELECT '2026-01-01Z'::timestamptz + s * interval '1 s', 'z', 0 FROM generate_series(1, 5000) s
                """,
                BOTH,
                """
                a: SELECT avg(v) FROM t WHERE time >= '2026-01-04Z'
                b: SELECT avg(v) FROM t WHERE time = '%s 00:10Z'
                a: DELETE FROM t WHERE time < '2026-01-02Z' AND tag = 'z'
                b: INSERT INTO t VALUES ('2026-01-04 07:30Z', 'y', 1)
                a: COMMIT
                b: COMMIT
                """
                    .formatted(dayRead)))
        .containsExactly("COMMIT -> 0", "COMMIT -> " + end);
  }

  @ParameterizedTest
  @CsvSource({"2026-01-01, 40001", "2026-01-02, 0"})
  void aChunkThatIsReadByItsNameCountsForItsRange(String dayWritten, String end)
      throws SQLException {
    assertThat(
            last(
                SERIES,
                """
                setup: DO $$ BEGIN EXECUTE format('CREATE VIEW first_day AS TABLE %s', (SELECT tableoid::regclass FROM t WHERE v = 0)); END $$
                """,
                BOTH,
                """
                a: SELECT avg(v) FROM first_day
                b: SELECT avg(v) FROM t WHERE time >= '2026-01-04Z'
                a: INSERT INTO t VALUES ('2026-01-04 07:30Z', 'y', 1)
                b: INSERT INTO t VALUES ('%s 07:30Z', 'y', 1)
                a: COMMIT
                b: COMMIT
                """
                    .formatted(dayWritten)))
        .containsExactly("COMMIT -> 0", "COMMIT -> " + end);
  }

  @ParameterizedTest
  @CsvSource({"1050, 40001", "5000, 0"})
  void manyRowsThatAreWrittenTogetherCountFromTheLeastToTheGreatest(int keyRead, String end)
      throws SQLException {
    assertThat(
            last(
                "setup: CREATE TABLE t (id int PRIMARY KEY, name text UNIQUE)\n",
                BOTH,
                """
                a: SELECT FROM t WHERE id = 1
                b: SELECT FROM t WHERE id = %d
                a: INSERT INTO t SELECT n, nullif(n, 1001) FROM generate_series(1000, 1100) n
                b: INSERT INTO t VALUES (1, 'one')
                a: COMMIT
                b: COMMIT
                """
                    .formatted(keyRead)))
        .containsExactly("COMMIT -> 0", "COMMIT -> " + end);
  }

  @Test
  void rowsThatComeAfterTheLastOne() throws SQLException {
    assertThat(
            last(
                SERIES,
                BOTH,
                """
                a: SELECT public.last(v, time) FROM t WHERE tag = 'x'
                b: SELECT v FROM t ORDER BY time DESC LIMIT 1
                a: INSERT INTO t VALUES ('2026-01-05Z', 'x', 1)
                b: INSERT INTO t VALUES ('2026-01-05Z', 'x', 2)
                a: COMMIT
                b: COMMIT
                """))
        .containsExactly("COMMIT -> 0", "COMMIT -> 40001");
  }

  @Test
  void readsCountAlthoughTheTableWasWrittenAnew() throws SQLException {
    assertThat(
            last(
                """
                setup: CREATE TABLE t (id int PRIMARY KEY, v int)
                setup: CREATE TABLE u (id int PRIMARY KEY)
                setup: INSERT INTO t VALUES (1, 0)
                """,
                BOTH,
                """
                b: SELECT count(*) FROM u
                a: SELECT sum(v) FROM t
                a: INSERT INTO u VALUES (1)
                a: COMMIT
                setup: ALTER TABLE t ALTER COLUMN v TYPE bigint
                b: INSERT INTO t VALUES (2, 5)
                """))
        .containsExactly("COMMIT -> 0", "INSERT INTO t VALUES (2, 5) -> 40001");
  }

  @Test
  void aDeferrableTransactionWaitsAndDoesNotFail() throws Exception {
    execute("CREATE TABLE accounts (id int PRIMARY KEY, balance int)");
    execute("INSERT INTO accounts VALUES (1, 0), (2, 0)");
    try (Connection late = subject().connect();
        Connection report = subject().connect()) {
      execute("BEGIN ISOLATION LEVEL SERIALIZABLE", "SELECT * FROM accounts");
      Outcome.of(late, "BEGIN ISOLATION LEVEL SERIALIZABLE");
      Outcome.of(late, "UPDATE accounts SET balance = 20 WHERE id = 2");
      Outcome.of(late, "COMMIT");

      Outcome.of(report, "SET statement_timeout = 50");
      Outcome.of(report, "BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY DEFERRABLE");
      Outcome cancelled = Outcome.of(report, "SELECT sum(balance) FROM accounts");
      assertThat(cancelled.error()).containsEntry("state", "57014");
      Outcome.of(report, "ROLLBACK");
      Outcome.of(report, "SET statement_timeout = 0");

      Outcome.of(report, "BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY DEFERRABLE");
      CompletableFuture<RowSet> sum =
          CompletableFuture.supplyAsync(
              () -> {
                try {
                  return RowSet.of(report, "SELECT sum(balance) FROM accounts");
                } catch (SQLException e) {
                  throw new IllegalStateException(e);
                }
              });
      execute("UPDATE accounts SET balance = -11 WHERE id = 1", "COMMIT");

      assertThat(sum.get(60, TimeUnit.SECONDS).rows()).containsExactly(List.of("9"));
      assertThat(Outcome.of(report, "COMMIT").error()).isNull();
    }
    execute("DROP TABLE accounts");
  }

  @Test
  void snapshotsWillDoForWhoSaysSo() throws SQLException {
    assertThat(
            last(
                """
                setup: CREATE TABLE t (id int PRIMARY KEY, v int)
                setup: INSERT INTO t VALUES (1, 0), (2, 0)
                a: SET orrery.serializable_as = 'snapshot'
                b: SET orrery.serializable_as = 'snapshot'
                """,
                BOTH,
                """
                a: SELECT sum(v) FROM t
                b: SELECT sum(v) FROM t
                a: UPDATE t SET v = 1 WHERE id = 1
                b: UPDATE t SET v = 1 WHERE id = 2
                a: COMMIT
                b: COMMIT
                """))
        .containsExactly("COMMIT -> 0", "COMMIT -> 0");
  }
}
