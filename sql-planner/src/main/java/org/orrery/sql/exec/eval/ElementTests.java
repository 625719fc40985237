package org.orrery.sql.exec.eval;

import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;

/**
 * Compares many rows with the elements of one array: element by element, each with the rows that
 * none before has decided.
 */
final class ElementTests implements QuantifiedEvaluator.ArrayTest {

  private final EvaluationContext context;
  private final ScalarKernel kernel;
  private final boolean isStrict;
  private final ArrayValue array;
  private final int count;
  private final boolean isAll;
  private final Scratch scratch = new Scratch(PhysicalKind.LONG);
  private final Scratch holdsScratch = new Scratch(PhysicalKind.LONG);
  private final Vector[] arguments = new Vector[2];
  private int[] open = new int[0];

  ElementTests(
      EvaluationContext context,
      ScalarKernel kernel,
      boolean isStrict,
      ArrayValue array,
      boolean isAll) {
    this.context = context;
    this.kernel = kernel;
    this.isStrict = isStrict;
    this.array = array;
    this.count = array.count();
    this.isAll = isAll;
  }

  @Override
  public LongVector test(Vector operands, int @Nullable [] selection, int rowCount) {
    int extent = Selections.extent(selection, rowCount);
    LongVector result = scratch.longs(extent);
    long[] booleans = result.values();
    long deciding = isAll ? 0 : 1;
    open = Scratch.positions(open, rowCount);
    int openCount = 0;
    for (int i = 0; i < rowCount; i++) {
      int row = selection == null ? i : selection[i];
      booleans[row] = 1 - deciding;
      if (isStrict && count > 0 && operands.isNull(row)) {
        result.setNull(row);
      } else {
        open[openCount++] = row;
      }
    }
    arguments[0] = operands;
    boolean hasNull = false;
    for (int element = 0; element < count && openCount > 0; element++) {
      if (isStrict && array.elements().isNull(element)) {
        hasNull = true;
        continue;
      }
      Object value = array.elements().get(element);
      arguments[1] = ConstantEvaluator.repeated(array.elementType(), value, extent);
      LongVector holds = holdsScratch.longs(extent);
      kernel.evaluate(context, arguments, open, openCount, holds);
      openCount = undecided(holds, openCount, deciding, result);
    }
    for (int i = 0; hasNull && i < openCount; i++) {
      result.setNull(open[i]);
    }
    return result;
  }

  private int undecided(LongVector holds, int openCount, long deciding, LongVector result) {
    int kept = 0;
    for (int i = 0; i < openCount; i++) {
      int row = open[i];
      if (holds.isNull(row)) {
        result.setNull(row);
        open[kept++] = row;
      } else if (holds.getLong(row) == deciding) {
        result.setNotNull(row);
        result.setLong(row, deciding);
      } else {
        open[kept++] = row;
      }
    }
    return kept;
  }
}
