package org.orrery.it.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A file of statements, each followed by what the server answers in comment lines that begin with
 * {@code -->}: notices, then an error, or columns and rows. Numbers in names of chunks and the like
 * are written as {@code N}, since they depend on what ran before.
 *
 * <p>With {@code -Dorrery.it.write=true} a test writes the answers it gets into the source file, to
 * be read before they are committed.
 */
public final class GoldenFile {

  private static final String ANSWER = "-->";
  private static final Path SOURCES = Path.of("src/test/resources/org/orrery/it");
  private static final boolean WRITES = Boolean.getBoolean("orrery.it.write");

  private final String name;
  private final List<String> lines;
  private final boolean hasTypes;

  private GoldenFile(String name, List<String> lines, boolean hasTypes) {
    this.name = name;
    this.lines = lines;
    this.hasTypes = hasTypes;
  }

  /** Answers statements, one after the other. */
  @FunctionalInterface
  public interface Server {
    /** One outcome for each. */
    List<Outcome> run(List<String> statements) throws Exception;
  }

  /** A resource below {@code org/orrery/it}. */
  public static GoldenFile of(String name) {
    return new GoldenFile(name, SqlFile.text(name).lines().toList(), true);
  }

  /** The same for clients that show no types of columns. */
  public GoldenFile withoutTypes() {
    return new GoldenFile(name, lines, false);
  }

  /** Runs all statements; returns what was answered otherwise than the file says. */
  public List<String> differences(Server server) throws Exception {
    List<SqlFile.Question> statements = SqlFile.read(name);
    List<Outcome> outcomes = server.run(statements.stream().map(SqlFile.Question::sql).toList());
    var differences = new ArrayList<String>();
    var answers = new HashMap<Integer, List<String>>();
    for (int i = 0; i < statements.size(); i++) {
      SqlFile.Question statement = statements.get(i);
      List<String> actual = answer(outcomes.get(i));
      List<String> expected = answerBelow(statement.lastLine());
      answers.put(statement.lastLine(), actual);
      if (!actual.equals(expected)) {
        differences.add(
            "line %d: %s%n%s%ninstead of%n%s"
                .formatted(
                    statement.lastLine() + 1,
                    statement.sql(),
                    String.join("\n", actual),
                    String.join("\n", expected)));
      }
    }
    if (WRITES && hasTypes) {
      write(answers);
      return List.of();
    }
    return differences;
  }

  private List<String> answerBelow(int statement) {
    var answer = new ArrayList<String>();
    boolean hasHeader = false;
    for (int i = statement + 1; i < lines.size() && lines.get(i).startsWith(ANSWER); i++) {
      String line = lines.get(i).replaceFirst(ANSWER + " ?", "");
      boolean isHeader = !hasHeader && line.startsWith("(");
      hasHeader |= isHeader;
      answer.add(hasTypes || !isHeader ? line : line.replaceAll(" \\S+(?=, |\\)$)", ""));
    }
    return answer;
  }

  private void write(Map<Integer, List<String>> answers) throws IOException {
    Files.writeString(SOURCES.resolve(name), SqlFile.withAnswers(name, answers));
  }

  /** An outcome as text. */
  private static List<String> answer(Outcome outcome) {
    var answer = new ArrayList<String>();
    for (String notice : outcome.notices()) {
      answer.add(masked(notice.replace(" | null", "")));
    }
    Map<String, Object> error = outcome.error();
    RowSet rows = outcome.rows();
    if (error != null) {
      answer.add(masked("ERROR | " + error.get("state") + " | " + error.get("message")));
      for (String field : List.of("detail", "hint")) {
        if (!"null".equals(error.get(field))) {
          answer.add(masked(field + ": " + error.get(field)));
        }
      }
    } else if (rows != null) {
      answer.add("(" + String.join(", ", rows.columns()) + ")");
      for (List<String> row : rows.rows()) {
        answer.add(masked(String.join(" | ", row.stream().map(String::valueOf).toList())));
      }
    } else if (outcome.updateCount() > 0) {
      answer.add(outcome.updateCount() + " rows");
    }
    return answer;
  }

  private static String masked(String text) {
    return text.lines()
        .map(
            line ->
                line.replaceAll("_hyper_\\d+_\\d+_chunk", "_hyper_N_N_chunk")
                    .replaceAll(
                        "(_hyper|_materialized_hypertable|_partial_view|_direct_view|constraint)_\\d+",
                        "$1_N")
                    .replaceAll("\"\\d+_(\\w+_(key|pkey|fkey|idx))\"", "\"N_$1\"")
                    .replaceAll("(exclusion constraint \")\\d+_", "$1N_")
                    .replaceAll("job \\d+ depends", "job N depends")
                    .replaceAll("(Size \\w+ compression:) \\d+", "$1 N")
                    .stripTrailing())
        .reduce((a, b) -> a + " ¶ " + b)
        .orElse("");
  }
}
