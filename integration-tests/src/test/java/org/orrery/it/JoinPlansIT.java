package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How joins without an equality are run, where PostgreSQL's plans are no measure. */
class JoinPlansIT extends HypertableSession {
  @BeforeAll
  void load() throws SQLException {
    execute(
        "CREATE TABLE events AS SELECT i AS id, ARRAY[i, i + 1] AS near, i % 2 AS kind"
            + " FROM generate_series(1, 2000) i",
        "CREATE INDEX ON events (id)",
        "CREATE TABLE spans AS SELECT i AS low, i + 2 AS high FROM generate_series(1, 4) i");
  }

  @Test
  void aLimitJoinsFewRowsOfTheSmallerSide() throws SQLException {
    execute(
        "CREATE TABLE lines AS SELECT i AS id, i * interval '1 minute' AS took"
            + " FROM generate_series(1, 20000) i",
        "CREATE INDEX ON lines (id)",
        "CREATE INDEX ON lines (took)");
    String explain = "EXPLAIN (ANALYZE, COSTS OFF) SELECT 1 FROM events e JOIN lines l ON ";
    assertThat(rows(explain + "l.id BETWEEN e.id AND e.id + 2 LIMIT 5").toString())
        .contains("lines_id_idx");
    String pairs = "SELECT e.id, l.id FROM events e JOIN lines l ON l.id BETWEEN e.id AND e.id + 2";
    assertThat(rows(pairs + " LIMIT 5 OFFSET 60"))
        .isEqualTo(rows(pairs + " LIMIT 900").subList(60, 65));
    assertThat(rows(explain + "l.took = e.id * interval '1 hour' WHERE e.id = 7").toString())
        .containsPattern("on lines[^,]* rows=1 ");
  }

  @Test
  void theTimesOfManyChunksAreAllCounted() throws SQLException {
    execute(
        "CREATE TABLE ticks (at int NOT NULL, device int)",
        "SELECT create_hypertable('ticks', 'at', chunk_time_interval => 10)",
        "INSERT INTO ticks SELECT i / 300, i % 300 FROM generate_series(0, 95999) i");
    assertThat(rows("EXPLAIN SELECT at, count(*) FROM ticks GROUP BY 1").getFirst().toString())
        .containsPattern(" rows=[345]\\d\\d ");
    assertThat(rows("EXPLAIN SELECT device, count(*) FROM ticks GROUP BY 1").getFirst().toString())
        .contains(" rows=300 ");
  }

  @Test
  void writesAndGroupsLeaveUnusedColumnsUnread() throws SQLException {
    execute(
        "CREATE TABLE posts (id int PRIMARY KEY, body text)",
        "CREATE TRIGGER same BEFORE UPDATE ON posts FOR EACH ROW EXECUTE FUNCTION"
            + " suppress_redundant_updates_trigger()",
        "CREATE TABLE parted (id int, body text) PARTITION BY HASH (id)",
        "CREATE TABLE whole PARTITION OF parted FOR VALUES WITH (MODULUS 1, REMAINDER 0)");
    for (String sql :
        List.of(
            "UPDATE events e SET kind = 1 FROM posts p WHERE p.id = e.id",
            "DELETE FROM parted USING posts p WHERE p.id = parted.id",
            "SELECT count(p.*) FROM posts p JOIN events USING (id)",
            "SELECT count(*) FROM (SELECT DISTINCT p.* FROM posts p JOIN events USING (id)) s")) {
      assertThat(rows("EXPLAIN " + sql).toString())
          .as(sql)
          .containsPattern("on posts [^,]* width=4\\)");
    }
    assertThat(rows("EXPLAIN VERBOSE DELETE FROM posts").toString()).doesNotContain("body");
  }

  @Test
  void explainNamesAPartialIndex() throws SQLException {
    execute(
        "CREATE TABLE jobs AS SELECT * FROM events",
        "CREATE INDEX open_jobs ON jobs (id) WHERE kind = 1");
    assertThat(rows("EXPLAIN SELECT * FROM jobs WHERE kind = 1 AND id = 7").toString())
        .contains("Index Scan using open_jobs");
    assertThat(rows("EXPLAIN SELECT * FROM jobs WHERE id > 7").toString()).contains("Seq Scan");
  }

