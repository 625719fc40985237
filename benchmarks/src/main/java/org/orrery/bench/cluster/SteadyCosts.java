package org.orrery.bench.cluster;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.orrery.bench.process.CommandFailed;
import org.orrery.bench.report.Timings;

/** What commits, look-ups and loads cost while nothing fails. */
final class SteadyCosts {

  private static final int KEYS = 10_000;
  private static final int COPIES = 5;

  /** Servers rest when they take less than a fifth of one processor for this long. */
  private static final Duration REST = Duration.ofMillis(500);

  private static final int REST_DIVISOR = 5;

  private final Setup setup;
  private final String url;
  private final Supplier<Duration> processorTime;
  private final Duration duration;
  private final FigureTable table;

  /**
   * Measures the costs of one setup.
   *
   * @param url the address of the server that takes writes
   * @param processorTime the processor time of all the server's processes together
   * @param duration of a warm-up, and of a measurement
   */
  SteadyCosts(
      Setup setup,
      String url,
      Supplier<Duration> processorTime,
      Duration duration,
      FigureTable table) {
    this.setup = setup;
    this.url = url;
    this.processorTime = processorTime;
    this.duration = duration;
    this.table = table;
  }

  void commits() throws SQLException, InterruptedException {
    Clients.execute(url, "CREATE TABLE commits (id bigint)");
    try (Connection connection = Clients.connect(url);
        PreparedStatement insert = connection.prepareStatement("INSERT INTO commits VALUES (?)")) {
      repeat(insert);
      Duration before = atRest(processorTime);
      Timings timings = repeat(insert);
      double millis = processorTime.get().minus(before).toNanos() / 1e6 / timings.nanos().length;
      table.put(
          setup,
          "lone commit, median / 99th percentile",
          "%.2f / %.2f ms",
          timings.medianMillis(),
          timings.p99Millis());
      table.put(setup, "lone commit, processor time of all servers", "%.2f ms", millis);
    }
  }

  /** Looks rows up where writes go, and at each of some followers. */
  void lookUps(List<String> followerUrls) throws SQLException, InterruptedException {
    Clients.execute(
        url,
        "CREATE TABLE keyed (id bigint PRIMARY KEY, name text)",
        "INSERT INTO keyed SELECT i, 'name ' || i FROM generate_series(0, "
            + (KEYS - 1)
            + ") AS i");
    lookUps(url, "point query at the leader, median");
    for (String follower : followerUrls) {
      // PostgreSQL's standbys answer from their own rows, which may be behind.
      Clients.await(
          "a follower has the rows",
          () -> !Clients.text(follower, "SELECT id FROM keyed LIMIT 1").isEmpty());
      lookUps(follower, "point query through a follower, median");
    }
  }

  private void lookUps(String at, String figure) throws SQLException {
    try (Connection connection = Clients.connect(at);
        PreparedStatement query =
            connection.prepareStatement("SELECT name FROM keyed WHERE id = ?")) {
      repeat(query);
      table.put(setup, figure, "%.3f ms", repeat(query).medianMillis());
    }
  }

  private Timings repeat(PreparedStatement statement) throws SQLException {
    LongStream.Builder nanos = LongStream.builder();
    long end = System.nanoTime() + duration.toNanos();
    for (long run = 0; System.nanoTime() - end < 0; run++) {
      statement.setLong(1, run % KEYS);
      long begin = System.nanoTime();
      statement.execute();
      nanos.add(System.nanoTime() - begin);
    }
    return new Timings(nanos.build().toArray());
  }

  /** Medians of some loads after those that warm up. Processor time counts until servers rest. */
  void copies(Readings readings) throws SQLException, IOException, InterruptedException {
    Loads loads =
        Loads.measure(
            duration,
            COPIES,
            processorTime,
            () -> {
              Clients.execute(url, "DROP TABLE IF EXISTS copied");
              readings.create(setup, url, "copied");
            },
            () -> readings.copy(url, "copied"));
    table.put(setup, "COPY, rows a second", "%,.0f", readings.rowCount() / loads.seconds());
    table.put(setup, "COPY, processor time of all servers", "%.2f s", loads.processorSeconds());
  }

  /** The processor time when the work that a statement has left behind is done. */
  static Duration atRest(Supplier<Duration> processorTime) throws InterruptedException {
    Duration before = processorTime.get();
    for (long look = Clients.WAIT_MAX.dividedBy(REST); look > 0; look--) {
      Thread.sleep(REST);
      Duration now = processorTime.get();
      if (now.minus(before).compareTo(REST.dividedBy(REST_DIVISOR)) < 0) {
        return now;
      }
      before = now;
    }
    throw new CommandFailed("the servers do not come to rest");
  }
}
