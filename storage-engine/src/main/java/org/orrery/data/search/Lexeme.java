package org.orrery.data.search;

import java.util.List;

/**
 * A word of a document.
 *
 * @param word the normalized word
 * @param positions where it stands, ascending; none when that is not known
 */
public record Lexeme(String word, List<Position> positions) {

  /** The last place that is told apart from those behind it. */
  public static final int POSITION_MAX = 16_383;

  /** Places that are kept of one word. */
  public static final int POSITIONS_MAX = 256;

  /** Bytes of a word. */
  public static final int WORD_BYTES_MAX = 2_046;

  public Lexeme {
    positions = List.copyOf(positions);
  }

  /**
   * A place in a document.
   *
   * @param at from 1
   * @param weight 0 for D to 3 for A
   */
  public record Position(int at, int weight) {

    /** Weights by their letters. */
    static final String WEIGHTS = "DCBA";

    /** A place, at most the last one. */
    public static Position of(int at, int weight) {
      return new Position(Math.min(at, POSITION_MAX), weight);
    }

    /** The weight of a letter of either case; -1 for another character. */
    public static int weightOf(char letter) {
      return WEIGHTS.indexOf(Character.toUpperCase(letter));
    }
  }

  /** The order of words: by their bytes in UTF-8, which is the order of code points. */
  public static int compare(String a, String b) {
    int common = Math.min(a.length(), b.length());
    for (int i = 0; i < common; i++) {
      if (a.charAt(i) != b.charAt(i)) {
        return a.codePointAt(i) - b.codePointAt(i);
      }
    }
    return a.length() - b.length();
  }
}
