package org.orrery.storage.chunk.index;

import java.util.Arrays;

/** The wanted rows of one block, as ascending stretches of neighbours. One thread. */
public final class RowStretches {
  /** The first row of each stretch, then the row behind it. */
  private int[] edges = new int[2];

  private int edgeCount;
  private int rowCount;

  void clear() {
    edgeCount = 0;
    rowCount = 0;
  }

  /** Adds the rows {@code [from, to)}, which lie behind all others. */
  void add(int from, int to) {
    rowCount += to - from;
    if (edgeCount > 0 && edges[edgeCount - 1] == from) {
      edges[edgeCount - 1] = to;
      return;
    }
    if (edgeCount == edges.length) {
      edges = Arrays.copyOf(edges, 4 * edgeCount);
    }
    edges[edgeCount++] = from;
    edges[edgeCount++] = to;
  }

  /** How many stretches there are. */
  public int size() {
    return edgeCount / 2;
  }

  /** The rows of all stretches. */
  public int rowCount() {
    return rowCount;
  }

  /** The first row of a stretch. */
  public int from(int stretch) {
    return edges[2 * stretch];
  }

  /** The row behind a stretch. */
  public int to(int stretch) {
    return edges[2 * stretch + 1];
  }
}
