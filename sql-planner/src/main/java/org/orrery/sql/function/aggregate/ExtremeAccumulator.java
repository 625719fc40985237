package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.Extreme;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.StateTransfer;
import org.orrery.storage.kernel.MinMaxKernels;

/** {@code min} and {@code max} of types that compare as longs or doubles. */
public final class ExtremeAccumulator {

  private ExtremeAccumulator() {}

  /** {@code min} or {@code max} of longs. */
  static final class OfLongs extends ColumnAccumulator implements Extreme, PortableAccumulator {

    private final boolean isMax;
    private long[] values = new long[0];
    private boolean[] isSet = new boolean[0];

    OfLongs(boolean isMax) {
      this.isMax = isMax;
    }

    @Override
    void grow(int count) {
      int from = values.length;
      values = Arrays.copyOf(values, count);
      isSet = Arrays.copyOf(isSet, count);
      Arrays.fill(values, from, count, isMax ? Long.MIN_VALUE : Long.MAX_VALUE);
    }

    @Override
    void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
      long[] input = ((LongVector) arguments[0]).values();
      if (isMax) {
        for (int i = 0; i < count; i++) {
          int group = groups[i];
          values[group] = Math.max(values[group], input[selection == null ? i : selection[i]]);
          isSet[group] = true;
        }
        return;
      }
      for (int i = 0; i < count; i++) {
        int group = groups[i];
        values[group] = Math.min(values[group], input[selection == null ? i : selection[i]]);
        isSet[group] = true;
      }
    }

