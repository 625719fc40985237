package org.orrery.sql.cagg;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.PartitioningFunction;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.TrackedTime;
import org.orrery.sql.function.kernel.Timestamps;

/** Says of which tables changes must be told. */
public final class Tracking {

  private Tracking() {}

  /**
   * What to look at of a table that is written; null when no continuous aggregate reads it.
   *
   * @param changed positions of the columns that the statement assigns to in rows that are there
   */
  public static @Nullable TrackedTime of(Catalog catalog, TableEntry table, Set<Integer> changed) {
    if (table.hypertable() == null || catalog.aggregatesOver(table.oid()).isEmpty()) {
      return null;
    }
    return of(table, changed);
  }

  /** The same for a hypertable whose aggregates may come later in the transaction. */
  public static TrackedTime of(TableEntry table, Set<Integer> changed) {
    int position = table.columns().indexOf(table.column(hypertable(table).timeColumn()));
    return new TrackedTime(position, chunkWidth(table), changed.contains(position));
  }

  private static TableEntry.Hypertable hypertable(TableEntry table) {
    TableEntry.Hypertable hypertable = table.hypertable();
    if (hypertable == null) {
      throw Invariant.broken("not a hypertable: " + table.name());
    }
    return hypertable;
  }

  /** A hypertable's time column, with the type of the times that are made of it. */
  static ColumnEntry timeColumn(TableEntry table) {
    return table.valuesOf(hypertable(table).time());
  }

  /** Whether a function makes a hypertable's times of its time column. */
  static boolean isComputed(TableEntry table) {
    return hypertable(table).timeFunction() != null;
  }

  /** A value of a hypertable's time column as the time that it stands for, in SQL. */
  static String timeOf(TableEntry table, String value) {
    PartitioningFunction function = hypertable(table).timeFunction();
    return function == null ? value : function.call(value);
  }

  /** The width of a hypertable's chunks in the time column's physical unit. */
  private static long chunkWidth(TableEntry table) {
    long interval = hypertable(table).chunkInterval();
    return timeColumn(table).type() == BuiltinTypes.DATE
        ? Math.max(1, interval / Timestamps.DAY)
        : interval;
  }
}
