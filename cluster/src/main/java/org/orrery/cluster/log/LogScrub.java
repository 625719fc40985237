package org.orrery.cluster.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;

/**
 * Reads the durable records of a running log again, some in each call, from the disk where it can.
 * One thread at a time.
 */
final class LogScrub {

  /** Reads begin and end at multiples of this, so that they can pass the cache. */
  private static final int WINDOW_BYTES = 256 << 10;

  private final FileStore store;
  private final LogFilePool pool;
  private final LogRecord record = new LogRecord();

  /** Where the next call goes on. */
  private long lsn;

  LogScrub(FileStore store, LogFilePool pool) {
    this.store = store;
    this.pool = pool;
  }

  /** As {@link LocalLog#verify}. Stays at a damaged record. */
  void verify(long durableLsn, long bytes, BooleanSupplier isStopped) throws IOException {
    // Listed after the LSN was found out, so no record below it is in a later file.
    List<LogFile> files = pool.used();
    long firstLsn = files.getFirst().firstLsn();
    if (lsn < firstLsn || lsn >= durableLsn || bytes >= durableLsn - firstLsn) {
      lsn = firstLsn;
    }
    long stopLsn = lsn + Math.min(bytes, durableLsn - lsn);
    for (int i = 0; i < files.size() && lsn <= stopLsn && !isStopped.getAsBoolean(); i++) {
      boolean isLast = i == files.size() - 1;
      long endLsn = isLast ? durableLsn : files.get(i + 1).firstLsn();
      if (isLast || lsn < endLsn) {
        verifyUnlessPurged(files.get(i), stopLsn, endLsn);
      }
    }
  }

  private void verifyUnlessPurged(LogFile file, long stopLsn, long endLsn) throws IOException {
    try {
      verify(file, Math.min(stopLsn, endLsn));
    } catch (IOException | OrreryException e) {
      if (pool.used().contains(file)) {
        throw e;
      }
      // The file is gone, or has begun its next life.
      lsn = endLsn;
    }
  }

  private void verify(LogFile file, long stopLsn) throws IOException {
    try (StoredFile stored = store.open(file.name(), FileStore.Mode.READ)) {
      file.requireHeader(stored);
      stored.passCache();
      ByteBuffer window = ByteBuffer.allocate(0);
      int windowAt = 0;
      while (lsn < stopLsn) {
        int at = file.offsetOf(lsn);
        if (!record.decode(window, at - windowAt, lsn, file.epoch())) {
          windowAt = at & -WINDOW_BYTES;
          window = read(stored, windowAt, at + LogRecord.HEADER_BYTES);
          int length = window.getInt(at - windowAt);
          if (length > window.limit() - (at - windowAt) && length <= file.fileBytes() - at) {
            window = read(stored, windowAt, at + length);
          }
          if (!record.decode(window, at - windowAt, lsn, file.epoch())) {
            throw LogFile.corrupted(file.name(), at, "a record that was durable is damaged");
          }
        }
        lsn += record.bytes;
      }
    } catch (OrreryException e) {
      if (e.state() == SqlState.DATA_CORRUPTED) {
        file.markDamaged();
      }
      throw e;
    }
  }

  /** Whole windows from an offset to at least another; zeros behind the file's end. */
  private static ByteBuffer read(StoredFile stored, int from, int to) throws IOException {
    int bytes = Math.ceilDiv(to - from, WINDOW_BYTES) * WINDOW_BYTES;
    ByteBuffer window = HeapGuard.allocate(bytes, () -> ByteBuffer.allocate(bytes));
    int _ = stored.read(from, window);
    return window.clear().order(ByteOrder.LITTLE_ENDIAN);
  }
}
