package org.orrery.sql.timeseries.bucket;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.RowAccumulator;
import org.orrery.sql.function.StateTransfer;
import org.orrery.sql.function.kernel.Errors;

/**
 * {@code histogram(value, min, max, nbuckets)}: how many values lie below {@code min}, in each of
 * {@code nbuckets} equal parts, and at or above {@code max}.
 */
public final class HistogramAccumulator implements RowAccumulator, PortableAccumulator {

  private static final int RUN_ROWS_MIN = 16;

  private int[][] counts = new int[0][];

  /** Of all groups together. */
  private long bucketCount;

  @Override
  public void ensureGroups(int count) {
    if (count > counts.length) {
      int from = counts.length;
      counts = Arrays.copyOf(counts, Accumulator.grown(from, count));
      Arrays.fill(counts, from, counts.length, new int[0]);
    }
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    if (arguments[0].isNull(row)) {
      return;
    }
    if (arguments[1].isNull(row) || arguments[2].isNull(row) || arguments[3].isNull(row)) {
      throw Errors.invalidParameter("histogram bounds and number of buckets must not be null");
    }
    double value = ((DoubleVector) arguments[0]).getDouble(row);
    double min = ((DoubleVector) arguments[1]).getDouble(row);
    double max = ((DoubleVector) arguments[2]).getDouble(row);
    int buckets = (int) ((LongVector) arguments[3]).getLong(row);
    check(min, max);
    int[] target = counts[group];
    if (target.length == 0) {
      target = empty(buckets);
      counts[group] = target;
      bucketCount += target.length;
    } else if (target.length != buckets + 2) {
      throw Errors.invalidParameter("number of buckets must not change between calls");
    }
    add(target, index(value, min, max, buckets), 1);
  }

  /** Bounds that all rows share are checked once. */
  @Override
  public void addToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    int first = 0;
    while (first < count && arguments[0].isNull(selection == null ? first : selection[first])) {
      first++;
    }
    if (count - first < RUN_ROWS_MIN
        || !Runs.isOne(arguments[1], selection, count)
        || !Runs.isOne(arguments[2], selection, count)
        || !Runs.isOne(arguments[3], selection, count)) {
      RowAccumulator.super.addToGroup(arguments, selection, count, group);
      return;
    }
    int firstRow = selection == null ? first : selection[first];
    addRow(arguments, firstRow, group);
    var values = (DoubleVector) arguments[0];
    double min = ((DoubleVector) arguments[1]).getDouble(firstRow);
    double max = ((DoubleVector) arguments[2]).getDouble(firstRow);
    int[] target = counts[group];
    for (int i = first + 1; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (!values.isNull(row)) {
        add(target, index(values.getDouble(row), min, max, target.length - 2), 1);
      }
    }
  }

  private static void add(int[] buckets, int bucket, int count) {
    buckets[bucket] += count;
    if (buckets[bucket] < 0) {
      throw OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "overflow in histogram");
    }
  }

  private static int[] empty(int buckets) {
    if (buckets <= 0 || buckets > ArrayValue.ELEMENTS_MAX - 2) {
      throw noBucket("count must be greater than zero");
    }
    // Room for the result too, which has eight bytes for each.
    return HeapGuard.allocate(3L * Integer.BYTES * buckets, () -> new int[buckets + 2]);
  }

  private static void check(double min, double max) {
    if (min > max) {
      throw Errors.invalidParameter("lower bound cannot exceed upper bound");
    }
    if (Double.isNaN(min) || Double.isNaN(max)) {
      throw noBucket("operand, lower bound, and upper bound cannot be NaN");
    }
    if (Double.isInfinite(min) || Double.isInfinite(max)) {
      throw noBucket("lower and upper bounds must be finite");
    }
    if (min == max) {
      throw noBucket("lower bound cannot equal upper bound");
    }
  }

  private static OrreryException noBucket(String message) {
    return OrreryException.of(SqlState.INVALID_ARGUMENT_FOR_WIDTH_BUCKET_FUNCTION, "%s", message);
  }

  private static int index(double value, double min, double max, int buckets) {
    if (value < min) {
      return 0;
    }
    if (!(value < max)) {
      return buckets + 1;
    }
    return Math.min(buckets, (int) ((value - min) / (max - min) * buckets) + 1);
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    int[][] more = ((HistogramAccumulator) other).counts;
    for (int i : sources) {
      int[] source = more[i];
      int[] target = counts[groups[i]];
      if (source.length == 0) {
        continue;
      }
      if (target.length == 0) {
        counts[groups[i]] = source.clone();
        bucketCount += source.length;
        continue;
      }
      if (target.length != source.length) {
        throw Errors.invalidParameter("number of buckets must not change between calls");
      }
      for (int bucket = 0; bucket < source.length; bucket++) {
        add(target, bucket, source[bucket]);
      }
    }
  }

  @Override
  public void transfer(StateTransfer states) {
    states.objects(counts);
    bucketCount = Arrays.stream(counts).mapToLong(buckets -> buckets.length).sum();
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      int[] buckets = counts[firstGroup + row];
      if (buckets.length == 0) {
        target.setNull(row);
        continue;
      }
      var elements = new LongVector(buckets.length);
      for (int i = 0; i < buckets.length; i++) {
        elements.setLong(i, buckets[i]);
      }
      ArrayValue.of(BuiltinTypes.INT4, elements, buckets.length).store((BytesVector) target, row);
    }
  }

  @Override
  public long retainedBytes() {
    return 8L * counts.length + 4 * bucketCount;
  }
}
