package org.orrery.storage.chunk.container;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.orrery.base.error.Invariant;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.chunk.index.ColumnOrder;
import org.orrery.storage.chunk.index.IndexPlace;
import org.orrery.storage.segment.SegmentWriter;
import org.orrery.storage.segment.StoredOrder;

/**
 * Writes the rows of a {@code SegmentIndex}. Runs of a million rows are sorted each, or of fewer
 * when their values are long, so that memory is bounded whatever the segment. {@link IndexRunMerge}
 * makes one run of them. One use, one thread.
 */
final class SegmentIndexWriter {

  private static final int RUN_ROWS_MAX = 1 << 20;

  /** Sorting a run of distinct texts takes up to four times its bytes. */
  private static final long RUN_BYTES_MAX = Math.min(64L << 20, HeapGuard.divisibleBytes() / 24);

  private static final long MERGE_BYTES_MAX = Math.min(64L << 20, HeapGuard.divisibleBytes() / 6);

  private final SealedRows.Reader source;
  private final int rowCount;
  private final List<Key> keys = new ArrayList<>();
  private final Vector[] output;

  /** The first block of each run that does not continue the run before it. */
  private final List<Integer> starts = new ArrayList<>();

  /** The sum of each run's largest block. */
  private long mergeBytes;

  /** A column in memory, a vector for each block of the run. */
  private static final class Key implements ColumnOrder.Column {
    private final int columnId;
    private final PhysicalKind kind;
    private final List<Vector> blocks = new ArrayList<>();

    Key(int columnId, PhysicalKind kind) {
      this.columnId = columnId;
      this.kind = kind;
    }

    @Override
    public PhysicalKind kind() {
      return kind;
    }

    @Override
    public void read(int from, int count, Vector target) {
      Vector block = blocks.get(from / Batch.ROWS_MAX);
      target.clear();
      for (int row = 0; row < count; row++) {
        target.copyFrom(block, row, row);
      }
    }
  }

  /**
   * A writer of the index.
   *
   * @param kinds the kinds of the columns
   */
  SegmentIndexWriter(
      SealedRows.Reader source, int rowCount, List<Integer> columnIds, List<PhysicalKind> kinds) {
    this.source = source;
    this.rowCount = rowCount;
    output = new Vector[columnIds.size() + 1];
    for (int i = 0; i < columnIds.size(); i++) {
      keys.add(new Key(columnIds.get(i), kinds.get(i)));
      output[i] = Vector.allocate(kinds.get(i), Batch.ROWS_MAX);
    }
    output[keys.size()] = new LongVector(Batch.ROWS_MAX);
  }

  /** Appends the columns and the ordinals of all rows. */
  void write(SegmentWriter target) {
    for (int from = 0; from < rowCount; ) {
      int count = read(from);
      writeRun(from, count, target);
      from += count;
    }
  }

  /**
   * The first block of each sorted run that was written. None when there is one run, or when the
   * keys are so long that a block of each run does not fit into memory.
   */
  List<Integer> runsToMerge() {
    return starts.size() > 1 && mergeBytes <= MERGE_BYTES_MAX ? starts : List.of();
  }

  /** Reads the run that begins at a row; returns its rows. */
  private int read(int from) {
    keys.forEach(key -> key.blocks.clear());
    long bytes = 0;
    int count = 0;
    while (from + count < rowCount && count < RUN_ROWS_MAX && bytes < RUN_BYTES_MAX) {
      int rows = Math.min(Batch.ROWS_MAX, rowCount - from - count);
      for (Key key : keys) {
        Vector block = Vector.allocate(key.kind, Batch.ROWS_MAX);
        source.read(key.columnId, (from + count) / Batch.ROWS_MAX, block);
        bytes += block.retainedBytes();
        key.blocks.add(block);
      }
      count += rows;
    }
    return count;
  }

  private void writeRun(int from, int count, SegmentWriter target) {
    int[] order = ColumnOrder.of(List.copyOf(keys), count, IntStream.range(0, count).toArray());
    Invariant.check(order.length == count, "an index leaves no row out");
    if (from == 0 || isBeforeLastWritten(order[0])) {
      starts.add(from / Batch.ROWS_MAX);
    }
    var ordinals = (LongVector) output[keys.size()];
    long largest = 0;
    for (int at = 0; at < count; at += Batch.ROWS_MAX) {
      int rows = Math.min(Batch.ROWS_MAX, count - at);
      for (int i = 0; i < keys.size(); i++) {
        output[i].clear();
        List<Vector> blocks = keys.get(i).blocks;
        for (int row = 0; row < rows; row++) {
          int sorted = order[at + row];
          output[i].copyFrom(blocks.get(sorted / Batch.ROWS_MAX), sorted % Batch.ROWS_MAX, row);
        }
      }
      for (int row = 0; row < rows; row++) {
        ordinals.values()[row] = (long) from + order[at + row];
      }
      largest = Math.max(largest, Vector.retainedBytes(output));
      target.append(output, 0, rows, 0);
      if (rows < Batch.ROWS_MAX) {
        target.endBlock();
      }
    }
    mergeBytes += largest;
  }

  /** Compares a row of the run in memory with the end of the run before, a full block's last. */
  private boolean isBeforeLastWritten(int row) {
    int order = 0;
    for (int i = 0; i < keys.size() && order == 0; i++) {
      Vector block = keys.get(i).blocks.get(row / Batch.ROWS_MAX);
      order =
          StoredOrder.compare(
              IndexPlace.ASCENDING, block, row % Batch.ROWS_MAX, output[i], Batch.ROWS_MAX - 1);
    }
    return order < 0;
  }
}
