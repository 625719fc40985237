package org.orrery.sql.exec.join;

import java.util.Arrays;
import java.util.function.IntToLongFunction;

/** The greatest end in each block of a {@link BandIndex}'s rows, as a binary tree. Immutable. */
final class BlockReaches {

  static final int BLOCK_ROWS = 16;

  /**
   * Node 1 is the root; the children of node n are 2n and 2n + 1; the later half are the blocks.
   */
  private final long[] tree;

  private final int firstLeaf;

  BlockReaches(int rowCount, IntToLongFunction endOf) {
    this.firstLeaf = 2 * Integer.highestOneBit(Math.max(1, rowCount / BLOCK_ROWS));
    this.tree = new long[2 * firstLeaf];
    Arrays.fill(tree, Long.MIN_VALUE);
    for (int i = 0; i < rowCount; i++) {
      int leaf = firstLeaf + i / BLOCK_ROWS;
      tree[leaf] = Math.max(tree[leaf], endOf.applyAsLong(i));
    }
    for (int node = firstLeaf - 1; node > 0; node--) {
      tree[node] = Math.max(tree[2 * node], tree[2 * node + 1]);
    }
  }

  long retainedBytes() {
    return (long) Long.BYTES * tree.length;
  }

  /**
   * Where the first block from a row's block on begins that reaches a value; {@link
   * Integer#MAX_VALUE} when none does.
   */
  int firstReaching(int row, long value) {
    int node = firstLeaf + row / BLOCK_ROWS;
    while (tree[node] < value) {
      // The largest subtree that begins behind this one.
      node = (node + 1) >> Integer.numberOfTrailingZeros(node + 1);
      if (node == 1) {
        return Integer.MAX_VALUE;
      }
    }
    while (node < firstLeaf) {
      node = tree[2 * node] >= value ? 2 * node : 2 * node + 1;
    }
    return (node - firstLeaf) * BLOCK_ROWS;
  }
}
