package org.orrery.bench.upkeep;

import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import org.orrery.bench.process.Commands;
import org.orrery.bench.process.OrreryServer;
import org.orrery.bench.process.ProcessFacts;
import org.orrery.bench.tsbs.MixedLoad;

/** Runs a load at a set pace, and prints the server's memory at intervals. */
public final class MemoryWatch {

  /**
   * How long and how hard the load runs.
   *
   * @param interval between two lines
   * @param loadPercent the most processor time that the server gets, in hundredths of the wall time
   */
  public record Pace(Duration total, Duration interval, int loadPercent) {
    /** Refuses a pace at which nothing would happen. */
    public Pace {
      if (loadPercent <= 0 || !interval.isPositive()) {
        throw new IllegalArgumentException("the load and the interval must be positive");
      }
    }
  }

  private final OrreryServer server;
  private final Pace pace;
  private final boolean collects;
  private final PrintWriter out;

  /**
   * Watches a server that runs.
   *
   * @param collects whether each line has the live heap, which a full collection finds
   */
  public MemoryWatch(OrreryServer server, Pace pace, boolean collects, PrintWriter out) {
    this.server = server;
    this.pace = pace;
    this.collects = collects;
    this.out = out;
  }

  /** Returns when the time is over. */
  public void run(MixedLoad load) throws SQLException, IOException, InterruptedException {
    print("seconds", "rounds", "resident, MiB", "live heap, MiB", "disk, MiB", "processor, s");
    long begin = System.nanoTime();
    Duration processorBefore = server.processorTime();
    Duration nextLine = pace.interval();
    int rounds = 0;
    while (nextLine.compareTo(pace.total()) <= 0) {
      Duration elapsed = Duration.ofNanos(System.nanoTime() - begin);
      Duration used = server.processorTime().minus(processorBefore);
      Duration nextRound = used.multipliedBy(100).dividedBy(pace.loadPercent());
      if (elapsed.compareTo(nextLine) >= 0) {
        printMemory(elapsed, rounds, used);
        nextLine = nextLine.plus(pace.interval());
      } else if (elapsed.compareTo(nextRound) >= 0) {
        load.round();
        rounds++;
      } else {
        Thread.sleep((nextRound.compareTo(nextLine) < 0 ? nextRound : nextLine).minus(elapsed));
      }
    }
  }

  private void printMemory(Duration elapsed, int rounds, Duration used) {
    // Before the collection, which gives memory back.
    long residentBytes = ProcessFacts.residentBytes(server.pid());
    print(
        elapsed.toSeconds(),
        rounds,
        residentBytes >> 20,
        collects ? Long.toString(server.liveHeapBytes() >> 20) : "-",
        Commands.bytesBelow(server.data()) >> 20,
        used.toSeconds());
  }

  private void print(Object... cells) {
    out.printf(Locale.ROOT, "%8s %8s %14s %14s %10s %12s%n", cells);
    out.flush();
  }
}
