package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.RowSet;
import org.orrery.it.harness.SqlFile;

/** A short statement that asks for more than the heap has fails by itself; the server lives on. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HugeValuesIT {

  /** A guard that counts too little lets the sizes between the least and the greatest through. */
  private static final List<Integer> SIZES = List.of(1_000_000, 4_000_000, 16_000_000);

  private final OrreryServer server = OrreryServer.start("256m");

  @BeforeAll
  void createExtensions() throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      for (String name : List.of("citext", "ltree", "intarray", "pgcrypto", "hstore", "pg_trgm")) {
        statement.execute("CREATE EXTENSION " + name);
      }
    }
  }

  @AfterAll
  void close() {
    server.close();
  }

  static List<String> statements() {
    return SqlFile.read("huge.sql").stream().map(SqlFile.Question::sql).toList();
  }

  @Lengthy
  @ParameterizedTest
  @MethodSource("statements")
  void isAnsweredOrRefused(String sql) throws SQLException {
    if (!server.isAlive()) {
      server.start();
    }
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      statement.execute("SET statement_timeout = '1s'; SET log_min_messages = fatal");
      for (int size : SIZES) {
        try {
          statement.execute(sql.replace(":n", String.valueOf(size)));
        } catch (SQLException e) {
          assertThat(e.getSQLState()).as("size %d", size).doesNotMatch("08...|XX...|42883|42704");
        }
      }
    }
    assertThat(server.isAlive()).as(server.lastLog()).isTrue();
  }

  @Lengthy
  @ParameterizedTest
  @ValueSource(
      strings = {
        "DECLARE c# CURSOR FOR SELECT g, g::text FROM generate_series(1, 3000) g; FETCH c#",
        "SAVEPOINT s; SELECT set_config('a.b', repeat('#', 20000), true) IS NULL",
        "SELECT set_config('a.b#', repeat('#', 20000), false) IS NULL",
        "DO $$ BEGIN EXECUTE format('COMMENT ON SCHEMA public IS %L', repeat('#', 50000)); END $$"
      })
  void aSessionThatNeverLetsGoIsRefusedMore(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      statement.execute("BEGIN");

      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 100_000; i++) {
                  statement.execute(sql.replace("#", String.valueOf(i)));
                }
              })
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("53200"));
      statement.execute("ROLLBACK");
      assertThat(
              RowSet.of(connection, "SELECT count(g::text) FROM generate_series(1, 3000) g").rows())
          .containsExactly(List.of("3000"));
    }
  }

  /** No single step of these is large. */
  @Lengthy
  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        CREATE FUNCTION deeper(a text) RETURNS int LANGUAGE plpgsql
        AS 'BEGIN RETURN deeper(a || ''x''); END';
        SELECT deeper(repeat('x', 900000))\
        """,
        "SELECT ('[' || repeat('1e9999,', 100000) || '1]')::jsonb IS NULL",
        "SELECT cardinality(('{' || repeat('1e99,', 2500000) || '1}')::numeric[])",
        "SELECT cardinality(array_fill(1, ARRAY[1000000])::numeric(1000, 900)[])",
        """
        DO $$ BEGIN LOOP
          EXECUTE format('COMMENT ON SCHEMA public IS %L', repeat('x', 400000) || random());
        END LOOP; END $$\
        """
      })
  void aStatementThatFillsTheHeapStepByStepIsStopped(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      assertThatThrownBy(() -> statement.execute(sql))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("53200"));

      assertThat(RowSet.of(connection, "SELECT length(repeat('x', 20000000))").rows())
          .containsExactly(List.of("20000000"));
    }
  }

  @Test
  void aTimeoutEndsTheSearchOfAJsonPath() throws SQLException {
    String sql =
        """
        SELECT jsonb_path_exists(
          to_jsonb(array_fill(1, ARRAY[5000])), '$[*] ? (exists($[*] ? ($[*] == 0)))')\
        """;
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      statement.execute("SET statement_timeout = '200ms'");

      assertThatThrownBy(() -> statement.execute(sql))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57014"));
    }
  }

  @Test
  void aValueWithVeryManyTermsIsSealedAndFound() throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE TABLE documents (id int, body text);
          CREATE INDEX ON documents USING gin (body gin_trgm_ops);
          INSERT INTO documents VALUES (1, repeat('few words ', 1600000))\
          """);
      statement.execute("CHECKPOINT");
      // Nearly all of its trigrams differ, so the heap has no room for its part of the index.
      statement.execute(
          """
          INSERT INTO documents SELECT 2, string_agg(chr(20000 + abs(hashint4(g) % 9000)), '')
          FROM generate_series(1, 3000000) g\
          """);
      statement.execute("INSERT INTO documents VALUES (3, 'other words')");
      statement.execute("CHECKPOINT");

      assertWordsAreFound();
      assertThat(server.lastLog()).contains("index.left_out");
    }
    server.kill();
    server.start();
    assertWordsAreFound();
  }

  private void assertWordsAreFound() throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.url())) {
      assertThat(RowSet.of(connection, "SELECT id FROM documents WHERE body LIKE '%words%'").rows())
          .containsExactlyInAnyOrder(List.of("1"), List.of("3"));
    }
  }

  @Test
  void groupsWithLargeStatesGoToFiles() throws SQLException {
    String sql =
        """
        SELECT count(*), sum(estimate) FROM (
          SELECT distinct_count(hyperloglog(262144, g)) AS estimate
          FROM generate_series(1, 1100) g GROUP BY g) groups\
        """;
    try (Connection connection = DriverManager.getConnection(server.url())) {
      assertThat(RowSet.of(connection, sql).rows()).containsExactly(List.of("1100", "1100"));
    }
  }
}
