package org.orrery.data.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.orrery.base.zone.TimeZones;
import org.orrery.base.zone.ZoneOffsets;

/** Compares the calendar and zone offsets with the JDK's. */
class DatesTest {

  @Test
  void civilDatesAgreeWithTheJavaCalendar() {
    var random = new SplittableRandom(7);
    for (int i = 0; i < 20_000; i++) {
      long days = random.nextLong(-2_000_000, 5_000_000);
      var date = LocalDate.ofEpochDay(days);
      long civil = Dates.civil(days);

      assertThat(Dates.year(civil)).isEqualTo(date.getYear());
      assertThat(Dates.month(civil)).isEqualTo(date.getMonthValue());
      assertThat(Dates.day(civil)).isEqualTo(date.getDayOfMonth());
      assertThat(Dates.daysFromCivil(date.getYear(), date.getMonthValue(), date.getDayOfMonth()))
          .isEqualTo(days);
      assertThat(Dates.dayOfYear(days)).isEqualTo(date.getDayOfYear());
    }
  }

  @Test
  void zoneOffsetsAgreeWithTheJavaRules() {
    var random = new SplittableRandom(11);
    for (String id : new String[] {"America/New_York", "Europe/Berlin", "Australia/Lord_Howe"}) {
      ZoneId zone = ZoneId.of(id);
      ZoneOffsets offsets = Objects.requireNonNull(TimeZones.named(id));
      for (int i = 0; i < 5_000; i++) {
        long seconds = random.nextLong(-6_000_000_000L, 12_000_000_000L);
        int expected = zone.getRules().getOffset(Instant.ofEpochSecond(seconds)).getTotalSeconds();

        assertThat(offsets.offsetSeconds(seconds * Dates.MICROS_PER_SECOND)).isEqualTo(expected);
        long local = (seconds + expected) * Dates.MICROS_PER_SECOND;
        var valid =
            zone.getRules()
                .getValidOffsets(
                    LocalDateTime.ofEpochSecond(seconds + expected, 0, ZoneOffset.UTC));
        if (valid.size() == 1) {
          assertThat(offsets.localOffsetSeconds(local)).isEqualTo(expected);
        }
      }
    }
  }
}
