package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Few rows are read for a range or an order of an indexed column, whatever its type. */
class IndexReadsIT extends HypertableSession {
  private static final int ROWS = 30_000;

  @BeforeAll
  void load() throws SQLException {
    execute(
        "CREATE TABLE posts (id int, path int[], doc jsonb, span int4range, lsn pg_lsn, code"
            + " char(8))",
        "INSERT INTO posts SELECT n, ARRAY[n / 100, n % 100], jsonb_build_object('rank', n),"
            + " int4range(n, n + 2), '0/0'::pg_lsn + n, left(md5(n::text), 8) FROM (SELECT i * 7919"
            + " %% %1$d AS n FROM generate_series(1, %1$d) i) numbers".formatted(ROWS),
        "CREATE INDEX ON posts (path)",
        "CREATE INDEX ON posts ((doc -> 'rank'))",
        "CREATE INDEX ON posts (span)",
        "CREATE INDEX ON posts (lsn)",
        "CREATE INDEX ON posts (code)",
        "CREATE TABLE marks AS SELECT * FROM posts WHERE id % 10000 = 7",
        "CREATE TABLE notes AS SELECT i AS id, 'kind ' || i % 100 AS kind, md5(i::text) AS body"
            + " FROM generate_series(1, %d) i".formatted(ROWS),
        "ALTER TABLE notes ADD PRIMARY KEY (id)",
        "CREATE INDEX ON notes (kind)",
        "CREATE TABLE series (t int NOT NULL, device int, v int)",
        "SELECT create_hypertable('series', by_range('t', 20000))",
        "CREATE INDEX ON series (device, t)",
        "INSERT INTO series SELECT i, i % 2, i % 77 FROM generate_series(0, 139999) i",
        "CREATE TABLE devices (id int PRIMARY KEY, name text UNIQUE)",
        "INSERT INTO devices SELECT i, 'd' || i FROM generate_series(0, 9) i",
        "CREATE VIEW named AS SELECT t, device, name, v FROM series JOIN devices ON id = device",
        "CREATE VIEW steps AS SELECT t, device, name,"
            + " v - lag(v) OVER (PARTITION BY device ORDER BY t) AS step FROM named",
        "CREATE TABLE names (name text COLLATE \"de-x-icu\" PRIMARY KEY, shelf int, slug text"
            + " COLLATE \"de-x-icu\", nick text, labels jsonb UNIQUE, span numrange)",
        "INSERT INTO names SELECT md5(i::text), i % 3, md5(i || 's'), md5(i || 'n'),"
            + " jsonb_build_object('n', i), numrange(i, i + 1) FROM generate_series(1, 30000) i",
        "ALTER TABLE names ADD UNIQUE (shelf, slug)",
        "CREATE INDEX ON names (nick COLLATE \"sv-x-icu\") WHERE shelf = 1",
        "CREATE INDEX ON names (span)",
        "CREATE TABLE wanted AS SELECT jsonb_build_object('n', n) AS labels, numrange(n, n + 1) AS"
            + " span FROM generate_series(7.0, 40000, 9000) n",
        "CREATE TABLE jobs AS SELECT i AS id, i * 7919 % 300000 AS rank, i * 104729 % 300007 AS"
            + " cost, i % 4 AS state, i % 50 AS queue FROM generate_series(1::int8, 300000) i",
        "ALTER TABLE jobs ADD PRIMARY KEY (id)",
        "CREATE INDEX ON jobs (rank)",
        "CREATE INDEX ON jobs (state)",
        "CREATE INDEX ON jobs (queue, cost)",
        "CREATE TABLE runs AS SELECT id AS t, rank, state FROM jobs",
        "SELECT create_hypertable('runs', by_range('t', 100000), migrate_data => true)",
        "CREATE INDEX ON runs (rank)",
        "CREATE INDEX ON runs (state)",
        "ANALYZE",
        "CHECKPOINT");
  }

