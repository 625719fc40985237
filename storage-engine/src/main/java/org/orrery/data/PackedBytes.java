package org.orrery.data;

import org.jspecify.annotations.Nullable;

/**
 * A long byte string in the form in which storage keeps it. A {@link BytesVector} passes it on as
 * it is, and unpacks it only when the bytes are read. Immutable.
 */
public interface PackedBytes {

  /** Length of the string in bytes, once it is unpacked. */
  int length();

  /**
   * Writes the string to {@code target[at, at + length())}.
   *
   * @throws org.orrery.base.error.OrreryException {@code XX001} when it is damaged
   */
  void unpack(byte[] target, int at);

  /**
   * The bytes {@code [from, from + count)} of the string; null if it has to be unpacked for them.
   *
   * @throws org.orrery.base.error.OrreryException {@code XX001} when they are damaged
   */
  default byte @Nullable [] part(int from, int count) {
    return null;
  }

  /** Whether the string is still in a file, and takes no heap. */
  default boolean isUnread() {
    return false;
  }

  /**
   * The same string, which needs no file any more.
   *
   * @throws org.orrery.base.error.OrreryException {@code XX001} when it is damaged
   */
  default PackedBytes detached() {
    return this;
  }
}
