package org.orrery.storage.segment;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;

/**
 * Blocks in which single rows were looked up, kept decoded: otherwise each value costs a read of
 * its block and a checksum. Scans leave <em>spare</em> blocks of strings here. These go first, then
 * the oldest. Any thread; finding a block takes no lock.
 *
 * <p>Of a block of long strings only the values that were looked up are kept, each by itself: one
 * of them costs as much to unpack as its whole frame.
 */
public final class DecodedBlocks {

  private static final int HEAP_DIVISOR = 16;
  private static final long BYTES_MAX = 384L << 20;

  /** Larger blocks, of long strings, would push many others out. */
  private static final int BLOCK_BYTES_MAX = 256 << 10;

  /**
   * Once there is no room, one of so many blocks is taken. Lookups all over a large table would
   * otherwise have the collector copy each block for nothing; a block in demand soon gets its turn.
   */
  private static final int TAKEN_EVERY = 64;

  /** Of these, one of so many is unpacked whole if one small frame has served the look-up. */
  private static final int WHOLE_EVERY = 8;

  /** What a single string's vector and entry take beside its bytes, roughly. */
  private static final int STRING_ENTRY_BYTES = 256;

  /** What a block's vector takes beside its strings, at most. */
  private static final int PLACES_BYTES = 16 << 10;

  private final long bytesMax;
  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private final SequencedSet<Entry> byAge = new LinkedHashSet<>();

  @GuardedBy("lock")
  private final SequencedSet<Entry> spare = new LinkedHashSet<>();

  /** Of the blocks of look-ups, and of the spare ones. They change under the lock. */
  private final AtomicLong bytes = new AtomicLong();

  private final AtomicLong spareBytes = new AtomicLong();

  /** Whether there may be no room for another block. */
  private volatile boolean isFull;

  private final AtomicInteger asked = new AtomicInteger();
  private final AtomicInteger askedWhole = new AtomicInteger();

  /** The blocks of a node: all shards share the room, since a plain table lies in one of them. */
  public DecodedBlocks() {
    this(Math.min(BYTES_MAX, HeapGuard.divisibleBytes() / HEAP_DIVISOR));
  }

