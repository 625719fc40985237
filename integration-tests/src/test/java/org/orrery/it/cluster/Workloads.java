package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.orrery.it.harness.OrreryCluster;

/**
 * Clients that work through all nodes and connect again when they must, and know what the database
 * has to hold in the end.
 */
final class Workloads implements AutoCloseable {

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int ACCOUNTS = 11;
  private static final int BATCH_ROWS = 10_000;

  /** Between two steps of a client. Busier clients slow down every start and copy of a node. */
  static final long REST_NANOS = Long.getLong("orrery.it.rest.millis", 100) * 1_000_000;

  private static final long RECONNECT_NANOS = 100_000_000;

  /** What a client may meet while nodes come and go. */
  static final String EXPECTED_STATES = "08...|57P0.|58030|53[01]00";

  private final OrreryCluster cluster;
  private final List<Thread> clients = new ArrayList<>();
  private final Queue<Throwable> surprises = new ConcurrentLinkedQueue<>();
  private final AtomicInteger numbers = new AtomicInteger();
  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<Integer> batches = ConcurrentHashMap.newKeySet();
  private final Model model = new Model();
  private final Histories histories = new Histories(SEED, "SERIALIZABLE");
  private volatile boolean isStopping;

  private interface Step {
    void take(Statement statement) throws SQLException;
  }

  /** Makes the tables, and starts to work through some nodes. */
  Workloads(OrreryCluster cluster, List<String> nodes) throws SQLException {
    this.cluster = cluster;
    var _ =
        cluster.ask(
            nodes.getLast(),
            """
            CREATE TABLE numbered (n int);
            CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL);
            INSERT INTO accounts SELECT i, 100 FROM generate_series(0, %d) i;
            CREATE TABLE model (key int PRIMARY KEY, step int NOT NULL);
            %s;
            CREATE TABLE batches (time timestamptz NOT NULL, batch int, value float8);
            SELECT create_hypertable('batches', 'time')
            """
                .formatted(ACCOUNTS - 1, Histories.TABLES));
    for (String node : nodes) {
      start(List.of(node), this::transfer);
    }
    start(nodes, this::read);
    start(nodes.reversed(), model::change);
    start(nodes, this::load);
    start(nodes, histories::transact);
    start(nodes.reversed(), histories::transact);
  }

  private void start(List<String> nodes, Step step) {
    clients.add(Thread.ofPlatform().daemon().start(() -> work(nodes, step)));
  }

  private void work(List<String> nodes, Step step) {
    for (int attempt = 0; !isStopping; attempt++) {
      try (Connection connection = cluster.connect(nodes.get(attempt % nodes.size()));
          Statement statement = connection.createStatement()) {
        while (!isStopping) {
          takeOrRetry(step, statement);
          LockSupport.parkNanos(REST_NANOS);
        }
      } catch (SQLException e) {
        if (!String.valueOf(e.getSQLState()).matches(EXPECTED_STATES)) {
          surprises.add(e);
        }
      } catch (AssertionError | RuntimeException e) {
        surprises.add(e);
      }
      LockSupport.parkNanos(RECONNECT_NANOS);
    }
  }

  private static void takeOrRetry(Step step, Statement statement) throws SQLException {
    try {
      step.take(statement);
    } catch (SQLException e) {
      if (!String.valueOf(e.getSQLState()).startsWith("40")) {
        throw e;
      }
      statement.execute("ROLLBACK");
    }
  }

  /** A numbered row and a transfer in one transaction, over several shards. */
  private void transfer(Statement statement) throws SQLException {
    int n = numbers.incrementAndGet();
    statement.execute(
        """
        BEGIN ISOLATION LEVEL SERIALIZABLE;
        INSERT INTO numbered VALUES (%d);
        UPDATE accounts SET balance = balance - 1 WHERE id = %d;
        UPDATE accounts SET balance = balance + 1 WHERE id = %d;
        COMMIT
        """
            .formatted(n, n * 3 % (ACCOUNTS - 1), n * 3 % (ACCOUNTS - 1) + 1));
    acknowledged.add(n);
  }

