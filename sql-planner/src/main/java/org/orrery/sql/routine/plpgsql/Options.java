package org.orrery.sql.routine.plpgsql;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.session.SessionAccess;

/**
 * How a routine is compiled: by the settings {@code plpgsql.…}, unless lines such as {@code
 * #variable_conflict use_column} at its beginning say otherwise.
 *
 * @param conflict what a name means that is both a column and a variable
 * @param printsStrictParameters whether errors of STRICT show the statement's parameters
 */
record Options(Conflict conflict, boolean printsStrictParameters) {

  /** The values of {@code variable_conflict}. */
  enum Conflict {
    ERROR,
    USE_VARIABLE,
    USE_COLUMN
  }

  /** Reads the options at the beginning of a source. */
  static Options read(SourceReader reader, SessionAccess session) {
    Conflict conflict =
        Objects.requireNonNull(conflict(session.settings().text("plpgsql.variable_conflict")));
    boolean prints = session.settings().isOn("plpgsql.print_strict_params");
    while (reader.acceptText("#")) {
      if (reader.accept("variable_conflict")) {
        conflict = conflict(reader.cursor().text());
        if (conflict == null) {
          throw reader.cursor().syntaxError();
        }
        reader.cursor().advance();
      } else if (reader.accept("print_strict_params")) {
        String value = reader.name();
        if (!value.equals("on") && !value.equals("off")) {
          throw OrreryException.uncoded("unrecognized print_strict_params option %s", value);
        }
        prints = value.equals("on");
      } else {
        // PostgreSQL writes the tree to its standard output, which no client sees.
        reader.expect("option");
        reader.expect("dump");
      }
    }
    return new Options(conflict, prints);
  }

  private static @Nullable Conflict conflict(String text) {
    return Stream.of(Conflict.values())
        .filter(each -> each.name().equalsIgnoreCase(text))
        .findFirst()
        .orElse(null);
  }
}
