package org.orrery.data.time;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.Interval;
import org.orrery.data.form.FormatSettings.IntervalStyle;
import org.orrery.data.form.Typmods;

class FastDatetimeTest {

  private static @Nullable Interval interval(String text) {
    byte[] bytes = ("1" + text + "s").getBytes(UTF_8);
    return FastDatetime.interval(bytes, 1, bytes.length - 2);
  }

  @Test
  void daysAndAClockAreUsualIntervals() {
    assertThat(interval("1 day")).isEqualTo(new Interval(0, 1, 0));
    assertThat(interval("12 days 00:00:01.5")).isEqualTo(new Interval(0, 12, 1_500_000));
    assertThat(interval("2147483648 days")).isNull();
  }

  @Test
  void aUsualIntervalMeansWhatTheWholeGrammarSays() {
    Draws.repeat(
        5000,
        draws -> {
          var text =
              new StringBuilder(
                  draws.word("0129", 0, 10)
                      + draws.oneOf("", " day", " days", " day ", " days ", " DAYS ")
                      + draws.oneOf("", "01:02:03", "23:59:59.9999994", "24:00:00"));
          int at = draws.between(0, text.length());
          text.replace(at, at + draws.between(0, 1), draws.word(" :.-s5", 0, 1));

          Interval usual = interval(text.toString());

          if (usual != null) {
            assertThat(usual)
                .isEqualTo(
                    IntervalParser.parse(
                        text.toString(), Typmods.NONE, draws.oneOf(IntervalStyle.values())));
          }
        });
  }
}
