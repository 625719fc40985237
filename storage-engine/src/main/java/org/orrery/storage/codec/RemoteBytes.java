package org.orrery.storage.codec;

import org.jspecify.annotations.Nullable;

/** Bytes that are read on demand, such as a file's content. */
@FunctionalInterface
public interface RemoteBytes {

  /**
   * Fills {@code target[at, at + count)} with the bytes from {@code offset}.
   *
   * @throws org.orrery.base.error.OrreryException {@code XX001} when they cannot be read
   */
  void read(long offset, byte[] target, int at, int count);

  /**
   * The same bytes for any thread and a later time, where a long string may stay unread; null when
   * it has to be read now.
   */
  default @Nullable RemoteBytes lasting() {
    return null;
  }
}
