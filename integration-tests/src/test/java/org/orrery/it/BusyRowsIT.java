package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.it.harness.Meanwhile;
import org.orrery.it.harness.Scenario;
import org.orrery.it.harness.ScenarioRunner;
import org.orrery.it.harness.Subject;

/** Long statements end, and miss no row, while other sessions keep changing their rows. */
@Timeout(120)
class BusyRowsIT {

  private static final int ROWS = 80_000;
  private static final int WRITERS = 4;
  private static final String COLUMNS =
      "id int NOT NULL, hits int DEFAULT 0, marks int DEFAULT 0, at date DEFAULT '2020-01-01'";
  private static final String KEYED = "CREATE TABLE t (" + COLUMNS + ", PRIMARY KEY (id))";
  private static final String KEYLESS = "CREATE TABLE t (" + COLUMNS + "); CREATE INDEX ON t (id)";
  private static final String MARK = "UPDATE t SET marks = marks + 1";

  static Stream<Arguments> longStatements() {
    String slowly =
        MARK
            + " + (SELECT count(*) FROM generate_series(1, 100000) i WHERE md5(i::text) = id::text)"
            + " WHERE id = 1";
    return Stream.of(
        Arguments.of(KEYED, MARK, ROWS),
        Arguments.of(KEYED, slowly, 1),
        Arguments.of(KEYED, "WITH w AS (" + MARK + " RETURNING id) SELECT count(*) FROM w", ROWS),
        Arguments.of(KEYED, MARK + " WHERE id IN (SELECT id FROM t ORDER BY id FOR UPDATE)", ROWS),
        Arguments.of(KEYED, "SELECT count(*) FROM (SELECT FROM t FOR KEY SHARE) s", 0),
        Arguments.of(
            KEYED,
            "MERGE INTO t USING generate_series(1, %d) i ON id = i".formatted(ROWS)
                + " WHEN MATCHED THEN UPDATE SET marks = marks + 1",
            ROWS),
        Arguments.of(KEYLESS, slowly, 1),
        Arguments.of(KEYLESS + "; SELECT create_hypertable('t', 'at')", MARK, ROWS),
        Arguments.of(
            KEYED
                + " PARTITION BY RANGE (id); CREATE TABLE rest PARTITION OF t DEFAULT;"
                + " CREATE TABLE first PARTITION OF t FOR VALUES FROM (0) TO (30000)",
            MARK,
            ROWS));
  }

  @ParameterizedTest
  @MethodSource("longStatements")
  void aLongStatementEndsBesideWriters(String table, String sql, int marked) throws SQLException {
    try (Subject subject = Subject.share();
        Connection connection = subject.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(table);
      statement.execute(
          "INSERT INTO t (id, at) SELECT i, date '2020-01-01' + i / 4000"
              + " FROM generate_series(1, %d) i".formatted(ROWS));
      var isOver = new AtomicBoolean();
      var lastId = new AtomicInteger(ROWS);
      List<CompletableFuture<Long>> writers = new ArrayList<>();
      for (int seed = 0; seed < WRITERS; seed++) {
        var random = new Random(seed);
        writers.add(Meanwhile.ask(() -> write(subject, random, lastId, isOver)));
      }
      try {
        while (number(statement, "SELECT hits FROM t WHERE id = 1") < WRITERS) {
          assertThat(writers).noneMatch(CompletableFuture::isDone);
        }
        statement.execute("SET statement_timeout = '60s'");
        statement.execute(sql);
      } finally {
        isOver.set(true);
      }
      long hits = writers.stream().mapToLong(CompletableFuture::join).sum();
      assertThat(number(statement, "SELECT sum(hits) FROM t")).isEqualTo(hits);
      assertThat(number(statement, "SELECT count(*) FROM t WHERE marks = 1 AND id <= " + ROWS))
          .isEqualTo(marked);
      assertThat(number(statement, "SELECT count(*) FROM t WHERE marks > 1")).isZero();
    }
  }

  /** Updates the first row, any row and new rows; returns how many. */
  private static long write(
      Subject subject, Random random, AtomicInteger lastId, AtomicBoolean isOver)
      throws SQLException {
    long hits = 0;
    try (Connection connection = subject.connect();
        Statement statement = connection.createStatement()) {
      while (!isOver.get()) {
        int fresh = lastId.incrementAndGet();
        statement.execute("INSERT INTO t (id) VALUES (" + fresh + ")");
        for (int id : new int[] {1, 1 + random.nextInt(ROWS), fresh}) {
          assertThat(statement.executeUpdate("UPDATE t SET hits = hits + 1 WHERE id = " + id))
              .isOne();
          hits++;
        }
      }
    }
    return hits;
  }

  private static long number(Statement statement, String sql) throws SQLException {
    try (ResultSet rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getLong(1);
    }
  }

  @Test
  void aThirdRunLeavesOutANewRowThatIsChanged() throws SQLException {
    assertThat(afterThreeRuns("UPDATE t SET v = v + 10")).endsWith("-> 11,11,1");
  }

  @Test
  void aMergeLeavesOutNoRowOfItsSource() throws SQLException {
    String merge =
        "MERGE INTO t USING generate_series(1, 3) i ON id = i"
            + " WHEN MATCHED THEN UPDATE SET v = v + 10";

    assertThat(afterThreeRuns(merge)).endsWith("-> 11,11,11");
  }

