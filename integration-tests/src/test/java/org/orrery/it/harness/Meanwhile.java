package org.orrery.it.harness;

import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;

/** Asks one server while the test asks another, so that both wait out their timeouts at once. */
public final class Meanwhile {
  /** Work on a server. */
  @FunctionalInterface
  public interface Request<T> {
    /** Does the work and returns the server's answer. */
    T run() throws SQLException;
  }

  private Meanwhile() {}

  /** Starts a request in a thread of its own. */
  public static <T> CompletableFuture<T> ask(Request<T> request) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return request.run();
          } catch (SQLException e) {
            throw new IllegalStateException(e);
          }
        },
        Thread.ofPlatform().daemon()::start);
  }
}
