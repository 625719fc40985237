package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.OrreryServer;

/** More rows than an {@code int} counts, in one chunk and one transaction. */
@Lengthy
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BillionsIT {
  private static final long ROWS = 2_150_000_000L;

  @Test
  void aTransactionReadsAndChangesThemAndTheyOutliveAKill() throws SQLException {
    try (OrreryServer server = OrreryServer.start("2g")) {
      try (Connection connection = DriverManager.getConnection(server.url());
          Statement statement = connection.createStatement()) {
        load(statement);
      }
      server.kill();
      server.start();

      try (Connection connection = DriverManager.getConnection(server.url());
          Statement statement = connection.createStatement()) {
        assertThat(number(statement, "SELECT count(*) FROM many")).isEqualTo(ROWS - 1);
        assertThat(number(statement, "SELECT min(id) FROM many")).isEqualTo(-ROWS);
        count(statement, ROWS - 1);
      }
    }
  }

  private static void load(Statement statement) throws SQLException {
    statement.execute("CREATE TABLE many (id bigint)");
    statement.execute("BEGIN");
    String insert = "INSERT INTO many SELECT generate_series(1, %d)".formatted(ROWS);
    assertThat(statement.executeLargeUpdate(insert)).isEqualTo(ROWS);
    statement.execute("SAVEPOINT loaded; INSERT INTO many VALUES (0); ROLLBACK TO loaded");
    statement.execute("DELETE FROM many WHERE id = " + (ROWS - 1));
    statement.execute("UPDATE many SET id = -id WHERE id = " + ROWS);
    assertThat(number(statement, "SELECT count(*) FROM many")).isEqualTo(ROWS - 1);
    statement.execute("COMMIT");
  }

  private static void count(Statement statement, long rows) throws SQLException {
    String kept = "WITH kept AS MATERIALIZED (SELECT FROM many) SELECT count(*) FROM kept";
    String others = "SELECT count(*) FROM (SELECT 1 FROM many EXCEPT ALL SELECT 1) others";
    String numbered = "SELECT max(n) FROM (SELECT row_number() OVER () AS n FROM many) numbered";
    assertThat(number(statement, kept)).isEqualTo(rows);
    assertThat(number(statement, others)).isEqualTo(rows - 1);
    assertThatThrownBy(() -> number(statement, numbered)).hasMessageContaining("rows at once");
    assertThatThrownBy(() -> number(statement, "SELECT (histogram(1, 0, 2, 1))[2] FROM many"))
        .hasMessageContaining("overflow in histogram");
  }

  private static long number(Statement statement, String query) throws SQLException {
    try (ResultSet rows = statement.executeQuery(query)) {
      assertThat(rows.next()).isTrue();
      return rows.getLong(1);
    }
  }
}
