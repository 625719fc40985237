package org.orrery.data.term;

import java.util.Arrays;
import org.orrery.base.limit.HeapGuard;

/**
 * Terms of rows, or where their values begin and end, with the numbers of the rows. Grows as
 * needed; one thread.
 */
public final class TermList {

  /** Callers keep the list short, but only between rows. */
  private static final int LONG_ROW_TERMS = 1 << 16;

  /** A term here, and while the list is sorted. */
  private static final long TERM_BYTES = 64;

  private final boolean hasEnds;
  private long[] firsts = new long[64];
  private long[] lasts = new long[0];
  private int[] rows = new int[64];
  private int count;
  private int row;
  private int rowStart;

  /** Entries of a kind. */
  public TermList(TermKind kind) {
    hasEnds = kind.isSpan();
    lasts = new long[hasEnds ? 64 : 0];
  }

  /** Goes on with a row. */
  public void begin(int number) {
    row = number;
    rowStart = count;
  }

  /** Adds a term of the row. */
  void add(long term) {
    add(term, 0);
  }

  /** Adds where the row's value begins and ends. */
  void add(long first, long last) {
    if (count == rows.length) {
      makeRoom();
    }
    firsts[count] = first;
    if (hasEnds) {
      lasts[count] = last;
    }
    rows[count++] = row;
  }

  /** A long text repeats few trigrams very often, so dropping these may be enough. */
  private void makeRoom() {
    if (count - rowStart >= LONG_ROW_TERMS) {
      end();
    }
    if (count > rows.length / 2) {
      int room = 2 * rows.length;
      if (count - rowStart >= LONG_ROW_TERMS) {
        HeapGuard.require(TERM_BYTES * room);
      }
      firsts = Arrays.copyOf(firsts, room);
      rows = Arrays.copyOf(rows, room);
      lasts = hasEnds ? Arrays.copyOf(lasts, room) : lasts;
    }
  }

  /** Whether the row has no terms so far. */
  boolean isWithout() {
    return count == rowStart;
  }

  /** Ends a row: each of its terms stays once. */
  public void end() {
    if (hasEnds || count - rowStart < 2) {
      return;
    }
    Arrays.sort(firsts, rowStart, count);
    int kept = rowStart + 1;
    for (int i = kept; i < count; i++) {
      if (firsts[i] != firsts[kept - 1]) {
        firsts[kept++] = firsts[i];
      }
    }
    count = kept;
  }

  /** Forgets all entries. */
  public void clear() {
    count = 0;
    rowStart = 0;
  }

  /** Number of entries. */
  public int count() {
    return count;
  }

  /** The terms, or where values begin; the first {@link #count()} are valid. */
  public long[] firsts() {
    return firsts;
  }

  /** Where values end; none of terms. */
  public long[] lasts() {
    return lasts;
  }

  /** The row of each entry. */
  public int[] rows() {
    return rows;
  }
}
