package org.orrery.storage.segment;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.storage.codec.ColumnDecoder;
import org.orrery.storage.codec.ColumnEncoder;
import org.orrery.storage.codec.EncodeBuffer;

/**
 * The results of one formula for the rows of a block that readers have needed, encoded. Immutable.
 */
final class DerivedBlock {
  private static final int OBJECT_BYTES = 48;

  private final byte[] encoded;

  /** A bit for each row that has a result; null when all have. */
  private final long @Nullable [] known;

  private DerivedBlock(byte[] encoded, long @Nullable [] known) {
    this.encoded = encoded;
    this.known = known;
  }

  boolean knows(int @Nullable [] selection, int count) {
    long all = 1;
    for (int i = 0; known != null && i < count; i++) {
      int row = selection == null ? i : selection[i];
      all &= known[row >> 6] >>> row;
    }
    return all != 0;
  }

  void decode(ColumnDecoder decoder, Vector target) {
    long _ = decoder.decode(MemorySegment.ofArray(encoded), 0, encoded.length, target);
  }

  long retainedBytes() {
    return OBJECT_BYTES + encoded.length + (known == null ? 0 : (long) Long.BYTES * known.length);
  }

  /** Makes blocks. One thread at a time. */
  static final class Maker {
    private final ColumnEncoder encoder = new ColumnEncoder();
    private final ColumnDecoder decoder = new ColumnDecoder();
    private final EncodeBuffer buffer = new EncodeBuffer(0);

    Maker() {
      encoder.setQuick(true);
    }

    /** A block of so many rows with the selected results, and with all that {@code former} has. */
    DerivedBlock make(
        int rowCount,
        Vector results,
        int @Nullable [] selection,
        int count,
        @Nullable DerivedBlock former) {
      if (count == rowCount) {
        return new DerivedBlock(encode(results, rowCount), null);
      }
      if (former != null && former.known == null) {
        return former;
      }
      Vector merged = Vector.allocate(results.kind(), rowCount);
      var known = new BitSet(rowCount);
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        merged.copyFrom(results, row, row);
        known.set(row);
      }
      if (former != null) {
        addOthers(former, merged, known);
      }
      fillGaps(merged, known, rowCount);
      return new DerivedBlock(
          encode(merged, rowCount),
          known.cardinality() == rowCount
              ? null
              : Arrays.copyOf(known.toLongArray(), Math.ceilDiv(rowCount, Long.SIZE)));
    }

    private void addOthers(DerivedBlock former, Vector merged, BitSet known) {
      Vector before = Vector.allocate(merged.kind(), Batch.ROWS_MAX);
      former.decode(decoder, before);
      BitSet others = BitSet.valueOf(Objects.requireNonNull(former.known));
      others.andNot(known);
      for (int row = others.nextSetBit(0); row >= 0; row = others.nextSetBit(row + 1)) {
        merged.copyFrom(before, row, row);
      }
      known.or(others);
    }

    /** An unknown row repeats its neighbour. That packs well, and NULLs would slow readers down. */
    private static void fillGaps(Vector values, BitSet known, int rowCount) {
      if (!known.get(0)) {
        values.copyFrom(values, known.nextSetBit(0), 0);
      }
      int gap = known.nextClearBit(1);
      while (gap < rowCount) {
        int next = known.nextSetBit(gap);
        int end = next < 0 ? rowCount : next;
        Runs.repeat(values, gap - 1, end);
        gap = known.nextClearBit(end);
      }
    }

    private byte[] encode(Vector values, int rowCount) {
      buffer.reset();
      var _ = encoder.encode(values, 0, rowCount, buffer);
      return Arrays.copyOf(buffer.array(), buffer.size());
    }
  }
}
