package org.orrery.sql.node;

import org.orrery.base.seam.Clock;
import org.orrery.pgwire.spi.ClientChannel;
import org.orrery.sql.statistics.StatementLatencies;

/**
 * Times a client's statements for the node's histogram. A statement lasts until the next one begins
 * or the request is served, so that the commit of its implicit transaction counts. Thread: the
 * session's.
 */
final class StatementTimer {

  private final Clock clock;
  private final StatementLatencies latencies;
  private final boolean isOfClient;

  /** How many statements share the time since {@link #begunNanos}. */
  private int running;

  private long begunNanos;

  StatementTimer(SqlNode node, ClientChannel client) {
    this.clock = node.clock();
    this.latencies = node.statistics().latencies();
    this.isOfClient = !client.isBackground();
  }

  /** A statement begins, and the one before it ends. */
  void begin() {
    if (isOfClient) {
      long now = clock.nanos();
      count(now);
      running = 1;
      begunNanos = now;
    }
  }

  /** The request is served. */
  void end() {
    if (running > 0) {
      count(clock.nanos());
      running = 0;
    }
  }

  /** What has begun last stands for so many statements. */
  void standsFor(int count) {
    running *= count;
  }

  private void count(long now) {
    for (int i = 0; i < running; i++) {
      latencies.add((now - begunNanos) / running);
    }
  }

  /** The client is told of an error. */
  void failed() {
    if (isOfClient) {
      latencies.addError();
    }
  }
}
