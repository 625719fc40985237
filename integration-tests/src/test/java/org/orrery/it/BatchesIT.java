package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.it.harness.OrreryCluster;
import org.orrery.it.harness.Pipeline;
import org.orrery.it.harness.RawConnection;

/**
 * The writes of a driver's batch are answered as if each ran alone. {@code -Dorrery.seed} draws
 * other rows, {@code -Dorrery.it.queries} scales the number of batches.
 */
@Timeout(3600)
class BatchesIT extends RawSideBySide {

  private static final int BATCHES = Integer.getInteger("orrery.it.queries", 400) / 66;

  private static final String COLUMNS =
      """
      (k int PRIMARY KEY, n int CHECK (n < 90), s varchar(3), id serial, twice int GENERATED ALWAYS AS (2 * n) STORED)
      """;

  private static final String INSERT = "INSERT INTO t (k, n, s) VALUES ($1, $2, $3)";
  private static final String UPSERT = INSERT + " ON CONFLICT (k) DO UPDATE SET ";

  private final SplittableRandom random = new SplittableRandom(Long.getLong("orrery.seed", 1));

  enum Table {
    PLAIN(""),
    HYPERTABLE(""),
    PARTITIONED(
        """
        PARTITION BY RANGE (k); CREATE TABLE low PARTITION OF t FOR VALUES FROM (0) TO (150);
        CREATE TABLE high (s varchar(3), id int NOT NULL, n int CONSTRAINT t_n_check CHECK (n < 90),
          twice int GENERATED ALWAYS AS (2 * n) STORED, k int NOT NULL);
        ALTER TABLE t ATTACH PARTITION high DEFAULT
        """),
    WITH_A_TRIGGER(
        """
        ; CREATE FUNCTION summed() RETURNS trigger LANGUAGE plpgsql
          AS 'BEGIN UPDATE t SET n = (n + 1) % 60 WHERE k = 2 AND NEW.k <> 2; RETURN NULL; END';
        CREATE TRIGGER summed AFTER UPDATE ON t FOR EACH ROW EXECUTE FUNCTION summed()
        """),
    WITH_FOREIGN_KEYS(
        """
        ; CREATE TABLE up (n int PRIMARY KEY); INSERT INTO up SELECT generate_series(0, 70);
        ALTER TABLE t ADD FOREIGN KEY (n) REFERENCES up; CREATE TABLE down (k int REFERENCES t);
        INSERT INTO t VALUES (7); INSERT INTO down VALUES (7)
        """);

    final String rest;

    Table(String rest) {
      this.rest = rest;
    }
  }

  static Stream<Arguments> writes() {
    return Stream.of(
            INSERT + " RETURNING id, twice, $2 + k",
            INSERT + " ON CONFLICT DO NOTHING",
            UPSERT + "n = (t.n + $2) % 60, k = excluded.k RETURNING *",
            UPSERT + "n = excluded.n, s = $3 WHERE t.n < $2",
            "UPDATE t SET n = CASE WHEN n > 30 THEN $2 ELSE n + 1 END, s = $3 WHERE k = $1"
                + " RETURNING *",
            "UPDATE t SET s = $3, n = $2 WHERE k = $1::int8 AND n < $2",
            "DELETE FROM t WHERE k = $1 AND (n > $2 OR s = $3) RETURNING id")
        .flatMap(sql -> Stream.of(Table.values()).map(table -> Arguments.of(table, sql)));
  }

  @ParameterizedTest
  @MethodSource("writes")
  void drawnBatchesAreAnsweredAsInPostgres(Table table, String sql) throws IOException {
    define("CREATE TABLE t " + COLUMNS + table.rest);
    if (table == Table.HYPERTABLE) {
      run(ours(), "SELECT create_hypertable('t', by_range('k', 100))");
    }
    compare("INSERT INTO t SELECT g, g % 60 FROM generate_series(0, 300, 2) g");
    for (int batch = 0; batch < BATCHES; batch++) {
      List<List<String>> rows = rows(sql.startsWith(INSERT + " RET") ? 400 + 80 * batch : 0);
      if (compare(batch(sql, rows, batch % 3)).stream().anyMatch(BatchesIT::isError)) {
        // A batch that fails may have drawn the numbers of later rows.
        compare("SELECT setval('t_id_seq', 1000)");
      }
      compare("SELECT * FROM t ORDER BY k; SELECT nextval('t_id_seq')");
    }
  }

