package org.orrery.storage.chunk.scan;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.PlainOrder;
import org.orrery.data.term.TermKind;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.container.TimeIndex;
import org.orrery.storage.mvcc.StagedRows;
import org.orrery.storage.segment.SortColumn;

/**
 * Finds values of a column that cut a scan into portions of like size. It samples the statistics of
 * the segments that are sorted by the column, and decodes no block. One use, one thread.
 */
public final class KeyCuts {
  private static final int SAMPLES_A_PORTION = 16;

  /** Each portion opens all segments and shares a block of each, so beyond these portions grow. */
  private static final int SEGMENTS_A_PORTION = 16;

  /** Each portion searches all rows in another order; together at most so many times the table. */
  private static final int SEARCHES_MAX = 4;

  private final ScanRequest request;
  private final ScanRequest ofKeys;
  private final int columnId;
  private final long portionRows;
  private final List<Sample> samples = new ArrayList<>();
  private int segmentCount;
  private double sortedRows;
  private long indexedRows;
  private long searchedRows;
  private long blockCount;

  private record Sample(Object key, double rows) {}

  /** See {@link org.orrery.storage.api.TableAccess#cuts}. */
  public KeyCuts(ScanRequest request, int column, long portionRows) {
    this.request = request;
    this.ofKeys =
        new ScanRequest(
            request.schema(),
            request.columns(),
            request.snapshot(),
            Each.kept(request.ranges(), range -> range.column() == column),
            null);
    this.columnId = request.schema().columns().get(column).columnId();
    this.portionRows = portionRows;
  }

  /** Adds a chunk that the scan reads. */
  public void add(ChunkVersion version) {
    for (SegmentView segment : version.segments()) {
      try (SealedRows.Reader reader = segment.rows().open()) {
        if (reader != null) {
          add(segment, reader);
        }
      }
    }
    for (HotView table : version.hot()) {
      if (Each.any(
          request.schema().indexes(),
          index -> TermKind.of(index) == null && index.getFirst() == columnId)) {
        indexedRows += table.rowCount();
      } else {
        searchedRows += table.rowCount();
      }
    }
    StagedRows own = version.stagedOf(request.snapshot());
    searchedRows += own == null ? 0 : own.rowCount();
  }

  private double shareOfTime(SealedRows.Reader reader) {
    ScanRequest.ColumnRange range = request.timeRange();
    TimeIndex times = range == null ? null : reader.times();
    return range == null || times == null ? 1 : times.span().shareWithin(range);
  }

  private void add(SegmentView segment, SealedRows.Reader reader) {
    SealedRows rows = segment.rows();
    double share = shareOfTime(reader);
    List<SortColumn> order = rows.meta().sortColumns();
    if (order.isEmpty() || order.getFirst().columnId() != columnId || !rows.hasColumn(columnId)) {
      searchedRows += share > 0 ? rows.rowCount() : 0;
    } else if (share > 0) {
      segmentCount++;
      // The source shares the reader, so it is not closed.
      sample(new SegmentSource(segment, reader, Long.MAX_VALUE, ofKeys, null, null), share);
    }
  }

  private void sample(SegmentSource blocks, double share) {
    // An odd stride seldom meets the same places in segments of one size.
    long stride = (rowsOfPortion() / Batch.ROWS_MAX / SAMPLES_A_PORTION) | 1;
    for (int block = blocks.nextUnpruned(0);
        block < blocks.blockCount();
        block = blocks.nextUnpruned(block + 1)) {
      sortedRows += share * blocks.rows(block);
      ScanCursor.BlockStatistics known =
          blockCount++ % stride == 0 ? blocks.statistics(columnId, block) : null;
      if (known != null && known.min() != null) {
        samples.add(new Sample(known.min(), share * stride * blocks.rows(block)));
      }
    }
  }

  private long rowsOfPortion() {
    return Math.max(portionRows, portionRows * segmentCount / SEGMENTS_A_PORTION);
  }

  /** The first value of each portion but the first, ascending; none unless most rows are sorted. */
  public List<Object> cuts() {
    var cuts = new ArrayList<Object>();
    if (sortedRows < indexedRows + searchedRows) {
      return cuts;
    }
    samples.sort((a, b) -> PlainOrder.compare(a.key, b.key));
    long wanted = Math.max(rowsOfPortion(), searchedRows / SEARCHES_MAX);
    double rows = 0;
    for (int i = 1; i < samples.size(); i++) {
      rows += samples.get(i - 1).rows;
      if (rows >= wanted && PlainOrder.compare(samples.get(i - 1).key, samples.get(i).key) < 0) {
        cuts.add(samples.get(i).key);
        rows = 0;
      }
    }
    return cuts;
  }
}
