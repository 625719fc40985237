package org.orrery.sql.exec.rows;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;

/**
 * Numbers distinct keys from 0 in order of first sight: the hash table of grouping, DISTINCT, IN
 * and hash joins. NULL equals NULL here. Open addressing over fixed-width rows of longs (one per
 * key column, one of NULL bits), which {@link KeyNormalizer} makes. Keys of one column that lie
 * close together are not hashed, but index an array.
 */
public final class KeyTable {

  /** Columns of a key: NULLs are bits of a long. */
  public static final int COLUMNS_MAX = Long.SIZE;

  private static final int SMALL_ROWS = 16;
  private static final int SLOTS_MIN = 16;

  /** Tables with fewer slots keep most of them free, so that nearly all keys are in their first. */
  private static final int SPARSE_SLOTS_MAX = 1 << 14;

  /** Room for keys by value that even the first few get, so that the next ones fit too. */
  private static final int DENSE_ROOM_MIN = 32;

  /** Keys count as close together if their range is at most so many times their number. */
  private static final int DENSE_SPREAD_MAX = 16;

  private static final int DENSE_RANGE_MAX = 1 << 28;

  private final @Nullable List<Integer> deciding;
  private final int columns;
  private final int width;
  private final KeyNormalizer[] normalizers;
  private final RowStore keys;
  private final long[][] current;
  private long[] rows;
  private final KeyRuns runs = new KeyRuns();
  private int[] positions = new int[0];
  private int[] slots = new int[SLOTS_MIN];
  private int count;

  /**
   * The number, counted from 1, of each value from {@link #denseBase} on; null while keys are
   * hashed. Beside it, {@link #slots} has only the key NULL.
   */
  private int @Nullable [] dense;

  private long denseBase;

  /** For each row of a look-up its hash, later how it differs from the key in its first slot. */
  private long[] work = new long[0];

  /** Positions of the rows whose keys the current look-up has added, from {@link #firstAdded}. */
  private int[] added = new int[0];

  private int firstAdded;

  /** A table for keys of these types, at most {@link #COLUMNS_MAX}. */
  public KeyTable(List<SqlType> types) {
    this(types, null);
  }

  /**
   * A table for keys of which some columns determine the others, which are only kept.
   *
   * @param deciding the columns that are compared; null for all
   */
  public KeyTable(List<SqlType> types, @Nullable List<Integer> deciding) {
    if (types.size() > COLUMNS_MAX) {
      throw OrreryException.notSupported(
          "cannot hash rows of %d columns: the limit is %d", types.size(), COLUMNS_MAX);
    }
    this.deciding = deciding;
    this.columns = deciding == null ? types.size() : deciding.size();
    this.width = columns + 1;
    this.normalizers = new KeyNormalizer[columns];
    for (int i = 0; i < columns; i++) {
      normalizers[i] = new KeyNormalizer(types.get(deciding == null ? i : deciding.get(i)));
    }
    this.keys = new RowStore(types);
    this.current = new long[columns][];
    this.rows = new long[8 * width];
  }

