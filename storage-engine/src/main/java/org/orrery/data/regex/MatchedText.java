package org.orrery.data.regex;

import java.util.BitSet;

/** The UTF-8 text that is being matched. Positions are indexes of {@link #data()}. */
final class MatchedText {

  /** Bytes read, or steps visited, between two looks whether the statement was cancelled. */
  private static final int WORK_PER_CHECK = 1 << 18;

  private static final byte[] EMPTY = {};

  private final Regex regex;
  private final Runnable checkCancelled;

  /** For each look-around, the positions from {@link #start} at which its body matches. */
  private final BitSet[] lookMatches;

  private final BitSet knownLooks = new BitSet();
  private byte[] data = EMPTY;
  private int start;
  private int end;
  private long work;

  MatchedText(Regex regex, Runnable checkCancelled) {
    this.regex = regex;
    this.checkCancelled = checkCancelled;
    this.lookMatches = new BitSet[regex.lookaroundCount()];
    for (int i = 0; i < lookMatches.length; i++) {
      lookMatches[i] = new BitSet();
    }
  }

  void reset(byte[] text, int offset, int length) {
    data = text;
    start = offset;
    end = offset + length;
    knownLooks.clear();
  }

  byte[] data() {
    return data;
  }

  int start() {
    return start;
  }

  int end() {
    return end;
  }

  /** Where the character at a position ends. */
  int after(int at) {
    int next = at + 1;
    while (next < end && isContinuation(data[next])) {
      next++;
    }
    return next;
  }

  /** Where the character before a position begins. */
  int before(int at) {
    int previous = at - 1;
    while (previous > start && isContinuation(data[previous])) {
      previous--;
    }
    return previous;
  }

  private static boolean isContinuation(byte b) {
    return (b & 0xc0) == 0x80;
  }

  int codePointAt(int at) {
    int c = data[at];
    if (c >= 0) {
      return c;
    }
    int length = Math.min(4, after(at) - at);
    c &= 0x7f >> length;
    for (int i = 1; i < length; i++) {
      c = c << 6 | (data[at + i] & 0x3f);
    }
    return Math.min(c, Character.MAX_CODE_POINT);
  }

  /** Whether a look-around holds at a position. One pass answers for all positions of a text. */
  boolean holds(int lookaround, int at) {
    BitSet matches = lookMatches[lookaround];
    if (!knownLooks.get(lookaround)) {
      markMatches(regex.lookaround(lookaround), matches);
      knownLooks.set(lookaround);
    }
    return matches.get(at - start) != regex.isNegated(lookaround);
  }

  /** Reads the whole text, and marks where matches end, counting from {@link #start}. */
  void markMatches(Dfa search, BitSet marks) {
    marks.clear();
    boolean isBackward = search.isBackward();
    search.scan(
        this,
        isBackward ? end : start,
        isBackward ? start : end,
        false,
        at -> {
          marks.set(at - start);
          return false;
        });
  }

  /** Counts work, and now and then throws {@code 57014} if the statement was cancelled. */
  void spend(int amount) {
    work += amount + 16;
    if (work > WORK_PER_CHECK) {
      work = 0;
      checkCancelled.run();
    }
  }
}
