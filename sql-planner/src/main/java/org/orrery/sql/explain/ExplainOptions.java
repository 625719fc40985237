package org.orrery.sql.explain;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.parser.ast.Option;

/**
 * The options of one EXPLAIN.
 *
 * @param isAnalyze whether the statement runs
 * @param isVerbose whether schemas and output columns are named
 * @param hasCosts whether estimates are given
 * @param hasBuffers whether what was read is given
 * @param hasTiming whether the operators' times are given
 * @param hasSummary whether the times of planning and execution are given
 */
public record ExplainOptions(
    boolean isAnalyze,
    boolean isVerbose,
    boolean hasCosts,
    boolean hasBuffers,
    boolean hasTiming,
    boolean hasSummary,
    Format format) {

  private static final Set<String> BOOLEANS =
      Set.of("analyze", "verbose", "costs", "buffers", "timing", "summary", "settings", "wal");

  /** How the answer is written. */
  public enum Format {
    TEXT,
    JSON,
    YAML,
    XML
  }

  /**
   * Reads the options of a statement.
   *
   * @throws OrreryException {@code 42601}, {@code 22023} as PostgreSQL
   */
  public static ExplainOptions of(List<Option> options) {
    Map<String, Boolean> given = new HashMap<>();
    Format format = Format.TEXT;
    for (Option option : options) {
      if (option.name().equals("format")) {
        format = format(option);
      } else if (BOOLEANS.contains(option.name())) {
        given.put(option.name(), option.isOn());
      } else {
        throw OrreryException.of(
                SqlState.SYNTAX_ERROR, "unrecognized EXPLAIN option \"%s\"", option.name())
            .at(option.position());
      }
    }
    boolean isAnalyze = given.getOrDefault("analyze", false);
    for (String running : List.of("wal", "timing")) {
      if (!isAnalyze && given.getOrDefault(running, false)) {
        throw OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE,
            "EXPLAIN option %s requires ANALYZE",
            running.toUpperCase(Locale.ROOT));
      }
    }
    return new ExplainOptions(
        isAnalyze,
        given.getOrDefault("verbose", false),
        given.getOrDefault("costs", true),
        given.getOrDefault("buffers", false),
        given.getOrDefault("timing", isAnalyze),
        given.getOrDefault("summary", isAnalyze),
        format);
  }

  private static Format format(Option option) {
    String text = option.text() == null ? "" : option.text();
    for (Format format : Format.values()) {
      if (format.name().equalsIgnoreCase(text)) {
        return format;
      }
    }
    throw OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE,
            "unrecognized value for EXPLAIN option \"%s\": \"%s\"",
            option.name(),
            text)
        .at(option.position());
  }
}
