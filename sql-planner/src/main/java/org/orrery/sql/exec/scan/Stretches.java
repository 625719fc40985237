package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.scan.ScanSplits.Opener;
import org.orrery.sql.exec.scan.ScanSplits.Reading;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.TableAccess;

/**
 * The rest of a scan, cut into stretches that follow each other in the order of its rows. A stretch
 * is a small chunk, or some blocks of a large one. Safe for all threads.
 */
public final class Stretches implements AutoCloseable {
  private final ScanSplits whole;
  private final Iterator<Split> chunks;
  private final TableAccess access;

  /** The blocks of the present chunk that are in no stretch yet. */
  private @Nullable Reading rest;

  /** The open cursors of stretches that no reader has taken yet. */
  private final List<ScanCursor> untaken = new ArrayList<>();

  /** Takes away all that comes behind the block which the scan's only reader has. */
  public Stretches(ScanSplits whole, TableAccess access) {
    this.whole = whole;
    this.access = access;
    this.chunks = whole.takeRest().iterator();
    for (Reading reading : whole.readings()) {
      rest = behind(reading, 0);
    }
  }

  private static @Nullable Reading behind(Reading reading, int blocks) {
    ScanCursor later = reading.cursor().split(blocks);
    return later == null ? null : new Reading(reading.chunkId(), later);
  }

  /** Whether there is a further stretch. */
  public synchronized boolean hasNext() {
    return rest != null || chunks.hasNext();
  }

  /** The next stretch, which has at most so many blocks unless its chunk cannot be cut. */
  public synchronized Opener next(int blocks) {
    if (rest == null) {
      Split chunk = chunks.next();
      whole.lookAhead(access);
      Supplier<ScanCursor> open = () -> whole.open(chunk, access);
      if (chunk.rowsEstimate() <= (long) blocks * Batch.ROWS_MAX) {
        return new Opener(chunk.chunk().chunkId(), open::get);
      }
      rest = new Reading(chunk.chunk().chunkId(), open.get());
    }
    Reading stretch = rest;
    rest = behind(stretch, blocks);
    untaken.add(stretch.cursor());
    return new Opener(stretch.chunkId(), () -> take(stretch.cursor()));
  }

  private synchronized ScanCursor take(ScanCursor cursor) {
    untaken.remove(cursor);
    return cursor;
  }

  /** Splits for a reader that gets one stretch after the other, by {@link ScanSplits#reopen}. */
  public ScanSplits lane() {
    return whole.lane();
  }

  @Override
  public synchronized void close() {
    untaken.forEach(ScanCursor::close);
    untaken.clear();
    if (rest != null) {
      rest.cursor().close();
      rest = null;
    }
  }
}
