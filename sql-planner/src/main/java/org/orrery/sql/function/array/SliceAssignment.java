package org.orrery.sql.function.array;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/** Arrays with the elements of another in a part of them: {@code array[low:high]… = other}. */
public final class SliceAssignment {

  private SliceAssignment() {}

  /**
   * The function: both arrays, then low and high of each dimension as int4, which are not looked at
   * where {@code isGiven} is false. It has no row in {@code pg_proc}.
   */
  public static FunctionDef function(SqlType array, List<Boolean> isGiven) {
    var given = List.copyOf(isGiven);
    return ArraySlices.withLimits(
        -2_000_000,
        "array_put_slice",
        List.of(array, array),
        given,
        Kernels.typed(
            (_, type) ->
                Kernels.rows(
                    (_, a, row, result) ->
                        put(
                            Objects.requireNonNull(type.element()),
                            a,
                            row,
                            given,
                            (BytesVector) result))));
  }

  private static void put(
      SqlType element, Vector[] a, int row, List<Boolean> given, BytesVector result) {
    for (int i = 0; i < given.size(); i++) {
      if (given.get(i) && a[i + 2].isNull(row)) {
        throw Errors.nullSubscript();
      }
    }

    ArrayValue array =
        a[0].isNull(row)
            ? ArrayValue.empty(element)
            : ArrayValue.read(element, (BytesVector) a[0], row);
    if (a[1].isNull(row)) {
      // As in PostgreSQL, nothing is assigned then, but NULL has become an empty array.
      array.store(result, row);
      return;
    }
    int written = given.size() / 2;
    int dimensions = array.dimensions() == 0 ? written : array.dimensions();
    if (dimensions < written) {
      throw Errors.wrongSubscripts();
    }
    int[] lows = new int[dimensions];
    int[] highs = new int[dimensions];
    for (int d = 0; d < dimensions; d++) {
      boolean hasLow = d < written && given.get(2 * d);
      boolean hasHigh = d < written && given.get(2 * d + 1);
      if (array.dimensions() == 0 && !(hasLow && hasHigh)) {
        throw Errors.badSubscript("array slice subscript must provide both boundaries")
            .withDetail(
                "When assigning to a slice of an empty array value, slice boundaries must be fully"
                    + " specified.");
      }
      lows[d] = hasLow ? Kernels.intAt(a, 2 + 2 * d, row) : array.lowerBounds()[d];
      highs[d] =
          hasHigh
              ? Kernels.intAt(a, 3 + 2 * d, row)
              : array.lowerBounds()[d] + array.sizes()[d] - 1;
      if (array.dimensions() == 0 && lows[d] == highs[d] + 1L) {
        array.store(result, row);
        return;
      } else if (lows[d] > highs[d]) {
        throw Errors.badSubscript("upper bound cannot be less than lower bound");
      }
    }
    ArrayValue source = ArrayValue.read(element, (BytesVector) a[1], row);
    overlaid(array, lows, highs, ArrayElements.objects(source)).store(result, row);
  }

  /** The array with a part replaced; one of a single dimension, or an empty one, grows. */
  private static ArrayValue overlaid(
      ArrayValue array, int[] lows, int[] highs, List<? extends @Nullable Object> source) {
    int dimensions = lows.length;
    int[] first = lows.clone();
    int[] sizes = new int[dimensions];
    long count = 1;
    long replaced = 1;
    for (int d = 0; d < dimensions; d++) {
      int last = highs[d];
      if (array.dimensions() > 0) {
        int end = array.lowerBounds()[d] + array.sizes()[d] - 1;
        if (dimensions > 1 && (lows[d] < array.lowerBounds()[d] || last > end)) {
          throw Errors.badSubscript("array subscript out of range");
        }
        first[d] = Math.min(first[d], array.lowerBounds()[d]);
        last = Math.max(last, end);
      }
      count *= (long) last - first[d] + 1;
      replaced *= (long) highs[d] - lows[d] + 1;
      ArrayValue.checkCount(count);
      sizes[d] = last - first[d] + 1;
    }
    if (source.size() < replaced) {
      throw Errors.badSubscript("source array too small");
    }
    HeapGuard.require(2L * Long.BYTES * count);
    var elements = new ArrayList<@Nullable Object>(Collections.nCopies((int) count, null));
    int shift = array.dimensions() == 1 ? array.lowerBounds()[0] - first[0] : 0;
    List<? extends @Nullable Object> old = ArrayElements.objects(array);
    for (int i = 0; i < old.size(); i++) {
      elements.set(i + shift, old.get(i));
    }
    int[] place = new int[dimensions];
    for (int i = 0; i < replaced; i++) {
      int to = 0;
      for (int d = 0; d < dimensions; d++) {
        to = to * sizes[d] + lows[d] - first[d] + place[d];
      }
      elements.set(to, source.get(i));
      for (int d = dimensions - 1; d >= 0 && ++place[d] > highs[d] - lows[d]; d--) {
        place[d] = 0;
      }
    }
    return ArrayAssignment.made(array.elementType(), sizes, first, elements);
  }
}
