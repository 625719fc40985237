package org.orrery.data;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.stream.LongStream;

/** A growing array of bytes; multi-byte numbers are big-endian, as on PostgreSQL's wire. */
public final class ByteSink {
  /** Up to this length a loop writes a string faster than the JDK's encoder, which allocates. */
  private static final int SHORT_CHARS_MAX = 24;

  private static final long[] POWERS =
      LongStream.iterate(1, power -> power * 10).limit(19).toArray();

  private static final VarHandle EIGHT_BYTES =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private byte[] bytes;
  private int length;

  /** An empty sink with room for {@code capacity} bytes before it grows. */
  public ByteSink(int capacity) {
    this.bytes = new byte[capacity];
  }

  /** The backing array; only the first {@link #length()} bytes count. Changes as the sink grows. */
  public byte[] array() {
    return bytes;
  }

  /** Bytes written. */
  public int length() {
    return length;
  }

  /** Forgets everything from {@code newLength} on. */
  public void truncate(int newLength) {
    length = newLength;
  }

  /** Forgets the first {@code count} bytes; the others move to the front. */
  public void removeFirst(int count) {
    System.arraycopy(bytes, count, bytes, 0, length - count);
    length -= count;
  }

  /** Gives a backing array above {@code capacityMax} bytes back, when nothing in it counts. */
  public void trim(int capacityMax) {
    if (length == 0 && bytes.length > capacityMax) {
      bytes = new byte[capacityMax];
    }
  }

  /**
   * Makes room for {@code more} bytes, so that they may be written through {@link #array()}.
   *
   * @throws org.orrery.base.error.OrreryException {@code 54000} beyond {@link
   *     ByteArrays#BYTES_MAX}, {@code 53200} when the heap has no room
   */
  public void ensure(int more) {
    if (bytes.length - length < more) {
      bytes = ByteArrays.grown(bytes, length, more);
    }
  }

  /** Counts {@code count} bytes that were written through {@link #array()}. */
  public void advance(int count) {
    length += count;
  }

  /** Writes one byte. */
  public void writeByte(int value) {
    ensure(1);
    bytes[length++] = (byte) value;
  }

  /** Writes two bytes. */
  public void writeShort(int value) {
    ensure(2);
    bytes[length++] = (byte) (value >> 8);
    bytes[length++] = (byte) value;
  }

  /** Writes four bytes. */
  public void writeInt(int value) {
    ensure(4);
    putInt(length, value);
    length += 4;
  }

  /** Writes eight bytes. */
  public void writeLong(long value) {
    writeInt((int) (value >> 32));
    writeInt((int) value);
  }

  /** Leaves room for a length that {@link #putInt} fills in later; returns where. */
  public int skipInt() {
    ensure(4);
    length += 4;
    return length - 4;
  }

  /** Overwrites four bytes at {@code at}, such as a length known only at the end. */
  public void putInt(int at, int value) {
    byte[] target = bytes;
    target[at] = (byte) (value >> 24);
    target[at + 1] = (byte) (value >> 16);
    target[at + 2] = (byte) (value >> 8);
    target[at + 3] = (byte) value;
  }

  /** Writes bytes as they are. */
  public void writeBytes(byte[] source, int offset, int count) {
    ensure(count);
    System.arraycopy(source, offset, bytes, length, count);
    length += count;
  }

  /** Writes a string as UTF-8, without terminator. */
  public void writeString(String value) {
    if (value.length() > SHORT_CHARS_MAX || !writeAscii(value)) {
      byte[] utf8 = ByteArrays.utf8(value);
      writeBytes(utf8, 0, utf8.length);
    }
  }

  /** Writes a string if it is ASCII, and tells whether it is. */
  private boolean writeAscii(String value) {
    ensure(value.length());
    int bits = 0;
    for (int i = 0; i < value.length(); i++) {
      bits |= value.charAt(i);
      bytes[length + i] = (byte) value.charAt(i);
    }
    length += bits < 0x80 ? value.length() : 0;
    return bits < 0x80;
  }

  /** Writes a whole number in decimal digits. */
  public void writeDecimal(long value) {
    if (value >= 0 && value < 100) {
      ensure(2);
      length = EightDigits.writeWhole(value, bytes, length);
    } else if (value == Long.MIN_VALUE) {
      writeString("-9223372036854775808");
    } else {
      if (value < 0) {
        writeByte('-');
      }
      writeDigits(Math.abs(value), digitsOf(Math.abs(value)));
    }
  }

  /** How many decimal digits a number has that is not negative; none for zero. */
  public static int digitsOf(long positive) {
    // 1233 / 4096 is a little more than the logarithm of 2.
    int guess = ((Long.SIZE - Long.numberOfLeadingZeros(positive)) * 1233) >>> 12;
    return positive >= POWERS[guess] ? guess + 1 : guess;
  }

  /**
   * Writes a number that is not negative in {@code count} digits, with zeros in front. The number
   * must fit. Few branches depend on the count, which nobody could predict.
   */
  public void writeDigits(long value, int count) {
    if (count <= Long.BYTES) {
      writeFewDigits(value, count);
      return;
    }
    long upper = value / 100_000_000;
    if (count <= 2 * Long.BYTES) {
      writeFewDigits(upper, count - Long.BYTES);
    } else {
      writeDigits(upper, count - Long.BYTES);
    }
    writeFewDigits(value - upper * 100_000_000, Long.BYTES);
  }

  /** Stores eight characters, of which the first {@code count} stay. */
  private void writeFewDigits(long value, int count) {
    ensure(Long.BYTES);
    length = EightDigits.write(EightDigits.of(value), count, bytes, length);
  }

  /** Writes three numbers from 0 to 99 in two digits each, with an ASCII character between them. */
  public void writePairs(int first, int second, int third, char separator) {
    ensure(Long.BYTES);
    long pairs = first | (long) second << 24 | (long) third << 48;
    long tens = ((pairs * 103) >>> 10) & 0x000F_0000_0F00_000FL;
    long rest = 0x3030_0030_3000_3030L + separator * 0x0000_0100_0001_0000L;
    EIGHT_BYTES.set(bytes, length, (tens | (pairs - 10 * tens) << 8) + rest);
    length += Long.BYTES;
  }

  /** Writes a number from 0 to 99 in two digits. */
  public void writePair(int value) {
    ensure(2);
    putPair(bytes, length, value);
    length += 2;
  }

  private static void putPair(byte[] target, int at, int value) {
    int tens = (value * 103) >>> 10;
    target[at] = (byte) ('0' + tens);
    target[at + 1] = (byte) ('0' + value - 10 * tens);
  }

  /** The written bytes, copied. */
  public byte[] toByteArray() {
    return ByteArrays.copy(bytes, 0, length);
  }

  /** The written bytes as UTF-8 text. */
  @Override
  public String toString() {
    return ByteArrays.string(bytes, 0, length);
  }
}
