package org.orrery.data.regex;

import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the matches of one expression in one text after another. Positions are indexes of the array
 * in which the text lies. Thread: one. {@link #occurs} allocates nothing for an expression without
 * look-around and back references, once its automaton knows the states.
 */
public final class RegexMatcher {

  private final Regex regex;
  private final MatchedText text;
  private final Captures captures;

  /** Where matches may begin, counted from the start of the text. */
  private final BitSet starts = new BitSet();

  private boolean areStartsKnown;
  private boolean isDivided;
  private int searchFrom;
  private int matchStart;
  private int matchEnd;

  RegexMatcher(Regex regex, Runnable checkCancelled) {
    this.regex = regex;
    this.text = new MatchedText(regex, checkCancelled);
    this.captures = new Captures(regex, text);
  }

  /** Begins with another text of UTF-8, which must not change meanwhile. */
  public RegexMatcher reset(byte[] data, int offset, int length) {
    text.reset(data, offset, length);
    areStartsKnown = false;
    searchFrom = offset;
    return this;
  }

  /** Begins with another text. */
  public RegexMatcher reset(String string) {
    byte[] data = string.getBytes(StandardCharsets.UTF_8);
    return reset(data, 0, data.length);
  }

  /** The number of capturing groups. */
  public int groupCount() {
    return regex.groupCount();
  }

  /** Whether the expression matches anywhere. */
  public boolean occurs() {
    Dfa test = regex.test();
    int from = test.isBackward() ? text.end() : text.start();
    int limit = test.isBackward() ? text.start() : text.end();
    return test.scan(text, from, limit, true, Dfa.ANYWHERE) != Dfa.NO_MATCH
        && (!regex.hasReferences() || find());
  }

  /** Lets the next search begin so many characters later; constraints still see all the text. */
  public void skip(int characters) {
    for (int i = 0; i < characters && searchFrom <= text.end(); i++) {
      searchFrom = text.after(searchFrom);
    }
  }

  /** Finds the next match, which begins at or after the end of the last one. */
  public boolean find() {
    for (int start = nextStart(searchFrom); start >= 0; start = nextStart(start + 1)) {
      if (matchesAt(start)) {
        searchFrom = matchEnd > start ? matchEnd : text.after(matchEnd);
        return true;
      }
    }
    return false;
  }

  private int nextStart(int from) {
    if (regex.isTiedToStart()) {
      return from == text.start() ? from : -1;
    }
    if (!areStartsKnown) {
      text.markMatches(regex.starts(), starts);
      areStartsKnown = true;
    }
    int next = starts.nextSetBit(from - text.start());
    return next < 0 ? -1 : text.start() + next;
  }

  private boolean matchesAt(int start) {
    isDivided = regex.hasReferences();
    matchStart = start;
    matchEnd = Dfa.NO_MATCH;
    do {
      matchEnd = regex.root().nextEnd(text, start, text.end(), matchEnd, Dfa.ANYWHERE);
    } while (matchEnd != Dfa.NO_MATCH && isDivided && !captures.divide(start, matchEnd));
    return matchEnd != Dfa.NO_MATCH;
  }

  /** Where a group of the last match begins; negative if it took no part. Group 0 is the match. */
  public int start(int group) {
    return group == 0 ? matchStart : divided().start(group);
  }

  /** Where a group of the last match ends. */
  public int end(int group) {
    return group == 0 ? matchEnd : divided().end(group);
  }

  /** The text of a group of the last match; null if it took no part. */
  public @Nullable String group(int group) {
    int start = start(group);
    return start < 0
        ? null
        : new String(text.data(), start, end(group) - start, StandardCharsets.UTF_8);
  }

  private Captures divided() {
    if (!isDivided) {
      captures.divide(matchStart, matchEnd);
      isDivided = true;
    }
    return captures;
  }
}
