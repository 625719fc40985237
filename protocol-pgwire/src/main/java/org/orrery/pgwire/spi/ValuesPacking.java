package org.orrery.pgwire.spi;

import org.jspecify.annotations.Nullable;

/** A session's way to the {@link CopyPacker} of its client's node, for INSERT … VALUES. */
public interface ValuesPacking {

  /** What that node has made of the text of the present Query or Parse; null for nothing. */
  byte @Nullable [] take();

  /** Asks that node to pack the rows of later long texts that begin with {@code head}. */
  void offer(String head, byte[] recipe);
}
