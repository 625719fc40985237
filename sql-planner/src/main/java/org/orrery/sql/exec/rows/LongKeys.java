package org.orrery.sql.exec.rows;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.storage.kernel.RangeKernels;

/**
 * An immutable set of longs, each with a number from 0: the keys of a hash join. Any thread may
 * search it.
 *
 * <p>Values that lie close together are a bitmap, and a value's number is the count of the bits
 * before it. That needs no hashing and stays in the processor's cache. Other values are in a hash
 * table behind a Bloom filter, which rejects most strangers by one word.
 */
public abstract sealed class LongKeys {

  /** A bitmap may have so many words for each value; a hash table takes about as much. */
  private static final int WORDS_A_VALUE = 2;

  /** A bitmap of so many words is cleared in a few microseconds, so few values may have it too. */
  private static final int SMALL_WORDS = 1 << 13;

  private static final int FEW_VALUES = 16;

  final long min;
  final long max;

  private LongKeys(long min, long max) {
    this.min = min;
    this.max = max;
  }

  /** The set of the first {@code count} values, which may repeat. */
  public static LongKeys of(long[] values, int count) {
    long min = count == 0 ? 0 : values[0];
    long max = min;
    for (int i = 0; i < count; i++) {
      min = Math.min(min, values[i]);
      max = Math.max(max, values[i]);
    }
    return isDense(min, max, count)
        ? new Bitmap(values, count, min, max)
        : new Hashed(values, count, min, max);
  }

  /** Whether so many values of a range make a bitmap. */
  public static boolean isDense(long min, long max, int count) {
    long wordsMax = (long) WORDS_A_VALUE * count + (count < FEW_VALUES ? FEW_VALUES : SMALL_WORDS);
    return (max - min) >>> 6 < Math.min(wordsMax, Integer.MAX_VALUE >> 1);
  }

  /** The least key, if there is one. */
  public long min() {
    return min;
  }

  /** The greatest key, if there is one. */
  public long max() {
    return max;
  }

  /** How many different values there are. */
  public abstract int count();

  /**
   * Selects the rows whose value is in the set.
   *
   * @param target takes the rows' positions; may be {@code selection} itself
   * @param numbers takes the number of the value of the row at the same index of {@code target};
   *     null when no numbers are wanted
   * @return how many rows there are
   */
  public abstract int find(
      long[] values,
      int @Nullable [] selection,
      int rowCount,
      int[] target,
      int @Nullable [] numbers);

  /** Whether a value from {@code low} to {@code high} may be in the set. False is certain. */
  public boolean mayOverlap(long low, long high) {
    return low <= max && high >= min;
  }

  /** Whether the values are known to be numbered in the order in which they first came. */
  public boolean isNumberedAsGiven() {
    return this instanceof Hashed;
  }

  /** The values, in no order. */
  public abstract long[] values();

  /** Bytes of heap held, roughly. */
  public abstract long retainedBytes();

  private static long[] longs(int length) {
    return HeapGuard.allocate(8L * length, () -> new long[length]);
  }

  private static int[] ints(int length) {
    return HeapGuard.allocate(4L * length, () -> new int[length]);
  }

  private static final class Bitmap extends LongKeys {
    /** Has one more bit than the range, never set, which stands for all values outside. */
    private final long[] words;

    /** For each word, how many bits are set before it. */
    private final int[] ranks;

    private final int count;

    Bitmap(long[] values, int valueCount, long min, long max) {
      super(min, max);
      words = longs((int) ((max - min + 1) >>> 6) + 1);
      for (int i = 0; i < valueCount; i++) {
        long offset = values[i] - min;
        words[(int) (offset >>> 6)] |= 1L << offset;
      }
      ranks = ints(words.length);
      int before = 0;
      for (int word = 0; word < words.length; word++) {
        ranks[word] = before;
        before += Long.bitCount(words[word]);
      }
      count = before;
    }

