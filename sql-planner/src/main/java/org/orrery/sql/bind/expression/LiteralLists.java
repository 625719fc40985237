package org.orrery.sql.bind.expression;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.parser.ast.Expression;

/**
 * Reads a long list of literals straight into one array. An expression for each literal would be
 * visited by every step of planning.
 */
final class LiteralLists {
  /** Shorter lists stay lists, from which partial indexes and constraints draw conclusions. */
  private static final int LITERALS_MIN = 101;

  /** Types whose literals need nothing but their input function. */
  private static final Set<SqlType> TYPES =
      Set.of(
          BuiltinTypes.INT4,
          BuiltinTypes.INT8,
          BuiltinTypes.NUMERIC,
          BuiltinTypes.TEXT,
          BuiltinTypes.UUID,
          BuiltinTypes.DATE,
          BuiltinTypes.TIMESTAMP,
          BuiltinTypes.TIMESTAMPTZ);

  private LiteralLists() {}

  /** The type that literals are compared in with a value; null when that takes more thought. */
  static @Nullable SqlType typeBeside(SqlType value) {
    SqlType type = value == BuiltinTypes.VARCHAR ? BuiltinTypes.TEXT : value;
    return TYPES.contains(type) ? type : null;
  }

  /** The array constant; null when the list is short, or has anything that is not of the type. */
  static @Nullable RexNode array(Analysis analysis, SqlType type, List<Expression> written) {
    int count = written.size();
    if (count < LITERALS_MIN || analysis.storedNames != null) {
      return null;
    }
    for (Expression each : written) {
      if (!isPlain(each, type)) {
        return null;
      }
    }
    Vector elements = Vector.allocate(type.kind(), count);
    for (int i = 0; i < count; i++) {
      switch (written.get(i)) {
        case Expression.IntegerLiteral(int value, int _) -> {
          if (elements instanceof LongVector integers) {
            integers.values()[i] = value;
          } else {
            elements.set(i, Numeric.of(value));
          }
        }
        case Expression.NumericLiteral(String text, int position) ->
            parse(analysis, text, position, type, elements, i);
        case Expression.StringLiteral(String text, int position) ->
            parse(analysis, text, position, type, elements, i);
        default -> throw Invariant.broken("not a plain literal");
      }
    }
    return constant(analysis, type, elements, count);
  }

  /**
   * The constant that ARRAY makes of constants; null if they are few, or something else.
   *
   * @param isInRow whether it stands in VALUES, where no conclusions are drawn from few either
   */
  static @Nullable RexNode ofConstants(
      Analysis analysis, SqlType type, List<RexNode> values, boolean isInRow) {
    if (values.size() < (isInRow ? 1 : LITERALS_MIN)
        || analysis.storedNames != null
        || !(TYPES.contains(type) || type == BuiltinTypes.FLOAT8 || type == BuiltinTypes.FLOAT4)
        || !Each.all(
            values, each -> Folding.isConstant(each) && analysis.collations.of(each) == null)) {
      return null;
    }
    Vector elements = Vector.allocate(type.kind(), values.size());
    for (int i = 0; i < values.size(); i++) {
      elements.set(i, Folding.value(values.get(i)));
    }
    return constant(analysis, type, elements, values.size());
  }

  private static RexNode constant(Analysis analysis, SqlType type, Vector elements, int count) {
    var array = new BytesVector(1);
    ArrayValue.of(type, elements, count).store(array, 0);
    return analysis.constant(Objects.requireNonNull(BuiltinTypes.arrayOf(type)), array.get(0));
  }

  private static boolean isPlain(Expression written, SqlType type) {
    return switch (written) {
      case Expression.IntegerLiteral _ -> type.isInteger() || type == BuiltinTypes.NUMERIC;
      case Expression.NumericLiteral _ -> type == BuiltinTypes.NUMERIC;
      default -> written instanceof Expression.StringLiteral;
    };
  }

  private static void parse(
      Analysis analysis, String text, int position, SqlType type, Vector target, int row) {
    try {
      analysis.parse(text, type, -1, target, row);
    } catch (OrreryException e) {
      throw e.at(position);
    }
  }
}
