package org.orrery.sql.session;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.schema.TableSchema;

/**
 * A small table of the server's own, read and written row by row, without a plan and whoever asks.
 * Values are as given by {@link Vector#get}. Thread: the session's.
 */
public final class SystemTable {

  private final TransactionAccess session;
  private final TableEntry table;
  private final TableSchema schema;

  /** The table with an OID, which must exist. */
  public SystemTable(TransactionAccess session, int oid) {
    this(session, session.catalog(), oid);
  }

  /** The same in the database of a catalog, which need not be the session's. */
  public SystemTable(TransactionAccess session, CatalogValue catalog, int oid) {
    this.session = session;
    if (!(catalog.relation(oid) instanceof TableEntry entry)) {
      throw Invariant.broken("no system table " + oid);
    }
    this.table = entry;
    this.schema = catalog.storageSchema(entry);
  }

  /** A row with its name. */
  public record Row(List<@Nullable Object> values, long chunkId, long rowId) {

    /** A column that is a number and not NULL. */
    public long number(int column) {
      if (values.get(column) instanceof Long number) {
        return number;
      }
      throw Invariant.broken("no number in column " + column);
    }
  }

  /** A snapshot of the newest rows of this table alone, with the transaction's own. */
  public Snapshot newest() {
    return session.transaction().newest(schema);
  }

  /** The rows that a snapshot sees. */
  public List<Row> rows(Snapshot snapshot) {
    return within(List.of(), snapshot);
  }

  /** The rows that a snapshot sees and that have a number in their first column. */
  public List<Row> about(long id, Snapshot snapshot) {
    return within(List.of(new ColumnRange(0, id, id)), snapshot);
  }

  /** The rows that a snapshot sees and that have whole numbers within some ranges. */
  public List<Row> within(List<ColumnRange> ranges, Snapshot snapshot) {
    var columns = new int[schema.columns().size()];
    Arrays.setAll(columns, column -> column);
    var request = new ScanRequest(schema, columns, snapshot, ranges, null);
    var rows = new ArrayList<Row>();
    for (Split split : session.tables().splits(request)) {
      try (ScanCursor cursor = session.tables().open(request, split)) {
        while (cursor.next()) {
          addRows(cursor, split.chunk().chunkId(), ranges, rows);
        }
      }
    }
    return rows;
  }

  private void addRows(ScanCursor cursor, long chunkId, List<ColumnRange> ranges, List<Row> rows) {
    int[] visible = cursor.visible();
    long[] rowIds = cursor.rowIds();
    int width = schema.columns().size();
    for (int i = 0; i < cursor.visibleCount(); i++) {
      int position = visible == null ? i : visible[i];
      if (isWithin(ranges, cursor, position)) {
        var values = new ArrayList<@Nullable Object>(width);
        for (int column = 0; column < width; column++) {
          values.add(cursor.column(column).get(position));
        }
        rows.add(new Row(values, chunkId, rowIds[position]));
      }
    }
  }

  private static boolean isWithin(List<ColumnRange> ranges, ScanCursor cursor, int position) {
    for (ColumnRange range : ranges) {
      if (!(cursor.column(range.column()).get(position) instanceof Long value)
          || (range.low() instanceof Long low && value < low)
          || (range.high() instanceof Long high && value > high)) {
        return false;
      }
    }
    return true;
  }

  /** Adds a row. */
  public void add(List<? extends @Nullable Object> values) {
    var columns = new Vector[values.size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = Vector.allocate(table.columns().get(i).type().kind(), 1);
      columns[i].set(0, values.get(i));
    }
    session.transaction().append(schema, new Batch(columns, 1));
    // The batch may be read until then.
    session.transaction().flush();
  }

  /** Deletes rows that a snapshot sees. */
  public void delete(List<Row> rows, Snapshot snapshot) {
    for (int from = 0; from < rows.size(); ) {
      long chunkId = rows.get(from).chunkId();
      long[] ids =
          rows.subList(from, Math.min(rows.size(), from + Batch.ROWS_MAX)).stream()
              .takeWhile(row -> row.chunkId() == chunkId)
              .mapToLong(Row::rowId)
              .toArray();
      session.transaction().delete(schema, snapshot, chunkId, ids, ids.length);
      from += ids.length;
    }
    if (!rows.isEmpty()) {
      session.transaction().flush();
    }
  }
}
