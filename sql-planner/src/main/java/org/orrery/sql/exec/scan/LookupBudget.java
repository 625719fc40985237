package org.orrery.sql.exec.scan;

import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.ScanCursor;

/**
 * Ends a scan in an index's order as soon as so few of the rows pass the filter that reading and
 * sorting all will be faster. Used by one thread.
 */
public final class LookupBudget implements ScanBound {

  /** How many rows a scan reads while one is looked up, roughly. */
  public static final int LOOKUP_COST = 32;

  /** Before so many rows nobody can tell. */
  private static final int LOOKUPS_MIN = 256;

  /**
   * Until a row passes, the look-ups may cost this part of a plain scan. The rows that pass often
   * lie together behind others, as in a queue whose head is not due.
   */
  private static final int SHARE_OF_FIRST = 4;

  /** Hardly a row passes if at most one of so many does. */
  private static final int BARREN_SHARE = 128;

  /** Storage is asked again after so many times the look-ups. */
  private static final int ASKING_STEP = 4;

  /** A plain scan is the safer way unless it costs so many times as much as the look-ups. */
  private static final int SAFETY = 4;

  /** A few look-ups tell little about more than so many times as many. */
  private static final int FORESEEN_MAX = 32;

  private final long rowsNeeded;
  private final double rowCount;
  private final double rowsMin;
  private final long lookupsMax;
  private long lookedUp;
  private long found;
  private @Nullable LongPredicate costsAtMost;
  private long lookupsAtAsking = LOOKUPS_MIN;
  private boolean isOpen = true;
  private boolean isSpent;
  private @Nullable ScanSplits splits;

  /**
   * A budget.
   *
   * @param rowCount how many rows a plain scan reads instead
   * @param rowsMin how many it reads at least, if another index finds its rows
   * @param lookupsMax ends the scan even after {@link #lift}
   */
  public LookupBudget(long rowsNeeded, long rowCount, long rowsMin, long lookupsMax) {
    this.rowsMin = (double) rowsMin;
    this.lookupsMax = lookupsMax;
    this.rowsNeeded = rowsNeeded;
    this.rowCount = (double) rowCount;
  }

  /** Gives it a way to ask storage whether a plain scan costs at most as much as so many rows. */
  public void askBy(LongPredicate costsAtMost) {
    this.costsAtMost = costsAtMost;
  }

  /** Says what to end. */
  public void watch(ScanSplits watched) {
    splits = watched;
  }

  /** Says how many rows have passed the filter. */
  public void found(long rows) {
    found = rows;
  }

  /** Lets the scan go on, however few rows pass. */
  public void lift() {
    isOpen = false;
  }

  /** Whether the scan was ended. */
  public boolean isSpent() {
    return isSpent;
  }

  @Override
  public boolean excludes(ScanCursor block) {
    // The filter has not yet seen the rows of this block.
    double tested = found == 0 ? lookedUp + block.visibleCount() : lookedUp;
    lookedUp += block.visibleCount();
    long missing = found == 0 ? Math.min(rowsNeeded, SHARE_OF_FIRST) : rowsNeeded - found;
    double expected = tested * Math.max(1, missing) / (found + 1);
    // Another index has to look up all rows that pass, and their share so far tells how many.
    double passing = rowCount * found / Math.max(1, tested);
    double instead = Math.max(rowsMin, Math.min(rowCount, LOOKUP_COST * passing));
    boolean isFutile = isOpen && lookedUp > LOOKUPS_MIN && isFutile(expected, instead);
    if ((isFutile || lookedUp > lookupsMax) && splits != null) {
      isSpent = true;
      splits.close();
    }
    return isSpent;
  }

  /**
   * Whether a plain scan beats the look-ups that are still expected. Storage is asked where the
   * guess may be far off: another index may find many more rows than pass, or know the few that do.
   *
   * @param guessed the cost of a plain scan
   */
  private boolean isFutile(double expected, double guessed) {
    if (costsAtMost == null) {
      return LOOKUP_COST * expected > guessed;
    }
    double ahead = LOOKUP_COST * Math.min(expected, (double) FORESEEN_MAX * lookedUp);
    boolean seemsFutile = ahead > guessed;
    if (seemsFutile && SAFETY * ahead >= rowCount) {
      return true;
    }
    boolean isBarren = found * BARREN_SHARE <= lookedUp && 2 * found <= rowsNeeded;
    if (!(seemsFutile || isBarren) || lookedUp <= lookupsAtAsking) {
      return false;
    }
    lookupsAtAsking = ASKING_STEP * lookedUp;
    return costsAtMost.test((long) (seemsFutile ? SAFETY * ahead : ahead));
  }
}