  private KeyTable(KeyTable complete) {
    this.deciding = complete.deciding;
    this.dense = complete.dense;
    this.denseBase = complete.denseBase;
    this.columns = complete.columns;
    this.width = complete.width;
    this.normalizers =
        Arrays.stream(complete.normalizers).map(KeyNormalizer::new).toArray(KeyNormalizer[]::new);
    this.keys = complete.keys;
    this.current = new long[columns][];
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

  /** The keys, row {@code n} being key {@code n}. */
  public RowStore keys() {
    return keys;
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
    if (positions.length < count) {
      positions = new int[count <= SMALL_ROWS ? SMALL_ROWS : Batch.ROWS_MAX];
    }
    for (int run = 0; run < count; run++) {
      positions[run] = selection == null ? runStarts[run] : selection[runStarts[run]];
    }
    lookUp(key, positions, count, numbers, adds);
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
    boolean mayHaveNulls = false;
    for (int column = 0; column < columns; column++) {
      current[column] = normalizers[column].normalize(key[column], selection, rowCount, isAdding);
      mayHaveNulls |= key[column].mayHaveNulls();
    }
    if (work.length < rowCount) {
      work = new long[rowCount <= SMALL_ROWS ? SMALL_ROWS : Math.max(rowCount, Batch.ROWS_MAX)];
      added = new int[work.length];
    }
    int before = count;
    firstAdded = before;
    if (mayHaveNulls || rowCount <= SMALL_ROWS) {
      lookUpEach(key, selection, rowCount, numbers, isAdding);
    } else if (dense != null) {
      lookUpDense(selection, rowCount, numbers, isAdding);
    } else {
      lookUpTogether(selection, rowCount, numbers, isAdding);
    }
    if (count > before) {
      var newKeys = new Batch(whole, added[count - before - 1] + 1);
      newKeys.select(added, count - before);
      keys.append(newKeys);
    }
  }

  /**
   * Compares all rows with the keys in their first slots by loops without branches, in which the
   * processor waits for many cache misses at once. Only rows that differ are probed one by one.
   */
  private void lookUpTogether(
      int @Nullable [] selection, int rowCount, int[] numbers, boolean isAdding) {
    Arrays.fill(work, 0, rowCount, 0);
    for (long[] values : current) {
      hash(values, selection, rowCount, work);
    }
    int mask = slots.length - 1;
    for (int i = 0; i < rowCount; i++) {
      numbers[i] = slots[fold(work[i]) & mask] - 1;
    }
    for (int i = 0; i < rowCount; i++) {
      work[i] = (numbers[i] >> 31) | rows[Math.max(0, numbers[i]) * width + columns];
    }
    for (int column = 0; column < columns; column++) {
      compare(column, selection, rowCount, numbers);
    }
    for (int i = 0; i < rowCount; i++) {
      if (work[i] != 0 && (isAdding || numbers[i] >= 0)) {
        numbers[i] = probe(selection == null ? i : selection[i], 0, isAdding);
      }
    }
  }

  private void lookUpDense(
      int @Nullable [] selection, int rowCount, int[] numbers, boolean isAdding) {
    long[] values = current[0];
    for (int i = 0; i < rowCount; i++) {
      int row = selection == null ? i : selection[i];
      int number = denseNumber(values[row]);
      numbers[i] = (number < 0 && isAdding) ? probe(row, 0, true) : number;
    }
  }

  private int denseNumber(long value) {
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

  private void lookUpEach(
      Vector[] key, int @Nullable [] selection, int rowCount, int[] numbers, boolean isAdding) {
    if (dense != null) {
      Vector column = key[0];
      long[] values = current[0];
      for (int i = 0; i < rowCount; i++) {
        int row = selection == null ? i : selection[i];
        boolean isNull = column.isNull(row);
        int number = isNull ? -1 : denseNumber(values[row]);
        numbers[i] = number >= 0 ? number : probe(row, isNull ? 1 : 0, isAdding);
      }
      return;
    }
    for (int i = 0; i < rowCount; i++) {
      int row = selection == null ? i : selection[i];
      long nulls = 0;
      for (int column = 0; column < columns; column++) {
        if (key[column].isNull(row)) {
          nulls |= 1L << column;
        }
      }
      numbers[i] = probe(row, nulls, isAdding);
    }
  }

  private long value(int column, int row, long nulls) {
    return (nulls & (1L << column)) != 0 ? 0 : current[column][row];
  }

  private int probe(int row, long nulls, boolean isAdding) {
    if (dense != null && nulls == 0) {
      int number = denseNumber(current[0][row]);
      return (number < 0 && isAdding) ? addDense(row, dense) : number;
    }
    long hash = nulls;
    for (int column = 0; column < columns; column++) {
      hash = mix(hash, value(column, row, nulls));
    }
    int mask = slots.length - 1;
    int home = fold(hash) & mask;
    int slot = home;
    while (true) {
      int number = slots[slot] - 1;
      if (number < 0 && isAdding) {
        // Where time is part of the key the newest keys are asked for, so they take their first
        // slot.
        slots[slot] = slots[home];
        return add(row, nulls, home);
      } else if (number < 0) {
        return -1;
      }
      if (matches(number, row, nulls)) {
        return number;
      }
      slot = (slot + 1) & mask;
    }
  }

  private boolean matches(int number, int row, long nulls) {
    int at = number * width;
    if (rows[at + columns] != nulls) {
      return false;
    }
    for (int column = 0; column < columns; column++) {
      if (rows[at + column] != value(column, row, nulls)) {
        return false;
      }
    }
    return true;
  }

  private int addDense(int row, int[] numbers) {
    append(row, 0);
    long offset = current[0][row] - denseBase;
    if (offset >= 0 && offset < numbers.length) {
      numbers[(int) offset] = count;
    } else {
      rebuild();
    }
    return count - 1;
  }

  private int add(int row, long nulls, int slot) {
    append(row, nulls);
    slots[slot] = count;
    if (dense == null && isFull(slots.length)) {
      rebuild();
    }
    return count - 1;
  }

  private boolean isFull(int slotCount) {
    return (long) count * (slotCount < SPARSE_SLOTS_MAX ? 8 : 2) > slotCount;
  }

  private void append(int row, long nulls) {
    if ((count + 1) * width > rows.length) {
      int longer = rows.length * 2;
      rows = HeapGuard.allocate(8L * longer, () -> Arrays.copyOf(rows, longer));
    }
    int at = count * width;
    for (int column = 0; column < columns; column++) {
      rows[at + column] = value(column, row, nulls);
    }
    rows[at + columns] = nulls;
    added[count - firstAdded] = row;
    count++;
  }

  /** Makes room for more keys: by value if they lie close together, else in more slots. */
  private void rebuild() {
    dense = columns == 1 ? newDense() : null;
    int slotCount = SLOTS_MIN;
    while (dense == null && isFull(slotCount)) {
      slotCount *= slotCount < SPARSE_SLOTS_MAX ? 4 : 2;
    }
    slots = ints(slotCount);
    int mask = slots.length - 1;
    for (int number = 0; number < count; number++) {
      int at = number * width;
      long hash = rows[at + columns];
      if (dense != null && hash == 0) {
        dense[(int) (rows[at] - denseBase)] = number + 1;
        continue;
      }
      for (int column = 0; column < columns; column++) {
        hash = mix(hash, rows[at + column]);
      }
      int slot = fold(hash) & mask;
      while (slots[slot] != 0) {
        slot = (slot + 1) & mask;
      }
      slots[slot] = number + 1;
    }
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
    return ints((int) (range + range * 5 / 8 + DENSE_ROOM_MIN));
  }

  private static int[] ints(int length) {
    return HeapGuard.allocate(4L * length, () -> new int[length]);
  }

  private static long mix(long hash, long value) {
    long mixed = (hash ^ value) * 0x9E3779B97F4A7C15L;
    return mixed ^ (mixed >>> 32);
  }

  private static int fold(long hash) {
    // Round numbers as doubles differ only in their highest bits.
    return (int) ((hash * 0x9E3779B97F4A7C15L) >>> 32);
  }

  /** Bytes of heap held, roughly. */
  public long retainedBytes() {
    long bytes =
        8L * rows.length
            + 4L * (slots.length + (dense == null ? 0 : dense.length))
            + keys.retainedBytes();
    for (KeyNormalizer normalizer : normalizers) {
      bytes += normalizer.retainedBytes();
    }
    return bytes;
  }
}
