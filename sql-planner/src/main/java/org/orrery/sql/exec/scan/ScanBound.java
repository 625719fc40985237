package org.orrery.sql.exec.scan;

import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ScanCursor;

/** Tells from statistics which parts of a scan need not be read. */
public interface ScanBound {

  /** Whether a chunk has no row that could matter. */
  default boolean excludes(ChunkInfo chunk) {
    return false;
  }

  /** Whether a block has no row that could matter. */
  boolean excludes(ScanCursor block);
}
