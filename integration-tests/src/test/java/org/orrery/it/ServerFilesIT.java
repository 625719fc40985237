package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.orrery.it.harness.RowSet;
import org.orrery.it.harness.Subject;

/** {@code pg_read_file} and its relatives read files of the server's machine. */
class ServerFilesIT {

  private Subject subject;
  private Connection connection;

  @BeforeEach
  void connect() throws SQLException {
    subject = Subject.share();
    connection = subject.connect();
    assumeTrue(subject.isOrrery());
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
    subject.close();
  }

  @Test
  void aFileIsListedMeasuredAndReadInParts(@TempDir Path directory)
      throws SQLException, IOException {
    Path file = Files.writeString(directory.resolve("note"), "größer");

    assertThat(value("SELECT pg_ls_dir('%s')", directory)).isEqualTo("note");
    assertThat(value("SELECT concat(size, isdir) FROM pg_stat_file('%s')", file)).isEqualTo("8f");
    assertThat(value("SELECT pg_read_file('%s')", file)).isEqualTo("größer");
    assertThat(value("SELECT pg_read_file('%s', -4, 3)", file)).isEqualTo("ße");
    assertThat(value("SELECT pg_read_file('%s', 9, 3)", file)).isEmpty();
    assertThat(value("SELECT pg_read_binary_file('%s', 1, 2)::text", file)).isEqualTo("\\x72c3");
    assertThatThrownBy(() -> value("SELECT pg_read_file('%s', 1, 2)", file))
        .hasMessageContaining("invalid byte sequence");
  }

  @Test
  void theRightToCallAFunctionOpensNoFile() throws SQLException {
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE ROLE file_lister; GRANT EXECUTE ON FUNCTION pg_ls_dir(text) TO file_lister;"
              + " SET ROLE file_lister");
    }

    assertThatThrownBy(() -> value("SELECT pg_ls_dir('%s')", Path.of(".")))
        .hasMessageContaining("pg_read_server_files");
  }

  private String value(String query, Path path) throws SQLException {
    return String.valueOf(
        RowSet.of(connection, query.formatted(path)).rows().getFirst().getFirst());
  }
}
