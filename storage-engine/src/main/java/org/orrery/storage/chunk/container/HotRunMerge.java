package org.orrery.storage.chunk.container;

import java.util.Arrays;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.storage.chunk.index.IndexPlace;
import org.orrery.storage.hot.HotColumn;
import org.orrery.storage.segment.StoredOrder;

/**
 * Merges sorted runs of hot rows. Long stretches of one run, such as the rows of a series, are
 * passed in growing steps. Where the runs take turns row by row, as with very many series, each
 * comparison would wait for memory. Then the keys are gathered a block at a time. One thread.
 */
final class HotRunMerge {
  /** After so many turns of both runs, the merge looks at how far it has come. */
  private static final int TRIED_TURNS = 64;

  /** So many keys are gathered and compared in the time of one turn's searches. */
  private static final int ROWS_A_TURN = 32;

  private final HotColumn[] columns;
  private final Vector[] key;
  private final Vector[] room;

  HotRunMerge(HotColumn[] columns) {
    this.columns = columns;
    key = vectors(1);
    room = vectors(1);
  }

  private Vector[] vectors(int capacity) {
    var vectors = new Vector[columns.length];
    Arrays.setAll(vectors, i -> Vector.allocate(columns[i].kind(), capacity));
    return vectors;
  }

  /** The rows of both runs in order; the older of equal rows comes first. */
  int[] merge(int[] older, int[] newer) {
    var merged = new int[older.length + newer.length];
    int fromOlder = 0;
    int fromNewer = 0;
    for (int turns = 0; fromOlder < older.length && fromNewer < newer.length; turns++) {
      if (turns >= TRIED_TURNS && fromOlder + fromNewer < turns * ROWS_A_TURN) {
        return finish(new Gathered(older, fromOlder), new Gathered(newer, fromNewer), merged);
      }
      int end = passed(older, fromOlder, newer[fromNewer], true);
      System.arraycopy(older, fromOlder, merged, fromOlder + fromNewer, end - fromOlder);
      fromOlder = end;
      if (fromOlder < older.length) {
        end = passed(newer, fromNewer + 1, older[fromOlder], false);
        System.arraycopy(newer, fromNewer, merged, fromOlder + fromNewer, end - fromNewer);
        fromNewer = end;
      }
    }
    return withRests(older, fromOlder, newer, fromNewer, merged);
  }

  private static int[] withRests(
      int[] older, int fromOlder, int[] newer, int fromNewer, int[] merged) {
    System.arraycopy(older, fromOlder, merged, fromOlder + fromNewer, older.length - fromOlder);
    System.arraycopy(newer, fromNewer, merged, older.length + fromNewer, newer.length - fromNewer);
    return merged;
  }

  /** The end of a run's entries that come before a row. */
  private int passed(int[] run, int from, int row, boolean passesEqual) {
    for (int i = 0; i < columns.length; i++) {
      key[i].clear();
      columns[i].readRow(row, key[i], 0);
    }
    int low = from;
    int high = run.length;
    while (low < high) {
      int at = low + Math.min(low - from, high - low) / 2;
      int order = HotColumn.order(columns, run[at], key, room);
      if (order < 0 || (order == 0 && passesEqual)) {
        low = at + 1;
      } else {
        high = at;
      }
    }
    return low;
  }

  private int[] finish(Gathered older, Gathered newer, int[] merged) {
    while (older.hasNext() && newer.hasNext()) {
      mergeBlocks(older, newer, merged);
    }
    return withRests(older.run, older.next, newer.run, newer.next, merged);
  }

  private void mergeBlocks(Gathered older, Gathered newer, int[] merged) {
    for (int at = older.next + newer.next; older.next < older.end && newer.next < newer.end; at++) {
      int order = 0;
      for (int i = 0; i < columns.length && order == 0; i++) {
        order =
            StoredOrder.compare(
                IndexPlace.ASCENDING,
                older.column(i),
                older.next - older.start,
                newer.column(i),
                newer.next - newer.start);
      }
      Gathered least = order <= 0 ? older : newer;
      merged[at] = least.run[least.next++];
    }
  }

  /** A run with the keys of its entries {@code [start, end)}. */
  private final class Gathered {
    final int[] run;
    final Vector[] keys;
    int next;
    int start;
    int end;

    /** Later columns are gathered only once the columns before them have been equal. */
    int columnCount;

    Gathered(int[] run, int next) {
      this.run = run;
      this.next = next;
      end = next;
      keys = vectors(Math.min(Batch.ROWS_MAX, run.length));
    }

    boolean hasNext() {
      if (next == end) {
        start = next;
        end = Math.min(run.length, next + Batch.ROWS_MAX);
        columnCount = 0;
      }
      return next < end;
    }

    Vector column(int index) {
      if (index == columnCount) {
        keys[index].clear();
        columns[index].gather(run, start, end - start, keys[index]);
        columnCount++;
      }
      return keys[index];
    }
  }
}
