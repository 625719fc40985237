package org.orrery.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.orrery.it.harness.OrreryCluster;

/**
 * A session through a follower whose INSERTs are long enough for that node to pack their rows. Each
 * has other keys than the one before, so the rows of a failed statement cannot pass for the next.
 */
final class LongInserts implements AutoCloseable {
  /** More than a batch. */
  private static final int ROWS = 1_500;

  private final OrreryCluster cluster;
  private final String follower;
  private final Connection session;
  private final Statement statement;
  private int nextKey;
  private long acknowledgedSum;

  /** Makes the table {@code keyed}. The first statement brings the offer for the later ones. */
  LongInserts(OrreryCluster cluster, String follower) throws SQLException {
    this.cluster = cluster;
    this.follower = follower;
    this.session = cluster.connect(follower);
    this.statement = session.createStatement();
    statement.execute("CREATE TABLE keyed (key int PRIMARY KEY, note text)");
    insert();
  }

  /** The key of the next statement's last row. */
  int lastKey() {
    return nextKey + ROWS - 1;
  }

  private void insert() throws SQLException {
    int first = nextKey;
    nextKey += ROWS;
    String sql =
        IntStream.range(first, nextKey)
            .mapToObj("(%d, 'note')"::formatted)
            .collect(Collectors.joining(",", "INSERT INTO keyed VALUES ", ""));
    assertThat(statement.executeUpdate(sql)).isEqualTo(ROWS);
    acknowledgedSum += IntStream.range(first, nextKey).asLongStream().sum();
  }

  /** Runs the next statement; its SQLSTATE, and whether the follower has packed its rows. */
  String outcome() {
    double before = cluster.metric(follower, IngestIT.PACKED);
    String state = "00000";
    try {
      insert();
    } catch (SQLException e) {
      state = e.getSQLState();
    }
    return state + (cluster.metric(follower, IngestIT.PACKED) > before ? " packed" : "");
  }

  /** Sends a cancel request to the follower; from another thread. */
  void cancel() throws SQLException {
    statement.cancel();
  }

  /** The table has the rows of the statements that have succeeded, and no others. */
  void verify() throws SQLException {
    assertThat(cluster.ask(follower, "SELECT sum(key) FROM keyed"))
        .containsExactly(Long.toString(acknowledgedSum));
  }

  @Override
  public void close() throws SQLException {
    session.close();
  }
}