    @Override
    public int count() {
      return count;
    }

    @Override
    public int find(
        long[] values,
        int @Nullable [] selection,
        int rowCount,
        int[] target,
        int @Nullable [] numbers) {
      if (count == max - min + 1
          && numbers != null
          && areAllInside(values, selection, rowCount, target, numbers)) {
        return rowCount;
      }
      // With the sign bit flipped, the signed minimum is the unsigned one, which needs no branch.
      long outside = (max - min + 1) ^ Long.MIN_VALUE;
      long base = min ^ Long.MIN_VALUE;
      int kept = 0;
      for (int i = 0; i < rowCount; i++) {
        int row = selection == null ? i : selection[i];
        long offset = Math.min(values[row] - base, outside) ^ Long.MIN_VALUE;
        target[kept] = row;
        kept += (int) (words[(int) (offset >>> 6)] >>> offset) & 1;
      }
      if (numbers != null) {
        for (int i = 0; i < kept; i++) {
          numbers[i] = rank(values[target[i]] - min);
        }
      }
      return kept;
    }

    /** Numbers all rows, as if the set had no gaps and all their values, as a foreign key's has. */
    private boolean areAllInside(
        long[] values, int @Nullable [] selection, int rowCount, int[] target, int[] numbers) {
      long outside = 0;
      for (int i = 0; i < rowCount; i++) {
        int row = selection == null ? i : selection[i];
        long offset = values[row] - min;
        outside |= offset | (count - 1 - offset);
        target[i] = row;
        numbers[i] = (int) offset;
      }
      return outside >= 0;
    }

    private int rank(long offset) {
      int word = (int) (offset >>> 6);
      return ranks[word] + Long.bitCount(words[word] & ~(-1L << offset));
    }

    @Override
    public boolean mayOverlap(long low, long high) {
      return super.mayOverlap(low, high)
          && rank(Math.min(high, max) - min + 1) > rank(Math.max(low, min) - min);
    }

    @Override
    public long[] values() {
      var values = new long[count];
      int next = 0;
      for (int word = 0; word < words.length; word++) {
        for (long bits = words[word]; bits != 0; bits &= bits - 1) {
          values[next++] = min + ((long) word << 6) + Long.numberOfTrailingZeros(bits);
        }
      }
      return values;
    }

    @Override
    public long retainedBytes() {
      return 12L * words.length;
    }
  }

  private static final class Hashed extends LongKeys {
    /** With half of the slots free, a value has 16 bits or more of the Bloom filter. */
    private static final int SLOTS_A_WORD = 8;

    /** The table of so many values stays in the processor's cache. */
    private static final int CACHED_VALUES_MAX = 1 << 14;

    /** If most of so many first rows pass the Bloom filter, the others skip it. */
    private static final int SAMPLE_ROWS = 32;

    private final long[] bloom;

    private final HashSlots slots;
    private final long[] byNumber;
    private int count;

    Hashed(long[] values, int valueCount, long min, long max) {
      super(min, max);
      slots = new HashSlots(Math.clamp(Long.highestOneBit(4L * valueCount), SLOTS_A_WORD, 1 << 30));
      bloom = longs(slots.count() / SLOTS_A_WORD);
      byNumber = longs(valueCount);
      var hashes = new int[Math.min(valueCount, HashSlots.TOGETHER)];
      var found = new int[hashes.length];
      for (int first = 0; first < valueCount; first += hashes.length) {
        int size = Math.min(hashes.length, valueCount - first);
        for (int i = 0; i < size; i++) {
          long hash = hash(values[first + i]);
          hashes[i] = (int) (hash >>> 32);
          bloom[word(hash)] |= bits(hash);
        }
        slots.fetch(hashes, size, found);
        for (int i = 0; i < size; i++) {
          if (search(values[first + i], hashes[i]) == HashSlots.NONE) {
            byNumber[count] = values[first + i];
            slots.add(hashes[i], count++);
          }
        }
      }
    }

