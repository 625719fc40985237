package org.orrery.sql.exec.list;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.rows.VectorCopy;

/**
 * Computes an expression of outer rows alone for the first row of each {@linkplain OuterSlice
 * owner} that needs it.
 */
record OwnersValue(Evaluator ofRows) implements Evaluator {

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    if (count <= 1) {
      return ofRows.evaluate(input, selection, count);
    }
    long[] owners = OuterSlice.owners(input);
    var firsts = new int[count];
    var sources = new int[input.rowCount()];
    Arrays.fill(sources, selection == null ? 0 : selection[0]);
    int firstCount = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (firstCount == 0 || owners[firsts[firstCount - 1]] != owners[row]) {
        firsts[firstCount++] = row;
      }
      sources[row] = firsts[firstCount - 1];
    }
    Vector values = ofRows.evaluate(input, firsts, firstCount);
    return firstCount == count ? values : VectorCopy.picked(values, sources, sources.length);
  }
}
