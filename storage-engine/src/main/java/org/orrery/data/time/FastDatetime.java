package org.orrery.data.time;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Interval;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;

/**
 * Reads the usual forms {@code YYYY-MM-DD} and {@code YYYY-MM-DD[ T]HH:MM:SS[.fffffffff][[
 * ]±HH[[:]MM]]}, also with Z or UTC, without allocation. Anything else, also anything out of range,
 * is {@link #UNUSUAL} and left to {@link DatetimeParser}.
 */
final class FastDatetime {

  /** No usual form. Not the value of any text that is one. */
  static final long UNUSUAL = Long.MIN_VALUE;

  private static final int DATE_LENGTH = 10;
  private static final int CLOCK_LENGTH = 8;
  private static final String DAY = " day";
  private static final int DAYS_DIGITS_MAX = 9;
  private static final double[] POWERS = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9};

  private FastDatetime() {}

  /** Days since 1970 of {@code YYYY-MM-DD}. */
  static long date(byte[] text, int offset, int length) {
    return length == DATE_LENGTH ? dateAt(text, offset) : UNUSUAL;
  }

  private static long dateAt(byte[] text, int at) {
    if (text[at + 4] != '-' || text[at + 7] != '-') {
      return UNUSUAL;
    }
    int year = twoDigits(text, at) * 100 + twoDigits(text, at + 2);
    int month = twoDigits(text, at + 5);
    int day = twoDigits(text, at + 8);
    // A character that is no digit makes its number hugely negative.
    if (year < 1 || month < 1 || month > 12 || day < 1 || day > Dates.daysInMonth(year, month)) {
      return UNUSUAL;
    }
    return Dates.daysFromCivil(year, month, day);
  }

  private static int twoDigits(byte[] text, int at) {
    int high = text[at] - '0';
    int low = text[at + 1] - '0';
    return (high | low) >= 0 && high <= 9 && low <= 9 ? high * 10 + low : -1_000_000;
  }

  /** Microseconds since 1970 of a local or, when {@code isZoned}, an absolute timestamp. */
  static long timestamp(
      byte[] text, int offset, int length, boolean isZoned, FormatSettings settings) {
    if (length < DATE_LENGTH) {
      return UNUSUAL;
    }
    long days = dateAt(text, offset);
    if (days == UNUSUAL) {
      return UNUSUAL;
    }
    long local = days * Dates.MICROS_PER_DAY;
    int end = offset + length;
    int at = offset + DATE_LENGTH;
    if (length > DATE_LENGTH) {
      int zone = Math.min(end, at + 1 + CLOCK_LENGTH);
      while (zone < end && (Ascii.isDigit(text[zone]) || text[zone] == '.')) {
        zone++;
      }
      long time = text[at] == ' ' || text[at] == 'T' ? time(text, at + 1, zone - at - 1) : UNUSUAL;
      if (time == UNUSUAL) {
        return UNUSUAL;
      }
      local += time;
      at = zone;
    }
    return zoned(text, at, end, local, isZoned, settings);
  }

  /** Microseconds since midnight of {@code HH:MM:SS[.fffffffff]}. */
  static long time(byte[] text, int at, int length) {
    if (length < CLOCK_LENGTH || text[at + 2] != ':' || text[at + 5] != ':') {
      return UNUSUAL;
    }
    int hour = twoDigits(text, at);
    int minute = twoDigits(text, at + 3);
    int second = twoDigits(text, at + 6);
    long micros =
        length == CLOCK_LENGTH ? 0 : fraction(text, at + CLOCK_LENGTH, length - CLOCK_LENGTH - 1);
    boolean isUsual =
        (hour | minute | second | micros) >= 0
            && hour < 24
            && minute < 60
            && second < 60
            && micros < Dates.MICROS_PER_SECOND;
    return isUsual
        ? ((hour * 60L + minute) * 60 + second) * Dates.MICROS_PER_SECOND + micros
        : UNUSUAL;
  }

  /**
   * The interval of {@code HH:MM:SS[.f]}, {@code N days} or both, as PostgreSQL and pandas write
   * it; else null.
   */
  static @Nullable Interval interval(byte[] text, int offset, int length) {
    int end = offset + length;
    int at = offset;
    int days = 0;
    for (; at < end && at - offset < DAYS_DIGITS_MAX && Ascii.isDigit(text[at]); at++) {
      days = 10 * days + text[at] - '0';
    }
    if (at == offset || !Ascii.equalsIgnoreCase(text, at, Math.min(end - at, DAY.length()), DAY)) {
      long micros = time(text, offset, length);
      return micros == UNUSUAL ? null : new Interval(0, 0, micros);
    }
    at += DAY.length();
    at += at < end && text[at] == 's' ? 1 : 0;
    long micros = at == end ? 0 : text[at] == ' ' ? time(text, at + 1, end - at - 1) : UNUSUAL;
    return micros == UNUSUAL ? null : new Interval(0, days, micros);
  }

  private static long fraction(byte[] text, int point, int digits) {
    if (text[point] != '.' || digits >= POWERS.length) {
      return UNUSUAL;
    }
    int value = 0;
    for (int at = point + 1; at <= point + digits; at++) {
      if (!Ascii.isDigit(text[at])) {
        return UNUSUAL;
      }
      value = value * 10 + (text[at] - '0');
    }
    return ClockText.rounded(value / POWERS[digits]);
  }

  private static long zoned(
      byte[] text, int start, int end, long local, boolean isZoned, FormatSettings settings) {
    int at = Ascii.skipSpaces(text, start, end);
    if (at == end) {
      return isZoned ? settings.timeZone().toUtc(local) : local;
    }
    int seconds;
    if ((text[at] == 'Z' && at + 1 == end) || Ascii.equalsIgnoreCase(text, at, end - at, "utc")) {
      seconds = 0;
    } else {
      boolean isSigned = text[at] == '+' || text[at] == '-';
      int digits = end - at - 1;
      if (!isSigned || (digits != 2 && digits != 4 && (digits != 5 || text[at + 3] != ':'))) {
        return UNUSUAL;
      }
      int hours = twoDigits(text, at + 1);
      int minutes = digits == 2 ? 0 : twoDigits(text, end - 2);
      if (hours < 0 || hours > 15 || minutes < 0 || minutes > 59) {
        return UNUSUAL;
      }
      seconds = (hours * 60 + minutes) * (text[at] == '-' ? -60 : 60);
    }
    return isZoned ? local - seconds * Dates.MICROS_PER_SECOND : local;
  }
}
