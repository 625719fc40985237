package org.orrery.sql.algebra;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.StatelessContext;

/** Computes immutable calls of constants, where planning needs their values. */
public final class Folding {

  private Folding() {}

  public static RexNode fold(RexBuilder rex, RexNode expression) {
    if (!(expression instanceof RexCall call)) {
      return expression;
    }
    SqlType type = PgRelType.typeOf(call.getType());
    if (call.getOperator() instanceof PgForm form && form.form() instanceof PgForm.Relabel) {
      RexNode operand = fold(rex, call.getOperands().getFirst());
      return isConstant(operand) ? constant(rex, type, value(operand)) : expression;
    }
    if (!(call.getOperator() instanceof PgOperator operator)
        || operator.function().volatility() != FunctionDef.Volatility.IMMUTABLE
        || !(operator.function().implementation()
            instanceof FunctionDef.Implementation.Scalar(var kernel))
        || kernel.runsStatements()) {
      return expression;
    }
    var arguments = new ArrayList<Vector>();
    var types = new ArrayList<SqlType>();
    for (RexNode each : call.getOperands()) {
      RexNode operand = fold(rex, each);
      if (!isConstant(operand)) {
        return expression;
      }
      Object value = value(operand);
      if (value == null && operator.function().isStrict()) {
        return constant(rex, type, null);
      }
      SqlType argumentType = PgRelType.typeOf(operand.getType());
      types.add(argumentType);
      arguments.add(vector(argumentType, value));
    }
    Vector result = Vector.allocate(type.kind(), 1);
    try {
      kernel
          .forTypes(types, type)
          .evaluate(StatelessContext.INSTANCE, arguments.toArray(Vector[]::new), null, 1, result);
    } catch (OrreryException e) {
      // The error belongs to execution, where CASE may keep it from happening.
      return expression;
    }
    return constant(rex, type, result.get(0));
  }

  /** A constant as of {@link Vector#get}. */
  public static RexNode constant(RexBuilder rex, SqlType type, @Nullable Object value) {
    if (type == BuiltinTypes.BOOL && value instanceof Long number) {
      return rex.makeLiteral(number != 0);
    }
    RelDataType relType = ((PgTypeFactory) rex.getTypeFactory()).of(type);
    return rex.makeCall(relType, new PgForm(new PgForm.Constant(value), relType), List.of());
  }

  /** The value of a constant, as given by {@link Vector#get}. */
  public static @Nullable Object value(RexNode constant) {
    if (constant instanceof RexLiteral literal) {
      return literal.isNull() ? null : Long.valueOf(RexLiteral.booleanValue(literal) ? 1 : 0);
    }
    return constant instanceof RexCall call
            && call.getOperator() instanceof PgForm form
            && form.form() instanceof PgForm.Constant(Object value)
        ? value
        : null;
  }

  /** Whether an integer is a constant that an integer type can hold. */
  public static boolean isIntegerOf(SqlType type, RexNode integer) {
    if (!isConstant(integer)) {
      return false;
    }
    return !(value(integer) instanceof Long value)
        || type == BuiltinTypes.INT8
        || value == (type == BuiltinTypes.INT4 ? value.intValue() : value.shortValue());
  }

  private static Vector vector(SqlType type, @Nullable Object value) {
    return Vector.of(type.kind(), value);
  }

  /** Whether an expression is a constant, whose {@link #value} is known. */
  public static boolean isConstant(RexNode rex) {
    return rex instanceof RexLiteral
        || (rex instanceof RexCall call
            && call.getOperator() instanceof PgForm form
            && form.form() instanceof PgForm.Constant);
  }
}
