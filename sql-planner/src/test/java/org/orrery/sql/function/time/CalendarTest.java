package org.orrery.sql.function.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.Operand.text;
import static org.orrery.sql.function.Operand.time;
import static org.orrery.sql.function.TypedCalls.call;
import static org.orrery.sql.function.TypedCalls.operate;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.Operand;

/** Fields, truncation and arithmetic of times agree with the JDK's calendar. */
class CalendarTest {
  private static final int ROUNDS = 300;

  /** A time of the years 2 to 9000; the ends of months and years are likely. */
  private static LocalDateTime moment(Draws draws) {
    int year = draws.oneIn(3) ? draws.between(2, 9000) : draws.between(1995, 2035);
    return LocalDate.of(year, draws.oneOf(1, 1, 3, draws.between(1, 12)), 1)
        .plusDays(draws.oneIn(2) ? draws.between(-4, 3) : draws.between(0, 30))
        .atStartOfDay()
        .plusSeconds(draws.between(0, 86_399));
  }

  private static Operand stamp(LocalDateTime moment) {
    return Operand.of("timestamp", moment);
  }

  @Test
  void fieldsAreThoseOfTheGregorianAndIsoCalendars() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          LocalDateTime moment = moment(draws);

          Map.<String, Number>of(
                  "doy", moment.getDayOfYear(),
                  "dow", moment.getDayOfWeek().getValue() % 7,
                  "week", moment.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR),
                  "isoyear", moment.get(IsoFields.WEEK_BASED_YEAR),
                  "quarter", moment.get(IsoFields.QUARTER_OF_YEAR),
                  "century", Math.ceilDiv(moment.getYear(), 100),
                  "minute", moment.getMinute(),
                  "epoch", moment.toEpochSecond(ZoneOffset.UTC))
              .forEach(
                  (field, expected) ->
                      assertThat(call("date_part", text(field), stamp(moment)).asDouble())
                          .as("%s of %s", field, moment)
                          .isEqualTo(expected.doubleValue()));
        });
  }

  @Test
  void truncationGivesTheStartOfTheUnit() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          LocalDateTime moment = moment(draws);
          LocalDateTime day = moment.truncatedTo(ChronoUnit.DAYS);

          Map.of(
                  "hour", moment.truncatedTo(ChronoUnit.HOURS),
                  "week", day.with(DayOfWeek.MONDAY),
                  "month", day.withDayOfMonth(1),
                  "quarter", day.with(IsoFields.DAY_OF_QUARTER, 1),
                  "century", day.withDayOfYear(1).minusYears((day.getYear() - 1) % 100))
              .forEach(
                  (unit, expected) ->
                      assertThat(call("date_trunc", text(unit), stamp(moment)))
                          .as("%s of %s", unit, moment)
                          .isEqualTo(stamp(expected)));
        });
  }

  @Test
  void monthsAreAddedFirstAndKeepToTheMonthsEnd() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          LocalDateTime moment = moment(draws).plusYears(5);
          int months = draws.between(-30, 30);
          int days = draws.between(-40, 40);
          int seconds = draws.between(-100_000, 100_000);
          Operand interval =
              Operand.of("interval", "%d mons %d days %d s".formatted(months, days, seconds));

          assertThat(operate(stamp(moment), "+", interval))
              .isEqualTo(stamp(moment.plusMonths(months).plusDays(days).plusSeconds(seconds)));
          assertThat(operate(stamp(moment), "-", interval))
              .isEqualTo(stamp(moment.minusMonths(months).minusDays(days).minusSeconds(seconds)));
        });
  }

  @Test
  void aBinBeginsAWholeNumberOfStridesFromItsOrigin() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          LocalDateTime moment = moment(draws);
          LocalDateTime origin = moment(draws);
          long stride = draws.oneOf(1, 7, 900, 86_400, 1_000_003);
          long behind = Math.floorMod(ChronoUnit.SECONDS.between(origin, moment), stride);

          assertThat(
                  call(
                      "date_bin",
                      Operand.of("interval", stride + " s"),
                      stamp(moment),
                      stamp(origin)))
              .isEqualTo(stamp(moment.minusSeconds(behind)));
        });
  }

  /** A skipped time is read by the offset before the change, a repeated one by the offset after. */
  @ParameterizedTest
  @ValueSource(strings = {"Europe/Berlin", "America/Sao_Paulo", "Australia/Lord_Howe"})
  void localTimesAroundChangesOfClocksHaveTheirInstants(String name) {
    ZoneId zone = ZoneId.of(name);
    Draws.repeat(
        100,
        draws -> {
          Instant start =
              LocalDate.of(draws.between(1990, 2017), draws.between(1, 12), 1)
                  .atStartOfDay(zone)
                  .toInstant();
          ZonedDateTime near =
              zone.getRules()
                  .nextTransition(start)
                  .getInstant()
                  .plusSeconds(900L * draws.between(-8, 8))
                  .atZone(zone);
          LocalDateTime local = near.toLocalDateTime().plusMinutes(15L * draws.between(-4, 4));

          assertThat(call("timezone", text(name), time(near.toEpochSecond())))
              .isEqualTo(stamp(near.toLocalDateTime()));
          assertThat(call("timezone", text(name), stamp(local)))
              .as("%s", local)
              .isEqualTo(time(local.atZone(zone).withLaterOffsetAtOverlap().toEpochSecond()));
        });
  }
}
