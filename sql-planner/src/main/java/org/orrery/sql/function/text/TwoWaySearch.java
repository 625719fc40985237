package org.orrery.sql.function.text;

import java.util.Arrays;

/**
 * Finds bytes in linear time and without memory, however repetitive they are: Crochemore and
 * Perrin, "Two-way string-matching", 1991. The wanted bytes are cut in two. A mismatch in the right
 * part moves them past it, and one in the left part by a whole period.
 */
final class TwoWaySearch {

  private record Suffix(int start, int period) {}

  private final byte[] part;
  private final int start;
  private final int length;

  /** For the {@code length} bytes from {@code part[start]} on; at least one. */
  TwoWaySearch(byte[] part, int start, int length) {
    this.part = part;
    this.start = start;
    this.length = length;
  }

  /** Where they first stand within {@code [from, end)} of a text, or -1. */
  int find(byte[] text, int from, int end) {
    Suffix ascending = greatestSuffix(1);
    Suffix descending = greatestSuffix(-1);
    Suffix right = ascending.start > descending.start ? ascending : descending;
    int cut = right.start;
    boolean isPeriodic = ByteSearch.isAt(part, start + right.period, part, start, cut);
    int step = isPeriodic ? right.period : Math.max(cut, length - cut) + 1;
    int known = 0;
    for (int at = from; at <= end - length; ) {
      int first = Math.max(cut, known);
      int differs =
          Arrays.mismatch(text, at + first, at + length, part, start + first, start + length);
      if (differs >= 0) {
        at += first + differs - cut + 1;
        known = 0;
      } else if (known >= cut
          || ByteSearch.isAt(text, at + known, part, start + known, cut - known)) {
        return at;
      } else {
        at += step;
        known = isPeriodic ? length - step : 0;
      }
    }
    return -1;
  }

  /** The suffix that is last in the order of bytes, or with a sign of -1 in the opposite one. */
  private Suffix greatestSuffix(int sign) {
    int best = 0;
    int rival = 1;
    int equal = 0;
    int period = 1;
    while (rival + equal < length) {
      int order = sign * (part[start + rival + equal] - part[start + best + equal]);
      if (order > 0) {
        best = rival++;
        equal = 0;
        period = 1;
      } else if (order < 0) {
        rival += equal + 1;
        equal = 0;
        period = rival - best;
      } else if (++equal == period) {
        rival += period;
        equal = 0;
      }
    }
    return new Suffix(best, period);
  }
}
