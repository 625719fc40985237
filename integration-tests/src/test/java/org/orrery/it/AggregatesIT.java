package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Continuous aggregates as users see them: results, notices and errors of TimescaleDB 2.28. */
class AggregatesIT extends HypertableSession {

  private static final String DAYS =
      "CREATE MATERIALIZED VIEW days WITH (timescaledb.continuous, timescaledb.materialized_only ="
          + " %s) AS SELECT time_bucket('1 day', time) AS day, device, sum(value) AS s FROM"
          + " readings GROUP BY 1, 2 %s";

  @BeforeEach
  void makeTables() throws SQLException {
    execute(
        "DROP TABLE IF EXISTS readings, renamed CASCADE",
        "CREATE TABLE readings (time timestamptz NOT NULL, device text, value int)",
        "SELECT create_hypertable('readings', 'time', chunk_time_interval => interval '1 day')",
        "INSERT INTO readings SELECT timestamptz '2026-01-01' + n * interval '12 hours', 'a', n"
            + " FROM generate_series(0, 9) AS n");
  }

  private void assertRows(String sql, String... rows) throws SQLException {
    assertThat(rows(sql).stream().map(row -> String.join("|", row))).containsExactly(rows);
  }

  @Test
  void creationTellsThatItRefreshes() throws SQLException {
    assertThat(execute(DAYS.formatted("true", "")))
        .containsExactly("00000 refreshing continuous aggregate \"days\"");
    assertThat(execute("CALL refresh_continuous_aggregate('days', NULL, NULL)"))
        .containsExactly("00000 continuous aggregate \"days\" is already up-to-date");
    assertFails(
        "42P07", "continuous aggregate \"days\" already exists", DAYS.formatted("true", ""));
    assertFails(
        "22023",
        "refresh window too small",
        "CALL refresh_continuous_aggregate('days', '2026-01-01 01:00', '2026-01-01 20:00')");
    assertRows("SELECT count(*), sum(s) FROM days", "5|45");
  }

  @Test
  void aLateRowShowsAfterARefreshOfItsBucket() throws SQLException {
    execute(
        DAYS.formatted("true", ""),
        "INSERT INTO readings VALUES ('2026-01-02 03:00', 'a', 100), ('2026-01-04 03:00', 'a', 7)");
    assertRows("SELECT sum(s) FROM days", "45");

    execute("CALL refresh_continuous_aggregate('days', '2026-01-02', '2026-01-03')");
    assertRows("SELECT sum(s) FROM days", "145");

    execute("CALL refresh_continuous_aggregate('days', NULL, NULL)");
    assertRows("SELECT sum(s) FROM days", "152");
  }

  @Test
  void aRefreshInBatchesGivesTheSameAndLeavesNoHoleInRealTimeReads() throws SQLException {
    execute(DAYS.formatted("false", "WITH NO DATA"));
    String batches =
        "CALL refresh_continuous_aggregate('days', NULL, NULL, options => '{\"buckets_per_batch\":"
            + " 2, \"max_batches_per_execution\": 1}')";

    for (int kept : List.of(1, 3, 5)) {
      execute(batches);

      assertRows("SELECT count(*), sum(s) FROM days", "5|45");
      assertRows(
          "SELECT count(*) FROM _timescaledb_internal._materialized_hypertable_"
              + rows("SELECT mat_hypertable_id FROM _timescaledb_catalog.continuous_agg WHERE"
                      + " user_view_name = 'days'")
                  .getFirst()
                  .getFirst(),
          Integer.toString(kept));
    }
  }

