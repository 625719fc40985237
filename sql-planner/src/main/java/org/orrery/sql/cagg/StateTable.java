package org.orrery.sql.cagg;

import java.util.Arrays;
import java.util.List;
import org.orrery.sql.catalog.AggregateTables;
import org.orrery.sql.session.SystemTable;
import org.orrery.sql.session.TransactionAccess;
import org.orrery.sql.timeseries.hypertable.InternalTime;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;

/** A table of the catalog schema that keeps times by hypertable. */
final class StateTable {

  private final SystemTable table;

  private StateTable(TransactionAccess session, int oid) {
    this.table = new SystemTable(session, oid);
  }

  /** Up to where changes are logged, by source. */
  static StateTable thresholds(TransactionAccess session) {
    return new StateTable(session, AggregateTables.THRESHOLD);
  }

  /** What writers have changed, by source. */
  static StateTable changes(TransactionAccess session) {
    return new StateTable(session, AggregateTables.HYPERTABLE_LOG);
  }

  /** The ranges to compute anew, by aggregate. */
  static StateTable invalidations(TransactionAccess session) {
    return new StateTable(session, AggregateTables.MATERIALIZATION_LOG);
  }

  /** Up to where rows are kept, by aggregate. */
  static StateTable watermarks(TransactionAccess session) {
    return new StateTable(session, AggregateTables.WATERMARK);
  }

  /** A log's row as a range. */
  static Range range(SystemTable.Row row) {
    return new Range(row.number(1), row.number(2));
  }

  /** A snapshot of the newest rows of this table alone. */
  Snapshot newest() {
    return table.newest();
  }

  /** The rows about a hypertable. */
  List<SystemTable.Row> about(int id, Snapshot snapshot) {
    return table.about(id, snapshot);
  }

  /** A log's rows about a hypertable that share a time with a range. */
  List<SystemTable.Row> meeting(long id, Range range, Snapshot snapshot) {
    return table.within(
        List.of(
            new ColumnRange(0, id, id),
            new ColumnRange(1, null, range.high()),
            new ColumnRange(2, range.low(), null)),
        snapshot);
  }

  /** Adds a row. */
  void add(long... values) {
    table.add(Arrays.stream(values).boxed().toList());
  }

  /** Deletes rows that a snapshot sees. */
  void delete(List<SystemTable.Row> rows, Snapshot snapshot) {
    table.delete(rows, snapshot);
  }

  /** Puts one row in the place of those about a hypertable. */
  void replace(int id, long value, Snapshot snapshot) {
    delete(about(id, snapshot), snapshot);
    add(id, value);
  }

  /** The value kept for a hypertable; {@link InternalTime#MIN} when there is none. */
  long value(int id, Snapshot snapshot) {
    List<SystemTable.Row> rows = about(id, snapshot);
    return rows.isEmpty() ? InternalTime.MIN : rows.getLast().number(1);
  }
}
