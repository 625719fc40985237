package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.it.harness.OrreryCluster.NAMES;
import static org.orrery.it.harness.OrreryCluster.eventually;

import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.orrery.it.harness.OrreryCluster;
import org.postgresql.PGConnection;

/**
 * The clients of an application for TimescaleDB's multi-node version. One for each node loads
 * numbered batches of readings by COPY, and one more keeps reading all chunks. A batch has rows for
 * all days and devices.
 */
final class Sensors implements AutoCloseable {
  private static final int DEVICES = 20;
  private static final int DAYS = 4;
  private static final int BATCH_ROWS = 20_000;
  private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
  private static final long REST_NANOS = 10 * Workloads.REST_NANOS;

  private final OrreryCluster cluster;
  private final List<Thread> clients = new ArrayList<>();
  private final Queue<Throwable> surprises = new ConcurrentLinkedQueue<>();
  private final AtomicInteger numbers = new AtomicInteger();
  private final AtomicInteger reads = new AtomicInteger();
  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
  private volatile boolean isStopping;

  private interface Step {
    void take(Connection connection) throws SQLException, IOException;
  }

  Sensors(OrreryCluster cluster) {
    this.cluster = cluster;
    NAMES.forEach(node -> start(node, this::load));
    start(NAMES.getLast(), this::read);
  }

  private void start(String node, Step step) {
    clients.add(Thread.ofPlatform().daemon().start(() -> work(node, step)));
  }

  private void work(String node, Step step) {
    while (!isStopping) {
      try (Connection connection = cluster.connect(node)) {
        step.take(connection);
      } catch (SQLException e) {
        if (!String.valueOf(e.getSQLState()).matches(Workloads.EXPECTED_STATES)) {
          surprises.add(e);
        }
      } catch (IOException | AssertionError | RuntimeException e) {
        surprises.add(e);
      }
      LockSupport.parkNanos(REST_NANOS);
    }
  }

  private static int day(int row) {
    return row / (BATCH_ROWS / DAYS);
  }

  private static int value(int batch, int row) {
    return (batch * 31 + row * row % 997) % 100;
  }

  private static long sum(int batch) {
    return IntStream.range(0, BATCH_ROWS).mapToLong(row -> value(batch, row)).sum();
  }

  private void load(Connection connection) throws SQLException, IOException {
    int batch = numbers.incrementAndGet();
    var text = new StringBuilder();
    for (int row = 0; row < BATCH_ROWS; row++) {
      text.append(BEGIN.plus(Duration.ofDays(day(row))).plusSeconds(row))
          .append('\t')
          .append(row % DEVICES)
          .append('\t')
          .append(batch)
          .append('\t')
          .append(value(batch, row))
          .append('\n');
    }
    connection
        .unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY conditions FROM STDIN", new StringReader(text.toString()));
    acknowledged.add(batch);
  }

  private void read(Connection connection) throws SQLException {
    var _ = batches(connection);
    reads.incrementAndGet();
  }

  /** The batches that are there: all that were acknowledged before, and each of them whole. */
  private Set<Integer> batches(Connection connection) throws SQLException {
    Set<Integer> known = Set.copyOf(acknowledged);
    var found = new HashSet<Integer>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT batch, count(*), sum(value) FROM conditions GROUP BY batch")) {
      while (rows.next()) {
        found.add(rows.getInt(1));
        assertThat(rows.getInt(2)).isEqualTo(BATCH_ROWS);
        assertThat(rows.getLong(3)).isEqualTo(sum(rows.getInt(1)));
      }
    }
    assertThat(found).containsAll(known);
    return found;
  }

  /** Waits until some more batches are loaded, and all chunks are read once more. */
  void awaitProgress() {
    int batches = acknowledged.size();
    int readsBefore = reads.get();
    eventually(
        "more batches and reads",
        () ->
            !surprises.isEmpty()
                || (acknowledged.size() > batches + 2 && reads.get() > readsBefore + 1));
    assertThat(surprises).isEmpty();
  }

  /** Stops the clients; gives the sum of the values for each day and then each device, as text. */
  List<String> finish() throws SQLException {
    close();
    assertThat(surprises).isEmpty();
    long[] sums = new long[DAYS * DEVICES];
    try (Connection connection = cluster.connect(NAMES.getFirst())) {
      for (int batch : batches(connection)) {
        for (int row = 0; row < BATCH_ROWS; row++) {
          sums[day(row) * DEVICES + row % DEVICES] += value(batch, row);
        }
      }
    }
    return LongStream.of(sums).mapToObj(Long::toString).toList();
  }

  @Override
  public void close() {
    isStopping = true;
    try {
      for (Thread client : clients) {
        client.join(60_000);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
