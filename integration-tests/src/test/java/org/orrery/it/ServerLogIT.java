package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.Meanwhile;
import org.postgresql.PGConnection;

/** What the server's log says of clients: who came, what they ran, what failed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServerLogIT {

  private final OrreryServer server = OrreryServer.start("512m");

  @AfterAll
  void close() {
    server.close();
  }

  private List<String> lines() {
    try {
      return Files.readAllLines(server.log());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for a line that has all of these. */
  private String line(String... parts) {
    return await()
        .until(
            () ->
                lines().stream()
                    .filter(line -> List.of(parts).stream().allMatch(line::contains))
                    .findFirst()
                    .orElse(""),
            line -> !line.isEmpty());
  }

  private Connection connect(String user, String options) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:%d/postgres?user=%s&%s"
            .formatted(server.port(), user, options));
  }

  private void run(String... statements) throws SQLException {
    try (Connection connection = connect("postgres", "");
        Statement statement = connection.createStatement()) {
      for (String each : statements) {
        statement.execute(each);
      }
    }
  }

  @Test
  void connectionsAndStatementsAreLoggedWhenAskedFor() throws SQLException {
    run(
        "CREATE TABLE readings (device text, level int)",
        "CREATE ROLE \"log reader\" LOGIN",
        "GRANT INSERT, SELECT ON readings TO \"log reader\"",
        "ALTER ROLE \"log reader\" SET log_statement = 'mod'",
        "ALTER ROLE \"log reader\" SET log_connections = on",
        "ALTER ROLE \"log reader\" SET log_disconnections = on");

    try (Connection connection = connect("log%20reader", "prepareThreshold=1");
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO readings VALUES (?, ?)");
        Statement statement = connection.createStatement()) {
      insert.setString(1, "it's");
      insert.setNull(2, Types.INTEGER);
      insert.execute();
      statement.execute("SELECT 'not logged'");
      assertThatThrownBy(() -> statement.execute("SET log_statement = 'none'"))
          .hasMessageContaining("permission denied to set parameter \"log_statement\"");
    }

    String who = "user=\"log reader\" database=postgres client=127.0.0.1:";
    assertThat(line("session.opened", who)).contains(" encryption=none");
    assertThat(line("session.statement", who, "INSERT INTO readings"))
        .contains("parameters=\"$1 = 'it''s', $2 = NULL\"");
    assertThat(line("session.closed", who)).contains(" seconds=");
    assertThat(lines()).noneMatch(line -> line.contains("text=SELECT 'not logged'"));
  }

  @Test
  void slowStatementsAreLoggedWithTheirTime() throws SQLException {
    run("SET log_min_duration_statement = 20", "SELECT 'quick'", "SELECT pg_sleep(0.03), 'slow'");

    assertThat(line("session.duration", "'slow'")).containsPattern(" millis=[0-9.]+ text=SELECT");
    assertThat(lines()).noneMatch(line -> line.contains("'quick'"));
  }

  @Test
  void samplesOfStatementsAndTransactionsAreLogged() throws SQLException {
    run(
        "SET log_min_duration_sample = 0; SET log_statement_sample_rate = 0",
        "SELECT 'never drawn'",
        "SET log_statement_sample_rate = 1",
        "SELECT 'always drawn'");
    run(
        "BEGIN; SET log_transaction_sample_rate = 1",
        "SELECT 'begun before'",
        "COMMIT",
        "BEGIN; SET log_transaction_sample_rate = 0.000000001",
        "SELECT 'drawn at its start'");

    line("session.duration", "'always drawn'");
    line("session.duration", "'drawn at its start'");
    assertThat(lines())
        .noneMatch(line -> line.contains("never drawn") || line.contains("begun before"));
  }

  @Test
  void aLongWaitForALockIsLoggedWithItsHolder() throws SQLException {
    try (Connection holder = connect("postgres", "");
        Statement statement = holder.createStatement()) {
      statement.execute("SELECT pg_advisory_lock(87)");
      CompletableFuture<Boolean> waiter =
          Meanwhile.ask(
              () -> {
                run(
                    "SET log_lock_waits = on; SET deadlock_timeout = 10",
                    "SELECT pg_advisory_lock(87)");
                return true;
              });

      assertThat(line("session.lock_wait", "lock=\"ExclusiveLock on advisory lock ["))
          .contains(" blocked_by=" + holder.unwrap(PGConnection.class).getBackendPID() + " ")
          .endsWith("text=SELECT pg_advisory_lock(87)");
      statement.execute("SELECT pg_advisory_unlock(87)");
      assertThat(waiter.join()).isTrue();
      assertThat(line("session.lock_acquired")).containsPattern(" millis=[0-9.]+ text=SELECT");
    }
  }

  @Test
  void statementsThatWriteManyTemporaryBytesAreLogged() throws SQLException {
    String sort = "SELECT md5(g::text) AS %s FROM generate_series(1, 20000) g ORDER BY 1";
    run(
        "SET work_mem = '64kB'; SET log_temp_files = '1GB'",
        sort.formatted("below_limit"),
        "SET log_temp_files = '100kB'",
        sort.formatted("above_limit"));

    assertThat(line("session.temporary_files", "above_limit"))
        .containsPattern(" files=[1-9][0-9]* bytes=[0-9]{6,} ");
    assertThat(lines()).noneMatch(line -> line.contains("below_limit"));
  }

  @Test
  void errorsAreLoggedWithTheirStatementsAndPasswordsAreNot() throws SQLException {
    run("SET log_statement = 'ddl'", "CREATE ROLE log_secret PASSWORD 'sesame'");
    assertThatThrownBy(() -> run("CREATE ROLE log_secret PASSWORD 'sesame'"))
        .hasMessageContaining("already exists");
    assertThatThrownBy(() -> run("ALTER ROLE log_secret PASWORD 'sesame'")).isNotNull();

    line("session.statement", "text=CREATE ROLE log_secret PASSWORD '***'");
    line("session.error", "state=42710", "text=CREATE ROLE log_secret PASSWORD '***'");
    line("session.error", "state=42601", "text=ALTER ROLE log_secret PASWORD '***'");
    assertThat(lines()).noneMatch(line -> line.contains("sesame"));
  }

  @Test
  void usersWriteNoLinesOfTheirOwn() throws SQLException {
    String forged = "\\n2026-12-24 00:00:00.000Z [main] ERROR NodeAssembly - forged";
    run(
        "CREATE PROCEDURE forge(job_id int, config jsonb) LANGUAGE plpgsql AS $$ BEGIN"
            + " RAISE WARNING E'x%s'; RAISE EXCEPTION E'y%s'; END $$".formatted(forged, forged),
        "SELECT add_job('forge', '1 day', job_name => E'z%s')".formatted(forged));

    line("job.warning", "forged");
    line("job.failed", "forged");
    assertThat(lines())
        .noneMatch(
            line ->
                line.contains("00:00.000Z [main]") && line.startsWith("2026-12-24 00:00:00.000Z"));
  }

  @Test
  void whoIsNotLetInIsLoggedButNotWithoutEnd() {
    for (int i = 0; i < 30; i++) {
      assertThatThrownBy(() -> connect("mallory", "")).isNotNull();
    }

    assertThat(line("connection.refused client=127.0.0.1:", "user=\"mallory\""))
        .contains("state=28000", "role \\\"mallory\\\" does not exist");
    assertThat(lines().stream().filter(line -> line.contains("mallory")).count())
        .isLessThanOrEqualTo(30);
  }
}
