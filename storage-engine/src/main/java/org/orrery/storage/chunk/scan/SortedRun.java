package org.orrery.storage.chunk.scan;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.chunk.container.SeenRows;
import org.orrery.storage.chunk.index.DeletedStretches;
import org.orrery.storage.chunk.index.IndexPlace;
import org.orrery.storage.mvcc.StagedDeletes;
import org.orrery.storage.segment.StoredOrder;

/**
 * Rows of a container in the order of an index's columns, ascending with NULLs last, walked from
 * either end of a part of them. Where the direction turns at a column, each group of entries that
 * are equal before that column is walked from its far end. One use, one thread.
 */
abstract class SortedRun {

  /** Fewer deleted entries in a row are passed one by one. */
  private static final int STRETCH_MIN = 24;

  private static final Turn[] NO_TURNS = {};

  private final SeenRows seen;

  /** Values of the index's columns; one of their rows is the current entry. */
  final Vector[] keys;

  /** Where in {@link #keys} the present entry is. */
  int keyRow;

  private int position;
  private int left;
  private int step;
  private Turn[] turns = NO_TURNS;

  /** How many turns the walk has taken. */
  private int depth;

  /** A turn of the direction, and where the walk goes on behind the present group. */
  private static final class Turn {
    /** What the group's entries begin with. */
    final Vector[] values;

    int position;
    int left;

    Turn(int column) {
      this.values = new Vector[column];
    }
  }

  SortedRun(SeenRows seen, Vector[] keys) {
    this.seen = seen;
    this.keys = keys;
  }

  /** Goes to the first entry of a part that the snapshot sees; false when there is none. */
  final boolean begin(IndexPlace.Window part, IndexOrder order) {
    if (turns.length < order.turns().size()) {
      turns = new Turn[order.turns().size()];
      Arrays.setAll(turns, i -> new Turn(order.turns().get(i)));
    }
    int from = place(part.start());
    int to = place(part.end());
    left = Math.max(0, to - from);
    step = order.isDescending() ? -1 : 1;
    position = order.isDescending() ? to : from - 1;
    depth = 0;
    return next();
  }

  /** Goes to the next entry that the snapshot sees; false when there is none. */
  final boolean next() {
    while (true) {
      if (walk()) {
        if (depth == turns.length) {
          return true;
        }
        enter(turns[depth++]);
      } else if (depth == 0) {
        return false;
      } else {
        Turn over = turns[--depth];
        position = over.position;
        left = over.left;
        step = -step;
      }
    }
  }

  /**
   * Passes the entries that begin with the values of the present one, which are noted; gives their
   * number.
   */
  final int passGroup(Vector[] values) {
    int others = Math.min(left, othersOfGroup(values));
    position += step * others;
    left -= others;
    return others;
  }

  /** Turns around behind the group of the present entry. */
  private void enter(Turn turn) {
    int others = Math.min(left, othersOfGroup(turn.values));
    turn.position = position + step * others;
    turn.left = left - others;
    position = turn.position + step;
    left = others + 1;
    step = -step;
  }

  /** How many entries that follow the present one begin with the same values, which are noted. */
  private int othersOfGroup(Vector[] values) {
    for (int i = 0; i < values.length; i++) {
      if (values[i] == null) {
        values[i] = Vector.allocate(keys[i].kind(), 1);
      }
      values[i].clear();
      values[i].copyFrom(keys[i], keyRow, 0);
    }
    var end = new IndexPlace(values, step > 0);
    if (left == 0 || isBefore(position + step, end) != end.isBehind()) {
      return 0;
    }
    return step > 0 ? place(end) - 1 - position : position - place(end);
  }

  /** Goes on in the present direction to an entry that the snapshot sees; false at the end. */
  private boolean walk() {
    for (int unseen = 1; left > 0; unseen++) {
      left--;
      position += step;
      if (seen.sees(rowAt(position))) {
        read(position);
        return true;
      }
      if (unseen % STRETCH_MIN == 0 && seen.isDeleted(rowAt(position))) {
        passDeleted(null);
      } else if (unseen % STRETCH_MIN == 0 && seen.isOwnDelete(rowAt(position))) {
        passDeleted(seen.ownMark());
      }
    }
    return false;
  }

  /**
   * Goes from a deleted entry to the last of the deleted entries that follow it.
   *
   * @param own the reader's deletes, which then count too
   */
  private void passDeleted(StagedDeletes.@Nullable Mark own) {
    DeletedStretches known = stretches();
    int start = position;
    int passed = Math.min(left, known.length(position + step, step < 0, seen.readTimestamp(), own));
    left -= passed;
    position += step * passed;
    int walked = 0;
    for (; left > 0 && isDeleted(rowAt(position + step), own != null); left--) {
      position += step;
      walked++;
    }
    if (walked >= STRETCH_MIN) {
      known.add(Math.min(start, position), Math.max(start, position), seen.readTimestamp(), own);
    }
  }

  private boolean isDeleted(int row, boolean countsOwn) {
    return (countsOwn && seen.isOwnDelete(row)) || seen.isDeleted(row);
  }

  /** What the readers of these entries have found deleted. */
  abstract DeletedStretches stretches();

  /** The id of the present entry's row. */
  final long name() {
    return seen.name(rowAt(position));
  }

  /** Compares the present entries; {@code descending} has the direction of each column. */
  final int compare(SortedRun other, boolean[] descending) {
    for (int i = 0; i < keys.length; i++) {
      int order =
          StoredOrder.compare(IndexPlace.ASCENDING, keys[i], keyRow, other.keys[i], other.keyRow);
      if (order != 0) {
        return order > 0 == descending[i] ? -1 : 1;
      }
    }
    return 0;
  }

  /** How many entries lie before a place. */
  abstract int place(IndexPlace place);

  /**
   * Finds a place among the entries {@code [from, to)}. The place is known to be one of them or the
   * end.
   */
  final int placeWithin(IndexPlace place, int from, int to) {
    int low = from;
    int high = to;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isBefore(middle, place)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Whether an entry lies before a place. */
  boolean isBefore(int entry, IndexPlace place) {
    read(entry);
    return place.isAfter(keys, keyRow);
  }

  /** The container's row that an entry is about. */
  abstract int rowAt(int entry);

  /** Puts an entry's values into {@link #keys}. */
  abstract void read(int entry);
}
