package org.orrery.it;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.OrreryServer;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.util.PSQLException;

/**
 * Transactions that hold more rows than the server has memory for. How many: {@code
 * -Dorrery.it.big.rows}.
 */
@Timeout(1800)
@Lengthy
class BigTransactionIT {

  /** A quarter of the heap is for rows that wait to be sealed. */
  private static final String HEAP = "256m";

  private static final int ROWS = Integer.getInteger("orrery.it.big.rows", 1_000_000);
  private static final int LINES_A_MESSAGE = 1000;
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final int SHARDS = 4;
  private static final long LOG_BYTES_MAX = 256L << 20;
  private static final Duration WAIT_MAX = Duration.ofMinutes(2);

  private final OrreryServer server = OrreryServer.start(HEAP);

  /** The server has rows of its own, such as its jobs, and seals them when memory is short. */
  private long ownSegmentBytes;

  @BeforeEach
  void makeTables() throws SQLException {
    execute(
        "CREATE TABLE plain (id int PRIMARY KEY, time timestamptz NOT NULL, a int, b float8, c"
            + " float8, d float8, note text)");
    execute(
        "CREATE TABLE series (id int, time timestamptz NOT NULL, a int, b float8, c float8, d"
            + " float8, note text)");
    execute("SELECT create_hypertable('series', 'time', chunk_time_interval => interval '1 day')");
    execute("CHECKPOINT");
    ownSegmentBytes = segmentBytes();
  }

  @AfterEach
  void close() {
    server.close();
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(server.url());
  }

  private void execute(String sql) throws SQLException {
    try (Connection connection = connect()) {
      execute(connection, sql);
    }
  }

