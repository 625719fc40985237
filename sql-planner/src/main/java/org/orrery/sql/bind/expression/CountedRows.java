package org.orrery.sql.bind.expression;

import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.AggregateCalls;
import org.orrery.sql.bind.analysis.Analysis;

/** Lets {@code count(t.*)} count rows without reading their columns. */
final class CountedRows {

  private CountedRows() {}

  /** The call, or one that counts a mark in place of a whole row. */
  static AggregateCalls.Call of(AggregateCalls.Call call, Analysis analysis) {
    boolean isPlainCount =
        Oids.isBuiltIn(call.function().oid())
            && call.function().name().equals("count")
            && call.arguments().size() == 1
            && !call.isDistinct();
    RexNode mark = isPlainCount ? mark(call.arguments().getFirst(), analysis) : null;
    return mark == null
        ? call
        : new AggregateCalls.Call(
            call.function(), call.type(), List.of(mark), call.filter(), false, call.order());
  }

  /** A value that is NULL where a row of columns is, as behind an outer join; else null. */
  private static @Nullable RexNode mark(RexNode value, Analysis analysis) {
    if (!(value instanceof RexCall call)) {
      return null;
    }
    List<RexNode> operands = call.getOperands();
    if (call.getOperator() instanceof PgForm form && form.form() instanceof PgForm.RowOf) {
      return operands.stream().allMatch(RexInputRef.class::isInstance) ? analysis.int4(1) : null;
    }
    boolean isRowOrNull =
        call.getKind() == SqlKind.CASE
            && operands.size() == 3
            && operands.getLast().equals(analysis.constant(PgRelType.typeOf(call.getType()), null));
    RexNode inner = isRowOrNull ? mark(operands.get(1), analysis) : null;
    return inner == null
        ? null
        : call.clone(
            analysis.relType(BuiltinTypes.INT4),
            List.of(operands.getFirst(), inner, analysis.constant(BuiltinTypes.INT4, null)));
  }
}
