package org.orrery.data;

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
}
