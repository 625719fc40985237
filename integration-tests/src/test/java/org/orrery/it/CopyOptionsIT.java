package org.orrery.it;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.it.harness.RowSet;
import org.orrery.it.harness.Subject;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/** COPY's headers, encodings and marks, and the relations that it refuses. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CopyOptionsIT {

  private final Subject subject = Subject.share();
  private final Connection connection = subject.connect();
  private final CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();

  CopyOptionsIT() throws SQLException {
    subject.execute(
        "CREATE TABLE words (id int, \"a\tb\" text)",
        "CREATE VIEW shown AS TABLE words",
        "CREATE MATERIALIZED VIEW kept AS TABLE words",
        "CREATE SEQUENCE numbers");
  }

  @BeforeEach
  void empty() throws SQLException {
    subject.execute("TRUNCATE words");
  }

  @AfterAll
  void close() throws SQLException {
    connection.close();
    subject.close();
  }

  private long load(String sql, String bytes) throws SQLException, IOException {
    return copy.copyIn(sql, new ByteArrayInputStream(bytes.getBytes(ISO_8859_1)));
  }

  private String export(String sql) throws SQLException, IOException {
    var bytes = new ByteArrayOutputStream();
    copy.copyOut(sql, bytes);
    return bytes.toString(ISO_8859_1);
  }

  @Test
  void aHeaderOfTextThatWasExportedMatches() throws Exception {
    subject.execute("INSERT INTO words VALUES (1, E'\\b\\f\\x0b')");

    String text = export("COPY words TO STDOUT (HEADER)");

    assertThat(text).isEqualTo("id\ta\\tb\n1\t\\b\\f\\v\n");
    assertThat(load("COPY words FROM STDIN (HEADER match)", text)).isOne();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "id; wrong number of fields in header line: got 1, expected 2",
        "id,a\\tb,c; wrong number of fields in header line: got 3, expected 2",
        "ID,a\\tb; column name mismatch in header line field 1: got \"ID\", expected \"id\"",
        "\\N,a\\tb; field 1: got null value (\"\\N\"), expected \"id\"",
        "id,a\\,b; field 2: got \"a,b\""
      })
  void anotherHeaderIsRefused(String header, String message) {
    String sql = "COPY words FROM STDIN (HEADER match, DELIMITER ',')";

    assertThatThrownBy(() -> load(sql, header + "\n1,x\n")).hasMessageContaining(message);
  }

  @Test
  void anEncodingHoldsBothWays() throws Exception {
    String bytes = "1\t\u0080 grün\n";

    load("COPY words FROM STDIN ENCODING 'WIN1252'", bytes);

    assertThat(RowSet.of(connection, "TABLE words").rows()).containsExactly(List.of("1", "€ grün"));
    assertThat(export("COPY words TO STDOUT (ENCODING 'WIN1252')")).isEqualTo(bytes);
    assertThatThrownBy(() -> export("COPY words TO STDOUT (ENCODING 'LATIN1')"))
        .hasMessageContaining("0xe2 0x82 0xac in encoding \"UTF8\" has no equivalent");
  }

  @Test
  void theEndMarkOfCsvCountsOnlyAloneOnItsLine() throws Exception {
    String sql = "COPY words (\"a\tb\") FROM STDIN (FORMAT csv)";

    assertThat(load(sql, "\\.x\n\"\\.\"\n\\.\nignored\n")).isEqualTo(2);
    assertThat(export("COPY words (\"a\tb\") TO STDOUT (FORMAT csv)")).isEqualTo("\\.x\n\"\\.\"\n");
  }

  @ParameterizedTest
  @CsvSource({"shown, view", "kept, materialized view", "numbers, sequence"})
  void onlyTablesTakeRows(String name, String kind) throws Exception {
    assertThatThrownBy(() -> load("COPY " + name + " FROM STDIN", "1\tx\n"))
        .hasMessageContaining("cannot copy to %s \"%s\"", kind, name);

    assertThat(load("COPY words FROM STDIN", "1\tx\n")).isOne();
  }
}
