package org.orrery.bench.orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.orrery.bench.process.CommandFailed;
import org.orrery.bench.target.Jdbc;
import org.orrery.bench.target.Target;

/**
 * The tables and functions of {@code orders.sql}, and clients that call them.
 *
 * @param customers of each of a warehouse's ten districts; a multiple of 3
 * @param items at least 15
 */
public record OrderEntry(int warehouses, int customers, int items) {

  /** The functions, each with how many of 100 transactions call it. */
  private enum Call {
    NEW_ORDER(45),
    PAYMENT(43),
    DELIVERY(4),
    ORDER_STATUS(4),
    STOCK_LEVEL(4);

    private final int percent;

    Call(int percent) {
      this.percent = percent;
    }
  }

  /** Makes and fills the tables. */
  public void load(Target target) throws SQLException, IOException {
    try (InputStream file =
            Objects.requireNonNull(OrderEntry.class.getResourceAsStream("orders.sql"));
        Connection session = target.connect()) {
      String script =
          new String(file.readAllBytes(), UTF_8)
              .replace(":warehouses", Integer.toString(warehouses))
              .replace(":customers", Integer.toString(customers))
              .replace(":items", Integer.toString(items));
      Jdbc.execute(session, script.split("\n\n", -1));
    }
  }

  /** Has clients send transactions without a pause; how many a second ended in each period. */
  public double[] run(Target target, int clients, Duration period, int periods)
      throws InterruptedException, ExecutionException {
    var counts = new AtomicLongArray(periods);
    long begin = System.nanoTime();
    Callable<Boolean> client =
        () -> {
          send(target, begin, period.toNanos(), counts);
          return true;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
      for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(clients, client))) {
        boolean _ = each.get();
      }
    }
    return IntStream.range(0, periods)
        .mapToDouble(i -> counts.get(i) * 1e9 / period.toNanos())
        .toArray();
  }

  private void send(Target target, long begin, long periodNanos, AtomicLongArray counts)
      throws SQLException {
    var random = new SplittableRandom();
    try (Connection session = target.connect()) {
      var calls = new ArrayList<PreparedStatement>();
      for (Call call : Call.values()) {
        PreparedStatement statement = session.prepareStatement("SELECT " + call + "(?, ?, ?, ?)");
        IntStream.range(0, call.percent).forEach(_ -> calls.add(statement));
      }
      while (true) {
        PreparedStatement call = calls.get(random.nextInt(calls.size()));
        call.setInt(1, 1 + random.nextInt(warehouses));
        call.setInt(2, 1 + random.nextInt(10));
        call.setInt(3, 1 + random.nextInt(customers));
        call.setInt(4, random.nextInt(5, 16));
        call.execute();
        long period = (System.nanoTime() - begin) / periodNanos;
        if (period >= counts.length()) {
          return;
        }
        counts.incrementAndGet((int) period);
      }
    }
  }

  /**
   * Compares the sums that the transactions keep equal.
   *
   * @throws CommandFailed when some differ
   */
  public void check(Target target) throws SQLException {
    try (Connection session = target.connect()) {
      String broken =
          Jdbc.text(session, "SELECT coalesce(string_agg(rule, ', '), '') FROM broken_rules");
      if (!broken.isEmpty()) {
        throw new CommandFailed(target.name() + " has wrong sums: " + broken);
      }
    }
  }
}
