package org.orrery.storage.api;

import java.util.function.Function;

/** Reads pieces on a node that runs no engine. Safe for all threads. */
public interface PieceReader {
  /**
   * Opens the pieces of one scan, in any thread. They say what is visible, so the request's
   * snapshot does not count. A piece may lack rows as a split of {@link TableAccess#firstRows} may.
   * Opening fails when the file is missing or damaged.
   */
  Function<SealedPiece, ScanCursor> opener(ScanRequest request);
}