  @Test
  void aLargeJoinByTheElementsOfArraysIsAHashJoin() throws SQLException {
    assertThat(
            rows("EXPLAIN SELECT * FROM events a JOIN events b ON b.id = ANY (a.near)").toString())
        .contains("Hash Join", "ProjectSet");
  }

  @Test
  void elementsFindPartnersWhereAnotherConditionLeavesManyPairs() throws SQLException {
    String on = " events b ON b.id = ANY (a.near) AND b.kind ";
    assertThat(rows("EXPLAIN SELECT * FROM events a JOIN" + on + "= a.kind").toString())
        .contains("Hash Join", "ProjectSet");
    assertThat(
            rows("EXPLAIN SELECT * FROM events a JOIN" + on + "= a.kind WHERE a.id = 7").toString())
        .contains("Index Cond: (id = ANY");
  }

  @Test
  void branchesAndTermsFindPartnersWhereAnEqualityLeavesManyPairs() throws SQLException {
    execute(
        "CREATE TABLE lists AS SELECT i AS id, i % 2 AS kind, ARRAY[i] AS ids"
            + " FROM generate_series(1, 4000) i",
        "CREATE INDEX ON lists (id)", "CREATE INDEX ON lists USING gin (ids)");
    String join = "EXPLAIN SELECT * FROM lists l JOIN events e ON ";
    assertThat(rows(join + "l.kind = e.kind AND l.id IN (e.id, e.near[2])").toString())
        .containsPattern("Hash Cond: .* OR ");
    assertThat(rows(join + "l.kind = e.kind AND l.ids && e.near AND e.id = 7").toString())
        .contains("lists_ids_idx");
    assertThat(
            rows(join + "(l.id = e.id OR l.id = ANY (e.near)) AND l.kind < e.id AND e.id = 7")
                .toString())
        .contains("lists_id_idx");
    assertThat(rows(join + "l.id > e.id OR l.id < e.kind").toString()).doesNotContain("_idx");
    assertThat(rows(join + "l.ids @> coalesce(e.near, ARRAY[e.near[1]]) AND e.id = 7").toString())
        .contains("lists_ids_idx");
  }

  @Test
  void fewRowsLookUpEachBranchOfAnOrUnlessItFindsMany() throws SQLException {
    execute(
        "CREATE TABLE vars AS SELECT i AS id, nullif(i % 3000, 7) AS task, i / 2 AS run,"
            + " i % 2 AS kind FROM generate_series(1, 12000) i",
        "CREATE INDEX ON vars (task)", "CREATE INDEX ON vars (run)", "CREATE INDEX ON vars (kind)");
    String join =
        "SELECT e.id, v.id FROM events e LEFT JOIN vars v ON %s WHERE e.id < 9 ORDER BY 1, 2";
    for (String condition :
        List.of(
            "v.task = e.id OR v.run = e.id",
            "v.task IN (e.id, e.near[2], 2999)",
            "v.task = e.id OR (v.run = e.id AND v.task IS NULL)",
            "v.task = e.id OR v.run = CASE WHEN e.kind = 1 THEN e.id END",
            "v.task = e.id OR (v.kind = 1 AND v.id > e.id * 4000)")) {
      assertThat(rows(join.formatted(condition)))
          .as(condition)
          .isEqualTo(rows(join.formatted("(" + condition + ")::int = 1")));
      assertThat(rows("EXPLAIN ANALYZE " + join.formatted(condition)).toString())
          .as(condition)
          .containsPattern(
              "on vars[^,]* rows=" + (condition.contains("v.kind") ? "\\d{4,} " : "\\d\\d? "));
    }
  }

  @Test
  void joinsByPaddedKeysReadNoMoreThanTheyNeed() throws SQLException {
    execute(
        "CREATE TABLE codes (id char(9) PRIMARY KEY, parent char(7))",
        "INSERT INTO codes SELECT i, i / 4 + 1 FROM generate_series(1, 12000) i");
    String join = " FROM codes a LEFT JOIN codes b ON b.id = a.parent";
    assertThat(rows("EXPLAIN SELECT a.id" + join)).hasSize(1);
    assertThat(rows("EXPLAIN ANALYZE SELECT b.id" + join + " LIMIT 5").toString())
        .doesNotContain("rows=12000 loops");
    assertThat(rows("SELECT count(id) FROM (SELECT b.id" + join + " LIMIT 5) s"))
        .hasToString("[[5]]");
  }

