package org.orrery.sql.contrib;

import java.util.Arrays;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.BytesVector;

/**
 * The groups of three characters in the words of a text, which begin with two blanks and end with
 * one. Each is a long in the order of the groups. Takes one text after the other, and allocates
 * nothing for ASCII. Thread: one.
 */
final class TextTrigrams {

  private static final int SIZE = 3;
  private static final int LETTER_BITS = 21;
  private static final int LETTER_MASK = (1 << LETTER_BITS) - 1;
  private static final long MASK = ~0L >>> (Long.SIZE - SIZE * LETTER_BITS);
  private static final long BLANKS = (long) ' ' << LETTER_BITS | ' ';

  private int[] letters = new int[0];

  /** Word by word, and whether each is the first of its word. */
  private long[] inOrder = new long[0];

  private boolean[] beginsWord = new boolean[0];
  private int count;

  /** The different ones, ascending. */
  private long[] sorted = new long[0];

  private int distinctCount;
  private int lastOffset = -1;
  private int lastLength;

  /** Turns to another row of the same vector. */
  void read(BytesVector texts, int row) {
    if (texts.offsets()[row] == lastOffset && texts.lengths()[row] == lastLength) {
      return;
    }
    lastOffset = texts.offsets()[row];
    lastLength = texts.lengths()[row];
    split(fold(texts, row));
    System.arraycopy(inOrder, 0, sorted, 0, count);
    Arrays.sort(sorted, 0, count);
    distinctCount = 0;
    for (int i = 0; i < count; i++) {
      if (distinctCount == 0 || sorted[i] != sorted[distinctCount - 1]) {
        sorted[distinctCount++] = sorted[i];
      }
    }
  }

  /** Puts a text in lower case into {@link #letters}, and counts its characters. */
  private int fold(BytesVector texts, int row) {
    makeRoom(lastLength);
    for (int i = 0; i < lastLength; i++) {
      byte each = texts.data()[lastOffset + i];
      if (each < 0) {
        return fold(texts.getString(row));
      }
      letters[i] = Character.toLowerCase(each);
    }
    return lastLength;
  }

  /** Each letter by itself, as {@code lower} does: a dotted capital I stays one letter. */
  private int fold(String text) {
    int length = 0;
    for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
      letters[length++] = Character.toLowerCase(text.codePointAt(at));
    }
    return length;
  }

  private void makeRoom(int length) {
    if (letters.length <= length) {
      // A word has one group more than letters, and all words but the last have a gap behind them.
      int room = Math.max(length + 1, 2 * letters.length);
      letters = new int[room];
      inOrder = HeapGuard.allocate(2L * Long.BYTES * room, () -> new long[room]);
      sorted = new long[room];
      beginsWord = new boolean[room];
    }
  }

  private void split(int length) {
    count = 0;
    boolean isInWord = false;
    for (int at = 0; at <= length; at++) {
      boolean isLetter = at < length && isOfWords(letters[at]);
      if (isLetter || isInWord) {
        long before = isInWord ? inOrder[count - 1] : BLANKS;
        beginsWord[count] = !isInWord;
        inOrder[count++] = (before << LETTER_BITS | (isLetter ? letters[at] : ' ')) & MASK;
      }
      isInWord = isLetter;
    }
  }

  /** Vowel signs belong to words too, as in Hindi and Thai. */
  private static boolean isOfWords(int c) {
    return Character.isAlphabetic(c) || Character.isDigit(c);
  }

  /** How many groups there are, with repetitions. */
  int count() {
    return count;
  }

  int distinctCount() {
    return distinctCount;
  }

  /** The group at a place in the text. */
  long at(int place) {
    return inOrder[place];
  }

  /** Whether a word begins at a place, or the text ends there. */
  boolean isBorder(int place) {
    return place == count || beginsWord[place];
  }

  /** The number of a group among the different ones; negative when the text lacks it. */
  int numberOf(long group) {
    return Arrays.binarySearch(sorted, 0, distinctCount, group);
  }

  /** How many different groups another text has too. */
  int countCommon(TextTrigrams other) {
    int common = 0;
    for (int a = 0, b = 0; a < distinctCount && b < other.distinctCount; ) {
      long own = sorted[a];
      long others = other.sorted[b];
      common += own == others ? 1 : 0;
      a += own <= others ? 1 : 0;
      b += own >= others ? 1 : 0;
    }
    return common;
  }

  /** The characters of one of the different groups. */
  String text(int number) {
    var group = new int[SIZE];
    for (int i = 0; i < SIZE; i++) {
      group[i] = (int) (sorted[number] >>> ((SIZE - 1 - i) * LETTER_BITS)) & LETTER_MASK;
    }
    return new String(group, 0, SIZE);
  }
}
