package org.orrery.base.zone;

import java.time.LocalDate;
import java.time.Year;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.ZoneOffsets.Period;
import org.orrery.base.zone.ZoneOffsets.Transition;

/**
 * A time zone as POSIX spells it: {@code EST5EDT,M3.2.0,M11.1.0}. Offsets count west of UTC.
 *
 * <p>Looser than POSIX where PostgreSQL is: names may be short, the name of standard time may be
 * missing, and daylight saving without dates follows the rules of the United States.
 *
 * @param daylight what holds in summer; null without daylight saving
 * @param start when daylight saving begins, by the clocks of standard time
 * @param end when it ends, by its own clocks
 * @see <a href="https://pubs.opengroup.org/onlinepubs/9699919799/basedefs/V1_chap08.html">POSIX,
 *     8.3, TZ</a>
 */
record PosixRule(Period standard, @Nullable Period daylight, Day start, Day end) {

  /** How days are given: {@code J1} to {@code J365}, {@code 0} to {@code 365}, {@code M3.2.0}. */
  private enum Form {
    WITHOUT_LEAP_DAY,
    WITH_LEAP_DAY,
    WEEKDAY
  }

  /**
   * A moment of each year.
   *
   * @param day the day of the year, or of the week from Sunday on
   * @param time seconds after midnight; may be negative or beyond the day
   */
  record Day(Form form, int month, int week, int day, int time) {

    /** Local seconds since 1970 in a year. */
    private long in(int year) {
      long first = LocalDate.of(year, form == Form.WEEKDAY ? month : 1, 1).toEpochDay();
      int days =
          switch (form) {
            case WITHOUT_LEAP_DAY -> day - (day > 59 && Year.isLeap(year) ? 0 : 1);
            case WITH_LEAP_DAY -> day;
            case WEEKDAY -> {
              // 1970 began on a Thursday.
              int toFirst = Math.floorMod(day - 4 - (int) first, 7);
              int inMonth = toFirst + (week - 1) * 7;
              yield inMonth < YearMonth.of(year, month).lengthOfMonth() ? inMonth : inMonth - 7;
            }
          };
      return (first + days) * DAY_SECONDS + time;
    }
  }

  private static final int DAY_SECONDS = 86_400;
  private static final int HOUR_SECONDS = 3_600;

  /** Offsets reach to a week, as in PostgreSQL. */
  private static final int HOURS_MAX = 24 * 7 - 1;

  /** A year in the middle of the cycle that rules without history are written out for. */
  private static final int MIDDLE_YEAR = 1970;

  private static final int CYCLE_YEARS = 400;
  private static final String UNITED_STATES = ",M3.2.0,M11.1.0";
  private static final Day NEVER = new Day(Form.WITH_LEAP_DAY, 0, 0, 0, 0);

  /** The rule that a text is; null when it is none. */
  static @Nullable PosixRule parse(String text) {
    return new Reader(text).rule();
  }

  /** The zone in which the rule always held. */
  ZoneOffsets zone(String name) {
    int first = MIDDLE_YEAR - CYCLE_YEARS / 2;
    List<Transition> transitions = transitions(first - 1, first + CYCLE_YEARS + 1);
    if (transitions.isEmpty()) {
      return ZoneOffsets.fixed(name, daylight == null ? standard : daylight);
    }
    return ZoneOffsets.of(
        name, standard, transitions, startOf(first), startOf(first + CYCLE_YEARS));
  }

  /** The zone that has followed the rule since its last known transition. */
  ZoneOffsets continued(String name, Period before, List<Transition> known) {
    var all = new ArrayList<>(known);
    long last = known.isEmpty() ? Long.MIN_VALUE : known.getLast().utcSeconds();
    int year =
        known.isEmpty()
            ? MIDDLE_YEAR
            : LocalDate.ofEpochDay(Math.floorDiv(last, (long) DAY_SECONDS)).getYear();
    for (Transition transition : transitions(year, year + CYCLE_YEARS + 3)) {
      if (transition.utcSeconds() > last) {
        all.add(transition);
      }
    }
    long end = all.size() == known.size() ? Long.MAX_VALUE : startOf(year + CYCLE_YEARS + 2);
    return ZoneOffsets.of(name, before, all, Long.MIN_VALUE, end);
  }

  private static long startOf(int year) {
    return LocalDate.of(year, 1, 1).toEpochDay() * DAY_SECONDS;
  }

