package org.orrery.data.term;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteArrays;

/**
 * Terms of texts: the groups of three characters in their words, which begin with two blanks and
 * end with one, without regard to case. Patterns ask for the groups that any text must have that
 * matches them.
 */
final class Trigrams {

  private static final int SIZE = 3;

  /** What rounding may have taken from a share. */
  private static final double SLACK = 1e-3;

  /** What only some texts match that have the letters without it. */
  private static final char DOT_ABOVE = '\u0307';

  private static final char CAPITAL_WITH_DOT = '\u0130';

  /** Groups of a regular expression that lie deeper say nothing. */
  private static final int GROUP_DEPTH = 8;

  /** Escapes of one letter, such as those for digits and for the ends of words. */
  private static final String SHORT_ESCAPES = "dDsSwWmMyYAZ";

  private Trigrams() {}

  static void read(byte[] data, int offset, int length, TermList target) {
    addWords(ByteArrays.string(data, offset, length), true, true, target);
  }

  /**
   * Adds the groups of a part of a text.
   *
   * @param isStart whether nothing that belongs to a word can be before it
   * @param isEnd whether nothing that belongs to a word can be behind it
   */
  private static void addWords(CharSequence part, boolean isStart, boolean isEnd, TermList target) {
    int start = 0;
    for (int at = 0; at <= part.length(); at++) {
      if (at < part.length() && Character.isLetterOrDigit(part.charAt(at))) {
        continue;
      }
      if (at > start) {
        int from = start - (start > 0 || isStart ? 2 : 0);
        int to = at + (at < part.length() || isEnd ? 1 : 0);
        for (int i = from; i + SIZE <= to; i++) {
          long term = 0;
          for (int j = i; j < i + SIZE; j++) {
            term = term << Character.SIZE | (j < start || j >= at ? ' ' : folded(part.charAt(j)));
          }
          target.add(term);
        }
      }
      start = at + 1;
    }
  }

  /** Maps all characters that any operator takes for equal to one character. */
  private static char folded(char c) {
    return Character.toLowerCase(Character.toUpperCase(c));
  }

  /** The groups that are in all texts that match a pattern. */
  private static final class Pattern {
    private final TermList terms = new TermList(TermKind.TRIGRAMS);
    private final StringBuilder part = new StringBuilder();
    private final List<@Nullable TermQuery> groups = new ArrayList<>();
    private boolean isStart;

    Pattern() {
      terms.begin(0);
    }

    void add(char c) {
      if (c == DOT_ABOVE || c == CAPITAL_WITH_DOT) {
        endPart(false);
      } else {
        part.append(c);
      }
    }

    /** A group comes, which asks for this. */
    void add(@Nullable TermQuery group) {
      endPart(false);
      groups.add(group);
    }

    /** Begins the text. */
    void begin() {
      isStart = true;
    }

    /** Something unknown comes, or the end of the text. */
    void endPart(boolean isEnd) {
      addWords(part, isStart, isEnd, terms);
      part.setLength(0);
      isStart = false;
    }

    /** The last character may be missing. */
    void dropLast() {
      if (!part.isEmpty()) {
        part.setLength(part.offsetByCodePoints(part.length(), -1));
      }
    }

    @Nullable TermQuery query() {
      terms.end();
      var all = new ArrayList<@Nullable TermQuery>(TermQuery.queries(terms));
      all.addAll(groups);
      return TermQuery.all(all);
    }
  }