  @Test
  void laterBatchesOfARefreshFollowAChangeOfTheCatalog() throws SQLException {
    String factor = "CREATE OR REPLACE FUNCTION factor() RETURNS int IMMUTABLE RETURN ";
    execute(
        factor + 1,
        "CREATE FUNCTION change() RETURNS int LANGUAGE plpgsql AS 'BEGIN %s; RETURN 0; END'"
            .formatted(factor + 100),
        "CREATE FUNCTION changing(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS"
            + " 'BEGIN RETURN CASE n WHEN 2 THEN n + change() ELSE n END; END'",
        DAYS.formatted("true", "WITH NO DATA")
            .replace("sum(value)", "sum(changing(value)) * factor()"));

    execute(
        "CALL refresh_continuous_aggregate('days', NULL, NULL, options =>"
            + " '{\"buckets_per_batch\": 1, \"refresh_newest_first\": false}')");

    assertRows("SELECT s FROM days ORDER BY day", "1", "5", "900", "1300", "1700");
  }

  @Test
  void laterBatchesOfARefreshNoticeThatAJoinedChunkIsGone() throws SQLException {
    execute(
        "CREATE TABLE renamed (LIKE readings) WITH (tsdb.hypertable)",
        "INSERT INTO renamed VALUES ('2020-01-01', 'a', 1)");
    String chunk = rows("SELECT show_chunks('renamed')").getFirst().getFirst();
    execute(
        "CREATE FUNCTION devices() RETURNS TABLE (name text) STABLE LANGUAGE sql AS"
            + " 'SELECT device FROM %s'".formatted(chunk),
        "CREATE FUNCTION drop_old() RETURNS int LANGUAGE plpgsql AS"
            + " $$BEGIN PERFORM drop_chunks('renamed', now()); RETURN 0; END$$",
        "CREATE FUNCTION dropping(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS"
            + " 'BEGIN RETURN CASE n WHEN 9 THEN n + drop_old() ELSE n END; END'",
        DAYS.formatted("true", "WITH NO DATA")
            .replace("sum(value)", "sum(dropping(value))")
            .replace("FROM readings", "FROM readings JOIN devices() ON name = device"));

    assertFails(
        "42P01",
        "relation \"%s\" does not exist".formatted(chunk),
        "CALL refresh_continuous_aggregate('days', NULL, NULL, options =>"
            + " '{\"buckets_per_batch\": 1}')");
  }

  @Test
  void anAggregateMayJoinAFunctionThatReturnsRowsOfATable() throws SQLException {
    execute(
        "CREATE TABLE renamed AS SELECT 'a' AS name, 2 AS factor",
        "CREATE FUNCTION factors() RETURNS SETOF renamed STABLE LANGUAGE sql AS 'TABLE renamed'",
        DAYS.formatted("false", "")
            .replace("sum(value)", "sum(value * factor)")
            .replace("FROM readings", "FROM readings JOIN factors() AS f ON name = device"),
        "ALTER TABLE renamed ADD device text",
        "INSERT INTO readings VALUES ('2026-01-01', 'a', 100), ('2026-02-01', 'a', 1000)");
    assertRows("SELECT sum(s) FROM days", "2090");

    execute("CALL refresh_continuous_aggregate('days', NULL, NULL)");

    assertRows("SELECT sum(s) FROM days", "2290");
  }

  @Test
  void aRefreshWaitsForAnotherOfTheSameAggregate() throws SQLException {
    execute(DAYS.formatted("true", "WITH NO DATA"));
    String refresh = "CALL refresh_continuous_aggregate('days', NULL, NULL)";
    try (Connection other = subject().connect();
        Statement first = other.createStatement()) {
      other.setAutoCommit(false);
      first.execute(refresh);
      execute("SET lock_timeout = '200ms'");

      assertFails("55P03", "canceling statement due to lock timeout", refresh);

      other.commit();
      assertThat(execute(refresh))
          .containsExactly("00000 continuous aggregate \"days\" is already up-to-date");
    } finally {
      execute("RESET lock_timeout");
    }
  }

