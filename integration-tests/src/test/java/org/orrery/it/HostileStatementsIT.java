package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.RawConnection;

/**
 * Statements that ask for more than the server has: each gets an answer or the error of a resource
 * that ran out, and both its connection and the server go on.
 */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Lengthy
class HostileStatementsIT {

  private static final String HEAP = "256m";

  /** More than twice the heap when they have 448,000 bytes each. */
  private static final int LARGE_ROWS = 1200;

  /** Out of memory, of disk, of a limit, of stack; cancelled by the time limit. */
  private static final Set<String> REFUSALS = Set.of("53200", "53100", "54000", "54001", "57014");

  private static final int ENDLESS_SECONDS = Integer.getInteger("orrery.it.endless.seconds", 2);
  private static final int MEGABYTE = 1 << 20;
  private static final int UNREAD_CLIENTS = 90;

  private final OrreryServer server = OrreryServer.start(HEAP);

  @AfterAll
  void close() {
    server.close();
  }

  @AfterEach
  void theServerGoesOn() throws SQLException {
    assertThat(server.isAlive()).as(server.lastLog()).isTrue();
    try (Connection connection = connect()) {
      assertGoesOn(connection);
    }
  }

  private Connection connect() throws SQLException {
    Connection connection = DriverManager.getConnection(server.url());
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET statement_timeout = '5s'");
    }
    return connection;
  }

  private static void assertGoesOn(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT count(*) FROM generate_series(1, 1000)")) {
      assertThat(rows.next()).isTrue();
      assertThat(rows.getLong(1)).isEqualTo(1000);
    }
  }

  private interface Request {
    void run(Connection connection) throws SQLException;
  }

  private void assertBounded(Request request) throws SQLException {
    try (Connection connection = connect()) {
      try {
        request.run(connection);
      } catch (SQLException e) {
        assertThat(e.getSQLState()).as(e.getMessage()).isIn(REFUSALS);
      }
      assertGoesOn(connection);
    }
  }

  private void assertBounded(String sql) throws SQLException {
    assertBounded(
        connection -> {
          try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
          }
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT length(array_agg(g)::text) FROM generate_series(1, 100000000) g",
        "SELECT length(string_agg(repeat('x', 1000), ',')) FROM generate_series(1, 1000000)",
        "SELECT length(jsonb_agg(g)::text) FROM generate_series(1, 100000000) g",
        "SELECT ('[' || repeat('{\"a\":1},', 2000000) || '1]')::jsonb IS NULL",
        "SELECT length(json_object_agg(g, g)::text) FROM generate_series(1, 100000000) g",
        "SELECT length(repeat('x', 1000000000))",
        "SELECT repeat('x', 40000000), repeat('y', 40000000), repeat('z', 40000000)",
        "SELECT length(lpad('x', 500000000, 'y'))",
        "SELECT length(replace(repeat('x', 10000000), 'x', repeat('y', 100)))",
        "SELECT array_length(array_fill(0, ARRAY[100000000]), 1)",
        "SELECT array_length(string_to_array(repeat('a,', 20000000), ','), 1)",
        "SELECT count(*) FROM regexp_split_to_table(repeat('a,', 20000000), ',')",
        "SELECT repeat('a', 10000) ~ '(.*)*(.*)*(.*)*b'",
        "SELECT (repeat('[', 10000) || repeat(']', 10000))::jsonb IS NULL",
        "SELECT (repeat('[', 10000) || repeat(']', 10000))::json IS NULL",
        "SELECT 1 WHERE 5 IN (SELECT g FROM generate_series(1, 100000000) g)"
      })
  void aStatementThatAsksForTooMuch(String sql) throws SQLException {
    assertBounded(sql);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT count(*) FROM (SELECT g FROM generate_series(1, 1000000000000) g ORDER BY g DESC)"
            + " s",
        "SELECT a, b FROM generate_series(1, 20000) a, generate_series(1, 20000) b"
            + " ORDER BY a * b DESC OFFSET 10000000",
        "WITH RECURSIVE t AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM t) SELECT count(*) FROM t",
        "WITH RECURSIVE t AS (SELECT 1 AS n UNION SELECT n + 1 FROM t) SELECT count(*) FROM t",
        "WITH t AS MATERIALIZED (SELECT g, g::text AS x FROM generate_series(1, 100000000) g)"
            + " SELECT max(a.x) FROM t a JOIN t b USING (g)",
        "SELECT count(DISTINCT g) FROM generate_series(1, 100000000) g",
        "SELECT max(r) FROM (SELECT row_number() OVER (ORDER BY -g) AS r"
            + " FROM generate_series(1, 100000000) g) s",
        "SELECT ARRAY(SELECT g FROM generate_series(1, 100000000) g) IS NULL"
      })
  void aStatementThatRunsUntilItsTimeIsUp(String sql) throws SQLException {
    assertBounded("SET statement_timeout = '" + ENDLESS_SECONDS + "s'; " + sql);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO wide (a) VALUES (1)|,(1)|",
        "SELECT count(*) FROM unnest(ARRAY[1|,1|]) a",
        "SELECT count(*) FROM wide WHERE a IN (1|,1|)",
        "SELECT count(*) FROM wide WHERE a = 1| OR a = 1|",
        "SELECT 1|,1|"
      })
  void aStatementOfAMillionConstants(String parts) throws SQLException {
    String[] part = parts.split("\\|", -1);
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE IF NOT EXISTS wide (a int, b int, c text, d timestamptz)");
    }
    assertBounded(part[0] + part[1].repeat(1_000_000) + part[2]);
  }

  @Test
  void manyRowsOfHalfAMegabyte() throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE large (id int, body text)");
      for (int id = 0; id < LARGE_ROWS; id++) {
        statement.execute(
            "INSERT INTO large SELECT %d, repeat(md5('%d'), 14000)".formatted(id, id));
      }
      try (ResultSet rows =
          statement.executeQuery("SELECT sum(length(body)) FROM large WHERE id >= 0")) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getLong(1)).isEqualTo(32L * 14_000 * LARGE_ROWS);
      }
    }
  }

  @Test
  void aListOfMillionsOfConstants() throws SQLException {
    assertBounded("SELECT 1 WHERE 0 IN (" + "1,".repeat(7_000_000) + "1)");
    assertBounded("SELECT 1 WHERE 0 IN (" + "1,".repeat(200_000) + "1)");
  }

  @Test
  void aParameterOfNearlyAMessage() throws SQLException {
    for (int megabytes : new int[] {20, 40, 60}) {
      assertBounded(
          connection -> {
            try (PreparedStatement statement =
                connection.prepareStatement("SELECT length(?::text)")) {
              statement.setString(1, "x".repeat(megabytes * MEGABYTE));
              statement.execute();
            }
          });
    }
  }

  @Test
  void clientsThatLeaveLargeSortedAnswersUnread() throws Exception {
    List<RawConnection> clients = new ArrayList<>();
    try {
      for (int i = 0; i < UNREAD_CLIENTS; i++) {
        RawConnection client = RawConnection.start(server.port(), "postgres");
        client.setTimeout(Duration.ofMinutes(5));
        clients.add(client);
      }
      for (RawConnection client : clients) {
        client.message(
            'Q',
            "SELECT md5(g::text), g, repeat('x', 50) FROM generate_series(1, 40000) g ORDER BY 1");
      }
      for (RawConnection client : clients) {
        RawConnection.Message first = client.read();
        if (first.type() == 'T') {
          first = client.read();
        }
        assertThat(first.type()).isIn('D', 'E');
        if (first.type() == 'E') {
          assertThat(first.field('C')).as(first.field('M')).isIn(REFUSALS);
        }
      }
      assertThat(server.isAlive()).as(server.lastLog()).isTrue();
    } finally {
      for (RawConnection client : clients) {
        client.close();
      }
    }
  }
}