  /**
   * Keys repeat, unless they count from {@code firstKey}. A third of the batches has a bad value.
   */
  private List<List<String>> rows(int firstKey) {
    var rows = new ArrayList<List<String>>();
    int period = random.nextInt(10, 120);
    int first = random.nextInt(400);
    for (int row = random.nextInt(24, 80); row > 0; row--) {
      rows.add(
          new ArrayList<>(
              List.of(
                  Integer.toString(
                      firstKey == 0 ? (first + row % period * 37) % 400 : firstKey + row),
                  random.nextInt(30) == 0 ? "NULL" : Integer.toString(random.nextInt(60)),
                  "ä" + random.nextInt(9))));
    }
    if (random.nextInt(3) == 0) {
      rows.get(random.nextInt(rows.size()))
          .set(random.nextInt(2), List.of("x", "80", "99", "NULL").get(random.nextInt(4)));
    }
    return rows;
  }

  /**
   * A statement that is parsed once (0), for each row (1), or written out in one query string (2).
   */
  private static Pipeline batch(String sql, List<List<String>> rows, int form) {
    if (form == 2) {
      return new Pipeline()
          .query(String.join(";", rows.stream().map(row -> withLiterals(sql, row)).toList()));
    }
    Pipeline batch = new Pipeline().parse(sql);
    for (List<String> row : rows) {
      batch = (form == 1 ? batch.parse(sql) : batch).execute(row);
    }
    return batch.sync();
  }

  private static String withLiterals(String sql, List<String> row) {
    return Pattern.compile("\\$(\\d)")
        .matcher(sql)
        .replaceAll(
            each -> {
              String value = row.get(Integer.parseInt(each.group(1)) - 1);
              return value.matches("\\d+|NULL") ? value : "'" + value + "'";
            });
  }

