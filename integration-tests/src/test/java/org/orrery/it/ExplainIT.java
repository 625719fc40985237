package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.it.harness.RowSet;

/** EXPLAIN in the shapes that people and tools read. */
class ExplainIT extends HypertableSession {

  @BeforeAll
  void load() throws SQLException {
    execute(
        "CREATE TABLE metrics (time timestamptz NOT NULL, device int, value float8)",
        "SELECT create_hypertable('metrics', 'time', chunk_time_interval => interval '1 day')",
        "INSERT INTO metrics SELECT '2026-01-01Z'::timestamptz + i * interval '1 hour', i % 3, i"
            + " FROM generate_series(0, 95) i",
        "ALTER TABLE metrics SET (timescaledb.compress, timescaledb.compress_segmentby = 'device')",
        "SELECT compress_chunk(c) FROM show_chunks('metrics', older_than => '2026-01-02Z'::"
            + "timestamptz) c",
        "CREATE TABLE devices (id int PRIMARY KEY, name text)",
        "INSERT INTO devices VALUES (0, 'a'), (1, 'b'), (2, 'c')",
        "CREATE TABLE tickets (id int PRIMARY KEY, owner int, due int, state text)",
        "CREATE INDEX by_owner ON tickets (owner, due DESC)",
        "INSERT INTO tickets SELECT i, i % 10, i * 7 % 20000, 's' || i % 3"
            + " FROM generate_series(1, 20000) i");
  }

  private String explain(String sql) throws SQLException {
    return rows("EXPLAIN " + sql).stream()
        .map(row -> String.valueOf(row.getFirst()))
        .collect(Collectors.joining("\n"));
  }

  @Test
  void chunksAreListedWithHowTheyAreStoredAndTheRestIsCounted() throws SQLException {
    String plan = explain("(COSTS off) SELECT value FROM metrics WHERE time < '2026-01-03Z'");
    assertThat(plan.replaceAll("_hyper_\\d+_\\d+_chunk", "a chunk"))
        .isEqualTo(
            """
            Custom Scan (ChunkAppend) on metrics
              Index Cond: ("time" < '2026-01-03 00:00:00+00'::timestamp with time zone)
              Filter: ("time" < '2026-01-03 00:00:00+00'::timestamp with time zone)
              Chunks excluded during startup: 2
              ->  Custom Scan (ColumnarScan) on a chunk
              ->  Seq Scan on a chunk\
            """);
  }

