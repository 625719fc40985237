package org.orrery.sql.function.time;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.ScalarKernel;

/**
 * The least or greatest of an array's times or numbers; NULL if it has none. The planner calls it
 * once for each scan, to turn a list of days or buckets into limits.
 */
public record ListEdge(SqlType element, boolean isUpper) implements ScalarKernel.ByRow {

  /** The function for arrays of a type. */
  public static FunctionDef of(SqlType array, boolean isUpper) {
    SqlType element = Objects.requireNonNull(array.element());
    var kernel = new ListEdge(element, isUpper);
    String name = isUpper ? "greatest" : "least";
    return FunctionDef.internal(
        0, name, List.of(array), element, true, Volatility.IMMUTABLE, kernel);
  }

  @Override
  public void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result) {
    Stream<Object> values =
        ArrayValue.elementsOf(element, arguments[0].get(row)).stream().filter(Objects::nonNull);
    result.set(
        row,
        (isUpper ? values.max(PlainOrder::compare) : values.min(PlainOrder::compare)).orElse(null));
  }
}
