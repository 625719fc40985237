package org.orrery.it.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A file of statements ({@link SqlFile}), each followed by PostgreSQL's answer in comment lines
 * that begin with {@code -->}. An answer has the notices first. Then comes an error with its
 * fields, or columns and rows, or the number of changed rows.
 */
public final class RecordedScript {

  static final Path SOURCES = Path.of("src/test/resources/org/orrery/it");

  /** A longer result is recorded by its first rows, its length and a checksum. */
  private static final int ROWS_MAX = 100;

  private static final int FIRST_ROWS = 10;
  private static final String BETWEEN = " | ";

  private final String name;
  private final List<SqlFile.Question> questions;

  /** A resource below {@code org/orrery/it}. */
  public RecordedScript(String name) {
    this(name, SqlFile.read(name));
  }

  private RecordedScript(String name, List<SqlFile.Question> questions) {
    this.name = name;
    this.questions = questions;
  }

  /** The part before the statement that begins with {@code sql}. */
  public RecordedScript before(String sql) {
    return new RecordedScript(
        name, questions.stream().takeWhile(each -> !each.sql().startsWith(sql)).toList());
  }

  /** The part from that statement on. */
  public RecordedScript from(String sql) {
    List<SqlFile.Question> rest = questions.subList(before(sql).questions.size(), questions.size());
    if (rest.isEmpty()) {
      throw new IllegalArgumentException(name + " has no statement " + sql);
    }
    return new RecordedScript(name, rest);
  }

  /** Runs the statements on Orrery; returns the answers that differ from the record. */
  public List<String> differencesOf(Connection orrery) throws SQLException {
    var differences = new ArrayList<String>();
    for (SqlFile.Question question : questions) {
      Outcome outcome = Outcome.of(orrery, question.sql());
      compare(question, outcome.ofWholeTable(fields(question.answer())), differences);
    }
    return differences;
  }

  /** The same for PostgreSQL, which checks the record. */
  public List<String> differencesOfPostgres(Connection postgres) throws SQLException {
    var differences = new ArrayList<String>();
    for (SqlFile.Question question : questions) {
      compare(question, Outcome.of(postgres, question.onPostgres()), differences);
    }
    return differences;
  }

  /** Writes PostgreSQL's answers into the source file. */
  public void record(Connection postgres) throws SQLException, IOException {
    var answers = new HashMap<Integer, List<String>>();
    for (SqlFile.Question question : questions) {
      answers.put(question.lastLine(), lines(Outcome.of(postgres, question.onPostgres())));
    }
    Files.writeString(SOURCES.resolve(name), SqlFile.withAnswers(name, answers), UTF_8);
  }

  private static void compare(SqlFile.Question question, Outcome outcome, List<String> found) {
    List<String> actual = lines(outcome);
    if (!isSame(actual, question.answer(), outcome.rows())) {
      found.add(
          "line %d: %s%n%s%ninstead of%n%s"
              .formatted(
                  question.lastLine() + 1,
                  question.sql(),
                  String.join("\n", actual),
                  String.join("\n", question.answer())));
    }
  }

  private static boolean isSame(List<String> actual, List<String> record, @Nullable RowSet rows) {
    if (rows == null || actual.size() != record.size()) {
      return actual.equals(record);
    }
    int firstRow = actual.indexOf(header(rows)) + 1;
    for (int i = 0; i < actual.size(); i++) {
      if (!actual.get(i).equals(record.get(i))
          && (i < firstRow || !isClose(actual.get(i), record.get(i), rows.columns()))) {
        return false;
      }
    }
    return true;
  }

  /** Whether two rows differ only in the last digits of floats. */
  private static boolean isClose(String row, String recorded, List<String> columns) {
    String[] mine = (row + " ").split(" \\| ", -1);
    String[] theirs = (recorded + " ").split(" \\| ", -1);
    boolean isClose = mine.length == columns.size() && theirs.length == columns.size();
    for (int i = 0; isClose && i < mine.length; i++) {
      isClose = RowSet.isSame(value(mine[i]), value(theirs[i]), columns.get(i));
    }
    return isClose;
  }

  private static @Nullable String value(String cell) {
    return cell.strip().equals("NULL") ? null : cell.strip();
  }

  private static Map<String, Object> fields(List<String> answer) {
    var fields = new HashMap<String, Object>();
    for (String line : answer) {
      int end = line.indexOf(": ");
      if (end > 0) {
        fields.put(line.substring(0, end), line.substring(end + 2));
      }
    }
    return fields;
  }

  private static List<String> lines(Outcome outcome) {
    var lines = new ArrayList<String>();
    for (String notice : outcome.notices()) {
      lines.add(oneLine(notice.replaceAll("( \\| null)+$", "")));
    }
    Map<String, Object> error = outcome.error();
    RowSet rows = outcome.rows();
    if (error != null) {
      lines.add(oneLine("ERROR" + BETWEEN + error.get("state") + BETWEEN + error.get("message")));
      error.forEach(
          (field, value) -> {
            boolean isShown = field.equals("state") || field.equals("message");
            if (!isShown && !value.equals("null") && !value.equals(0)) {
              lines.add(oneLine(field + ": " + value));
            }
          });
    } else if (rows != null) {
      lines.add(header(rows));
      List<String> all = rows.rows().stream().map(RecordedScript::line).toList();
      lines.addAll(all.size() > ROWS_MAX ? all.subList(0, FIRST_ROWS) : all);
      if (all.size() > ROWS_MAX) {
        lines.add("… %d rows in all, checksum %08x".formatted(all.size(), all.hashCode()));
      }
    } else if (outcome.updateCount() > 0) {
      lines.add(outcome.updateCount() == 1 ? "1 row" : outcome.updateCount() + " rows");
    }
    return lines;
  }

  private static String header(RowSet rows) {
    return oneLine("(" + String.join(", ", rows.columns()) + ")");
  }

  private static String line(List<@Nullable String> row) {
    return String.join(BETWEEN, row.stream().map(RecordedScript::cell).toList());
  }

  /** A value that could be taken for another stands in quotes. */
  private static String cell(@Nullable String value) {
    if (value == null) {
      return "NULL";
    }
    boolean isPlain = !value.isEmpty() && !value.equals("NULL") && value.equals(value.strip());
    return oneLine(isPlain ? value : "«" + value + "»").replace(BETWEEN, " ¦ ");
  }

  private static String oneLine(String text) {
    var line = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (each == '\n') {
        line.append('¶');
      } else if (Character.isISOControl(each)) {
        line.append("\\x%02x".formatted((int) each));
      } else {
        line.append(each);
      }
    }
    return line.toString().stripTrailing();
  }
}
