package org.orrery.sql.session;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.zone.TimeZones;
import org.orrery.data.ByteSink;
import org.orrery.data.IntervalVector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.time.Dates;
import org.orrery.data.time.IntervalTypmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.ast.UtilityStatement.SetVariable;

/** The values of SET as settings take them. */
public final class SettingTexts {

  private SettingTexts() {}

  /** The values of a statement, each as text. */
  public static List<String> parts(SetVariable set) {
    return set.values().stream().map(SettingTexts::text).toList();
  }

  /** One value of SET as text. */
  public static String text(Expression value) {
    return switch (value) {
      case Expression.StringLiteral literal -> literal.value();
      case Expression.IntegerLiteral literal -> Integer.toString(literal.value());
      case Expression.NumericLiteral literal -> literal.text();
      case Expression.BooleanLiteral literal -> literal.value() ? "true" : "false";
      case Expression.TypeCast(Expression operand, var type, int _) ->
          zone(text(operand), type.intervalFields());
      case Expression.OperatorCall call
          when call.left() == null && call.operator().symbol().equals("-") ->
          "-" + text(call.right());
      default ->
          throw OrreryException.of(SqlState.SYNTAX_ERROR, "SET requires a constant")
              .at(value.position());
    };
  }

  /** {@code INTERVAL '+05:30'} of SET TIME ZONE as the rule that it is. */
  private static String zone(String interval, TypeName.@Nullable IntervalFields fields) {
    int typmod =
        fields == null
            ? Typmods.NONE
            : IntervalTypmods.encode(fields.range(), IntervalTypmods.FULL_PRECISION);
    byte[] text = interval.getBytes(StandardCharsets.UTF_8);
    var value = new IntervalVector(1);
    BuiltinTypes.INTERVAL
        .codec()
        .parseText(text, 0, text.length, typmod, FormatSettings.DEFAULT, value, 0);
    if (value.months()[0] != 0 || value.days()[0] != 0) {
      var shown = new ByteSink(32);
      BuiltinTypes.INTERVAL.codec().formatText(value, 0, FormatSettings.DEFAULT, shown);
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "invalid value for parameter \"TimeZone\": \"INTERVAL '%s'\"",
              shown)
          .withDetail(
              "Cannot specify %s in time zone interval."
                  .formatted(value.months()[0] != 0 ? "months" : "days"));
    }
    return TimeZones.ofOffset((int) (value.micros()[0] / Dates.MICROS_PER_SECOND));
  }
}
