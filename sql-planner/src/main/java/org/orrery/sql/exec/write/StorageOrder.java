package org.orrery.sql.exec.write;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.MergeSort;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Roughly the order in which storage keeps a table's rows: by chunk, then by the columns that
 * sealed rows are sorted by. Rows that come in this order meet each stored block once, and the rows
 * of one batch lie together. Equal rows keep their order. Immutable.
 */
final class StorageOrder {

  private final int timeColumn;
  private final long chunkInterval;
  private final int[] columns;

  /**
   * The order of a table.
   *
   * @param isByChunkOnly whether the rows of one chunk keep their order
   */
  StorageOrder(TableSchema schema, boolean isByChunkOnly) {
    TableSchema.Partitioning partitioning = schema.partitioning();
    timeColumn = partitioning == null ? -1 : schema.indexOf(partitioning.timeColumnId());
    chunkInterval = partitioning == null ? 1 : partitioning.chunkInterval();
    columns =
        schema.sortColumnIds().stream()
            .mapToInt(schema::indexOf)
            .filter(position -> position >= 0 && !isByChunkOnly)
            .toArray();
  }

  /**
   * Shows the rows of a store in this order.
   *
   * @param last the rows that come after all others, in their own order
   */
  void forEach(RowStore rows, BitSet last, Consumer<Batch> consumer) {
    int[] order = IntStream.range(0, rows.rowCount()).filter(row -> !last.get(row)).toArray();
    long[] chunks = new long[rows.rowCount()];
    Arrays.setAll(chunks, row -> chunkOf(rows.pageOf(row), RowStore.positionOf(row)));
    MergeSort.sort(
        order,
        (a, b) ->
            chunks[a] != chunks[b]
                ? Long.compare(chunks[a], chunks[b])
                : compareInChunk(
                    rows.pageOf(a),
                    RowStore.positionOf(a),
                    rows.pageOf(b),
                    RowStore.positionOf(b)));
    show(rows, order, consumer);
    show(rows, last.stream().toArray(), consumer);
  }

  /**
   * What orders the last row of a batch, if its rows are in this order and follow another row; else
   * null.
   *
   * @param before what this returned for the batch before; empty for none
   * @param isStrict whether equal rows are out of order
   */
  Vector @Nullable [] lastIfInOrder(Vector[] before, Batch rows, boolean isStrict) {
    int orderMax = isStrict ? -1 : 0;
    Vector[] values = rows.columns();
    if (before.length > 0 && compare(before, 0, values, rows.position(0)) > orderMax) {
      return null;
    }
    for (int i = 1; i < rows.size(); i++) {
      if (compare(values, rows.position(i - 1), values, rows.position(i)) > orderMax) {
        return null;
      }
    }
    var last = new Vector[values.length];
    IntStream.concat(IntStream.of(timeColumn), IntStream.of(columns))
        .filter(column -> column >= 0)
        .forEach(
            column -> {
              last[column] = Vector.allocate(values[column].kind(), 1);
              last[column].copyFrom(values[column], rows.position(rows.size() - 1), 0);
            });
    return last;
  }

  private static void show(RowStore rows, int[] order, Consumer<Batch> consumer) {
    for (int first = 0; first < order.length; first += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, order.length - first);
      Vector[] sorted = VectorCopy.allocate(rows.types(), count);
      for (int column = 0; column < sorted.length; column++) {
        rows.gather(column, order, first, count, sorted[column]);
      }
      consumer.accept(new Batch(sorted, count));
    }
  }

  private int compare(Vector[] a, int rowA, Vector[] b, int rowB) {
    int order = Long.compare(chunkOf(a, rowA), chunkOf(b, rowB));
    return order != 0 ? order : compareInChunk(a, rowA, b, rowB);
  }

  private int compareInChunk(Vector[] a, int rowA, Vector[] b, int rowB) {
    for (int column : columns) {
      int order = compare(a[column], rowA, b[column], rowB);
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  private long chunkOf(Vector[] values, int row) {
    return timeColumn < 0
        ? 0
        : Math.floorDiv(((LongVector) values[timeColumn]).getLong(row), chunkInterval);
  }

  private static int compare(Vector a, int rowA, Vector b, int rowB) {
    if (a.isNull(rowA) || b.isNull(rowB)) {
      return Boolean.compare(a.isNull(rowA), b.isNull(rowB));
    }
    return PlainOrder.compare(a, rowA, b, rowB);
  }
}
