package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code pg_stat_statements} counts, and what its settings leave out. */
class StatementCountsIT extends HypertableSession {

  private static final String DATABASE =
      "(SELECT oid FROM pg_database WHERE datname = current_database())";

  @BeforeAll
  void load() throws SQLException {
    execute(
        "CREATE EXTENSION pg_stat_statements",
        "CREATE TABLE counted AS SELECT g AS id FROM generate_series(1, 100) g");
  }

  @BeforeEach
  void reset() throws SQLException {
    execute("RESET ALL", "SELECT pg_stat_statements_reset(0, %s, 0)".formatted(DATABASE));
  }

  private List<List<@Nullable String>> counts() throws SQLException {
    return rows(
        """
        SELECT query, calls, rows FROM pg_stat_statements
        WHERE dbid = %s AND query LIKE '%%counted%%' ORDER BY query\
        """
            .formatted(DATABASE));
  }

  @Test
  void aResultThatIsFetchedInStepsIsOneCall() throws SQLException {
    try (Connection connection = subject().connect();
        PreparedStatement query = connection.prepareStatement("SELECT id FROM counted")) {
      connection.setAutoCommit(false);
      query.setFetchSize(7);
      int count = 0;
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          count++;
        }
      }
      assertThat(count).isEqualTo(100);
    }

    assertThat(counts()).containsExactly(List.of("SELECT id FROM counted", "1", "100"));
  }

  @Test
  void eachExecutionOfABatchIsACall() throws SQLException {
    String sql = "INSERT INTO counted_rows VALUES ($1)";
    execute("SET pg_stat_statements.track_utility = off", "CREATE TABLE counted_rows (id int)");
    try (PreparedStatement insert = connection().prepareStatement(sql.replace("$1", "?"))) {
      for (int id = 0; id < 200; id++) {
        insert.setInt(1, id);
        insert.addBatch();
      }
      insert.executeBatch();
    }

    assertThat(counts()).containsExactly(List.of(sql, "200", "200"));
  }

  @Test
  void oneStatementCanBeForgotten() throws SQLException {
    execute("SELECT max(id) FROM counted", "SELECT min(id) FROM counted");

    execute(
        """
        SELECT pg_stat_statements_reset(userid, dbid, queryid) FROM pg_stat_statements
        WHERE query LIKE 'SELECT max(id)%'\
        """);

    assertThat(counts()).containsExactly(List.of("SELECT min(id) FROM counted", "1", "1"));
  }

  @Test
  void aSessionThatIsNotTrackedCountsNothing() throws SQLException {
    execute("SET pg_stat_statements.track = none", "TABLE counted", "ANALYZE counted");
    assertThat(counts()).isEmpty();

    execute("RESET pg_stat_statements.track", "ANALYZE counted");
    assertThat(counts()).containsExactly(List.of("ANALYZE counted", "1", "0"));
  }
}
