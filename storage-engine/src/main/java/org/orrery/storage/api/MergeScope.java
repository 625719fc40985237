package org.orrery.storage.api;

/** Which of a chunk's segments {@link TableAccess#compact} merges. */
public enum MergeScope {
  /** All of them, into as few as the limits allow. */
  ALL,

  /** Segments of like size, so that a few late rows cause no rewrite of the whole chunk. */
  LIKE_SIZE,

  /**
   * Each segment that has deleted rows, by itself. That is tried also when the disk is nearly full.
   */
  WITH_DELETED
}
