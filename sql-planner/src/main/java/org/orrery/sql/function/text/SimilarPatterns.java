package org.orrery.sql.function.text;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;

/** Patterns of {@code SIMILAR TO} and {@code substring(… SIMILAR … ESCAPE …)}. */
public final class SimilarPatterns {

  private static final String FIRST_SEPARATOR = "){1,1}?(";
  private static final String SECOND_SEPARATOR = "){1,1}(?:";

  private SimilarPatterns() {}

  public static void bind(Bindings to) {
    to.scalar(
        Kernels.toText((_, a, row) -> translate(Kernels.textAt(a, 0, row), "\\")),
        "similar_to_escape(text)");
    ScalarKernel translation =
        Kernels.toText(
            (_, a, row) -> translate(Kernels.textAt(a, 0, row), Kernels.textAt(a, 1, row)));
    to.scalar(translation, "similar_to_escape(text,text)");
    to.scalar(
        Kernels.toText(
            (_, a, row) ->
                a[0].isNull(row)
                    ? null
                    : translate(
                        Kernels.textAt(a, 0, row),
                        a[1].isNull(row) ? "\\" : Kernels.textAt(a, 1, row))),
        "similar_escape(text,text)");
    to.scalar(
        (context, a, selection, count, result) -> {
          var expressions = new BytesVector(result.capacity());
          translation.evaluate(context, new Vector[] {a[1], a[2]}, selection, count, expressions);
          RegexFunctions.SUBSTRING.evaluate(
              context, new Vector[] {a[0], expressions}, selection, count, result);
        },
        "substring(text,text,text)");
  }

  /** The regular expression of a pattern. */
  private static String translate(String pattern, String escape) {
    if (escape.codePointCount(0, escape.length()) > 1) {
      throw OrreryException.of(SqlState.INVALID_ESCAPE_SEQUENCE, "invalid escape string")
          .withHint("Escape string must be empty or one character.");
    }
    var regex = new StringBuilder("^(?:");
    boolean isEscaped = false;
    // Brackets that are open, and how far the outermost is: 1 at its start, 2 behind a caret.
    int depth = 0;
    int place = 0;
    int separators = 0;
    for (int c : pattern.codePoints().toArray()) {
      if (isEscaped) {
        if (c == '"' && depth == 0) {
          regex.append(separator(separators++));
        } else {
          regex.append('\\').appendCodePoint(c);
          place = 3;
        }
        isEscaped = false;
      } else if (!escape.isEmpty() && c == escape.codePointAt(0)) {
        isEscaped = true;
      } else if (depth > 0) {
        regex.append(c == '\\' ? "\\\\" : Character.toString(c));
        depth += c == '[' ? 1 : c == ']' && place > 2 ? -1 : 0;
        place = c == '^' ? place + 1 : 3;
      } else {
        regex.append(outside(c));
        depth = c == '[' ? 1 : 0;
        place = 1;
      }
    }
    return regex.append(")$").toString();
  }

  private static String separator(int before) {
    return switch (before) {
      case 0 -> FIRST_SEPARATOR;
      case 1 -> SECOND_SEPARATOR;
      default ->
          throw OrreryException.of(
              SqlState.INVALID_USE_OF_ESCAPE_CHARACTER,
              "SQL regular expression may not contain more than two escape-double-quote"
                  + " separators");
    };
  }

  private static String outside(int c) {
    return switch (c) {
      case '%' -> ".*";
      case '_' -> ".";
      case '(' -> "(?:";
      case '\\', '.', '^', '$' -> "\\" + (char) c;
      default -> Character.toString(c);
    };
  }
}
