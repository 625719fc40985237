package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.it.harness.Outcome;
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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT compress_chunk('%s')",
        "SELECT drop_chunks('parts', older_than => 20)",
        "SELECT _timescaledb_functions.drop_chunk('%s')",
        "SELECT reorder_chunk('%s', 'parts_t_idx')",
        "VACUUM %s",
        "TRUNCATE %s",
        "DROP TABLE %s"
      })
  void workOnAChunkWaitsForConversionsThatMerge(String statement) throws Exception {
    convertFirstChunk();

    beside(statement.formatted(chunk(0)), "SELECT compress_chunk('" + chunk(1) + "')");
  }

  @Test
  void aTransactionThatAMergeWaitsForDoesNotWaitForIt() throws Exception {
    convertFirstChunk();
    String second = "SELECT compress_chunk('" + chunk(1) + "')";
    String analyze = "ANALYZE " + chunk(2);
    execute("COMMIT", "BEGIN", "INSERT INTO parts VALUES (22, 5)");

    beside(second, analyze);
  }

  @ParameterizedTest
  @ValueSource(strings = {"LOCK parts", "SELECT drop_chunks('parts', older_than => 10)"})
  void aConversionDoesNotWaitForWorkThatWaitsForItsTransaction(String first) throws Exception {
    convertFirstChunk();
    String conversion = "SELECT compress_chunk('" + chunk(1) + "')";
    execute("COMMIT", "BEGIN", first);

    beside("SELECT drop_chunks('parts', older_than => 10)", conversion);
  }

  /** Leaves a transaction open, whose next conversion merges. */
  private void convertFirstChunk() throws SQLException {
    execute(
        "ALTER TABLE parts SET (timescaledb.compress, timescaledb.compress_chunk_time_interval"
            + " = '30')");
    execute("BEGIN", "SELECT compress_chunk('" + chunk(0) + "')");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UPDATE parts SET v = 0", "INSERT INTO parts VALUES (2, 0)"})
  void truncatingAChunkWaitsForItsWriters(String write) throws Exception {
    String chunk = chunk(0);
    execute("BEGIN", write);

    beside("TRUNCATE " + chunk, "SELECT 1");

    assertThat(rows("SELECT min(t) FROM parts")).containsExactly(List.of("11"));
  }

  @Test
  void aWriteThatIsPlannedDuringAMergeKnowsTheNewRange() throws Exception {
    planDuringMerge("INSERT INTO " + chunk(0) + " VALUES (17, %s)");

    assertThat(rows("SELECT count(*) FROM " + chunk(0))).containsExactly(List.of("4"));
  }

  @Test
  void aQueryThatIsPlannedDuringAMergeMissesTheChunkThatWent() throws Exception {
    String query = "SELECT %s FROM " + chunk(1);

    assertThatThrownBy(() -> planDuringMerge(query)).hasMessageContaining("does not exist");
  }

  @Test
  void locksAndKeysOutlastWritesToVeryManyOtherChunks() throws SQLException {
    execute(
        "CREATE TABLE slivers (t int PRIMARY KEY)",
        "SELECT create_hypertable('slivers', 't', chunk_time_interval => 1)",
        "INSERT INTO slivers VALUES (0), (1)",
        "BEGIN",
        "SELECT FROM slivers WHERE t = 0 FOR UPDATE",
        "INSERT INTO slivers VALUES (2)");
    try (Connection other = subject().connect()) {
      // Each of the four shards lets its idle owners go when it has more than 1,024.
      Outcome.ofAll(
          other,
          List.of(
              "INSERT INTO slivers SELECT generate_series(3, 4500)", "SET lock_timeout = '20ms'"));

      assertThat(Outcome.of(other, "DELETE FROM slivers WHERE t = 0").error())
          .containsValue("55P03");
      assertThat(Outcome.of(other, "INSERT INTO slivers VALUES (1)").error())
          .containsValue("23505");
      assertThat(Outcome.of(other, "INSERT INTO slivers VALUES (2)").error())
          .containsValue("55P03");
    } finally {
      execute("ROLLBACK", "DROP TABLE slivers");
    }
  }

  /** Commits a merge while another session plans a statement, which a long sum makes slow. */
  private void planDuringMerge(String statement) throws Exception {
    execute("BEGIN", "CALL merge_chunks('" + chunk(0) + "', '" + chunk(1) + "')");
    String sum = String.join(" + ", Collections.nCopies(400, "(SELECT 1)"));
    beside(statement.formatted(sum), "pg_stat_activity WHERE state = 'active'", "SELECT 1");
  }

  private String chunk(int index) throws SQLException {
    return requireNonNull(rows("SELECT show_chunks('parts')").get(index).getFirst());
  }

  /** Lets another session's statement wait, then runs more of the open transaction and commits. */
  private void beside(String waiting, String next)
      throws SQLException, InterruptedException, ExecutionException {
    beside(waiting, "pg_locks WHERE NOT granted", next);
  }

  /** The same, going on once the other session shows among some rows of a view. */
  private void beside(String waiting, String shown, String next)
      throws SQLException, InterruptedException, ExecutionException {
    try (Connection other = subject().connect();
        Connection watcher = subject().connect();
        Statement statement = other.createStatement();
        ExecutorService thread = Executors.newSingleThreadExecutor()) {
      String waits =
          "SELECT FROM "
              + shown
              + " AND pid = "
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
