package org.orrery.sql.algebra;

import java.util.List;
import java.util.function.Function;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.RecordKernels;

/**
 * Takes fields from where a row is put together, so that no record is made only to be taken apart.
 * That happens to {@code (p).id} over a subquery's {@code SELECT p}, and in a function of a table's
 * row that has taken the place of its call.
 */
public final class RowFields extends RexShuttle {
  private final RexBuilder rex;

  public RowFields(RexBuilder rex) {
    this.rex = rex;
  }

  /** The plan with such fields taken; the same object when it has none. */
  public static RelNode taken(RelNode plan) {
    var fields = new RowFields(plan.getCluster().getRexBuilder());
    return plan.accept(
        new PlanShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            return visitChildren(node).accept(fields);
          }
        });
  }

  @Override
  public RexNode visitCall(RexCall written) {
    var call = (RexCall) super.visitCall(written);
    if (!(call.getOperator() instanceof PgOperator operator)
        || !(operator.function().implementation()
            instanceof Implementation.Scalar(ScalarKernel kernel))) {
      return call;
    }
    RexNode taken =
        switch (kernel) {
          case RecordKernels.Field(int index, var _) ->
              ofRow(
                  call,
                  fields -> index < fields.size() ? as(call.getType(), fields.get(index)) : null,
                  form(new PgForm.Constant(null), call.getType(), List.of()));
          case RecordKernels.NullTest(boolean isNegated) ->
              ofRow(call, fields -> nullTest(fields, isNegated), rex.makeLiteral(!isNegated));
          default -> null;
        };
    return taken == null ? call : taken;
  }

  /**
   * What a call gives for the fields of its argument; null when these are not at hand.
   *
   * @param ofNull its result where an outer join has found no row
   */
  private @Nullable RexNode ofRow(
      RexCall call, Function<List<RexNode>, @Nullable RexNode> ofFields, RexNode ofNull) {
    if (!(call.getOperands().getFirst() instanceof RexCall record)
        || !RexUtil.isDeterministic(record)) {
      return null;
    }
    List<RexNode> operands = record.getOperands();
    if (isRow(record)) {
      return ofFields.apply(operands);
    }
    boolean isPadded =
        record.isA(SqlKind.CASE)
            && operands.size() == 3
            && isRow(operands.get(1))
            && Folding.isConstant(operands.getLast())
            && Folding.value(operands.getLast()) == null;
    RexNode value = isPadded ? ofFields.apply(((RexCall) operands.get(1)).getOperands()) : null;
    return value == null
        ? null
        : rex.makeCall(
            call.getType(), SqlStdOperatorTable.CASE, List.of(operands.getFirst(), value, ofNull));
  }

  private static boolean isRow(RexNode value) {
    return value instanceof RexCall call
        && call.getOperator() instanceof PgForm form
        && form.form() instanceof PgForm.RowOf;
  }

  /** Null where a record would have converted the field. */
  private @Nullable RexNode as(RelDataType type, RexNode field) {
    if (field.getType().equals(type)) {
      return field;
    }
    return field.getType() instanceof PgRelType own && own.type() == PgRelType.typeOf(type)
        ? form(new PgForm.Relabel(), type, List.of(field))
        : null;
  }

  private RexNode nullTest(List<RexNode> fields, boolean isNegated) {
    SqlOperator test = isNegated ? SqlStdOperatorTable.IS_NOT_NULL : SqlStdOperatorTable.IS_NULL;
    return RexUtil.composeConjunction(
        rex, fields.stream().map(field -> rex.makeCall(test, field)).toList());
  }

  private RexNode form(PgForm.Form form, RelDataType type, List<RexNode> operands) {
    return rex.makeCall(type, new PgForm(form, type), operands);
  }
}
