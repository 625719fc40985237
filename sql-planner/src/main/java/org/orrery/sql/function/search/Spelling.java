package org.orrery.sql.function.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The words and affixes of an Ispell or Hunspell dictionary. The catalog stores this record, in a
 * form that look-ups use as it is. Words and affixes carry marks, one character each: the constants
 * here, and from {@link #CLASS_FIRST} on the classes of affixes that a word takes.
 *
 * @param words the marks of each base form
 * @param prefixes by the text that they add
 * @param suffixes by the text that they add
 * @param hasCompounds whether words may be made of others
 */
public record Spelling(
    Map<String, String> words,
    Map<String, List<Affix>> prefixes,
    Map<String, List<Affix>> suffixes,
    boolean hasCompounds) {

  /** May be the first part of a compound. */
  static final char BEGIN = 'B';

  /** May be an inner part of a compound. */
  static final char MIDDLE = 'M';

  /** May be the last part of a compound. */
  static final char LAST = 'L';

  /** Stands only in compounds. */
  static final char ONLY = 'O';

  /** An affix that no part of a compound takes. */
  static final char FORBIDDEN = 'F';

  /** An affix that goes with such an affix at the word's other end. */
  static final char CROSS = 'X';

  /** The mark of the first class of affixes. */
  static final int CLASS_FIRST = 'a';

  /** The place of a word that is no part of a compound. */
  private static final char ALONE = ' ';

  /** Longer words are unknown, as in PostgreSQL. */
  private static final int WORD_LENGTH_MAX = 256;

  /** Ways to split a compound that are tried; their number can double with each letter. */
  private static final int SPLITS_MAX = 1_024;

  public Spelling {
    words = Map.copyOf(words);
    prefixes = Map.copyOf(prefixes);
    suffixes = Map.copyOf(suffixes);
  }

  /**
   * A prefix or a suffix.
   *
   * @param mark the mark of the words that take it
   * @param stripped what it replaces
   * @param condition what the base form must have at that end: for each letter, a dot for any, the
   *     letters that may stand there, or a {@code ^} and the letters that may not
   */
  public record Affix(int mark, String stripped, List<String> condition, String marks) {
    private boolean allows(String base, boolean isSuffix) {
      int start = isSuffix ? base.length() - condition.size() : 0;
      if (condition.size() > base.length()) {
        return false;
      }
      for (int i = 0; i < condition.size(); i++) {
        String letters = condition.get(i);
        if (!letters.equals(".")
            && has(letters, base.charAt(start + i)) == letters.startsWith("^")) {
          return false;
        }
      }
      return true;
    }

    /** An affix at an inner end of a part needs the mark of that place. */
    private boolean fits(char place, boolean isSuffix) {
      return place == ALONE
          ? !has(marks, ONLY)
          : !has(marks, FORBIDDEN) && (place == (isSuffix ? LAST : BEGIN) || has(marks, place));
    }
  }

  static boolean has(String marks, int mark) {
    return marks.indexOf(mark) >= 0;
  }

  /** Each way to read a word: as a base form, or as the base forms of its parts. */
  List<List<String>> readings(String word) {
    var readings = new ArrayList<List<String>>();
    if (word.length() > WORD_LENGTH_MAX) {
      return readings;
    }
    bases(word, ALONE).forEach(base -> readings.add(List.of(base)));
    var splits = new ArrayList<List<String>>();
    if (hasCompounds) {
      split(word, List.of(), 0, 0, splits);
    }
    for (List<String> parts : splits) {
      for (String base : parts.size() > 1 ? bases(parts.getLast(), LAST) : List.<String>of()) {
        readings.add(joined(parts.subList(0, parts.size() - 1), List.of(base)));
      }
    }
    return readings;
  }

  private static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /** Whether a base form may stand at a place, and has a mark unless that is 0. */
  private boolean isWord(String base, int mark, char place) {
    String marks = words.get(base);
    return marks != null
        && (place == ALONE ? !has(marks, ONLY) : has(marks, place))
        && (mark == 0 || has(marks, mark));
  }

  /** The base forms of a word: itself, without a prefix, without a suffix, and without both. */
  private List<String> bases(String word, char place) {
    var bases = new ArrayList<String>();
    add(bases, word, 0, place);
    addWithoutPrefix(bases, word, place, null, word.length());
    for (int end = word.length(); end >= 0; end--) {
      for (Affix suffix : suffixes.getOrDefault(word.substring(end), List.of())) {
        String base = word.substring(0, end) + suffix.stripped;
        if (suffix.fits(place, true) && suffix.allows(base, true)) {
          add(bases, base, suffix.mark, place);
          addWithoutPrefix(bases, base, place, suffix, end);
        }
      }
    }
    return bases;
  }

  /** {@code kept} is the number of letters that the suffix has left of the word. */
  private void addWithoutPrefix(
      List<String> bases, String word, char place, @Nullable Affix suffix, int kept) {
    for (int start = 0; start <= word.length(); start++) {
      for (Affix prefix : prefixes.getOrDefault(word.substring(0, start), List.of())) {
        String base = prefix.stripped + word.substring(start);
        if (prefix.fits(place, false)
            && prefix.allows(base, false)
            && (suffix == null || kept + prefix.stripped.length() > start)) {
          // Of two affixes that go together PostgreSQL does not ask whether the word takes them.
          boolean isPair = suffix != null && has(suffix.marks, CROSS) && has(prefix.marks, CROSS);
          add(bases, base, isPair ? 0 : prefix.mark, place);
        }
      }
    }
  }

  private void add(List<String> bases, String base, int mark, char place) {
    if (isWord(base, mark, place) && (bases.isEmpty() || !bases.getLast().equals(base))) {
      bases.add(base);
    }
  }

  /**
   * Adds ways to split a word from {@code from} on; the last part of each is the rest of the word.
   * The first way always takes the shortest part, and the others branch off from it.
   *
   * @param before the parts before {@code from}
   * @param shortest the next part must end behind this place
   */
  private void split(
      String word, List<String> before, int from, int shortest, List<List<String>> splits) {
    if (splits.size() >= SPLITS_MAX) {
      return;
    }
    int own = splits.size();
    splits.add(before);
    List<String> parts = before;
    int start = from;
    for (int end = Math.max(from, shortest) + 1; end < word.length(); end++) {
      String part = word.substring(start, end);
      if (isWord(part, 0, start == 0 ? BEGIN : MIDDLE)) {
        split(word, parts, start, end, splits);
        parts = joined(parts, List.of(part));
        start = end;
      } else if (endsInJoint(part) || beginsWithJoint(word.substring(end))) {
        List<String> bases = bases(part, MIDDLE);
        if (!bases.isEmpty()) {
          split(word, joined(parts, bases), end, end + 1, splits);
        }
      }
    }
    splits.set(own, joined(parts, List.of(word.substring(start))));
  }

  /** Whether a part ends in a suffix that may stand inside a compound. */
  private boolean endsInJoint(String part) {
    return IntStream.range(1, part.length()).anyMatch(at -> isJoint(suffixes, part.substring(at)));
  }

  private boolean beginsWithJoint(String rest) {
    return IntStream.range(1, rest.length())
        .anyMatch(at -> isJoint(prefixes, rest.substring(0, at)));
  }

  private static boolean isJoint(Map<String, List<Affix>> affixes, String text) {
    return affixes.getOrDefault(text, List.of()).stream()
        .anyMatch(
            each -> has(each.marks, BEGIN) || has(each.marks, MIDDLE) || has(each.marks, LAST));
  }
}
