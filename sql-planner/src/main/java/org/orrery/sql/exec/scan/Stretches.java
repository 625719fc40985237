package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.List;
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
  private final TableAccess access;

  /** The blocks of the present chunk that are in no stretch yet. Other nodes may get them. */
  private @Nullable Reading rest;

  /** The open cursors of stretches that no reader has taken yet. */
  private final List<ScanCursor> untaken = new ArrayList<>();

  /** Takes away all that comes behind the block which the scan's only reader has. */
  public Stretches(ScanSplits whole, TableAccess access) {
    this.whole = whole;
    this.access = access;
    for (Reading reading : whole.cut()) {
      split(reading, 0);
    }
  }

  private void split(Reading reading, int blocks) {
    ScanCursor later = reading.cursor().split(blocks);
    rest = later == null ? null : whole.begin(new Reading(reading.chunkId(), later));
  }

  /**
   * The next stretch, which has at most so many blocks unless its chunk cannot be cut; null when
   * none is left.
   */
  public synchronized @Nullable Opener next(int blocks) {
    // Here no other thread splits the cursor that the nodes take their share from.
    whole.spreadIfVeryMuch();
    while (rest == null) {
      Split chunk = whole.nextSplit();
      Opener opener = chunk == null ? whole.nextPiece() : opener(chunk);
      if (opener == null
          || (chunk != null && chunk.rowsEstimate() <= (long) blocks * Batch.ROWS_MAX)) {
        return opener;
      }
      ScanCursor cursor = opener.cursor().get();
      rest = cursor == null ? null : new Reading(opener.chunkId(), cursor);
    }
    Reading stretch = rest;
    whole.forget(stretch);
    split(stretch, blocks);
    untaken.add(stretch.cursor());
    return new Opener(stretch.chunkId(), () -> take(stretch.cursor()));
  }

  private Opener opener(Split chunk) {
    whole.lookAhead(access);
    return new Opener(chunk.chunk().chunkId(), () -> whole.open(chunk, access));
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
      whole.end(rest, 0);
      rest = null;
    }
  }
}