  @Test
  void aWriteLeavesOutNoRowThatAnotherWriteOfItsStatementAsksFor() throws SQLException {
    String apply =
        "WITH done AS (DELETE FROM asked RETURNING id)"
            + " UPDATE t SET v = v + 10 FROM done WHERE done.id = t.id";

    assertThat(afterThreeRuns(apply)).endsWith("-> 11,11,11");
  }

  @Test
  void aThirdRunDoesNotEndEmptyHanded() throws SQLException {
    String take = "UPDATE t SET v = v + 10 WHERE id = (SELECT max(id) FROM t)";
    List<Scenario.Step> steps =
        steps(
            """
            setup: CREATE TABLE t (id int PRIMARY KEY, v int); INSERT INTO t VALUES (1, 0)
            b: BEGIN; UPDATE t SET v = 1 WHERE id = 1
            a: %s
            c: SELECT pg_sleep(0.1)
            c: INSERT INTO t VALUES (2, 0)
            c: BEGIN; UPDATE t SET v = 1 WHERE id = 2
            b: COMMIT
            b: INSERT INTO t VALUES (3, 0)
            b: BEGIN; UPDATE t SET v = 1 WHERE id = 3
            c: COMMIT
            b: COMMIT
            """
                .formatted(take));

    assertThat(valuesAfter(steps)).endsWith("-> 1,1,11");
  }

  /** A writer that began now would come to that version after the row which it waits for. */
  @ParameterizedTest
  @ValueSource(strings = {"SELECT", "CHECKPOINT"})
  void aNewVersionIsClaimedAfterOlderRows(String meanwhile) throws SQLException {
    List<Scenario.Step> steps =
        steps(
            """
            setup: CREATE TABLE t (id int PRIMARY KEY, v int)
            setup: INSERT INTO t VALUES (1, 0), (2, 0), (3, 0)
            b: BEGIN; UPDATE t SET v = 1 WHERE id = 1
            a: UPDATE t SET v = v + 10
            c: SELECT pg_sleep(0.1)
            c: BEGIN; UPDATE t SET v = 1 WHERE id = 2
            d: BEGIN; UPDATE t SET v = 1 WHERE id = 3
            b: COMMIT
            c: COMMIT
            c: %s
            d: UPDATE t SET v = 2 WHERE id = 2
            d: COMMIT
            """
                .formatted(meanwhile));

    assertThat(valuesAfter(steps)).endsWith("-> 11,12,11");
  }

  @Test
  void anUpsertTakesItsChunksInTheOrderOfTime() throws SQLException {
    List<Scenario.Step> steps =
        steps(
            """
            setup: CREATE TABLE t (id int PRIMARY KEY, v int)
            setup: SELECT public.create_hypertable('t', 'id', chunk_time_interval => 10)
            setup: INSERT INTO t VALUES (1, 0), (11, 0)
            b: BEGIN; UPDATE t SET v = 1 WHERE id = 1
            a: INSERT INTO t VALUES (11, 0), (1, 0) ON CONFLICT (id) DO UPDATE SET v = t.v + 10
            b: UPDATE t SET v = 1 WHERE id = 11
            b: COMMIT
            """);

    assertThat(valuesAfter(steps)).endsWith("-> 11,11");
  }

  @Test
  void anUpdateWithATriggerRunsAgainWhenAChunkIsDropped() throws SQLException {
    List<Scenario.Step> steps =
        steps(
            """
            setup: CREATE TABLE t (id int, v int)
            setup: SELECT public.create_hypertable('t', 'id', chunk_time_interval => 10)
            setup: INSERT INTO t VALUES (1, 0), (11, 0)
            setup: CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END'
            setup: CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION f()
            b: SELECT pg_advisory_lock(1)
            a: UPDATE t SET v = 10 WHERE (SELECT count(*) FROM pg_advisory_xact_lock(1)) = 1
            b: SELECT public.drop_chunks('t', older_than => 10)
            b: SELECT pg_advisory_unlock(1)
            """);

    assertThat(valuesAfter(steps)).endsWith("-> 10");
  }

  /** Each run of the statement meets another changed row. The last is younger than the others. */
  private static String afterThreeRuns(String sql) throws SQLException {
    return valuesAfter(
        steps(
            """
            setup: CREATE TABLE t (id int PRIMARY KEY, v int); INSERT INTO t VALUES (1, 0), (2, 0)
            setup: CREATE TABLE asked AS SELECT generate_series(1, 3) id
            b: BEGIN; UPDATE t SET v = 1 WHERE id = 1
            a: %s
            c: SELECT pg_sleep(0.1)
            c: BEGIN; UPDATE t SET v = 1 WHERE id = 2
            b: COMMIT
            b: INSERT INTO t VALUES (3, 0)
            b: BEGIN; UPDATE t SET v = 1 WHERE id = 3
            c: COMMIT
            b: COMMIT
            """
                .formatted(sql)));
  }

  private static List<Scenario.Step> steps(String script) {
    return (script + "reader: SELECT string_agg(v::text, ',' ORDER BY id) FROM t")
        .lines()
        .map(line -> line.split(": ", 2))
        .map(parts -> new Scenario.Step(parts[0], parts[1]))
        .toList();
  }

  private static String valuesAfter(List<Scenario.Step> steps) throws SQLException {
    try (Subject subject = Subject.share()) {
      Map<String, List<String>> results =
          ScenarioRunner.play(new Scenario("", steps), subject::connect);
      assertThat(results.get("a")).singleElement(STRING).contains("(waits)");
      return requireNonNull(results.get("reader")).getFirst();
    }
  }
}
