package org.orrery.storage.chunk.index;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.term.TermList;
import org.orrery.data.term.TermQuery;
import org.roaringbitmap.RoaringBitmap;

/**
 * Entries of an index by terms in their order: by term, or by where values begin, then by row.
 * Immutable.
 *
 * @param firsts the terms, or where values begin
 * @param lasts where values end; none of terms
 * @param rows the row of each entry
 * @param farthest the greatest of each {@link #PIECE} of {@code lasts}
 */
public record TermRun(long[] firsts, long[] lasts, int[] rows, long[] farthest) {

  private static final int PIECE = 64;

  private record Numbers(long[] values) implements ColumnOrder.Column {
    @Override
    public PhysicalKind kind() {
      return PhysicalKind.LONG;
    }

    @Override
    public void read(int from, int count, Vector target) {
      System.arraycopy(values, from, ((LongVector) target).values(), 0, count);
    }
  }

  /** The entries of a list, whose rows are ascending. */
  public static TermRun of(TermList list) {
    int count = list.count();
    int[] order =
        ColumnOrder.of(
            List.of(new Numbers(list.firsts())), count, IntStream.range(0, count).toArray());
    boolean hasLasts = list.lasts().length > 0;
    var firsts = new long[count];
    var lasts = new long[hasLasts ? count : 0];
    var rows = new int[count];
    for (int i = 0; i < count; i++) {
      firsts[i] = list.firsts()[order[i]];
      rows[i] = list.rows()[order[i]];
      if (hasLasts) {
        lasts[i] = list.lasts()[order[i]];
      }
    }
    return new TermRun(firsts, lasts, rows, farthest(lasts));
  }

  private static long[] farthest(long[] lasts) {
    var farthest = new long[(lasts.length + PIECE - 1) / PIECE];
    Arrays.fill(farthest, Long.MIN_VALUE);
    for (int i = 0; i < lasts.length; i++) {
      farthest[i / PIECE] = Math.max(farthest[i / PIECE], lasts[i]);
    }
    return farthest;
  }

  public int count() {
    return rows.length;
  }

  /** Bytes of heap held. */
  long bytes() {
    return (long) count() * (Long.BYTES + Integer.BYTES) + (long) lasts.length * Long.BYTES;
  }

  /** Both runs in one; the rows of {@code newer} come after this run's rows. */
  TermRun merge(TermRun newer) {
    int count = count() + newer.count();
    var allFirsts = new long[count];
    var allLasts = new long[lasts.length + newer.lasts.length];
    var allRows = new int[count];
    int a = 0;
    int b = 0;
    for (int i = 0; i < count; i++) {
      boolean isOlder = b == newer.count() || (a < count() && firsts[a] <= newer.firsts[b]);
      TermRun from = isOlder ? this : newer;
      int at = isOlder ? a++ : b++;
      allFirsts[i] = from.firsts[at];
      allRows[i] = from.rows[at];
      if (allLasts.length > 0) {
        allLasts[i] = from.lasts[at];
      }
    }
    return new TermRun(allFirsts, allLasts, allRows, farthest(allLasts));
  }

  /** This run without the entries of some rows. */
  TermRun without(RoaringBitmap deleted) {
    int[] kept = IntStream.range(0, count()).filter(i -> !deleted.contains(rows[i])).toArray();
    if (kept.length == count()) {
      return this;
    }
    HeapGuard.require(bytes());
    long[] keptLasts = lasts.length == 0 ? lasts : at(lasts, kept);
    int[] keptRows = Arrays.stream(kept).map(i -> rows[i]).toArray();
    return new TermRun(at(firsts, kept), keptLasts, keptRows, farthest(keptLasts));
  }

  private static long[] at(long[] values, int[] positions) {
    return Arrays.stream(positions).mapToLong(i -> values[i]).toArray();
  }

  /** How many entries begin between bounds. */
  int countOf(TermQuery.Entry wanted) {
    return end(wanted) - position(wanted.firstLow(), false);
  }

  private int end(TermQuery.Entry wanted) {
    return position(wanted.firstHigh(), true);
  }

  /** Adds the rows of the wanted entries that are below {@code rowCount}. */
  void find(TermQuery.Entry wanted, int rowCount, RoaringBitmap target) {
    int end = end(wanted);
    for (int i = position(wanted.firstLow(), false); i < end; i++) {
      if (lasts.length > 0) {
        if (i % PIECE == 0 && farthest[i / PIECE] < wanted.lastLow()) {
          i += PIECE - 1;
          continue;
        }
        if (lasts[i] < wanted.lastLow() || lasts[i] > wanted.lastHigh()) {
          continue;
        }
      }
      if (rows[i] < rowCount) {
        target.add(rows[i]);
      }
    }
  }

  /** The first entry that begins at a number or behind it. */
  private int position(long number, boolean isBehind) {
    int low = 0;
    int high = firsts.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (firsts[middle] < number || (isBehind && firsts[middle] == number)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
