package org.orrery.bench.cluster;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.BitSet;

/**
 * The numbered rows that writers have sent to one cluster, and which were acknowledged. No number
 * is sent twice. Thread-safe.
 */
final class RowLedger {

  static final String CREATE = "CREATE TABLE numbered (id int)";
  static final String INSERT = "INSERT INTO numbered VALUES (?)";

  private final BitSet acknowledged = new BitSet();
  private int next;

  /** How the table differs from what writers were told. */
  record Audit(int acknowledged, int lost, int doubled) {
    static final Audit NONE = new Audit(0, 0, 0);

    Audit plus(Audit other) {
      return new Audit(
          acknowledged + other.acknowledged, lost + other.lost, doubled + other.doubled);
    }
  }

  synchronized int nextNumber() {
    return next++;
  }

  synchronized void acknowledge(int number) {
    acknowledged.set(number);
  }

  /** The highest number that was acknowledged. */
  synchronized int newest() {
    return acknowledged.length() - 1;
  }

  private synchronized BitSet copy() {
    return (BitSet) acknowledged.clone();
  }

  /** Compares with the table. A row whose commit got no answer may be there or not, but once. */
  Audit audit(String url) throws SQLException {
    BitSet missing = copy();
    int count = missing.cardinality();
    var seen = new BitSet();
    int doubled = 0;
    try (Connection connection = Clients.connect(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT id FROM numbered")) {
      while (rows.next()) {
        doubled += seen.get(rows.getInt(1)) ? 1 : 0;
        seen.set(rows.getInt(1));
      }
    }
    missing.andNot(seen);
    return new Audit(count, missing.cardinality(), doubled);
  }
}
