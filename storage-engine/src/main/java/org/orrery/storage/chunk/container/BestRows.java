package org.orrery.storage.chunk.container;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.ScanRequest.FirstOf.End;

/**
 * For each key the rows with the least or greatest time, or both; NULL is the worst. One thread.
 */
final class BestRows {

  private static final int NOBODY = -1;

  private final boolean isDescending;
  private final int limit;

  /** The rows with the least time, where those with the greatest are wanted too. */
  private final @Nullable BestRows least;

  private long[] times = new long[64];
  private boolean[] areNull = new boolean[64];

  /** For each key its first row in {@link #rows}. */
  private int[] heads = new int[0];

  private int[] rows = new int[64];

  /** For each row the next one of the same key and time. */
  private int[] next = new int[64];

  /** How many places of {@link #rows} were ever taken. */
  private int count;

  /** The first of these whose row was beaten; {@link #next} links the others. */
  private int free = NOBODY;

  /** No rows; more than {@code limit} are not wanted. */
  BestRows(End end, int limit) {
    this.isDescending = end.has(End.GREATEST);
    this.least = end == End.BOTH ? new BestRows(End.LEAST, limit) : null;
    this.limit = limit;
  }

  /** Whether there are too many rows. */
  boolean isFull() {
    return count + (least == null ? 0 : least.count) > limit;
  }

  void add(int key, int row, boolean isNull, long time) {
    if (least != null) {
      least.add(key, row, isNull, time);
    }
    if (key >= heads.length) {
      int length = Math.max(64, 2 * key);
      int known = heads.length;
      heads = Arrays.copyOf(heads, length);
      Arrays.fill(heads, known, length, NOBODY);
      times = Arrays.copyOf(times, length);
      areNull = Arrays.copyOf(areNull, length);
    }
    int head = heads[key];
    int order = head == NOBODY ? -1 : compare(isNull, time, areNull[key], times[key]);
    if (order > 0) {
      return;
    }
    if (order < 0 && head != NOBODY) {
      rows[head] = row;
      freeAfter(head);
    } else {
      int place = takePlace();
      rows[place] = row;
      next[place] = head;
      heads[key] = place;
    }
    times[key] = time;
    areNull[key] = isNull;
  }

  private void freeAfter(int head) {
    while (next[head] != NOBODY) {
      int place = next[head];
      next[head] = next[place];
      next[place] = free;
      free = place;
    }
  }

  private int takePlace() {
    int place = free;
    if (place != NOBODY) {
      free = next[place];
      return place;
    }
    if (count == rows.length) {
      rows = Arrays.copyOf(rows, 2 * count);
      next = Arrays.copyOf(next, 2 * count);
    }
    return count++;
  }

  /** Whether a key has a row with a better time than this one, at each end. */
  boolean beats(int key, boolean isNull, long time) {
    return beatsAtOwnEnd(key, isNull, time) && (least == null || least.beats(key, isNull, time));
  }

  /** Like {@link #beats}; of both ends only the greatest times count. */
  boolean beatsAtOwnEnd(int key, boolean isNull, long time) {
    return key < heads.length
        && heads[key] != NOBODY
        && compare(isNull, time, areNull[key], times[key]) > 0;
  }

  /** The rows whose own end is the wanted one. */
  BestRows ofEnd(boolean isGreatest) {
    return isGreatest || least == null ? this : least;
  }

  /** Whether a key has a row whose time is at least as good as this one, at each end. */
  boolean matches(int key, boolean isNull, long time) {
    return key < heads.length
        && heads[key] != NOBODY
        && compare(isNull, time, areNull[key], times[key]) >= 0
        && (least == null || least.matches(key, isNull, time));
  }

  /** Negative when the first time is better. */
  private int compare(boolean isNull, long time, boolean isOtherNull, long other) {
    if (isNull || isOtherNull) {
      return Boolean.compare(isNull, isOtherNull);
    }
    return isDescending ? Long.compare(other, time) : Long.compare(time, other);
  }

  /** The rows, ascending. */
  int[] rows() {
    var found = new int[count];
    int size = 0;
    for (int head : heads) {
      for (int at = head; at != NOBODY; at = next[at]) {
        found[size++] = rows[at];
      }
    }
    int[] all = Arrays.copyOf(found, size);
    Arrays.sort(all);
    return least == null
        ? all
        : IntStream.concat(Arrays.stream(all), Arrays.stream(least.rows()))
            .sorted()
            .distinct()
            .toArray();
  }
}
