package org.orrery.storage.chunk.container;

import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.FirstOf.End;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.mvcc.StagedDeletes;
import org.orrery.storage.segment.BlockPruner;

/**
 * The first rows of each key in a segment, such as the newest of each device, with the values that
 * scans have asked for. Made when it is first asked for, kept with the open file, and used as long
 * as none of the rows is deleted. Any thread.
 */
public final class FirstRows {

  /** Stands for a segment with too many keys. */
  public static final FirstRows NONE = new FirstRows(Long.MIN_VALUE, new int[0]);

  /** Scans of different ranges meet different segments before this one. */
  private static final int RESTS_MAX = 6;

  private final long readTimestamp;
  private final int[] rows;
  private final Map<Integer, Vector> columns = new ConcurrentHashMap<>();

  /** The latest first. When two threads add one at once, one addition may be lost. */
  private volatile List<BetterRows.Rest> rests = List.of();

  /** The least and the greatest time of the rows, once a scan has asked. */
  private volatile @Nullable LongSummaryStatistics span;

  /**
   * Some rows.
   *
   * @param rows ascending
   */
  FirstRows(long readTimestamp, int[] rows) {
    this.readTimestamp = readTimestamp;
    this.rows = rows;
  }

  /** Whether a snapshot may see rows that were deleted when these rows were chosen. */
  public boolean isNewerThan(long timestamp) {
    return readTimestamp > timestamp;
  }

  /** Whether these are the first of what a snapshot sees: rows that are gone are none of them. */
  public boolean isFor(SegmentView segment, long timestamp, StagedDeletes ownDeletes) {
    if (isNewerThan(timestamp)) {
      return false;
    }
    if (segment.deletes().isEmpty() && ownDeletes.isEmpty()) {
      return true;
    }
    SeenRows seen = SeenRows.of(segment, timestamp, ownDeletes);
    for (int row : rows) {
      if (!seen.sees(row)) {
        return false;
      }
    }
    return true;
  }

  /** Whether one of the rows is better than any that is wanted. */
  public boolean hasRowBeyond(
      ScanRequest request, ScanRequest.FirstOf wanted, SealedRows.Reader reader) {
    return isBeyond(
        request, wanted, () -> span(request.schema().columns().get(wanted.column()), reader));
  }

  private LongSummaryStatistics span(ColumnSchema order, SealedRows.Reader reader) {
    LongSummaryStatistics known = span;
    if (known == null) {
      var times = (LongVector) column(order, reader);
      known = new LongSummaryStatistics();
      for (int row = 0; row < rows.length; row++) {
        if (!times.isNull(row)) {
          known.accept(times.getLong(row));
        }
      }
      span = known;
    }
    return known;
  }

  /** Whether some times reach beyond a request's range at an end that is wanted. */
  static boolean isBeyond(
      ScanRequest request, ScanRequest.FirstOf wanted, Supplier<LongSummaryStatistics> times) {
    Long low = wanted.end().has(End.LEAST) ? edge(request, wanted.column(), false) : null;
    Long high = wanted.end().has(End.GREATEST) ? edge(request, wanted.column(), true) : null;
    return (low != null && times.get().getMin() < low)
        || (high != null && times.get().getMax() > high);
  }

  static boolean isBeyond(long time, long edge, ScanRequest.FirstOf wanted) {
    return wanted.isDescending() ? time > edge : time < edge;
  }

  /** Some of the rows, by their ascending indexes. */
  FirstRows only(int[] indexes) {
    return new FirstRows(readTimestamp, Arrays.stream(indexes).map(this::row).toArray());
  }

  /** A request's ranges of the keys that are told apart by value. */
  public static List<ScanRequest.ColumnRange> keyRanges(
      ScanRequest request, ScanRequest.FirstOf wanted) {
    List<Integer> keys = wanted.keys().subList(0, wanted.valueCount());
    return Each.kept(request.ranges(), each -> keys.contains(each.column()));
  }

