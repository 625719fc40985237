package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.it.harness.RowSet;

/** Background jobs and policies: what they do by themselves, and what clients are told of them. */
@Timeout(60)
class JobsIT extends HypertableSession {

  @BeforeEach
  void makeTables() throws SQLException {
    execute(
        "SELECT delete_job(job_id) FROM timescaledb_information.jobs WHERE job_id >= 1000",
        "DROP TABLE IF EXISTS readings CASCADE",
        "CREATE TABLE readings (time timestamptz NOT NULL, device int, value float8)",
        "SELECT create_hypertable('readings', 'time', chunk_time_interval => interval '1 day')",
        "INSERT INTO readings SELECT date_trunc('day', now()) - n * interval '6 hours', n % 3, n"
            + " FROM generate_series(0, 39) AS n");
  }

  private @Nullable String value(String sql) throws SQLException {
    List<List<@Nullable String>> rows = rows(sql);
    return rows.isEmpty() ? null : rows.getFirst().getFirst();
  }

  private void await(String sql, String expected) throws SQLException {
    while (!expected.equals(value(sql))) {
      execute("SELECT pg_sleep(0.02)");
    }
  }

  private List<List<@Nullable String>> jobs() throws SQLException {
    return rows(
        "SELECT application_name LIKE '%[' || job_id || ']', proc_name, schedule_interval,"
            + " max_runtime, max_retries, retry_period, scheduled, fixed_schedule, config -"
            + " 'hypertable_id' - 'mat_hypertable_id', hypertable_name LIKE '%' FROM"
            + " timescaledb_information.jobs WHERE job_id >= 1000 ORDER BY job_id");
  }

  @Test
  void aJobEndsWithTheSessionOfItsTemporaryProcedure() throws SQLException {
    try (Connection other = subject().connect();
        var statement = other.createStatement()) {
      statement.execute("CREATE PROCEDURE pg_temp.brief(int, jsonb) LANGUAGE sql AS ''");
      statement.execute("SELECT add_job('pg_temp.brief', '1 day', scheduled => false)");
      assertThat(jobs()).hasSize(1);
    }

    await("SELECT count(*) FROM timescaledb_information.jobs WHERE proc_name = 'brief'", "0");
  }

  @Test
  void aRetentionPolicyDropsOldChunksAtOnceAndIsKnown() throws SQLException {
    execute("SELECT add_retention_policy('readings', interval '3 days')");

    assertThat(jobs())
        .containsExactly(
            List.of(
                "t",
                "policy_retention",
                "1 day",
                "00:05:00",
                "-1",
                "00:05:00",
                "t",
                "f",
                "{\"drop_after\": \"3 days\"}",
                "t"));
    await("SELECT count(*) FROM show_chunks('readings')", "4");
    await(
        "SELECT job_status || last_run_status || total_runs || total_successes FROM"
            + " timescaledb_information.job_stats WHERE hypertable_name = 'readings'",
        "ScheduledSuccess11");
  }

  @Test
  void aJobGetsItsConfigurationWhateverBackslashesMeanToItsOwner() throws SQLException {
    execute(
        "CREATE ROLE escaping_owner LOGIN SUPERUSER",
        "ALTER ROLE escaping_owner SET standard_conforming_strings = off",
        "CREATE TABLE public.given_paths (path text)",
        "CREATE PROCEDURE public.note_path(id int, config jsonb) LANGUAGE sql"
            + " AS $$ INSERT INTO public.given_paths VALUES (config ->> 'path') $$",
        "SET ROLE escaping_owner",
        "SELECT add_job('public.note_path', '1 hour', jsonb_build_object('path', 'c:\\new'))",
        "RESET ROLE");

    await("SELECT count(*) FROM public.given_paths", "1");
    assertThat(value("SELECT path FROM public.given_paths")).isEqualTo("c:\\new");
    execute(
        "SELECT delete_job(job_id) FROM timescaledb_information.jobs WHERE job_id >= 1000",
        "DROP PROCEDURE public.note_path",
        "DROP TABLE public.given_paths",
        "DROP ROLE escaping_owner");
  }

  @Test
  void aSecondPolicyIsRefusedOrSkipped() throws SQLException {
    execute("SELECT add_retention_policy('readings', interval '1 year')");

    assertFails(
        "42710",
        "retention policy already exists for hypertable \"readings\"",
        "SELECT add_retention_policy('readings', interval '1 year')");
    assertThat(
            execute(
                "SELECT add_retention_policy('readings', interval '1 year', if_not_exists =>"
                    + " true)"))
        .containsExactly(
            "00000 retention policy already exists for hypertable \"readings\", skipping");
    assertThat(
            execute(
                "SELECT add_retention_policy('readings', interval '2 years', if_not_exists =>"
                    + " true)"))
        .containsExactly("01000 retention policy already exists for hypertable \"readings\"");
    execute("SELECT remove_retention_policy('readings')");
    assertFails(
        "42704",
        "retention policy not found for hypertable \"readings\"",
        "SELECT remove_retention_policy('readings')");
    assertThat(execute("SELECT remove_retention_policy('readings', if_exists => true)"))
        .containsExactly("00000 retention policy not found for hypertable \"readings\", skipping");
    assertFails(
        "22023",
        "invalid value for parameter drop_after",
        "SELECT add_retention_policy('readings', '1 year')");
  }

