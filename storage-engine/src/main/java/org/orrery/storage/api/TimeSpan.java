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
    double length = (double) Math.min(high, last) - Math.max(low, first) + 1;
    return Math.max(0, length) / lengthOf(1);
  }

  /** The time that so many rows take, if they are spread evenly. */
  public double lengthOf(double rows) {
    return ((double) last - first + 1) / rowCount * rows;
  }
}
