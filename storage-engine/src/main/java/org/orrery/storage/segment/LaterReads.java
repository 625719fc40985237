package org.orrery.storage.segment;

import org.jspecify.annotations.Nullable;
import org.orrery.storage.codec.RemoteBytes;

/** Lets the long strings of a block be read after the block's reader is closed. */
@FunctionalInterface
public interface LaterReads {

  /** Reads a block's bytes while their file is kept open; null when it cannot be kept open. */
  @Nullable RemoteBytes of(RemoteBytes block);
}
