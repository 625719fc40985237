package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.orrery.it.harness.Outcome;
import org.orrery.it.harness.RowSet;
import org.orrery.it.harness.Subject;

/** What sessions see of each other in {@code pg_stat_activity}, and how they stop each other. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class SessionsIT {

  private @Nullable Subject subject;

  @BeforeAll
  void start() throws SQLException {
    subject = Subject.start();
    subject()
        .execute(
            "CREATE TABLE held (id int PRIMARY KEY)",
            "INSERT INTO held VALUES (1)",
            "CREATE ROLE guest LOGIN");
  }

  @AfterAll
  void close() throws SQLException {
    if (subject != null) {
      subject.close();
    }
  }

  private Subject subject() {
    return requireNonNull(subject);
  }

  @Test
  void anIdleSessionShowsItsLastQueryAndWhereItComesFrom() throws SQLException {
    try (Connection watcher = subject().connect();
        Connection other = named("idler")) {
      execute(other, "SELECT 'last'");

      assertThat(row(watcher, "idler", "state, query, wait_event_type, wait_event, backend_type"))
          .containsExactly("idle", "SELECT 'last'", "Client", "ClientRead", "client backend");
      assertThat(
              row(
                  watcher,
                  "idler",
                  "datname = current_database(), usename, split_part(client_addr::text, '/', 1),"
                      + " client_port > 0, xact_start IS NULL, backend_start <= query_start,"
                      + " query_start <= state_change"))
          .containsExactly("t", "postgres", "127.0.0.1", "t", "t", "t", "t");
    }
  }

  @Test
  void othersReadWhatATransactionSeesByTheNameOfItsSnapshot() throws SQLException {
    subject().execute("CREATE TABLE counted (id int)", "INSERT INTO counted VALUES (1), (2)");
    try (Connection leader = subject().connect();
        Connection worker = subject().connect()) {
      execute(leader, "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
      String name = RowSet.of(leader, "SELECT pg_export_snapshot()").rows().getFirst().getFirst();
      subject().execute("DELETE FROM counted WHERE id = 1", "INSERT INTO counted VALUES (3), (4)");

      execute(
          worker,
          "BEGIN ISOLATION LEVEL REPEATABLE READ",
          "SET TRANSACTION SNAPSHOT '" + name + "'");
      assertThat(RowSet.of(worker, "SELECT id FROM counted ORDER BY id").rows())
          .containsExactly(List.of("1"), List.of("2"));
      execute(worker, "COMMIT");
      execute(leader, "COMMIT");

      execute(worker, "BEGIN ISOLATION LEVEL REPEATABLE READ");
      assertThatThrownBy(() -> execute(worker, "SET TRANSACTION SNAPSHOT '" + name + "'"))
          .hasMessageContaining("invalid snapshot identifier: \"" + name + "\"");
    }
  }

  @Test
  void readersOfOneSnapshotSplitATableByRangesOfCtid() throws SQLException {
    subject().execute("CREATE TABLE split AS SELECT generate_series(1, 600) AS id");
    try (Connection leader = subject().connect();
        Connection worker = subject().connect()) {
      execute(leader, "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
      String name = RowSet.of(leader, "SELECT pg_export_snapshot()").rows().getFirst().getFirst();
      String first = "SELECT id FROM split WHERE ctid BETWEEN '(0,0)' AND '(1,0)'";
      var rows = new ArrayList<>(RowSet.of(leader, first).rows());
      subject().execute("CHECKPOINT");

      execute(
          worker,
          "BEGIN ISOLATION LEVEL REPEATABLE READ",
          "SET TRANSACTION SNAPSHOT '" + name + "'");
      rows.addAll(RowSet.of(worker, "SELECT id FROM split WHERE ctid > '(1,0)'").rows());

      assertThat(rows).hasSize(600).doesNotHaveDuplicates();
    }
  }

  @Test
  void aRangeOfCtidWithoutRowsStillFixesTheirPlaces() throws SQLException {
    subject().execute("CREATE TABLE parts AS SELECT generate_series(1, 600) AS id");
    try (Connection reader = subject().connect()) {
      execute(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ");
      var rows =
          new ArrayList<>(RowSet.of(reader, "SELECT id FROM parts WHERE ctid > '(99,0)'").rows());
      subject().execute("CHECKPOINT");
      subject().execute("INSERT INTO parts VALUES (0)");
      subject().execute("CHECKPOINT");

      rows.addAll(RowSet.of(reader, "SELECT id FROM parts WHERE ctid <= '(99,0)'").rows());

      assertThat(rows).hasSize(600).doesNotHaveDuplicates();
    }
  }

  @Test
  void anIndexThatIsBuiltBesideAnOpenWriterFindsItsRows() throws SQLException {
    subject().execute("CREATE TABLE busy AS SELECT g AS id, g AS v FROM generate_series(1, 99) g");
    try (Connection writer = subject().connect();
        Connection other = subject().connect()) {
      execute(writer, "BEGIN", "INSERT INTO busy VALUES (100, 7)", "DELETE FROM busy WHERE id = 7");

      execute(other, "SET lock_timeout = '10s'", "CREATE INDEX CONCURRENTLY ON busy (v)");
      execute(other, "INSERT INTO busy VALUES (101, 7)");
      execute(writer, "UPDATE busy SET v = 7 WHERE id = 1", "COMMIT");

      assertThat(RowSet.of(other, "SELECT id FROM busy WHERE v = 7 ORDER BY id").rows())
          .containsExactly(List.of("1"), List.of("100"), List.of("101"));
    }
  }

  @Test
  void anAnalyzeThatWaitsCommitsNothingOfItsPipeline() throws SQLException {
    try (Connection holder = subject().connect();
        Connection client = subject().connect();
        Statement pipeline = client.createStatement()) {
      execute(holder, "BEGIN", "LOCK held");
      pipeline.addBatch("SET lock_timeout = '7ms'");
      pipeline.addBatch("ANALYZE held");

      assertThatThrownBy(pipeline::executeBatch).hasMessageContaining("lock timeout");

      assertThat(RowSet.of(client, "SHOW lock_timeout").rows()).containsExactly(List.of("0"));
    }
  }

  @Test
  void aLaterErrorOfItsPipelineDoesNotUndoDiscardAll() throws SQLException {
    try (Connection client = subject().connect();
        Statement pipeline = client.createStatement()) {
      execute(client, "SET lock_timeout = '7s'");
      pipeline.addBatch("DISCARD ALL");
      pipeline.addBatch("DROP TABLE never_made");

      assertThatThrownBy(pipeline::executeBatch).hasMessageContaining("never_made");

      assertThat(RowSet.of(client, "SHOW lock_timeout").rows()).containsExactly(List.of("0"));
    }
  }

  @Test
  void theIsolationLevelCanBeChosenAfterLockAndSetConstraints() throws SQLException {
    subject().execute("CREATE TABLE locked_first (a int)");
    try (Connection client = subject().connect()) {
      execute(
          client, "BEGIN", "LOCK locked_first IN ROW SHARE MODE", "SET CONSTRAINTS ALL DEFERRED");

      execute(client, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ", "TABLE locked_first");
      subject().execute("INSERT INTO locked_first VALUES (1)");

      assertThat(RowSet.of(client, "TABLE locked_first").rows()).isEmpty();
    }
  }

  @Test
  void anOlderSnapshotNeverTakesARewrittenTableForEmpty() throws SQLException {
    subject()
        .execute(
            "CREATE TYPE pair AS (x int, y int)",
            "CREATE TABLE pairs AS SELECT (1, 2)::pair AS p",
            "CREATE TABLE words AS SELECT 'A' AS w",
            "CREATE MATERIALIZED VIEW copied AS TABLE words");
    try (Connection reader = subject().connect()) {
      execute(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT 1", "SAVEPOINT s");
      subject()
          .execute(
              "CREATE INDEX ON words (lower(w))",
              "INSERT INTO words VALUES ('B')",
              "REFRESH MATERIALIZED VIEW copied",
              "ALTER TYPE pair DROP ATTRIBUTE x");

      assertThat(RowSet.of(reader, "TABLE copied").rows()).containsExactly(List.of("A"));
      for (String query : List.of("TABLE pairs", "SELECT w FROM words WHERE lower(w) = 'a'")) {
        assertThatThrownBy(() -> execute(reader, query))
            .hasMessageContaining("could not serialize access");
        execute(reader, "ROLLBACK TO s");
      }
    }
  }

  @Test
  void aStableFunctionReadsATableThatWasRewrittenUnderItsCaller() throws Exception {
    subject()
        .execute(
            "CREATE TABLE letters AS SELECT 'A' AS l",
            "CREATE FUNCTION counted() RETURNS bigint STABLE LANGUAGE plpgsql AS"
                + " $$ BEGIN RETURN (SELECT count(*) FROM letters WHERE lower(l) = 'a'); END $$");
    try (Connection reader = subject().connect()) {
      // The cursor keeps its snapshot; a volatile call keeps it from reading ahead.
      execute(reader, "BEGIN", "DECLARE c CURSOR FOR SELECT counted() WHERE random() < 2");
      subject().execute("CREATE INDEX ON letters (lower(l))");

      assertThat(RowSet.of(reader, "FETCH c").rows()).containsExactly(List.of("1"));
    }
  }

  @Test
  void theAskingSessionIsActiveWithTheTextOfItsQuestion() throws SQLException {
    String question =
        "SELECT state, query, xact_start IS NOT NULL AS x FROM pg_stat_activity"
            + " WHERE pid = pg_backend_pid()";
    try (Connection connection = subject().connect()) {
      assertThat(RowSet.of(connection, question).rows())
          .containsExactly(List.of("active", question, "t"));
    }
  }

  /** The shapes are those that PostgreSQL's extension shows. */
  @Test
  void statementsAreCountedByShape() throws SQLException {
    try (Connection connection = subject().connect()) {
      execute(
          connection,
          "CREATE EXTENSION pg_stat_statements",
          "CREATE TABLE measured (id int, v text, n numeric(10, 2))",
          "INSERT INTO measured VALUES (1, 'a', 2.5), (2, 'b', -3)",
          "INSERT INTO measured VALUES (3, 'c', 2.5), (4, 'd', 3)",
          "SELECT * FROM measured WHERE id = 1",
          "SELECT  *  FROM measured /* again */ WHERE id = 20",
          "SELECT v::varchar(5), true, NULL, count(*) FROM measured WHERE v IS NOT NULL AND n > -1"
              + " GROUP BY 1, 2 ORDER BY v, 2 LIMIT 2",
          "SELECT extract(year FROM date '2020-01-01') FROM measured",
          "PREPARE by_id AS SELECT v FROM measured WHERE id = $1 AND v <> 'z'",
          "EXECUTE by_id(1)",
          "EXECUTE by_id(2)");
      assertThatThrownBy(() -> execute(connection, "SELECT id / 0 FROM measured"))
          .hasMessageContaining("zero");
      String question =
          "SELECT calls, rows, query FROM pg_stat_statements WHERE query LIKE '%measured%'"
              + " AND mean_exec_time > 0 ORDER BY query COLLATE \"C\"";
      assertThat(RowSet.of(connection, question).rows())
          .containsExactly(
              List.of("1", "0", "CREATE TABLE measured (id int, v text, n numeric(10, 2))"),
              List.of("2", "4", "INSERT INTO measured VALUES ($1, $2, $3), ($4, $5, $6)"),
              List.of(
                  "2", "2", "PREPARE by_id AS SELECT v FROM measured WHERE id = $1 AND v <> $2"),
              List.of("2", "1", "SELECT * FROM measured WHERE id = $1"),
              List.of("1", "4", "SELECT extract($1 FROM date $2) FROM measured"),
              List.of(
                  "1",
                  "2",
                  "SELECT v::varchar(5), $1, $2, count(*) FROM measured"
                      + " WHERE v IS NOT NULL AND n > $3 GROUP BY 1, 2 ORDER BY v, 2 LIMIT $4"));
      execute(connection, "SELECT pg_stat_statements_reset()");
      assertThat(RowSet.of(connection, question).rows()).isEmpty();
      execute(connection, "DROP EXTENSION pg_stat_statements");
    }
  }

  @Test
  void transactionsLeftOpenAreTold() throws SQLException {
    try (Connection watcher = subject().connect();
        Connection other = named("lazy")) {
      execute(other, "BEGIN");
      assertThat(row(watcher, "lazy", "state, query, xact_start IS NOT NULL"))
          .containsExactly("idle in transaction", "BEGIN", "t");

      assertThatThrownBy(() -> execute(other, "SELECT 1/0")).hasMessageContaining("zero");
      assertThat(row(watcher, "lazy", "state, query"))
          .containsExactly("idle in transaction (aborted)", "SELECT 1/0");

      execute(other, "ROLLBACK");
      assertThat(row(watcher, "lazy", "state, xact_start IS NULL")).containsExactly("idle", "t");
    }
  }

  @Test
  void longTextsAreCutAtTheBorderOfACharacter() throws SQLException {
    try (Connection watcher = subject().connect();
        Connection other = named("wordy")) {
      execute(other, "SELECT '" + "é".repeat(1_000) + "'");

      assertThat(row(watcher, "wordy", "octet_length(query), query"))
          .containsExactly("1022", "SELECT '" + "é".repeat(507));
    }
  }

  @Test
  void aSessionThatWaitsForALockSaysSoAndCanBeCancelled() throws Exception {
    try (Connection watcher = subject().connect();
        Connection holder = named("holder");
        Connection waiter = named("waiter");
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      execute(holder, "BEGIN", "UPDATE held SET id = 1");
      CompletableFuture<Outcome> blocked =
          CompletableFuture.supplyAsync(() -> outcome(waiter, "DELETE FROM held"), threads);
      awaitLock(watcher, "waiter");

      assertThat(row(watcher, "waiter", "state, query, wait_event"))
          .containsExactly("active", "DELETE FROM held", "transactionid");
      assertThat(row(watcher, "waiter", "pg_cancel_backend(pid)")).containsExactly("t");

      assertThat(blocked.get().error())
          .containsEntry("state", "57014")
          .containsEntry("message", "canceling statement due to user request");
      assertThat(RowSet.of(waiter, "SELECT 1").rows()).hasSize(1);
      execute(holder, "ROLLBACK");
    }
  }

  @Test
  void aRoutineCanHandleACancelButNotTheEndOfItsSession() throws Exception {
    String stubborn =
        """
        DO $$ BEGIN LOOP
          BEGIN DELETE FROM held; EXIT;
          EXCEPTION WHEN query_canceled THEN SET application_name = 'stubborn again'; END;
        END LOOP; END $$\
        """;
    // The holder closes first, so that a failure does not leave the waiter blocked.
    try (Connection watcher = subject().connect();
        Connection waiter = named("stubborn");
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        Connection holder = named("patient")) {
      execute(holder, "BEGIN", "UPDATE held SET id = 1");
      CompletableFuture<Outcome> blocked =
          CompletableFuture.supplyAsync(() -> outcome(waiter, stubborn), threads);
      awaitLock(watcher, "stubborn");

      assertThat(row(watcher, "stubborn", "pg_cancel_backend(pid)")).containsExactly("t");
      awaitLock(watcher, "stubborn again");
      assertThat(row(watcher, "stubborn again", "pg_terminate_backend(pid, 10000)"))
          .containsExactly("t");

      assertThat(blocked.get().error()).containsEntry("state", "57P01");
      execute(holder, "ROLLBACK");
    }
  }

  @Test
  void aTerminatedSessionRollsBackAndIsGone() throws Exception {
    try (Connection watcher = subject().connect();
        Connection other = named("doomed")) {
      execute(other, "BEGIN", "INSERT INTO held VALUES (2)");

      assertThat(row(watcher, "doomed", "pg_terminate_backend(pid, 10000)")).containsExactly("t");

      assertThat(
              RowSet.of(watcher, "SELECT 1 FROM pg_stat_activity WHERE application_name = 'doomed'")
                  .rows())
          .isEmpty();
      assertThatThrownBy(() -> execute(other, "COMMIT")).isInstanceOf(SQLException.class);
      assertThat(RowSet.of(watcher, "SELECT id FROM held WHERE id = 2").rows()).isEmpty();
    }
  }

  @Test
  void signallingNobodyWarns() throws SQLException {
    try (Connection connection = subject().connect()) {
      for (String call : List.of("pg_cancel_backend(1)", "pg_terminate_backend(1)")) {
        Outcome outcome = Outcome.of(connection, "SELECT " + call);
        assertThat(outcome.notices())
            .singleElement()
            .asString()
            .contains("WARNING | 01000 | PID 1 is not a PostgreSQL backend process");
        assertThat(outcome.rows()).isNotNull();
      }
      assertThat(Outcome.of(connection, "SELECT pg_terminate_backend(1, -1)").error())
          .containsEntry("state", "22003")
          .containsEntry("message", "\"timeout\" must not be negative");
    }
  }

  @Test
  void othersSeeOnlyThatASessionIsThere() throws SQLException {
    try (Connection owner = named("private");
        Connection guest = DriverManager.getConnection(asGuest())) {
      execute(owner, "SELECT 'secret'");

      assertThat(row(guest, "private", "usename, query, state, client_addr"))
          .containsExactly("postgres", "<insufficient privilege>", null, null);
      for (String verb : List.of("cancel", "terminate")) {
        Outcome outcome =
            Outcome.of(
                guest,
                "SELECT pg_%s_backend(pid) FROM pg_stat_activity WHERE application_name = 'private'"
                    .formatted(verb));
        assertThat(outcome.error())
            .containsEntry("state", "42501")
            .containsEntry(
                "message",
                verb.equals("cancel")
                    ? "must be a superuser to cancel superuser query"
                    : "must be a superuser to terminate superuser process");
      }
    }
  }

  @Test
  void nobodyElseCreatesAmongTemporaryTables() throws SQLException {
    try (Connection owner = subject().connect();
        Connection guest = DriverManager.getConnection(asGuest())) {
      execute(owner, "CREATE TEMP TABLE scratch (id int)");
      String place =
          requireNonNull(
              RowSet.of(owner, "SELECT pg_my_temp_schema()::regnamespace")
                  .rows()
                  .getFirst()
                  .getFirst());

      for (String refused :
          List.of(
              "CREATE TABLE %s.held (id int)",
              "CREATE VIEW %s.held AS SELECT 1",
              "CREATE TYPE %s.held AS (id int)",
              "CREATE FUNCTION %s.held() RETURNS int LANGUAGE sql AS 'SELECT 1'")) {
        assertThat(Outcome.of(guest, refused.formatted(place)).error())
            .containsEntry("state", "42501")
            .containsEntry("message", "permission denied for schema " + place);
      }
    }
  }

  @Test
  void aDefinitionThatHasWaitedSeesWhatTheOtherTransactionMade() throws Exception {
    String function = "CREATE OR REPLACE FUNCTION raced() RETURNS int RETURN 1";
    String[][] races = {
      {"CREATE TABLE IF NOT EXISTS raced (id serial PRIMARY KEY)", null},
      {"CREATE INDEX IF NOT EXISTS raced_index ON raced (id)", null},
      {"CREATE SCHEMA IF NOT EXISTS raced", null},
      {"CREATE EXTENSION IF NOT EXISTS hstore", null},
      {"CREATE OR REPLACE VIEW raced_view AS SELECT 1", null},
      {function, null},
      {function, null},
      {"GRANT SELECT ON raced TO guest", null},
      {"COMMENT ON FUNCTION raced IS 'twice'", null},
      {"CREATE SEQUENCE raced_sequence", "42P07"},
      {"CREATE TYPE raced_type AS ENUM ('a')", "42710"},
      {"CREATE ROLE raced", "42710"}
    };
    try (Connection first = subject().connect();
        Connection watcher = subject().connect();
        Connection second = named("racer")) {
      for (String[] race : races) {
        execute(first, "BEGIN", race[0]);
        var later = CompletableFuture.supplyAsync(() -> outcome(second, race[0]));
        awaitLock(watcher, "racer");
        execute(first, "COMMIT");

        var error = later.get().error();
        assertThat(error == null ? null : error.get("state")).as(race[0]).isEqualTo(race[1]);
      }
    }
  }

  @Test
  void aDefinitionThatIsOvertakenHalfwayIsUndoneAndRunsAgain() throws Exception {
    subject()
        .execute(
            "CREATE TABLE early (id int)",
            "CREATE TABLE late (id int)",
            "CREATE FUNCTION going() RETURNS int RETURN 1");
    try (Connection first = subject().connect();
        Connection watcher = subject().connect();
        Connection second = named("overtaken")) {
      execute(first, "BEGIN", "GRANT SELECT ON late TO guest");
      var grant =
          CompletableFuture.supplyAsync(
              () -> outcome(second, "GRANT INSERT ON early, late TO guest"));
      awaitLock(watcher, "overtaken");
      execute(first, "COMMIT");

      assertThat(grant.get().error()).isNull();
      String rights =
          "SELECT has_table_privilege('guest', 'early', 'INSERT'),"
              + " has_table_privilege('guest', 'late', 'INSERT'),"
              + " has_table_privilege('guest', 'late', 'SELECT')";
      assertThat(RowSet.of(watcher, rights).rows()).containsExactly(List.of("t", "t", "t"));

      execute(first, "BEGIN", "DROP FUNCTION going");
      var view =
          CompletableFuture.supplyAsync(
              () -> outcome(second, "CREATE VIEW needy AS SELECT going()"));
      awaitLock(watcher, "overtaken");
      execute(first, "COMMIT");

      assertThat(view.get().error()).containsEntry("state", "42883");
    }
  }

  @Test
  void aDropWaitsForTheNewDefaultsAndChecksOfAnAlteredTable() throws Exception {
    subject()
        .execute(
            "CREATE FUNCTION kept() RETURNS int RETURN 1",
            "CREATE FUNCTION added() RETURNS int RETURN 2",
            "CREATE TABLE growing (a int DEFAULT kept() CHECK (a > 0))");
    try (Connection altering = subject().connect();
        Connection dropping = subject().connect()) {
      execute(dropping, "SET lock_timeout = '50ms'");
      for (String action :
          List.of(
              "ADD b int DEFAULT added()",
              "ALTER a SET DEFAULT added()",
              "ADD CHECK (a < added())")) {
        execute(
            altering, "BEGIN", "ALTER TABLE growing " + action, "ALTER TABLE growing ADD c int");

        assertThat(outcome(dropping, "DROP FUNCTION added").error())
            .containsEntry("state", "55P03");
        assertThat(outcome(dropping, "DROP FUNCTION kept CASCADE").error())
            .containsEntry("state", "55P03");
        execute(altering, "ROLLBACK");
      }
    }
  }

  @Test
  void statementsEndWhileAnotherPartitionIsTruncatedAgainAndAgain() throws Exception {
    subject()
        .execute(
            "CREATE TABLE parted (id int) PARTITION BY LIST (id)",
            """
            DO $$BEGIN FOR i IN 0..99 LOOP
              EXECUTE format('CREATE TABLE parted%s PARTITION OF parted FOR VALUES IN (%1$s)', i);
            END LOOP; END$$
            """);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor();
        Connection writer = subject().connect();
        Connection other = named("truncating")) {
      execute(other, "SET synchronous_commit = off");
      execute(writer, "SET statement_timeout = '20s'", "SELECT pg_advisory_lock(7)");
      String loop =
          """
          DO $$BEGIN
            WHILE NOT pg_try_advisory_xact_lock(7) LOOP TRUNCATE parted0; COMMIT; END LOOP;
          END$$
          """;
      var truncated = threads.submit(() -> outcome(other, loop));
      await().until(() -> "active".equals(row(writer, "truncating", "state").getFirst()));

      execute(writer, "INSERT INTO parted VALUES (1)");
      execute(writer, "DELETE FROM parted WHERE id = 2", "SELECT pg_advisory_unlock(7)");

      assertThat(truncated.get().error()).isNull();
      assertThat(RowSet.of(writer, "TABLE parted").rows()).containsExactly(List.of("1"));
    }
  }

  private String asGuest() {
    return subject().url().replaceFirst("user=[^&]*", "user=guest");
  }

  private Connection named(String application) throws SQLException {
    Connection connection = subject().connect();
    execute(connection, "SET application_name = '" + application + "'");
    return connection;
  }

  private static void execute(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static Outcome outcome(Connection connection, String sql) {
    try {
      return Outcome.of(connection, sql);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static List<@Nullable String> row(
      Connection connection, String application, String columns) throws SQLException {
    return RowSet.of(
            connection,
            "SELECT %s FROM pg_stat_activity WHERE application_name = '%s'"
                .formatted(columns, application))
        .rows()
        .getFirst();
  }

  private static void awaitLock(Connection watcher, String application) throws Exception {
    String waiting =
        "SELECT 1 FROM pg_stat_activity WHERE application_name = '%s' AND wait_event_type = 'Lock'"
            .formatted(application);
    while (RowSet.of(watcher, waiting).rows().isEmpty()) {
      execute(watcher, "SELECT pg_sleep(0.02)");
    }
  }
}
