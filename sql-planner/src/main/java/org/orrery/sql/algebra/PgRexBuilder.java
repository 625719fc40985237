package org.orrery.sql.algebra;

import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Makes expressions whose tests for NULL look at values alone. Calcite's own are decided by their
 * operand's type, which says "not null" of TRUE even after an outer join has made it NULL.
 */
public final class PgRexBuilder extends RexBuilder {

  /** A new builder; one per planned statement. */
  public PgRexBuilder(PgTypeFactory types) {
    super(types);
  }

  @Override
  public RexNode makeCall(SqlParserPos at, SqlOperator operator, List<? extends RexNode> operands) {
    return makeCall(at, deriveReturnType(operator, operands), operator, List.copyOf(operands));
  }

  @Override
  public RexNode makeCall(
      SqlParserPos at, RelDataType type, SqlOperator operator, List<RexNode> operands) {
    return operator.getKind() == SqlKind.IS_NULL || operator.getKind() == SqlKind.IS_NOT_NULL
        ? new NullTest(type, operator, operands)
        : super.makeCall(at, type, operator, operands);
  }

  private static final class NullTest extends RexCall {

    NullTest(RelDataType type, SqlOperator operator, List<RexNode> operands) {
      super(type, operator, operands);
    }

    @Override
    public boolean isAlwaysTrue() {
      return false;
    }

    @Override
    public boolean isAlwaysFalse() {
      return false;
    }

    @Override
    public RexCall clone(RelDataType type, List<RexNode> operands) {
      return new NullTest(type, op, operands);
    }
  }
}
