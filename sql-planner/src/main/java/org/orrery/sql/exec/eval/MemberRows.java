package org.orrery.sql.exec.eval;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Says whether a row is IN the rows of a subquery, by three-valued logic: unknown when only NULLs
 * keep it from being equal to one. Rows with NULLs are found by the columns that neither side has a
 * NULL in, with a hash table for each such set of columns.
 */
final class MemberRows {

  private final List<SqlType> types;
  private final KeyTable keys;

  /** Which columns of a key are NULL, as bits, for all keys. */
  private final Set<Long> nullsOfKeys = new HashSet<>();

  /** Parts of the keys with certain NULLs, by these and by the columns that are left. */
  private final Map<List<Long>, KeyTable> parts = new HashMap<>();

  private final int[] found = new int[1];

  MemberRows(RowStore rows) {
    this.types = rows.types();
    this.keys = new KeyTable(types);
    var numbers = new int[Batch.ROWS_MAX];
    RowStore.Reader reader = rows.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      int known = keys.count();
      keys.assign(batch.columns(), batch.selection(), batch.size(), numbers);
      for (int key = known; key < keys.count(); key++) {
        nullsOfKeys.add(nullsOf(key));
      }
    }
  }

  long retainedBytes() {
    return keys.retainedBytes();
  }

  private long nullsOf(int key) {
    return nulls(keys.keys().pageOf(key), RowStore.positionOf(key));
  }

  static long nulls(Vector[] row, int position) {
    long nulls = 0;
    for (int column = 0; column < row.length; column++) {
      nulls |= row[column].isNull(position) ? 1L << column : 0;
    }
    return nulls;
  }

  /** Sets 1, 0 or NULL for each selected row of {@code operands}. */
  void test(Vector[] operands, int @Nullable [] selection, int count, Vector result) {
    var numbers = new int[count];
    keys.find(operands, selection, count, numbers);
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      long nulls = nulls(operands, row);
      if (numbers[i] >= 0 && nulls == 0) {
        result.set(row, 1L);
      } else if (isUnknown(operands, row, nulls)) {
        result.setNull(row);
      } else {
        result.set(row, 0L);
      }
    }
  }

  private boolean isUnknown(Vector[] operands, int row, long nulls) {
    for (long ofKeys : nullsOfKeys) {
      if ((nulls | ofKeys) != 0 && hasPart(operands, row, ofKeys, nulls | ofKeys)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a key with these NULLs is equal to the row in all columns but {@code ignored}. */
  private boolean hasPart(Vector[] operands, int row, long nullsOfKey, long ignored) {
    List<Integer> columns = new ArrayList<>();
    for (int column = 0; column < operands.length; column++) {
      if ((ignored & (1L << column)) == 0) {
        columns.add(column);
      }
    }
    if (columns.isEmpty()) {
      return true;
    }
    KeyTable table =
        parts.computeIfAbsent(List.of(nullsOfKey, ignored), _ -> parts(nullsOfKey, columns));
    table.find(part(operands, columns), new int[] {row}, 1, found);
    return found[0] >= 0;
  }

  private KeyTable parts(long nullsOfKey, List<Integer> columns) {
    var table = new KeyTable(columns.stream().map(types::get).toList());
    for (int key = 0; key < keys.count(); key++) {
      if (nullsOf(key) == nullsOfKey) {
        Vector[] page = keys.keys().pageOf(key);
        table.assign(part(page, columns), new int[] {RowStore.positionOf(key)}, 1, found);
      }
    }
    return table;
  }

  private static Vector[] part(Vector[] row, List<Integer> columns) {
    return columns.stream().map(column -> row[column]).toArray(Vector[]::new);
  }
}
