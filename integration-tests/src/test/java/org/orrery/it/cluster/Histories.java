package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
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

  private static final int CELLS = 8;

  /** Neighbours that one scan reads: enough for a piece on each node. */
  private static final int CELLS_READ = 4;

  /** Most cells are then in segments, and some of those segments have a deleted row. */
  private static final int TRANSACTIONS_FOR_CHECKPOINT = 8;

  static final String TABLES =
      """
      CREATE TABLE cells (key int PRIMARY KEY, value int);
      SELECT create_hypertable('cells', 'key', chunk_time_interval => 1);
      INSERT INTO cells SELECT i, 0 FROM generate_series(1, %d) i;
      CREATE TABLE transactions (n int)
      """
          .formatted(CELLS);

  private final long seed;
  private final String isolation;
  private final AtomicInteger numbers = new AtomicInteger();
  private final Map<Integer, SerialGraph.Node> attempted = new ConcurrentHashMap<>();
  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();

  private volatile boolean hasSharedRead;

  /** Histories at an isolation level. Any but SERIALIZABLE is a fault for the check to find. */
  Histories(long seed, String isolation) {
    this.seed = seed;
    this.isolation = isolation;
  }

  /** Reads some cells and writes one of them, which invites write skew. */
  void transact(Statement statement) throws SQLException {
    commit(statement, write(statement));
  }

  /** The same for two clients, of which neither commits before both have read. */
  void transactTogether(Statement one, Statement other) throws SQLException {
    // An odd and an even number write different cells, so neither waits for the other.
    int first = write(one);
    int second = write(other);
    commit(one, first);
    commit(other, second);
  }

  private int write(Statement statement) throws SQLException {
    int n = numbers.incrementAndGet();
    var random = new SplittableRandom(seed * 1_000_003 + n);
    int first = 1 + random.nextInt(CELLS - CELLS_READ + 1);
    int written = first + (first + n) % 2 + 2 * random.nextInt(CELLS_READ / 2);
    if (n % TRANSACTIONS_FOR_CHECKPOINT == 1) {
      statement.execute("CHECKPOINT");
    }
    statement.execute(
        "BEGIN ISOLATION LEVEL " + isolation + "; SET LOCAL orrery.min_remote_scan_blocks = 0");
    String query =
        "SELECT key, sum(value), count(*) FROM cells WHERE key BETWEEN %d AND %d GROUP BY key"
            .formatted(first, first + CELLS_READ - 1);
    Map<Integer, Integer> cells = read(statement, query);
    SerialGraph.Node node = new SerialGraph().begin("transaction " + n);
    cells.forEach(node::read);
    attempted.put(n, node.write(written, Objects.requireNonNull(cells.get(written)), n));
    if (!hasSharedRead && isShared(statement, query)) {
      hasSharedRead = true;
    }
    statement.execute("UPDATE cells SET value = %d WHERE key = %d".formatted(n, written));
    statement.execute("INSERT INTO transactions VALUES (%d)".formatted(n));
    return n;
  }

  private void commit(Statement statement, int n) throws SQLException {
    statement.execute("COMMIT");
    acknowledged.add(n);
  }

  private static Map<Integer, Integer> read(Statement statement, String query) throws SQLException {
    Map<Integer, Integer> cells = new HashMap<>();
    try (ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        assertThat(rows.getInt(3)).as("versions of a cell").isOne();
        cells.put(rows.getInt(1), rows.getInt(2));
      }
    }
    assertThat(cells).hasSize(CELLS_READ);
    return cells;
  }

  private static boolean isShared(Statement statement, String query) throws SQLException {
    boolean isShared = false;
    try (ResultSet lines = statement.executeQuery("EXPLAIN (ANALYZE) " + query)) {
      while (lines.next()) {
        isShared |= lines.getString(1).contains("Bytes Sent");
      }
    }
    return isShared;
  }

  /** Whether another node has been seen to answer a transaction's query. */
  boolean hasSharedRead() {
    return hasSharedRead;
  }

  /** Checks the commits; returns transactions that have no serial order. */
  List<SerialGraph.Node> cycle(Statement statement) throws SQLException {
    var graph = new SerialGraph();
    Set<Integer> committed = new HashSet<>();
    try (ResultSet rows = statement.executeQuery("SELECT n FROM transactions")) {
      while (rows.next()) {
        assertThat(committed.add(rows.getInt(1))).isTrue();
        graph.committed(Objects.requireNonNull(attempted.get(rows.getInt(1))));
      }
    }
    assertThat(committed).isNotEmpty().containsAll(acknowledged);
    return graph.cycle();
  }
}
