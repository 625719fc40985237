package org.orrery.sql.function.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.Operand.text;
import static org.orrery.sql.function.Operand.time;
import static org.orrery.sql.function.TypedCalls.call;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.Operand;

/** Templates print as the JDK does, and read back what they print. */
class TemplatesTest {
  private static final int ROUNDS = 300;

  private static LocalDateTime moment(Draws draws) {
    return LocalDate.of(draws.between(1000, 9998), 1, 1)
        .plusDays(draws.oneIn(2) ? draws.between(-4, 3) : draws.between(0, 364))
        .atStartOfDay()
        .plusSeconds(draws.between(0, 86_399));
  }

  @Test
  void fieldsOfTimesPrintAsTheJdks() {
    Map<String, String> patterns =
        Map.of(
            "YYYY-MM-DD",
            "uuuu-MM-dd",
            "FMDD FMMonth YY",
            "d MMMM uu",
            "HH12:MI:SS AM",
            "hh:mm:ss a",
            "Dy Mon DDD",
            "EEE MMM DDD",
            "FMDay Q HH24",
            "EEEE Q HH",
            "IYYY IW ID",
            "YYYY ww e");
    Draws.repeat(
        ROUNDS,
        draws -> {
          LocalDateTime moment = moment(draws);
          // Weeks are ISO's in this locale.
          var locale = Locale.forLanguageTag("en-US-u-fw-mon-rg-gbzzzz");

          patterns.forEach(
              (template, pattern) ->
                  assertThat(call("to_char", Operand.of("timestamp", moment), text(template)))
                      .hasToString(DateTimeFormatter.ofPattern(pattern, locale).format(moment)));
        });
  }

  @Test
  void aTimeIsReadBackByTheTemplateThatPrintedIt() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Operand moment = time(moment(draws).toEpochSecond(ZoneOffset.UTC));
          var fields = new ArrayList<String>();
          fields.addAll(
              List.of(
                  draws
                      .oneOf(
                          "YYYY MM DD",
                          "YYYY Mon FMDDth",
                          "Y,YYY MONTH DD",
                          "YYYY DDD",
                          "IYYY IW ID",
                          "IYYY IDDD",
                          "J")
                      .split(" ")));
          fields.addAll(List.of(draws.oneOf("HH24 MI SS", "HH12 MI FMSS pm", "SSSS").split(" ")));
          Operand template =
              text(String.join(draws.oneOf(" ", "/", " - "), draws.shuffled(fields)));

          Operand printed = call("to_char", moment, template);

          assertThat(call("to_timestamp", printed, template))
              .as("%s by %s", printed, template)
              .isEqualTo(moment);
        });
  }

  @Test
  void numbersAreRoundedGroupedAndPaddedAsByPrintf() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          var number =
              BigDecimal.valueOf(
                  draws.between(-999_999_000, 999_999_000) >> draws.between(0, 30), 3);
          BigDecimal rounded = number.setScale(2, RoundingMode.HALF_UP);

          Map.of("999,990.99", "%,11.2f", "S000000.00", "%+010.2f", "FM999990.00", "%.2f")
              .forEach(
                  (template, format) ->
                      assertThat(call("to_char", Operand.of("numeric", number), text(template)))
                          .hasToString(String.format(Locale.ROOT, format, rounded)));
        });
  }

  @Test
  void aNumberIsReadBackByTheTemplateThatPrintedIt() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          var number =
              BigDecimal.valueOf(draws.between(-99_999_999, 99_999_999) >> draws.between(0, 26), 2);
          Operand template =
              text(
                  draws.oneOf(
                      "999999.99", "S000000D00", "000,000.99MI", "999999.99PR", "FM999999.99S"));

          Operand printed = call("to_char", Operand.of("numeric", number), template);

          assertThat(new BigDecimal(call("to_number", printed, template).toString()))
              .as("'%s' by %s", printed, template)
              .isEqualByComparingTo(number);
        });
  }
}