  private static int execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql) ? 0 : statement.getUpdateCount();
    }
  }

  private static long one(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getLong(1);
    }
  }

  private long one(String sql) throws SQLException {
    try (Connection connection = connect()) {
      return one(connection, sql);
    }
  }

  /** Copies rows with the ids from {@code from} on, a second apart. */
  private static void copy(Connection connection, String table, int from, int count)
      throws SQLException {
    CopyIn copy =
        connection
            .unwrap(PGConnection.class)
            .getCopyAPI()
            .copyIn("COPY " + table + " FROM STDIN WITH (FORMAT csv)");
    for (int n = from; n < from + count; n += LINES_A_MESSAGE) {
      var lines = new StringBuilder();
      for (int id = n; id < Math.min(from + count, n + LINES_A_MESSAGE); id++) {
        lines.append(id).append(',').append(START.plusSeconds(id)).append(',');
        lines.append(id % 100).append(',').append(id / 8.0).append(',').append(id % 977);
        lines.append(".5,").append(id * 7919L % 10_007).append(".25,note ").append(id % 1000);
        lines.append('\n');
      }
      byte[] bytes = lines.toString().getBytes(US_ASCII);
      copy.writeToCopy(bytes, 0, bytes.length);
    }
    assertThat(copy.endCopy()).isEqualTo(count);
  }

  private long segmentBytes() {
    long bytes = 0;
    for (int shard = 1; shard <= SHARDS; shard++) {
      bytes += bytesOf(server.data().resolve("segments").resolve("shard-" + shard), ".oseg");
    }
    return bytes;
  }

  private void awaitSegments(boolean areThere) {
    await("segments " + areThere)
        .atMost(WAIT_MAX)
        .until(() -> segmentBytes() > ownSegmentBytes == areThere);
  }

  private static long bytesOf(Path directory, String suffix) {
    File[] files = directory.toFile().listFiles((_, name) -> name.endsWith(suffix));
    return files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum();
  }

  private static String sums(String table) {
    return "SELECT count(*) * 1000000007 + sum(id)::int8 * 31 + sum(a) FROM " + table;
  }

  @Test
  void statementsJoinAndLockMoreRowsThanAQueryMayHold() throws SQLException {
    try (Connection connection = connect()) {
      execute(connection, "CREATE TABLE wide (id int PRIMARY KEY, note text)");
      String rows =
          "(SELECT g % 70000 AS id, g, repeat('x', 1000) || g AS note FROM generate_series(1,"
              + " 90000) g) s";
      String latest =
          "SELECT DISTINCT ON (id) id, note FROM %s ORDER BY id, g DESC".formatted(rows);
      assertThat(
              one(
                  connection,
                  "SELECT count(*) FROM (SELECT *, row_number() OVER () AS n FROM (%s) l) r WHERE n = id + 1 AND substr(note, 1001)::int > 20000"
                      .formatted(latest)))
          .isEqualTo(70_000);
      execute(connection, "INSERT INTO wide SELECT g, '' FROM generate_series(0, 69999) g");
      assertThat(
              execute(
                  connection,
                  "UPDATE wide SET note = s.note FROM %s WHERE s.id = wide.id".formatted(rows)))
          .isEqualTo(70_000);
      assertThat(one(connection, "SELECT count(note) FROM (SELECT * FROM wide FOR UPDATE) w"))
          .isEqualTo(70_000);
      assertThat(
              execute(
                  connection,
                  "INSERT INTO wide %s ON CONFLICT (id) DO UPDATE SET note = excluded.note"
                      .formatted(latest)))
          .isEqualTo(70_000);
    }
  }

  @Test
  void upsertsKnowTheirOwnRowsAfterTheyHaveForgottenTheKeys() throws SQLException {
    String insert =
        "INSERT INTO named SELECT g %% %d || repeat('x', 100), g FROM generate_series(%d, %d) g ON"
            + " CONFLICT (name) DO ";
    String update = "UPDATE SET n = -excluded.n";
    try (Connection connection = connect()) {
      execute(connection, "CREATE TABLE named (name text PRIMARY KEY, n int)");
      connection.setAutoCommit(false);
      assertThat(execute(connection, insert.formatted(70_000, 1, 71_000) + "NOTHING"))
          .isEqualTo(70_000);
      // The rows of an earlier statement are the transaction's own too.
      assertThat(execute(connection, insert.formatted(80_000, 1, 71_000) + update))
          .isEqualTo(71_000);
      assertThat(one(connection, "SELECT count(*) FROM named WHERE n < 0")).isEqualTo(69_999);
      assertThatThrownBy(() -> execute(connection, insert.formatted(70_000, 1, 70_001) + update))
          .isInstanceOfSatisfying(
              PSQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("21000"));
    }
  }

  @Test
  void aLargeUpsertUpdatesARowThatItsTriggerHasWritten() throws SQLException {
    execute(
        """
        CREATE TABLE seeded (name text PRIMARY KEY, n int);
        CREATE FUNCTION seed() RETURNS trigger LANGUAGE plpgsql
          AS $$ BEGIN INSERT INTO seeded VALUES ('z', 0); RETURN NULL; END $$;
        CREATE TRIGGER seed BEFORE UPDATE ON seeded EXECUTE FUNCTION seed();
        INSERT INTO seeded SELECT g || repeat('x', 500), 1 FROM generate_series(1, 10000) g
          UNION ALL SELECT 'z', 1 ON CONFLICT (name) DO UPDATE SET n = 2
        """);
    assertThat(one("SELECT n FROM seeded WHERE name = 'z'")).isEqualTo(2);
  }

  @Test
  void anUpsertKeepsNoLocksOfTheRowsThatItHasReplaced() throws SQLException {
    int rows = ROWS / 4;
    String insert = "INSERT INTO counted SELECT g, 1 FROM generate_series(1, %d) g".formatted(rows);
    execute("CREATE TABLE counted (id int PRIMARY KEY, n int); " + insert);
    execute(insert + " ON CONFLICT (id) DO UPDATE SET n = counted.n + 1");
    assertThat(one("SELECT sum(n) FROM counted")).isEqualTo(2L * rows);
  }

  /** The keys are too many for one statement. */
  @Test
  void foreignKeysAreCheckedAndCascadeInPieces() throws SQLException {
    String keys = "SELECT repeat('x', 300) || g AS name FROM generate_series(1, 50000) g";
    String add =
        "ALTER TABLE child ADD FOREIGN KEY (name) REFERENCES parent ON DELETE CASCADE ON UPDATE"
            + " CASCADE";
    execute("CREATE TABLE child AS %s; CREATE TABLE parent AS TABLE child".formatted(keys));
    execute("ALTER TABLE parent ADD PRIMARY KEY (name); INSERT INTO child VALUES ('orphan')");
    assertThatThrownBy(() -> execute(add)).hasMessageContaining("Key (name)=(orphan)");
    execute("INSERT INTO parent VALUES ('orphan'); " + add);
    // The former and the new keys are more than a query may hold.
    execute("UPDATE parent SET name = repeat('y', 400) || name WHERE name <> 'orphan'");
    assertThat(one("SELECT count(*) FROM child WHERE name LIKE 'y%'")).isEqualTo(50_000);
    execute("DELETE FROM parent WHERE name <> 'orphan'");
    assertThat(one("SELECT count(*) FROM child")).isEqualTo(1);

    // A row follows one key only, though that takes the former value of a key in a later piece.
    execute("TRUNCATE parent, child; ALTER TABLE child ADD n int");
    execute("INSERT INTO parent SELECT repeat('x', 600) || n FROM generate_series(1, 11000) n");
    execute("INSERT INTO child SELECT name, substr(name, 601)::int FROM parent");
    execute("UPDATE parent SET name = repeat('x', 600) || substr(name, 601)::int + 1");
    assertThat(one("SELECT count(*) FROM child WHERE substr(name, 601)::int = n + 1"))
        .isEqualTo(11_000);
  }

  @Test
  void moreKeysThanAQueryMayHoldWaitForTheCommitOrTheNextCascade() throws SQLException {
    execute(
        """
        CREATE TABLE root (id int PRIMARY KEY);
        CREATE TABLE parent (name text PRIMARY KEY, id int REFERENCES root ON DELETE CASCADE);
        CREATE TABLE child (name text REFERENCES parent ON DELETE CASCADE INITIALLY DEFERRED);
        INSERT INTO root VALUES (1)
        """);
    try (Connection connection = connect()) {
      connection.setAutoCommit(false);
      execute(
          connection,
          "INSERT INTO child SELECT repeat('x', 1000) || g FROM generate_series(1, 55000) g");
      execute(connection, "INSERT INTO parent SELECT name, 1 FROM child WHERE name !~ 'x54999'");
      execute(connection, "SAVEPOINT s");
      assertThatThrownBy(() -> execute(connection, "SET CONSTRAINTS ALL IMMEDIATE"))
          .hasMessageContaining("x54999) is not present");
      execute(connection, "ROLLBACK TO s; DELETE FROM child WHERE name ~ 'x54999'");
      connection.commit();
    }
    execute("DELETE FROM root");
    assertThat(one("SELECT count(*) FROM child")).isZero();
  }

  @Test
  void longDeferrableKeysAreComparedInPieces() throws SQLException {
    execute("CREATE EXTENSION citext; CREATE TABLE named (name citext UNIQUE DEFERRABLE)");
    String insert =
        "INSERT INTO named SELECT 'A' || g || repeat('x', 1000) FROM generate_series(1, 14000) g";
    assertThatThrownBy(() -> execute(insert + " UNION ALL SELECT 'a13999' || repeat('X', 1000)"))
        .hasMessageContaining("duplicate key");
    execute(insert);
  }

  @Test
  void triggersSeeMoreRowsThanTheHeapHolds() throws SQLException {
    try (Connection connection = connect()) {
      execute(
          connection,
          """
          CREATE SEQUENCE seen;
          CREATE FUNCTION of_row() RETURNS trigger LANGUAGE plpgsql AS $$
            BEGIN IF substr(NEW.note, 1001)::int = NEW.id THEN PERFORM nextval('seen'); END IF; RETURN NULL; END $$;
          CREATE FUNCTION of_all() RETURNS trigger LANGUAGE plpgsql AS $$
            BEGIN PERFORM setval('seen', currval('seen') + count(note)) FROM added; RETURN NULL; END $$;
          CREATE TRIGGER of_row AFTER INSERT ON plain FOR EACH ROW EXECUTE FUNCTION of_row();
          CREATE TRIGGER of_all AFTER INSERT ON plain REFERENCING NEW TABLE added EXECUTE FUNCTION of_all();
          INSERT INTO plain (id, time, note) SELECT g, now(), repeat('x', 1000) || g FROM generate_series(1, 80000) g
          """);
      assertThat(one(connection, "SELECT currval('seen')")).isEqualTo(160_000);
    }
  }

  @Test
  void aMergeSortsAndIndexesMoreTextThanTheHeapHolds() throws SQLException {
    execute("CREATE INDEX ON series USING hash (note)");
    execute(
        "INSERT INTO series (id, time, a, note) SELECT g, '2026-01-01', g % 50,"
            + " repeat(md5(g::text), 100) FROM generate_series(1, 50000) g");
    execute("ALTER TABLE series SET (timescaledb.compress, timescaledb.compress_segmentby = 'a')");
    execute("SELECT compress_chunk(c) FROM show_chunks('series') c");
    assertThat(one("SELECT id FROM series WHERE note = repeat(md5('777'), 100)")).isEqualTo(777);
  }

  @Test
  void cursorThatCanNoLongerGoBackLeavesNoFile() throws SQLException {
    try (Connection connection = connect()) {
      connection.setAutoCommit(false);
      execute(connection, "SET work_mem = '1MB'");
      execute(
          connection,
          "DECLARE c CURSOR FOR SELECT repeat('x', 1000) || g FROM generate_series(1, 20000) g");
      execute(connection, "MOVE 9000 IN c");
      assertThat(bytesOf(server.data().resolve("tmp"), ".spill")).isPositive();
      execute(connection, "MOVE ALL IN c");
      connection.commit();
      assertThat(bytesOf(server.data().resolve("tmp"), ".spill")).isZero();
    }
  }

  @Test
  void aMergeWritesMoreRandomBytesThanTheHeapHolds() throws SQLException {
    execute("CREATE EXTENSION pgcrypto; ALTER TABLE series ADD bytes bytea");
    execute(
        "INSERT INTO series (time, bytes) SELECT '2026-01-01', gen_random_bytes(1024) ||"
            + " gen_random_bytes(1024) FROM generate_series(1, 66000)");
    execute("ALTER TABLE series SET (timescaledb.compress)");
    execute("SELECT compress_chunk(c) FROM show_chunks('series') c");
    assertThat(one("SELECT sum(length(bytes)) FROM series")).isEqualTo(66_000 * 2048);
  }

  @Test
  void rowsWithManyTermsAreIndexedInRunsThatFit() throws SQLException {
    execute("CREATE TABLE lists (a int[]); CREATE INDEX ON lists USING gin (a)");
    execute(
        "INSERT INTO lists SELECT b || -g FROM (SELECT array_agg(i) b FROM generate_series(1, 3000)"
            + " i) x, generate_series(1, 1100) g");
    String found = "SELECT count(*) FROM lists WHERE a && ARRAY[-1, -500, -1100]";
    assertThat(one(found)).isEqualTo(3);
    execute("CHECKPOINT");
    assertThat(one(found)).isEqualTo(3);
  }

  @Test
  void aDeferredTriggerGetsMoreRowsThanTheHeapHolds() throws SQLException {
    execute(
        """
        CREATE SEQUENCE calls;
        CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          ASSERT NEW.id = nextval('calls') AND NEW.note = repeat(md5(NEW.id::text), 100);
          RETURN NULL;
        END $$;
        CREATE CONSTRAINT TRIGGER t AFTER INSERT ON plain INITIALLY DEFERRED
          FOR EACH ROW EXECUTE FUNCTION f()
        """);
    execute(
        "INSERT INTO plain (id, time, note) SELECT g, now(), repeat(md5(g::text), 100) FROM"
            + " generate_series(1, 90000) g");
    assertThat(one("SELECT last_value FROM calls")).isEqualTo(90_000);
  }

  @Test
  void cursorsAndFunctionsKeepMoreRowsThanTheHeapHolds() throws SQLException {
    String wide = "SELECT g, repeat('x', 1000) || g FROM generate_series(1, 250000) g";
    try (Connection connection = connect()) {
      execute(connection, "DECLARE held NO SCROLL CURSOR WITH HOLD FOR " + wide);
      execute(connection, "MOVE 249999 IN held");
      assertThat(one(connection, "FETCH held")).isEqualTo(250_000);
      execute(connection, "CLOSE held");
      execute(
          connection,
          "CREATE FUNCTION wide() RETURNS TABLE (n int, t text) LANGUAGE plpgsql AS $$ BEGIN RETURN QUERY %s; END $$"
              .formatted(wide));
      assertThat(one(connection, "SELECT count(t) FROM wide()")).isEqualTo(250_000);
    }
  }

  @Test
  void rowsOfAnOpenTransactionGoToFilesAndItsCommitPublishesThem(TestReporter reporter)
      throws SQLException {
    for (String table : new String[] {"plain", "series"}) {
      try (Connection connection = connect()) {
        connection.setAutoCommit(false);
        copy(connection, table, 0, ROWS);

        awaitSegments(true);
        assertThat(bytesOf(server.data().resolve("log"), ".log"))
            .isLessThanOrEqualTo(LOG_BYTES_MAX);
        assertThat(one(connection, "SELECT count(*) FROM " + table)).isEqualTo(ROWS);
        assertThat(one("SELECT count(*) FROM " + table)).isZero();

        long begin = System.nanoTime();
        connection.commit();
        long millis = (System.nanoTime() - begin) / 1_000_000;
        reporter.publishEntry("commit of " + ROWS + " rows of " + table + ", ms", "" + millis);
      }
      assertThat(one("SELECT count(*) FROM " + table)).isEqualTo(ROWS);
      assertThat(one("SELECT sum(id)::int8 FROM " + table)).isEqualTo(ROWS * (ROWS - 1L) / 2);
    }
    server.kill();
    server.start();
    assertThat(one(sums("plain"))).isEqualTo(one(sums("series")));
    assertThat(server.isAlive()).isTrue();
  }

  @Test
  void othersFindNoneOfItsRowsForTheirForeignKeys() throws SQLException {
    execute("CREATE TABLE child (parent int REFERENCES plain)");
    try (Connection connection = connect()) {
      connection.setAutoCommit(false);
      copy(connection, "plain", 0, ROWS);
      awaitSegments(true);

      assertThatThrownBy(() -> execute("INSERT INTO child VALUES (17)"))
          .isInstanceOfSatisfying(
              PSQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("23503"));

      connection.commit();
    }
    execute("INSERT INTO child VALUES (17)");
  }

  @Test
  void savepointsKeysAndChangesReachRowsInFiles() throws SQLException {
    try (Connection connection = connect()) {
      connection.setAutoCommit(false);
      copy(connection, "plain", 0, ROWS);
      execute(connection, "SAVEPOINT a");
      copy(connection, "plain", ROWS, ROWS / 2);
      execute(connection, "ROLLBACK TO a");
      assertThat(one(connection, "SELECT count(*) FROM plain")).isEqualTo(ROWS);

      assertThatThrownBy(
              () -> execute(connection, "INSERT INTO plain VALUES (17, '2026-01-01', 0)"))
          .isInstanceOfSatisfying(
              PSQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("23505"));
      execute(connection, "ROLLBACK TO a");
      assertThat(
              execute(
                  connection,
                  "INSERT INTO plain VALUES (17, '2026-01-01', 5), (-1, '2026-01-01', 5) ON"
                      + " CONFLICT (id) DO UPDATE SET a = -5"))
          .isEqualTo(2);
      assertThat(execute(connection, "DELETE FROM plain WHERE id % 10 = 3")).isEqualTo(ROWS / 10);
      assertThat(execute(connection, "UPDATE plain SET b = -1 WHERE id % 10 = 4"))
          .isEqualTo(ROWS / 10);
      execute(connection, "SAVEPOINT b");
      execute(connection, "DELETE FROM plain");
      assertThat(one(connection, "SELECT count(*) FROM plain")).isZero();
      execute(connection, "ROLLBACK TO b");
      connection.commit();
    }
    for (int start = 0; start < 2; start++) {
      assertThat(one("SELECT count(*) FROM plain")).isEqualTo(ROWS - ROWS / 10 + 1);
      assertThat(one("SELECT count(*) FROM plain WHERE b = -1")).isEqualTo(ROWS / 10);
      assertThat(one("SELECT a FROM plain WHERE id = 17")).isEqualTo(-5);
      assertThat(one("SELECT count(*) FROM plain WHERE id % 10 = 3")).isZero();
      assertThat(one("SELECT count(DISTINCT id) FROM plain")).isEqualTo(ROWS - ROWS / 10 + 1);
      server.kill();
      server.start();
    }
  }

  @Test
  void aKilledTransactionLeavesNeitherRowsNorFiles(TestReporter reporter) throws SQLException {
    try (Connection connection = connect()) {
      connection.setAutoCommit(false);
      copy(connection, "plain", 0, ROWS);
      copy(connection, "series", 0, ROWS);

      server.kill();
      server.start();
    }
    reporter.publishEntry("start after kill -9, ms", "" + server.lastStart().toMillis());

    assertThat(one("SELECT count(*) FROM plain")).isZero();
    assertThat(one("SELECT count(*) FROM series")).isZero();
    awaitSegments(false);
  }

  @Test
  void statementsChangeAndCopyMoreRowsThanMemoryHolds() throws SQLException {
    try (Connection connection = connect()) {
      copy(connection, "series", 0, ROWS);
      assertThat(execute(connection, "UPDATE series SET a = a + 1")).isEqualTo(ROWS);
      assertThat(execute(connection, "INSERT INTO series SELECT * FROM series")).isEqualTo(ROWS);
      assertThat(one(connection, "SELECT count(*) FROM series")).isEqualTo(2L * ROWS);
      assertThat(one(connection, "SELECT sum(a) - sum(id % 100) FROM series")).isEqualTo(2L * ROWS);
      connection.setAutoCommit(false);
      assertThat(execute(connection, "DELETE FROM series")).isEqualTo(2 * ROWS);
      connection.rollback();
      assertThat(one(connection, "SELECT count(*) FROM series")).isEqualTo(2L * ROWS);
    }
  }

  /** In the log they take next to nothing, in memory 168 bytes each until they are sealed. */
  @Test
  void rowsThatCompressWellTakeNoMoreMemoryThanOthers() throws SQLException {
    var definitions = new StringBuilder("time timestamptz NOT NULL");
    for (int column = 0; column < 20; column++) {
      definitions.append(", v").append(column).append(" float8");
    }
    execute("CREATE TABLE wide (" + definitions + ")");
    execute("SELECT create_hypertable('wide', 'time')");

    execute(
        "INSERT INTO wide SELECT timestamptz '2026-01-01' + n * interval '10 seconds'"
            + ", 1".repeat(20)
            + " FROM generate_series(1, 2000000) n");

    assertThat(one("SELECT sum(v0 + v19)::int8 FROM wide")).isEqualTo(4_000_000);
  }
}
