package org.orrery.sql.function.kernel;

import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;

/** The kernels that take records apart. By their classes the planner knows such calls. */
public final class RecordKernels {

  private RecordKernels() {}

  /** The field at a place, from 0. */
  public record Field(int index, SqlType type) implements ScalarKernel.ByRow {
    @Override
    public void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result) {
      Vector field = RecordValue.readField((BytesVector) arguments[0], row, index, type);
      if (field.kind() != type.kind()) {
        throw OrreryException.of(
            SqlState.DATATYPE_MISMATCH, "attribute %d has wrong type", index + 1);
      }
      result.copyFrom(field, 0, row);
    }
  }

  /** IS NULL of a record: it is NULL or all its fields are. IS NOT NULL: none of them is. */
  public record NullTest(boolean isNegated) implements ScalarKernel.ByRow {
    @Override
    public ScalarKernel forTypes(List<SqlType> argumentTypes, SqlType resultType) {
      return WholeRows.of(Kernels.test((_, arguments, row) -> holds(arguments[0], row)))
          .forTypes(argumentTypes, resultType);
    }

    @Override
    public void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result) {
      ((LongVector) result).values()[row] = holds(arguments[0], row) ? 1 : 0;
    }

    private boolean holds(Vector records, int row) {
      return records.isNull(row)
          ? !isNegated
          : RecordValue.read((BytesVector) records, row).values().stream()
              .allMatch(field -> field.isNull(0) != isNegated);
    }
  }
}
