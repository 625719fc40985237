package org.orrery.sql.exec.top;

import java.util.List;
import java.util.OptionalLong;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.TimeSpan;

/**
 * Guesses the worst time that a top-N by a hypertable's time will keep. It takes the rows of the
 * best chunks to be spread evenly. Storage looks up so short a time, however it has sorted them.
 */
public final class EndTimes implements Guesses {

  /** A guess aims at so many times the wanted rows, and at {@link #SPARE_ROWS} more. */
  private static final double SURPLUS = 1.25;

  private static final int SPARE_ROWS = 6;
  private static final int GROWTH_MIN = 2;
  private static final int GROWTH_MAX = 32;

  /**
   * The first guesses grow less. Series report at intervals, so a guess without rows may have just
   * missed the last report of them all, and the rows of many reports are too many to look up.
   */
  private static final int FIRST_GROWTH_MAX = 4;

  private static final int FIRST_GUESSES = 4;

  /** A guess may be wrong, so it must leave at most this part of the time. */
  private static final int SHARE = 8;

  private final long low;
  private final long high;
  private final boolean isDescending;
  private final double rowsAimedAt;

  /** The time from the wanted end to the guess. */
  private double length;

  private int guessCount;

  private EndTimes(TimeSpan span, long low, long high, boolean isDescending, int rowsWanted) {
    this.low = Math.max(low, span.first());
    this.high = Math.min(high, span.last());
    this.isDescending = isDescending;
    this.rowsAimedAt = SURPLUS * rowsWanted + SPARE_ROWS;
    this.length = Math.max(1, span.lengthOf(rowsAimedAt));
  }

  /**
   * The guesses for a scan.
   *
   * @param best the chunks at the wanted end, of which the first is taken as a sample
   */
  public static Guesses of(
      ScanRequest request,
      List<Split> best,
      boolean isDescending,
      int rowsWanted,
      TableAccess tables) {
    ColumnRange range = request.timeRange();
    TimeSpan span =
        range != null && range.anyOf() != null ? null : tables.timeSpan(best.getFirst());
    return span == null
        ? NONE
        : new EndTimes(
            new TimeSpan(span.first(), span.last(), span.rowCount() * best.size()),
            range != null && range.low() instanceof Long low ? low : Long.MIN_VALUE,
            range != null && range.high() instanceof Long high ? high : Long.MAX_VALUE,
            isDescending,
            rowsWanted);
  }

  @Override
  public OptionalLong next(int rowsFound) {
    if (guessCount++ > 0) {
      int growthMax = guessCount <= FIRST_GUESSES ? FIRST_GROWTH_MAX : GROWTH_MAX;
      length *= Math.clamp(rowsAimedAt / Math.max(1, rowsFound), GROWTH_MIN, growthMax);
    }
    long reach = (long) length - 1;
    return length > ((double) high - low) / SHARE
        ? OptionalLong.empty()
        : OptionalLong.of(isDescending ? high - reach : low + reach);
  }
}
