package org.orrery.sql.node.literal;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.form.Ascii;
import org.orrery.sql.node.literal.TakenLiterals.Span;

/**
 * A query string with gaps for some of its literals. Another string fits if it has the same
 * characters around the gaps, and in each gap a plainly written literal of the same sort. The
 * parser would then make the same tree of it, but for the values of these literals. Immutable.
 */
public final class TextPattern {

  /** More digits may pass the range of int4, where a literal becomes another node of the tree. */
  private static final int INTEGER_DIGITS_MAX = 10;

  /** Literals that the lexer, the parser and {@link SharedClauses} treat alike. */
  private enum Sort {
    STRING,
    /** A string that as a pattern has any beginning. */
    OPEN_STRING,
    INTEGER,
    NEGATIVE_INTEGER,
    LARGE_INTEGER,
    DECIMAL,
    NEGATIVE_DECIMAL
  }

  private final String query;
  private final List<Span> gaps;
  private final @Nullable Sort[] sorts;

  /** For the gaps that only the same word fits. */
  private final @Nullable Literal[] keywords;

  /**
   * The pattern of a query string whose literals may differ where a statement has taken them out.
   */
  public TextPattern(String query, @Nullable SharedStatement shared) {
    this.query = query;
    this.gaps = shared == null ? List.of() : shared.spans();
    this.sorts = new Sort[gaps.size()];
    this.keywords = new Literal[gaps.size()];
    for (int i = 0; shared != null && i < sorts.length; i++) {
      keywords[i] = shared.keyword(i);
      Span gap = gaps.get(i);
      // A number with an exponent has no sort, and nothing fits its gap.
      sorts[i] = end(query, gap.from()) == gap.to() ? sort(query, gap.from(), gap.to()) : null;
    }
  }

  /** A hash that is the same for all strings that fit a pattern. */
  public static int hash(String query) {
    int hash = 0;
    boolean isInString = false;
    boolean isInName = false;
    for (int i = 0; i < query.length(); i++) {
      char c = query.charAt(i);
      isInString ^= c == '\'';
      isInName = c > '9' ? Character.isJavaIdentifierPart(c) : isInName && Ascii.isDigit(c);
      if (!isInString && (isInName || !Ascii.isDigit(c))) {
        hash = 31 * hash + c;
      }
    }
    return hash;
  }

  /** The literals that another string has in the gaps; null when it does not fit. */
  public @Nullable List<Literal> literalsOf(String other) {
    var literals = new ArrayList<Literal>(sorts.length);
    int known = 0;
    int at = 0;
    for (int i = 0; i < sorts.length; i++) {
      Literal keyword = keywords[i];
      if (keyword != null) {
        literals.add(keyword);
        continue;
      }
      Span gap = gaps.get(i);
      int from = at + gap.from() - known;
      if (from >= other.length() || !other.regionMatches(at, query, known, from - at)) {
        return null;
      }
      at = end(other, from);
      Sort sort = sort(other, from, at);
      if (sort == null || sort != sorts[i]) {
        return null;
      }
      literals.add(
          sort == Sort.STRING || sort == Sort.OPEN_STRING
              ? new Literal(other.substring(from + 1, at - 1), false)
              : new Literal(other.substring(from, at), true));
      known = gap.to();
    }
    int rest = query.length() - known;
    return other.length() - at == rest && other.regionMatches(at, query, known, rest)
        ? literals
        : null;
  }

  /** Where the plainly written literal at {@code from} ends; {@code from} when there is none. */
  private static int end(String text, int from) {
    if (text.charAt(from) == '\'') {
      int end = from + 1;
      // By the session's settings a backslash may begin an escape.
      while (end < text.length() && text.charAt(end) != '\'' && text.charAt(end) != '\\') {
        end++;
      }
      return text.startsWith("'", end) ? end + 1 : from;
    }
    int first = text.charAt(from) == '-' ? from + 1 : from;
    int end = digitsEnd(text, first);
    if (end == first) {
      return from;
    }
    int fractionEnd = text.startsWith(".", end) ? digitsEnd(text, end + 1) : end;
    return fractionEnd > end + 1 ? fractionEnd : end;
  }

  private static @Nullable Sort sort(String text, int from, int to) {
    if (from == to) {
      return null;
    }
    if (text.charAt(from) == '\'') {
      return text.charAt(from + 1) == '%' ? Sort.OPEN_STRING : Sort.STRING;
    }
    boolean isNegative = text.charAt(from) == '-';
    int first = isNegative ? from + 1 : from;
    boolean isWhole = digitsEnd(text, first) == to;
    if (isWhole && text.charAt(first) == '0' && to - from > 1) {
      // The parser makes 0 of -0, which a parameter of type float8 would not.
      return null;
    }
    if (isWhole
        && to - first <= INTEGER_DIGITS_MAX
        && Long.parseLong(text, first, to, 10) <= Integer.MAX_VALUE) {
      return isNegative ? Sort.NEGATIVE_INTEGER : Sort.INTEGER;
    }
    if (isNegative) {
      return isWhole || Literal.isZero(text, first, to) ? null : Sort.NEGATIVE_DECIMAL;
    }
    return isWhole ? Sort.LARGE_INTEGER : Sort.DECIMAL;
  }

  private static int digitsEnd(String text, int from) {
    int end = from;
    while (end < text.length() && Ascii.isDigit(text.charAt(end))) {
      end++;
    }
    return end;
  }
}