  /** The rows whose keys are in a request's ranges. Values that were read stay. */
  public FirstRows ofKeys(
      ScanRequest request, ScanRequest.FirstOf wanted, FirstRowsWithin.Blocks blocks) {
    FirstRows left = this;
    for (ScanRequest.ColumnRange range : keyRanges(request, wanted)) {
      ColumnSchema column = request.schema().columns().get(range.column());
      left = left.where(blocks.values(left, column), BlockPruner.of(range, column.kind()));
    }
    return left;
  }

  private FirstRows where(Vector values, BlockPruner wanted) {
    int[] indexes = IntStream.range(0, rows.length).filter(i -> wanted.wants(values, i)).toArray();
    if (indexes.length == rows.length) {
      return this;
    }
    FirstRows some = only(indexes);
    columns.forEach((id, all) -> some.columns.put(id, picked(all, indexes)));
    return some;
  }

  static Vector picked(Vector all, int[] indexes) {
    Vector values = Vector.allocate(all.kind(), indexes.length);
    for (int i = 0; i < indexes.length; i++) {
      values.copyFrom(all, indexes[i], i);
    }
    return values;
  }

  /** The rows' places in the segment, which compare by their content. */
  IntBuffer ordinals() {
    return IntBuffer.wrap(rows);
  }

  /** What {@link BetterRows} has left of the rows behind some segments; null when not known. */
  BetterRows.@Nullable Rest rest(@Nullable Object before) {
    for (BetterRows.Rest rest : rests) {
      if (Objects.equals(rest.before(), before)) {
        return rest;
      }
    }
    return null;
  }

  void keep(BetterRows.Rest rest) {
    rests = Stream.concat(Stream.of(rest), rests.stream()).limit(RESTS_MAX).toList();
  }

  /** Bytes of heap held, roughly. */
  long retainedBytes() {
    long bytes = (long) Integer.BYTES * rows.length;
    for (Vector values : columns.values()) {
      bytes += values.retainedBytes();
    }
    for (BetterRows.Rest rest : rests) {
      bytes += rest.rows().count() == count() ? 0 : rest.retainedBytes();
    }
    return bytes;
  }

  public int count() {
    return rows.length;
  }

  public int row(int index) {
    return rows[index];
  }

  /** The rows' values of a column that the segment has. Not to be changed. */
  public Vector column(ColumnSchema column, SealedRows.Reader reader) {
    return columns.computeIfAbsent(column.columnId(), _ -> read(column, reader));
  }

  private Vector read(ColumnSchema column, SealedRows.Reader reader) {
    Vector values = Vector.allocate(column.kind(), rows.length);
    Vector block = Vector.allocate(column.kind(), Batch.ROWS_MAX);
    for (int from = 0; from < rows.length; ) {
      int number = rows[from] / Batch.ROWS_MAX;
      int to = from;
      while (to < rows.length && rows[to] / Batch.ROWS_MAX == number) {
        to++;
      }
      int[] positions = Arrays.stream(rows, from, to).map(row -> row % Batch.ROWS_MAX).toArray();
      reader.read(column.columnId(), number, new RowSelection(positions, positions.length), block);
      for (int i = 0; i < positions.length; i++) {
        values.copyFrom(block, positions[i], from + i);
      }
      from = to;
    }
    return values;
  }

  /** Where the rows begin that are too good to be wanted; null when none are. */
  public static @Nullable Long edge(ScanRequest request, int column, boolean isDescending) {
    for (ScanRequest.ColumnRange range : request.ranges()) {
      if (range.column() == column) {
        return (Long) (isDescending ? range.high() : range.low());
      }
    }
    return null;
  }

  /** The request by column ids, which stay when other columns are dropped. */
  public static ScanRequest.FirstOf byId(TableSchema schema, ScanRequest.FirstOf wanted) {
    var keys = new Integer[wanted.keys().size()];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = schema.columns().get(wanted.keys().get(i)).columnId();
    }
    int column = schema.columns().get(wanted.column()).columnId();
    return new ScanRequest.FirstOf(List.of(keys), wanted.valueCount(), column, wanted.end());
  }
}
