package org.orrery.sql.function.text;

import java.util.Arrays;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.text.CodePoints;
import org.orrery.data.text.LetterCase;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.CancelCheck;

/**
 * LIKE over UTF-8 as it is in memory: {@code %} any characters, {@code _} one, a backslash takes
 * the next character as it is. A pattern that ends with a backslash is an error only for texts that
 * match up to there.
 */
public final class LikeMatcher {

  /** From so many rows on it pays to take the first row's pattern apart. */
  private static final int ROWS_FOR_PARTS = 8;

  private final CancelCheck cancel;

  /** Whether each byte is a character. */
  private final boolean isBinary;

  LikeMatcher(EvaluationContext context, boolean isBinary) {
    this.isBinary = isBinary;
    this.cancel = new CancelCheck(context);
  }

  /** Tests texts with patterns; true where the result is {@code expected}. */
  public static ScalarKernel kernel(boolean expected) {
    return kernel(expected, false);
  }

  static ScalarKernel kernel(boolean expected, boolean isBinary) {
    return WordSieve.before(
        matching(expected, isBinary),
        (arguments, row) -> longestWord(((BytesVector) arguments[1]).getBytes(row), false),
        !expected);
  }

  /** The longest plain part of a pattern, unless the ends of a text decide sooner. */
  private static WordSieve.Words longestWord(byte[] pattern, boolean ignoresCase) {
    int end = pattern.length;
    boolean isWorth =
        end > 0
            && (ignoresCase
                ? pattern[end - 1] != '\\'
                : pattern[0] == '%' && pattern[end - 1] == '%');
    var word = new byte[0];
    for (int at = 0, start = 0; isWorth && at <= end; at++) {
      if (at == end || "%_\\".indexOf(pattern[at]) >= 0 || (ignoresCase && pattern[at] < 0)) {
        word = at - start > word.length ? Arrays.copyOfRange(pattern, start, at) : word;
        start = at + 1;
      }
    }
    return new WordSieve.Words(
        word.length < WordSieve.WORD_BYTES_MIN ? List.of() : List.of(word), ignoresCase);
  }

  private static ScalarKernel matching(boolean expected, boolean isBinary) {
    return (context, arguments, selection, count, result) -> {
      var texts = (BytesVector) arguments[0];
      var patterns = (BytesVector) arguments[1];
      long[] target = ((LongVector) result).values();
      var matcher = new LikeMatcher(context, isBinary);
      int first = selection == null || count == 0 ? 0 : selection[0];
      LikeParts parts =
          count < ROWS_FOR_PARTS
              ? null
              : LikeParts.of(patterns.data(), patterns.offsets()[first], patterns.lengths()[first]);
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        boolean isMatch =
            (parts != null
                    && patterns.offsets()[row] == patterns.offsets()[first]
                    && patterns.lengths()[row] == patterns.lengths()[first])
                ? parts.matches(texts.data(), texts.offsets()[row], texts.lengths()[row])
                : matcher.matches(texts, patterns, row);
        target[row] = isMatch == expected ? 1 : 0;
      }
    };
  }

  /** The kernel of ILIKE, which compares text and pattern in lower case. */
  static ScalarKernel ignoringCase(boolean expected) {
    return WordSieve.before(
        matchingLowerCase(expected),
        (arguments, row) -> longestWord(((BytesVector) arguments[1]).getBytes(row), true),
        !expected);
  }

  private static ScalarKernel matchingLowerCase(boolean expected) {
    return (context, arguments, selection, count, result) -> {
      long[] target = ((LongVector) result).values();
      var matcher = new LikeMatcher(context, false);
      var patterns = (BytesVector) arguments[1];
      var text = new ByteSink(64);
      var pattern = new ByteSink(64);
      LikeParts parts = null;
      int prepared = -1;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        if (prepared < 0 || !patterns.isAt(row, prepared)) {
          lower(patterns, row, pattern);
          parts =
              prepared < 0 && count >= ROWS_FOR_PARTS
                  ? LikeParts.of(pattern.array(), 0, pattern.length())
                  : null;
          prepared = row;
        }
        lower((BytesVector) arguments[0], row, text);
        boolean isMatch =
            parts != null
                ? parts.matches(text.array(), 0, text.length())
                : matcher.matches(
                    text.array(), 0, text.length(), pattern.array(), 0, pattern.length());
        target[row] = isMatch == expected ? 1 : 0;
      }
    };
  }

  private static void lower(BytesVector texts, int row, ByteSink sink) {
    int from = texts.offsets()[row];
    sink.truncate(0);
    LetterCase.LOWER.write(texts.data(), from, from + texts.lengths()[row], sink);
  }

  private boolean matches(BytesVector texts, BytesVector patterns, int row) {
    int text = texts.offsets()[row];
    int pattern = patterns.offsets()[row];
    return matches(
        texts.data(),
        text,
        text + texts.lengths()[row],
        patterns.data(),
        pattern,
        pattern + patterns.lengths()[row]);
  }

  /** Goes back to the last {@code %} when a character differs, and lets it take one more. */
  boolean matches(
      byte[] text, int start, int textEnd, byte[] pattern, int patternStart, int patternEnd) {
    int at = start;
    int next = patternStart;
    int afterPercent = -1;
    int taken = 0;
    while (at < textEnd) {
      byte wanted = next < patternEnd ? pattern[next] : 0;
      if (next < patternEnd && wanted == '%') {
        afterPercent = ++next;
        taken = at;
        if (next == patternEnd) {
          return true;
        }
        continue;
      }
      if (next < patternEnd && wanted == '_') {
        at = afterCharacter(text, at, textEnd);
        next++;
        continue;
      }
      if (next < patternEnd) {
        if (wanted == '\\') {
          if (++next == patternEnd) {
            throw OrreryException.of(
                SqlState.INVALID_ESCAPE_SEQUENCE,
                "LIKE pattern must not end with escape character");
          }
          wanted = pattern[next];
        }
        if (wanted == text[at]) {
          at++;
          next++;
          continue;
        }
      }
      if (afterPercent < 0) {
        return false;
      }
      cancel.after(at - taken + 1L);
      taken = afterCharacter(text, taken, textEnd);
      at = taken;
      next = afterPercent;
    }
    while (next < patternEnd && pattern[next] == '%') {
      next++;
    }
    return next == patternEnd;
  }

  private int afterCharacter(byte[] text, int at, int end) {
    return isBinary ? at + 1 : CodePoints.after(text, at, end);
  }
}