  @Test
  void aColumnstorePolicyConvertsOldChunks() throws SQLException {
    assertFails(
        "0A000",
        "columnstore not enabled on hypertable \"readings\"",
        "CALL add_columnstore_policy('readings', after => interval '5 days')");
    execute(
        "ALTER TABLE readings SET (timescaledb.compress, timescaledb.compress_segmentby ="
            + " 'device')",
        "CALL add_columnstore_policy('readings', after => interval '5 days')");

    await(
        "SELECT count(*) FROM timescaledb_information.chunks WHERE hypertable_name = 'readings'"
            + " AND is_compressed",
        "5");
    assertThat(value("SELECT remove_compression_policy('readings')")).isEqualTo("t");
    assertThat(jobs()).isEmpty();
  }

  @Test
  void aRefreshPolicyKeepsAnAggregateAndGoesWithIt() throws SQLException {
    execute(
        "CREATE MATERIALIZED VIEW days WITH (timescaledb.continuous) AS SELECT time_bucket('1"
            + " day', time) AS day, count(*) AS n FROM readings GROUP BY 1 WITH NO DATA",
        "SELECT add_continuous_aggregate_policy('days', '1 month', '0 hours', interval '1 hour')");

    await("SELECT sum(n) FROM days", "39");
    assertFails(
        "22023",
        "refresh interval overlaps with an existing continuous aggregate policy on \"days\"",
        "SELECT add_continuous_aggregate_policy('days', '2 months', '1 day', interval '1 hour')");
    assertFails(
        "22023",
        "policy refresh window too small",
        "SELECT add_continuous_aggregate_policy('days', '1 day', '1 hour', interval '1 hour')");
    execute("DROP MATERIALIZED VIEW days");
    assertThat(jobs()).isEmpty();
  }

  private static final String WAITING = "SELECT count(*) FROM pg_locks WHERE NOT granted";

  /**
   * Leaves a refresh policy that holds the source and waits for the thresholds. The open
   * transaction holds the thresholds, so whatever now wants the source closes a cycle.
   */
  private void blockRefreshPolicy() throws SQLException {
    execute(
        "CREATE MATERIALIZED VIEW days WITH (timescaledb.continuous) AS SELECT time_bucket('1"
            + " day', time) AS day, count(*) AS n FROM readings GROUP BY 1 WITH NO DATA",
        "BEGIN",
        "SET LOCAL deadlock_timeout = '1ms'",
        "LOCK _timescaledb_catalog.continuous_aggs_invalidation_threshold IN EXCLUSIVE MODE");
    try (Connection other = subject().connect();
        Statement statement = other.createStatement()) {
      statement.execute("SELECT add_continuous_aggregate_policy('days', NULL, NULL, '1 hour')");
    }
    await(WAITING, "1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "TRUNCATE readings",
        "ALTER TABLE readings ADD COLUMN note text",
        "ALTER TABLE readings RENAME time TO at",
        "SELECT drop_chunks('readings', interval '5 days')",
        "LOCK readings"
      })
  void aPolicyGivesWayToAStatementAndBeginsAgain(String sql) throws SQLException {
    blockRefreshPolicy();

    execute(sql, "COMMIT");

    await(
        "SELECT last_run_status || total_runs || total_failures FROM"
            + " timescaledb_information.job_stats WHERE job_id >= 1000",
        "Success10");
    assertThat(value("SELECT coalesce(sum(n), 0) FROM days"))
        .isEqualTo(value("SELECT count(*) FROM readings"));
  }

