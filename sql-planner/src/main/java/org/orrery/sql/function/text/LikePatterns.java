package org.orrery.sql.function.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.type.Oids;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;

/**
 * Many LIKE patterns, sorted by their plain beginnings. A text is compared only with the patterns
 * whose beginning it has, so a list of prefixes costs a binary search. Thread: one at a time.
 */
public final class LikePatterns {

  /** Fewer patterns are tried one after the other. */
  public static final int COUNT_MIN = 8;

  /** A pattern, whose first {@code plain} bytes stand for themselves. */
  private record Pattern(byte[] bytes, int plain, @Nullable LikeParts parts) {

    static final Comparator<Pattern> BY_BEGINNING =
        (one, other) -> one.compare(other.bytes, 0, other.plain);

    int compare(byte[] text, int start, int length) {
      return Arrays.compareUnsigned(bytes, 0, plain, text, start, start + length);
    }

    boolean begins(byte[] text, int start, int length) {
      return plain <= length && Arrays.equals(bytes, 0, plain, text, start, start + plain);
    }
  }

  private final LikeMatcher matcher;
  private final Pattern[] patterns;

  /** For each pattern the nearest earlier one whose beginning it has, or -1. */
  private final int[] shorter;

  private LikePatterns(EvaluationContext context, List<Pattern> sorted) {
    matcher = new LikeMatcher(context, false);
    patterns = sorted.toArray(Pattern[]::new);
    shorter = new int[patterns.length];
    for (int i = 0; i < patterns.length; i++) {
      shorter[i] = beginning(i - 1, patterns[i].bytes, 0, patterns[i].plain);
    }
  }

  /** Whether a function is LIKE of texts, or else NOT LIKE if {@code isNegated}. */
  public static boolean isLike(FunctionDef function, boolean isNegated) {
    return Oids.isBuiltIn(function.oid())
        && function.name().equals(isNegated ? "textnlike" : "textlike");
  }

  /**
   * The patterns that are not NULL. Null if they are few, or if one ends with a backslash: whether
   * that is an error depends on the order of the patterns.
   */
  public static @Nullable LikePatterns of(EvaluationContext context, BytesVector all, int count) {
    var patterns = new ArrayList<Pattern>(count);
    for (int i = 0; i < count; i++) {
      if (all.isNull(i)) {
        continue;
      }
      byte[] bytes = all.getBytes(i);
      if (bytes.length > 0 && bytes[bytes.length - 1] == '\\') {
        return null;
      }
      patterns.add(new Pattern(bytes, plainBytes(bytes), LikeParts.of(bytes, 0, bytes.length)));
    }
    patterns.sort(Pattern.BY_BEGINNING);
    return patterns.size() < COUNT_MIN ? null : new LikePatterns(context, patterns);
  }

  private static int plainBytes(byte[] pattern) {
    int at = 0;
    while (at < pattern.length && pattern[at] != '%' && pattern[at] != '_' && pattern[at] != '\\') {
      at++;
    }
    return at;
  }

  /** How many patterns there are. */
  public int count() {
    return patterns.length;
  }

  /** Whether a text matches any of the patterns. Allocates nothing. */
  public boolean matchesAny(byte[] text, int start, int length) {
    int first = beginning(lastNotAbove(text, start, length), text, start, length);
    for (int at = first; at >= 0; at = shorter[at]) {
      byte[] bytes = patterns[at].bytes;
      LikeParts parts = patterns[at].parts;
      if (parts != null
          ? parts.matches(text, start, length)
          : matcher.matches(text, start, start + length, bytes, 0, bytes.length)) {
        return true;
      }
    }
    return false;
  }

  private int lastNotAbove(byte[] text, int start, int length) {
    int low = 0;
    int high = patterns.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (patterns[middle].compare(text, start, length) <= 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low - 1;
  }

  /**
   * The last pattern up to {@code from} whose beginning a text has, or -1. Whatever sorts between a
   * beginning and the text has that beginning too, so only the shorter beginnings are tried.
   */
  private int beginning(int from, byte[] text, int start, int length) {
    int at = from;
    while (at >= 0 && !patterns[at].begins(text, start, length)) {
      at = shorter[at];
    }
    return at;
  }
}