  /** The changes of the clocks in some years; none when one time holds all year. */
  private List<Transition> transitions(int firstYear, int lastYear) {
    var transitions = new ArrayList<Transition>();
    if (daylight == null) {
      return transitions;
    }
    for (int year = firstYear; year <= lastYear; year++) {
      long toDaylight = start.in(year) - standard.offsetSeconds();
      long toStandard = end.in(year) - daylight.offsetSeconds();
      long yearSeconds = (long) Year.of(year).length() * DAY_SECONDS;
      boolean isAllYear =
          toDaylight <= toStandard
              && toStandard - toDaylight
                  >= yearSeconds + daylight.offsetSeconds() - standard.offsetSeconds();
      if (toDaylight == toStandard || isAllYear) {
        continue;
      }
      var summer = new Transition(toDaylight, daylight);
      var winter = new Transition(toStandard, standard);
      transitions.add(toDaylight < toStandard ? summer : winter);
      transitions.add(toDaylight < toStandard ? winter : summer);
    }
    return transitions;
  }

  /** Reads one text; every method moves on, or notes that the text is not a rule. */
  private static final class Reader {

    private final String text;
    private int at;
    private boolean isWrong;

    Reader(String text) {
      this.text = text;
    }

    @Nullable PosixRule rule() {
      String standardName = name();
      int west = offset();
      var standard = new Period(-west, false, standardName);
      if (isWrong || at == text.length()) {
        return isWrong ? null : new PosixRule(standard, null, NEVER, NEVER);
      }
      String daylightName = name();
      boolean hasOffset = at < text.length() && !isSeparator(text.charAt(at));
      int daylightWest = hasOffset ? offset() : west - HOUR_SECONDS;
      var daylight = new Period(-daylightWest, true, daylightName);
      Reader dates = at == text.length() ? new Reader(UNITED_STATES) : this;
      if (isWrong || daylightName.isEmpty() || !isSeparator(dates.text.charAt(dates.at++))) {
        return null;
      }
      Day start = dates.day();
      dates.expect(',');
      Day end = dates.day();
      return dates.isWrong || dates.at < dates.text.length()
          ? null
          : new PosixRule(standard, daylight, start, end);
    }

    private static boolean isSeparator(char c) {
      return c == ',' || c == ';';
    }

    /** Letters, or anything within {@code <…>}. */
    private String name() {
      int from = at;
      if (accept('<')) {
        int end = text.indexOf('>', at);
        isWrong |= end < 0;
        at = end < 0 ? text.length() : end + 1;
        return end < 0 ? "" : text.substring(from + 1, end);
      }
      while (at < text.length() && "0123456789,-+".indexOf(text.charAt(at)) < 0) {
        at++;
      }
      return text.substring(from, at);
    }

    /** Seconds of {@code [±]hh[:mm[:ss]]}. */
    private int offset() {
      boolean isNegative = accept('-');
      if (!isNegative) {
        accept('+');
      }
      int seconds = number(0, HOURS_MAX) * HOUR_SECONDS;
      if (accept(':')) {
        seconds += number(0, 59) * 60;
        if (accept(':')) {
          seconds += number(0, 60);
        }
      }
      return isNegative ? -seconds : seconds;
    }

    private Day day() {
      Form form;
      int month = 0;
      int week = 0;
      int day;
      if (accept('J')) {
        form = Form.WITHOUT_LEAP_DAY;
        day = number(1, 365);
      } else if (accept('M')) {
        form = Form.WEEKDAY;
        month = number(1, 12);
        expect('.');
        week = number(1, 5);
        expect('.');
        day = number(0, 6);
      } else {
        form = Form.WITH_LEAP_DAY;
        day = number(0, 365);
      }
      return new Day(form, month, week, day, accept('/') ? offset() : 2 * HOUR_SECONDS);
    }

    private static boolean isDigit(char c) {
      return c >= '0' && c <= '9';
    }

    private boolean accept(char c) {
      boolean isNext = at < text.length() && text.charAt(at) == c;
      at += isNext ? 1 : 0;
      return isNext;
    }

    private void expect(char c) {
      isWrong |= !accept(c);
    }

    private int number(int min, int max) {
      int from = at;
      int value = 0;
      while (at < text.length() && value <= max && isDigit(text.charAt(at))) {
        value = value * 10 + text.charAt(at++) - '0';
      }
      isWrong |= at == from || value < min || value > max;
      return isWrong ? min : value;
    }
  }

  /** The text of a fixed offset, as PostgreSQL shows it: {@code <+02>-02}. */
  static String ofOffset(int eastSeconds) {
    boolean isWest = eastSeconds < 0;
    String size = size(Math.abs(eastSeconds));
    return "<" + (isWest ? "-" : "+") + size + ">" + (isWest ? "+" : "-") + size;
  }

  private static String size(int seconds) {
    String hours = String.format(Locale.ROOT, "%02d", seconds / HOUR_SECONDS);
    if (seconds % HOUR_SECONDS == 0) {
      return hours;
    }
    String minutes = String.format(Locale.ROOT, "%s:%02d", hours, seconds / 60 % 60);
    return seconds % 60 == 0
        ? minutes
        : String.format(Locale.ROOT, "%s:%02d", minutes, seconds % 60);
  }
}
