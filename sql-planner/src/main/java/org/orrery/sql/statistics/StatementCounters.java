package org.orrery.sql.statistics;

/** How often and how long statements of one shape ran. Thread-safe. */
public final class StatementCounters {

  /**
   * Counts at one time; times are ms.
   *
   * @param deviation the standard deviation of the times
   * @param rows given or written by all calls
   */
  public record Counts(
      long calls,
      double total,
      double least,
      double most,
      double mean,
      double deviation,
      long rows,
      FileUse files) {}

  private final String text;
  private long calls;
  private double total;
  private double least;
  private double most;
  private double mean;
  private double squares;
  private long rows;
  private FileUse files = FileUse.NONE;

  StatementCounters(String text) {
    this.text = text;
  }

  /** The first such statement, without constants. */
  public String text() {
    return text;
  }

  synchronized void add(double millis, long rowCount, FileUse use) {
    calls++;
    total += millis;
    least = calls == 1 ? millis : Math.min(least, millis);
    most = Math.max(most, millis);
    double difference = millis - mean;
    mean += difference / calls;
    squares += difference * (millis - mean);
    rows += rowCount;
    files = files.plus(use);
  }

  /** The counts now. */
  public synchronized Counts counts() {
    return new Counts(calls, total, least, most, mean, Math.sqrt(squares / calls), rows, files);
  }
}
