package org.orrery.sql.plan.bounds;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.function.Evaluation;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.function.Operand;
import org.orrery.sql.function.TypedCalls;
import org.orrery.sql.function.kernel.Timestamps;

/** A time outside the bounds of its rounded form would be a row that a scan wrongly leaves out. */
class RoundedTimeTest {

  private static final FunctionRegistry FUNCTIONS = Evaluation.REGISTRY;

  private static final List<String> ZONES =
      List.of(
          "Europe/Berlin",
          "Australia/Lord_Howe",
          "America/Sao_Paulo",
          "Pacific/Apia",
          "America/Adak");

  private static Expr constant(String type, String text) {
    Operand value = Operand.of(type, text);
    return new Expr.Constant(value.value(), value.type());
  }

  private static Expr call(String name, Expr... arguments) {
    List<Expr> given = List.of(arguments);
    FunctionDef function =
        FUNCTIONS.functions(name).stream()
            .filter(each -> each.argumentTypes().equals(Exprs.types(given)))
            .findFirst()
            .orElseThrow();
    return new Expr.Call(function, given, function.returnType());
  }

  private static Operand evaluate(String zone, Expr expression) {
    return expression instanceof Expr.Call(FunctionDef function, List<Expr> arguments, var _)
        ? TypedCalls.callIn(
            zone,
            function,
            arguments.stream().map(each -> evaluate(zone, each)).toArray(Operand[]::new))
        : new Operand(expression.type(), ((Expr.Constant) expression).value());
  }

  /** A time near a change of a zone's clocks, or near the end of a month. */
  private static Expr time(Draws draws, String zone) {
    LocalDate month = LocalDate.of(2011, 1, 1).plusMonths(draws.between(0, 15));
    Instant near = month.atStartOfDay(ZoneId.of(zone)).toInstant();
    if (draws.oneIn(2)) {
      near = ZoneId.of(zone).getRules().nextTransition(near).getInstant();
    }
    long seconds = near.getEpochSecond() + draws.between(-100, 100) * 1_800L - draws.between(0, 1);
    return new Expr.Constant(seconds * Timestamps.SECOND, BuiltinTypes.TIMESTAMPTZ);
  }

  private static Expr rounding(Draws draws, Expr time, String zone) {
    Expr width =
        constant(
            "interval", draws.oneOf("20 min", "5 hours", "1 day", "7 days", "1 month", "1 year"));
    Expr unit =
        constant("text", draws.oneOf("minute", "hour", "Day", "week", "month", "quarter", "year"));
    Expr offset =
        constant("interval", draws.oneOf("0", "-90 min", "6 hours", "1 day", "-3 days", "29 days"));
    Expr name = constant("text", zone);
    Expr origin = time(draws, zone);
    return switch (draws.between(0, 5)) {
      case 0 -> call("date_trunc", unit, time);
      case 1 -> call("date_trunc", unit, time, name);
      case 2 -> call("time_bucket", width, time);
      case 3 -> call("time_bucket", width, time, offset);
      case 4 -> call("time_bucket", width, time, origin);
      default -> call("time_bucket", width, time, name, origin, offset);
    };
  }

  @Test
  void aTimeLiesBetweenItsRoundedFormAndTheEnd() {
    Draws.repeat(
        3_000,
        draws -> {
          String session = draws.oneOf(ZONES);
          String named = draws.oneOf(ZONES);
          Expr time = time(draws, draws.oneOf(session, named));
          Expr rounding = rounding(draws, time, named);
          Operand start = evaluate(session, rounding);
          RoundedTime rounded = Objects.requireNonNull(RoundedTime.of(rounding, FUNCTIONS));
          Expr end = rounded.end(new Expr.Constant(start.value(), start.type()), FUNCTIONS);

          assertThat(rounded.time()).isEqualTo(time);
          assertThat(evaluate(session, time).asLong())
              .as(
                  () ->
                      "%s%s in %s"
                          .formatted(
                              ((Expr.Call) rounding).function().name(),
                              Exprs.children(rounding).stream()
                                  .map(each -> evaluate(session, each))
                                  .toList(),
                              session))
              .isGreaterThanOrEqualTo(start.asLong())
              .isLessThan(evaluate(session, Objects.requireNonNull(end)).asLong());
        });
  }
}
