package org.orrery.storage.chunk.scan;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.UnreadValues;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.PendingSegment;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.RowVersions;
import org.orrery.storage.hot.HotColumn;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.kernel.RadixSort;
import org.orrery.storage.kernel.SortKernels;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.mvcc.StagedRows;
import org.orrery.storage.segment.CopiedRows;
import org.orrery.storage.segment.Expectation;

/**
 * Reads rows of one {@link ChunkVersion} by their ids, whatever a snapshot sees. It decodes each
 * block of sealed rows once, so rows that lie together cost little. One use, one thread.
 */
public final class RowFetch implements AutoCloseable {

  private final ChunkVersion version;
  private final List<ColumnSchema> columns;
  private final @Nullable UnreadValues unread;
  private final Vector[] target;
  private final @Nullable Vector[] block;

  /** The container number of the open segment. */
  private int container;

  private SealedRows.@Nullable Reader reader;

  /** The block of it that is decoded whole; -1 for none. */
  private int decoded = -1;

  private RowFetch(
      ChunkVersion version, List<ColumnSchema> columns, int count, @Nullable UnreadValues unread) {
    this.unread = unread;
    this.version = version;
    this.columns = columns;
    this.target = new Vector[columns.size()];
    this.block = new @Nullable Vector[columns.size()];
    for (int i = 0; i < target.length; i++) {
      target[i] = Vector.allocate(columns.get(i).kind(), count);
    }
  }

  /**
   * Rows in the order of their ids, all of which exist; null when a segment was let go.
   *
   * @param transactionId whose staged rows may be among them
   * @param unread null if no long string may stay unread
   */
  public static @Nullable Batch read(
      ChunkVersion version,
      List<ColumnSchema> columns,
      long transactionId,
      long[] rowIds,
      int count,
      @Nullable UnreadValues unread) {
    long[] ids = presentIds(version, rowIds, count);
    StagedRows own = version.stagedOf(transactionId);
    int[] order = order(ids);
    try (var fetch = new RowFetch(version, columns, count, unread)) {
      for (int at = 0; at < count; ) {
        int end = endOfSegment(ids, order, at);
        if (!fetch.copy(ids, order, at, end, own)) {
          return null;
        }
        at = end;
      }
      return new Batch(fetch.target, count);
    }
  }

  private static long[] presentIds(ChunkVersion version, long[] rowIds, int count) {
    long[] ids = new long[count];
    for (int i = 0; i < count; i++) {
      ids[i] = version.translate(rowIds[i]);
      Invariant.check(ids[i] != RowIds.NONE, "a row that is read by name is gone");
    }
    return ids;
  }

  /** Indexes of the names, ascending by name. */
  private static int[] order(long[] ids) {
    var order = new int[ids.length];
    Arrays.setAll(order, i -> i);
    if (!SortKernels.isAscending(ids, ids.length)) {
      new RadixSort(order, ids.clone()).sort(0, ids.length);
    }
    return order;
  }

  /** Where the sealed rows end that lie in the segment of the first; one row of any other kind. */
  private static int endOfSegment(long[] ids, int[] order, int from) {
    long first = ids[order[from]];
    if (RowIds.isHot(first) || RowIds.isStaged(first)) {
      return from + 1;
    }
    long behind = RowIds.sealed(RowIds.container(first) + 1, 0);
    int end = from + 1;
    while (end < order.length && ids[order[end]] >= first && ids[order[end]] < behind) {
      end++;
    }
    return end;
  }

  /** Whether a snapshot sees the commit of a row that exists; one's own staged rows count. */
  public static boolean isVisible(ChunkVersion version, long rowId, Snapshot snapshot) {
    long id = version.translate(rowId);
    if (RowIds.isStaged(id)) {
      StagedRows own = snapshot.isKept() ? version.stagedOf(snapshot.transactionId()) : null;
      return own == null || !own.isLate(RowIds.number(id));
    }
    if (RowIds.isHot(id)) {
      HotView table = hot(version, RowIds.arrival(id));
      int row = (int) (RowIds.arrival(id) - table.firstArrival());
      return table.runs().allVisible(snapshot.readTimestamp(), row, row + 1);
    }
    RowVersions versions = segment(version, RowIds.container(id)).versions();
    return versions == null || versions.csnOf(RowIds.ordinal(id)) <= snapshot.readTimestamp();
  }

  private static HotView hot(ChunkVersion version, long arrival) {
    for (HotView table : version.hot()) {
      if (table.contains(arrival)) {
        return table;
      }
    }
    throw Invariant.broken("a hot row that is read by name is gone");
  }

  private static SegmentView segment(ChunkVersion version, int container) {
    for (SegmentView segment : version.segments()) {
      if (segment.file().container() == container) {
        return segment;
      }
    }
    throw Invariant.broken("a segment whose row is read by name is gone");
  }

  /** Copies the rows of {@link #endOfSegment}; false when their segment was let go. */
  private boolean copy(long[] ids, int[] order, int from, int end, @Nullable StagedRows own) {
    long id = ids[order[from]];
    if (RowIds.isStaged(id)) {
      return copyStaged(RowIds.number(id), own, order[from]);
    } else if (RowIds.isHot(id)) {
      HotView table = hot(version, RowIds.arrival(id));
      copyHot(table.rows(), (int) (RowIds.arrival(id) - table.firstArrival()), order[from]);
      return true;
    }
    SegmentView view = segment(version, RowIds.container(id));
    if (!open(view.file(), view.rows())) {
      return false;
    }
    copySealed(view.rows(), Objects.requireNonNull(reader), ids, order, from, end);
    return true;
  }