  /** Executions for the numbers from 1 to 40. */
  private static Pipeline counted(String sql, int form) {
    return batch(
        sql,
        IntStream.rangeClosed(1, 40).mapToObj(k -> List.of(Integer.toString(k))).toList(),
        form);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO tree VALUES ($1, CASE WHEN $1 = 9 THEN 10 END)",
        "UPDATE t SET u = CASE WHEN $1 IN (9, 10) THEN 19 - u ELSE u END WHERE k = $1",
        "INSERT INTO t VALUES ($1, 99) ON CONFLICT (k) DO UPDATE SET u = CASE WHEN $1 IN (9, 10)"
            + " THEN 19 - t.u ELSE t.u END",
        "UPDATE t SET n = (SELECT sum(n) FROM t) WHERE k = $1 RETURNING n",
        "UPDATE t SET n = nextval('numbers') WHERE k = 41 - $1 RETURNING n",
        "UPDATE t SET n = n + $1 WHERE k = 1 RETURNING n",
        "UPDATE t SET n = n + 1 WHERE k = $1 / 7 RETURNING n",
        "UPDATE t SET n = CASE WHEN k = 9 THEN 0 ELSE 99 / (k - 9) + $1 END WHERE k = $1 RETURNING"
            + " n",
        "INSERT INTO t VALUES (40 + $1, NULL, rows_of_t()) RETURNING n",
        "INSERT INTO t VALUES (40 + $1, -nextval('numbers'), nextval('numbers')) RETURNING *",
        "INSERT INTO t VALUES (40 + $1) RETURNING numnode(plainto_tsquery('english', CASE k WHEN 49"
            + " THEN 'the' ELSE 'cat' END))",
        "INSERT INTO t VALUES (1, -1, $1) ON CONFLICT (k) DO UPDATE SET n = t.n + $1 RETURNING n"
      })
  void executionsSeeTheOnesBefore(String sql) throws IOException {
    define(
        """
        CREATE TABLE t (k int PRIMARY KEY, u int UNIQUE, n int); CREATE SEQUENCE numbers;
        INSERT INTO t SELECT g, g, 1 FROM generate_series(1, 40) g;
        CREATE TABLE tree (k int PRIMARY KEY, up int REFERENCES tree);
        CREATE FUNCTION rows_of_t() RETURNS int8 STABLE RETURN (SELECT count(*) FROM t)
        """);
    assertThat(compare(counted(sql, 0)))
        .filteredOn(each -> each.startsWith("C"))
        .hasSizeGreaterThan(7);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void executionsShareTheirScans(int form) throws IOException {
    define(
        "CREATE TABLE t (k int PRIMARY KEY, n int); INSERT INTO t SELECT generate_series(1, 99)");
    compare(counted("UPDATE t SET n = 1 WHERE k = $1", form));
    assertThat(
            holds(
                ours(),
                "SELECT n_tup_upd = 40 AND idx_scan + seq_scan < 10 FROM pg_stat_user_tables WHERE"
                    + " relname = 't'"))
        .isTrue();
  }

  @Test
  void nullsAndTruthsMeanTheSameInASharedPlan() throws IOException {
    define(
        "CREATE DOMAIN sure AS bool NOT NULL; CREATE TABLE t (b bool, s text, n int, d sure, i"
            + " interval(1))");
    for (String column : List.of("b", "s", "n", "i", "d")) {
      for (String value : List.of("'1'", "NULL", "'null'", "true", "'true'", "FALSE", "null")) {
        compare(
            new Pipeline()
                .query(
                    "INSERT INTO t (%s, %s) VALUES (%s, 't') RETURNING *"
                        .formatted(column, column.equals("d") ? "b" : "d", value)));
        compare(
            new Pipeline()
                .query("UPDATE t SET %s = %s RETURNING %s".formatted(column, value, column)));
      }
    }
  }

  @Test
  void keysAreFoundInChunksWhoseRangesHaveChanged() throws IOException {
    define("CREATE TABLE t (k int NOT NULL, d int, n int, UNIQUE (d, k))");
    run(ours(), "SELECT create_hypertable('t', by_range('k', 50))");
    compare("INSERT INTO t SELECT g / 100, g % 100, 0 FROM generate_series(0, 29999) g");
    for (String change :
        List.of(
            "",
            "CHECKPOINT",
            "DO $$ DECLARE c regclass[] := ARRAY(SELECT show_chunks('t') LIMIT 3); BEGIN CALL"
                + " merge_chunks(c); END $$")) {
      run(ours(), change);
      assertThat(
              compare(
                  counted(
                      "UPDATE t SET n = n + 1 WHERE k = $1 * 7 AND d = $1 * 37 % 100 RETURNING *",
                      0)))
          .filteredOn("C UPDATE 1"::equals)
          .hasSize(40);
      compare(
          "SELECT * FROM t WHERE (d, k) IN ((1, 0), (2, 49), (3, 50), (37, 14), (4, 149), (5, 299))"
              + " ORDER BY k");
      compare(
          "SELECT count(*), sum(k * d) FROM t JOIN (SELECT g * 7 AS k, nullif(g, 9) AS d FROM"
              + " generate_series(1, 50) g) s USING (k, d)");
    }
  }

  @Test
  void eachExecutionHasItsOwnTime() throws IOException {
    define("CREATE TABLE t (k int, at timestamptz DEFAULT statement_timestamp())");
    compare(counted("INSERT INTO t VALUES ($1)", 0));
    compare("SELECT count(DISTINCT at) > 30 FROM t");
  }

  @Test
  void aBrokenMessageFailsInItsTurn() throws IOException {
    define("CREATE TABLE t (k int)");
    Pipeline batch = new Pipeline().parse("INSERT INTO t VALUES ($1)");
    for (int k = 0; k < 40; k++) {
      batch = (k == 16 ? batch.add('B', "\0\0\0") : batch).execute(List.of("1"));
    }
    assertThat(compare(batch.sync())).contains("E 08P01");
  }

  @Test
  void aBatchThatWaitsHoldsNoLaterRowAndSkipsNoNumber() throws Exception {
    define("CREATE TABLE t (k int PRIMARY KEY, n int, id serial)");
    run(
        ours(),
        "SELECT create_hypertable('t', by_range('k', 100)); INSERT INTO t VALUES (0, 0, 0), (199,"
            + " 0, 0)");
    try (RawConnection other = connectAgain()) {
      run(other, "BEGIN; INSERT INTO own.t VALUES (109, 0, 0)");
      // Odd numbers go to the second chunk.
      counted("INSERT INTO t VALUES ($1 + $1 % 2 * 100) ON CONFLICT (k) DO UPDATE SET n = 1", 0)
          .sendTo(ours());
      OrreryCluster.eventually(
          "the batch waits",
          () ->
              holds(
                  other,
                  "SELECT count(*) > 0 FROM pg_locks WHERE pg_backend_pid() = ANY"
                      + " (pg_blocking_pids(pid))"));
      run(other, "INSERT INTO own.t VALUES (12, 0, 0); COMMIT");
    }
    assertThat(Pipeline.answers(ours())).filteredOn("C INSERT 0 1"::equals).hasSize(40);
    assertThat(
            holds(
                ours(),
                "SELECT bool_and(id IN (0, k % 100)) AND sum(n) = 2 AND lastval() = 40 FROM t"))
        .isTrue();
  }
}
