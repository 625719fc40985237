package org.orrery.storage.api;

/** Reads splits together in the order of an index. All rows of a block are of one chunk. */
public interface OrderedScan extends ScanCursor {

  /** The chunk of the block. */
  long chunkId();
}
