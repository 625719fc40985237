package org.orrery.bench.cluster;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Supplier;
import org.orrery.bench.report.Timings;

/**
 * The medians of some equal loads.
 *
 * @param processorSeconds of all servers, until they rest after the load
 */
record Loads(double seconds, double processorSeconds) {

  /** Makes the table anew. */
  @FunctionalInterface
  interface Preparation {
    void run() throws SQLException, IOException;
  }

  /** Loads the rows, and says how long the client has waited. */
  @FunctionalInterface
  interface Load {
    Duration run() throws SQLException, IOException, InterruptedException;
  }

  /** Loads for the time of {@code warmUp}, and then {@code count} times more. */
  static Loads measure(
      Duration warmUp,
      int count,
      Supplier<Duration> processorTime,
      Preparation preparation,
      Load load)
      throws SQLException, IOException, InterruptedException {
    for (long end = System.nanoTime() + warmUp.toNanos(); System.nanoTime() - end < 0; ) {
      preparation.run();
      var _ = load.run();
    }
    long[] nanos = new long[count];
    long[] processorNanos = new long[count];
    for (int run = 0; run < count; run++) {
      preparation.run();
      Duration before = SteadyCosts.atRest(processorTime);
      nanos[run] = load.run().toNanos();
      processorNanos[run] = SteadyCosts.atRest(processorTime).minus(before).toNanos();
    }
    return new Loads(
        new Timings(nanos).medianMillis() / 1e3, new Timings(processorNanos).medianMillis() / 1e3);
  }
}
