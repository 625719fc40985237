package org.orrery.sql.exec.eval;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExpandedArray;

/** An element of an array that a routine's variable has. */
final class VariableElement implements Evaluator {

  private final Supplier<@Nullable ExpandedArray> variable;
  private final Evaluator[] subscripts;
  private final long[] places;
  private final Scratch scratch;

  VariableElement(
      Supplier<@Nullable ExpandedArray> variable, List<Evaluator> subscripts, SqlType type) {
    this.variable = variable;
    this.subscripts = subscripts.toArray(Evaluator[]::new);
    this.places = new long[subscripts.size()];
    this.scratch = new Scratch(type.kind());
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    Vector[] positions = Evaluator.evaluateAll(subscripts, input, selection, count);
    Vector result = scratch.cleared(Selections.extent(selection, count));
    ExpandedArray array = variable.get();
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      boolean isKnown = ArrayEvaluators.readPlaces(positions, row, places);
      result.set(row, array != null && isKnown ? array.get(places) : null);
    }
    return result;
  }
}
