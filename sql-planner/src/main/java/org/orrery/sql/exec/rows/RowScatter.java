package org.orrery.sql.exec.rows;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;

/**
 * Collects rows, and hands them on in batches that each belong to one partition of a {@link
 * HashOrder}. One thread.
 */
public final class RowScatter {
  /** Gives each partition half a batch, while one column still fits the processor's cache. */
  private static final int ROWS_MAX = HashOrder.PARTITIONS / 2 * Batch.ROWS_MAX;

  private static final int BYTES_MAX = 4 << 20;
  private static final int STRING_BYTES_MAX = 1 << 20;

  private final List<SqlType> types;
  private final List<Integer> columns;
  private final ObjIntConsumer<Batch> target;
  private final HashOrder order;
  private final Vector[] collected;
  private final int capacity;
  private long stringBytes;

  /**
   * A scatter without rows.
   *
   * @param types the types of {@code columns}
   * @param columns the columns of the added batches that are handed on
   * @param keys the places of the key among these
   * @param target takes each batch as its own, with its partition
   */
  public RowScatter(
      List<SqlType> types,
      List<Integer> columns,
      List<Integer> keys,
      ObjIntConsumer<Batch> target) {
    this.types = types;
    this.columns = columns;
    this.target = target;
    this.capacity = Math.clamp(BYTES_MAX / Long.BYTES / types.size(), ROWS_MAX / 8, ROWS_MAX);
    this.order = new HashOrder(types, keys, capacity);
    this.collected =
        HeapGuard.allocate(
            8L * capacity * types.size(), () -> VectorCopy.allocate(types, capacity));
  }

  /** Adds the selected rows of a batch. */
  public void add(Batch batch) {
    var rows = new Batch(batch.columns(columns), batch.rowCount());
    rows.select(batch.selection(), batch.size());
    for (int column = 0; column < collected.length; column++) {
      VectorCopy.append(rows, column, 0, rows.size(), collected[column], order.count());
      stringBytes += stringBytes(rows, column);
    }
    order.add(rows);
    if (order.count() > capacity - Batch.ROWS_MAX || stringBytes > STRING_BYTES_MAX) {
      flush();
    }
  }

  /**
   * The length of a column's strings. A repeated one counts each time, since its rows will part.
   */
  public static long stringBytes(Batch rows, int column) {
    long bytes = 0;
    if (rows.column(column) instanceof BytesVector strings) {
      int[] lengths = strings.lengths();
      for (int i = 0; i < rows.size(); i++) {
        int row = rows.position(i);
        bytes += strings.isNull(row) ? 0 : lengths[row];
      }
    }
    return bytes;
  }

  /** Hands on all rows so far. */
  public void flush() {
    int[] sorted = order.sort();
    var batches = new ArrayList<Batch>();
    for (int partition = 0; partition < HashOrder.PARTITIONS; partition++) {
      for (int at = order.start(partition); at < order.end(partition); at += Batch.ROWS_MAX) {
        batches.add(
            new Batch(
                new Vector[collected.length], Math.min(Batch.ROWS_MAX, order.end(partition) - at)));
      }
    }
    for (int column = 0; column < collected.length; column++) {
      int at = 0;
      for (Batch batch : batches) {
        batch.columns()[column] = Vector.allocate(types.get(column).kind(), batch.size());
        VectorCopy.gather(collected[column], sorted, at, batch.size(), batch.column(column), 0);
        at += batch.size();
      }
      collected[column].clear();
    }
    stringBytes = 0;
    int at = 0;
    int partition = 0;
    for (Batch batch : batches) {
      while (order.end(partition) <= at) {
        partition++;
      }
      at += batch.size();
      target.accept(batch, partition);
    }
  }

  /** Bytes of heap held, roughly. */
  public long retainedBytes() {
    return Vector.retainedBytes(collected);
  }
}
