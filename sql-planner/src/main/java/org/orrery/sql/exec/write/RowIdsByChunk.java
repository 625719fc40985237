package org.orrery.sql.exec.write;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.RowWait;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.schema.TableSchema;

/** Names of rows that a statement deletes, by chunk. One thread. */
final class RowIdsByChunk {

  /** More are deleted in parts, so that neither they nor their locks take much memory. */
  static final int MANY = 65_536;

  /** A growing list of row ids. */
  private static final class RowIds {
    private long[] ids = new long[2];
    private int count;

    void add(long id) {
      if (count == ids.length) {
        ids = Arrays.copyOf(ids, count * 2);
      }
      ids[count++] = id;
    }
  }

  private final Map<Long, RowIds> byChunk = new LinkedHashMap<>();
  private int count;

  /** Adds the rows whose chunks and names stand in two columns of a batch. */
  void add(Batch rows, int rowIdColumn) {
    long[] chunks = ((LongVector) rows.column(rowIdColumn)).values();
    long[] ids = ((LongVector) rows.column(rowIdColumn + 1)).values();
    RowIds ofChunk = null;
    for (int i = 0; i < rows.size(); i++) {
      long chunk = chunks[rows.position(i)];
      if (ofChunk == null || chunk != chunks[rows.position(i - 1)]) {
        ofChunk = byChunk.computeIfAbsent(chunk, _ -> new RowIds());
      }
      ofChunk.add(ids[rows.position(i)]);
    }
    count += rows.size();
  }

  int count() {
    return count;
  }

  /** Says for each of some rows of a chunk whether it stays. */
  interface Test {
    boolean[] of(long chunkId, long[] rowIds);
  }

  /** Locks the rows that a batch names; returns the rows that the transaction has not deleted. */
  static Batch lock(
      ExecutionContext context, TableSchema schema, Batch rows, int rowIdColumn, RowLock lock) {
    return where(rows, rowIdColumn, locking(context, schema, lock));
  }

  private static Test locking(ExecutionContext context, TableSchema schema, RowLock lock) {
    return (chunk, ids) ->
        context
            .transaction()
            .lock(schema, context.snapshot(), chunk, ids, ids.length, lock, RowWait.BLOCK);
  }

  /** The rows of a batch that pass a test of the stored rows which they name. */
  static Batch where(Batch rows, int rowIdColumn, Test test) {
    var names = new RowIdsByChunk();
    names.add(rows, rowIdColumn);
    Map<Long, boolean[]> passed = names.test(test);
    Map<Long, Integer> seen = new HashMap<>();
    var chunks = (LongVector) rows.column(rowIdColumn);
    return BatchViews.where(
        rows,
        position -> {
          long chunk = chunks.getLong(position);
          return Objects.requireNonNull(passed.get(chunk))[seen.merge(chunk, 1, Integer::sum) - 1];
        });
  }

  private Map<Long, boolean[]> test(Test test) {
    Map<Long, boolean[]> passed = new HashMap<>();
    byChunk.forEach(
        (chunk, rows) -> passed.put(chunk, test.of(chunk, Arrays.copyOf(rows.ids, rows.count))));
    return passed;
  }

  /**
   * Deletes the rows and forgets them.
   *
   * @param isReplaced whether others with their keys take their places
   * @param areLocked whether the transaction has locked them for it
   * @return false when the transaction had deleted one of them before, or one is named twice
   */
  boolean delete(
      ExecutionContext context, TableSchema schema, boolean isReplaced, boolean areLocked) {
    if (count == 0) {
      return true;
    }
    if (schema.partitioning() != null) {
      byChunk.keySet().forEach(new FrozenChunks(context, schema)::requireThawed);
    }
    if (!areLocked && byChunk.size() > 1 && count <= MANY) {
      // Nothing may be written before it is known that all of it can be.
      var _ = test(locking(context, schema, isReplaced ? RowLock.NO_KEY_UPDATE : RowLock.UPDATE));
    }
    Transaction transaction = context.transaction();
    int missing = count;
    for (Map.Entry<Long, RowIds> each : byChunk.entrySet()) {
      RowIds rows = each.getValue();
      missing -=
          isReplaced
              ? transaction.replace(schema, context.snapshot(), each.getKey(), rows.ids, rows.count)
              : transaction.delete(schema, context.snapshot(), each.getKey(), rows.ids, rows.count);
    }
    byChunk.clear();
    count = 0;
    return missing == 0;
  }
}
