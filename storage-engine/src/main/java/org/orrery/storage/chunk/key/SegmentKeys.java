package org.orrery.storage.chunk.key;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.chunk.container.KeyBits;
import org.orrery.storage.chunk.container.KeySieve;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentIndexes;
import org.orrery.storage.chunk.index.KeyRanges;
import org.orrery.storage.chunk.index.SegmentIndex;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.kernel.SortKernels;
import org.orrery.storage.segment.Expectation;
import org.orrery.storage.segment.SortedBlocks;

/**
 * Looks for keys in a segment, a whole batch at a time: blocks are passed over by the bounds of the
 * key's columns, by binary search where the segment is sorted by one, and each other block is
 * decoded once for all keys that it may hold, and searched in the same way. Appends in time order
 * meet no block at all. A key that many blocks may hold, as a second key of random values, is
 * looked up in the segment's index instead. A key that begins with a hypertable's time has no index
 * until searching blocks has cost as much as writing one. A {@link KeySieve} spares most searches
 * for random keys that the segment lacks. One thread.
 */
final class SegmentKeys implements AutoCloseable {

  /** Searching so many blocks costs about as much as asking an index. */
  private static final int VISITS_A_LOOKUP = 2;

  /** Testing the bounds of so many blocks costs about as much too. */
  private static final int BOUNDS_A_LOOKUP = 256;

  /** For so many keys a block's rows are hashed, unless they are sorted by the whole key. */
  private static final int VISITS_TO_HASH = 32;

  /** Writing an index costs about as much as searching each block so many times. */
  private static final int VISITS_TO_INDEX = 32;

  private final SealedRows rows;
  private final List<Integer> columnIds;
  private SealedRows.@Nullable Reader reader;
  private final ColumnSchema[] columns;

  /** The block that is searched: {@link #own} vectors, or vectors that all readers share. */
  private final Vector[] vectors;

  private final Vector[] own;
  private final @Nullable KeyBounds[] bounds;
  private final KeyEncoder stored;
  private final KeyEncoder wanted;
  private final int blockCount;

  /** The key column that the segment is sorted by first, -1 when there is none. */
  private final int sortedColumn;

  /** The key column to compare first in a block: the last (of many times) that is fast. */
  private final int leadColumn;

  /** The key columns that rows are sorted by, in this order and before any other column. */
  private final int[] sortPrefix;

  /** Null unless rows are sorted by several of the key's columns. */
  private final @Nullable SortedBlocks inOrder;

  /** These columns of the keys that are looked for. */
  private final Vector[] sortKey;

  private long[] visits = new long[16];
  private int visitCount;
  private int decoded = -1;

  /** Blocks that the present search has read, less the rows that it has found. */
  private int missCount;

  /** Searches of blocks that an index would have saved. */
  private long needlessVisits;

  /** Keys in {@code rows}, ready for use. */
  SegmentKeys(SealedRows rows, SealedRows.Reader reader, TableSchema schema, UniqueKey key) {
    this.rows = rows;
    this.columnIds = key.columnIds();
    this.reader = reader;
    stored = new KeyEncoder(schema, key);
    wanted = new KeyEncoder(schema, key);
    blockCount = (rows.rowCount() + Batch.ROWS_MAX - 1) / Batch.ROWS_MAX;
    columns = new ColumnSchema[key.columnIds().size()];
    vectors = new Vector[columns.length];
    own = new Vector[columns.length];
    bounds = new @Nullable KeyBounds[columns.length];
    int sorted = -1;
    int lead = -1;
    for (int i = 0; i < columns.length; i++) {
      columns[i] = schema.columns().get(schema.indexOf(key.columnIds().get(i)));
      boolean isMissing = !rows.hasColumn(columns[i].columnId());
      vectors[i] =
          isMissing
              ? Vector.repeated(columns[i].kind(), columns[i].missingValue(), Batch.ROWS_MAX)
              : Vector.allocate(columns[i].kind(), Batch.ROWS_MAX);
      own[i] = vectors[i];
      if (isMissing) {
        continue;
      }
      KeyBounds known = KeyBounds.of(rows, columns[i].columnId(), columns[i].kind(), blockCount);
      bounds[i] = known;
      lead = lead < 0 || isFast(columns[i].kind()) ? i : lead;
      sorted = sorted < 0 && known.isAscending() ? i : sorted;
    }
    sortedColumn = sorted;
    leadColumn = lead;
    sortPrefix = sortPrefix(rows, columns);
    inOrder = sortPrefix.length > 1 ? new SortedBlocks(rows, rows.meta().ascendingIds()) : null;
    sortKey = new Vector[sortPrefix.length];
  }

