package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.SubqueryFinder;

/**
 * The operands of a form that names them several times, such as GREATEST. An operand that is
 * volatile or a subquery is computed once, before the form.
 */
public final class HeldValues {
  private final Analysis analysis;
  private final List<RexNode> values = new ArrayList<>();

  public HeldValues(Analysis analysis) {
    this.analysis = analysis;
  }

  /** What stands for an operand in the form. */
  public RexNode hold(RexNode value) {
    if (!Volatility.isVolatile(value) && !SubqueryFinder.hasSubquery(value)) {
      return value;
    }
    values.add(value);
    var held = new PgForm.Held(values.size() - 1);
    return analysis.collations.standingFor(
        value, analysis.form(held, PgRelType.typeOf(value.getType()), List.of()));
  }

  /** Holds an operand that may have no type yet. */
  public Bound hold(Bound operand) {
    return operand instanceof Bound.Value value
        ? new Bound.Value(
            hold(value.rex()), value.type(), value.typmod(), value.position(), value.declared())
        : operand;
  }

  /** The form with the computing of its operands before it. */
  public RexNode around(RexNode form) {
    if (values.isEmpty()) {
      return form;
    }
    var operands = new ArrayList<>(values);
    operands.add(form);
    return analysis.collations.standingFor(
        form, analysis.form(new PgForm.Let(), PgRelType.typeOf(form.getType()), operands));
  }
}
