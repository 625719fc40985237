package org.orrery.sql.exec.join;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.VectorCopy;

/**
 * Puts the left rows without a partner between the pairs of an outer join, so that the left rows
 * keep their order. SQL does not promise that, but PostgreSQL's nested loops do it, and ORMs build
 * sorted JSON arrays on it. Pairs must come in the order of their left rows.
 */
final class PaddedInOrder {

  private static final int NO_PAIR = -1;

  private final List<SqlType> types;
  private final int leftWidth;
  private final Queue<Batch> waiting = new ArrayDeque<>(2);

  /** How many selected rows of the left batch have been given, padded or in a pair. */
  private int givenCount;

  PaddedInOrder(List<SqlType> types, int leftWidth) {
    this.types = types;
    this.leftWidth = leftWidth;
  }

  /** Begins a left batch. */
  void start() {
    givenCount = 0;
    waiting.clear();
  }

  /** How many selected rows of the left batch need no padding any more. */
  int givenCount() {
    return givenCount;
  }

  boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  /** Rows that {@link #merged} had no room for; null for none. */
  @Nullable Batch waiting() {
    return waiting.poll();
  }

  /**
   * Some pairs, at least one, with the left rows that they have passed over.
   *
   * @param leftPositions the left row of each position of the pairs
   */
  Batch merged(Batch left, Batch pairs, int[] leftPositions) {
    int first = givenCount;
    int paddedCount = 0;
    for (int i = 0; i < pairs.size(); i++) {
      int position = leftPositions[pairs.position(i)];
      for (; givenCount < left.size() && left.position(givenCount) <= position; givenCount++) {
        paddedCount += left.position(givenCount) < position ? 1 : 0;
      }
    }
    if (paddedCount == 0) {
      return pairs;
    }
    int total = pairs.size() + paddedCount;
    int next = first;
    int pair = 0;
    for (int done = 0; done < total; done += Batch.ROWS_MAX) {
      var lefts = new int[Math.min(Batch.ROWS_MAX, total - done)];
      var sources = new int[lefts.length];
      for (int row = 0; row < lefts.length; row++) {
        int position = leftPositions[pairs.position(pair)];
        boolean isPadded = next < givenCount && left.position(next) < position;
        lefts[row] = isPadded ? left.position(next) : position;
        sources[row] = isPadded ? NO_PAIR : pairs.position(pair++);
        next += next < givenCount && left.position(next) <= position ? 1 : 0;
      }
      waiting.add(rows(left, lefts, pairs, sources));
    }
    return waiting.remove();
  }

  private Batch rows(Batch left, int[] lefts, Batch pairs, int[] sources) {
    var columns = new Vector[types.size()];
    for (int column = 0; column < columns.length; column++) {
      columns[column] =
          column < leftWidth
              ? VectorCopy.picked(left.column(column), lefts, lefts.length)
              : padded(pairs.column(column), sources);
    }
    return new Batch(columns, lefts.length);
  }

  /** Picks any value for the padded rows, which costs no copy of a string, and then hides it. */
  private static Vector padded(Vector values, int[] sources) {
    var positions = new int[sources.length];
    for (int row = 0; row < positions.length; row++) {
      positions[row] = Math.max(0, sources[row]);
    }
    Vector picked = VectorCopy.picked(values, positions, positions.length);
    for (int row = 0; row < positions.length; row++) {
      if (sources[row] == NO_PAIR) {
        picked.setNull(row);
      }
    }
    return picked;
  }
}
