package org.orrery.bench.tsbs;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.orrery.bench.report.Measurement;
import org.orrery.bench.target.Target;

/** Clients that ask one kind of query side by side, each as fast as it is answered. */
final class ManyClients {

  private ManyClients() {}

  /**
   * Queries a second of all clients together; each goes round {@code statements} from its own
   * place.
   */
  static double rate(Target target, int clients, List<String> statements, Duration duration)
      throws SQLException {
    List<Connection> sessions = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
      for (int i = 0; i < clients; i++) {
        sessions.add(target.connect());
      }
      long begin = System.nanoTime();
      List<CompletableFuture<Long>> counts = new ArrayList<>();
      for (Connection session : sessions) {
        int first = counts.size() * statements.size() / clients;
        counts.add(
            CompletableFuture.supplyAsync(
                () -> ask(session, statements, first, begin + duration.toNanos()), threads));
      }
      long count = counts.stream().mapToLong(CompletableFuture::join).sum();
      return count / ((System.nanoTime() - begin) / 1e9);
    } finally {
      for (Connection session : sessions) {
        session.close();
      }
    }
  }

  private static long ask(Connection session, List<String> statements, int first, long endNanos) {
    int count = 0;
    try {
      do {
        Measurement.time(session, statements.get((first + count++) % statements.size()));
      } while (System.nanoTime() - endNanos < 0);
    } catch (SQLException e) {
      throw new IllegalStateException("a client's query failed", e);
    }
    return count;
  }
}