  @Test
  void aHypertableIsDroppedUnderItsRunningPolicy() throws SQLException {
    blockRefreshPolicy();

    execute("DROP TABLE readings CASCADE", "COMMIT");

    await(WAITING, "0");
    assertThat(jobs()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete_job(job_id)", "alter_job(job_id, scheduled => false)"})
  void aNewOwnerDoesNotBringBackAPolicyThatIsStoppedMeanwhile(String stop) throws Exception {
    String policy = " FROM timescaledb_information.jobs WHERE job_id >= 1000";
    execute(
        "CREATE ROLE next_owner LOGIN",
        "SELECT add_retention_policy('readings', interval '1 day', initial_start => '2200-01-01')",
        "BEGIN",
        "SELECT " + stop + policy);
    try (Connection other = subject().connect();
        Statement statement = other.createStatement()) {
      var change =
          new FutureTask<>(() -> statement.execute("ALTER TABLE readings OWNER TO next_owner"));
      Thread.ofVirtual().start(change);
      await(WAITING, "1");
      execute("COMMIT");
      change.get();
    }
    String scheduled = value("SELECT count(*)" + policy + " AND scheduled");
    execute("DROP TABLE readings", "DROP ROLE next_owner");

    assertThat(scheduled).isEqualTo("0");
  }

  @Test
  void aJobIsAddedChangedRunByHandAndDeleted() throws SQLException {
    execute(
        "SELECT add_job('_timescaledb_functions.policy_retention', interval '1 day', config =>"
            + " jsonb_build_object('hypertable_id', (SELECT id FROM _timescaledb_catalog.hypertable"
            + " WHERE table_name = 'readings'), 'drop_after', '1 day'), scheduled => false)");
    String id =
        Objects.requireNonNull(
            value("SELECT max(job_id) FROM timescaledb_information.jobs WHERE job_id >= 1000"));

    execute("CALL run_job(" + id + ")");

    assertThat(value("SELECT count(*) FROM show_chunks('readings')")).isEqualTo("2");
    assertThat(
            rows(
                "SELECT max_retries, schedule_interval, scheduled FROM alter_job("
                    + id
                    + ", max_retries => 3, schedule_interval => interval '2 days')"))
        .containsExactly(List.of("3", "2 days", "f"));
    execute("SELECT delete_job(" + id + ")");
    assertFails("42704", "job " + id + " not found", "SELECT delete_job(" + id + ")");
    assertThat(execute("SELECT * FROM alter_job(" + id + ", if_exists => true)"))
        .containsExactly("00000 job " + id + " not found, skipping");
  }

  @Test
  void aFailureIsKeptAndTriedAgainLater() throws SQLException {
    execute(
        "SELECT add_job('_timescaledb_functions.policy_retention', interval '1 day', config =>"
            + " '{\"hypertable_id\": 99999, \"drop_after\": \"1 day\"}', fixed_schedule => false)");

    await(
        "SELECT sqlerrcode || ' ' || err_message FROM timescaledb_information.job_errors",
        "42704 configuration hypertable id 99999 not found");
    assertThat(
            value(
                "SELECT next_start - last_run_started_at BETWEEN interval '4 minutes' AND interval"
                    + " '6 minutes' FROM timescaledb_information.job_stats WHERE job_id >= 1000"))
        .isEqualTo("t");
  }

  @Test
  void jobsRestOnlyInTheDatabaseThatADumpIsLoadedInto() throws SQLException {
    String dropsOld = "SELECT add_retention_policy('readings', interval '0 days')";
    String chunks = "SELECT count(*) FROM show_chunks('readings')";
    execute("CREATE DATABASE loaded");
    try (Connection loaded = DriverManager.getConnection(subject().url("loaded"));
        Statement statement = loaded.createStatement()) {
      statement.execute("CREATE TABLE readings (time timestamptz NOT NULL)");
      statement.execute("SELECT create_hypertable('readings', 'time')");
      statement.execute("INSERT INTO readings VALUES ('2024-01-01')");
      statement.execute("SELECT timescaledb_pre_restore()");
      statement.execute(dropsOld);

      execute(dropsOld);
      await(chunks, "1");
      assertThat(RowSet.of(loaded, chunks).rows()).containsExactly(List.of("1"));

      statement.execute("SELECT timescaledb_post_restore()");
      while (!RowSet.of(loaded, chunks).rows().equals(List.of(List.of("0")))) {
        statement.execute("SELECT pg_sleep(0.02)");
      }
    } finally {
      execute("DROP DATABASE loaded WITH (FORCE)");
    }
  }

  @Test
  @Timeout(30)
  void everyJobGetsItsTurnWhenMoreAreDueThanThereAreWorkers() throws SQLException {
    execute(
        "CREATE OR REPLACE PROCEDURE naps(job_id int, config jsonb) LANGUAGE plpgsql AS $$ BEGIN"
            + " PERFORM pg_sleep(0.1); END $$",
        "SELECT add_job('naps', interval '1 microsecond') FROM generate_series(1, 20)");

    try {
      await(
          "SELECT count(*) FROM timescaledb_information.job_stats WHERE job_id >= 1000"
              + " AND total_successes > 1",
          "20");
    } finally {
      execute("SELECT delete_job(job_id) FROM timescaledb_information.jobs WHERE job_id >= 1000");
    }
  }

  @Test
  void aJobRunsOnTimeBetweenTheRunsOfAnotherDatabase() throws SQLException {
    String idles =
        "CREATE OR REPLACE PROCEDURE idles(job_id int, config jsonb) LANGUAGE plpgsql AS 'BEGIN"
            + " END'";
    execute("CREATE DATABASE busy_jobs");
    try (Connection busy = DriverManager.getConnection(subject().url("busy_jobs"));
        Statement statement = busy.createStatement()) {
      statement.execute(idles);
      statement.execute("SELECT add_job('idles', interval '30 milliseconds')");
      execute(idles, "SELECT add_job('idles', interval '200 milliseconds')");

      await(
          "SELECT total_successes > 2 FROM timescaledb_information.job_stats WHERE job_id >= 1000",
          "t");
    } finally {
      execute("DROP DATABASE busy_jobs WITH (FORCE)");
    }
  }

  @Test
  @Timeout(20)
  void aDirectWriteToTheTablesOfJobsCountsFromItsCommit() throws SQLException {
    String successes =
        "SELECT total_successes FROM timescaledb_information.job_stats WHERE job_id >= 1000";
    execute(
        "CREATE OR REPLACE PROCEDURE idles(job_id int, config jsonb) LANGUAGE plpgsql AS 'BEGIN"
            + " END'",
        "SELECT add_job('idles', interval '1 day', scheduled => false)",
        "BEGIN",
        "UPDATE _timescaledb_config.bgw_job SET scheduled = true WHERE id >= 1000",
        "SELECT pg_sleep(0.2)",
        "COMMIT");
    await(successes, "1");

    execute(
        "BEGIN",
        "UPDATE _timescaledb_internal.bgw_job_stat SET next_start = now() WHERE job_id >= 1000",
        "SELECT pg_sleep(0.2)",
        "COMMIT");
    await(successes, "2");

    execute("TRUNCATE _timescaledb_internal.bgw_job_stat");
    await(successes, "1");
  }

  @Test
  void aJobRunsAProcedureOfAUser() throws SQLException {
    execute(
        "DROP TABLE IF EXISTS runs",
        "CREATE TABLE runs (job int, config jsonb, application text)",
        "CREATE OR REPLACE PROCEDURE note(job_id int, config jsonb) LANGUAGE plpgsql AS $$ BEGIN"
            + " INSERT INTO runs VALUES (job_id, config, current_setting('application_name'));"
            + " COMMIT; PERFORM pg_sleep(100); END $$",
        "CREATE OR REPLACE FUNCTION check_note(config jsonb) RETURNS void LANGUAGE plpgsql AS $$"
            + " BEGIN IF config->>'x' IS NULL THEN RAISE 'x is missing'; END IF; END $$");
    assertFails(
        "P0001",
        "x is missing",
        "SELECT add_job('note', interval '1 day', '{}', check_config => 'check_note')");
    execute("SELECT add_job('note', interval '1 day', '{\"x\": 1}', job_name => 'Notes')");

    await(
        "SELECT config::text || (application = 'Notes [' || job || ']') FROM runs",
        "{\"x\": 1}true");
    assertFails("2BP01", "depend on it", "DROP PROCEDURE public.note");
    execute(
        "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE application_name LIKE 'Notes%'");
    await(
        "SELECT sqlerrcode FROM timescaledb_information.job_errors WHERE proc_name = 'note'",
        "57014");
    execute("SELECT delete_job((SELECT job FROM runs))", "DROP PROCEDURE note");
  }

  @Test
  void aRunEndsWithItsJobUnlessTheJobDeletesItself() throws SQLException {
    execute(
        "DROP TABLE IF EXISTS ends",
        "CREATE TABLE ends (what text)",
        "CREATE OR REPLACE PROCEDURE sleeps(job_id int, config jsonb) LANGUAGE plpgsql AS $$ BEGIN"
            + " PERFORM pg_sleep(100); END $$",
        "CREATE OR REPLACE PROCEDURE once(job_id int, config jsonb) LANGUAGE plpgsql AS $$ BEGIN"
            + " PERFORM delete_job(job_id); COMMIT; PERFORM pg_sleep(0.1); INSERT INTO ends VALUES"
            + " ('once'); END $$");
    String id = value("SELECT add_job('sleeps', interval '1 day')");
    String status = "SELECT job_status FROM timescaledb_information.job_stats WHERE job_id = " + id;
    await(status, "Running");

    execute("SELECT alter_job(" + id + ", next_start => '2100-01-01')");
    assertThat(value(status)).isEqualTo("Running");
    execute("SELECT delete_job(" + id + ")", "SELECT add_job('once', interval '1 day')");

    await("SELECT what FROM ends", "once");
    await("SELECT count(*) FROM pg_stat_activity WHERE query LIKE 'CALL public.sleeps%'", "0");
  }
}
