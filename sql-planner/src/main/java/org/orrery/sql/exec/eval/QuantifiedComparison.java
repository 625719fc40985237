package org.orrery.sql.exec.eval;

import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.storage.kernel.NullKernels;

/** Comparison of one value with many, for ANY and ALL. */
final class QuantifiedComparison {

  private QuantifiedComparison() {}

  /**
   * Whether the comparison holds for any (or all) of {@code count} candidates: 1, 0, or null for
   * unknown, by SQL's rules for NULLs and no candidates. An operator that is not strict is asked
   * about NULLs too.
   */
  static @Nullable Long quantify(
      EvaluationContext context,
      ScalarKernel kernel,
      boolean isStrict,
      SqlType operandType,
      Vector operands,
      int row,
      Vector candidates,
      int count,
      boolean isAll) {
    if (count == 0) {
      return isAll ? 1L : 0L;
    }
    if (isStrict && operands.isNull(row)) {
      return null;
    }
    Vector repeated = Vector.allocate(operandType.kind(), count);
    repeated.copyFrom(operands, row, 0);
    Runs.repeat(repeated, 0, count);
    int[] present = null;
    int presentCount = count;
    long[] nulls = candidates.nulls();
    if (isStrict && nulls != null) {
      present = new int[count];
      presentCount = NullKernels.select(nulls, false, null, count, present);
    }
    var holds = new LongVector(count);
    kernel.evaluate(context, new Vector[] {repeated, candidates}, present, presentCount, holds);
    long deciding = isAll ? 0 : 1;
    boolean isUnknown = presentCount < count;
    for (int i = 0; i < presentCount; i++) {
      int at = present == null ? i : present[i];
      if (holds.isNull(at)) {
        isUnknown = true;
      } else if (holds.getLong(at) == deciding) {
        return deciding;
      }
    }
    return isUnknown ? null : (Long) (1 - deciding);
  }
}
