package org.orrery.sql.exec.scan;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.rows.KeyTable;

/**
 * Tests rows by the listed values of a {@link KeyFilter} that are no integers or times, such as
 * UUIDs and names. Storage gives whole blocks where it asks no index. Their other rows would hand
 * their own keys on to the next join, which would then read all of its table. Used by one thread.
 */
final class HashedKeys {
  private final KeyFilter filter;
  private final List<Object> values;
  private @Nullable KeyTable table;
  private int[] numbers = new int[0];
  private long rowCount;

  HashedKeys(KeyFilter filter) {
    this.filter = filter;
    this.values = Objects.requireNonNull(filter.listed());
  }

  /** Whether a filter has such values, for a column of a type. */
  static boolean suit(KeyFilter filter, SqlType column) {
    return filter.listed() != null
        && column.kind() != PhysicalKind.LONG
        && ScanOrder.isSame(column, filter.type());
  }

  /** Counts rows. As long as they are no more than the values, an index may have found them. */
  boolean areWorth(int count) {
    rowCount += count;
    return rowCount > values.size();
  }

  /** Selects the rows that have one of the values. */
  int select(Batch batch, int @Nullable [] selection, int count, int[] target) {
    table = table == null ? newTable() : table;
    numbers = numbers.length < count ? new int[count] : numbers;
    table.find(new Vector[] {batch.column(filter.column())}, selection, count, numbers);
    int kept = 0;
    for (int i = 0; i < count; i++) {
      target[kept] = selection == null ? i : selection[i];
      kept += numbers[i] < 0 ? 0 : 1;
    }
    return kept;
  }

  private KeyTable newTable() {
    var keys = new KeyTable(List.of(filter.type()));
    numbers = new int[Math.min(values.size(), Batch.ROWS_MAX)];
    for (int first = 0; first < values.size(); first += Batch.ROWS_MAX) {
      int count = Math.min(values.size() - first, Batch.ROWS_MAX);
      Vector page = Vector.allocate(filter.type().kind(), count);
      for (int i = 0; i < count; i++) {
        page.set(i, values.get(first + i));
      }
      keys.assign(new Vector[] {page}, null, count, numbers);
    }
    return keys;
  }
}
