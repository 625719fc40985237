package org.orrery.sql.reference;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Supplier;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.Snapshot;

/**
 * Finds those written rows whose keys a table has more than once, by one reading of the table and
 * in memory for the written keys alone. Only they need the search for pairs, which joins the table
 * with itself. Thread: the session's.
 */
final class RepeatedKeys {

  /** Fewer written rows go straight to that search. */
  static final int WRITTEN_MIN = 8 * Batch.ROWS_MAX;

  /** How many rows are read for each written one; a join may skip most of a larger table. */
  private static final int READ_FACTOR = 4;

  /** The same for a large piece, whose join would take much memory. */
  private static final int LARGE_READ_FACTOR = 64;

  /** What share of a full piece is large. */
  private static final int LARGE_DIVISOR = 8;

  /** Types whose values are longs in their order. */
  private static final Set<SqlType> BOUNDED =
      Set.of(
          BuiltinTypes.INT2,
          BuiltinTypes.INT4,
          BuiltinTypes.INT8,
          BuiltinTypes.DATE,
          BuiltinTypes.TIMESTAMP,
          BuiltinTypes.TIMESTAMPTZ);

  private final RowStore written;
  private final List<Integer> keyColumns;
  private final boolean areNullsEqual;
  private final KeyTable keys;
  private final int[] numbers = new int[Batch.ROWS_MAX];
  private final BitSet seen = new BitSet();
  private final BitSet repeated = new BitSet();
  private long readCount;

  /** For rows of which some columns are the key. */
  RepeatedKeys(RowStore written, List<Integer> keyColumns, boolean areNullsEqual) {
    this.written = written;
    this.keyColumns = keyColumns;
    this.areNullsEqual = areNullsEqual;
    this.keys = new KeyTable(keyColumns.stream().map(written.types()::get).toList());
    RowStore.Reader reader = written.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      keys.assign(keyOf(batch), null, batch.size(), numbers);
    }
  }

  private Vector[] keyOf(Batch rows) {
    return keyColumns.stream().map(rows::column).toArray(Vector[]::new);
  }

  /**
   * The written rows whose keys a relation has twice; all if it has too many rows to tell.
   *
   * @param rows SQL for the relation, whose keys are {@code k0} and so on
   */
  RowStore among(String rows, ReferencingRows statements, Supplier<Snapshot> snapshot) {
    boolean isLarge = written.rowCount() >= KeyPieces.countMax(written) / LARGE_DIVISOR;
    long readMax = (long) (isLarge ? LARGE_READ_FACTOR : READ_FACTOR) * written.rowCount();
    var types = new ArrayList<SqlType>(List.of(BuiltinTypes.INT8));
    var values = new ArrayList<Object>(List.of(readMax));
    var targets = new StringJoiner(", ");
    var conditions = new StringJoiner(" AND ").add("true");
    for (int key = 0; key < keyColumns.size(); key++) {
      targets.add("k" + key);
      SqlType type = keys.keys().types().get(key).base();
      LongSummaryStatistics bounds = BOUNDED.contains(type) ? bounds(key) : null;
      if (bounds != null && bounds.getCount() >= (areNullsEqual ? keys.count() : 1)) {
        types.addAll(List.of(type, type));
        values.addAll(List.of(bounds.getMin(), bounds.getMax()));
        conditions.add("k" + key + " BETWEEN $" + (types.size() - 1) + " AND $" + types.size());
      } else if (!areNullsEqual) {
        conditions.add("k" + key + " IS NOT NULL");
      }
    }
    String sql = "SELECT " + targets + " FROM " + rows + " AS a WHERE " + conditions + " LIMIT $1";
    statements.run(sql, types, values, snapshot, this::read);
    return readCount < readMax ? suspects() : written;
  }

  /** Of the values of one column of the distinct keys, without NULLs. */
  private LongSummaryStatistics bounds(int key) {
    var bounds = new LongSummaryStatistics();
    for (int row = 0; row < keys.count(); row++) {
      var column = (LongVector) keys.keys().columnOf(row, key);
      if (!column.isNull(RowStore.positionOf(row))) {
        bounds.accept(column.getLong(RowStore.positionOf(row)));
      }
    }
    return bounds;
  }

  private void read(Batch stored) {
    readCount += stored.size();
    keys.find(stored.columns(), stored.selection(), stored.size(), numbers);
    for (int i = 0; i < stored.size(); i++) {
      int number = numbers[i];
      if (number >= 0) {
        (seen.get(number) ? repeated : seen).set(number);
      }
    }
  }

  private RowStore suspects() {
    var suspects = new RowStore(written.types());
    if (repeated.isEmpty()) {
      return suspects;
    }
    RowStore.Reader reader = written.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      keys.find(keyOf(batch), null, batch.size(), numbers);
      for (int i = 0; i < batch.size(); i++) {
        if (repeated.get(numbers[i])) {
          int _ = suspects.appendRow(batch.columns(), i);
        }
      }
    }
    return suspects;
  }
}
