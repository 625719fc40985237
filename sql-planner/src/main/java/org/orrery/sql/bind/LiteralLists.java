package org.orrery.sql.bind;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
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
      boolean isPlain =
          each instanceof Expression.IntegerLiteral
              ? type.isInteger()
              : each instanceof Expression.StringLiteral;
      if (!isPlain) {
        return null;
      }
    }
    Vector elements = Vector.allocate(type.kind(), count);
    for (int i = 0; i < count; i++) {
      if (written.get(i) instanceof Expression.IntegerLiteral number) {
        ((LongVector) elements).values()[i] = number.value();
      } else if (written.get(i) instanceof Expression.StringLiteral string) {
        try {
          analysis.parse(string.value(), type, -1, elements, i);
        } catch (OrreryException e) {
          throw e.at(string.position());
        }
      }
    }
    var array = new BytesVector(1);
    ArrayValue.of(type, elements, count).store(array, 0);
    return analysis.constant(Objects.requireNonNull(BuiltinTypes.arrayOf(type)), array.get(0));
  }
}
