package org.orrery.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.it.harness.Meanwhile;
import org.orrery.it.harness.Outcome;
import org.orrery.it.harness.RowSet;
import org.orrery.it.harness.Subject;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyOut;

/** What a monitor sees of other sessions' work: progress, waits, transactions, times and files. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class WatchingIT {

  private static final String WAIT = "wait_event_type, wait_event FROM pg_stat_activity";

  private final Subject subject = Subject.share();
  private final Connection watcher = subject.connect();
  private Connection worker = subject.connect();

  WatchingIT() throws SQLException {
    subject.execute(
        "CREATE TABLE many AS SELECT g AS id FROM generate_series(1, 20000) g",
        "CREATE TABLE loaded (id int)",
        "CREATE ROLE watching_guest",
        """
        CREATE FUNCTION stall(id int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN
          IF id = 20000 AND current_setting('test.stalls', true) = 'on' THEN
            PERFORM pg_sleep(100);
          END IF;
          RETURN id;
        END $$\
        """,
        "CREATE TABLE indexed AS TABLE many",
        "CREATE INDEX stalling ON indexed (stall(id))");
  }

  @AfterEach
  void renewWorker() throws SQLException {
    worker.close();
    worker = subject.connect();
  }

  @AfterAll
  void close() throws SQLException {
    worker.close();
    watcher.close();
    subject.execute("DROP ROLE watching_guest");
    subject.close();
  }

  @Test
  void aLoadShowsItsRowsAndBytes() throws SQLException {
    CopyIn copy = wire(worker).getCopyAPI().copyIn("COPY loaded FROM STDIN WHERE id > 0");
    byte[] lines = "1\n0\n".repeat(100_000).getBytes(UTF_8);
    copy.writeToCopy(lines, 0, lines.length);
    copy.flushCopy();

    awaitOfWorker(
        """
        relid::regclass, command, type, bytes_processed >= 400000, bytes_total, tuples_processed > 90000,
        tuples_excluded > 90000 FROM pg_stat_progress_copy\
        """,
        "loaded|COPY FROM|PIPE|t|0|t|t");
    awaitOfWorker(WAIT, "Client|ClientRead");
    run(watcher, "SET ROLE watching_guest");
    awaitOfWorker("datname IS NULL, relid, tuples_processed FROM pg_stat_progress_copy", "f||");
    run(watcher, "RESET ROLE");

    assertThat(copy.endCopy()).isEqualTo(100_000);
    awaitOfWorker("pid FROM pg_stat_progress_copy", "");
  }

  @Test
  void anExportThatNobodyReadsWaitsForItsClient() throws SQLException {
    CopyOut copy =
        wire(worker).getCopyAPI().copyOut("COPY (SELECT a.id FROM many a, many b) TO STDOUT");

    awaitOfWorker(WAIT, "Client|ClientWrite");
    awaitOfWorker(
        "relid, command, tuples_processed > 0, bytes_processed > 0 FROM pg_stat_progress_copy",
        "0|COPY TO|t|t");
    assertThat(copy.isActive()).isTrue();
    worker.abort(Runnable::run);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "CREATE INDEX ON many (stall(id)); create_index; blocks_done > 0; many|CREATE INDEX|t",
        "REINDEX INDEX stalling; create_index; index_relid::regclass; indexed|REINDEX|stalling",
        "CLUSTER indexed USING stalling; cluster; heap_blks_total > 0; indexed|CLUSTER|t",
        "VACUUM FULL indexed; cluster; heap_tuples_written > 0; indexed|VACUUM FULL|t"
      })
  void aLongCommandIsShownUntilItEnds(String sql, String view, String column, String expected)
      throws SQLException {
    run(worker, "SET test.stalls = on");
    CompletableFuture<Outcome> command = Meanwhile.ask(() -> Outcome.of(worker, sql));

    awaitOfWorker(WAIT, "Timeout|PgSleep");
    awaitOfWorker(
        "relid::regclass, command, %s FROM pg_stat_progress_%s".formatted(column, view), expected);

    wire(worker).cancelQuery();
    assertThat(command.join().error()).containsValue("57014");
    awaitOfWorker("pid FROM pg_stat_progress_" + view, "");
  }

  @Test
  void anAnalysisIsShownUntilItEnds() throws SQLException {
    subject.execute(
        "CREATE TABLE analyzed AS TABLE many",
        "CREATE STATISTICS stalled ON (stall(id)) FROM analyzed");
    run(worker, "SET test.stalls = on");
    CompletableFuture<Outcome> command =
        Meanwhile.ask(() -> Outcome.of(worker, "ANALYZE analyzed"));

    awaitOfWorker(WAIT, "Timeout|PgSleep");
    awaitOfWorker(
        "relid::regclass, phase FROM pg_stat_progress_analyze",
        "analyzed|computing extended statistics");

    wire(worker).cancelQuery();
    assertThat(command.join().error()).containsValue("57014");
    awaitOfWorker("pid FROM pg_stat_progress_analyze", "");
  }

  @Test
  void aWriterOfSingleRowsIsSeenToWaitForItsCommit() throws SQLException {
    String sql = "SELECT %s WHERE pid = %d".formatted(WAIT, wire(worker).getBackendPID());
    var isSeen = new AtomicBoolean();
    CompletableFuture<Boolean> writer =
        Meanwhile.ask(
            () -> {
              while (!isSeen.get()) {
                run(worker, "INSERT INTO loaded VALUES (1)");
              }
              return true;
            });

    while (!isSeen.get() && !writer.isDone()) {
      isSeen.set(ask(watcher, sql).equals("IO|WALSync"));
    }
    assertThat(writer.join()).isTrue();
  }

  @Test
  void aConcurrentIndexNamesTheWriterThatItWaitsFor() throws SQLException {
    subject.execute("CREATE TABLE busy (id int)");
    try (Connection writer = subject.connect()) {
      run(writer, "BEGIN; INSERT INTO busy VALUES (1)");
      CompletableFuture<Outcome> command =
          Meanwhile.ask(() -> Outcome.of(worker, "CREATE UNIQUE INDEX CONCURRENTLY ON busy (id)"));

      awaitOfWorker(
          """
          command, phase LIKE 'waiting for writers%', lockers_total, current_locker_pid
          FROM pg_stat_progress_create_index\
          """,
          "CREATE INDEX CONCURRENTLY|t|1|" + wire(writer).getBackendPID());
      run(writer, "COMMIT");
      assertThat(command.join().error()).isNullOrEmpty();
    }
  }

  @Test
  void anOpenTransactionShowsItsNumberAndHowOldItsSnapshotIs() throws SQLException {
    subject.execute("CREATE TABLE series (time timestamptz NOT NULL)");
    subject.createHypertable("series", "time");
    String numbers = "backend_xid IS NOT NULL, age(backend_xmin) >= 3 FROM pg_stat_activity";
    run(worker, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM many");
    for (int i = 0; i < 3; i++) {
      run(watcher, "SELECT pg_current_xact_id()");
    }
    awaitOfWorker(numbers, "f|t");

    run(worker, "INSERT INTO series VALUES (now())");
    awaitOfWorker(numbers, "t|t");
    awaitOfWorker(
        """
        transactionid FROM pg_stat_activity
        NATURAL JOIN (SELECT pid, transactionid, transactionid AS backend_xid FROM pg_locks) AS held\
        """,
        ask(worker, "SELECT pg_current_xact_id()::xid"));

    run(worker, "COMMIT");
    awaitOfWorker(numbers, "f|");
  }

  @Test
  void aDatabaseCountsTheTimeAndTheEndsOfItsSessions() throws SQLException {
    run(watcher, "SELECT pg_stat_reset()");
    run(worker, "BEGIN; SELECT pg_sleep(0.1)");
    run(watcher, "SELECT pg_sleep(0.1)");
    run(worker, "COMMIT");
    run(watcher, "SELECT pg_terminate_backend(%d)".formatted(wire(worker).getBackendPID()));
    subject.connect().close();
    subject.connect().abort(Runnable::run);
    try (Connection idler = subject.connect()) {
      run(idler, "SET idle_session_timeout = 1");
      awaitOfDatabase("sessions_fatal", "1");
      assertThatThrownBy(() -> run(idler, "SELECT 1")).isInstanceOf(SQLException.class);
    }

    awaitOfDatabase(
        """
        active_time >= 100, idle_in_transaction_time >= 100, session_time >= 200,
        sessions_killed, sessions_abandoned > 0, sessions_fatal\
        """,
        "t|t|t|1|t|1");
  }

  @Test
  void temporaryFilesAreCountedForTheDatabaseAndTheStatement() throws SQLException {
    boolean hasStatements = subject.isOrrery();
    if (hasStatements) {
      run(watcher, "CREATE EXTENSION pg_stat_statements");
    }
    run(watcher, "SELECT pg_stat_reset()");
    awaitOfDatabase("temp_files, temp_bytes", "0|0");

    run(worker, "SET work_mem = '64kB'");
    run(worker, "SELECT md5(id::text) FROM many ORDER BY 1");

    if (hasStatements) {
      awaitOfWorker(
          """
          temp_blks_written > 10, temp_blks_read > 10
          FROM pg_stat_statements JOIN pg_stat_activity ON queryid = query_id\
          """,
          "t|t");
    }
    worker.close();
    awaitOfDatabase("temp_files > 0, temp_bytes > 100000", "t|t");
  }

  private void awaitOfWorker(String columnsAndSource, String expected) throws SQLException {
    int pid = wire(worker).getBackendPID();
    awaitAnswer("SELECT %s WHERE pid = %d".formatted(columnsAndSource, pid), expected);
  }

  private void awaitOfDatabase(String columns, String expected) {
    awaitAnswer(
        "SELECT %s FROM pg_stat_database WHERE datname = current_database()".formatted(columns),
        expected);
  }

  private void awaitAnswer(String sql, String expected) {
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20))
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> assertThat(ask(watcher, sql)).isEqualTo(expected));
  }

  /** The values of all rows, as psql shows them without alignment. */
  private static String ask(Connection connection, String sql) throws SQLException {
    return RowSet.of(connection, sql).rows().stream()
        .flatMap(row -> row.stream().map(value -> value == null ? "" : value))
        .collect(Collectors.joining("|"));
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static PGConnection wire(Connection connection) throws SQLException {
    return connection.unwrap(PGConnection.class);
  }
}
