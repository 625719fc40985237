package org.orrery.sql.exec.rows;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.storage.kernel.NullKernels;

/**
 * Numbers distinct keys from 0 in order of first sight: the hash table of grouping, DISTINCT, IN
 * and hash joins. NULL equals NULL here. Open addressing over fixed-width rows of longs (one per
 * key column, one of NULL bits for each 64 of them), which {@link KeyNormalizer} makes. Keys of one
 * column that lie close together are not hashed, but index an array.
 */
public final class KeyTable {

  private static final int SMALL_ROWS = 16;

  /** Room for keys by value that even the first few get, so that the next ones fit too. */
  private static final int DENSE_ROOM_MIN = 32;

  /** Keys count as close together if their range is at most so many times their number. */
  private static final int DENSE_SPREAD_MAX = 16;

  private static final int DENSE_RANGE_MAX = 1 << 28;

  /** A grid pays once each key has been looked up so often, on average. */
  private static final int ROWS_A_KEY_FOR_GRID = 4;

  private final @Nullable List<Integer> deciding;
  private final int columns;
  private final int width;
  private final KeyNormalizer[] normalizers;
  private final RowStore keys;

  /** Whether {@link #keys} stays empty, because {@link #rows} tell them. */
  private boolean derivesKeys;

  /** The longs of the rows being looked up, by position; the last columns have the NULL bits. */
  private final long[][] current;

  private long[] rows;
  private final KeyRuns runs = new KeyRuns();

  private HashSlots slots = HashSlots.toGrow(0);
  private int count;

  /**
   * The number, counted from 1, of each value from {@link #denseBase} on; null while keys are
   * hashed.
   */
  private int @Nullable [] dense;

  private long denseBase;

  /** The number of the key NULL beside {@link #dense}. */
  private int denseNull = HashSlots.NONE;

  /** Whether any key so far, even one that was not added, may have had a NULL. */
  private boolean hasMetNulls;

  private @Nullable KeyGrid grid;
  private long rowsLookedUp;

  /** The rows that the grid does not know, and their numbers. */
  private int[] missed = new int[0];

  private int[] ofMissed = new int[0];
  private int[] hashes = new int[0];

  /** For each row of a look-up its hash so far, later how it differs from the guessed key. */
  private long[] work = new long[0];

  /** Positions of the rows whose keys the current look-up has added, from {@link #firstAdded}. */
  private int[] added = new int[0];

  private int firstAdded;

  /** A table for keys of these types. */
  public KeyTable(List<SqlType> types) {
    this(types, null);
  }

  /**
   * A table for keys of which some columns determine the others, which are only kept.
   *
   * @param deciding the columns that are compared; null for all
   */
  public KeyTable(List<SqlType> types, @Nullable List<Integer> deciding) {
    this.deciding = deciding;
    this.columns = deciding == null ? types.size() : deciding.size();
    this.width = columns + Math.max(1, Math.ceilDiv(columns, Long.SIZE));
    this.normalizers = new KeyNormalizer[columns];
    for (int i = 0; i < columns; i++) {
      normalizers[i] = new KeyNormalizer(types.get(deciding == null ? i : deciding.get(i)));
    }
    this.keys = new RowStore(types);
    this.current = new long[width][];
    Arrays.fill(current, new long[0]);
    this.rows = new long[8 * width];
  }

  private KeyTable(KeyTable complete) {
    this.deciding = complete.deciding;
    this.dense = complete.dense;
    this.denseBase = complete.denseBase;
    this.denseNull = complete.denseNull;
    this.hasMetNulls = complete.hasMetNulls;
    this.columns = complete.columns;
    this.width = complete.width;
    this.normalizers =
        Arrays.stream(complete.normalizers).map(KeyNormalizer::new).toArray(KeyNormalizer[]::new);
    this.keys = complete.keys;
    this.current = new long[width][];
    Arrays.fill(current, new long[0]);
    this.rows = complete.rows;
    this.slots = complete.slots;
    this.count = complete.count;
  }

