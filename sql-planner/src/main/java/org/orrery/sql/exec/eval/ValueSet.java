package org.orrery.sql.exec.eval;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.KeyRuns;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.LongKeys;
import org.orrery.sql.exec.rows.VectorCopy;

/** Values in a hash table, which answers {@code x = ANY (values)}, maybe with NULL among them. */
final class ValueSet {

  /** Integers and times; null for other values. */
  private final @Nullable LongKeys longs;

  /** The other values. */
  private final @Nullable KeyTable values;

  private int valueCount;
  private boolean hasNull;
  private final Vector[] key = new Vector[1];
  private int[] found = new int[0];
  private final KeyRuns runs = new KeyRuns();
  private @Nullable CodedCalls byCodes;
  private final Scratch scratch = new Scratch(PhysicalKind.LONG);

  /** The first {@code count} rows of a vector, however many these are. */
  ValueSet(SqlType type, Vector vector, int count) {
    this.longs = vector instanceof LongVector all ? longs(all, count) : null;
    this.values = longs == null ? table(type, vector, count) : null;
  }

  private LongKeys longs(LongVector vector, int count) {
    long[] known = HeapGuard.allocate((long) Long.BYTES * count, () -> new long[count]);
    for (int row = 0; row < count; row++) {
      if (vector.isNull(row)) {
        hasNull = true;
      } else {
        known[valueCount++] = vector.getLong(row);
      }
    }
    return LongKeys.of(known, valueCount);
  }

  private KeyTable table(SqlType type, Vector vector, int count) {
    var table = new KeyTable(List.of(type));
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
      table.assign(key, null, kept, numbers);
      valueCount += kept;
    }
    return table;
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
    if (valueCount == 0 && !hasNull) {
      for (int i = 0; i < count; i++) {
        booleans[selection == null ? i : selection[i]] = 1 - ifFound;
      }
      return result;
    }
    key[0] = operands;
    if (runs.findLong(key, selection, count)) {
      int[] firstRows = runs.firstRows(selection);
      testEach(operands, firstRows, runs.count(), ifFound, result);
      VectorCopy.spread(result, firstRows, runs.count(), Selections.extent(selection, count));
    } else {
      testEach(operands, selection, count, ifFound, result);
    }
    return result;
  }

  private void testEach(
      Vector operands, int @Nullable [] selection, int count, long ifFound, LongVector result) {
    if (longs != null) {
      lookUp(longs, (LongVector) operands, selection, count, ifFound, result);
    } else if (operands instanceof BytesVector strings
        && !strings.mayHaveNulls()
        && CodedCalls.isWorth(strings, count)) {
      byCodes = byCodes == null ? new CodedCalls() : byCodes;
      int different = byCodes.choose(strings, selection, count);
      lookUp(operands, byCodes.chosen(), different, ifFound, result);
      byCodes.spread(strings, selection, count, result);
    } else {
      lookUp(operands, selection, count, ifFound, result);
    }
  }

  private void lookUp(
      LongKeys keys,
      LongVector operands,
      int @Nullable [] selection,
      int count,
      long ifFound,
      LongVector result) {
    long[] booleans = result.values();
    for (int i = 0; i < count; i++) {
      booleans[selection == null ? i : selection[i]] = 1 - ifFound;
    }
    found = Scratch.positions(found, count);
    int foundCount = keys.find(operands.values(), selection, count, found, null);
    for (int i = 0; i < foundCount; i++) {
      booleans[found[i]] = ifFound;
    }
    boolean mayBeUnknown = hasNull || operands.mayHaveNulls();
    for (int i = 0; mayBeUnknown && i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (operands.isNull(row) || (hasNull && booleans[row] != ifFound)) {
        result.setNull(row);
      }
    }
  }

  private void lookUp(
      Vector operands, int @Nullable [] selection, int count, long ifFound, LongVector result) {
    long[] booleans = result.values();
    key[0] = operands;
    found = Scratch.positions(found, count);
    Objects.requireNonNull(values).find(key, selection, count, found);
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