  private static int[] sortPrefix(SealedRows rows, ColumnSchema[] columns) {
    List<Integer> ids = Arrays.stream(columns).map(ColumnSchema::columnId).toList();
    int[] prefix =
        rows.meta().ascendingIds().stream().mapToInt(ids::indexOf).takeWhile(i -> i >= 0).toArray();
    // Equal values of other kinds, such as 0 and -0, may be sorted apart.
    long alike = Arrays.stream(prefix).takeWhile(i -> isFast(columns[i].kind())).count();
    return Arrays.copyOf(prefix, (int) Math.min(prefix.length, alike + 1));
  }

  private static boolean isFast(PhysicalKind kind) {
    return kind == PhysicalKind.LONG || kind == PhysicalKind.BYTES;
  }

  /** Gets ready for use after {@link #close}; false when the file was let go. */
  boolean reopen() {
    if (reader == null) {
      reader = rows.open();
    }
    return reader != null;
  }

  /** Takes rows with wanted keys. */
  interface Visitor {

    /** Whether a key is to be looked for at all, or any more. */
    boolean isWanted(int index);

    /** The {@code index}th key belongs to the row {@code ordinal}. */
    void visit(int index, int ordinal);
  }

  /**
   * Shows the rows with the wanted keys.
   *
   * @param keys the keys' columns
   * @param positions where the {@code i}th key is in them, for the first {@code count}
   */
  void find(Vector[] keys, int[] positions, int count, Visitor visitor) {
    int first = 0;
    while (first < count && !(visitor.isWanted(first) && mayHold(keys, positions[first]))) {
      first++;
    }
    if (first == count) {
      return;
    }
    KeySieve sieve = KeySieve.of(rows, columnIds, List.of(columns));
    KeyBits bits = sieve == null ? null : sieve.bits();
    missCount = 0;
    search(
        keys,
        positions,
        count,
        bits == null ? null : passing(bits, keys, positions, count),
        visitor);
    if (sieve != null) {
      sieve.missed(missCount, /* isUnique= */ true, Objects.requireNonNull(reader));
    }
  }

  /** Tests in a loop of its own, in which the misses of the cache overlap. */
  private static boolean[] passing(KeyBits bits, Vector[] keys, int[] positions, int count) {
    var hashes = new long[count];
    for (int i = 0; i < count; i++) {
      hashes[i] = KeyBits.hash(keys, positions[i]);
    }
    var passes = new boolean[count];
    for (int i = 0; i < count; i++) {
      passes[i] = bits.mayHave(hashes[i]);
    }
    return passes;
  }

  /** Looks for the keys that have passed the sieve; {@code passes} is null for all. */
  private void search(
      Vector[] keys, int[] positions, int count, boolean @Nullable [] passes, Visitor visitor) {
    visitCount = 0;
    Arrays.setAll(sortKey, i -> keys[sortPrefix[i]]);
    boolean isIndexQuicker =
        sortedColumn < 0 && blockCount > BOUNDS_A_LOOKUP && rows.indexes().by(columnIds) != null;
    for (int i = 0; i < count; i++) {
      int before = visitCount;
      if ((passes == null || passes[i])
          && visitor.isWanted(i)
          && mayHold(keys, positions[i])
          && (isIndexQuicker || !addVisits(keys, positions[i], i, VISITS_A_LOOKUP))) {
        visitCount = before;
        if (!lookUp(keys, positions[i], i, visitor)) {
          boolean _ = addVisits(keys, positions[i], i, blockCount);
          needlessVisits += visitCount - before;
        }
      }
    }
    SortKernels.sort(visits, visitCount);
    if (visitCount > 0 && reader != null && reader.isAway()) {
      IntStream blocks = IntStream.range(0, visitCount).map(this::blockOf).distinct();
      reader.expect(List.of(columns), blocks, Expectation.SURE);
    }
    BlockKeys hashed = null;
    for (int at = 0; at < visitCount; ) {
      int block = blockOf(at);
      int last = at + VISITS_TO_HASH - 1;
      if (sortPrefix.length < columns.length && last < visitCount && blockOf(last) == block) {
        hashed = hashed == null ? new BlockKeys(stored, wanted, keys, positions, count) : hashed;
        decode(block);
        // It serves many keys, whatever it has.
        missCount--;
        hashed.fill(vectors, rowsOf(block));
        for (; at < visitCount && blockOf(at) == block; at++) {
          hashed.find((int) visits[at], block * Batch.ROWS_MAX, visitor);
        }
      } else {
        int index = (int) visits[at++];
        if (visitor.isWanted(index)) {
          findIn(block, keys, positions[index], index, visitor);
        }
      }
    }
  }