  /** The same keys, for another thread to {@link #find}. Neither table may add keys any more. */
  public KeyTable forFinding() {
    return new KeyTable(this);
  }

  /** Keys numbered so far. */
  public int count() {
    return count;
  }

  /** The types of the keys' columns. */
  public List<SqlType> types() {
    return keys.types();
  }

  /** Whether a look-up costs a hash, of the key or of its string. */
  public boolean isHashed() {
    return dense == null || normalizers[0].hasInterned();
  }

  /** Makes room at once for about the keys that another table of the same types has. */
  public void expectLike(KeyTable other) {
    int keyCount = other.count + other.count / 16;
    for (int column = 0; column < columns; column++) {
      normalizers[column].expectLike(other.normalizers[column]);
    }
    int length = Math.multiplyExact(keyCount, width);
    if (length > rows.length) {
      rows = HeapGuard.allocate(8L * length, () -> Arrays.copyOf(rows, length));
    }
    if (dense == null && other.dense == null && slots.isCrowdedBy(keyCount)) {
      slots = HashSlots.toGrow(keyCount);
      slots.addAll(count, this::hashOf);
    }
  }

  /** The keys, row {@code n} being key {@code n}. Ends {@link #deriveKeys}. */
  public RowStore keys() {
    if (derivesKeys) {
      for (int first = 0; first < count; first += Batch.ROWS_MAX) {
        keys.append(new Batch(keyPage(first), Math.min(Batch.ROWS_MAX, count - first)));
      }
      derivesKeys = false;
    }
    return keys;
  }

  /**
   * Spares an empty table the copy of its keys, if their types allow. {@link #keyPage} makes them.
   */
  public void deriveKeys() {
    derivesKeys =
        deciding == null && Each.all(Arrays.asList(normalizers), KeyNormalizer::isReversible);
  }

  /** The numbered keys, and those that were only appended to {@link #keys}. */
  public int storedCount() {
    return Math.max(count, keys.rowCount());
  }

  /** The keys from a multiple of {@link Batch#ROWS_MAX} on, at most so many. Only to be read. */
  public Vector[] keyPage(int first) {
    if (!derivesKeys) {
      return keys.pageOf(first);
    }
    int size = Math.min(Batch.ROWS_MAX, count - first);
    var page = new Vector[columns];
    for (int column = 0; column < columns; column++) {
      var longs = new LongVector(size);
      long[] values = longs.values();
      for (int i = 0; i < size; i++) {
        values[i] = rows[(first + i) * width + column];
      }
      for (int i = 0; hasMetNulls && i < size; i++) {
        if ((rows[(first + i) * width + nullBitsOf(column)] >>> column & 1) != 0) {
          longs.setNull(i);
        }
      }
      page[column] = normalizers[column].values(longs, size);
    }
    return page;
  }

  /**
   * Numbers the keys of the selected rows, adding new ones.
   *
   * @param numbers takes the number of the {@code i}th selected row at {@code i}
   */
  public void assign(Vector[] key, int @Nullable [] selection, int rowCount, int[] numbers) {
    lookUp(key, selection, rowCount, numbers, true);
  }

  /**
   * Numbers the keys of the selected rows (at least one) by runs of equal keys, adding new ones.
   *
   * @param runStarts takes the index, among the selected rows, of each run's first row
   * @param numbers takes the number of each run's key; next to each other, runs may share one
   * @return how many runs there are
   */
  public int assignRuns(
      Vector[] key, int @Nullable [] selection, int rowCount, int[] runStarts, int[] numbers) {
    return lookUpRuns(key, selection, rowCount, runStarts, numbers, true);
  }

  /** Looks up keys like {@link #assignRuns}; unknown ones give -1. */
  public int findRuns(
      Vector[] key, int @Nullable [] selection, int rowCount, int[] runStarts, int[] numbers) {
    return lookUpRuns(key, selection, rowCount, runStarts, numbers, false);
  }