  DecodedBlocks(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Whether so many blocks of numbers take at most half of the room. */
  public boolean hasRoomFor(long blockCount) {
    return blockCount * Batch.ROWS_MAX * Long.BYTES <= bytesMax / 2;
  }

  /** Whether so many further bytes push only spare blocks out. */
  boolean hasRoomLeftFor(long more) {
    return more <= bytesMax - bytes.get();
  }

  /** Whether there is room for a spare block, and its column of such blocks is small. */
  boolean hasSpareRoomFor(long blockBytes, int blockCount) {
    return blockBytes <= BLOCK_BYTES_MAX
        && blockBytes * blockCount <= bytesMax / 4
        && spareBytes.get() + blockBytes <= bytesMax / 2
        && hasRoomLeftFor(spareBytes.get() + blockBytes);
  }

  /** Whether the block that is decoded next should be offered. */
  boolean takesNext() {
    return !isFull || asked.incrementAndGet() % TAKEN_EVERY == 0;
  }

  /** Whether a block that is taken, and of which few strings were unpacked, is wanted whole. */
  boolean takesWhole(long stringBytes) {
    return stringBytes + PLACES_BYTES <= Math.min(BLOCK_BYTES_MAX, bytesMax)
        && (!isFull || askedWhole.incrementAndGet() % WHOLE_EVERY == 0);
  }

  /** Equal to itself alone. */
  private static final class Entry {
    final OfFile file;
    final long number;
    final Vector values;
    final long bytes;

    Entry(OfFile file, long number, Vector values, long bytes) {
      this.file = file;
      this.number = number;
      this.values = values;
      this.bytes = bytes;
    }
  }

  /** The blocks of one file, each under a number. */
  static final class OfFile {
    /** The array of blocks grows only as far as a file's entries make it worth its room. */
    private static final int SLOTS_AN_ENTRY = 32;

    private static final AtomicReferenceArray<@Nullable Vector> NO_BLOCKS =
        new AtomicReferenceArray<>(0);

    private final Map<Long, Entry> entries = new ConcurrentHashMap<>();
    private volatile @Nullable DecodedBlocks all;

    /** The whole blocks once more, by their numbers: a map costs three more misses of the cache. */
    private volatile AtomicReferenceArray<@Nullable Vector> blocks = NO_BLOCKS;

    @Nullable Vector get(long number) {
      AtomicReferenceArray<@Nullable Vector> known = blocks;
      if (number >= 0 && number < known.length()) {
        return known.get((int) number);
      }
      Entry entry = entries.get(number);
      return entry == null ? null : entry.values;
    }

    /** Follows a change of the entries, under the lock. */
    private void mirror(long number, @Nullable Vector values) {
      if (number >= 0 && number < blocks.length()) {
        blocks.set((int) number, values);
      } else if (values != null && number >= 0 && number < (long) SLOTS_AN_ENTRY * entries.size()) {
        var larger = new AtomicReferenceArray<@Nullable Vector>(Math.toIntExact(2 * number + 1));
        for (Entry entry : entries.values()) {
          if (entry.number >= 0 && entry.number < larger.length()) {
            larger.set((int) entry.number, entry.values);
          }
        }
        blocks = larger;
      }
      blocks = entries.isEmpty() ? NO_BLOCKS : blocks;
    }

    /** Keeps a block that nobody will change, if it is worth its room. */
    void offer(DecodedBlocks to, long number, Vector values) {
      all = to;
      to.add(new Entry(this, number, values, values.retainedBytes()), /* isSpare= */ false);
    }

    /** Keeps such a block until look-ups need its room; false if it is too large for that. */
    boolean offerSpare(DecodedBlocks to, long number, Vector values) {
      all = to;
      var entry = new Entry(this, number, values, values.retainedBytes());
      boolean fits = to.hasSpareRoomFor(entry.bytes, 1);
      if (fits) {
        to.add(entry, /* isSpare= */ true);
      }
      return fits;
    }

    /** A vector whose only row is a row of a block; null when that is not kept by itself. */
    @Nullable Vector get(long number, int row) {
      return get(numberOf(number, row));
    }

    /** Keeps some rows of a block of strings, except those that are cheap to read again. */
    void offer(DecodedBlocks to, long number, BytesVector values, RowSelection rows) {
      all = to;
      for (int i = 0; i < rows.count(); i++) {
        int row = rows.positions()[i];
        // A packed value has a frame of its own.
        if (values.packed(row) == null) {
          var one = new BytesVector(1);
          one.copyFrom(values, row, 0);
          to.add(
              new Entry(this, numberOf(number, row), one, STRING_ENTRY_BYTES + one.retainedBytes()),
              /* isSpare= */ false);
        }
      }
    }

    /** Negative, unlike the numbers of blocks. */
    private static long numberOf(long block, int row) {
      return ~(block * Batch.ROWS_MAX + row);
    }

    void forget() {
      DecodedBlocks known = all;
      if (known != null) {
        known.removeAll(this);
      }
    }
  }

  private void add(Entry entry, boolean isSpare) {
    if (entry.bytes > Math.min(BLOCK_BYTES_MAX, bytesMax)) {
      return;
    }
    lock.lock();
    try {
      if (entry.file.entries.putIfAbsent(entry.number, entry) != null) {
        return;
      }
      entry.file.mirror(entry.number, entry.values);
      (isSpare ? spare : byAge).add(entry);
      (isSpare ? spareBytes : bytes).addAndGet(entry.bytes);
      isFull = isSpare ? isFull : !hasRoomLeftFor(entry.bytes);
      while (!hasRoomLeftFor(spareBytes.get())) {
        Entry old = (spare.isEmpty() ? byAge : spare).getFirst();
        old.file.entries.remove(old.number);
        old.file.mirror(old.number, null);
        remove(old);
      }
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void remove(Entry entry) {
    byAge.remove(entry);
    (spare.remove(entry) ? spareBytes : bytes).addAndGet(-entry.bytes);
  }

  private void removeAll(OfFile file) {
    lock.lock();
    try {
      for (Entry entry : file.entries.values()) {
        remove(entry);
        isFull = false;
      }
      file.entries.clear();
      file.blocks = OfFile.NO_BLOCKS;
    } finally {
      lock.unlock();
    }
  }
}
