package org.orrery.sql.exec.eval;

import static java.util.Objects.requireNonNull;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.BytesInterner;

/**
 * Computes a function of strings that come as codes of a dictionary: for the first row with each
 * code, whose result the others then get. Values that no selected row has are not computed, so they
 * cannot fail. Used by one thread.
 */
final class CodedCalls {

  private static final int ROWS_MIN = 32;

  /** For each code the position of its first row; -1 for none. */
  private int[] firstRow = new int[0];

  private int[] chosen = new int[0];
  private int chosenCount;

  /** Whether so many rows of a vector have far fewer values. */
  static boolean isWorth(BytesVector strings, int count) {
    Dictionary dictionary = strings.dictionary();
    return dictionary != null && count >= ROWS_MIN && 2 * dictionary.size() <= count;
  }

  /** Finds the first row with each code among rows that are not NULL; returns how many. */
  int choose(BytesVector strings, int @Nullable [] selection, int count) {
    int[] codes = requireNonNull(strings.codes());
    int size = requireNonNull(strings.dictionary()).size();
    firstRow = Scratch.positions(firstRow, size);
    chosen = Scratch.positions(chosen, size);
    Arrays.fill(firstRow, 0, size, -1);
    int found = 0;
    for (int i = 0; i < count && found < size; i++) {
      int row = selection == null ? i : selection[i];
      if (firstRow[codes[row]] < 0) {
        firstRow[codes[row]] = row;
        chosen[found++] = row;
      }
    }
    chosenCount = found;
    return found;
  }

  /** The ascending positions of these rows. */
  int[] chosen() {
    return chosen;
  }

  /** Gives each row the result of the chosen row with its code. */
  void spread(BytesVector strings, int @Nullable [] selection, int count, Vector result) {
    int[] codes = requireNonNull(strings.codes());
    if (result instanceof BytesVector bytes && !result.mayHaveNulls()) {
      spreadAsCodes(codes, selection, count, bytes);
    } else if (result instanceof LongVector longs && !result.mayHaveNulls()) {
      long[] values = longs.values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        values[row] = values[firstRow[codes[row]]];
      }
    } else {
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        if (firstRow[codes[row]] != row) {
          result.copyFrom(result, firstRow[codes[row]], row);
        }
      }
    }
  }

  /** Makes the results a dictionary, so that functions of them are computed by codes too. */
  private void spreadAsCodes(
      int[] codes, int @Nullable [] selection, int count, BytesVector result) {
    var different = new BytesInterner();
    var resultCodes = new int[result.capacity()];
    for (int i = 0; i < chosenCount; i++) {
      resultCodes[chosen[i]] = different.id(result, chosen[i], false, true);
    }
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      resultCodes[row] = resultCodes[firstRow[codes[row]]];
    }
    result.setCodes(different.dictionary(), resultCodes, Selections.extent(selection, count));
  }
}
