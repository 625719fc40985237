package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A statement whose literals change reads no more rows than its first plan, which had constants.
 */
class ChangingLiteralsIT extends HypertableSession {

  @BeforeAll
  void load() throws SQLException {
    execute(
        "CREATE EXTENSION pg_trgm",
        "CREATE TABLE u AS SELECT i AS id, 'n' || i AS name, 'a' || i || 'z' AS about, i::real AS"
            + " f, 'm' || i AS mail FROM generate_series(1000, 5999) i",
        "CREATE INDEX ON u (id)",
        "CREATE INDEX ON u (name)",
        "CREATE INDEX ON u (f)",
        "CREATE INDEX ON u USING gin (about gin_trgm_ops)",
        "CREATE INDEX ON u (lower(mail))",
        "CREATE INDEX ON u ((id + 1))",
        "CREATE INDEX ON u USING gin (to_tsvector('simple', name))",
        "CREATE TABLE parts (name text) PARTITION BY RANGE (name)",
        "CREATE TABLE o AS SELECT id AS u, 's' || id % 5 AS state FROM u");
    for (int i = 1; i <= 5; i++) {
      execute(
          "CREATE INDEX ON u (id) WHERE mail LIKE '%%%d000'".formatted(i),
          "CREATE INDEX ON o (u) WHERE state = 's%d'".formatted(i),
          "CREATE TABLE p%d PARTITION OF parts FOR VALUES FROM ('n%1$d') TO ('n%d')"
              .formatted(i, i + 1));
    }
    execute(
        "INSERT INTO parts SELECT name FROM u",
        "CREATE EXTENSION ltree",
        "CREATE TABLE d AS SELECT id / 2 AS a, id AS b, jsonb_build_object(name, id) AS doc,"
            + " ARRAY[id] AS tags, int4range(id, id + 2) AS span, ('top.' || name)::ltree AS path,"
            + " to_timestamp(id * 1000) AS at FROM u",
        "CREATE INDEX ON d (b, a)",
        "CREATE INDEX ON d USING gin (doc)",
        "CREATE INDEX ON d USING gin (tags)",
        "CREATE INDEX ON d USING gist (span)",
        "CREATE INDEX ON d USING gist (path)",
        "CREATE INDEX ON d (at)",
        "CREATE TABLE h (at timestamptz NOT NULL)",
        "SELECT create_hypertable('h', by_range('at', interval '100000 s'))",
        "INSERT INTO h SELECT at FROM d");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "u WHERE name LIKE 'n#00%'",
        "u WHERE name LIKE 'n#00%' OR id = 1",
        "u WHERE about ILIKE '%#000z%' OR about LIKE '%#001z%'",
        "u WHERE mail LIKE '%#000'",
        "d WHERE (b, a) > (#000, #) ORDER BY b, a LIMIT 5",
        "d WHERE doc @> '{\"n#000\": #000}' OR doc ? 'n#001'",
        "d WHERE tags && ARRAY[#000, #001]",
        "d WHERE tags @> '{#000}'",
        "d WHERE span @> #005",
        "d WHERE path <@ 'top.n#000'",
        "d WHERE path @> 'top.n#000.x'",
        "d WHERE at BETWEEN to_timestamp(#000000) AND to_timestamp(#000000) + interval '1 hour'",
        "h WHERE at = to_timestamp(#000000)",
        "parts WHERE name LIKE 'n#0%'",
        "u WHERE id = ANY (ARRAY[#000, #001])",
        "u WHERE id = ANY ('{#000, #001}')",
        "u WHERE id = ANY ('{#000, #001}'::int8[])",
        "parts WHERE name = ANY ('{n#000, n#001}')",
        "parts WHERE name = lower('N#000')",
        "parts WHERE name ~ '^n#00'",
        "u WHERE name ~ '^n#00'",
        "u WHERE name ~ '^(n#000|n#001)$'",
        "u WHERE name::text LIKE lower('N#00') || '%'",
        "u WHERE about ILIKE '%' || '#000z' || '%'",
        "u WHERE about ~ 'a#000z'",
        "u WHERE about ~* 'A#000z'",
        "u WHERE lower(mail) = lower('M#000')",
        "u WHERE lower(mail) IN ('m#000', 'm#001')",
        "u WHERE lower(mail) > 'm#000' ORDER BY lower(mail) LIMIT 5",
        "u WHERE id + 1 BETWEEN #001 AND #003",
        "u WHERE id = 1 + 1000 * #",
        "u WHERE #000 = id OR 'n#001' = name",
        "u WHERE #000 IN (id, f)",
        "u WHERE (id, name) IN ((#000, 'n#000'), (#001, 'n#001'))",
        "u WHERE to_tsvector('simple', name) @@ plainto_tsquery('simple', 'n#000')",
        "u GROUP BY id HAVING id = #000",
        "d WHERE doc @? '$.n#000 ? (@ == #000)'",
        "d WHERE doc ?| ARRAY['n#000', 'n#001']",
        "h WHERE date_trunc('day', at) = '1970-01-2#'",
        "h WHERE time_bucket('1 day', at) BETWEEN '1970-01-2#' AND '1970-01-2# 12:00'",
        "h WHERE at::date = '1970-01-2#'",
        "u WHERE f BETWEEN #000.5 AND #002"
      })
  void aSharedPlanOfOneTableLosesNoIndex(String query) throws SQLException {
    assertLaterLiteralsReadNoMore(query);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "u, to_tsquery('simple', 'n#00:*') q WHERE to_tsvector('simple', name) @@ q",
        "u JOIN (VALUES (#000), (#001)) v (id) USING (id)",
        "u WHERE id IN (VALUES (#000), (#001))",
        "parts JOIN (VALUES ('n#000')) v (name) USING (name)",
        "h, (SELECT to_timestamp(#000000) AS t) p WHERE at = t",
        "h, (SELECT '1970-01-2#'::timestamptz AS t) p WHERE at BETWEEN t AND t + interval '1 day'",
        "h, (SELECT '#00000 s'::interval AS span) p WHERE at < to_timestamp(2050000) - span AND at"
            + " > to_timestamp(2000000) - span",
        "parts JOIN (SELECT 'n#000' AS name) v USING (name)",
        "parts, (SELECT 'n#00%' AS p) v WHERE name LIKE p",
        "u, (SELECT 'n#00' AS p) v WHERE name LIKE p || '%'",
        "u, (SELECT 'n#00%' AS p) v WHERE name LIKE p OR id = 1",
        "u, (SELECT '^n#00' AS p) v WHERE name ~ p",
        "u, (SELECT '%#000' AS p) v WHERE mail LIKE p",
        "u, (SELECT #000 AS k) v WHERE k = 0 OR id = k",
        "u JOIN (SELECT #000 AS id UNION ALL SELECT #001::int) v USING (id)",
        "u WHERE id = ANY (ARRAY(SELECT id FROM u WHERE name = 'n#000'))",
        "(WITH RECURSIVE r AS (SELECT id FROM u WHERE id = #000 UNION ALL SELECT u.id FROM u JOIN r"
            + " ON u.id = r.id + 1 AND r.id % 10 < 3) TABLE r) r",
        "u WHERE id = #000 UNION ALL SELECT 1 FROM u WHERE name = 'n#001'",
        "u a JOIN u b ON b.id = a.id AND a.name = 'n#000'",
        "u LEFT JOIN o ON o.u = u.id AND o.state = 's#' WHERE u.id = #00#",
        "u WHERE id = #00# AND EXISTS (SELECT FROM o WHERE o.u = u.id AND state = 's#')"
      })
  void aSharedPlanOfJoinsAndSubqueriesLosesNoIndex(String query) throws SQLException {
    assertLaterLiteralsReadNoMore(query);
  }

  private void assertLaterLiteralsReadNoMore(String query) throws SQLException {
    long first = rowsRead(query.replace('#', '1'));

    assertThat(first).isBetween(1L, 1000L);
    assertThat(rowsRead(query.replace('#', '2'))).isLessThanOrEqualTo(first);
    assertThat(rowsRead(query.replace('#', '3'))).isLessThanOrEqualTo(first);
  }

  private long rowsRead(String query) throws SQLException {
    execute("BEGIN");
    long before = rowsRead();
    assertThat(rows("SELECT 1 FROM " + query)).isNotEmpty();
    long count = rowsRead() - before;
    execute("COMMIT");
    return count;
  }

  private long rowsRead() throws SQLException {
    String read =
        "SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) FROM pg_stat_xact_user_tables";
    return Long.parseLong(rows(read).getFirst().getFirst());
  }
}
