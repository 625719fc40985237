package org.orrery.it;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.it.harness.Oracle;
import org.orrery.it.harness.RawConnection;
import org.orrery.it.harness.RawConnection.Message;
import org.orrery.it.harness.SqlFile;
import org.orrery.it.harness.Subject;

/** Statements that PostgreSQL 15 answers with the same messages in the same order. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MessagesIT {

  private @Nullable Oracle oracle;
  private @Nullable Subject subject;

  @BeforeAll
  void start() throws SQLException {
    oracle = Oracle.require();
    subject = Subject.share();
  }

  @AfterAll
  void close() throws SQLException {
    if (subject != null) {
      subject.close();
    }
  }

  @TestFactory
  Stream<DynamicTest> simpleQueriesAreAnsweredAsInPostgres() {
    return SqlFile.names("messages").stream()
        .map(file -> DynamicTest.dynamicTest(file, () -> compare(file)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 1 / 0",
        "SELECT oid::int + 2147483647 * 2 FROM pg_class",
        "SELECT 'x'::text::int",
        "SELECT 1 FROM pg_class WHERE relnatts = 1 / 0",
        "SELECT CASE WHEN false THEN 1 / 0 ELSE 2 END",
        "SELECT 1 / (g - 1) FROM generate_series(1, 1) g",
        "SELECT 6 / 2"
      })
  void errorsOfConstantsComeAtBind(String sql) throws IOException, SQLException {
    try (var theirs = RawConnection.start(requireNonNull(oracle).port(), "postgres");
        var ours =
            RawConnection.start(
                requireNonNull(subject).port(), requireNonNull(subject).database())) {
      for (int run = 0; run < 2; run++) {
        assertThat(extendedAnswer(ours, sql)).isEqualTo(extendedAnswer(theirs, sql));
      }
    }
  }

  @Test
  void anUnnamedStatementKeepsItsOwnLiteralsWhenItIsPlannedAgain()
      throws IOException, SQLException {
    try (var theirs = RawConnection.start(requireNonNull(oracle).port(), "postgres");
        var ours =
            RawConnection.start(
                requireNonNull(subject).port(), requireNonNull(subject).database())) {
      assertThat(answersAroundAChangeOfType(ours)).isEqualTo(answersAroundAChangeOfType(theirs));
    }
  }

  @Test
  void selectIntoInfersItsParameters() throws IOException, SQLException {
    try (var ours =
        RawConnection.start(requireNonNull(subject).port(), requireNonNull(subject).database())) {
      ours.message('P', "\0SELECT $1 + 1 AS n INTO TEMP inferred\0\0");
      // One parameter in text, of one byte.
      ours.message('B', new byte[] {0, 0, 0, 0, 0, 1, 0, 0, 0, 1, '4', 0, 0});
      ours.message('E', new byte[5]);
      ours.message('S', new byte[0]);
      assertThat(ours.readUntilReady().stream().map(MessagesIT::shown))
          .anyMatch(each -> each.contains("SELECT 1"));
    }
  }

  private static List<String> answersAroundAChangeOfType(RawConnection connection)
      throws IOException {
    var answers = new ArrayList<String>();
    for (String sql :
        List.of(
            "CREATE TEMP TABLE alike AS SELECT g AS k, g AS n FROM generate_series(1, 9) g",
            "SELECT n FROM alike WHERE k < 2",
            "SELECT n FROM alike WHERE k < 3")) {
      answers.addAll(extendedAnswer(connection, sql));
    }
    connection.message('P', "change\0ALTER TABLE alike ALTER k TYPE float4\0\0");
    connection.message('B', "\0change\0\0\0\0\0\0");
    connection.message('E', new byte[5]);
    connection.message('B', new byte[8]);
    connection.message('E', new byte[5]);
    connection.message('S', new byte[0]);
    connection.readUntilReady().forEach(each -> answers.add(shown(each)));
    answers.addAll(extendedAnswer(connection, "SELECT n FROM alike WHERE k < 4"));
    assertThat(answers).noneMatch(each -> each.strip().startsWith("E"));
    return answers;
  }

  private static List<String> extendedAnswer(RawConnection connection, String sql)
      throws IOException {
    connection.message('P', "\0" + sql + "\0\0");
    connection.message('B', new byte[8]);
    connection.message('E', new byte[5]);
    connection.message('S', new byte[0]);
    return connection.readUntilReady().stream().map(MessagesIT::shown).toList();
  }

  private void compare(String file) throws IOException, SQLException {
    String database = requireNonNull(oracle).createDatabase();
    try (var theirs = RawConnection.start(requireNonNull(oracle).port(), database);
        var ours =
            RawConnection.start(
                requireNonNull(subject).port(), requireNonNull(subject).database())) {
      var differences = new ArrayList<String>();
      for (RawConnection each : List.of(theirs, ours)) {
        each.message('Q', "CREATE SCHEMA " + file + "; SET search_path = " + file);
        List<Message> _ = each.readUntilReady();
      }
      for (SqlFile.Question question : SqlFile.read("messages/" + file + ".sql")) {
        String expected = answer(theirs, question.sql());
        String actual = answer(ours, question.sql());
        if (!actual.equals(expected)) {
          differences.add(question.sql() + "\n  expected\n" + expected + "\n  but was\n" + actual);
        }
      }
      assertThat(differences).isEmpty();
    }
  }

  private static String answer(RawConnection connection, String sql) throws IOException {
    connection.message('Q', sql);
    return connection.readUntilReady().stream()
        .map(MessagesIT::shown)
        .collect(Collectors.joining("\n"));
  }

  /** A message without what differs between two servers: OIDs of tables and places in sources. */
  private static String shown(Message message) {
    String body =
        switch (message.type()) {
          case 'E', 'N' ->
              "SVCMDHWstcdnPpq"
                  .chars()
                  .mapToObj(letter -> (char) letter + "=" + message.field((char) letter))
                  .filter(field -> !field.endsWith("=null"))
                  .collect(Collectors.joining(" "));
          case 'T' -> "";
          default -> new String(message.body(), ISO_8859_1);
        };
    return "    " + message.type() + " " + body;
  }
}
