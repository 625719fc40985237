package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.orrery.base.tier.Lengthy;
import org.orrery.bench.process.OrreryServer;
import org.postgresql.PGConnection;
import org.postgresql.util.PSQLException;

/** Documents of many megabytes in rows, which are much longer than an entry of the log. */
class LongRowsIT {

  private static final String LENGTHS =
      "SELECT string_agg(id || ':' || length(body), ' ' ORDER BY id) FROM documents";

  private final OrreryServer server = OrreryServer.start("768m");
  private Connection connection;

  @BeforeEach
  void makeTable() throws SQLException {
    connection = DriverManager.getConnection(server.url());
    execute("CREATE TABLE documents (time timestamptz NOT NULL, id int, body text)");
    execute("SELECT create_hypertable('documents', 'time')");
    execute("CREATE UNIQUE INDEX ON documents (id, time)");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
    server.close();
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private String answer(String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      assertThat(result.next()).isTrue();
      return result.getString(1);
    }
  }

  /** Text that no codec makes much smaller. */
  private static String text(int id, int length) {
    var text = new StringBuilder("doc" + id + " ");
    long state = id;
    while (text.length() < length) {
      state = state * 6364136223846793005L + 1442695040888963407L;
      text.append(Long.toHexString(state));
    }
    return text.substring(0, length);
  }

  private void insert(int id, String body) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "INSERT INTO documents VALUES ('2026-01-01', ?, ?)"
                + " ON CONFLICT (id, time) DO UPDATE SET body = excluded.body")) {
      statement.setInt(1, id);
      statement.setString(2, body);
      statement.executeUpdate();
    }
  }

  @Test
  void longRowsAreWrittenChangedConvertedAndFound() throws SQLException, IOException {
    insert(1, text(1, 600_000));
    insert(2, text(2, 20_000_000));
    insert(3, "short");
    var lines = new StringBuilder();
    for (int id = 4; id < 10; id++) {
      lines.append("2026-01-01\t").append(id).append('\t').append(text(id, 3_000_000)).append('\n');
    }
    connection
        .unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY documents FROM STDIN", new StringReader(lines.toString()));
    insert(3, text(3, 5_000_000));
    execute("UPDATE documents SET body = left(body, 700000) WHERE id = 2");
    String lengths = answer(LENGTHS);
    assertThat(lengths)
        .isEqualTo(
            "1:600000 2:700000 3:5000000 4:3000000 5:3000000 6:3000000 7:3000000 8:3000000"
                + " 9:3000000");

    execute("ALTER TABLE documents SET (timescaledb.compress)");
    execute("SELECT compress_chunk(c) FROM show_chunks('documents') c");

    assertThat(answer(LENGTHS)).isEqualTo(lengths);
    assertThat(answer("SELECT body FROM documents WHERE id = 3")).isEqualTo(text(3, 5_000_000));
    assertThat(answer("SELECT body FROM documents WHERE id = 7")).isEqualTo(text(7, 3_000_000));
  }

  @Test
  @Lengthy
  void aRowBeyondTheLimitIsRefusedAndChangesNothing() throws SQLException {
    insert(1, "kept");

    assertThatThrownBy(
            () ->
                execute(
                    "INSERT INTO documents SELECT '2026-01-01', 2, string_agg(md5(g::text), '')"
                        + " FROM generate_series(1, 5000000) g"))
        .isInstanceOfSatisfying(
            PSQLException.class, e -> assertThat(e.getSQLState()).isIn("54000", "53200"));

    assertThat(answer("SELECT string_agg(body, ',') FROM documents")).isEqualTo("kept");
  }

  @Test
  @Lengthy
  void theSmallestHeapSealsAndSortsLongRowsOfTwiceItsSize() throws SQLException {
    try (var small = OrreryServer.start("256m")) {
      connection.close();
      connection = DriverManager.getConnection(small.url());
      execute("CREATE TABLE files (id int PRIMARY KEY, data bytea)");
      execute(
          """
          DO $$
          DECLARE noise bytea = (SELECT string_agg(sha512(i::text::bytea), '') FROM generate_series(1, 8000) i);
          BEGIN
            FOR id IN 1..1000 LOOP
              INSERT INTO files VALUES (id, int4send(1000 - id) || noise);
              COMMIT;
            END LOOP;
          END $$\
          """);
      execute("CHECKPOINT");

      assertThat(
              answer(
                  "SELECT (array_agg(id))[1] FROM (SELECT id FROM files ORDER BY data OFFSET 0) s"))
          .isEqualTo("1000");
    }
  }
}