  @Test
  void aRefreshInBatchesThatHasWaitedDoesNotFailUnderRepeatableRead() throws Exception {
    execute(DAYS.formatted("true", ""), "INSERT INTO readings VALUES ('2026-01-01', 'a', 100)");
    try (Connection other = subject().connect();
        Statement waiting = other.createStatement();
        ExecutorService thread = Executors.newSingleThreadExecutor()) {
      waiting.execute("SET default_transaction_isolation = 'repeatable read'");
      execute("BEGIN", "TRUNCATE days");
      Future<Boolean> refresh =
          thread.submit(
              () ->
                  waiting.execute(
                      "CALL refresh_continuous_aggregate('days', NULL, NULL, options =>"
                          + " '{\"buckets_per_batch\": 2}')"));
      try {
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> !rows("SELECT FROM pg_locks WHERE NOT granted").isEmpty());
      } finally {
        execute("COMMIT");
      }

      refresh.get();
    }
    assertRows("SELECT count(*), sum(s) FROM days", "5|145");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAggregateThatIsCreatedWhileTheLastIsDroppedLearnsOfChanges(boolean isDropFirst)
      throws Exception {
    String create = DAYS.formatted("true", "");
    String drop = "DROP MATERIALIZED VIEW former";
    execute(create.replace("VIEW days", "VIEW former"));
    try (Connection other = subject().connect();
        Statement waiting = other.createStatement();
        ExecutorService thread = Executors.newSingleThreadExecutor()) {
      execute("BEGIN", isDropFirst ? drop : create);
      Future<Boolean> second = thread.submit(() -> waiting.execute(isDropFirst ? create : drop));
      try {
        await()
            .atMost(Duration.ofMinutes(1))
            .until(
                () -> second.isDone() || !rows("SELECT FROM pg_locks WHERE NOT granted").isEmpty());
      } finally {
        execute("COMMIT");
      }
      second.get();
    }

    execute(
        "INSERT INTO readings VALUES ('2026-01-01', 'a', 100)",
        "CALL refresh_continuous_aggregate('days', NULL, NULL)");

    assertRows("SELECT count(*), sum(s) FROM days", "5|145");
  }

  @Test
  void anAggregateIsDroppedWhileItsSourceIsMaintained() throws SQLException {
    String create = DAYS.formatted("true", "");
    execute(create, "BEGIN", "LOCK readings IN SHARE UPDATE EXCLUSIVE MODE");
    try (Connection other = subject().connect();
        Statement dropping = other.createStatement()) {
      dropping.execute("SET lock_timeout = '10s'; DROP MATERIALIZED VIEW days");
    } finally {
      execute("COMMIT");
    }

    execute(
        create,
        "INSERT INTO readings VALUES ('2026-01-01', 'a', 100)",
        "CALL refresh_continuous_aggregate('days', NULL, NULL)");

    assertRows("SELECT count(*), sum(s) FROM days", "5|145");
  }

  @Test
  void anOpenRefreshLetsWritersAndRefreshesOfOtherHypertablesCommit() throws SQLException {
    execute(
        DAYS.formatted("true", ""),
        "CREATE TABLE renamed (LIKE readings) WITH (tsdb.hypertable)",
        DAYS.formatted("true", "").replace("days", "others").replace("readings", "renamed"));
    try (Connection other = subject().connect();
        Statement refreshing = other.createStatement()) {
      other.setAutoCommit(false);
      refreshing.execute("CALL refresh_continuous_aggregate('others', NULL, NULL)");

      execute("SET lock_timeout = '5s'", "INSERT INTO readings VALUES ('2026-01-01', 'a', 100)");
      execute("CALL refresh_continuous_aggregate('days', NULL, NULL)");

      other.commit();
    } finally {
      execute("RESET lock_timeout");
    }
    assertRows("SELECT sum(s) FROM days", "145");
  }

