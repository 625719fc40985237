package org.orrery.sql.function.kernel;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.RecordShapes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;

/**
 * Serves a kernel that knows composite values only by their bytes. A stored value lacks the fields
 * that its type has gained since; the kernel gets it with NULL for them.
 */
public final class WholeRows implements ScalarKernel {

  private final ScalarKernel kernel;
  private final List<SqlType> types;

  private WholeRows(ScalarKernel kernel, List<SqlType> types) {
    this.kernel = kernel;
    this.types = types;
  }

  /** The kernel itself for calls without composite values. */
  public static ScalarKernel of(ScalarKernel kernel) {
    return new WholeRows(kernel, List.of());
  }

  @Override
  public ScalarKernel forTypes(List<SqlType> argumentTypes, SqlType resultType) {
    ScalarKernel typed = kernel.forTypes(argumentTypes, resultType);
    List<SqlType> bases = argumentTypes.stream().map(SqlType::base).toList();
    return bases.stream().anyMatch(RecordShapes::holdsComposites)
        ? new WholeRows(typed, bases)
        : typed;
  }

  @Override
  public void evaluate(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    Vector[] whole = arguments.clone();
    for (int i = 0; i < types.size(); i++) {
      if (arguments[i] instanceof BytesVector values
          && anyLacksFields(types.get(i), values, selection, count)) {
        whole[i] = completed(types.get(i), values, selection, count);
      }
    }
    kernel.evaluate(context, whole, selection, count, result);
  }

  private static boolean anyLacksFields(
      SqlType type, BytesVector values, int @Nullable [] selection, int count) {
    for (int i = 0, last = -1; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (values.isNull(row) || (last >= 0 && values.isAt(row, last))) {
        continue;
      }
      if (RecordShapes.lacksFields(type, values, row)) {
        return true;
      }
      last = row;
    }
    return false;
  }

  @SuppressWarnings("ReferenceEquality") // A value that is whole stays where it is.
  private static Vector completed(
      SqlType type, Vector values, int @Nullable [] selection, int count) {
    var target = new BytesVector(values.capacity());
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      Vector value = RecordShapes.completed(type, values, row);
      target.copyFrom(value, value == values ? row : 0, row);
    }
    return target;
  }
}
