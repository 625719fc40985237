package org.orrery.sql.function.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.RowAccumulator;

/**
 * Ordered-set aggregates: {@code percentile_cont}, {@code percentile_disc} and {@code mode}. Rows
 * come in the order of WITHIN GROUP; the last argument is the sorted value, one before it is the
 * fraction or array of fractions, or for {@code mode} the key that tells values apart. NULL values
 * do not count.
 */
final class OrderedSetAccumulator implements RowAccumulator {

  /** The aggregate that is computed from the sorted values. */
  enum Result {
    CONTINUOUS,
    DISCRETE,
    MODE
  }

  private final Result result;
  private final SqlType valueType;

  private final SqlType firstType;
  private final Vector lastKey;
  private @Nullable List<Object>[] values = lists(0);
  private @Nullable Object[] firstArguments = new Object[0];
  private long valueCount;

  OrderedSetAccumulator(Result result, List<SqlType> argumentTypes) {
    this.result = result;
    this.valueType = argumentTypes.getLast();
    this.firstType = argumentTypes.getFirst();

    this.lastKey = Vector.allocate(firstType.kind(), 1);
  }

  @SuppressWarnings({"unchecked", "rawtypes"})
  private static @Nullable List<Object>[] lists(int count) {
    return (@Nullable List<Object>[]) new List[count];
  }

  @Override
  public void ensureGroups(int count) {
    if (count > values.length) {
      int size = Accumulator.grown(values.length, count);
      values = Arrays.copyOf(values, size);
      firstArguments = Arrays.copyOf(firstArguments, size);
    }
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    Object value = arguments[arguments.length - 1].get(row);
    if (value == null) {
      return;
    }
    List<Object> list = values[group];
    if (list == null) {
      list = new ArrayList<>();
      values[group] = list;
      firstArguments[group] = arguments.length == 2 ? arguments[0].get(row) : null;
    } else if (result == Result.MODE && arguments.length == 2) {
      // The first of the values with equal keys stands for them all.
      lastKey.clear();
      lastKey.set(0, firstArguments[group]);
      if (TypeOrder.compare(firstType, lastKey, 0, arguments[0], row) == 0) {
        value = list.getLast();
      } else {
        firstArguments[group] = arguments[0].get(row);
      }
    }
    list.add(value);
    valueCount++;
  }

  @Override
  public void merge(Accumulator other, int[] groups) {
    throw Invariant.broken("sorted rows are not aggregated in parts");
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      List<Object> list = values[firstGroup + row];
      target.set(row, list == null ? null : result(list, firstArguments[firstGroup + row]));
    }
  }

  private @Nullable Object result(List<Object> list, @Nullable Object fraction) {
    return result == Result.MODE
        ? mode(list)
        : new Percentiles(result == Result.CONTINUOUS, valueType).of(list, fraction);
  }

  /** The most frequent value; of several the first in the order. */
  private Object mode(List<Object> list) {
    Vector previous = Vector.allocate(valueType.kind(), 1);
    Vector current = Vector.allocate(valueType.kind(), 1);
    Object best = list.getFirst();
    Object first = best;
    int bestCount = 0;
    int run = 0;
    for (Object value : list) {
      current.set(0, value);
      run = run > 0 && TypeOrder.compare(valueType, previous, 0, current, 0) == 0 ? run + 1 : 1;
      previous.set(0, value);
      first = run == 1 ? value : first;
      if (run > bestCount) {
        bestCount = run;
        best = first;
      }
    }
    return Objects.requireNonNull(best);
  }

  @Override
  public long retainedBytes() {
    return 16L * values.length + valueCount * 32;
  }
}