  /** Whether an index would have paid by now; the count then begins again. */
  boolean takeWishForIndex() {
    if (needlessVisits < (long) VISITS_TO_INDEX * blockCount) {
      return false;
    }
    needlessVisits = 0;
    return SegmentIndexes.isScattered(rows, columnIds);
  }

  private int blockOf(int visit) {
    return (int) (visits[visit] >>> 32);
  }

  private int rowsOf(int block) {
    return Math.min(Batch.ROWS_MAX, rows.rowCount() - block * Batch.ROWS_MAX);
  }

  /** Shows the rows that the segment's index has for a key; false when it cannot be asked. */
  private boolean lookUp(Vector[] keys, int row, int index, Visitor visitor) {
    SegmentIndex byKey = rows.indexes().by(columnIds);
    if (byKey == null) {
      return false;
    }
    WantedRows found;
    try {
      found =
          byKey.find(
              KeyRanges.ofKey(columnIds, Arrays.asList(columns), keys, row),
              Integer.MAX_VALUE,
              /* among= */ null);
    } catch (OrreryException e) {
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      rows.indexes().damaged(columnIds, byKey, e);
      return false;
    }
    if (found == null) {
      return false;
    }
    missCount += found.count() == 0 ? 1 : 0;
    for (int ordinal : found.toArray()) {
      if (visitor.isWanted(index)) {
        visitor.visit(index, ordinal);
      }
    }
    return true;
  }

  /** Notes the blocks that may hold a key; false when they are more than {@code most}. */
  private boolean addVisits(Vector[] keys, int row, int index, int most) {
    int end = visitCount + most;
    boolean isSorted = sortedColumn >= 0 && !keys[sortedColumn].isNull(row);
    KeyBounds sorted = isSorted ? bounds[sortedColumn] : null;
    int first = sorted == null ? 0 : sorted.firstBlock(keys[sortedColumn], row);
    if (inOrder != null) {
      first = inOrder.first(first, blockCount, sortKey, row);
    }
    for (int block = first; block < blockCount; block++) {
      if ((sorted != null && sorted.isAbove(block, keys[sortedColumn], row))
          || (inOrder != null && inOrder.isBehind(block, sortKey, row))) {
        return true;
      }
      if (mayHold(block, keys, row)) {
        if (visitCount == end) {
          return false;
        }
        if (visitCount == visits.length) {
          visits = Arrays.copyOf(visits, visitCount * 2);
        }
        visits[visitCount++] = (long) block << 32 | index;
      }
    }
    return true;
  }

  private boolean mayHold(Vector[] keys, int row) {
    for (int i = 0; i < columns.length; i++) {
      KeyBounds known = bounds[i];
      if (known != null && !keys[i].isNull(row) && !known.mayHold(keys[i], row)) {
        return false;
      }
    }
    return true;
  }

  private boolean mayHold(int block, Vector[] keys, int row) {
    for (int i = 0; i < columns.length; i++) {
      KeyBounds known = bounds[i];
      if (known != null
          && i != sortedColumn
          && !keys[i].isNull(row)
          && !known.mayHold(block, keys[i], row)) {
        return false;
      }
    }
    return true;
  }