  private int lookUpRuns(
      Vector[] key,
      int @Nullable [] selection,
      int rowCount,
      int[] runStarts,
      int[] numbers,
      boolean adds) {
    runs.find(compared(key), selection, rowCount);
    int count = runs.count();
    System.arraycopy(runs.starts(), 0, runStarts, 0, count);
    if (count == rowCount) {
      lookUp(key, selection, rowCount, numbers, adds);
      return count;
    }
    lookUp(key, runs.firstRows(selection), count, numbers, adds);
    return count;
  }

  /** Looks up keys like {@link #assign}; unknown ones give -1. */
  public void find(Vector[] key, int @Nullable [] selection, int rowCount, int[] numbers) {
    lookUp(key, selection, rowCount, numbers, false);
  }

  private Vector[] compared(Vector[] key) {
    if (deciding == null) {
      return key;
    }
    var compared = new Vector[columns];
    for (int i = 0; i < columns; i++) {
      compared[i] = key[deciding.get(i)];
    }
    return compared;
  }

  private void lookUp(
      Vector[] whole, int @Nullable [] selection, int rowCount, int[] numbers, boolean isAdding) {
    Vector[] key = compared(whole);
    if (work.length < rowCount) {
      work = new long[rowCount <= SMALL_ROWS ? SMALL_ROWS : Math.max(rowCount, Batch.ROWS_MAX)];

      hashes = new int[work.length];
      added = new int[work.length];
    }
    if (!normalize(key, selection, rowCount, isAdding)) {
      Arrays.fill(numbers, 0, rowCount, HashSlots.NONE);
      return;
    }
    setNullBits(key, selection, rowCount);
    int before = count;
    firstAdded = before;
    if (dense != null) {
      lookUpDense(selection, rowCount, numbers, isAdding);
    } else if (!isAdding || !assignByGrid(selection, rowCount, numbers)) {
      lookUpHashed(selection, rowCount, numbers, isAdding);
    }
    if (count > before && !derivesKeys) {
      var newKeys = new Batch(whole, added[count - before - 1] + 1);
      newKeys.select(added, count - before);
      keys.append(newKeys);
    }
  }

  /**
   * Fills {@link #current}; false if no row can be found. A row with one unknown string matches no
   * key whatever its other longs are, so its further strings are not looked up.
   */
  private boolean normalize(
      Vector[] key, int @Nullable [] selection, int rowCount, boolean isAdding) {
    int[] rows = selection;
    int left = rowCount;
    int before = -1;
    for (int column = 0; column < columns; column++) {
      KeyNormalizer normalizer = normalizers[column];
      if (isAdding || !(key[column] instanceof BytesVector)) {
        current[column] = normalizer.normalize(key[column], selection, rowCount, isAdding);
        continue;
      }
      if (before >= 0 && rowCount > 0) {
        left = KeyNormalizer.selectKnown(current[before], rows, left, added);
        rows = added;
        if (left == 0) {
          return false;
        }
        normalizer.ensureRows(selection == null ? rowCount : selection[rowCount - 1] + 1);
      }
      current[column] = normalizer.normalize(key[column], rows, left, false);
      before = column;
    }
    return true;
  }

  private void setNullBits(Vector[] key, int @Nullable [] selection, int rowCount) {
    int extent = selection == null || rowCount == 0 ? rowCount : selection[rowCount - 1] + 1;
    int first = selection == null || rowCount == 0 ? 0 : selection[0];
    for (int bits = columns; bits < width; bits++) {
      if (current[bits].length < extent) {
        current[bits] =
            new long[extent <= SMALL_ROWS ? SMALL_ROWS : Math.max(extent, Batch.ROWS_MAX)];
      } else if (hasMetNulls) {
        Arrays.fill(current[bits], first, extent, 0);
      }
    }
    for (int column = 0; column < columns; column++) {
      long[] bitmap = key[column].nulls();
      if (bitmap != null) {
        hasMetNulls = true;
        NullKernels.mark(bitmap, first, extent, -1, 1L << column, current[nullBitsOf(column)]);
      }
    }
  }