    private static long hash(long value) {
      long mixed = value * 0x9E3779B97F4A7C15L;
      return (mixed ^ (mixed >>> 32)) * 0xD6E8FEB86659FD93L;
    }

    private static int slotHash(long value) {
      return (int) (hash(value) >>> 32);
    }

    private int word(long hash) {
      return (int) (hash >>> 32) & (bloom.length - 1);
    }

    private static long bits(long hash) {
      return 1L << (hash >>> 26) | 1L << (hash >>> 20);
    }

    private int search(long value, int hash) {
      for (int slot = slots.first(hash); ; slot = slots.next(hash, slot)) {
        int number = slots.number(slot);
        if (number == HashSlots.NONE || byNumber[number] == value) {
          return number;
        }
      }
    }

    @Override
    public int count() {
      return count;
    }

    @Override
    public int find(
        long[] values,
        int @Nullable [] selection,
        int rowCount,
        int[] target,
        int @Nullable [] numbers) {
      if (numbers != null
          && count > CACHED_VALUES_MAX
          && rowCount > SAMPLE_ROWS
          && rowCount <= Batch.ROWS_MAX) {
        return findFar(values, selection, rowCount, target, numbers);
      }
      int candidates = sift(values, selection, 0, rowCount, target, 0);
      int kept = 0;
      for (int i = 0; i < candidates; i++) {
        int row = target[i];
        int number = search(values[row], slotHash(values[row]));
        if (number >= 0) {
          if (numbers != null) {
            numbers[kept] = number;
          }
          target[kept++] = row;
        }
      }
      return kept;
    }

    /**
     * Adds the rows that pass the Bloom filter to so many earlier ones; returns their new number.
     */
    private int sift(
        long[] values, int @Nullable [] selection, int from, int to, int[] target, int before) {
      int candidates = before;
      for (int i = from; i < to; i++) {
        int row = selection == null ? i : selection[i];
        long hash = hash(values[row]);
        target[candidates] = row;
        candidates += (Long.bitCount(bits(hash) & ~bloom[word(hash)]) - 1) >>> 31;
      }
      return candidates;
    }

    /** Takes all rows through one step after the other, so that their cache misses overlap. */
    private int findFar(
        long[] values, int @Nullable [] selection, int rowCount, int[] target, int[] numbers) {
      int candidates = sift(values, selection, 0, SAMPLE_ROWS, target, 0);
      if (candidates > SAMPLE_ROWS / 2) {
        RangeKernels.select(selection, SAMPLE_ROWS, rowCount, target, candidates);
        candidates += rowCount - SAMPLE_ROWS;
      } else {
        candidates = sift(values, selection, SAMPLE_ROWS, rowCount, target, candidates);
      }
      for (int i = 0; i < candidates; i++) {
        numbers[i] = slotHash(values[target[i]]);
      }
      slots.fetch(numbers, candidates, numbers);
      for (int i = 0; i < candidates; i++) {
        numbers[i] = slots.number(slots.first(slotHash(values[target[i]])));
      }
      // A wrong guess becomes negative.
      for (int i = 0; i < candidates; i++) {
        numbers[i] |= -Long.bitCount(byNumber[Math.max(0, numbers[i])] ^ values[target[i]]);
      }
      int kept = 0;
      for (int i = 0; i < candidates; i++) {
        int row = target[i];
        int number = numbers[i] >= 0 ? numbers[i] : search(values[row], slotHash(values[row]));
        numbers[kept] = number;
        target[kept] = row;
        kept += number < 0 ? 0 : 1;
      }
      return kept;
    }

    @Override
    public long[] values() {
      return Arrays.copyOf(byNumber, count);
    }

    @Override
    public long retainedBytes() {
      return 8L * bloom.length + slots.retainedBytes() + 8L * byNumber.length;
    }
  }
}