  @Test
  void varcharColumnsHaveTheShortWaysOfTexts() throws SQLException {
    execute(
        "CREATE TABLE tasks (id varchar(64) PRIMARY KEY, parent varchar(64), state varchar(9))",
        "INSERT INTO tasks SELECT i, i / 4, i % 3 FROM generate_series(1, 12000) i",
        "CREATE INDEX ON tasks (parent)",
        "CREATE INDEX ON tasks (state)");
    String join = "SELECT count(b.id) FROM tasks a LEFT JOIN tasks b ON %s WHERE a.id = '40'";
    var answers =
        Map.of(
            join.formatted("b.id = a.parent OR b.parent = a.id"),
            "5",
            join.formatted("b.parent IN (a.id, a.parent, '77')"),
            "12",
            join.formatted("b.id = ANY (ARRAY[a.id, a.parent])"),
            "2",
            "SELECT max(id) FROM tasks",
            "9999",
            "SELECT id FROM tasks ORDER BY id::text DESC LIMIT 1",
            "9999",
            "SELECT count(*) FROM spans WHERE EXISTS (SELECT FROM tasks WHERE state = low::text)",
            "2");
    for (var each : answers.entrySet()) {
      assertThat(rows(each.getKey())).as(each.getKey()).hasToString("[[" + each.getValue() + "]]");
      assertThat(rows("EXPLAIN ANALYZE " + each.getKey()).toString())
          .doesNotContainPattern("rows=\\d{4,} loops");
    }
    assertThat(rows("EXPLAIN SELECT a.id FROM tasks a LEFT JOIN tasks b ON b.id = a.parent"))
        .hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "b.id = ANY (a.near) AND b.kind = a.kind",
        "b.id = ANY (a.near) AND b.kind < a.kind",
        "b.kind = a.kind AND b.id = ANY (a.near::text::int[])",
        "b.kind = a.kind AND (b.id = ANY (a.near) OR b.id = a.id + 4)",
        "b.id BETWEEN a.id AND a.id + 1 OR b.id + 9 BETWEEN a.id AND a.id + 1",
        "b.kind = a.kind AND b.near && a.near",
        "b.near @> ARRAY[a.id]",
        "to_jsonb(b.near) @> to_jsonb(a.near)"
      })
  void fewPairsAreTested(String condition) throws SQLException {
    execute(
        "DROP SEQUENCE IF EXISTS pairs",
        "CREATE SEQUENCE pairs CACHE 10000",
        "SELECT count(b.id) FROM events a LEFT JOIN events b"
            + (" ON nextval('pairs') + a.id <> -b.id AND (" + condition + ")"));
    assertThat(rows("SELECT currval('pairs') < 10000").toString()).containsAnyOf("[t]", "[true]");
  }

  @Test
  void aStrictFunctionOfAPaddedColumnMakesAnOuterJoinInner() throws SQLException {
    assertThat(
            rows("EXPLAIN SELECT * FROM events LEFT JOIN spans ON id = low WHERE abs(high) = 3")
                .toString())
        .contains("Hash Join")
        .doesNotContain("Left", "Right");
  }

  @Test
  void aLeftJoinThatKeepsOnlyPaddedRowsIsAnAntiJoin() throws SQLException {
    String join = "EXPLAIN SELECT * FROM events LEFT JOIN spans ON id = low WHERE ";
    assertThat(rows(join + "low IS NULL").toString()).contains("Anti Join");
    assertThat(rows(join + "high IS NULL").toString()).doesNotContain("Anti Join");
  }

  @Test
  void aBranchOfAUnionThatIsNoScanRunsOnce() throws SQLException {
    assertThat(callsIn("SELECT id, 0 AS n FROM events UNION ALL SELECT 1, nextval('calls')"))
        .isEqualTo("1");
  }

  @Test
  void aVolatileColumnIsComputedOnceForEachRow() throws SQLException {
    assertThat(callsIn("SELECT id, nextval('calls') AS n FROM events")).isEqualTo("2000");
  }

  /** How often a subquery advances a sequence when it is joined by a range. */
  private String callsIn(String subquery) throws SQLException {
    execute(
        "DROP SEQUENCE IF EXISTS calls",
        "CREATE SEQUENCE calls",
        "SELECT sum(n) FROM spans JOIN (" + subquery + ") e ON id BETWEEN low AND high");
    return String.valueOf(rows("SELECT currval('calls')").getFirst().getFirst());
  }
}
