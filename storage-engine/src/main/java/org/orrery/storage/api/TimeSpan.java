package org.orrery.storage.api;

/**
 * The times that some rows of a hypertable cover, whether a snapshot sees these rows or not.
 *
 * @param first the least time, as the column stores it
 * @param last the greatest time
 */
public record TimeSpan(long first, long last, long rowCount) {

  /** The span of these rows and some others. */
  public TimeSpan with(TimeSpan other) {
    return new TimeSpan(
        Math.min(first, other.first), Math.max(last, other.last), rowCount + other.rowCount);
  }

  /** How many rows lie from {@code low} to {@code high}, if they are spread evenly. */
  public double rowsWithin(long low, long high) {
    return length(Math.max(low, first), Math.min(high, last)) / lengthOf(1);
  }

  /** Which part of the rows lies in a range of times, if they are spread evenly. */
  public double shareWithin(ScanRequest.ColumnRange range) {
    return rowsWithin(
            range.low() instanceof Long low ? low : Long.MIN_VALUE,
            range.high() instanceof Long high ? high : Long.MAX_VALUE)
        / rowCount;
  }

  /** The time that so many rows take, if they are spread evenly. */
  public double lengthOf(double rows) {
    return length(first, last) / rowCount * rows;
  }

  /** With both ends. Doubles could not tell large times apart, and longs may overflow. */
  private static double length(long low, long high) {
    if (high < low) {
      return 0;
    }
    return high - low < 0 ? (double) high - low : high - low + 1.0;
  }
}
