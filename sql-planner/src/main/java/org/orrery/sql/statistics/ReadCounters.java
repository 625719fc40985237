package org.orrery.sql.statistics;

import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** How often a table was scanned, or an index gone by, and the rows read. Thread-safe. */
public final class ReadCounters {

  private final LongAdder scans = new LongAdder();
  private final LongAdder rows = new LongAdder();
  private final @Nullable ReadCounters total;

  /** Counters of their own. */
  public ReadCounters() {
    this(null);
  }

  /** Counts into {@code total} too, unless that is null. */
  ReadCounters(@Nullable ReadCounters total) {
    this.total = total;
  }

  /** Counts a scan that has begun. */
  public void addScan() {
    scans.increment();
    if (total != null) {
      total.addScan();
    }
  }

  /** Counts rows that were read. */
  public void addRows(long count) {
    rows.add(count);
    if (total != null) {
      total.addRows(count);
    }
  }

  /** Begins anew, without a word to the total. */
  void reset() {
    scans.reset();
    rows.reset();
  }

  /** Scans that have begun. */
  public long scans() {
    return scans.sum();
  }

  /** Rows read. */
  public long rows() {
    return rows.sum();
  }
}