  /** The plan of a run, without its figures. */
  private String ran(String sql) throws SQLException {
    return explain("(ANALYZE, COSTS off, TIMING off, SUMMARY off) " + sql)
        .replaceAll(" \\(actual .*\\)|\n *Rows Removed.*", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ORDER BY id LIMIT 5                        | Index Scan using tickets_pkey on tickets
          ORDER BY id DESC LIMIT 5 OFFSET 5          | Index Scan Backward using tickets_pkey on tickets
          ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED | Index Scan using tickets_pkey on tickets
          WHERE owner = 3 ORDER BY due DESC LIMIT 5  | Index Scan using by_owner on tickets
          WHERE owner = 3 ORDER BY due LIMIT 5       | Index Scan Backward using by_owner on tickets
          """)
  void anIndexThatGivesTheOrderTakesThePlaceOfTheSort(String clauses, String scan)
      throws SQLException {
    String sql = "SELECT state FROM tickets " + clauses;

    assertThat(explain("(COSTS off) " + sql))
        .contains(scan)
        .doesNotContain("Sort")
        .isEqualTo(ran(sql));
  }

  @Test
  void aSortStaysWhereNoIndexHasAllItsKeysOrAllRowsAreRead() throws SQLException {
    assertThat(explain("SELECT * FROM tickets ORDER BY owner, state LIMIT 5"))
        .contains("Sort Key: owner, state", "Index Scan using by_owner");
    assertThat(explain("SELECT * FROM tickets ORDER BY state LIMIT 5"))
        .contains("Sort Key: state", "Seq Scan");
    assertThat(explain("SELECT * FROM tickets ORDER BY id")).contains("Sort Key: id", "Seq Scan");
    assertThat(explain("SELECT * FROM tickets ORDER BY id LIMIT -1")).contains("Seq Scan");
  }

  @Test
  void analyzeShowsTheSortOfARunThatGaveItsIndexUp() throws SQLException {
    String sql =
        "SELECT * FROM tickets WHERE state || '' = 'none' ORDER BY owner, due DESC LIMIT 5";

    assertThat(explain(sql)).contains("Index Scan using by_owner").doesNotContain("Sort");
    assertThat(ran(sql)).contains("Sort Key: owner, due DESC", "Seq Scan on tickets");
  }

  @Test
  void analyzeNamesTheIndexThatFindsTheKeysOfAJoin() throws SQLException {
    assertThat(ran("SELECT state FROM devices JOIN tickets USING (id)"))
        .containsPattern("Index Scan using tickets_pkey on tickets\n *Index Keys: from the join");
    assertThat(ran("SELECT state FROM devices d JOIN tickets t ON d.id = t.due"))
        .contains("Seq Scan on tickets");
  }

  @Test
  void analyzeCountsRowsAndTimesOfEachOperator() throws SQLException {
    String plan =
        explain(
            "(ANALYZE, BUFFERS) SELECT d.name, avg(m.value) FROM metrics m JOIN devices d"
                + " ON d.id = m.device WHERE m.value >= 48 GROUP BY 1 ORDER BY 1");

    assertThat(plan)
        .containsPattern("^Sort  \\(cost=\\d+\\.\\d\\d\\.\\.\\d+\\.\\d\\d rows=\\d+ width=\\d+\\)")
        .containsPattern("HashAggregate .*\\(actual time=[\\d.]+\\.\\.[\\d.]+ rows=3 loops=1\\)")
        .containsPattern("Seq Scan on devices .* rows=3 loops=1\\)")
        .containsPattern("\\(ChunkAppend\\) on metrics .* rows=48 loops=1\\)")
        .containsPattern("Rows Removed by Filter: \\d+")
        .containsPattern("Buffers: shared hit=\\d+")
        .containsPattern("Planning Time: \\d+\\.\\d{3} ms\nExecution Time: \\d+\\.\\d{3} ms$");
  }

  @Test
  void anIndexOnAnExpressionShowsItAsItIsWritten() throws SQLException {
    execute(
        "CREATE FUNCTION negated(int) RETURNS int LANGUAGE plpgsql IMMUTABLE"
            + " AS 'BEGIN RETURN -$1; END'",
        "CREATE TABLE signed AS SELECT g AS n FROM generate_series(1, 5000) g",
        "CREATE INDEX ON signed (negated(n))");

    assertThat(explain("SELECT n FROM signed WHERE negated(n) = 7"))
        .contains("Index Cond: (negated(n) = 7)");
  }

  @Test
  void aQueueThatReadsTheClockLooksItsFirstRowsUp() throws SQLException {
    execute(
        "CREATE TABLE queue AS SELECT g AS id, now() + (g % 2 * 2 - 1) * interval '1 day' AS due"
            + " FROM generate_series(1, 20000) g; CREATE INDEX ON queue (id)");

    String plan =
        explain(
            "(ANALYZE) SELECT id FROM queue WHERE due <= clock_timestamp() ORDER BY id LIMIT 5"
                + " FOR UPDATE SKIP LOCKED");

    assertThat(plan).containsPattern("^Limit .* rows=5 loops=1").doesNotContain("rows=10000 loops");
  }

  @Test
  void pointsThatProveToBeFewLookTheirCirclesUp() throws SQLException {
    execute(
        "CREATE TABLE zones AS SELECT circle(point(g, 0), 0.25) AS c"
            + " FROM generate_series(1, 20000) g; CREATE INDEX ON zones USING gist (c);"
            + " CREATE TABLE sites AS SELECT g AS id, point(g, 0) AS p"
            + " FROM generate_series(1, 2000) g");

    assertThat(explain("(ANALYZE) SELECT c FROM sites JOIN zones ON c @> p WHERE id <= 60"))
        .containsPattern("Index Scan using zones_c_idx .* rows=1 loops=60");
  }

  @Test
  void columnsKeepTheirNamesAboveJoinsAndAggregates() throws SQLException {
    String plan =
        explain(
            "SELECT name FROM metrics JOIN devices ON id = device WHERE value > 1 GROUP BY name"
                + " HAVING count(*) FILTER (WHERE value > id) > 1"
                + " ORDER BY max(value), array_agg(value ORDER BY value DESC)");

    assertThat(plan)
        .contains("Group Key: devices.name\n")
        .contains(
            "Filter: (count(*) FILTER (WHERE ((metrics.value > (devices.id)::double precision)"
                + " IS TRUE)) > 1)")
        .contains(
            "Sort Key: max(metrics.value), array_agg(metrics.value ORDER BY metrics.value DESC)\n");
  }

  @Test
  void scansOfOneTableAreToldApartAndAJoinShowsItsWholeCondition() throws SQLException {
    assertThat(
            explain(
                "(COSTS off) SELECT * FROM devices a FULL JOIN devices b ON a.name = b.name AND"
                    + " a.id < b.id"))
        .isEqualTo(
            """
            Hash Full Join
              Hash Cond: (devices.name = devices_1.name)
              Join Filter: (devices.id < devices_1.id)
              ->  Seq Scan on devices
              ->  Seq Scan on devices devices_1\
            """);
  }

  @Test
  void columnsOfOuterRowsFunctionsListsAndWindowsHaveNames() throws SQLException {
    assertThat(
            explain(
                "SELECT 1 FROM devices WHERE id < (SELECT max(value) FROM metrics WHERE device >"
                    + " id)"))
        .contains("(SubPlan 1)", "(device > devices.id)");
    assertThat(explain("SELECT * FROM jsonb_each('{}') WHERE key = 'a'"))
        .contains("Filter: (key = 'a'::text)");
    assertThat(explain("VALUES (1), (2) ORDER BY 1")).contains("Sort Key: column1");
    assertThat(explain("SELECT rank() OVER (ORDER BY name) FROM devices ORDER BY 1"))
        .contains("Sort Key: rank() OVER (?)");
  }

  @Test
  void whatDoesNotRunIsSaidToBeNeverExecuted() throws SQLException {
    assertThat(explain("(ANALYZE, COSTS off) SELECT * FROM metrics LIMIT 0"))
        .contains("Limit (actual time=")
        .contains("(never executed)");
  }

  @Test
  void longStringsAreReadForTheFirstRowsOnly() throws SQLException {
    execute(
        "CREATE TABLE notes AS SELECT g AS id, g % 3 AS k, repeat(md5(g::text), 20) AS body"
            + " FROM generate_series(1, 2400) g");
    String ranked =
        "SELECT * FROM (SELECT *, row_number() OVER (PARTITION BY k ORDER BY id) n FROM notes) r";
    String analyze = "(ANALYZE, COSTS off, TIMING off) ";

    assertThat(explain(analyze + "SELECT * FROM notes ORDER BY k, id LIMIT 5"))
        .contains("on notes (actual rows=5 ");
    assertThat(explain(analyze + "SELECT DISTINCT ON (k) * FROM notes ORDER BY k, id"))
        .contains("on notes (actual rows=3 ");
    assertThat(explain(analyze + ranked + " WHERE n <= 2")).contains("on notes (actual rows=6 ");
    assertThat(explain(analyze + ranked + " WHERE n = 1")).contains("on notes (actual rows=3 ");
    assertThat(explain(analyze + ranked.replace("BY k", "BY k, id") + " WHERE n = 1"))
        .as("a search for duplicates just sorts")
        .contains("WindowAgg (actual rows=2400 ");
    execute("DROP TABLE notes");
  }

  @Test
  void anImpliedBoundIsAValueOfItsType() throws SQLException {
    execute(
        "CREATE TABLE faults (time date NOT NULL, code smallint) WITH (tsdb.hypertable,"
            + " tsdb.partition_column = 'time')");
    execute("CREATE INDEX ON faults (code)");
    execute("INSERT INTO faults VALUES ('2026-01-01', -32768), ('2026-01-01', NULL)");
    String query = "SELECT code FROM faults WHERE code IS NOT NULL";

    assertThat(explain(query)).contains("code >= '-32768'::smallint");
    assertThat(rows(query)).containsExactly(List.of("-32768"));
    execute("DROP TABLE faults");
  }

  @Test
  void changesAreMadeByAnalyzeOnly() throws SQLException {
    explain("DELETE FROM devices WHERE id = 2");
    assertThat(explain("(ANALYZE, TIMING off) INSERT INTO devices VALUES (7, 'x')"))
        .startsWith("Insert on devices")
        .contains("(actual rows=0 loops=1)");

    assertThat(rows("SELECT id FROM devices ORDER BY id"))
        .containsExactly(List.of("0"), List.of("1"), List.of("2"), List.of("7"));
    execute("DELETE FROM devices WHERE id = 7");
  }

  @Test
  void anUpsertShowsHowItResolvesConflicts() throws SQLException {
    String insert = "INSERT INTO devices VALUES (1, 'x') ON CONFLICT (id) DO ";

    assertThat(explain(insert + "NOTHING"))
        .contains("Conflict Resolution: NOTHING", "Conflict Arbiter Indexes: devices_pkey");
    assertThat(
            explain(
                insert + "UPDATE SET name = 'y' WHERE devices.name IS DISTINCT FROM excluded.name"))
        .contains(
            "Conflict Resolution: UPDATE",
            "Conflict Filter: (devices.name IS DISTINCT FROM excluded.name)");
  }

  @Test
  void aUnionOfLargeTablesCountsItsRowsOnce() throws SQLException {
    execute(
        "CREATE TABLE large AS SELECT g AS id FROM generate_series(1, 200000) g", "VACUUM large");

    String plan =
        explain(
            """
            (ANALYZE, COSTS off, TIMING off) SELECT id % 3, count(*)
            FROM (TABLE large UNION ALL SELECT 0 UNION ALL SELECT -id FROM large) AS ids GROUP BY 1\
            """);

    assertThat(plan).contains("Append (actual rows=400001 loops=1)");
    execute("DROP TABLE large");
  }

  @Test
  void toolsGetJson() throws SQLException {
    String plan = "(FORMAT JSON, ANALYZE) SELECT name FROM devices WHERE id = 1";

    assertThat(explain(plan))
        .startsWith("[\n  {\n    \"Plan\": {\n      \"Node Type\": \"Index Scan\",\n")
        .contains("\"Relation Name\": \"devices\",", "\"Plan Rows\": 1,", "\"Actual Rows\": 1,")
        .containsPattern("\n    \"Planning Time\": [\\d.]+,\n    \"Triggers\": \\[\n    \\],\n")
        .containsPattern("\n    \"Execution Time\": [\\d.]+\n  }\n]$");
    assertThat(RowSet.of(connection(), "EXPLAIN " + plan).columns())
        .containsExactly("QUERY PLAN json");
    assertThat(explain("(FORMAT YAML, COSTS off) SELECT 1"))
        .startsWith("- Plan: \n    Node Type: \"Result\"\n");
    assertThat(explain("(FORMAT XML, COSTS off) SELECT 1"))
        .startsWith("<explain xmlns=\"http://www.postgresql.org/2009/explain\">\n  <Query>\n")
        .contains("<Node-Type>Result</Node-Type>");
  }

  @Test
  void statementsWithParametersAreExplainedAsTheyWouldRun() throws SQLException {
    Connection connection = connection();
    try (PreparedStatement statement =
        connection.prepareStatement(
            "EXPLAIN (ANALYZE, COSTS off) SELECT * FROM metrics WHERE time >= ? AND device = ?")) {
      statement.setObject(1, OffsetDateTime.parse("2026-01-04T00:00:00Z"));
      statement.setInt(2, 1);
      try (ResultSet lines = statement.executeQuery()) {
        assertThat(lines.next()).isTrue();
        assertThat(lines.getString(1)).contains("rows=8 loops=1");
      }
    }
    execute("PREPARE named (int) AS SELECT * FROM devices WHERE id = $1");
    assertThat(explain("ANALYZE EXECUTE named (2)")).contains("rows=1 loops=1");
    execute("DEALLOCATE named");
  }
}
