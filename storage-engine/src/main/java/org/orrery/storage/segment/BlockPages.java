package org.orrery.storage.segment;

import static org.orrery.storage.segment.SegmentFormat.PAGE_BLOCKS_MAX;

/** The statistics of a file's blocks, in pages of 1,024 blocks. Any thread. */
public interface BlockPages {

  /** The page in which a block is entry {@code block % 1024}, for a column that the file has. */
  ColumnStatistics pageOf(int columnId, int block);

  /**
   * Clears the bits of the blocks in which no row of a column is wanted.
   *
   * @param page blocks [page × 1,024, (page + 1) × 1,024)
   * @param candidates a bit for each block of the page
   */
  default void prune(int columnId, int page, BlockPruner pruner, long[] candidates) {
    pruner.prune(pageOf(columnId, page * PAGE_BLOCKS_MAX), candidates);
  }
}
