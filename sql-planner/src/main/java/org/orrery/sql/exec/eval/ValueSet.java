package org.orrery.sql.exec.eval;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.KeyTable;

/** Values in a hash table, which answers {@code x = ANY (values)}, maybe with NULL among them. */
final class ValueSet {

  private final KeyTable values;
  private boolean hasNull;
  private final Vector[] key = new Vector[1];
  private int[] found = new int[0];
  private @Nullable CodedCalls byCodes;
  private final Scratch scratch = new Scratch(PhysicalKind.LONG);

  ValueSet(SqlType type) {
    this.values = new KeyTable(List.of(type));
  }

  /** Adds the first {@code count} rows of a vector, however many these are. */
  void addAll(Vector vector, int count) {
    int rowsMax = Math.min(count, Batch.ROWS_MAX);
    Vector part = Vector.allocate(vector.kind(), rowsMax);
    var numbers = new int[rowsMax];
    key[0] = part;
    int row = 0;
    while (row < count) {
      part.clear();
      int kept = 0;
      for (; row < count && kept < rowsMax; row++) {
        if (vector.isNull(row)) {
          hasNull = true;
        } else {
          part.copyFrom(vector, row, kept++);
        }
      }
      values.assign(key, null, kept, numbers);
    }
  }

  void addNull() {
    hasNull = true;
  }

  /**
   * Looks rows up.
   *
   * @param isNegated whether to answer {@code x <> ALL (values)}
   * @return valid until the next call
   */
  LongVector test(Vector operands, int @Nullable [] selection, int count, boolean isNegated) {
    LongVector result = scratch.longs(Selections.extent(selection, count));
    long[] booleans = result.values();
    long ifFound = isNegated ? 0 : 1;
    if (values.count() == 0 && !hasNull) {
      for (int i = 0; i < count; i++) {
        booleans[selection == null ? i : selection[i]] = 1 - ifFound;
      }
      return result;
    }
    if (operands instanceof BytesVector strings
        && !strings.mayHaveNulls()
        && CodedCalls.isWorth(strings, count)) {
      byCodes = byCodes == null ? new CodedCalls() : byCodes;
      int different = byCodes.choose(strings, selection, count);
      lookUp(operands, byCodes.chosen(), different, ifFound, result);
      byCodes.spread(strings, selection, count, result);
    } else {
      lookUp(operands, selection, count, ifFound, result);
    }
    return result;
  }

  private void lookUp(
      Vector operands, int @Nullable [] selection, int count, long ifFound, LongVector result) {
    long[] booleans = result.values();
    key[0] = operands;
    found = Scratch.positions(found, count);
    values.find(key, selection, count, found);
    boolean mayHaveNulls = operands.mayHaveNulls();
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if ((mayHaveNulls && operands.isNull(row)) || (found[i] < 0 && hasNull)) {
        result.setNull(row);
      } else {
        booleans[row] = found[i] < 0 ? 1 - ifFound : ifFound;
      }
    }
  }
}