  /** Decodes the blocks that have many of the rows, and copies the other rows one by one. */
  private void copySealed(
      SealedRows rows, SealedRows.Reader open, long[] ids, int[] order, int from, int end) {
    if (open.isAway()) {
      IntStream blocks =
          Arrays.stream(order, from, end).map(each -> RowIds.ordinal(ids[each]) / Batch.ROWS_MAX);
      open.expect(columns, blocks.distinct(), Expectation.SURE);
    }
    var ordinals = new int[end - from];
    var places = new int[end - from];
    int count = 0;
    for (int at = from, next = from; at < end; at = next) {
      while (next < end && ids[order[next]] / Batch.ROWS_MAX == ids[order[at]] / Batch.ROWS_MAX) {
        ordinals[count] = RowIds.ordinal(ids[order[next]]);
        places[count++] = order[next++];
      }
      if (next - at > WantedRows.FEW) {
        count -= next - at;
        copyDecoded(rows, ids, order, at, next);
      }
    }
    var scattered = new CopiedRows(ordinals, places, count);
    for (int i = 0; i < target.length && count > 0; i++) {
      int columnId = columns.get(i).columnId();
      if (rows.hasColumn(columnId)) {
        open.copy(columnId, scattered, target[i]);
      } else {
        for (int row = 0; row < count; row++) {
          copy(null, 0, i, places[row]);
        }
      }
    }
  }

  private void copyDecoded(SealedRows rows, long[] ids, int[] order, int from, int end) {
    int[] positions = new int[end - from];
    Arrays.setAll(positions, i -> RowIds.ordinal(ids[order[from + i]]) % Batch.ROWS_MAX);
    var wanted = new RowSelection(positions, positions.length);
    int number = RowIds.ordinal(ids[order[from]]) / Batch.ROWS_MAX;
    for (int i = 0; i < target.length; i++) {
      copyBlock(positions, order, from, column(i, rows, number, wanted), i);
    }
  }

  /** Copies rows of a block to the places that are listed from {@code from} on. */
  private void copyBlock(
      int[] positions, int[] places, int from, @Nullable Vector values, int index) {
    if (values instanceof BytesVector strings && !strings.hasPacked()) {
      long bytes = 0;
      for (int row : positions) {
        bytes += strings.isNull(row) ? 0 : strings.lengths()[row];
      }
      ((BytesVector) target[index]).expect(bytes);
    }
    for (int i = 0; i < positions.length; i++) {
      copy(values, positions[i], index, places[from + i]);
    }
  }

  private boolean copyStaged(long row, @Nullable StagedRows own, int to) {
    if (own == null) {
      throw Invariant.broken("a staged row of nobody");
    }
    StagedRows.Part part = own.partOf(row);
    if (part != null) {
      copyHot(part.rows(), (int) (row - part.first()), to);
      return true;
    }
    PendingSegment pending = version.pendingOf(own.transactionId(), row);
    if (!open(pending.file(), pending.rows())) {
      return false;
    }
    int ordinal = (int) (row - pending.first());
    for (int i = 0; i < target.length; i++) {
      Vector values = column(i, pending.rows(), ordinal / Batch.ROWS_MAX, null);
      copy(values, ordinal % Batch.ROWS_MAX, i, to);
    }
    decoded = ordinal / Batch.ROWS_MAX;
    return true;
  }

  private void copyHot(HotRows rows, int row, int to) {
    for (int i = 0; i < target.length; i++) {
      HotColumn column = rows.column(columns.get(i).columnId());
      if (column == null) {
        target[i].set(to, columns.get(i).missingValue());
      } else {
        column.readRow(row, target[i], to);
      }
    }
  }

  /** Goes on in a segment; false when it was let go. */
  private boolean open(SegmentFile file, SealedRows rows) {
    if (reader == null || container != file.container()) {
      close();
      reader = rows.open();
      if (reader != null && unread != null) {
        reader.leaveUnread(unread);
      }
      container = file.container();
      decoded = -1;
    }
    return reader != null;
  }

  /** A column of a block of the open segment; null when the segment has not the column. */
  private @Nullable Vector column(
      int index, SealedRows rows, int number, @Nullable RowSelection wanted) {
    ColumnSchema column = columns.get(index);
    SealedRows.Reader open = reader;
    if (open == null || !rows.hasColumn(column.columnId())) {
      return null;
    }
    Vector values = block[index];
    if (values == null) {
      values = Vector.allocate(column.kind(), Batch.ROWS_MAX);
      block[index] = values;
    }
    if (number != decoded) {
      open.read(column.columnId(), number, wanted, values);
    }
    return values;
  }

  private void copy(@Nullable Vector values, int row, int index, int to) {
    if (values == null) {
      target[index].set(to, columns.get(index).missingValue());
    } else {
      target[index].copyFrom(values, row, to);
    }
  }

  @Override
  public void close() {
    SealedRows.Reader open = reader;
    if (open != null) {
      open.close();
      reader = null;
    }
  }
}
