package org.orrery.storage.chunk.scan;

import java.util.List;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SeenRows;
import org.orrery.storage.chunk.index.DeletedStretches;
import org.orrery.storage.chunk.index.IndexPlace;
import org.orrery.storage.chunk.index.SegmentIndex;
import org.orrery.storage.segment.SegmentReader;

/** Sorted rows of a segment: blocks of an index file, or of a segment that is itself in order. */
abstract class SealedRun extends SortedRun {

  private final int firstBlock;
  private final int entryCount;

  /** The block whose values are in {@link #keys}, of the run; -1 for none. */
  private int decoded = -1;

  private SealedRun(SeenRows seen, Vector[] keys, int firstBlock, int entryCount) {
    super(seen, keys);
    this.firstBlock = firstBlock;
    this.entryCount = entryCount;
  }

  /** A segment that is sorted by the columns. */
  static SealedRun of(
      SealedRows rows, SealedRows.Reader reader, SeenRows seen, List<ColumnSchema> columns) {
    return new SealedRun(seen, new Vector[columns.size()], 0, rows.rowCount()) {
      @Override
      int compareFirst(int block, Vector value) {
        BlockStatistics known = rows.statistics(columns.getFirst().columnId(), block);
        Object wanted = value.get(0);
        return known == null || known.min() == null || wanted == null
            ? 0
            : PlainOrder.compare(known.min(), wanted);
      }

      @Override
      void decode(int column, int block) {
        keys[column] = reader.lookUp(columns.get(column).columnId(), block);
      }

      @Override
      int rowAt(int entry) {
        return entry;
      }

      @Override
      DeletedStretches stretches() {
        return rows.indexes().stretches();
      }
    };
  }

  /** The run of an index that begins with a block. */
  static SealedRun of(
      SegmentIndex.Opened index, SeenRows seen, List<ColumnSchema> columns, int first, int end) {
    SegmentReader reader = index.reader();
    int entries = (end - first - 1) * Batch.ROWS_MAX + reader.blockRows(end - 1);
    return new SealedRun(seen, new Vector[columns.size()], first, entries) {
      private LongVector ordinals = new LongVector(0);
      private int ordinalsOf = -1;

      @Override
      int compareFirst(int block, Vector value) {
        return index.compareFirst(columns.getFirst().columnId(), block, value);
      }

      @Override
      void decode(int column, int block) {
        keys[column] = index.block(columns.get(column).columnId(), block);
      }

      @Override
      int rowAt(int entry) {
        int block = first + entry / Batch.ROWS_MAX;
        if (block != ordinalsOf) {
          ordinals = (LongVector) index.block(SegmentIndex.ORDINAL, block);
          ordinalsOf = block;
        }
        return (int) ordinals.values()[entry % Batch.ROWS_MAX];
      }

      @Override
      DeletedStretches stretches() {
        return index.stretches(first);
      }
    };
  }

  /** Compares a block's first value of the first column with one; 0 when it is not known. */
  abstract int compareFirst(int block, Vector value);

  /** Puts a block of a column into {@link #keys}. */
  abstract void decode(int column, int block);

  @Override
  final int place(IndexPlace place) {
    int low = 0;
    int high = (entryCount + Batch.ROWS_MAX - 1) / Batch.ROWS_MAX;
    // The last block that begins before the place has it, or it is that block's end.
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (beginsBefore(middle, place)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    int from = Math.max(0, low - 1) * Batch.ROWS_MAX;
    return low == 0 ? 0 : placeWithin(place, from, Math.min(entryCount, from + Batch.ROWS_MAX));
  }

  private boolean beginsBefore(int block, IndexPlace place) {
    if (place.values().length == 0) {
      return place.isBehind();
    }
    int order = compareFirst(firstBlock + block, place.values()[0]);
    if (order == 0) {
      return isBefore(block * Batch.ROWS_MAX, place);
    }
    return order < 0;
  }

  @Override
  final void read(int entry) {
    int block = entry / Batch.ROWS_MAX;
    if (block != decoded) {
      for (int i = 0; i < keys.length; i++) {
        decode(i, firstBlock + block);
      }
      decoded = block;
    }
    keyRow = entry % Batch.ROWS_MAX;
  }
}
