package org.orrery.sql.function.set;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.VectorRows;

/**
 * The different elements of an array, without NULL: the keys by which a hash join finds the
 * partners of {@code x = ANY (array)}, each once. The planner calls it; users cannot.
 */
public final class DistinctElements {
  private static final FunctionDef.Implementation ROWS =
      new FunctionDef.Implementation.SetReturning(DistinctElements::rows);

  private DistinctElements() {}

  /** Whether a function is this one. */
  public static boolean is(FunctionDef function) {
    return function.implementation().equals(ROWS);
  }

  /** Whether a type is an array whose elements are equal only when their bits are. */
  public static boolean areKnown(SqlType array) {
    SqlType element = array.isArray() ? array.element() : null;
    return element != null
        && (element.kind() == PhysicalKind.LONG
            || element == BuiltinTypes.TEXT
            || element == BuiltinTypes.VARCHAR
            || element == BuiltinTypes.UUID);
  }

  /** The set-returning function for a type of arrays whose elements {@link #areKnown}. */
  public static FunctionDef function(SqlType array) {
    return new FunctionDef(
        0,
        "pg_catalog",
        "unnest_distinct",
        List.of(array),
        List.of(""),
        List.of(),
        /* isVariadic= */ false,
        Objects.requireNonNull(array.element()),
        List.of(),
        /* isStrict= */ true,
        Volatility.IMMUTABLE,
        /* isLeakproof= */ false,
        ROWS);
  }

  private static SetFunction.Rows rows(
      EvaluationContext context, @Nullable Object[] arguments, SqlType[] types) {
    ArrayValue array = ArraySets.array(arguments);
    int count = array.count();
    Vector distinct = Vector.allocate(array.elements().kind(), count);
    var seen = new HashSet<Object>();
    for (int i = 0; i < count; i++) {
      Object value = array.elements().get(i);
      if (value != null
          && seen.add(value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value)) {
        distinct.copyFrom(array.elements(), i, seen.size() - 1);
      }
    }
    return VectorRows.of(context, seen.size(), distinct);
  }
}
