package org.orrery.storage.api;

/** Reads pieces on a node that runs no engine. Safe for all threads. */
public interface PieceReader {
  /**
   * Opens a piece. The piece says what is visible, so the request's snapshot does not count.
   *
   * @throws org.orrery.base.error.OrreryException when the file is missing or damaged
   */
  ScanCursor open(ScanRequest request, SealedPiece piece);
}
