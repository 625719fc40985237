package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.orrery.bench.process.OrreryServer;

/** Long strings stay in their files until something reads their bytes. */
class UnreadStringsIT {

  private static final int ROWS = 600;

  /** 19,200 bytes that follow from {@code id}, and that no codec makes smaller. */
  private static final String DATA =
      "(SELECT string_agg(sha512((id || '-' || i)::bytea), '' ORDER BY i)"
          + " FROM generate_series(1, 300) i)";

  private static final String SHUFFLED = "(SELECT * FROM files ORDER BY md5(id::text) OFFSET 0) s";

  private final OrreryServer server = OrreryServer.start("512m");
  private Connection connection;

  @BeforeEach
  void makeTable() throws SQLException {
    connection = DriverManager.getConnection(server.url());
    execute(
        connection,
        "CREATE TABLE files (time int NOT NULL, id int, data bytea)",
        "SELECT create_hypertable('files', 'time', chunk_time_interval => 1000)",
        "ALTER TABLE files SET (timescaledb.compress)",
        "INSERT INTO files SELECT id, id, %s FROM generate_series(1, %d, 2) id"
            .formatted(DATA, ROWS),
        "CHECKPOINT",
        "INSERT INTO files SELECT id, id, %s FROM generate_series(2, %d, 2) id"
            .formatted(DATA, ROWS),
        "CHECKPOINT");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
    server.close();
  }

  private static void execute(Connection session, String... statements) throws SQLException {
    try (Statement statement = session.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private String ask(String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      assertThat(result.next()).isTrue();
      return result.getString(1);
    }
  }

  /** The table's files, which are the only large ones. */
  private List<Path> segments() throws IOException {
    try (Stream<Path> files = Files.walk(server.data().resolve("segments"))) {
      return files.filter(file -> file.toFile().length() > 1 << 20).toList();
    }
  }

  @Test
  void damageIsMetOnlyByReadersOfTheBytes() throws SQLException, IOException {
    String lengths = "SELECT sum(octet_length(data)) FROM files WHERE data IS NOT NULL";
    // The first reader checks whole blocks.
    assertThat(ask(lengths)).isEqualTo(Integer.toString(19_200 * ROWS));
    for (Path segment : segments()) {
      flipMiddleByte(segment);
    }

    assertThat(ask(lengths)).isEqualTo(Integer.toString(19_200 * ROWS));
    assertThat(ask("SELECT count(*) FROM files WHERE id * 2 = 2 AND data = " + DATA))
        .isEqualTo("1");
    assertThatThrownBy(() -> ask("SELECT max(md5(data)) FROM files"))
        .isInstanceOfSatisfying(
            SQLException.class, error -> assertThat(error.getSQLState()).isEqualTo("XX001"));
    assertThat(ask("SELECT count(*) FROM pg_stat_quarantined_segments")).isNotEqualTo("0");
  }

  private static void flipMiddleByte(Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      ByteBuffer one = ByteBuffer.allocate(1);
      channel.read(one, channel.size() / 2);
      channel.write(one.put(0, (byte) ~one.get(0)).rewind(), channel.size() / 2);
    }
  }

  @Test
  void aSortedCursorKeepsReplacedFilesUntilItIsClosed() throws SQLException, IOException {
    execute(
        connection,
        "BEGIN",
        "DECLARE c CURSOR FOR SELECT id, data = " + DATA + " FROM " + SHUFFLED,
        "FETCH 1 FROM c");
    List<Path> read = segments();
    try (Connection other = DriverManager.getConnection(server.url())) {
      execute(other, "SELECT compress_chunk(c) FROM show_chunks('files') c", "CHECKPOINT");
    }

    int same = 0;
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("FETCH ALL FROM c")) {
      while (rows.next()) {
        same += rows.getBoolean(2) ? 1 : 0;
      }
    }
    execute(connection, "COMMIT");

    assertThat(same).isEqualTo(ROWS - 1);
    assertThat(read).isNotEmpty();
    await().atMost(Duration.ofSeconds(30)).until(() -> read.stream().noneMatch(Files::exists));
  }

  @Test
  void aFailedStatementAndALostSessionKeepNoFile() throws SQLException, IOException {
    List<Path> read = segments();
    assertThatThrownBy(() -> ask("SELECT max(length(data) / (id - 7)) FROM " + SHUFFLED))
        .hasMessageContaining("division by zero");
    try (Connection lost = DriverManager.getConnection(server.url())) {
      execute(lost, "BEGIN", "DECLARE c CURSOR FOR SELECT * FROM " + SHUFFLED, "FETCH 1 FROM c");
      lost.abort(Runnable::run);
    }

    execute(connection, "DROP TABLE files", "CHECKPOINT");

    assertThat(read).isNotEmpty();
    await().atMost(Duration.ofSeconds(30)).until(() -> read.stream().noneMatch(Files::exists));
  }

  @Test
  void aSortPassesLongStringsOnWithoutATemporaryFile() throws SQLException {
    execute(connection, "SET work_mem = '1MB'", "SET temp_file_limit = 0");

    assertThat(ask("SELECT count(*) FROM " + SHUFFLED + " WHERE data = " + DATA))
        .isEqualTo(Integer.toString(ROWS));
  }

  @Test
  void analyzeSortsNoLongStrings() throws SQLException {
    execute(connection, "SET work_mem = '1MB'", "SET temp_file_limit = 0", "ANALYZE files");

    assertThat(
            ask(
                "SELECT avg_width || ' ' || n_distinct FROM pg_stats WHERE tablename = 'files' AND"
                    + " attname = 'data'"))
        .isEqualTo("19204 -1");
  }
}
