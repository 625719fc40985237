package org.orrery.sql.exec.eval;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExpandedArray;

/** An array that a routine's variable has, without its elements. */
record VariableDimensions(RoutineVariables variables, int parameter, Scratch scratch)
    implements Evaluator {

  VariableDimensions(RoutineVariables variables, int parameter) {
    this(variables, parameter, new Scratch(PhysicalKind.BYTES));
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    var result = (BytesVector) scratch.cleared(Selections.extent(selection, count));
    ExpandedArray array = variables.array(parameter);
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (array == null) {
        result.setNull(row);
      } else {
        array.storeHeader(result, row);
      }
    }
    return result;
  }
}