    @Override
    void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
      long[] input = ((LongVector) arguments[0]).values();
      long best = values[group];
      if (isMax) {
        for (int i = 0; i < count; i++) {
          best = Math.max(best, input[selection == null ? i : selection[i]]);
        }
      } else {
        for (int i = 0; i < count; i++) {
          best = Math.min(best, input[selection == null ? i : selection[i]]);
        }
      }
      values[group] = best;
      isSet[group] |= count > 0;
    }

    @Override
    public boolean isBetter(Object value, int group) {
      long other = (Long) value;
      return !isSet[group] || (isMax ? other > values[group] : other < values[group]);
    }

    @Override
    public boolean replaces(Vector later, int laterRow, Vector earlier, int earlierRow) {
      long value = ((LongVector) later).getLong(laterRow);
      long best = ((LongVector) earlier).getLong(earlierRow);
      return isMax ? value > best : value < best;
    }

    @Override
    public void merge(Accumulator other, int[] sources, int[] groups) {
      var from = (OfLongs) other;
      for (int i : sources) {
        int group = groups[i];
        if (from.isSet[i]) {
          long value = from.values[i];
          values[group] = isMax ? Math.max(values[group], value) : Math.min(values[group], value);
          isSet[group] = true;
        }
      }
    }

    @Override
    public void transfer(StateTransfer states) {
      states.longs(values);
      states.flags(isSet);
    }

    @Override
    public void results(int firstGroup, int count, Vector target) {
      long[] output = ((LongVector) target).values();
      for (int row = 0; row < count; row++) {
        output[row] = values[firstGroup + row];
        if (!isSet[firstGroup + row]) {
          target.setNull(row);
        }
      }
    }

    @Override
    public long retainedBytes() {
      return 9L * values.length;
    }
  }

  /** {@code min} or {@code max} of doubles; NaN is above all numbers. */
  static final class OfDoubles extends ColumnAccumulator implements Extreme, PortableAccumulator {

    private final boolean isMax;
    private double[] values = new double[0];
    private boolean[] isSet = new boolean[0];

    OfDoubles(boolean isMax) {
      this.isMax = isMax;
    }

    @Override
    void grow(int count) {
      int from = values.length;
      values = Arrays.copyOf(values, count);
      isSet = Arrays.copyOf(isSet, count);
      Arrays.fill(values, from, count, isMax ? Double.NEGATIVE_INFINITY : Double.NaN);
    }

    @Override
    void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
      var input = (DoubleVector) arguments[0];
      if (input.isAwaited() && !improvesAny(input.blockExtreme(isMax), groups, count)) {
        return;
      }
      double[] all =
          selection == null && 2 * count > input.capacity() ? input.valuesToRead() : null;
      for (int i = 0; i < count; i++) {
        int group = groups[i];
        double value = all != null ? all[i] : input.getDouble(selection == null ? i : selection[i]);
        // Most values are plainly worse, which none is than the value of an empty group.
        if (!(isMax ? value < values[group] : value > values[group])) {
          values[group] = better(values[group], value);
          isSet[group] = true;
        }
      }
    }

    private boolean improvesAny(double value, int[] groups, int count) {
      for (int i = 0; i < count; i++) {
        if ((i == 0 || groups[i] != groups[i - 1]) && improves(value, groups[i])) {
          return true;
        }
      }
      return false;
    }

    /** Whether a block need not be decoded for a group, which has a value as good as any in it. */
    private boolean isBeaten(DoubleVector input, int group) {
      return input.isAwaited() && !improves(input.blockExtreme(isMax), group);
    }

    @Override
    public boolean addRange(Vector[] arguments, int first, int count, int group) {
      var vector = (DoubleVector) arguments[0];
      if (isBeaten(vector, group)) {
        return true;
      }
      int[] decimals = vector.mayHaveNulls() ? null : vector.mantissas();
      if (decimals != null) {
        int best =
            isMax
                ? MinMaxKernels.max(decimals, first, first + count)
                : MinMaxKernels.min(decimals, first, first + count);
        values[group] = better(values[group], vector.toDouble(best));
        isSet[group] = true;
      }
      return decimals != null;
    }

    @Override
    void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
      var vector = (DoubleVector) arguments[0];
      if (isBeaten(vector, group)) {
        return;
      }
      int[] decimals = vector.mantissas();
      if (decimals != null && count > 0) {
        values[group] = better(values[group], vector.toDouble(extreme(decimals, selection, count)));
        isSet[group] = true;
        return;
      }
      double[] input = vector.values();
      double best = values[group];
      for (int i = 0; i < count; i++) {
        double value = input[selection == null ? i : selection[i]];
        if (!(isMax ? value < best : value > best)) {
          best = better(best, value);
        }
      }
      values[group] = best;
      isSet[group] |= count > 0;
    }

    private int extreme(int[] input, int @Nullable [] selection, int count) {
      if (selection == null) {
        return isMax ? MinMaxKernels.max(input, 0, count) : MinMaxKernels.min(input, 0, count);
      }
      int best = input[selection[0]];
      for (int i = 1; i < count; i++) {
        int value = input[selection[i]];
        best = isMax ? Math.max(best, value) : Math.min(best, value);
      }
      return best;
    }

    private double better(double a, double b) {
      if (isMax) {
        // Math.max gives NaN when either is NaN, which is PostgreSQL's maximum.
        return Math.max(a, b);
      }
      return Double.isNaN(a) || b < a ? b : a;
    }

    @Override
    public boolean isBetter(Object value, int group) {
      return improves((Double) value, group);
    }

    private boolean improves(double value, int group) {
      return !isSet[group] || replaces(value, values[group]);
    }

    @Override
    public boolean replaces(Vector later, int laterRow, Vector earlier, int earlierRow) {
      return replaces(
          ((DoubleVector) later).getDouble(laterRow),
          ((DoubleVector) earlier).getDouble(earlierRow));
    }

    private boolean replaces(double value, double best) {
      return Double.compare(better(best, value), best) != 0;
    }

    @Override
    public void merge(Accumulator other, int[] sources, int[] groups) {
      var from = (OfDoubles) other;
      for (int i : sources) {
        if (from.isSet[i]) {
          values[groups[i]] = better(values[groups[i]], from.values[i]);
          isSet[groups[i]] = true;
        }
      }
    }

    @Override
    public void transfer(StateTransfer states) {
      states.doubles(values, 1);
      states.flags(isSet);
    }

    @Override
    public void results(int firstGroup, int count, Vector target) {
      double[] output = ((DoubleVector) target).values();
      for (int row = 0; row < count; row++) {
        output[row] = values[firstGroup + row];
        if (!isSet[firstGroup + row]) {
          target.setNull(row);
        }
      }
    }

    @Override
    public long retainedBytes() {
      return 9L * values.length;
    }
  }

  /** Orders two rows of vectors. */
  @FunctionalInterface
  public interface RowOrder {
    int compare(Vector a, int rowA, Vector b, int rowB);

    /** Lets the last of equal values win, as in PostgreSQL; 1.0 and 1.00 show the difference. */
    static RowOrder preferringLast(boolean isMax, RowOrder order) {
      return (a, rowA, b, rowB) -> {
        int comparison = order.compare(a, rowA, b, rowB);
        return comparison != 0 ? comparison : isMax ? 1 : -1;
      };
    }
  }

  /** {@code min} or {@code max} of other types; holds one object per group. */
  static final class OfRows extends ColumnAccumulator implements Extreme, PortableAccumulator {

    private final boolean isMax;
    private final PhysicalKind kind;
    private final RowOrder order;
    private @Nullable Vector[] best = new Vector[0];
    private final CommonScale common = new CommonScale();
    private long valueBytes;

    OfRows(boolean isMax, PhysicalKind kind, RowOrder order) {
      this.isMax = isMax;
      this.kind = kind;
      this.order = order;
    }

    @Override
    void grow(int count) {
      best = Arrays.copyOf(best, count);
    }

    @Override
    void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
      for (int i = 0; i < count; i++) {
        offer(arguments[0], selection == null ? i : selection[i], groups[i]);
      }
    }

    @Override
    void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
      if (count > 1 && arguments[0] instanceof NumericVector numbers) {
        offer(numbers, byMantissas(numbers, selection, count), group);
        return;
      }
      // A tag is the same for a whole series.
      int different = count > 1 && Runs.isOne(arguments[0], selection, count) ? 1 : count;
      for (int i = 0; i < different; i++) {
        offer(arguments[0], selection == null ? i : selection[i], group);
      }
    }

    /** The row with the extreme of any numerics. */
    private int byComparing(NumericVector numbers, int @Nullable [] selection, int count) {
      long[] mantissas = common.read(numbers, selection, count) ? common.mantissas() : null;
      long flip = isMax ? 0 : -1;
      int chosen = selection == null ? 0 : selection[0];
      for (int i = 1; i < count; i++) {
        int row = selection == null ? i : selection[i];
        boolean isWorse = mantissas != null && (mantissas[row] ^ flip) < (mantissas[chosen] ^ flip);
        if (!isWorse && replaces(numbers, row, numbers, chosen)) {
          chosen = row;
        }
      }
      return chosen;
    }

    /** The row with the extreme. In most columns all values are small and have one scale. */
    private int byMantissas(NumericVector numbers, int @Nullable [] selection, int count) {
      long[] mantissas = numbers.mantissas();
      int[] scales = numbers.scales();
      int chosen = selection == null ? 0 : selection[0];
      int scale = scales[chosen];
      long flip = isMax ? 0 : -1;
      long extreme = Long.MIN_VALUE;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        if (scales[row] != scale || numbers.isBig(row)) {
          return byComparing(numbers, selection, count);
        }
        if ((mantissas[row] ^ flip) > extreme) {
          extreme = mantissas[row] ^ flip;
          chosen = row;
        }
      }
      return chosen;
    }

    @Override
    public boolean replaces(Vector later, int laterRow, Vector earlier, int earlierRow) {
      int comparison = order.compare(later, laterRow, earlier, earlierRow);
      return isMax ? comparison > 0 : comparison < 0;
    }

    private void offer(Vector input, int row, int group) {
      Vector current = best[group];
      if (current == null) {
        current = Vector.allocate(kind, 1);
        best[group] = current;
      } else {
        if (!replaces(input, row, current, 0)) {
          return;
        }
        valueBytes -= bytes(current);
        current.clear();
      }
      current.copyFrom(input, row, 0);
      valueBytes += bytes(current);
    }

    private static long bytes(@Nullable Vector value) {
      return value == null ? 0 : 64 + value.retainedBytes();
    }

    @Override
    public void merge(Accumulator other, int[] sources, int[] groups) {
      var from = (OfRows) other;
      for (int i : sources) {
        Vector value = from.best[i];
        if (value != null) {
          offer(value, 0, groups[i]);
        }
      }
    }

    @Override
    public void transfer(StateTransfer states) {
      var values = new @Nullable Object[states.groups()];
      for (int group = 0; group < values.length; group++) {
        Vector known = best[group];
        values[group] = known == null ? null : known.get(0);
      }
      states.objects(values);
      for (int group = 0; states.isReading() && group < values.length; group++) {
        if (values[group] != null) {
          Vector read = Vector.of(kind, values[group]);
          valueBytes += bytes(read) - bytes(best[group]);
          best[group] = read;
        }
      }
    }

    @Override
    public void results(int firstGroup, int count, Vector target) {
      for (int row = 0; row < count; row++) {
        Vector value = best[firstGroup + row];
        if (value == null) {
          target.setNull(row);
        } else {
          target.copyFrom(value, 0, row);
        }
      }
    }

    @Override
    public long retainedBytes() {
      return 8L * best.length + valueBytes;
    }
  }
}
