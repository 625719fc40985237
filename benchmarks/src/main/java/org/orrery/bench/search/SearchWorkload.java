package org.orrery.bench.search;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.orrery.bench.report.Measurement;
import org.orrery.bench.report.Repetition;
import org.orrery.bench.report.Report;
import org.orrery.bench.target.Jdbc;
import org.orrery.bench.target.Target;

/**
 * Loads made-up articles into a table with an index on their {@code to_tsvector}, and into one that
 * has it as a column. Asks each {@link SearchQuery} of both.
 */
public final class SearchWorkload {
  private static final String DOCUMENT = "to_tsvector('english', body)";
  private static final int WORDS = 25_000;

  private static final List<String> SYLLABLES =
      List.of("ka", "lo", "mi", "ru", "to", "va", "po", "du", "zi", "ga", "fo", "bu", "na", "ho");

  private SearchWorkload() {}

  /** Runs the workload. */
  public static Report run(int rows, List<Target> targets, Repetition repetition)
      throws SQLException, IOException {
    var report = new Report(rows + " articles", targets.stream().map(Target::name).toList());
    Path file = Files.createTempFile("orrery-search", ".tsv");
    try {
      write(rows, file);
      for (Target target : targets) {
        report.fact("load, rows/s", target.name(), rows * 1e9 / load(target, file));
      }
    } finally {
      Files.delete(file);
    }
    try (var measurement = new Measurement(report, targets, repetition)) {
      for (SearchQuery query : SearchQuery.values()) {
        measurement.ask(
            query.label() + ", expression", (_, run) -> query.sql("articles", DOCUMENT, run));
        measurement.ask(
            query.label() + ", column", (_, run) -> query.sql("documents", "document", run));
      }
    }
    return report;
  }

  /** Returns the nanoseconds for the table with the expression. */
  private static long load(Target target, Path file) throws SQLException, IOException {
    try (Connection session = target.connect()) {
      Jdbc.execute(session, "CREATE TABLE articles (id int PRIMARY KEY, topic int, body text)");
      Jdbc.execute(session, "CREATE INDEX ON articles USING gin (" + DOCUMENT + ")");
      long nanos = target.load("articles", file).toNanos();
      Jdbc.execute(
          session,
          "CREATE TABLE documents AS SELECT *, " + DOCUMENT + " AS document FROM articles");
      Jdbc.execute(session, "ALTER TABLE documents ADD PRIMARY KEY (id)");
      Jdbc.execute(session, "CREATE INDEX ON documents USING gin (document)");
      target.settle("articles");
      target.settle("documents");
      return nanos;
    }
  }

  /** A word's frequency falls with its rank, as in a language. */
  private static void write(int rows, Path file) throws IOException {
    var random = new SplittableRandom(42);
    try (Writer lines = Files.newBufferedWriter(file)) {
      for (int id = 1; id <= rows; id++) {
        String body =
            random
                .doubles(random.nextInt(100, 600))
                .mapToObj(share -> word((int) Math.pow(WORDS, share)))
                .collect(Collectors.joining(" "));
        lines.write(id + "\t" + id % 50 + "\t" + body + "\n");
      }
    }
  }

  /** The word of a rank; frequent ones are short. */
  static String word(int rank) {
    var word = new StringBuilder();
    for (int rest = rank + SYLLABLES.size(); rest > 0; rest /= SYLLABLES.size()) {
      word.append(SYLLABLES.get(rest % SYLLABLES.size()));
    }
    return word.toString();
  }
}
