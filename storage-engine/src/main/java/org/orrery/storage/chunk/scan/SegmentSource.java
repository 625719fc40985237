package org.orrery.storage.chunk.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.DerivedValues;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.UnreadValues;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.RowVersions;
import org.orrery.storage.hot.VersionRuns;
import org.orrery.storage.mvcc.DeletedRows;
import org.orrery.storage.segment.Expectation;

/** Rows of a segment; skips blocks by their statistics. */
class SegmentSource extends BlockSource {

  private final SealedRows rows;
  private final @Nullable RowVersions versions;
  private final long firstRowId;
  private final long readTimestamp;
  private final ScanRequest request;
  private final UnprunedBlocks unpruned;
  private final SealedRows.Reader reader;

  /** Rows of {@code segment}; closes {@code reader}. */
  SegmentSource(
      SegmentView segment,
      SealedRows.Reader reader,
      long readTimestamp,
      ScanRequest request,
      @Nullable DeletedRows hidden,
      @Nullable WantedRows found) {
    this(
        segment.rows(),
        segment.versions(),
        RowIds.sealed(segment.file().container(), 0),
        reader,
        readTimestamp,
        request,
        hidden,
        found);
  }

  /** Rows of a file, the first of them named {@code firstRowId}; closes {@code reader}. */
  SegmentSource(
      SealedRows rows,
      @Nullable RowVersions versions,
      long firstRowId,
      SealedRows.Reader reader,
      long readTimestamp,
      ScanRequest request,
      @Nullable DeletedRows hidden,
      @Nullable WantedRows found) {
    super(rows.rowCount(), hidden, found);
    this.rows = rows;
    this.versions = versions;
    this.firstRowId = firstRowId;
    this.readTimestamp = readTimestamp;
    this.request = request;
    this.reader = reader;
    List<ScanRequest.Branch> branches = found == null ? request.lookups().oneOf() : List.of();
    this.unpruned = new UnprunedBlocks(rows, request.schema(), request.ranges(), branches);
  }

  @Override
  final @Nullable BlockSource again() {
    SealedRows.Reader own = rows.open();
    return own == null ? null : with(own, request);
  }

  /** The same rows; closes {@code own}. */
  SegmentSource with(SealedRows.Reader own, ScanRequest same) {
    return new SegmentSource(
        rows, versions, firstRowId, own, readTimestamp, same, deleted(), wantedAgain());
  }

  @Override
  boolean allCommitted(int from, int to) {
    return versions == null || versions.newest()[from / Batch.ROWS_MAX] <= readTimestamp;
  }

  @Override
  void markCommitted(int from, int to, long[] mask) {
    if (versions == null) {
      VersionRuns.setRange(mask, 0, to - from);
    } else {
      versions.mark(readTimestamp, from, to, mask);
    }
  }

  @Override
  int nextUnpruned(int block) {
    return unpruned.next(block);
  }

  UnprunedBlocks unpruned() {
    return unpruned;
  }

  SealedRows.Reader reader() {
    return reader;
  }

  @Override
  boolean hasColumn(int columnId) {
    return rows.hasColumn(columnId);
  }

  @Override
  void read(int columnId, int block, @Nullable RowSelection wanted, Vector target) {
    reader.read(columnId, block, wanted, target);
  }

  @Override
  void expect(ColumnSchema[] columns, int block) {
    if (reader.isAway()) {
      reader.expect(List.of(columns), candidates(block), Expectation.LIKELY);
    }
  }

  @Override
  DoubleVector.@Nullable Late late(int columnId) {
    return reader.late(columnId);
  }

  @Override
  @Nullable BlockStatistics statistics(int columnId, int block) {
    return rows.statistics(columnId, block);
  }

  @Override
  DerivedValues derived(int columnId, int block) {
    return reader.derived(columnId, block);
  }

  @Override
  void leaveUnread(UnreadValues values) {
    reader.leaveUnread(values);
  }

  @Override
  void rowIds(int block, long[] target) {
    rowIds(firstRowId, block, target);
  }

  @Override
  public void close() {
    reader.close();
  }
}