  private void findIn(int block, Vector[] keys, int row, int index, Visitor visitor) {
    decode(block);
    int first = block * Batch.ROWS_MAX;
    int count = rowsOf(block);
    boolean isEncoded = false;
    for (int at = next(0, count, keys, row); at < count; at = next(at + 1, count, keys, row)) {
      if (!isEncoded) {
        boolean _ = wanted.encode(keys, row);
        isEncoded = true;
      }
      if (stored.encode(vectors, at) && stored.isSame(wanted)) {
        missCount--;
        visitor.visit(index, first + at);
        if (!visitor.isWanted(index)) {
          return;
        }
      }
    }
  }

  /** The next row of the decoded block that may have the key; {@code count} when there is none. */
  private int next(int from, int count, Vector[] keys, int row) {
    if (sortPrefix.length == 0) {
      return nextLead(from, count, keys, row);
    }
    int at = from == 0 ? firstNotLess(count, keys, row) : from;
    if (at == count || compare(at, keys, row) != 0) {
      return count;
    }
    // Many rows may be equal in what they are sorted by, as those of all devices at one time.
    int found = nextLead(at, count, keys, row);
    return found == at || (found < count && compare(found, keys, row) == 0) ? found : count;
  }

  private int firstNotLess(int count, Vector[] keys, int row) {
    int low = 0;
    int high = count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compare(middle, keys, row) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Compares a row of the decoded block with a key by what rows are sorted by; NULL is last. */
  private int compare(int at, Vector[] keys, int row) {
    for (int i : sortPrefix) {
      if (vectors[i].isNull(at) || keys[i].isNull(row)) {
        int nullsLast = Boolean.compare(vectors[i].isNull(at), keys[i].isNull(row));
        if (nullsLast != 0) {
          return nullsLast;
        }
        continue;
      }
      int order =
          vectors[i] instanceof LongVector longs
              ? Long.compare(longs.values()[at], ((LongVector) keys[i]).values()[row])
              : PlainOrder.compare(vectors[i], at, keys[i], row);
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  /** The next row of the decoded block whose lead column has the key's value. */
  private int nextLead(int from, int count, Vector[] keys, int row) {
    if (leadColumn < 0 || keys[leadColumn].isNull(row)) {
      return from;
    }
    return switch (vectors[leadColumn]) {
      case LongVector stored ->
          next(stored.values(), from, count, ((LongVector) keys[leadColumn]).values()[row]);
      case BytesVector stored -> next(stored, from, count, (BytesVector) keys[leadColumn], row);
      case DoubleVector _, NumericVector _, IntervalVector _ ->
          next(vectors[leadColumn], from, count, keys[leadColumn], row);
    };
  }

  private static int next(Vector values, int from, int count, Vector keys, int row) {
    int at = from;
    while (at < count && (values.isNull(at) || PlainOrder.compare(values, at, keys, row) != 0)) {
      at++;
    }
    return at;
  }

  private static int next(long[] values, int from, int count, long value) {
    int at = from;
    while (at < count && values[at] != value) {
      at++;
    }
    return at;
  }

  private static int next(BytesVector values, int from, int count, BytesVector keys, int row) {
    int length = keys.lengths()[row];
    int key = keys.offsets()[row];
    int[] lengths = values.lengths();
    int at = from;
    while (at < count
        && (lengths[at] != length
            || values.isNull(at)
            || !Arrays.equals(
                values.data(),
                values.offsets()[at],
                values.offsets()[at] + length,
                keys.data(),
                key,
                key + length))) {
      at++;
    }
    return at;
  }

  private void decode(int block) {
    if (decoded == block) {
      return;
    }
    decoded = -1;
    SealedRows.Reader open = reader;
    if (open == null) {
      throw Invariant.broken("a segment is searched that is not open");
    }
    for (int i = 0; i < columns.length; i++) {
      int columnId = columns[i].columnId();
      if (rows.hasColumn(columnId) && visitCount <= WantedRows.FEW) {
        vectors[i] = open.lookUp(columnId, block);
      } else if (rows.hasColumn(columnId)) {
        vectors[i] = own[i];
        open.read(columnId, block, vectors[i]);
      }
    }
    decoded = block;
    missCount++;
  }

  /** Lets the file go; what was read of it stays. */
  @Override
  public void close() {
    if (reader != null) {
      reader.close();
      reader = null;
    }
  }
}
