package org.orrery.sql.bind;

import java.util.List;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.DomainRules;
import org.orrery.sql.function.CastDef.Context;

/**
 * Converts a value to another type, as an assignment to a variable does.
 *
 * @param value the conversion of input 0
 * @param rex made it
 */
public record ValueConversion(RexNode value, RexBuilder rex) {

  /** Whether an assignment converts, not only through the text form. */
  public static boolean isPossible(SqlType source, SqlType target, Analysis analysis) {
    return analysis.coercion.isPossible(source.base(), target.base(), Context.ASSIGNMENT);
  }

  /** As an assignment converts, or through the text form where there is no such way. */
  public static ValueConversion of(SqlType source, SqlType target, int typmod, Analysis analysis) {
    RexNode input = analysis.rex.makeInputRef(analysis.relType(source), 0);
    Bound.Value converted =
        analysis.coercion.tryConvert(
            new Bound.Value(input, source, -1, -1), target, typmod, Context.ASSIGNMENT);
    if (converted == null) {
      SqlType base = target.base();
      int modifier = target.isConstrained() ? target.baseTypmod() : typmod;
      RexNode text = analysis.form(new PgForm.TextCast(modifier), base, List.of(input));
      converted =
          analysis.coercion.convertOrFail(
              new Bound.Value(text, base, modifier, -1), target, typmod, Context.ASSIGNMENT, -1);
      if (!target.isConstrained()) {
        // Its fields or bounds may have domains, which reading a text does not check.
        converted = DomainRules.constrained(analysis, converted, target);
      }
    }
    return new ValueConversion(converted.rex(), analysis.rex);
  }
}