  /** Which long of a key has a column's NULL bit. */
  private int nullBitsOf(int column) {
    return columns + column / Long.SIZE;
  }

  /** Hashes only the keys that the grid does not know; false when it cannot serve the rows. */
  private boolean assignByGrid(int @Nullable [] selection, int rowCount, int[] numbers) {
    rowsLookedUp += rowCount;
    if (columns == 0
        || rowCount <= SMALL_ROWS
        || rowsLookedUp < ROWS_A_KEY_FOR_GRID * ((long) count + Batch.ROWS_MAX)) {
      return false;
    }
    grid = grid == null ? new KeyGrid() : grid;
    if (!grid.find(current, selection, rowCount, numbers, count)) {
      return false;
    }
    int all = 0;
    for (int i = 0; i < rowCount; i++) {
      all |= numbers[i];
    }
    if (all >= 0) {
      return true;
    }
    if (missed.length < rowCount) {
      missed = new int[work.length];
      ofMissed = new int[work.length];
    }
    int missedCount = 0;
    for (int i = 0; i < rowCount; i++) {
      if (numbers[i] < 0) {
        missed[missedCount++] = selection == null ? i : selection[i];
      }
    }
    lookUpHashed(missed, missedCount, ofMissed, true);
    for (int i = 0, next = 0; next < missedCount; i++) {
      if (numbers[i] < 0) {
        numbers[i] = ofMissed[next++];
        grid.remember(i, numbers[i]);
      }
    }
    return true;
  }

  /**
   * Compares all rows with the keys that their hashes suggest by loops without branches, in which
   * the processor waits for many cache misses at once. Only rows that differ are probed one by one.
   */
  private void lookUpHashed(
      int @Nullable [] selection, int rowCount, int[] numbers, boolean isAdding) {
    // Zeros leave a hash of 0 as it is, so the NULL bits come first.
    int compared = hasMetNulls ? width : columns;
    Runs.fill(work, 0, rowCount, 0);
    for (int column = compared - 1; column >= 0; column--) {
      hash(current[column], selection, rowCount, work);
    }
    fold(work, rowCount, hashes);
    slots.guess(hashes, rowCount, numbers);
    Runs.fill(work, 0, rowCount, 0);
    for (int column = 0; column < compared; column++) {
      compare(column, selection, rowCount, numbers);
    }
    for (int i = 0; i < rowCount; i++) {
      if (numbers[i] < 0 ? isAdding : work[i] != 0) {
        numbers[i] = probe(selection == null ? i : selection[i], hashes[i], isAdding);
      }
    }
  }

  private void lookUpDense(
      int @Nullable [] selection, int rowCount, int[] numbers, boolean isAdding) {
    long[] values = current[0];
    long[] nulls = current[1];
    for (int i = 0; i < rowCount; i++) {
      int row = selection == null ? i : selection[i];
      int number = denseNumber(values[row], nulls[row]);
      numbers[i] =
          number < 0 && isAdding
              ? probe(row, fold(mix(mix(0, nulls[row]), values[row])), true)
              : number;
    }
  }

  private int denseNumber(long value, long nullBits) {
    if (nullBits != 0) {
      return denseNull;
    }
    long offset = value - denseBase;
    return (dense != null && offset >= 0 && offset < dense.length) ? dense[(int) offset] - 1 : -1;
  }

  private static void hash(long[] values, int @Nullable [] selection, int count, long[] hashes) {
    for (int i = 0; i < count; i++) {
      hashes[i] = mix(hashes[i], values[selection == null ? i : selection[i]]);
    }
  }

  private void compare(int column, int @Nullable [] selection, int rowCount, int[] numbers) {
    long[] values = current[column];
    for (int i = 0; i < rowCount; i++) {
      long known = rows[Math.max(0, numbers[i]) * width + column];
      work[i] |= known ^ values[selection == null ? i : selection[i]];
    }
  }

