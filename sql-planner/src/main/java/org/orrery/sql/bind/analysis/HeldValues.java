package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.SubqueryFinder;

/**
 * The operands of a form that names them several times, such as GREATEST. An operand that is
 * volatile or a subquery is computed once, before the form. So is a large one, since nested forms
 * would multiply its copies.
 */
public final class HeldValues {
  /** A smaller operand is repeated, so that rewrites see what the form compares. */
  private static final int REPEATED_NODES_MAX = 200;

  private final Analysis analysis;
  private final List<RexNode> values = new ArrayList<>();

  public HeldValues(Analysis analysis) {
    this.analysis = analysis;
  }

  /** What stands for an operand in the form. */
  public RexNode hold(RexNode value) {
    return isLarge(value) || Volatility.isVolatile(value) || SubqueryFinder.hasSubquery(value)
        ? holdAlways(value)
        : value;
  }

  /** What stands for a value that is computed before the form. */
  public RexNode holdAlways(RexNode value) {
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

  /** Whether a value is held even in a form that computes a volatile one several times. */
  public static boolean isLarge(RexNode value) {
    return value.nodeCount() > REPEATED_NODES_MAX;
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
