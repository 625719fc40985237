package org.orrery.data;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Intervals as three columns. */
public final class IntervalVector extends Vector {

  private final int[] months;
  private final int[] days;
  private final long[] micros;
  private boolean isConstant;

  /** A vector of {@code capacity} zero intervals. */
  public IntervalVector(int capacity) {
    super(capacity);
    this.months = new int[capacity];
    this.days = new int[capacity];
    this.micros = new long[capacity];
  }

  /** A vector whose rows all have one value; it is not to be changed. */
  public static IntervalVector constant(Interval value, int capacity) {
    var vector = new IntervalVector(capacity);
    Arrays.fill(vector.months, value.months());
    Arrays.fill(vector.days, value.days());
    Arrays.fill(vector.micros, value.micros());
    vector.isConstant = true;
    return vector;
  }

  /** Whether it was made by {@link #constant}. */
  public boolean isConstant() {
    return isConstant;
  }

  /** Months of each row. */
  public int[] months() {
    return months;
  }

  /** Days of each row. */
  public int[] days() {
    return days;
  }

  /** Microseconds of each row. */
  public long[] micros() {
    return micros;
  }

  /** The value of a row that is not NULL. */
  public Interval getInterval(int row) {
    return new Interval(months[row], days[row], micros[row]);
  }

  /** The order of two values as -1, 0 or 1; see {@link Interval#compareTo}. */
  public static int compare(IntervalVector a, int rowA, IntervalVector b, int rowB) {
    long days = 30 * ((long) a.months[rowA] - b.months[rowB]) + a.days[rowA] - b.days[rowB];
    long x = a.micros[rowA];
    long y = b.micros[rowB];
    // Below some thousand years nothing overflows.
    if (Math.abs(days) >>> 20 == 0 && (Math.abs(x) | Math.abs(y)) >>> 60 == 0) {
      return Long.signum(days * Interval.MICROS_PER_DAY + x - y);
    }
    return Integer.signum(a.getInterval(rowA).compareTo(b.getInterval(rowB)));
  }

  /** Sets a value; the row must not be NULL already. */
  public void setInterval(int row, int newMonths, int newDays, long newMicros) {
    isConstant = false;
    months[row] = newMonths;
    days[row] = newDays;
    micros[row] = newMicros;
  }

  @Override
  public PhysicalKind kind() {
    return PhysicalKind.INTERVAL;
  }

  @Override
  void moveValues(int from, int to, int count) {
    System.arraycopy(months, from, months, to, count);
    System.arraycopy(days, from, days, to, count);
    System.arraycopy(micros, from, micros, to, count);
  }

  @Override
  public void copyFrom(Vector source, int sourceRow, int targetRow) {
    if (source.isNull(sourceRow)) {
      setNull(targetRow);
    } else {
      setNotNull(targetRow);
      var from = (IntervalVector) source;
      setInterval(targetRow, from.months[sourceRow], from.days[sourceRow], from.micros[sourceRow]);
    }
  }

  @Override
  public long touch(int row) {
    return micros[row] ^ months[row] ^ days[row];
  }

  @Override
  public @Nullable Object get(int row) {
    return isNull(row) ? null : getInterval(row);
  }

  @Override
  public void set(int row, @Nullable Object value) {
    if (value == null) {
      setNull(row);
    } else {
      setNotNull(row);
      var interval = (Interval) value;
      setInterval(row, interval.months(), interval.days(), interval.micros());
    }
  }

  @Override
  public long retainedBytes() {
    return 16L * micros.length;
  }
}
