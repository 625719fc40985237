package org.orrery.sql.log;

import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.Definition;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;

/**
 * The values of {@code log_statement}: each value also logs the statements of the values before it.
 */
enum StatementGroup {
  NONE,
  /** Definitions. */
  DDL,
  /** Changes of rows. */
  MOD,
  ALL;

  static StatementGroup ofSetting(String value) {
    return valueOf(value.toUpperCase(Locale.ROOT));
  }

  /**
   * The first value that logs a statement.
   *
   * @param prepared finds the statement that EXECUTE runs
   */
  static StatementGroup of(Statement statement, Function<String, @Nullable Statement> prepared) {
    return switch (statement) {
      case DdlStatement.Truncate _ -> MOD;
      case Definition _ -> DDL;
      case SelectStatement select -> select.isSelectInto() ? DDL : ALL;
      case PreparableStatement _ -> MOD;
      case UtilityStatement.Copy copy -> copy.from() ? MOD : ALL;
      case UtilityStatement.Prepare prepare -> of(prepare.statement(), prepared);
      case UtilityStatement.Execute execute -> {
        Statement executed = prepared.apply(execute.name());
        yield executed == null ? ALL : of(executed, prepared);
      }
      case UtilityStatement.Explain explain ->
          isAnalyze(explain) ? of(explain.statement(), prepared) : ALL;
      case UtilityStatement _ -> ALL;
    };
  }

  private static boolean isAnalyze(UtilityStatement.Explain explain) {
    return explain.options().stream()
        .anyMatch(
            option ->
                option.name().equals("analyze")
                    && !Set.of("false", "off", "0")
                        .contains(Objects.requireNonNullElse(option.text(), "true")));
  }
}
