package org.orrery.sql.statistics;

import java.util.concurrent.atomic.AtomicLong;

/** What a running COPY has moved. The session's thread counts, any thread reads. */
public final class CopyCounts {

  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong rows = new AtomicLong();
  private final AtomicLong excludedRows = new AtomicLong();
  private volatile boolean isOfFile;
  private volatile long fileBytes;

  /** The data are those of a file of the server, whose size is 0 if it is written. */
  public void useFile(long size) {
    fileBytes = size;
    isOfFile = true;
  }

  public void addBytes(long count) {
    bytes.addAndGet(count);
  }

  /** Counts rows that were written, and rows that WHERE has left out. */
  public void addRows(long count, long excludedCount) {
    rows.addAndGet(count);
    excludedRows.addAndGet(excludedCount);
  }

  public boolean isOfFile() {
    return isOfFile;
  }

  public long fileBytes() {
    return fileBytes;
  }

  public long bytes() {
    return bytes.get();
  }

  public long rows() {
    return rows.get();
  }

  public long excludedRows() {
    return excludedRows.get();
  }
}
