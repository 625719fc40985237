package org.orrery.sql.copy;

import java.util.List;
import java.util.Objects;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.storage.api.schema.Slice;
import org.orrery.storage.api.schema.TableSchema.Dimension;
import org.orrery.storage.kernel.PartitionHash;

/**
 * Cuts a batch by a hypertable's space partitions before it is packed. Neighbouring rows go to
 * different chunks, so the leader would else cut every batch and encode it anew. It still routes
 * each row, so parts that do not fit the chunks cost only time. One thread.
 */
final class SpaceParts {
  /** With more partitions the parts have too few rows to be worth a message each. */
  static final int PARTITIONS_MAX = 32;

  private final Dimension dimension;
  private final PartitionHash hash;
  private final Slice[] slices;
  private final int[][] positions;
  private final int[] rowCounts;
  private final Vector[] picked;

  /** Parts for a dimension that names its column by a position in {@code columns}. */
  SpaceParts(Dimension dimension, List<CopyColumn> columns) {
    this.picked = VectorCopy.allocate(columns.stream().map(CopyColumn::type).toList());
    this.dimension = dimension;
    this.hash = Objects.requireNonNull(dimension.hash());
    this.slices = new Slice[(int) dimension.size()];
    this.positions = new int[slices.length][Batch.ROWS_MAX];
    this.rowCounts = new int[slices.length];
  }

  /** Some rows of a batch, and the place that the first of them had there. */
  record Part(Batch rows, int firstRow) {}

  /** A part of the batch that was cut last; valid until the next call. */
  Part part(Batch batch, int number) {
    int count = rowCounts[number];
    if (count == batch.size()) {
      return new Part(batch, 0);
    }
    for (int i = 0; i < picked.length; i++) {
      picked[i].clear();
      VectorCopy.gather(batch.column(i), positions[number], 0, count, picked[i], 0);
    }
    return new Part(new Batch(picked, count), positions[number][0]);
  }

  /**
   * Gives each row to a part, and returns the number of parts. Parts are in the order of their
   * first rows, and each has its rows in their order.
   */
  int cut(Batch batch) {
    Vector keys = batch.column(dimension.columnId());
    int count = 0;
    for (int row = 0; row < batch.size(); row++) {
      int coordinate = hash.of(keys, row);
      int part = 0;
      while (part < count && !slices[part].contains(coordinate)) {
        part++;
      }
      if (part == count) {
        slices[count] = dimension.slice(coordinate);
        rowCounts[count++] = 0;
      }
      positions[part][rowCounts[part]++] = row;
    }
    return count;
  }
}
