package org.orrery.storage.chunk;

/** Tells whether rows of a chunk were deleted lately. Any thread. */
public final class RecentDeletes {

  private RecentDeletes() {}

  /** Whether a commit that a snapshot does not see has deleted a row. */
  public static boolean areAfter(Chunk chunk, long readTimestamp) {
    ChunkVersion version = chunk.version();
    for (HotView table : version.hot()) {
      if (table.deletes().hasAfter(readTimestamp)) {
        return true;
      }
    }
    for (SegmentView segment : version.segments()) {
      if (segment.deletes().hasAfter(readTimestamp)) {
        return true;
      }
    }
    return false;
  }
}
