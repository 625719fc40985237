package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.RowFields;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.function.FunctionDef;

/**
 * Gives one form to the ways of writing a grouping key: {@code IN} and {@code = ANY}, {@code
 * (t.*).b} and {@code b}, a short SQL function's call and its body.
 */
final class GroupKeyForms extends RexShuttle {

  private final Analysis analysis;

  private GroupKeyForms(Analysis analysis) {
    this.analysis = analysis;
  }

  /** An expression in that form, which serves only to compare it. */
  static RexNode of(Analysis analysis, RexNode expression) {
    return expression.accept(new GroupKeyForms(analysis)).accept(new RowFields(analysis.rex));
  }

  @Override
  public RexNode visitCall(RexCall call) {
    RexNode body = analysis.keptCalls.get(call);
    if (body != null) {
      return body.accept(this);
    }
    RexCall inner = (RexCall) super.visitCall(call);
    List<RexNode> operands = inner.getOperands();
    if (formOf(call) instanceof PgForm.Quantified(FunctionDef operator, boolean isAll)
        && operands.getLast() instanceof RexCall array
        && formOf(array) instanceof PgForm.ArrayOf(boolean isNested)
        && !isNested) {
      var listed = new ArrayList<>(List.of(operands.getFirst()));
      array.getOperands().forEach(each -> listed.add(analysis.fold(each)));
      FunctionDef test = isAll ? analysis.functions.negator(operator) : operator;
      if (test != null) {
        RexNode in = analysis.form(new PgForm.In(test), BuiltinTypes.BOOL, listed);
        return isAll ? analysis.logic(SqlStdOperatorTable.NOT, List.of(in)) : in;
      }
    }
    return inner;
  }

  private static PgForm.@Nullable Form formOf(RexCall call) {
    return call.getOperator() instanceof PgForm form ? form.form() : null;
  }
}
