package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How much of a table a subquery reads for its outer rows. */
class SubqueryReadsIT extends HypertableSession {

  @BeforeAll
  void load() throws SQLException {
    execute(
        "CREATE TABLE users (id int PRIMARY KEY, org int)",
        "CREATE TABLE docs (id int PRIMARY KEY, author int, body text)",
        "CREATE INDEX ON users (org)",
        "CREATE INDEX ON docs (author)",
        "INSERT INTO users SELECT i, i / 100 FROM generate_series(0, 3999) i",
        "INSERT INTO docs SELECT i, i % 4000, repeat(md5(i::text), 40)"
            + " FROM generate_series(1, 12000) i",
        "ANALYZE");
  }

  /** The rows that the scans of the documents have given. */
  private long documentsRead(String sql) throws SQLException {
    String plan = rows("EXPLAIN (ANALYZE, COSTS off, TIMING off) " + sql).toString();
    return Pattern.compile("on docs[^(]*\\(actual rows=(\\d+) loops=(\\d+)")
        .matcher(plan)
        .results()
        .mapToLong(SubqueryReadsIT::allRows)
        .sum();
  }

  private static long allRows(MatchResult scan) {
    return Long.parseLong(scan.group(1)) * Long.parseLong(scan.group(2));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "EXISTS (SELECT FROM docs JOIN users u ON u.id = author WHERE org = n)",
        "(SELECT docs.id FROM docs JOIN users u ON u.id = author WHERE org = n LIMIT 1)"
      })
  void anyRowOfJoinTakesFewPartners(String subquery) throws SQLException {
    assertThat(documentsRead("SELECT " + subquery + " FROM generate_series(1, 3) n"))
        .isBetween(3L, 30L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT body FROM docs WHERE id = n",
        "SELECT body FROM docs WHERE author = n ORDER BY id DESC LIMIT 1",
        "SELECT max(body) FROM docs WHERE id BETWEEN n AND n + 1"
      })
  void wideRowsAreLookedUpForMoreOuterRows(String subquery) throws SQLException {
    assertThat(documentsRead("SELECT (" + subquery + ") FROM generate_series(1, 600) n"))
        .isBetween(600L, 4000L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id NOT IN (SELECT length(body) FROM docs)",
        "id < 0 OR id IN (SELECT length(body) FROM docs)",
        "id > ALL (SELECT length(body) FROM docs)"
      })
  void runsOfLateralShareTheRowsOfItsCondition(String condition) throws SQLException {
    assertThat(
            documentsRead(
                "SELECT * FROM generate_series(1, 30) n, LATERAL (SELECT id FROM users"
                    + " WHERE org = n AND (%s) ORDER BY -id LIMIT 2) u".formatted(condition)))
        .isEqualTo(12_000L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "EXISTS (SELECT %s AND d.id = n)",
        "NOT EXISTS (SELECT %s AND d.id = n AND d.id <> n + u.id)",
        "n IN (SELECT d.id %s AND d.id > n)"
      })
  void lateralThatOuterRowsOnlyTestRunsOnce(String condition) throws SQLException {
    String lateral =
        "FROM users u, LATERAL (SELECT id FROM docs WHERE author = u.id ORDER BY -id LIMIT 2) d"
            + " WHERE org = 1";
    assertThat(
            documentsRead(
                "SELECT * FROM generate_series(1, 200) n WHERE " + condition.formatted(lateral)))
        .isBetween(300L, 13_000L);
  }

  @Test
  void wideRowsAreReadOnceWhereNoIndexFindsThem() throws SQLException {
    assertThat(
            documentsRead(
                "SELECT (SELECT body FROM docs WHERE left(body, 32) = md5(n::text))"
                    + " FROM generate_series(1, 20) n"))
        .isEqualTo(12_000L);
  }
}
