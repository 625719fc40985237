package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.orrery.storage.mvcc.SerialGraph;

/**
 * Random serializable transactions of several clients, which must have a serial order whatever
 * happens to the nodes. Each leaves its number in a table, which settles commits without an answer.
 * Each cell is a chunk, and other nodes read the cells that are in segments.
 */
final class Histories {

  private static final int CELLS = 6;

  private static final int TRANSACTIONS_FOR_CHECKPOINT = 50;

  static final String TABLES =
      """
      CREATE TABLE cells (key int PRIMARY KEY, value int);
      SELECT create_hypertable('cells', 'key', chunk_time_interval => 1);
      INSERT INTO cells SELECT i, 0 FROM generate_series(1, %d) i;
      CREATE TABLE transactions (n int)
      """
          .formatted(CELLS);

  private final long seed;
  private final AtomicInteger numbers = new AtomicInteger();
  private final Map<Integer, SerialGraph.Node> attempted = new ConcurrentHashMap<>();
  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();

  Histories(long seed) {
    this.seed = seed;
  }

  /** Reads two cells and writes one of them, which invites write skew. */
  void transact(Statement statement) throws SQLException {
    int n = numbers.incrementAndGet();
    var random = new SplittableRandom(seed * 1_000_003 + n);
    int other = 1 + random.nextInt(CELLS);
    int written = 1 + random.nextInt(CELLS);
    if (n % TRANSACTIONS_FOR_CHECKPOINT == 1) {
      statement.execute("CHECKPOINT");
    }
    statement.execute(
        "BEGIN ISOLATION LEVEL SERIALIZABLE; SET LOCAL orrery.min_remote_scan_blocks = 0");
    SerialGraph.Node node = new SerialGraph().begin("transaction " + n);
    var _ = node.read(other, read(statement, other)).write(written, read(statement, written), n);
    statement.execute("UPDATE cells SET value = %d WHERE key = %d".formatted(n, written));
    statement.execute("INSERT INTO transactions VALUES (%d)".formatted(n));
    attempted.put(n, node);
    statement.execute("COMMIT");
    acknowledged.add(n);
  }

  private static int read(Statement statement, int key) throws SQLException {
    try (ResultSet row =
        statement.executeQuery("SELECT sum(value), count(*) FROM cells WHERE key = " + key)) {
      assertThat(row.next()).isTrue();
      assertThat(row.getInt(2)).isOne();
      return row.getInt(1);
    }
  }

  void check(Statement statement) throws SQLException {
    var graph = new SerialGraph();
    Set<Integer> committed = new HashSet<>();
    try (ResultSet rows = statement.executeQuery("SELECT n FROM transactions")) {
      while (rows.next()) {
        assertThat(committed.add(rows.getInt(1))).isTrue();
        graph.committed(Objects.requireNonNull(attempted.get(rows.getInt(1))));
      }
    }
    assertThat(committed).isNotEmpty().containsAll(acknowledged);
    assertThat(graph.cycle()).isEmpty();
  }
}