  private long number(String query) throws SQLException {
    return Long.parseLong(requireNonNull(rows(query).getFirst().getFirst()));
  }

  private long rowsRead(String table, String query) throws SQLException {
    String counted =
        "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = '%s'"
            .formatted(table);
    execute("BEGIN");
    long before = number(counted);
    execute(query);
    long after = number(counted);
    execute("ROLLBACK");
    return after - before;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT id FROM posts ORDER BY path LIMIT 5",
        "SELECT id FROM posts ORDER BY doc -> 'rank' DESC, id LIMIT 5",
        "SELECT id FROM posts WHERE span > '[900,901)' ORDER BY span LIMIT 5",
        "SELECT id FROM posts WHERE (lsn, id) > ('0/FF', 0) ORDER BY lsn, id LIMIT 5",
        "SELECT min(path), max(lsn) FROM posts",
        "SELECT p.id, m.id FROM posts p LEFT JOIN marks m USING (id) ORDER BY p.path LIMIT 5",
        "SELECT id FROM posts WHERE path BETWEEN '{7,1}' AND '{7,9}'",
        "SELECT p.id FROM marks m JOIN posts p ON p.doc -> 'rank' = m.doc -> 'rank'",
        "SELECT id FROM posts WHERE path IN ('{7,1}', '{200,9}')",
        "SELECT id FROM posts WHERE doc -> 'rank' = ANY ('{5.0, 700}')",
        "SELECT p.id FROM marks m JOIN posts p ON p.path BETWEEN m.path AND m.path || 9",
        "SELECT (SELECT max(p.path) FROM posts p WHERE p.path < m.path) FROM marks m",
        "SELECT p.id FROM posts p RIGHT JOIN marks m ON p.code BETWEEN m.code AND m.code"
      })
  void fewRowsAreRead(String query) throws SQLException {
    assertThat(rowsRead("posts", query)).isBetween(1L, ROWS / 100L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM names ORDER BY name LIMIT 5",
        "SELECT * FROM names WHERE name BETWEEN 'aa' AND 'aa8'",
        "SELECT * FROM names WHERE shelf = 2 AND slug < 'C' ORDER BY slug DESC LIMIT 5",
        "SELECT * FROM names WHERE shelf = 1 ORDER BY nick COLLATE \"sv-x-icu\" LIMIT 5"
      })
  void uniqueAndPartialIndexesHaveTheOrderOfALanguage(String query) throws SQLException {
    assertThat(rowsRead("names", query)).isBetween(1L, ROWS / 100L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT name FROM wanted JOIN names USING (labels)",
        "SELECT name FROM wanted LEFT JOIN names USING (span)",
        "SELECT name FROM names WHERE labels IN (SELECT labels FROM wanted)",
        "UPDATE names n SET nick = NULL FROM wanted w WHERE w.labels = n.labels"
      })
  void aJoinLooksUpValuesWithSeveralForms(String query) throws SQLException {
    assertThat(rowsRead("names", query)).isBetween(4L, 8L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM notes WHERE kind = 'kind 7' LIMIT 5",
        "SELECT * FROM notes WHERE kind = 'kind 7' LIMIT 1 FOR UPDATE SKIP LOCKED",
        "SELECT EXISTS (SELECT FROM notes WHERE kind = 'kind 7' AND body > '1')"
      })
  void aReaderThatStopsEarlyGetsFewOfTheRowsThatAnIndexFinds(String query) throws SQLException {
    assertThat(rowsRead("notes", query)).isBetween(1L, 30L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM (SELECT id, sum(id) OVER (ORDER BY id) FROM notes) s WHERE sum > 900 LIMIT"
            + " 1",
        "SELECT max(id) FROM (SELECT *, lag(body) OVER (ORDER BY id) FROM notes) s WHERE body <"
            + " lag",
        "SELECT EXISTS (SELECT FROM (SELECT body, lead(body) OVER (ORDER BY id) FROM notes) s"
            + " WHERE body < lead)",
        "SELECT * FROM (SELECT id, row_number() OVER (ORDER BY id DESC) n FROM notes) s"
            + " WHERE n % 10 = 0 ORDER BY id DESC LIMIT 5",
        "SELECT id, count(rise) OVER (ORDER BY id) FROM (SELECT id, nullif(body > lag(body)"
            + " OVER (ORDER BY id), false) AS rise FROM notes) s ORDER BY id LIMIT 5"
      })
  void aWindowIsComputedOnlyForTheRowsAtItsEnd(String query) throws SQLException {
    assertThat(rowsRead("notes", query)).isBetween(1L, ROWS / 30L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM (SELECT * FROM notes ORDER BY kind LIMIT 20000) s LIMIT 5",
        "SELECT * FROM (SELECT * FROM notes ORDER BY id LIMIT 20000) s ORDER BY id LIMIT 5",
        "SELECT * FROM (SELECT * FROM notes ORDER BY id LIMIT 1048575) s WHERE body > 'a' LIMIT 5",
        "(SELECT id FROM notes ORDER BY id DESC) UNION ALL (SELECT id FROM notes) LIMIT 5",
        "SELECT EXISTS (SELECT FROM notes ORDER BY id OFFSET 10)",
        "SELECT EXISTS (SELECT body FROM notes UNION SELECT kind FROM notes)",
        "DECLARE c CURSOR FOR SELECT * FROM notes ORDER BY id LIMIT 1048575; FETCH 5 FROM c; CLOSE"
            + " c"
      })
  void aSubqueryGivesNoMoreRowsThanItsReaderNeeds(String query) throws SQLException {
    assertThat(rowsRead("notes", query)).isBetween(1L, ROWS / 20L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lag(v) OVER (PARTITION BY device ORDER BY t) FROM series) s WHERE t > 139000",
        "lead(v, 3) OVER (PARTITION BY device ORDER BY t) FROM series) s WHERE t = 70000",
        "avg(v) OVER (ORDER BY t RANGE 500 PRECEDING) FROM series) s WHERE t BETWEEN 900 AND 999",
        "sum(v) OVER (PARTITION BY device ORDER BY t) FROM series) s WHERE t < 1000",
        "rank() OVER (PARTITION BY device ORDER BY t DESC) FROM series) s WHERE rank <= 5",
        "lead(v) OVER w, row_number() OVER w AS n FROM series"
            + " WINDOW w AS (PARTITION BY device ORDER BY t DESC)) s WHERE n = 1"
      })
  void aWindowReadsOnlyTheTimesThatItsWantedRowsDependOn(String rest) throws SQLException {
    assertThat(rowsRead("series", "SELECT * FROM (SELECT t, device, " + rest))
        .isBetween(1L, 14_000L);
  }

  @Test
  void aSearchOfAWindowThatFindsNothingReadsLittleTwice() throws SQLException {
    String gap =
        "SELECT * FROM (SELECT id - lag(id) OVER (ORDER BY id) AS step FROM notes) s"
            + " WHERE step > 1 LIMIT 1";

    assertThat(rowsRead("notes", gap)).isBetween((long) ROWS, ROWS + ROWS / 30L);
  }

  @Test
  void aReaderThatCouldHaveStoppedEarlyGetsEachRowOnce() throws SQLException {
    String ids = "SELECT id, kind FROM notes WHERE %s = 'kind 7' AND body > 'c' LIMIT 100";

    assertThat(rows(ids.formatted("kind")))
        .hasSizeBetween(50, 99)
        .containsExactlyInAnyOrderElementsOf(rows(ids.formatted("lower(kind)")));
  }

  @Test
  void withoutAnIndexAllRowsAreRead() throws SQLException {
    assertThat(rowsRead("posts", "SELECT id FROM posts ORDER BY doc LIMIT 5")).isEqualTo(ROWS);
  }

  @Test
  void labelsOfSeriesTakeNoFurtherRoom() throws SQLException {
    for (String table : List.of("by_texts", "by_documents")) {
      String type = table.equals("by_texts") ? "text" : "jsonb";
      execute(
          "CREATE TABLE %s (time timestamptz NOT NULL, labels %s)".formatted(table, type),
          "SELECT create_hypertable('%s', 'time')".formatted(table),
          "CREATE INDEX ON %s (labels, time DESC)".formatted(table),
          "INSERT INTO %s SELECT to_timestamp(i), to_jsonb('host ' || i %% 50)::%s"
                  .formatted(table, type)
              + " FROM generate_series(1, 20000) i");
    }
    execute("CHECKPOINT");

    assertThat(number("SELECT hypertable_size('by_documents')"))
        .isLessThan(number("SELECT hypertable_size('by_texts')") * 5 / 4);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 500})
  void theNewestRowOfEachSetOfLabelsTakesNoScanOfItsOwn(int sets) throws SQLException {
    String table = "points_" + sets;
    execute(
        "CREATE TABLE %s (t int NOT NULL, labels jsonb)".formatted(table),
        "SELECT create_hypertable('%s', by_range('t', 100000))".formatted(table),
        "CREATE INDEX ON %s (labels, t DESC)".formatted(table),
        "INSERT INTO %s SELECT i, to_jsonb('h' || i %% 500) FROM generate_series(1, 50000) i"
            .formatted(table),
        "CHECKPOINT");
    String newest =
        ("SELECT max(t) FROM (SELECT to_jsonb('h' || i) AS labels FROM generate_series(1, %d) i) s,"
                + " LATERAL (SELECT t FROM %s WHERE labels = s.labels ORDER BY t DESC LIMIT 1) l")
            .formatted(sets, table);

    assertThat(number(newest)).isEqualTo(49_500 + Math.min(sets, 499));
    assertThat(rowsRead(table, newest)).isBetween(1L, 20L * sets + 10_000);
  }

  @Test
  void theNewestRowOfEachLabelIsFoundBesideAnIndexInTheirOrder() throws SQLException {
    String newest = "SELECT DISTINCT ON (labels) time FROM metrics ORDER BY labels, time DESC";
    execute(
        "CREATE TABLE metrics (time int NOT NULL, labels jsonb)",
        "SELECT create_hypertable('metrics', by_range('time', 100000))",
        "CREATE INDEX ON metrics (labels, time DESC)",
        "CREATE INDEX ON metrics (labels)",
        "INSERT INTO metrics SELECT i, to_jsonb(i %% 50) FROM generate_series(1, %d) i"
            .formatted(ROWS),
        "CHECKPOINT");

    assertThat(rows(newest)).hasSize(50).first().isEqualTo(List.of(String.valueOf(ROWS)));
    assertThat(rowsRead("metrics", newest)).isBetween(50L, ROWS / 100L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT max(t) FROM series JOIN devices ON id = device WHERE name = 'd1' AND v > 70",
        "SELECT * FROM series WHERE device IN (SELECT id FROM devices WHERE name < 'd2')"
            + " ORDER BY device, t DESC LIMIT 5",
        "SELECT DISTINCT ON (device) * FROM series"
            + " WHERE device = ANY (ARRAY(SELECT id FROM devices)) ORDER BY device, t DESC",
        "SELECT device, last(v, t) FROM series"
            + " WHERE device = (SELECT id FROM devices WHERE name = 'd1') GROUP BY 1",
        "SELECT * FROM series s WHERE t = (SELECT max(t) FROM series WHERE device = s.device)",
        "SELECT * FROM series s WHERE t IN (SELECT min(t) FROM series WHERE device = s.device)",
        "SELECT * FROM series s"
            + " WHERE NOT EXISTS (SELECT FROM series WHERE device = s.device AND t > s.t)"
      })
  void chosenSeriesAndTheirEndsAreNotReadWhole(String query) throws SQLException {
    assertThat(rowsRead("series", query)).isBetween(1L, ROWS / 3L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM named ORDER BY name, t DESC LIMIT 5",
        "SELECT * FROM steps ORDER BY t DESC LIMIT 5",
        "SELECT * FROM steps WHERE t > 139000",
        "SELECT v FROM (SELECT *, sum(v) OVER () FROM series) s WHERE t = 70000",
        "SELECT * FROM steps WHERE name ~ '1' AND t BETWEEN 500 AND 600",
        "SELECT DISTINCT ON (name) * FROM steps ORDER BY name, t DESC",
        "SELECT device, last(step, t) FROM steps GROUP BY 1",
        "SELECT (array_agg(v ORDER BY t DESC))[1:3] FROM series GROUP BY device",
        "SELECT DISTINCT name, first_value(v) OVER (PARTITION BY name ORDER BY t DESC) FROM named",
        "SELECT * FROM (SELECT t, max(t) OVER (PARTITION BY device) FROM series) s WHERE t = max",
        "SELECT * FROM (SELECT v, dense_rank() OVER (PARTITION BY name ORDER BY t DESC) AS n"
            + " FROM named) s WHERE n IN (1, 2)",
        "SELECT * FROM (SELECT row_number() OVER (PARTITION BY device ORDER BY t DESC) AS n,"
            + " lag(v, 2) OVER (PARTITION BY device ORDER BY t) FROM series) s WHERE 3 >= n",
        "WITH s AS (SELECT device, v, rank() OVER (PARTITION BY device ORDER BY t DESC) FROM"
            + " series) SELECT * FROM s a JOIN s b USING (device) WHERE a.rank = 1 AND b.rank = 2"
      })
  void joinsAndWindowsDoNotHideTheEndsOfSeries(String query) throws SQLException {
    assertThat(rowsRead("series", query)).isBetween(1L, ROWS / 3L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 17 IN (SELECT id FROM notes)",
        "SELECT id NOT IN (SELECT id FROM notes WHERE body > '8') FROM marks",
        "SELECT id FROM devices WHERE id = 1 OR name IN (SELECT kind FROM notes) OR id + 3 IN"
            + " (SELECT id FROM notes)",
        "SELECT * FROM devices JOIN (SELECT id, count(*) FROM notes GROUP BY id, ROLLUP (kind)) s"
            + " USING (id)"
      })
  void aFewRowsLookTheirValuesUp(String query) throws SQLException {
    assertThat(rowsRead("notes", query)).isBetween(1L, ROWS / 10L);
  }

  @Test
  void aSeriesThatJoinedTablesChooseSeveralTimesCountsAsOften() throws SQLException {
    execute("CREATE TABLE mounts (device int, id int PRIMARY KEY)");
    execute("INSERT INTO mounts SELECT 1, i FROM generate_series(1, 30) i");
    String query =
        "SELECT count(*) FROM mounts JOIN devices USING (id) JOIN series USING (device)"
            + " WHERE name < 'd5'";

    assertThat(number(query)).isEqualTo(4 * 70_000);
  }

  @Test
  void aDevicesNameNarrowsTheWindowOfItsSeries() throws SQLException {
    assertThat(rowsRead("series", "SELECT sum(step) FROM steps WHERE name = 'd7'")).isZero();
  }

  @Test
  void aLimitThatIsNullGivesAllRowsOfTheSeries() throws SQLException {
    execute("PREPARE page (int) AS SELECT t FROM steps ORDER BY device, t DESC LIMIT $1");

    assertThat(rows("EXECUTE page (1)")).containsExactly(List.of("139998"));
    assertThat(rows("EXECUTE page (NULL)")).hasSize(140_000);
    assertFails("2201W", "LIMIT must not be negative", "EXECUTE page (-1)");
  }

  @Test
  void aWrongPatternOfSeriesThatNoRowAsksForIsNoError() throws SQLException {
    execute(
        "PREPARE newest (bool, text) AS SELECT CASE WHEN $1 THEN (SELECT max(t) FROM series WHERE"
            + " device IN (SELECT id FROM devices WHERE name ~ $2)) ELSE 0 END FROM devices"
            + " WHERE id = 1");

    assertThat(number("EXECUTE newest (false, '(')")).isZero();
    assertFails("2201B", "invalid regular expression", "EXECUTE newest (true, '(')");
  }

  @ParameterizedTest
  @CsvSource({"fleet, device, 1000", "pods, hashint4(device * 10 + t / 100), 4000"})
  void aSeriesCountsOnceHoweverManyChunksHaveIt(String table, String name, int count)
      throws SQLException {
    execute(
        "CREATE TABLE %s (t int NOT NULL, device int)".formatted(table),
        "SELECT create_hypertable('%s', by_range('t', 100))".formatted(table),
        "CREATE INDEX ON %s (device, t)".formatted(table),
        "INSERT INTO %s SELECT t, %s FROM generate_series(0, 399) t, generate_series(1, 1000) device"
            .formatted(table, name),
        "CHECKPOINT");

    String plan =
        rows("EXPLAIN SELECT count(*) FROM %s GROUP BY device".formatted(table)).toString();
    assertThat(Integer.parseInt(plan.replaceFirst("(?s).*? rows=(\\d+).*", "$1")))
        .isBetween(count * 2 / 3, count * 3 / 2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
            100 | SELECT sum(id) FROM jobs WHERE state = 1 AND rank BETWEEN 500 AND 550
            100 | SELECT sum(id) FROM jobs WHERE queue IN (3, 4, 9) AND cost < 900
           2000 | SELECT max(rank) FROM jobs WHERE state IS NULL
           2000 | SELECT max(rank) FROM runs WHERE state = 7
          30000 | SELECT * FROM jobs WHERE state = 1 AND cost % 50 = 0 ORDER BY id DESC LIMIT 10
          """)
  void theNarrowestIndexServes(long rejectedMax, String query) throws SQLException {
    String plan = rows("EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) " + query).toString();
    long rejected =
        Pattern.compile("(?s)loops=(\\d+)\\)(?:(?!loops=).)*Rows Removed by Filter: (\\d+)")
            .matcher(plan)
            .results()
            .mapToLong(each -> Long.parseLong(each.group(1)) * Long.parseLong(each.group(2)))
            .sum();

    assertThat(rejected).as(plan).isLessThanOrEqualTo(rejectedMax);
  }

  @Test
  void aPlanShowsTheLookUpOfItsSeries() throws SQLException {
    String query = "SELECT v FROM series JOIN devices ON id = device WHERE name = 'd1'";

    assertThat(rows("EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) " + query).toString())
        .contains(
            "InitPlan 1", "on devices (actual rows=1 loops=1)", "device = ANY ((InitPlan 1))");
  }

  @Test
  void aLookUpOfSeriesIsNeitherSideOfTheJoinAboveIt() throws SQLException {
    String query =
        "SELECT kind FROM series JOIN notes ON id = v"
            + " WHERE device = (SELECT id FROM devices WHERE name = 'd1')";

    assertThat(rows("EXPLAIN (FORMAT YAML) " + query).toString())
        .containsSubsequence("\"InitPlan\"", "\"Outer\"", "\"Inner\"");
  }

  @Test
  void aPlanShowsValuesAndNotTheirKeys() throws SQLException {
    assertThat(rows("EXPLAIN SELECT * FROM posts WHERE path BETWEEN '{7}' AND '{8}'").toString())
        .contains("Index Cond: ((path >= '{7}'::integer[]) AND (path <= '{8}'::integer[]))");
  }
}
