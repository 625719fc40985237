package org.orrery.storage.chunk.container;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.FirstOf.End;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.mvcc.DeletedRows;

/**
 * Looks through a segment for the first rows of each key. Segments ascend, so it begins at the end
 * for the newest rows. A block is not decoded when its statistics show one key that has a better
 * row already. Of a block with a dictionary only the entries are looked up. One use, one thread.
 */
public final class FirstRowsSearch {

  /** A segment has at least so many rows for each that is kept. */
  private static final int SHARE_MIN = 8;

  /**
   * With a hundred bytes each, the first rows of a segment take up to an eightieth of a large heap.
   */
  private static final int ROWS_MAX =
      Math.clamp(HeapGuard.divisibleBytes() >> 13, 1 << 16, 1 << 18);

  private static final int[] ALL_CODES = IntStream.range(0, Batch.ROWS_MAX).toArray();

  private final SealedRows segment;
  private final SealedRows.Reader reader;
  private final List<ColumnSchema> keys;
  private final int orderColumnId;
  private final boolean isDescending;
  private final boolean isOfBothEnds;
  private final BestRows best;
  private final KeyNumbers numbers;
  private final List<Vector> values;
  private final LongVector times = new LongVector(Batch.ROWS_MAX);
  private final BytesVector entries = new BytesVector(Batch.ROWS_MAX);

  /** A search for what {@link ScanRequest#firstOf} asks, in a segment that has the columns. */
  public FirstRowsSearch(SealedRows segment, SealedRows.Reader reader, ScanRequest request) {
    ScanRequest.FirstOf wanted = Objects.requireNonNull(request.firstOf());
    this.segment = segment;
    this.reader = reader;
    this.keys = wanted.keys().stream().map(request.schema().columns()::get).toList();
    this.orderColumnId = request.schema().columns().get(wanted.column()).columnId();
    this.isDescending = wanted.isDescending();
    this.isOfBothEnds = wanted.end() == End.BOTH;
    this.best = new BestRows(wanted.end(), Math.min(ROWS_MAX, segment.rowCount() / SHARE_MIN));
    this.numbers = new KeyNumbers(wanted);
    this.values = keys.stream().map(key -> Vector.allocate(key.kind(), Batch.ROWS_MAX)).toList();
  }

  /**
   * The first rows, or {@link FirstRows#NONE} when they are too many.
   *
   * @param deleted the rows that a snapshot at {@code timestamp} does not see; it sees all others
   */
  public FirstRows find(long timestamp, @Nullable DeletedRows deleted) {
    var added = new BitSet();
    search(isOfBothEnds || isDescending, added, deleted);
    if (isOfBothEnds) {
      search(false, added, deleted);
    }
    if (best.isFull()) {
      return FirstRows.NONE;
    }
    // Where no row was deleted, older snapshots have the same first rows.
    return new FirstRows(deleted == null ? Long.MIN_VALUE : timestamp, best.rows());
  }

  /** About how many blocks {@link #find} decodes: those that have more than one key. */
  public int mixedBlockCount() {
    int count = 0;
    for (int block = 0; block < Math.ceilDiv(segment.rowCount(), Batch.ROWS_MAX); block++) {
      count += takeOneKey(block) ? 0 : 1;
    }
    return count;
  }

  /** Adds the blocks that may have better rows at one end, unless they were added before. */
  private void search(boolean isGreatest, BitSet added, @Nullable DeletedRows deleted) {
    BestRows ofEnd = best.ofEnd(isGreatest);
    int blockCount = Math.ceilDiv(segment.rowCount(), Batch.ROWS_MAX);
    for (int i = 0; i < blockCount && !best.isFull(); i++) {
      int block = isGreatest ? blockCount - 1 - i : i;
      Long time = bestTime(block, isGreatest);
      if (!added.get(block) && (time == null || !isOneKeyBeaten(block, time, ofEnd))) {
        readKeys(block);
        if (time == null || !isDictionaryBeaten(time, ofEnd)) {
          add(block, deleted);
          added.set(block);
        }
      }
    }
  }

  private @Nullable Long bestTime(int block, boolean isGreatest) {
    BlockStatistics order = segment.statistics(orderColumnId, block);
    return order != null && (isGreatest ? order.max() : order.min()) instanceof Long time
        ? time
        : null;
  }

  private boolean isOneKeyBeaten(int block, long time, BestRows ofEnd) {
    return takeOneKey(block) && ofEnd.beatsAtOwnEnd(numbers.of(values, 0, 1)[0], false, time);
  }

  /** Whether a block's statistics show a single key, which is then the first row of the values. */
  private boolean takeOneKey(int block) {
    for (int i = 0; i < keys.size(); i++) {
      BlockStatistics key = segment.statistics(keys.get(i).columnId(), block);
      // The bounds of numerics do not tell 1.0 from 1.00.
      if (key == null
          || keys.get(i).kind() == PhysicalKind.NUMERIC
          || key.nullCount() > 0
          || key.min() == null
          || !Objects.deepEquals(key.min(), key.max())) {
        return false;
      }
      values.get(i).clear();
      values.get(i).set(0, key.min());
    }
    return true;
  }

  private void readKeys(int block) {
    for (int i = 0; i < keys.size(); i++) {
      reader.read(keys.get(i).columnId(), block, values.get(i));
    }
  }

  /** Whether the keys that were read are a dictionary's values, which all have better rows. */
  private boolean isDictionaryBeaten(long time, BestRows ofEnd) {
    Dictionary dictionary =
        values.size() == 1 && values.getFirst() instanceof BytesVector key && !key.mayHaveNulls()
            ? key.dictionary()
            : null;
    if (dictionary == null || dictionary.size() > Batch.ROWS_MAX / 2) {
      return false;
    }
    entries.setCodes(dictionary, ALL_CODES, dictionary.size());
    int[] ofEntries = numbers.of(List.of(entries), 0, dictionary.size());
    for (int entry = 0; entry < dictionary.size(); entry++) {
      if (!ofEnd.beatsAtOwnEnd(ofEntries[entry], false, time)) {
        return false;
      }
    }
    return true;
  }

  /** Adds the rows of the block whose keys were read. */
  private void add(int block, @Nullable DeletedRows deleted) {
    reader.read(orderColumnId, block, times);
    int first = block * Batch.ROWS_MAX;
    int count = Math.min(Batch.ROWS_MAX, segment.rowCount() - first);
    int[] ofRows = numbers.of(values, 0, count);
    for (int i = 0; i < count; i++) {
      int row = isDescending ? count - 1 - i : i;
      if (!best.beats(ofRows[row], times.isNull(row), times.getLong(row))
          && (deleted == null || !deleted.rows().contains(first + row))) {
        best.add(ofRows[row], first + row, times.isNull(row), times.getLong(row));
      }
    }
  }
}
