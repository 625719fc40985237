package org.orrery.storage.chunk.container;

import java.util.List;
import java.util.PriorityQueue;
import org.orrery.data.Batch;
import org.orrery.data.ByteWords;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.storage.chunk.index.IndexPlace;
import org.orrery.storage.segment.BlockDecoder;
import org.orrery.storage.segment.SegmentReader;
import org.orrery.storage.segment.SegmentWriter;
import org.orrery.storage.segment.StoredOrder;

/**
 * Merges the sorted runs of an index file into one, so that a look-up searches one place however
 * large the segment is. Memory: a block of each run.
 */
final class IndexRunMerge {

  private IndexRunMerge() {}

  /**
   * Appends all entries in order; entries with equal keys keep their order.
   *
   * @param starts the first block of each run
   */
  static void merge(SegmentReader source, List<Integer> starts, SegmentWriter target) {
    var heads = new PriorityQueue<Run>(Run::compare);
    for (int i = 0; i < starts.size(); i++) {
      int end = i + 1 < starts.size() ? starts.get(i + 1) : source.blockCount();
      heads.add(new Run(source, starts.get(i), end));
    }
    for (Run least = heads.poll(); least != null; least = heads.poll()) {
      Run second = heads.peek();
      int from = least.row;
      do {
        least.moveTo(least.row + 1);
      } while (least.row < least.rowCount && (second == null || least.compare(second) < 0));
      target.append(least.columns, from, least.row - from, 0);
      if (least.row < least.rowCount || least.nextBlock()) {
        heads.add(least);
      }
    }
  }

  /** A run, at its next entry. */
  private static final class Run {
    private final SegmentReader source;
    private final BlockDecoder decoder = new BlockDecoder();

    /** The keys, then the ordinals. */
    private final Vector[] columns;

    private final int endBlock;
    private int block;
    private int rowCount;
    private int row;

    /** Orders as the entry's first key does, though different keys may have the same. */
    private long rank;

    Run(SegmentReader source, int firstBlock, int endBlock) {
      this.source = source;
      this.endBlock = endBlock;
      columns =
          source.columns().stream()
              .map(each -> Vector.allocate(each.kind(), Batch.ROWS_MAX))
              .toArray(Vector[]::new);
      read(firstBlock);
    }

    boolean nextBlock() {
      if (block + 1 == endBlock) {
        return false;
      }
      read(block + 1);
      return true;
    }

    private void read(int number) {
      for (int i = 0; i < columns.length; i++) {
        source.decode(i, number, columns[i], decoder);
      }
      block = number;
      rowCount = source.blockRows(number);
      moveTo(0);
    }

    void moveTo(int newRow) {
      row = newRow;
      rank = row == rowCount || columns[0].isNull(row) ? Long.MAX_VALUE : rankOfValue();
    }

    private long rankOfValue() {
      return switch (columns[0]) {
        case LongVector numbers -> numbers.getLong(row);
        case DoubleVector numbers -> DoubleVector.sortable(numbers.getDouble(row));
        case BytesVector texts ->
            ByteWords.rank(texts.data(), texts.offsets()[row], texts.lengths()[row]);
        case NumericVector _, IntervalVector _ -> 0;
      };
    }

    int compare(Run other) {
      if (rank != other.rank) {
        return Long.compare(rank, other.rank);
      }
      for (int i = 0; i < columns.length; i++) {
        int order =
            StoredOrder.compare(IndexPlace.ASCENDING, columns[i], row, other.columns[i], other.row);
        if (order != 0) {
          return order;
        }
      }
      return 0;
    }
  }
}
