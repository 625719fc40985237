package org.orrery.storage.hot;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.TimeSpan;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Rows in arrival order as column slabs. One thread appends; readers get a row count through
 * something volatile and read the rows below it. Rows never move or change.
 */
public final class HotRows {

  /** A column's own objects. In small chunks of a wide table they are most of the heap. */
  private static final long COLUMN_BYTES = 160;

  /** What rows to come have. */
  private TableSchema schema;

  /** The schema's columns in its order, published whole; null before anybody needs them. */
  private volatile HotColumn @Nullable [] columns;

  private int rowCount;

  /** What readers have made of the rows so far. */
  private volatile @Nullable Object companion;

  /** The indexes of unique keys, by the key's OID; null while there is none. */
  private @Nullable Map<Integer, Object> keyIndexes;

  /** Ascending by row; most tables have none. */
  private List<Body> bodies = List.of();

  private long bodyBytes;

  /**
   * Some of the rows as the log had them. Another node gets them without a second encoding.
   *
   * @param bytes a whole array, or memory outside the heap
   */
  public record Body(int firstRow, int rowCount, MemorySegment bytes) {
    /** The bytes in the heap; not to be changed. */
    public byte[] array() {
      return (byte[]) bytes.heapBase().orElseGet(() -> bytes.toArray(ValueLayout.JAVA_BYTE));
    }
  }

  public HotRows(TableSchema schema) {
    this.schema = schema;
  }

  /** Takes batches of another schema from now on; rows so far get new columns' missing values. */
  public synchronized void setSchema(TableSchema newSchema) {
    schema = newSchema;
    bodies = List.of();
    bodyBytes = 0;
    if (columns != null) {
      columns = columnsOf(newSchema, null);
    }
  }

  private HotColumn[] columnsOf(TableSchema wanted, @Nullable BitSet lacking) {
    var next = new HotColumn[wanted.columns().size()];
    for (int i = 0; i < next.length; i++) {
      ColumnSchema column = wanted.columns().get(i);
      boolean isLacking = lacking != null && lacking.get(i);
      next[i] = isLacking ? new AddedColumn(column, 0) : knownOrMissing(column);
    }
    return next;
  }

  private HotColumn knownOrMissing(ColumnSchema column) {
    HotColumn known = known(column.columnId());
    if (known != null && known.kind() == column.kind()) {
      return known;
    }
    return rowCount > 0
        ? new AddedColumn(column, rowCount)
        : HotColumn.create(column.columnId(), column.kind());
  }

  /**
   * The columns of a schema in which the rows before {@code end} have no values of their own, as
   * {@link Batch#lacking} has them.
   */
  public @Nullable BitSet lacking(TableSchema wanted, int end) {
    var lacking = new BitSet();
    for (int i = 0; i < wanted.columns().size(); i++) {
      HotColumn own = column(wanted.columns().get(i).columnId());
      if (own == null || (own instanceof AddedColumn added && added.olderRows() >= end)) {
        lacking.set(i);
      }
    }
    return lacking.isEmpty() ? null : lacking;
  }

  /** A column; rows that were frozen before it was added have its missing value. Any thread. */
  public HotColumn columnOrMissing(ColumnSchema column) {
    HotColumn[] _ = columns();
    return knownOrMissing(column);
  }

  private @Nullable HotColumn known(int columnId) {
    HotColumn[] all = columns;
    if (all != null) {
      for (int attempt = 0; attempt < all.length; attempt++) {
        HotColumn column = all[ColumnSchema.likelyPlace(columnId, all.length, attempt)];
        if (column.columnId() == columnId) {
          return column;
        }
      }
    }
    return null;
  }

  /** The columns: most chunks of a node never get hot rows again, and do without. */
  private HotColumn[] columns() {
    return columns(null);
  }

  private HotColumn[] columns(@Nullable BitSet lacking) {
    HotColumn[] known = columns;
    return known != null ? known : makeColumns(lacking);
  }

  private synchronized HotColumn[] makeColumns(@Nullable BitSet lacking) {
    HotColumn[] known = columns;
    if (known == null) {
      known = columnsOf(schema, lacking);
      columns = known;
    }
    return known;
  }

  /** The column with this number; null when it is not in the current schema. Any thread. */
  public @Nullable HotColumn column(int columnId) {
    HotColumn[] _ = columns();
    return known(columnId);
  }

