package org.orrery.bench.cluster;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.orrery.bench.process.CommandFailed;

/**
 * A client that commits numbered rows without a rest, on a thread of its own. After an error it
 * connects to the next of its addresses.
 */
final class SteadyWriter implements AutoCloseable {

  /** So many commits show that a writer is served. */
  private static final int SERVED_COMMITS = 200;

  private static final Duration RETRY = Duration.ofMillis(10);

  private final List<String> urls;
  private final RowLedger ledger;
  private final AtomicLong commits = new AtomicLong();
  private final AtomicLong silenceNanosMax = new AtomicLong();
  private final AtomicInteger errors = new AtomicInteger();
  private final Thread thread = Thread.ofPlatform().daemon().name("writer").unstarted(this::write);
  private volatile boolean isClosed;
  private volatile String lastError = "none";

  private SteadyWriter(List<String> urls, RowLedger ledger) {
    this.urls = List.copyOf(urls);
    this.ledger = ledger;
  }

  /** What a writer went through: its longest time between two commits, and its errors. */
  record Pause(long nanos, int errors) {
    double millis() {
      return nanos / 1e6;
    }
  }

  /** Starts a writer at the first address; returns when it is served. */
  static SteadyWriter start(List<String> urls, RowLedger ledger) throws InterruptedException {
    var writer = new SteadyWriter(urls, ledger);
    writer.thread.start();
    writer.pause();
    return writer;
  }

  /** Waits until the writer is served; what it went through since the last call, or its start. */
  Pause pause() throws InterruptedException {
    long wanted = commits.get() + SERVED_COMMITS;
    try {
      Clients.await("a writer is served", () -> commits.get() >= wanted);
    } catch (CommandFailed e) {
      isClosed = true;
      throw new CommandFailed(e.getMessage() + "; last error: " + lastError);
    }
    return new Pause(silenceNanosMax.getAndSet(0), errors.getAndSet(0));
  }

  private void write() {
    long lastNanos = System.nanoTime();
    for (int attempt = 0; !isClosed; attempt++) {
      try (Connection connection = Clients.connect(urls.get(attempt % urls.size()));
          PreparedStatement insert = connection.prepareStatement(RowLedger.INSERT)) {
        while (!isClosed) {
          int number = ledger.nextNumber();
          insert.setInt(1, number);
          insert.execute();
          long now = System.nanoTime();
          ledger.acknowledge(number);
          silenceNanosMax.accumulateAndGet(now - lastNanos, Math::max);
          lastNanos = now;
          commits.incrementAndGet();
        }
      } catch (SQLException e) {
        errors.incrementAndGet();
        lastError = e.getSQLState() + " " + e.getMessage();
        LockSupport.parkNanos(RETRY.toNanos());
      }
    }
  }

  @Override
  public void close() {
    isClosed = true;
    try {
      thread.join(Clients.WAIT_MAX.toMillis());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
