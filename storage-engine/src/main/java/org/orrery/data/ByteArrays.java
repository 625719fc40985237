package org.orrery.data;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;

/** Arrays of bytes for values, which may be huge: within what an array and the heap can hold. */
public final class ByteArrays {

  /** Longest array that every JVM makes. */
  public static final int BYTES_MAX = Integer.MAX_VALUE - 8;

  private static final int BYTES_MIN = 64;

  private ByteArrays() {}

  /**
   * A longer array with the first {@code used} bytes of one, and room for at least {@code more}.
   *
   * @throws OrreryException {@code 54000} when no array is so long, {@code 53200} when the heap has
   *     no room for it
   */
  public static byte[] grown(byte[] array, int used, int more) {
    requireLength(used, more);
    long doubled = Math.min(BYTES_MAX, Math.max(BYTES_MIN, 2L * array.length));
    return copy(array, 0, (int) Math.max((long) used + more, doubled));
  }

  /**
   * An array with the first {@code used} bytes of one, and room for just {@code more}.
   *
   * @throws OrreryException as {@link #grown}
   */
  static byte[] withRoom(byte[] array, int used, long more) {
    requireLength(used, more);
    return copy(array, 0, (int) (used + more));
  }

  /** Refuses with {@code 54000} bytes that no array can hold. */
  public static void requireLength(int used, long more) {
    if (used + more > BYTES_MAX) {
      throw OrreryException.of(SqlState.PROGRAM_LIMIT_EXCEEDED, "out of memory")
          .withDetail(
              "Cannot enlarge string buffer containing %d bytes by %d more bytes."
                  .formatted(used, more));
    }
  }

  /**
   * {@code length} bytes from {@code offset} on, zeros behind the end of the array.
   *
   * @throws OrreryException {@code 53200} when the heap has no room for them
   */
  public static byte[] copy(byte[] array, int offset, int length) {
    if (length < HeapGuard.REQUEST_BYTES_MIN) {
      return Arrays.copyOfRange(array, offset, offset + length);
    }
    return HeapGuard.allocate(length, () -> Arrays.copyOfRange(array, offset, offset + length));
  }

  /**
   * Some bytes of UTF-8, decoded.
   *
   * @throws OrreryException {@code 53200} when the heap has no room for the string
   */
  public static String string(byte[] utf8, int offset, int length) {
    if (length < HeapGuard.REQUEST_BYTES_MIN) {
      return new String(utf8, offset, length, StandardCharsets.UTF_8);
    }
    return HeapGuard.allocate(
        2L * length, () -> new String(utf8, offset, length, StandardCharsets.UTF_8));
  }

  /**
   * A string as UTF-8.
   *
   * @throws OrreryException {@code 53200} when the heap has no room for the bytes
   */
  public static byte[] utf8(String text) {
    if (text.length() < HeapGuard.REQUEST_BYTES_MIN) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
    return HeapGuard.allocate(2L * text.length(), () -> text.getBytes(StandardCharsets.UTF_8));
  }
}