  /**
   * What readers make of the rows and keep with them: the same object for all, made when it is
   * first asked for. Any thread.
   */
  public <T> T companion(Class<T> type, Function<HotRows, T> maker) {
    Object known = companion;
    return known != null ? type.cast(known) : makeCompanion(type, maker);
  }

  private synchronized <T> T makeCompanion(Class<T> type, Function<HotRows, T> maker) {
    Object known = companion;
    if (known == null) {
      known = maker.apply(this);
      companion = known;
    }
    return type.cast(known);
  }

  /** What {@link #keepKeyIndex} was last given for a key. Thread: the chunk's owner. */
  public @Nullable Object keyIndex(int indexOid) {
    return keyIndexes == null ? null : keyIndexes.get(indexOid);
  }

  /** Keeps the index of a unique key for as long as the rows live. Thread: the chunk's owner. */
  public void keepKeyIndex(int indexOid, Object index) {
    keyIndexes = keyIndexes == null ? new HashMap<>(2) : keyIndexes;
    keyIndexes.put(indexOid, index);
  }

  /** Appends the selected rows of a batch of the current schema. */
  public void append(Batch batch) {
    append(batch, 0, batch.size());
  }

  /**
   * Appends selected rows {@code [from, from + count)} of a batch of the current schema. Columns
   * that the first batches {@link Batch#lacking lack} take no memory, if nobody has looked at the
   * table before.
   */
  public void append(Batch batch, int from, int count) {
    BitSet lacking = batch.lacking();
    HotColumn[] targets = columns(lacking);
    for (int i = 0; i < targets.length; i++) {
      boolean isDone =
          lacking != null
              && lacking.get(i)
              && targets[i] instanceof AddedColumn added
              && added.appendOlder(rowCount, count);
      if (!isDone) {
        targets[i].append(rowCount, batch.column(i), batch.selection(), from, count);
      }
    }
    rowCount += count;
  }

  /** Appends the first rows of a table that has the same schema. */
  public void append(HotRows source, int count) {
    HotColumn[] sources = source.columns();
    HotColumn[] targets = columns();
    for (int i = 0; i < targets.length; i++) {
      Invariant.check(sources[i].columnId() == targets[i].columnId(), "columns of staged rows");
      for (int row = 0; row < count; row++) {
        if (sources[i] instanceof AddedColumn) {
          targets[i].copyByVector(sources[i], row, rowCount + row);
        } else {
          targets[i].copy(sources[i], row, rowCount + row);
        }
      }
    }
    rowCount += count;
  }

  /** Keeps the body of rows that were appended after the rows of all earlier bodies. */
  public synchronized void keep(Body body) {
    if (bodies.isEmpty()) {
      bodies = new ArrayList<>();
    }
    bodies.add(body);
    bodyBytes += body.bytes().byteSize();
  }

  /** The bodies that were kept. Any thread. */
  public synchronized List<Body> bodies() {
    return List.copyOf(bodies);
  }

  /** Rows appended; only the writer may ask. */
  public int rowCount() {
    return rowCount;
  }

  /** Heap taken. */
  public long bytes() {
    long total = bodyBytes;
    HotColumn[] all = columns;
    if (all == null) {
      return 0;
    }
    for (HotColumn column : all) {
      total += column.bytes();
    }
    return total + (rowCount == 0 ? 0 : COLUMN_BYTES * all.length);
  }

  /** The times of so many published rows of a hypertable; null for no rows, or an endless span. */
  public @Nullable TimeSpan timeSpan(int publishedRows) {
    TableSchema.Partitioning partitioning = partitioning();
    HotColumn times =
        partitioning == null || publishedRows == 0 ? null : column(partitioning.timeColumnId());
    long first = Long.MAX_VALUE;
    long last = Long.MIN_VALUE;
    for (int block = 0; times != null && block * Batch.ROWS_MAX < publishedRows; block++) {
      if (times.statistics(block, publishedRows)
          instanceof BlockStatistics(var _, Long min, Long max)) {
        first = Math.min(first, min);
        last = Math.max(last, max);
      }
    }
    return first <= last && last - first >= 0 ? new TimeSpan(first, last, publishedRows) : null;
  }

  private synchronized TableSchema.@Nullable Partitioning partitioning() {
    return schema.partitioning();
  }
}
