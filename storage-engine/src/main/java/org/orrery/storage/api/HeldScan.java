package org.orrery.storage.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a scan has yet to read of a chunk, in pieces that several nodes can read. The segments stay
 * until this is closed, also when a merge replaces them. Safe for all threads.
 */
public interface HeldScan extends AutoCloseable {
  /** The sealed rows, a piece for each segment. */
  List<SealedPiece> pieces();

  /** Opens one of the pieces, or a part of one, on this node. */
  ScanCursor open(SealedPiece piece);

  /**
   * Opens the rows that are in no piece; null when there are none.
   *
   * @param wanted the scan's request, or one for fewer of its rows
   */
  @Nullable ScanCursor openRest(ScanRequest wanted);

  @Override
  void close();
}
