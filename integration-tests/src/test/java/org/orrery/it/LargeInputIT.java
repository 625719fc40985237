package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.OrreryServer;

/**
 * Honest statements at many times their usual size, on a server with a small heap: they are
 * answered, another session gets its answers meanwhile, and the server is there afterwards. {@code
 * -Dorrery.it.size=10} makes them ten times as large.
 */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LargeInputIT {

  private static final int SIZE = Integer.getInteger("orrery.it.size", 1);

  /** Far more than a short statement takes on a busy machine, far less than one that is stuck. */
  private static final Duration ANSWER_MAX = Duration.ofSeconds(10);

  private final OrreryServer server = OrreryServer.start("512m");

  @AfterAll
  void endsInOrder() {
    assertThat(server.isAlive()).as(server.lastLog()).isTrue();
    server.close();
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(server.url());
  }

  private static String answer(Statement statement, String sql) throws SQLException {
    try (ResultSet rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }

  private static String joined(int count, String separator, IntFunction<String> part) {
    return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(separator));
  }

  private interface Request {
    void run(Statement statement) throws SQLException;
  }

  /** Runs a request while another session asks for short answers. */
  private void beside(Request request) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        Connection other = connect();
        Statement question = other.createStatement()) {
      CompletableFuture<Void> running =
          CompletableFuture.runAsync(
              () -> {
                try {
                  request.run(statement);
                } catch (SQLException e) {
                  throw new IllegalStateException(e.getSQLState() + " " + e.getMessage(), e);
                }
              });
      long slowest = 0;
      do {
        long start = System.nanoTime();
        assertThat(answer(question, "SELECT count(*) FROM pg_class WHERE relname = 'pg_class'"))
            .isEqualTo("1");
        slowest = Math.max(slowest, System.nanoTime() - start);
      } while (!isDone(running));
      running.join();
      assertThat(Duration.ofNanos(slowest)).isLessThan(ANSWER_MAX);
    }
  }

  private static boolean isDone(CompletableFuture<Void> running) {
    try {
      Thread.sleep(20);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    return running.isDone();
  }

  private void assertAnswer(String sql, String expected) throws SQLException {
    beside(statement -> assertThat(answer(statement, sql)).isEqualTo(expected));
  }

  @Test
  void queriesOfWithThatReadTheOneBeforeTwice() throws SQLException {
    int count = 40 * SIZE;
    assertAnswer(
        "WITH q0 AS (SELECT 1 AS k, 2 AS v), "
            + joined(
                count,
                ", ",
                i ->
                    "q%d AS (SELECT x.k, y.v FROM q%d x JOIN q%d y USING (k))"
                        .formatted(i + 1, i, i))
            + " SELECT v FROM q"
            + count,
        "2");
  }

  @ParameterizedTest
  @CsvSource({"' UNION ALL ', 1500", "' UNION ', 500"})
  void unionsOfManyQueries(String operator, int count) throws SQLException {
    String queries = joined(count * SIZE, operator, i -> "SELECT " + i);
    assertAnswer("SELECT count(*) FROM (" + queries + ") s", Integer.toString(count * SIZE));
  }

  @Test
  void valuesOfManyRows() throws SQLException {
    int count = 300_000;
    assertAnswer(
        "SELECT count(*) FROM (VALUES " + joined(count, ",", i -> "(" + i + ",'x')") + ") s",
        Integer.toString(count));
  }

  @Test
  void insertOfManyRows() throws SQLException {
    int count = 300_000;
    String rows = joined(count, ",", i -> "(%d,'name %d',DEFAULT)".formatted(i, i));
    beside(
        statement -> {
          statement.execute("CREATE TABLE filled (a bigint, b text, c int)");
          assertThat(statement.executeUpdate("INSERT INTO filled VALUES " + rows)).isEqualTo(count);
        });
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      value = {
        "SELECT length(('|[|1|]|')::jsonb::text), 12000, 24001",
        "SELECT length(('|[|1|]|')::json::text), 12000, 24001",
        "SELECT |abs(|1|)|, 2000, 1",
        "SELECT |(|1|)|, 4000, 1",
        "SELECT |x + |0|| FROM (SELECT 1 AS x) s, 4000, 4000",
        "SELECT |CASE WHEN x = 1 THEN 1 ELSE |2| END| FROM (SELECT 3 AS x) s, 700, 2",
        "SELECT count(*) FROM |(SELECT * FROM |(SELECT 1) s|) s|, 200, 1"
      })
  void deepNesting(String parts, int depth, String expected) throws SQLException {
    String[] part = parts.split("\\|", -1);
    assertAnswer(
        part[0] + part[1].repeat(depth) + part[2] + part[3].repeat(depth) + part[4], expected);
  }

  @Test
  void manyTablesInOneTransaction() throws SQLException {
    int count = 1_500 * SIZE;
    beside(
        statement -> {
          statement.execute("BEGIN");
          statement.execute("CREATE SCHEMA many");
          for (int i = 0; i < count; i++) {
            statement.execute("CREATE TABLE many.t%d (a int PRIMARY KEY, b text)".formatted(i));
          }
          statement.execute("COMMIT");
          statement.execute("DROP SCHEMA many CASCADE");
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a := a || i",
        "a[i] := i",
        "a := array_append(a, i)",
        "a := i || a",
        "a := a || ARRAY[i]"
      })
  void arraysThatGrowElementByElement(String step) throws SQLException {
    beside(
        statement ->
            statement.execute(
                "DO $$ DECLARE a int[] := '{}'; BEGIN FOR i IN 1..%d LOOP %s; END LOOP;"
                        .formatted(10_000 * SIZE, step)
                    + " ASSERT cardinality(a) = %d; END $$".formatted(10_000 * SIZE)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"r.a := r.a || i", "r.a[i] := coalesce(r.a[i - 1], 0) + 1"})
  void arraysInRecordsThatGrowElementByElement(String step) throws SQLException {
    beside(
        statement ->
            statement.execute(
                """
                DO $$ DECLARE r record; BEGIN SELECT '{}'::int[] AS a INTO r;
                FOR i IN 1..%1$d LOOP %2$s; END LOOP; ASSERT cardinality(r.a) = %1$d; END $$\
                """
                    .formatted(10_000 * SIZE, step)));
  }

  @Test
  void viewsThatReadTheOneBeforeTwice() throws SQLException {
    int count = 25;
    beside(
        statement -> {
          statement.execute("CREATE TABLE twice0 AS SELECT 1 AS k, 2 AS v");
          for (int i = 1; i <= count; i++) {
            statement.execute(
                "CREATE VIEW twice%d AS SELECT x.k, y.v FROM twice%d x JOIN twice%d y USING (k)"
                    .formatted(i, i - 1, i - 1));
          }
          assertThat(answer(statement, "SELECT v FROM twice" + count)).isEqualTo("2");
        });
  }

  /** The smallest heap that a server takes, so that it is full soon. */
  @Test
  @Lengthy
  void aPlanThatTheHeapHasNoRoomForIsRefused() throws SQLException {
    String columns = joined(1_600, ", ", i -> "c" + i + " int");
    String many = joined(9_000, " UNION ALL ", _ -> "SELECT * FROM wide");
    try (OrreryServer small = OrreryServer.start("256m");
        Connection connection = DriverManager.getConnection(small.url());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE wide (" + columns + ")");
      assertThatThrownBy(() -> statement.execute("SELECT count(*) FROM (" + many + ") s"))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("53200"));
      assertThat(answer(statement, "SELECT count(*) FROM wide")).isEqualTo("0");
    }
  }

  @Test
  void planningEndsWhenItsTimeIsOver() throws SQLException {
    beside(
        statement -> {
          statement.execute("CREATE TABLE v0 (k int, v int)");
          for (int i = 1; i <= 8; i++) {
            statement.execute(
                "CREATE VIEW v%d AS SELECT x.k, random() AS v FROM v%d x JOIN v%d y USING (k)"
                    .formatted(i, i - 1, i - 1));
          }
          statement.execute("SET statement_timeout = '1s'");
          String many = joined(200, " UNION ALL ", _ -> "SELECT * FROM v8");
          long start = System.nanoTime();
          try {
            statement.execute("SELECT count(*) FROM (" + many + ") s");
          } catch (SQLException e) {
            assertThat(e.getSQLState()).isIn("57014", "53200");
          }
          assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(ANSWER_MAX);
        });
  }
}
