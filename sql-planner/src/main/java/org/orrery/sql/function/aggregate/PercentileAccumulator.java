package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.RowAccumulator;
import org.orrery.sql.function.UnsortedAccumulator;

/**
 * Percentiles of values that compare as longs or doubles. Rows come in any order, so threads can
 * share them; a value takes a long, and only the places that the fractions name are searched for.
 * The first argument is the fraction or array of fractions, the second the value.
 */
final class PercentileAccumulator implements RowAccumulator, UnsortedAccumulator {

  private static final long[] NONE = new long[0];
  private static final int GROUP_BYTES = 48;

  private final Percentiles percentiles;
  private final boolean isDouble;
  private final boolean isDescending;

  /** For each group its values, doubles after {@link DoubleVector#flipNegative}. */
  private long[][] values = new long[0][];

  private int[] counts = new int[0];
  private @Nullable Object[] fractions = new Object[0];
  private long valueBytes;

  PercentileAccumulator(Percentiles percentiles, boolean isDescending) {
    this.percentiles = percentiles;
    this.isDouble = percentiles.valueType().kind() == PhysicalKind.DOUBLE;
    this.isDescending = isDescending;
  }

  /** Whether values of a type can be taken. */
  static boolean suits(SqlType type) {
    return type.kind() == PhysicalKind.DOUBLE
        || (type.kind() == PhysicalKind.LONG && !TypeOrder.isUnsigned(type));
  }

  @Override
  public void ensureGroups(int count) {
    int known = values.length;
    if (count > known) {
      int size = Accumulator.grown(known, count);
      values = Arrays.copyOf(values, size);
      Arrays.fill(values, known, size, NONE);
      counts = Arrays.copyOf(counts, size);
      fractions = Arrays.copyOf(fractions, size);
    }
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    Vector input = arguments[1];
    if (input.isNull(row)) {
      return;
    }
    int count = counts[group];
    if (count == values[group].length) {
      if (count == 0) {
        keepFractions(group, arguments[0].get(row));
      }
      resize(group, Accumulator.grown(count, count + 1));
    }
    values[group][count] =
        isDouble
            ? DoubleVector.flipNegative(
                Double.doubleToLongBits(((DoubleVector) input).getDouble(row)))
            : ((LongVector) input).getLong(row);
    counts[group] = count + 1;
  }

  private void keepFractions(int group, @Nullable Object given) {
    valueBytes += bytesOf(given) - bytesOf(fractions[group]);
    fractions[group] = given;
  }

  private static int bytesOf(@Nullable Object fractions) {
    return fractions instanceof byte[] array ? array.length : 0;
  }

  private void resize(int group, int length) {
    long[] before = values[group];
    values[group] = HeapGuard.allocate(8L * length, () -> Arrays.copyOf(before, length));
    valueBytes += 8L * (length - before.length);
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    var from = (PercentileAccumulator) other;
    for (int i : sources) {
      int group = groups[i];
      int more = from.counts[i];
      if (more > 0) {
        int total = Math.addExact(counts[group], more);
        if (total > values[group].length) {
          resize(group, total);
        }
        System.arraycopy(from.values[i], 0, values[group], counts[group], more);
        counts[group] = total;
        keepFractions(group, from.fractions[i]);
        from.forget(i);
      }
    }
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      int group = firstGroup + row;
      target.set(
          row,
          counts[group] == 0
              ? null
              : percentiles.of(counts[group], sorted(group), fractions[group]));
    }
  }

  private LongFunction<Object> sorted(int group) {
    int count = counts[group];
    var unsorted = new UnsortedValues(values[group], count);
    return place -> {
      long value = unsorted.at((int) (isDescending ? count - 1 - place : place));
      return isDouble ? (Object) toDouble(value) : (Object) value;
    };
  }

  private static double toDouble(long value) {
    return Double.longBitsToDouble(DoubleVector.flipNegative(value));
  }

  @Override
  public int takeRows(int group, Vector[] arguments, int rowsMax) {
    int count = Math.min(rowsMax, counts[group]);
    counts[group] -= count;
    for (int row = 0; row < count; row++) {
      long value = values[group][counts[group] + row];
      arguments[0].set(row, fractions[group]);
      if (isDouble) {
        ((DoubleVector) arguments[1]).setDouble(row, toDouble(value));
      } else {
        ((LongVector) arguments[1]).setLong(row, value);
      }
    }
    if (counts[group] == 0) {
      forget(group);
    }
    return count;
  }

  @Override
  public boolean grows() {
    return true;
  }

  @Override
  public void forget(int group) {
    valueBytes -= 8L * values[group].length;
    values[group] = NONE;
    counts[group] = 0;
  }

  @Override
  public long retainedBytes() {
    return (long) GROUP_BYTES * values.length + valueBytes;
  }
}
