package org.orrery.sql.function.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.RowAccumulator;

/**
 * {@code percentile_cont} and {@code percentile_disc} of rows that come in the order of WITHIN
 * GROUP. The first argument is the fraction or array of fractions, the last the sorted value. NULL
 * values do not count.
 */
final class OrderedSetAccumulator implements RowAccumulator {

  /** The aggregate that is computed from the sorted values. */
  enum Result {
    CONTINUOUS,
    DISCRETE
  }

  private final Result result;
  private final SqlType valueType;

  private @Nullable List<Object>[] values = lists(0);
  private @Nullable Object[] firstArguments = new Object[0];
  private long valueCount;

  OrderedSetAccumulator(Result result, List<SqlType> argumentTypes) {
    this.result = result;
    this.valueType = argumentTypes.getLast();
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
    }
    list.add(value);
    valueCount++;
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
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
    return new Percentiles(result == Result.CONTINUOUS, valueType).of(list, fraction);
  }

  @Override
  public long retainedBytes() {
    return 16L * values.length + valueCount * 32;
  }
}
