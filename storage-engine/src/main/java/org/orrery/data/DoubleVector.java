package org.orrery.data;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Floating-point numbers: see {@link PhysicalKind#DOUBLE}. Values from a segment may still be
 * decimals, whose sums and extremes need no conversion; {@link #values} converts them for good.
 * Values may also stay undecoded until they are needed, which a known sum or extreme avoids: see
 * {@link Late}.
 */
public final class DoubleVector extends Vector {

  /** Most decimals that a value held as a mantissa may have. */
  public static final int EXPONENT_MAX = 15;

  /** Stands for a sum that is not known, or not a decimal's. */
  public static final long NO_SUM = Long.MIN_VALUE;

  private static final double[] POWERS = {
    1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
  };

  private final double[] values;
  private int[] mantissas = new int[0];
  private boolean areDecimals;
  private int exponent;

  /** Whether the decimals are in {@link #values} too. */
  private boolean isConverted;

  /** How many rows have decimals. */
  private int decimalCount;

  /** Where the values come from; null when nobody keeps their sums. */
  private @Nullable Late late;

  private int block;
  private @Nullable RowSelection wanted;

  /** Whether the values are still to be read. */
  private boolean isAwaited;

  /** A column whose blocks are read on demand. Used by one thread. */
  public interface Late {

    /** Whether a block has NULLs; if so, it is not to be read later. */
    boolean hasNulls(int block);

    /** The greatest or the least value of a block without NULLs. NaN is above all numbers. */
    double extreme(int block, boolean isMax);

    /** Replaces the content of {@code target} with a block, or with its wanted rows. */
    void read(int block, @Nullable RowSelection wanted, DoubleVector target);

    /** The sum of rows' mantissas if it was kept, else {@link #NO_SUM}. */
    long sum(int block, int first, int count);

    /**
     * How many decimals the mantissas of a block have whose sums are kept; negative for no sums.
     */
    int exponent(int block);

    /** Keeps the sum of mantissas of {@code exponent} decimals. */
    void keep(int block, int first, int count, Cut cut, long sum, int exponent);
  }

  /**
   * Where a filter has ended a run of rows. The edges of a range of time are elsewhere in each
   * query, while the runs between them come again.
   */
  public enum Cut {
    AT_START,
    AT_END,
    NOWHERE
  }

  /** A vector of {@code capacity} zeros. */
  public DoubleVector(int capacity) {
    this(new double[capacity]);
  }

  /** A vector over {@code values}, which it keeps. */
  public DoubleVector(double[] values) {
    super(values.length);
    this.values = values;
  }

  /**
   * Takes a block's values for its own once they are needed; none of them is NULL.
   *
   * @param rows no others are read or summed; null for all
   */
  public void readLater(Late source, int newBlock, @Nullable RowSelection rows) {
    clear();
    late = source;
    block = newBlock;
    wanted = rows;
    isAwaited = true;
  }

  /** Whether the values are still to be decoded; then {@link #blockExtreme} is known. */
  public boolean isAwaited() {
    return isAwaited;
  }

  /** The greatest or the least value of the awaited block, of wanted and other rows. */
  public double blockExtreme(boolean isMax) {
    return Objects.requireNonNull(late).extreme(block, isMax);
  }

  private void read() {
    Late source = late;
    isAwaited = false;
    if (source != null) {
      read(source, wanted);
    }
  }

  private void read(Late source, @Nullable RowSelection rows) {
    source.read(block, rows, this);
    late = source;
  }

  /**
   * The sum of rows that are not NULL as a mantissa of {@link #exponent} decimals; {@link #NO_SUM}
   * when the values are not decimals.
   *
   * @param count at most {@link Batch#ROWS_MAX}
   */
  public long sum(int first, int count) {
    Late source = late;
    if (source == null) {
      return areDecimals ? sum(mantissas, first, first + count) : NO_SUM;
    }
    boolean wasAwaited = isAwaited;
    long known = wasAwaited ? source.sum(block, first, count) : NO_SUM;
    if (known != NO_SUM) {
      exponent = source.exponent(block);
      return known;
    }
    Cut cut = cutOf(first, count);
    if (wasAwaited && cut != Cut.NOWHERE && source.exponent(block) >= 0) {
      // The block's other runs are probably known.
      read(source, RowSelection.range(first, count));
      isAwaited = true;
    } else if (wasAwaited) {
      read();
    }
    if (!areDecimals) {
      return NO_SUM;
    }
    long sum = sum(mantissas, first, first + count);
    source.keep(block, first, count, cut, sum, exponent);
    return sum;
  }

  /** Only the first start behind a gap counts as cut, and the first end before one. */
  private Cut cutOf(int first, int count) {
    RowSelection rows = wanted;
    if (rows == null) {
      return Cut.NOWHERE;
    }
    int[] positions = rows.positions();
    int index = Arrays.binarySearch(positions, 0, rows.count(), first);
    if (first != index && (index == 0 || positions[index - 1] == index - 1)) {
      return Cut.AT_START;
    }
    int end = first + count;
    boolean isBeforeGap = index + count == rows.count() || positions[index + count] != end;
    return isBeforeGap && end < capacity() && first - positions[0] == index
        ? Cut.AT_END
        : Cut.NOWHERE;
  }

  private static long sum(int[] mantissas, int first, int end) {
    long sum = 0;
    for (int i = first; i < end; i++) {
      sum += mantissas[i];
    }
    return sum;
  }

  /** The backing array, for hot loops. */
  public double[] values() {
    double[] converted = valuesToRead();
    if (areDecimals) {
      areDecimals = false;
    }
    return converted;
  }

  /** The same, not to be changed. So decimals stay known, for the sums and extremes that follow. */
  public double[] valuesToRead() {
    if (isAwaited) {
      read();
    }
    if (areDecimals && !isConverted) {
      convert(mantissas, decimalCount, POWERS[exponent], values);
      isConverted = true;
    }
    return values;
  }

  private static void convert(int[] mantissas, int count, double power, double[] values) {
    if (power == 1) {
      for (int i = 0; i < count; i++) {
        values[i] = mantissas[i];
      }
      return;
    }
    for (int i = 0; i < count; i++) {
      values[i] = mantissas[i] / power;
    }
  }

  /**
   * Makes the values decimals.
   *
   * @param newExponent how many decimals they have, 0 to {@link #EXPONENT_MAX}
   * @return the array that takes the mantissas, with room for every row: row {@code i} is {@code
   *     mantissas[i] / 10^exponent}
   */
  public int[] startDecimals(int newExponent) {
    if (mantissas.length < values.length) {
      mantissas = new int[values.length];
    }
    isAwaited = false;
    late = null;
    areDecimals = true;
    isConverted = false;
    decimalCount = values.length;
    exponent = newExponent;
    return mantissas;
  }

  /** As {@link #startDecimals(int)}, where only the first rows get values. */
  public int[] startDecimals(int newExponent, int rowCount) {
    int[] target = startDecimals(newExponent);
    decimalCount = rowCount;
    return target;
  }

  /** The mantissas while the values are decimals, else null; not to be changed. */
  public int @Nullable [] mantissas() {
    if (isAwaited) {
      read();
    }
    return areDecimals ? mantissas : null;
  }

  /** How many decimals the {@link #mantissas} have. */
  public int exponent() {
    return exponent;
  }

  /** The value of a row that is not NULL. */
  public double getDouble(int row) {
    if (isAwaited) {
      read();
    }
    return areDecimals && !isConverted ? toDouble(mantissas[row]) : values[row];
  }

  /** The value that a mantissa stands for. */
  public double toDouble(int mantissa) {
    return exponent == 0 ? mantissa : mantissa / POWERS[exponent];
  }

  /** The least mantissa that stands for a number or a greater one. It may be no int. */
  public long leastMantissa(double number) {
    double power = POWERS[exponent];
    long least = (long) Math.clamp(number * power, -0x1p32, 0x1p32) - 1;
    for (int step = 0; step < 3 && least / power < number; step++) {
      least++;
    }
    return least;
  }

  /** Sets a value; the row must not be NULL already. */
  public void setDouble(int row, double value) {
    values()[row] = value;
  }

  /** Takes the values of {@code count} rows of another vector; says nothing about NULLs. */
  public void copyRange(DoubleVector source, int first, int count) {
    int[] decimals = source.mantissas();
    if (decimals != null) {
      System.arraycopy(decimals, first, startDecimals(source.exponent, count), 0, count);
    } else {
      areDecimals = false;
      System.arraycopy(source.values, first, values, 0, count);
    }
  }

  @Override
  public void clear() {
    super.clear();
    areDecimals = false;
    isAwaited = false;
    late = null;
  }

  @Override
  public PhysicalKind kind() {
    return PhysicalKind.DOUBLE;
  }

  @Override
  void moveValues(int from, int to, int count) {
    if (mantissas() != null) {
      System.arraycopy(mantissas, from, mantissas, to, count);
      isConverted = false;
    } else {
      System.arraycopy(values, from, values, to, count);
    }
    late = null;
  }

  @Override
  public void copyFrom(Vector source, int sourceRow, int targetRow) {
    if (source.isNull(sourceRow)) {
      setNull(targetRow);
    } else {
      setNotNull(targetRow);
      values()[targetRow] = ((DoubleVector) source).getDouble(sourceRow);
    }
  }

  @Override
  public long touch(int row) {
    return Double.doubleToRawLongBits(values[row]);
  }

  @Override
  public @Nullable Object get(int row) {
    return isNull(row) ? null : (Double) getDouble(row);
  }

  @Override
  public void set(int row, @Nullable Object value) {
    if (value == null) {
      setNull(row);
    } else {
      setNotNull(row);
      values()[row] = (Double) value;
    }
  }

  @Override
  public long retainedBytes() {
    return 8L * values.length + 4L * mantissas.length;
  }

  /** A long that is ordered as {@link #compare} orders doubles. */
  public static long sortable(double value) {
    return flipNegative(Double.doubleToLongBits(value + 0.0));
  }

  /** Turns the bits of doubles into longs that ascend with them, -0 before 0; and back. */
  public static long flipNegative(long bits) {
    return bits ^ ((bits >> (Long.SIZE - 1)) & Long.MAX_VALUE);
  }

  /** Compares doubles: NaN is equal to itself and greatest, -0 equals 0. */
  public static int compare(double a, double b) {
    if (a < b) {
      return -1;
    }
    if (a > b) {
      return 1;
    }
    return a == b ? 0 : Boolean.compare(Double.isNaN(a), Double.isNaN(b));
  }
}
