package org.orrery.sql.statistics;

import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Rows written, also by transactions that were rolled back, as PostgreSQL counts. Thread-safe. */
public final class RowCounters {

  private final LongAdder inserted = new LongAdder();
  private final LongAdder updated = new LongAdder();
  private final LongAdder deleted = new LongAdder();
  private final @Nullable RowCounters total;

  /**
   * The changes that had been counted at the last ANALYZE, and the insertions at the last VACUUM.
   */
  private volatile long analyzedAt;

  private volatile long vacuumedAt;

  /** Counts into {@code total} too, unless that is null. */
  RowCounters(@Nullable RowCounters total) {
    this.total = total;
  }

  /** Counts rows that were inserted. */
  public void addInserted(long rows) {
    inserted.add(rows);
    if (total != null) {
      total.addInserted(rows);
    }
  }

  /** Counts rows that were updated. */
  public void addUpdated(long rows) {
    updated.add(rows);
    if (total != null) {
      total.addUpdated(rows);
    }
  }

  /** Counts rows that were deleted. */
  public void addDeleted(long rows) {
    deleted.add(rows);
    if (total != null) {
      total.addDeleted(rows);
    }
  }

  /** Takes the counts of {@code earlier}; the total changes by as much. */
  void returnTo(RowCounters earlier) {
    addInserted(earlier.inserted() - inserted());
    addUpdated(earlier.updated() - updated());
    addDeleted(earlier.deleted() - deleted());
  }

  /** The counts as they are now. */
  RowCounters copy() {
    var copy = new RowCounters(null);
    copy.returnTo(this);
    return copy;
  }

  /** Begins anew, without a word to the total. */
  void reset() {
    inserted.reset();
    updated.reset();
    deleted.reset();
    analyzedAt = 0;
    vacuumedAt = 0;
  }

  /** Notes that ANALYZE has seen all changes so far. */
  public void analyzed() {
    analyzedAt = inserted() + updated() + deleted();
  }

  /** Notes that VACUUM has seen all insertions so far. */
  public void vacuumed() {
    vacuumedAt = inserted();
  }

  /** Rows written since the last ANALYZE. */
  public long changedSinceAnalyze() {
    return inserted() + updated() + deleted() - analyzedAt;
  }

  /** Rows inserted since the last VACUUM. */
  public long insertedSinceVacuum() {
    return inserted() - vacuumedAt;
  }

  /** Rows inserted. */
  public long inserted() {
    return inserted.sum();
  }

  /** Rows updated. */
  public long updated() {
    return updated.sum();
  }

  /** Rows deleted. */
  public long deleted() {
    return deleted.sum();
  }
}
