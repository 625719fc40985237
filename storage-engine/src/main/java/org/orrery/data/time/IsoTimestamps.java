package org.orrery.data.time;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.EightDigits;

/**
 * Writes a column's timestamps in the ISO style, as {@link TimestampCodec} does, but straight into
 * an array. It keeps the text of the last date, which the next row mostly has too. Allocates
 * nothing. One thread.
 */
public final class IsoTimestamps {

  /** The answer for a year without four digits, or for an offset with seconds. */
  public static final int UNUSUAL = -1;

  /** The room that {@link #write} needs. */
  public static final int BYTES_MAX = 36;

  /** A week inside the years of four digits, which no zone's offset leaves. */
  private static final long MICROS_MIN = Dates.daysFromCivil(1, 1, 8) * Dates.MICROS_PER_DAY;

  private static final long MICROS_MAX = Dates.daysFromCivil(9999, 12, 24) * Dates.MICROS_PER_DAY;

  private static final VarHandle EIGHT_BYTES =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  // Texts of zeros, to which digits are added; the first character is the lowest byte.

  /** {@code 0000-00-}. */
  private static final long YEAR_MONTH = 0x2D30_302D_3030_3030L;

  /** {@code 00} and a space. */
  private static final long DAY = 0x20_3030;

  /** {@code 00:00:00}. */
  private static final long CLOCK = 0x3030_3A30_303A_3030L;

  private static final int DATE_BYTES = "0000-00-00 ".length();
  private static final int DECIMALS = 6;

  /** The local time at which the last date began; at first one that no value has. */
  private long midnight = MICROS_MAX * 2;

  private long yearMonth;
  private long day;

  /**
   * Writes a timestamp; returns its end, or {@link #UNUSUAL}.
   *
   * @param zone shown with its offset; null for a timestamp without time zone
   */
  public int write(long micros, @Nullable ZoneOffsets zone, byte[] target, int start) {
    if (micros < MICROS_MIN || micros > MICROS_MAX) {
      return UNUSUAL;
    }
    int offset = zone == null ? 0 : zone.offsetSeconds(micros);
    long local = micros + offset * Dates.MICROS_PER_SECOND;
    if (local < midnight || local - midnight >= Dates.MICROS_PER_DAY) {
      keepDate(Dates.dayOf(local));
    }
    long time = local - midnight;
    int seconds = (int) (time / Dates.MICROS_PER_SECOND);
    EIGHT_BYTES.set(target, start, yearMonth);
    EIGHT_BYTES.set(target, start + Long.BYTES, day);
    EIGHT_BYTES.set(target, start + DATE_BYTES, clock(seconds));
    int at = start + DATE_BYTES + Long.BYTES;
    long fraction = time - seconds * Dates.MICROS_PER_SECOND;
    if (fraction != 0) {
      long digits = EightDigits.of(fraction);
      target[at] = '.';
      at = EightDigits.write(digits, DECIMALS, target, at + 1);
      at -= Long.numberOfLeadingZeros(digits) / Byte.SIZE;
    }
    return zone == null ? at : offset(offset, target, at);
  }

  private void keepDate(long days) {
    long civil = Dates.civil(days);
    long digits =
        EightDigits.of(Dates.year(civil) * 10_000L + Dates.month(civil) * 100L + Dates.day(civil));
    midnight = days * Dates.MICROS_PER_DAY;
    yearMonth = YEAR_MONTH + (digits & 0xFFFF_FFFFL) + ((digits & 0xFFFF_0000_0000L) << 8);
    day = DAY + (digits >>> 48);
  }

  /** The text {@code HH:MM:SS} of less than 100 hours. */
  private static long clock(int seconds) {
    int minutes = seconds / 60;
    int hours = seconds / 3600;
    long pairs = hours | (minutes - 60L * hours) << 24 | (seconds - 60L * minutes) << 48;
    long tens = ((pairs * 103) >>> 10) & 0x000F_0000_0F00_000FL;
    return CLOCK + (tens | (pairs - 10 * tens) << 8);
  }

  private static int offset(int seconds, byte[] target, int at) {
    int size = Math.abs(seconds);
    if (size % 60 != 0 || size >= 100 * 3600) {
      return UNUSUAL;
    }
    target[at] = (byte) (seconds < 0 ? '-' : '+');
    EIGHT_BYTES.set(target, at + 1, clock(size));
    return at + (size % 3600 == 0 ? "+00".length() : "+00:00".length());
  }
}
