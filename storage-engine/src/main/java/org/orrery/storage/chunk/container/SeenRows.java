package org.orrery.storage.chunk.container;

import org.jspecify.annotations.Nullable;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.RowVersions;
import org.orrery.storage.hot.VersionRuns;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.DeletedRows;
import org.orrery.storage.mvcc.StagedDeletes;
import org.orrery.storage.mvcc.StagedRows;
import org.roaringbitmap.RoaringBitmap;

/** Which rows of a container a snapshot sees, asked one by one. One use, one thread. */
public abstract class SeenRows {

  /** Questions after which the deletes are merged. */
  private static final int FEW = 64;

  private final DeleteSet deletes;
  private final StagedDeletes ownDeletes;
  private final long readTimestamp;
  private final long firstRowId;
  private final int rowCount;
  private int asked;

  /** The rows {@code [ownFrom, ownEnd)} are among {@link #ownDeletes}. */
  private int ownFrom;

  private int ownEnd;
  private @Nullable DeletedRows deleted;

  private SeenRows(
      DeleteSet deletes,
      StagedDeletes ownDeletes,
      long readTimestamp,
      long firstRowId,
      int rowCount) {
    this.deletes = deletes;
    this.ownDeletes = ownDeletes;
    this.readTimestamp = readTimestamp;
    this.firstRowId = firstRowId;
    this.rowCount = rowCount;
  }

  /** Committed rows of a hot table. */
  public static SeenRows of(HotView table, long readTimestamp, StagedDeletes ownDeletes) {
    VersionRuns runs = table.runs();
    long first = RowIds.hot(table.firstArrival());
    return new SeenRows(table.deletes(), ownDeletes, readTimestamp, first, table.rowCount()) {
      @Override
      boolean isCommitted(int row) {
        return runs.allVisible(readTimestamp, row, row + 1);
      }
    };
  }

  /** Rows of a segment. */
  public static SeenRows of(SegmentView segment, long readTimestamp, StagedDeletes ownDeletes) {
    RowVersions versions = segment.versions();
    long first = RowIds.sealed(segment.file().container(), 0);
    int rows = segment.rows().rowCount();
    return new SeenRows(segment.deletes(), ownDeletes, readTimestamp, first, rows) {
      @Override
      boolean isCommitted(int row) {
        return versions == null || versions.csnOf(row) <= readTimestamp;
      }
    };
  }

  /** A part of the reader's own rows. */
  public static SeenRows of(StagedRows own, StagedRows.Part part) {
    return of(own, part.first(), part.count());
  }

  /** The reader's own rows in a pending segment. */
  public static SeenRows of(StagedRows own, PendingSegment pending) {
    return of(own, pending.first(), pending.rows().rowCount());
  }

  private static SeenRows of(StagedRows own, long first, int count) {
    long firstId = RowIds.staged(first);
    return new SeenRows(DeleteSet.EMPTY, own.deletes(), Long.MIN_VALUE, firstId, count) {
      @Override
      boolean isCommitted(int row) {
        return !own.isHidden(first + row);
      }
    };
  }

  public int rowCount() {
    return rowCount;
  }

  /** Whether the snapshot sees a row, which may be newer than the container's version. */
  public final boolean sees(int row) {
    return row < rowCount
        && (row < ownFrom || row >= ownEnd)
        && isCommitted(row)
        && !isDeleted(row)
        && !isOwnDelete(row);
  }

  /** Names the rows that the reader's transaction has deleted. */
  public final StagedDeletes.Mark ownMark() {
    return ownDeletes.mark();
  }

  /** Whether the reader's transaction has deleted a row. */
  public final boolean isOwnDelete(int row) {
    if (ownDeletes.isEmpty() || row >= rowCount) {
      return false;
    }
    // The jobs that a transaction has taken from a queue mostly lie one behind the other.
    if (row >= ownFrom && row < ownEnd) {
      return true;
    }
    int count = ownDeletes.stretchFrom(name(row), rowCount - row);
    if (count > 0) {
      ownFrom = row;
      ownEnd = row + count;
    }
    return count > 0;
  }

  /** Whether the snapshot sees the commit of a row. */
  abstract boolean isCommitted(int row);

  /** The snapshot's timestamp. */
  public final long readTimestamp() {
    return readTimestamp;
  }

  /** Whether the snapshot sees a commit that has deleted a row. */
  public final boolean isDeleted(int row) {
    if (deletes.isEmpty()) {
      return false;
    }
    if (asked < FEW) {
      asked++;
      return deletes.isDeleted(row, readTimestamp);
    }
    DeletedRows known = deleted;
    if (known == null) {
      known = deletes.visible(readTimestamp);
      known = known == null ? new DeletedRows(new RoaringBitmap()) : known;
      deleted = known;
    }
    return known.rows().contains(row);
  }

  /** The id of a row. */
  public final long name(int row) {
    return firstRowId + row;
  }
}
