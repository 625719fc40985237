package org.orrery.cluster.keepers;

/**
 * The room that a node has for chunks, as the leader sees it.
 *
 * @param weight its share of chunks is in proportion to this; positive
 */
record NodeRoom(String name, double weight, Standing standing) {

  private static final long GIB = 1L << 30;

  /** From the fittest to the least fit to get chunks. */
  enum Standing {
    OPEN,
    /** Has far more to do than the others; gets its share later. */
    BUSY,
    /** Has little room. */
    SHORT,
    /** Does not answer, waits for space, or was taken out of use. */
    SILENT,
    /** Has not caught up; keeps the chunks that it is a keeper of. */
    LEARNING,
    /** Has not answered for so long that its copies are made anew. */
    DEAD,
    /** Is being removed. */
    LEAVING
  }

  /** Whether a volume should get no more chunks, and keep no spare copies. */
  static boolean isShort(long freeBytes, long volumeBytes) {
    return freeBytes < Math.min(volumeBytes / 10, 10 * GIB);
  }

  /** Whether a volume needs all its room for the journal and new segments. */
  static boolean isNearlyFull(long freeBytes, long volumeBytes) {
    return freeBytes < Math.min(volumeBytes / 100 * 7, 6 * GIB);
  }
}
