package org.orrery.data.time;

import org.orrery.data.ByteSink;
import org.orrery.data.form.FormatSettings;

/** Writes dates and times in the styles of {@code DateStyle}. ISO output allocates nothing. */
final class DatetimeText {

  private DatetimeText() {}

  static void date(long days, FormatSettings settings, ByteSink sink) {
    if (!Dates.isFiniteDate(days)) {
      sink.writeString(days > 0 ? "infinity" : "-infinity");
      return;
    }
    long civil = Dates.civil(days);
    civilDate(civil, settings, '-', sink);
    era(civil, sink);
  }

  /** Writes year, month and day in the style's order, without an era. */
  private static void civilDate(
      long civil, FormatSettings settings, int postgresSeparator, ByteSink sink) {
    boolean isDayFirst = settings.dateOrder() == FormatSettings.DateOrder.DMY;
    int month = Dates.month(civil);
    int day = Dates.day(civil);
    switch (settings.dateStyle()) {
      case ISO -> {
        int year = shownYear(civil);
        centuries(year, sink);
        sink.writePairs(year % 100, month, day, '-');
      }
      case SQL -> monthDayYear(civil, isDayFirst, '/', sink);
      case POSTGRES -> monthDayYear(civil, isDayFirst, postgresSeparator, sink);
      case GERMAN -> monthDayYear(civil, true, '.', sink);
    }
  }

  private static void monthDayYear(long civil, boolean isDayFirst, int separator, ByteSink sink) {
    twoDigits(isDayFirst ? Dates.day(civil) : Dates.month(civil), sink);
    sink.writeByte(separator);
    twoDigits(isDayFirst ? Dates.month(civil) : Dates.day(civil), sink);
    sink.writeByte(separator);
    year(civil, sink);
  }

  private static void year(long civil, ByteSink sink) {
    int year = shownYear(civil);
    centuries(year, sink);
    twoDigits(year % 100, sink);
  }

  /** The year within its era. */
  private static int shownYear(long civil) {
    int year = Dates.year(civil);
    return year > 0 ? year : 1 - year;
  }

  /** Writes all but the last two digits of a year, which has at least four. */
  private static void centuries(int year, ByteSink sink) {
    if (year < 10_000) {
      twoDigits(year / 100, sink);
    } else {
      sink.writeDecimal(year / 100);
    }
  }

  private static void era(long civil, ByteSink sink) {
    if (Dates.year(civil) <= 0) {
      sink.writeString(" BC");
    }
  }

  static void twoDigits(int value, ByteSink sink) {
    sink.writePair(value);
  }

  /** Writes HH:MM:SS and decimals without trailing zeros. */
  static void time(long micros, ByteSink sink) {
    int seconds = (int) (micros / Dates.MICROS_PER_SECOND);
    sink.writePairs(seconds / 3600, seconds / 60 % 60, seconds % 60, ':');
    fraction((int) (micros % Dates.MICROS_PER_SECOND), sink);
  }

  /** Writes a point and up to six decimals; nothing for 0. */
  static void fraction(int micros, ByteSink sink) {
    if (micros == 0) {
      return;
    }
    sink.writeByte('.');
    sink.writeDigits(micros, 6);
    while (sink.array()[sink.length() - 1] == '0') {
      sink.truncate(sink.length() - 1);
    }
  }

  /** Writes {@code ±HH[:MM[:SS]]}. */
  static void offset(int seconds, ByteSink sink) {
    sink.writeByte(seconds < 0 ? '-' : '+');
    int size = Math.abs(seconds);
    int hours = size / 3600;
    if (hours >= 100) {
      sink.writeByte('0' + hours / 100);
    }
    twoDigits(hours % 100, sink);
    if (size % 3600 != 0) {
      sink.writeByte(':');
      twoDigits(size / 60 % 60, sink);
    }
    if (size % 60 != 0) {
      sink.writeByte(':');
      twoDigits(size % 60, sink);
    }
  }

  /** Writes a timestamp, shown in the session's zone when {@code isZoned}. */
  static void timestamp(long micros, boolean isZoned, FormatSettings settings, ByteSink sink) {
    if (!Dates.isFinite(micros)) {
      sink.writeString(micros > 0 ? "infinity" : "-infinity");
      return;
    }
    int offset = isZoned ? settings.timeZone().offsetSeconds(micros) : 0;
    long days = Dates.dayOf(micros);
    long time = Dates.timeOf(micros) + offset * Dates.MICROS_PER_SECOND;
    if (time < 0 || time >= Dates.MICROS_PER_DAY) {
      days += Math.floorDiv(time, Dates.MICROS_PER_DAY);
      time = Math.floorMod(time, Dates.MICROS_PER_DAY);
    }
    long civil = Dates.civil(days);
    boolean isPostgres = settings.dateStyle() == FormatSettings.DateStyle.POSTGRES;
    if (isPostgres) {
      postgresDate(days, civil, settings, sink);
    } else {
      civilDate(civil, settings, '-', sink);
    }
    sink.writeByte(' ');
    time(time, sink);
    if (isPostgres) {
      sink.writeByte(' ');
      year(civil, sink);
    }
    if (isZoned) {
      zone(micros, offset, settings, sink);
    }
    era(civil, sink);
  }

  private static void postgresDate(long days, long civil, FormatSettings settings, ByteSink sink) {
    sink.writeString(DatetimeWords.DAYS[Dates.dayOfWeek(days)]);
    sink.writeByte(' ');
    String month = DatetimeWords.MONTHS[Dates.month(civil) - 1];
    if (settings.dateOrder() == FormatSettings.DateOrder.DMY) {
      twoDigits(Dates.day(civil), sink);
      sink.writeByte(' ');
      sink.writeString(month);
    } else {
      sink.writeString(month);
      sink.writeByte(' ');
      twoDigits(Dates.day(civil), sink);
    }
  }

  private static void zone(long micros, int offset, FormatSettings settings, ByteSink sink) {
    if (settings.dateStyle() == FormatSettings.DateStyle.ISO) {
      offset(offset, sink);
      return;
    }
    sink.writeByte(' ');
    sink.writeString(settings.timeZone().abbreviation(micros));
  }
}