  /** Looks one row up. The keys that earlier rows have added may have changed the table's kind. */
  private int probe(int row, int hash, boolean isAdding) {
    int number = dense == null ? search(row, hash) : denseNumber(current[0][row], current[1][row]);
    if (number >= 0 || !isAdding) {
      return number;
    }
    append(row);
    if (dense == null && !slots.isCrowdedBy(count)) {
      slots.add(hash, count - 1);
    } else if (dense == null || !place(count - 1, dense)) {
      rebuild();
    }
    return count - 1;
  }

  private int search(int row, int hash) {
    for (int slot = slots.first(hash); ; slot = slots.next(hash, slot)) {
      int number = slots.number(slot);
      if (number == HashSlots.NONE || matches(number, row)) {
        return number;
      }
    }
  }

  private boolean matches(int number, int row) {
    int at = number * width;
    for (int column = 0; column < width; column++) {
      if (rows[at + column] != current[column][row]) {
        return false;
      }
    }
    return true;
  }

  /** Notes a key's number at its value; false when that lies outside. */
  private boolean place(int number, int[] byValue) {
    long offset = rows[number * width] - denseBase;
    if (rows[number * width + columns] != 0) {
      denseNull = number;
    } else if (offset >= 0 && offset < byValue.length) {
      byValue[(int) offset] = number + 1;
    } else {
      return false;
    }
    return true;
  }

  private void append(int row) {
    if ((count + 1) * width > rows.length) {
      int longer = rows.length * 2;
      rows = HeapGuard.allocate(8L * longer, () -> Arrays.copyOf(rows, longer));
    }
    int at = count * width;
    for (int column = 0; column < width; column++) {
      rows[at + column] = current[column][row];
    }
    added[count - firstAdded] = row;
    count++;
  }

  /** Makes room for more keys: by value if they lie close together, else in more slots. */
  private void rebuild() {
    dense = columns == 1 ? newDense() : null;
    slots = HashSlots.toGrow(dense == null ? count : 0);
    if (dense == null) {
      slots.addAll(count, this::hashOf);
    }
    for (int number = 0; dense != null && number < count; number++) {
      Invariant.check(place(number, dense), "the range holds all keys");
    }
  }

  private int hashOf(int number) {
    long hash = 0;
    for (int column = width - 1; column >= 0; column--) {
      hash = mix(hash, rows[number * width + column]);
    }
    return fold(hash);
  }

  /** Room for the range of the keys and some more on both sides; null when it is too wide. */
  private int @Nullable [] newDense() {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    for (int at = 0; at < count * width; at += width) {
      if (rows[at + 1] == 0) {
        min = Math.min(min, rows[at]);
        max = Math.max(max, rows[at]);
      }
    }
    long range = max - min;
    if (range < 0 || range > Math.min(DENSE_RANGE_MAX, (long) DENSE_SPREAD_MAX * count)) {
      return null;
    }
    denseBase = min - range / 8;
    int length = (int) (range + range * 5 / 8 + DENSE_ROOM_MIN);
    return HeapGuard.allocate(4L * length, () -> new int[length]);
  }

  private static long mix(long hash, long value) {
    long mixed = (hash ^ value) * 0x9E3779B97F4A7C15L;
    return mixed ^ (mixed >>> 32);
  }

  private static void fold(long[] hashes, int count, int[] target) {
    for (int i = 0; i < count; i++) {
      target[i] = fold(hashes[i]);
    }
  }

  private static int fold(long hash) {
    // Round numbers as doubles differ only in their highest bits.
    return (int) ((hash * 0x9E3779B97F4A7C15L) >>> 32);
  }

  /** Bytes of heap held, roughly. */
  public long retainedBytes() {
    long bytes =
        8L * rows.length
            + slots.retainedBytes()
            + (dense == null ? 0 : 4L * dense.length)
            + (grid == null ? 0 : grid.retainedBytes())
            + keys.retainedBytes();
    for (KeyNormalizer normalizer : normalizers) {
      bytes += normalizer.retainedBytes();
    }
    return bytes;
  }
}