  /** Texts that may match a pattern of LIKE. */
  static @Nullable TermQuery like(String text) {
    var pattern = new Pattern();
    pattern.begin();
    for (int at = 0; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c == '%' || c == '_') {
        pattern.endPart(false);
      } else if (c == '\\' && at + 1 < text.length()) {
        pattern.add(text.charAt(++at));
      } else {
        pattern.add(c);
      }
    }
    pattern.endPart(true);
    return pattern.query();
  }

  /** Texts that may match a regular expression: what stands in it plainly is in them. */
  static @Nullable TermQuery matching(String text) {
    // Options, comments and control characters change what the characters beside them mean.
    boolean isUnusual =
        text.startsWith("***")
            || (text.startsWith("(?") && !text.startsWith("(?:"))
            || text.contains("(?#")
            || text.contains("\\c");
    return isUnusual ? null : matching(text, 0);
  }

  private static @Nullable TermQuery matching(String text, int depth) {
    var branches = new ArrayList<@Nullable TermQuery>();
    var pattern = new Pattern();
    int at = 0;
    while (at < text.length()) {
      char c = text.charAt(at);
      switch (c) {
        case '|' -> {
          pattern.endPart(false);
          branches.add(pattern.query());
          pattern = new Pattern();
        }
        case '(' -> {
          int end = endOfGroup(text, at);
          pattern.add(depth < GROUP_DEPTH ? ofGroup(text, at, end, depth) : null);
          at = end;
        }
        case '[' -> {
          pattern.endPart(false);
          at = endOfClass(text, at);
        }
        case '*', '?', '{' -> {
          pattern.dropLast();
          pattern.endPart(false);
          at = isBound(text, at) ? endOf(text, '}', at) : at;
        }
        case '+', '.', '^', '$' -> pattern.endPart(false);
        case '\\' -> {
          at++;
          if (at < text.length() && !Character.isLetterOrDigit(text.charAt(at))) {
            pattern.add(text.charAt(at));
          } else {
            // Some escapes go on with digits and letters.
            pattern.endPart(false);
            boolean isShort = at < text.length() && SHORT_ESCAPES.indexOf(text.charAt(at)) >= 0;
            while (!isShort
                && at + 1 < text.length()
                && Character.isLetterOrDigit(text.charAt(at + 1))) {
              at++;
            }
          }
        }
        default -> pattern.add(c);
      }
      at++;
    }
    pattern.endPart(false);
    branches.add(pattern.query());
    return branches.size() == 1 ? branches.getFirst() : TermQuery.any(branches);
  }

  /** What a group asks for; null when it may be missing, or only looks ahead or behind. */
  private static @Nullable TermQuery ofGroup(String text, int open, int close, int depth) {
    boolean isOptional = close + 1 < text.length() && "*?{".indexOf(text.charAt(close + 1)) >= 0;
    int start = open + (text.startsWith("(?:", open) ? "(?:".length() : 1);
    return close >= text.length() || isOptional || text.charAt(start) == '?'
        ? null
        : matching(text.substring(start, close), depth + 1);
  }

  /** Whether a number of repetitions begins here. A brace without a digit is a plain character. */
  private static boolean isBound(String text, int at) {
    return text.charAt(at) == '{'
        && at + 1 < text.length()
        && Character.isDigit(text.charAt(at + 1));
  }

  private static int endOf(String text, char close, int from) {
    int end = text.indexOf(close, from);
    return end < 0 ? text.length() : end;
  }

  private static int endOfClass(String text, int open) {
    int at = open + (text.startsWith("^", open + 1) ? 2 : 1);
    at += text.startsWith("]", at) ? 1 : 0;
    for (; at < text.length() && text.charAt(at) != ']'; at++) {
      char c = text.charAt(at);
      char next = at + 1 < text.length() ? text.charAt(at + 1) : ' ';
      if (c == '\\') {
        at++;
      } else if (c == '[' && (next == ':' || next == '.' || next == '=')) {
        at = endOf(text, ']', endOf(text, next, at + 2));
      }
    }
    return at;
  }

  private static int endOfGroup(String text, int open) {
    int at = open + 1;
    while (at < text.length() && text.charAt(at) != ')') {
      at =
          1
              + switch (text.charAt(at)) {
                case '(' -> endOfGroup(text, at);
                case '[' -> endOfClass(text, at);
                case '\\' -> at + 1;
                default -> at;
              };
    }
    return at;
  }

  /** The text itself, in any case. */
  static @Nullable TermQuery equal(String text) {
    return TermQuery.all(termsOf(text));
  }

  /**
   * Texts that may have at least a share of the groups of a text; there may be more groups than
   * terms when the text is not of plain letters.
   */
  static @Nullable TermQuery similar(String text, double share) {
    TermList terms = termsOf(text);
    if (share <= 0 || text.codePoints().anyMatch(Trigrams::isLetterWithoutTerms)) {
      return null;
    }
    boolean isPlain = text.chars().allMatch(c -> c < 0x80);
    int least = isPlain ? (int) Math.ceil(terms.count() * share - SLACK) : 1;
    return new TermQuery.Some(Math.max(1, least), TermQuery.queries(terms));
  }

  /**
   * Vowel signs and letters beyond 16 bits are gaps in stored terms, but parts of words for
   * likeness. Texts that are alike by these may have no term in common.
   */
  private static boolean isLetterWithoutTerms(int c) {
    return (Character.isAlphabetic(c) || Character.isDigit(c))
        && !(Character.isBmpCodePoint(c) && Character.isLetterOrDigit(c));
  }

  private static TermList termsOf(String text) {
    var terms = new TermList(TermKind.TRIGRAMS);
    terms.begin(0);
    addWords(text, true, true, terms);
    terms.end();
    return terms;
  }
}
