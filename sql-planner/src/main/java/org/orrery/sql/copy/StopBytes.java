package org.orrery.sql.copy;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.orrery.data.ByteSink;

/**
 * Finds the bytes that may have a meaning in COPY's text formats, eight at a time: three chosen
 * ones, and all up to the carriage return.
 */
final class StopBytes {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long ONES = 0x0101_0101_0101_0101L;
  private static final long TOPS = 0x8080_8080_8080_8080L;
  private static final long PAST_CONTROLS = ('\r' + 1) * ONES;

  private final long first;
  private final long second;
  private final long third;

  StopBytes(int first, int second, int third) {
    this.first = (first & 0xff) * ONES;
    this.second = (second & 0xff) * ONES;
    this.third = (third & 0xff) * ONES;
  }

  /** The bytes of the text format or of CSV. */
  static StopBytes of(CopyOptions options) {
    return options.format() == CopyOptions.Format.CSV
        ? new StopBytes(options.delimiter(), options.quote(), options.escape())
        : new StopBytes(options.delimiter(), '\\', '\\');
  }

  /**
   * The place of the next such byte, or {@code end}.
   *
   * @param isAscii whether bytes outside ASCII stop the search too
   */
  int next(byte[] data, int from, int end, boolean isAscii) {
    for (int at = from; at < end; at += Long.BYTES) {
      int plain = bytesBeforeStop(word(data, at), isAscii);
      if (plain < Long.BYTES) {
        return Math.min(end, at + plain);
      }
    }
    return end;
  }

  private int bytesBeforeStop(long word, boolean isAscii) {
    // A borrow marks only bytes behind one that is marked rightly.
    long chosen = zeros(word ^ first) | zeros(word ^ second) | zeros(word ^ third);
    long controls = (word - PAST_CONTROLS) & ~word;
    return Long.numberOfTrailingZeros(TOPS & (chosen | controls | (isAscii ? word : 0)))
        / Byte.SIZE;
  }

  private static long zeros(long word) {
    return (word - ONES) & ~word;
  }

  private static long word(byte[] data, int at) {
    if (at <= data.length - Long.BYTES) {
      return (long) WORDS.get(data, at);
    }
    long word = 0;
    for (int i = data.length - 1; i >= at; i--) {
      word = (word << Byte.SIZE) | (data[i] & 0xff);
    }
    return word;
  }

  /** Copies the bytes before the {@link #next} stop, and returns its place. */
  int copy(byte[] data, int from, int end, boolean isAscii, ByteSink target) {
    for (int at = from; at < end; at += Long.BYTES) {
      long word = word(data, at);
      int plain = Math.min(end - at, bytesBeforeStop(word, isAscii));
      target.ensure(Long.BYTES);
      WORDS.set(target.array(), target.length(), word);
      target.advance(plain);
      if (plain < Long.BYTES) {
        return at + plain;
      }
    }
    return end;
  }
}
