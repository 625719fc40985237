package org.orrery.sql.exec.eval;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Results of a correlated subquery by the values it captured, so that rows with the same values
 * share one run. They count as the query's memory. When they are many, or the query runs short of
 * memory, they are dropped and collected anew.
 */
public final class SubqueryResults {

  private static final int RESULTS_MAX = 4_096;

  private static final int ROWS_MAX = 65_536;

  /** Heap of a result's objects, apart from its key's strings and its vectors. */
  private static final int RESULT_BYTES = 256;

  /** The hash table of a shorter result is made anew for each use. */
  private static final int TABLE_ROWS_MIN = 64;

  /** What a hash table needs to look a batch up. */
  private static final int LOOKUP_BYTES = 32 * Batch.ROWS_MAX;

  private final QueryMemory.Share memory;
  private final Map<List<Object>, RowStore> results = new HashMap<>();

  /** The long ones among the results, with their hash tables once IN has asked for these. */
  private final IdentityHashMap<RowStore, Optional<MemberRows>> tables = new IdentityHashMap<>(0);

  private int rowCount;
  private long bytes;

  /** No results yet; the caller closes the share. */
  public SubqueryResults(QueryMemory.Share memory) {
    this.memory = memory;
  }

  /** Distinguishes all values that a query could tell apart, even values that are equal in SQL. */
  public static List<Object> key(Batch captured, int row) {
    var key = new ArrayList<Object>(captured.columns().length);
    for (Vector column : captured.columns()) {
      key.add(identity(column.get(row)));
    }
    return key;
  }

  /** The key of a result that a run has not read to its end. */
  static List<Object> ofFirstRows(List<Object> key) {
    var longer = new ArrayList<>(key);
    longer.add(Void.class);
    return longer;
  }

  private static Object identity(@Nullable Object value) {
    return switch (value) {
      case null -> Void.class;
      case byte[] bytes -> new Bytes(bytes);
      case Numeric numeric -> numeric.toString();
      default -> value;
    };
  }

  /** A string in a key. A {@code ByteBuffer} would be hashed byte by byte, for each look-up. */
  private static final class Bytes {
    private final byte[] bytes;
    private final int hash;

    Bytes(byte[] bytes) {
      this.bytes = bytes;
      this.hash = Arrays.hashCode(bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Bytes string && Arrays.equals(bytes, string.bytes);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  public @Nullable RowStore get(List<Object> key) {
    return results.get(key);
  }

  public void put(List<Object> key, RowStore rows) {
    long more = RESULT_BYTES + rows.retainedBytes();
    for (Object value : key) {
      more += value instanceof Bytes string ? string.bytes.length : 0;
    }
    if (results.size() >= RESULTS_MAX
        || rowCount + rows.rowCount() > ROWS_MAX
        || memory.isLarge(bytes + more)
        || memory.isTight()) {
      results.clear();
      tables.clear();
      rowCount = 0;
      bytes = 0;
    }
    if (rows.rowCount() <= ROWS_MAX && !memory.isLarge(more)) {
      RowStore former = results.put(key, rows);
      tables.remove(former);
      if (rows.rowCount() >= TABLE_ROWS_MIN) {
        tables.put(rows, Optional.empty());
      }
      rowCount += rows.rowCount();
      bytes += more;
    }
    memory.set(bytes);
  }

  /** The hash table of a run's rows, which stays with them if they are kept. */
  MemberRows members(RowStore rows) {
    Optional<MemberRows> kept = tables.get(rows);
    if (kept != null && kept.isPresent()) {
      return kept.get();
    }
    MemberRows table = MemberRows.of(rows);
    long more = table.retainedBytes() + LOOKUP_BYTES;
    if (kept != null && !memory.isLarge(bytes + more)) {
      tables.put(rows, Optional.of(table));
      bytes += more;
      memory.set(bytes);
    }
    return table;
  }
}