  @Test
  void routinesThatRefreshWhatTheOtherWritesDoNotDeadlock() throws Exception {
    execute(DAYS.formatted("true", ""), "DROP TABLE IF EXISTS third CASCADE");
    for (String table : List.of("renamed", "third")) {
      execute(
          "CREATE TABLE " + table + " (LIKE readings) WITH (tsdb.hypertable)",
          DAYS.formatted("true", "").replace("days", table + "_days").replace("readings", table));
    }
    String write = "INSERT INTO %s VALUES ('2026-01-01', 'a', 100)";
    String refresh = "CALL refresh_continuous_aggregate('%s', NULL, NULL)";
    String both = "DO $$ BEGIN " + write + "; " + refresh + "; END $$";
    try (Connection first = subject().connect();
        Connection second = subject().connect();
        Statement one = first.createStatement();
        Statement other = second.createStatement();
        ExecutorService threads = Executors.newFixedThreadPool(2)) {
      // This block has logged changes of both tables, so its commit starts both refreshes at once.
      execute("BEGIN", write.formatted("readings"), write.formatted("renamed"));
      execute(refresh.formatted("third_days"));
      List<Future<Boolean>> runs =
          List.of(
              threads.submit(() -> one.execute(both.formatted("renamed", "days"))),
              threads.submit(() -> other.execute(both.formatted("readings", "renamed_days"))));
      try {
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> rows("SELECT FROM pg_locks WHERE NOT granted").size() >= 2);
      } finally {
        execute("COMMIT");
      }

      assertThat(runs).allSatisfy(Future::get);
    }
    execute(refresh.formatted("days"));
    assertRows("SELECT sum(s) FROM days", "245");
  }

  @Test
  void aColumnAddedIsFilledByRefreshes() throws SQLException {
    execute(
        DAYS.formatted("false", ""),
        "ALTER MATERIALIZED VIEW days ADD COLUMN most int GENERATED ALWAYS AS (max(value)) STORED",
        "INSERT INTO readings VALUES ('2026-01-01 03:00', 'a', 100), ('2026-01-09', 'a', 8)",
        "CALL refresh_continuous_aggregate('days', NULL, '2026-01-02')");

    assertRows(
        "SELECT day::date, s, coalesce(most, -1) FROM days WHERE day < '2026-01-03' OR day >"
            + " '2026-01-08' ORDER BY day",
        "2026-01-01|101|100",
        "2026-01-02|5|-1",
        "2026-01-09|8|8");
    assertFails(
        "0A000",
        "only generated columns can be added to a continuous aggregate",
        "ALTER MATERIALIZED VIEW days ADD COLUMN other int");
  }

  @Test
  void aggregatesFollowWhatTheyReadWhateverItsNameAndTheSearchPath() throws SQLException {
    execute(
        DAYS.formatted("false", ""),
        "CREATE MATERIALIZED VIEW weeks WITH (timescaledb.continuous, timescaledb.materialized_only"
            + " = false) AS SELECT time_bucket('7 days', day) AS week, sum(s) AS s FROM days GROUP"
            + " BY 1",
        "ALTER TABLE readings RENAME TO renamed",
        "ALTER MATERIALIZED VIEW days RENAME TO d",
        "INSERT INTO renamed VALUES ('2026-01-02', 'b', 100), ('2026-02-02', 'b', 1000)",
        "CALL refresh_continuous_aggregate('d', NULL, NULL)",
        "CALL refresh_continuous_aggregate('weeks', NULL, NULL)");

    execute("SET search_path = ''");
    try {
      assertRows("SELECT sum(s) FROM public.weeks", "1145");
    } finally {
      execute("RESET search_path");
    }
  }

  @Test
  void partsGoOnlyWithTheWhole() throws SQLException {
    execute(
        "CREATE MATERIALIZED VIEW counts WITH (timescaledb.continuous) AS SELECT device,"
            + " count(*) AS n FROM readings GROUP BY time_bucket('1 day', time), device");
    assertRows("SELECT sum(n) FROM counts", "10");
    String table =
        "_timescaledb_internal."
            + rows("SELECT materialization_hypertable_name FROM"
                    + " timescaledb_information.continuous_aggregates WHERE view_name ="
                    + " 'counts'")
                .getFirst()
                .getFirst();

    assertFails("2BP01", "requires it", "DROP TABLE " + table);
    assertFails(
        "2BP01",
        "requires it",
        "DROP TABLE _timescaledb_catalog.continuous_aggs_invalidation_threshold");
    assertFails("0A000", "using DROP VIEW", "DROP VIEW counts");
    execute("DROP MATERIALIZED VIEW counts");
  }
}
