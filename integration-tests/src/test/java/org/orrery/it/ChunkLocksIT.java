package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.it.harness.RowSet;

/** Statements on single chunks take their locks in one order, so they only wait for each other. */
class ChunkLocksIT extends HypertableSession {

  @BeforeEach
  void make() throws SQLException {
    execute(
        "CREATE TABLE parts (t int NOT NULL, v int)",
        "SELECT create_hypertable('parts', by_range('t', 10))",
        "INSERT INTO parts VALUES (1, 1), (8, 2), (11, 3), (21, 4)");
  }

  @AfterEach
  void drop() throws SQLException {
    execute("ROLLBACK", "DROP TABLE parts");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM %s",
        "UPDATE %s SET v = 0",
        "CREATE INDEX ON %s (v)",
        "ANALYZE %s",
        "BEGIN; LOCK %s; COMMIT",
        "SELECT move_chunk('%s', 'pg_default', 'pg_default')",
        "DROP TABLE %s"
      })
  void aStatementOnAChunkWaitsForItsSplit(String statement) throws Exception {
    String chunk = chunk(0);
    execute("BEGIN", "LOCK parts");

    beside(statement.formatted(chunk), "CALL split_chunk('" + chunk + "')");
  }

  @Test
  void conversionsThatMergeChunksTakeTurns() throws Exception {
    execute(
        "ALTER TABLE parts SET (timescaledb.compress, timescaledb.compress_chunk_time_interval"
            + " = '30')");
    String first = "SELECT compress_chunk('" + chunk(0) + "')";
    String second = "SELECT compress_chunk('" + chunk(1) + "')";
    execute("BEGIN", first);

    beside(first, second);
  }

  private String chunk(int index) throws SQLException {
    return requireNonNull(rows("SELECT show_chunks('parts')").get(index).getFirst());
  }

  /** Lets another session's statement wait, then runs more of the open transaction and commits. */
  private void beside(String waiting, String next)
      throws SQLException, InterruptedException, ExecutionException {
    try (Connection other = subject().connect();
        Connection watcher = subject().connect();
        Statement statement = other.createStatement();
        ExecutorService thread = Executors.newSingleThreadExecutor()) {
      String waits =
          "SELECT FROM pg_locks WHERE NOT granted AND pid = "
              + RowSet.of(other, "SELECT pg_backend_pid()").rows().getFirst().getFirst();
      Future<Boolean> done = thread.submit(() -> statement.execute(waiting));
      try {
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> done.isDone() || !RowSet.of(watcher, waits).rows().isEmpty());
        execute(next);
      } finally {
        execute("COMMIT");
      }
      done.get();
    }
  }
}
