package org.orrery.sql.function;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;

/**
 * A kernel for any number of arguments of any type, called with {@code VARIADIC array}: each row
 * has as many arguments as its array has elements.
 *
 * @param kernel what takes the elements one by one
 * @param takesNull whether an array of NULL is no arguments; else the result is NULL
 * @param types of the arguments, the array last
 */
record SpreadArguments(
    ScalarKernel kernel, boolean takesNull, List<SqlType> types, @Nullable SqlType resultType)
    implements ScalarKernel.ByRow {

  @Override
  public ScalarKernel forTypes(List<SqlType> argumentTypes, SqlType newResultType) {
    return new SpreadArguments(kernel, takesNull, argumentTypes, newResultType);
  }

  @Override
  public void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result) {
    int fixed = arguments.length - 1;
    SqlType element = types.getLast().element();
    if (element == null || resultType == null || (arguments[fixed].isNull(row) && !takesNull)) {
      result.setNull(row);
      return;
    }
    var rowTypes = new ArrayList<>(types.subList(0, fixed));
    var values = new ArrayList<Vector>();
    for (int i = 0; i < fixed; i++) {
      Vector value = Vector.allocate(types.get(i).kind(), 1);
      value.copyFrom(arguments[i], row, 0);
      values.add(value);
    }
    if (!arguments[fixed].isNull(row)) {
      ArrayValue array = ArrayValue.read(element, (BytesVector) arguments[fixed], row);
      for (int i = 0; i < array.count(); i++) {
        Vector value = Vector.allocate(element.kind(), 1);
        value.copyFrom(array.elements(), i, 0);
        values.add(value);
        rowTypes.add(element);
      }
    }
    Vector one = Vector.allocate(resultType.kind(), 1);
    kernel
        .forTypes(rowTypes, resultType)
        .evaluate(context, values.toArray(Vector[]::new), null, 1, one);
    result.copyFrom(one, 0, row);
  }
}
