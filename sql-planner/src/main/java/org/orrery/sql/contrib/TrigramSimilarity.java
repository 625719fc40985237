package org.orrery.sql.contrib;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * The groups of three characters in the words of a text, which begin with two blanks and end with
 * one, and how much alike two texts are by them.
 *
 * @see <a href="https://www.postgresql.org/docs/15/pgtrgm.html">PostgreSQL, F.35</a>
 */
final class TrigramSimilarity {

  private TrigramSimilarity() {}

  /**
   * The trigrams of a text's words, word by word.
   *
   * @param words takes where each word's trigrams begin
   */
  private static List<String> inOrder(String text, List<Integer> words) {
    var found = new ArrayList<String>();
    String lower = text.toLowerCase(Locale.ROOT);
    int start = 0;
    for (int at = 0; at <= lower.length(); at++) {
      if (at < lower.length() && Character.isLetterOrDigit(lower.charAt(at))) {
        continue;
      }
      if (at > start) {
        words.add(found.size());
        String padded = "  " + lower.substring(start, at) + " ";
        for (int i = 0; i + 3 <= padded.length(); i++) {
          found.add(padded.substring(i, i + 3));
        }
      }
      start = at + 1;
    }
    return found;
  }

  /** The different trigrams of a text, in order. */
  static Set<String> of(String text) {
    return new TreeSet<>(inOrder(text, new ArrayList<>()));
  }

  private static float share(int common, int first, int second) {
    int all = first + second - common;
    return all == 0 ? 0 : (float) common / all;
  }

  /** How much of the trigrams of both texts is common to them: from 0 to 1. */
  static float similarity(String a, String b) {
    Set<String> first = of(a);
    Set<String> second = of(b);
    int common = (int) first.stream().filter(second::contains).count();
    return share(common, first.size(), second.size());
  }

  /**
   * The greatest similarity of a text with a part of another.
   *
   * @param isStrict whether the part consists of whole words
   */
  static float ofPart(String text, String whole, boolean isStrict) {
    Set<String> wanted = of(text);
    var words = new ArrayList<Integer>();
    List<String> all = inOrder(whole, words);
    words.add(all.size());
    Set<Integer> borders = new HashSet<>(words);
    float best = 0;
    for (int from = 0; from < all.size(); from++) {
      // The best part begins and ends with something that is common.
      if (isStrict ? !borders.contains(from) : !wanted.contains(all.get(from))) {
        continue;
      }
      Set<String> seen = new HashSet<>();
      int common = 0;
      for (int to = from; to < all.size(); to++) {
        if (seen.add(all.get(to)) && wanted.contains(all.get(to))) {
          common++;
        }
        if (!isStrict || borders.contains(to + 1)) {
          best = Math.max(best, share(common, wanted.size(), seen.size()));
        }
        if ((float) wanted.size() / seen.size() <= best) {
          // Even with all of them the part would have too much beside.
          break;
        }
      }
    }
    return best;
  }
}