  /** No read goes back in time, or sees half a transaction. */
  private void read(Statement statement) throws SQLException {
    int known = acknowledged.size();
    try (ResultSet row =
        statement.executeQuery(
            "SELECT (SELECT count(*) FROM numbered), (SELECT sum(balance) FROM accounts)")) {
      assertThat(row.next()).isTrue();
      assertThat(row.getInt(1)).isGreaterThanOrEqualTo(known);
      assertThat(row.getInt(2)).isEqualTo(100 * ACCOUNTS);
    }
  }

  /** A transaction that stays open while segments are written around it. */
  private void load(Statement statement) throws SQLException {
    int batch = numbers.incrementAndGet();
    statement.execute(
        """
        BEGIN;
        INSERT INTO batches SELECT timestamptz '2026-01-01' + i * interval '1 minute', %d, random()
        FROM generate_series(1, %d) i;
        SELECT pg_sleep(2);
        COMMIT
        """
            .formatted(batch, BATCH_ROWS));
    batches.add(batch);
  }

  /** Upserts and deletes of one client, whose rows are sealed and merged in between. */
  private static final class Model {
    private static final int KEYS = 200;

    private final SplittableRandom random = new SplittableRandom(SEED);
    private Map<Integer, Integer> rows = Map.of();

    /** What the table holds instead if the last change was committed without an answer. */
    private Map<Integer, Integer> otherwise = rows;

    private int step;

    void change(Statement statement) throws SQLException {
      check(statement);
      step++;
      int first = random.nextInt(KEYS);
      int deleted = random.nextInt(KEYS);
      Map<Integer, Integer> next = new TreeMap<>(rows);
      for (int key = first; key < first + 5; key++) {
        next.put(key, step);
      }
      next.keySet().removeIf(key -> key >= deleted && key < deleted + 3);
      otherwise = next;
      statement.execute(
          """
          BEGIN;
          INSERT INTO model SELECT i, %d FROM generate_series(%d, %d) i
          ON CONFLICT (key) DO UPDATE SET step = excluded.step;
          DELETE FROM model WHERE key BETWEEN %d AND %d;
          COMMIT
          """
              .formatted(step, first, first + 4, deleted, deleted + 2));
      rows = next;
      if (step % 20 == 0) {
        statement.execute("CHECKPOINT");
      }
    }

    /** Waits for a change that is still under way in a session whose client has gone. */
    void check(Statement statement) throws SQLException {
      Map<Integer, Integer> found = new TreeMap<>();
      statement.execute("BEGIN; LOCK model IN SHARE MODE");
      try (ResultSet all = statement.executeQuery("SELECT key, step FROM model")) {
        while (all.next()) {
          assertThat(found.put(all.getInt(1), all.getInt(2))).isNull();
        }
      }
      statement.execute("COMMIT");
      assertThat(found).isIn(rows, otherwise);
      rows = found;
      otherwise = found;
    }
  }

  /** Waits until the clients have got some more commits through. */
  void awaitProgress() {
    int before = acknowledged.size();
    OrreryCluster.eventually("more commits", () -> acknowledged.size() > before + 15);
  }

  /** See {@link Histories#hasSharedRead}. */
  boolean hasSharedRead() {
    return histories.hasSharedRead();
  }

  /** Stops the clients, and compares what a node shows with what they were told. */
  void verify(String node) throws SQLException {
    close();
    assertThat(surprises).isEmpty();
    assertThat(cluster.answer(node, "SELECT n FROM numbered").stream().map(Integer::valueOf))
        .doesNotHaveDuplicates()
        .containsAll(acknowledged);
    assertThat(
            cluster.ask(node, "SELECT DISTINCT batch FROM batches").stream().map(Integer::valueOf))
        .containsAll(batches);
    assertThat(cluster.ask(node, "SELECT count(*) FROM batches GROUP BY batch"))
        .allMatch(String.valueOf(BATCH_ROWS)::equals);
    try (Connection connection = cluster.connect(node);
        Statement statement = connection.createStatement()) {
      read(statement);
      model.check(statement);
      assertThat(histories.cycle(statement)).isEmpty();
    }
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
