package org.orrery.data.label;

import java.util.function.IntPredicate;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;

/** Reads the texts of {@code LabelTypes}. */
final class LabelReader {

  private static final int LABEL_CHARACTERS_MAX = 255;

  private final String text;
  private final String typeName;
  private int at;

  LabelReader(String text, String typeName) {
    HeapGuard.requireObjects(text.length());
    this.text = text;
    this.typeName = typeName;
  }

  boolean isAtEnd() {
    return at == text.length();
  }

  void requireEnd() {
    if (!isAtEnd()) {
      throw error();
    }
  }

  /** Reads a character if it is the next one. */
  boolean takes(char wanted) {
    boolean isNext = !isAtEnd() && text.charAt(at) == wanted;
    at += isNext ? 1 : 0;
    return isNext;
  }

  /** Reads all next characters that pass a test. */
  String takeAll(IntPredicate test) {
    int first = at;
    while (!isAtEnd() && test.test(text.codePointAt(at))) {
      at = text.offsetByCodePoints(at, 1);
    }
    return text.substring(first, at);
  }

  String digits() {
    return takeAll(c -> c >= '0' && c <= '9');
  }

  String label() {
    String label = takeAll(c -> c == '_' || Character.isLetterOrDigit(c));
    int length = label.codePointCount(0, label.length());
    if (length == 0) {
      throw error();
    } else if (length > LABEL_CHARACTERS_MAX) {
      throw OrreryException.of(SqlState.NAME_TOO_LONG, "label string is too long")
          .withDetail(
              "Label length is %d, must be at most %d, at character %d."
                  .formatted(length, LABEL_CHARACTERS_MAX, place()));
    }
    return label;
  }

  /** A label with its modifiers. */
  LabelPattern pattern() {
    String label = label();
    String modifiers = takeAll(c -> c == '%' || c == '@' || c == '*');
    return new LabelPattern(
        label, modifiers.contains("%"), modifiers.contains("@"), modifiers.contains("*"));
  }

  private int place() {
    return text.codePointCount(0, at) + 1;
  }

  /** {@code 42601} at the next character. */
  OrreryException error() {
    return isAtEnd()
        ? error("Unexpected end of input.")
        : OrreryException.of(
            SqlState.SYNTAX_ERROR, "%s syntax error at character %d", typeName, place());
  }

  OrreryException error(String detail) {
    return OrreryException.of(SqlState.SYNTAX_ERROR, "%s syntax error", typeName)
        .withDetail(detail);
  }
}
