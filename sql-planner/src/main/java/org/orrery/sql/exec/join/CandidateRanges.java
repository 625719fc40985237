package org.orrery.sql.exec.join;

import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** The candidates for one left row, as parts of the indexes' arrays of rows. Used by one thread. */
final class CandidateRanges {

  /**
   * An index's array of rows.
   *
   * @param undecided null where rows that have a partner still count
   * @param isExact whether a range has no row twice, and none of another key
   */
  record Source(int[] rows, @Nullable UndecidedRows undecided, boolean isExact) {}

  private final @Nullable BitSet decided;
  private final boolean isOneEnough;
  private Source[] sources = new Source[4];
  private int[] froms = new int[4];
  private int[] tos = new int[4];
  private int count;
  private int current;
  private boolean isEndNext;

  /**
   * Ranges in which the rows of {@code decided}, if it is given, are passed over.
   *
   * @param isOneEnough whether one partner decides a left row. A range is then read from both ends
   *     in turn: its extremes are the likeliest to pass an inequality or a tie-break
   */
  CandidateRanges(@Nullable BitSet decided, boolean isOneEnough) {
    this.decided = decided;
    this.isOneEnough = isOneEnough;
  }

  Source source(int[] rows, boolean isExact) {
    return new Source(rows, decided == null ? null : UndecidedRows.of(rows, decided), isExact);
  }

  void clear() {
    count = 0;
    current = 0;
    isEndNext = false;
  }

  void add(Source source, int from, int to) {
    if (from >= to) {
      return;
    }
    if (count == sources.length) {
      sources = Arrays.copyOf(sources, 2 * count);
      froms = Arrays.copyOf(froms, 2 * count);
      tos = Arrays.copyOf(tos, 2 * count);
    }
    sources[count] = source;
    froms[count] = from;
    tos[count++] = to;
  }

  /** How many ranges there are. */
  int count() {
    return count;
  }

  /** How many rows the ranges from one on have. */
  long rowsFrom(int range) {
    long rows = 0;
    for (int i = range; i < count; i++) {
      rows += tos[i] - froms[i];
    }
    return rows;
  }

  /** Takes the ranges from one up to another out. */
  void remove(int from, int to) {
    if (from < to) {
      System.arraycopy(sources, to, sources, from, count - to);
      System.arraycopy(froms, to, froms, from, count - to);
      System.arraycopy(tos, to, tos, from, count - to);
      count -= to - from;
    }
  }

  /** Whether no row is there twice, and none is of another key. */
  boolean areExact() {
    return count == 0 || (count == 1 && sources[0].isExact());
  }

  /** Takes the next row out; {@link JoinTable#NONE} at the end. */
  int next() {
    for (; current < count; current++) {
      int place = froms[current];
      UndecidedRows undecided = sources[current].undecided();
      if (undecided != null && place < tos[current]) {
        place = undecided.from(place);
      }
      if (place != JoinTable.NONE && place < tos[current]) {
        if (isEndNext) {
          place = --tos[current];
        } else {
          froms[current] = place + 1;
        }
        isEndNext = isOneEnough && !isEndNext;
        return sources[current].rows()[place];
      }
    }
    return JoinTable.NONE;
  }
}
