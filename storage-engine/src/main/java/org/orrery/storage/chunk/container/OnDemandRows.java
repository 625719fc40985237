package org.orrery.storage.chunk.container;

import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.SealedPiece;
import org.orrery.storage.chunk.row.RowVersions;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.segment.ColumnStatistics;
import org.orrery.storage.segment.SegmentHandle;
import org.orrery.storage.segment.SegmentMeta;

/**
 * Rows of a file that is opened on demand, and closed when {@link OpenSegments} has too many. So
 * unread files cost no time at a start, no heap and no file handles.
 */
public final class OnDemandRows implements SealedRows {

  private final SegmentFiles files;
  private final long chunkId;
  private final SegmentFile file;

  /** Held while the file is opened, closed or let go. */
  private final ReentrantLock lock = new ReentrantLock();

  private volatile @Nullable SealedRows opened;

  /** What the file says of itself; stays when it is closed. */
  private volatile @Nullable SegmentMeta meta;

  private volatile boolean isReleased;

  /** Scans that may still want the rows without having opened them. Under the lock. */
  private int holds;

  /** What lets the rows go once nobody holds them. Under the lock. */
  private @Nullable Runnable deferred;

  /** Whether a reader wanted the rows since {@link #tryClose} last looked. */
  private volatile boolean isUsed;

  /**
   * A file that nobody has opened yet.
   *
   * @param meta what it says of itself, if that is known
   */
  public OnDemandRows(
      SegmentFiles files, long chunkId, SegmentFile file, @Nullable SegmentMeta meta) {
    this.meta = meta;
    this.files = files;
    this.chunkId = chunkId;
    this.file = file;
  }

  /**
   * Opens the file now.
   *
   * @throws org.orrery.base.error.OrreryException {@code XX001} when it is missing or damaged
   */
  OnDemandRows opened() {
    opened = files.openFile(chunkId, file);
    files.openSegments().opened(this);
    return this;
  }

  /** The file's rows; null when it was let go unopened. */
  private @Nullable SealedRows tryRows() {
    if (!isUsed) {
      isUsed = true;
    }
    SealedRows known = opened;
    if (known != null) {
      return known;
    }
    lock.lock();
    try {
      if (opened != null || isReleased) {
        return opened;
      }
      known = files.openOrDamaged(chunkId, file);
      opened = known;
    } finally {
      lock.unlock();
    }
    files.openSegments().opened(this);
    return known;
  }

  private SealedRows rows() {
    SealedRows rows = tryRows();
    if (rows == null) {
      throw Invariant.broken("a segment is used that was let go");
    }
    return rows;
  }

  /** Closes the file unless it is read or was used lately; true when it is closed. */
  boolean tryClose() {
    if (isUsed) {
      isUsed = false;
      return false;
    }
    if (!lock.tryLock()) {
      return false;
    }
    try {
      if (isReleased || !(opened instanceof SegmentRows rows)) {
        return isReleased || opened == null;
      }
      if (!rows.tryClose()) {
        return false;
      }
      opened = null;
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Bytes of heap held while the file is open, roughly, without the statistics of its blocks. */
  public long retainedBytes() {
    return opened instanceof SegmentRows rows ? rows.retainedBytes() : 0;
  }

  /** The file and its indexes, as far as they are open. */
  Stream<SegmentHandle> handles() {
    return opened instanceof SegmentRows rows ? rows.handles() : Stream.empty();
  }

  /** Lets go of what was kept of the open file to read it faster. */
  void forget() {
    if (opened instanceof SegmentRows rows) {
      rows.forget();
    }
  }

  /** Has all blocks read from the file again when they are next wanted. */
  void distrust() {
    if (opened instanceof SegmentRows rows) {
      rows.distrust();
    }
  }

  /** The segment from one stripe on. */
  public SealedPiece piece(byte[] hidden, int firstStripe) {
    return new SealedPiece(
        chunkId,
        files.path(file.fileName()).toString(),
        file.container(),
        rowCount(),
        file.bytes(),
        file.crc(),
        hidden,
        firstStripe,
        SealedPiece.stripesOf(rowCount()));
  }

  @Override
  public int rowCount() {
    return file.rowCount();
  }

  @Override
  public boolean hasColumn(int columnId) {
    return rows().hasColumn(columnId);
  }

  @Override
  public @Nullable BlockStatistics statistics(int columnId, int block) {
    return rows().statistics(columnId, block);
  }

  @Override
  public ColumnStatistics pageOf(int columnId, int block) {
    return rows().pageOf(columnId, block);
  }

  @Override
  public @Nullable RowVersions storedVersions() {
    return rows().storedVersions();
  }

  @Override
  public boolean isDamaged() {
    return files.quarantine().of(file.fileName()) != null;
  }

  @Override
  public boolean isAway() {
    return files.isAway(file.fileName());
  }

  @Override
  public SegmentIndexes indexes() {
    return rows().indexes();
  }

  @Override
  public long indexBytes(List<Integer> columnIds) {
    return SegmentIndexes.bytes(files, file, columnIds);
  }

  @Override
  public SegmentMeta meta() {
    SegmentMeta known = meta;
    if (known == null) {
      known = rows().meta();
      meta = known;
    }
    return known;
  }

  @Override
  public @Nullable SegmentMeta knownMeta() {
    return opened instanceof SegmentRows ? meta() : meta;
  }

  @Override
  public @Nullable Reader open() {
    SealedRows rows = tryRows();
    Reader reader = rows == null ? null : rows.open();
    return reader != null || isReleased ? reader : reopen();
  }

  /**
   * As {@link #open} if the file is open anyway, and else null.
   *
   * @param whileClosed run in that case, unless the file was let go; nobody opens it meanwhile
   */
  @Nullable Reader openOrElse(BiConsumer<SegmentFiles, SegmentFile> whileClosed) {
    lock.lock();
    try {
      SealedRows rows = opened;
      if (rows == null && !isReleased) {
        whileClosed.accept(files, file);
      }
      return rows == null ? null : rows.open();
    } finally {
      lock.unlock();
    }
  }

  /** Opens a file that was closed just now: with a reader at once, so that it stays open. */
  private @Nullable Reader reopen() {
    lock.lock();
    try {
      if (opened == null && !isReleased) {
        opened = files.openOrDamaged(chunkId, file);
      }
      SealedRows rows = opened;
      return rows == null ? null : rows.open();
    } finally {
      lock.unlock();
      files.openSegments().opened(this);
    }
  }

  @Override
  public void release() {
    letGo(false);
  }

  @Override
  public void discard() {
    letGo(true);
  }

  /** Keeps the file until {@link #endHold}, and does not open it; false when it was let go. */
  public boolean hold() {
    lock.lock();
    try {
      if (isReleased || deferred != null) {
        return false;
      }
      holds++;
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Ends one {@link #hold}. */
  public void endHold() {
    Runnable due;
    lock.lock();
    try {
      due = --holds == 0 ? deferred : null;
    } finally {
      lock.unlock();
    }
    if (due != null) {
      due.run();
    }
  }

  private void letGo(boolean isRemoved) {
    lock.lock();
    try {
      if (holds > 0) {
        if (deferred == null || isRemoved) {
          deferred = () -> letGo(isRemoved);
        }
        return;
      }
      SealedRows known = opened;
      if (known == null) {
        if (isRemoved && !isReleased) {
          files.remove(file);
        }
      } else if (isRemoved) {
        known.discard();
      } else {
        known.release();
      }
      isReleased = true;
    } finally {
      lock.unlock();
    }
    files.openSegments().letGo(this);
  }
}
