package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.orrery.it.harness.RowSet;

/** What other sessions see while and after rows move to other chunks. */
class MovedChunksIT extends HypertableSession {

  private static final String RANGES = "'{\"t\": [100, 110]}'";

  @BeforeEach
  void make() throws SQLException {
    execute(
        "CREATE TABLE moved (t int NOT NULL, v int)",
        "SELECT create_hypertable('moved', by_range('t', 10))",
        "INSERT INTO moved VALUES (1, 1), (8, 2), (11, 3)",
        "CREATE TABLE loose AS SELECT 100 AS t, 4 AS v",
        "CREATE VIEW ends AS SELECT ARRAY(SELECT show_chunks('moved')) AS chunks");
  }

  @AfterEach
  void drop() throws SQLException {
    execute("ROLLBACK", "DROP VIEW ends", "DROP TABLE IF EXISTS moved, loose");
  }

  private String chunk(int index) throws SQLException {
    return requireNonNull(rows("SELECT chunks[" + index + "] FROM ends").getFirst().getFirst());
  }

  /** Takes a snapshot, and has another session commit a change after it. */
  private void snapshotBefore(String change) throws SQLException {
    execute("ROLLBACK", "BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT 1");
    try (Connection other = subject().connect();
        Statement statement = other.createStatement()) {
      statement.execute(change);
    }
  }

  /** pg_dump lists chunks and reads them by name: rows that it cannot see must make it fail. */
  private void assertUnreadable(String name) {
    assertFails("40001", "could not serialize", "SELECT * FROM ONLY " + name);
  }

  @Test
  void theChunksOfARewrittenHypertableAreListedAndDoNotLookEmpty() throws SQLException {
    for (String change :
        List.of(
            "ALTER TABLE moved ALTER v TYPE numeric",
            "CREATE UNIQUE INDEX ON moved (t, abs(v))",
            "ALTER TABLE moved ADD w float8 DEFAULT random()")) {
      snapshotBefore(change);

      assertThat(rows("SELECT FROM pg_inherits WHERE inhparent = 'moved'::regclass")).hasSize(2);
      assertUnreadable(chunk(1));
    }
  }

  @Test
  void migratedRowsDoNotLookLost() throws SQLException {
    snapshotBefore("SELECT create_hypertable('loose', by_range('t', 10), migrate_data => true)");

    assertUnreadable(requireNonNull(rows("SELECT show_chunks('loose')").getFirst().getFirst()));
  }

  @Test
  void aSplitChunkDoesNotLookEmpty() throws SQLException {
    String name = chunk(1);
    snapshotBefore("CALL split_chunk('" + name + "')");

    assertThat(rows("SELECT * FROM moved")).hasSize(3);
    assertUnreadable(name);
  }

  @Test
  void anAttachedOrDetachedTableDoesNotLookEmpty() throws SQLException {
    snapshotBefore("CALL attach_chunk('moved', 'loose', " + RANGES + ")");
    assertUnreadable("loose");

    snapshotBefore("CALL detach_chunk('loose')");
    assertThat(rows("SELECT * FROM moved")).hasSize(4);
    assertUnreadable("loose");
  }

  @Test
  void truncatingAChunkTakesRowsThatAreNewerThanTheSnapshot() throws SQLException {
    snapshotBefore("INSERT INTO moved VALUES (2, 5); UPDATE moved SET v = 6 WHERE t = 1");
    execute("TRUNCATE " + chunk(1), "COMMIT");

    assertThat(rows("SELECT t FROM moved")).containsExactly(List.of("11"));
  }

  @Test
  void sizesAreToldOfAChunkThatIsDroppedAfterTheSnapshot() throws SQLException {
    snapshotBefore("SELECT drop_chunks('moved', 10)");

    assertThat(rows("SELECT FROM chunks_detailed_size('moved') WHERE total_bytes > 0")).hasSize(2);
    assertThat(rows("SELECT * FROM pg_stat_user_tables")).isNotEmpty();
  }

  @Test
  void noChunkIsAttachedOverOneThatIsNewerThanTheSnapshot() throws SQLException {
    snapshotBefore("INSERT INTO moved VALUES (101, 5)");

    assertFails("TS503", "collision", "CALL attach_chunk('moved', 'loose', " + RANGES + ")");
  }

  @Test
  void chunksThatAreNewerThanTheSnapshotAreDroppedToo() throws SQLException {
    snapshotBefore("INSERT INTO moved VALUES (21, 5), (31, 6)");

    assertThat(rows("SELECT drop_chunks('moved', 30)")).hasSize(3);
    execute("COMMIT");
    assertThat(rows("SELECT t FROM moved")).containsExactly(List.of("31"));
  }

  @Test
  void anOwnRewriteKeepsTheSnapshotAndCommitsTheNewestRows() throws SQLException {
    snapshotBefore(
        "INSERT INTO moved VALUES (2, 5), (21, 6); DELETE FROM moved WHERE t = 11;"
            + " UPDATE moved SET v = 7 WHERE t = 8");
    String all = "SELECT string_agg(t || ':' || v, ' ' ORDER BY t) FROM moved";
    execute("CREATE UNIQUE INDEX ON moved (t, abs(v))", "INSERT INTO moved VALUES (22, 8)");

    assertThat(rows(all)).containsExactly(List.of("1:1 8:2 11:3 22:8"));
    execute("COMMIT");
    assertThat(rows(all)).containsExactly(List.of("1:1 2:5 8:7 21:6 22:8"));
  }

  @Test
  void othersSeeAMergeOrASplitOnlyWhenItIsCommitted() throws SQLException {
    String first = chunk(1);
    String range = "SELECT slices FROM _timescaledb_functions.show_chunk('" + first + "')";
    List<List<@Nullable String>> before = rows(range);
    try (Connection other = subject().connect()) {
      for (String change :
          List.of(
              "CALL merge_chunks('" + first + "', '" + chunk(2) + "')",
              "CALL split_chunk('" + first + "')")) {
        execute("BEGIN", change);

        assertThat(rows(range)).isNotEqualTo(before);
        assertThat(RowSet.of(other, range).rows()).isEqualTo(before);
        execute("ROLLBACK");
      }
    }
  }
}
