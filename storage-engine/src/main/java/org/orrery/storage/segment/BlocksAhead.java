package org.orrery.storage.segment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.AwayBytes;
import org.orrery.base.seam.AwayBytes.Range;

/**
 * Asks for the blocks of a segment that is away before they are read, so that readers seldom wait
 * for a round trip. It learns from all readers together, because a join opens one for each look-up.
 *
 * <ul>
 *   <li>A missing block near the blocks that were read last begins a stretch. Others come alone.
 *   <li>A reader that gets to the middle of a stretch has the next one fetched.
 *   <li>A stretch is paid for by the bytes that were read before, which bounds the waste.
 *   <li>Columns that were last read in the same block as this one are fetched with it.
 * </ul>
 *
 * <p>Any thread. Threads may overwrite each other's notes, which only costs a round trip.
 */
final class BlocksAhead {
  /** Each byte that is read pays for so many bytes ahead. */
  private static final int GAIN = 8;

  /** A block within so many of another is near it. */
  private static final int NEAR_BLOCKS = 8;

  /** What the stretches of all columns that are read together may take. */
  private static final int STRETCHES_BYTES_MAX = 4 << 20;

  /** What a scan may fetch of a segment before it has read anything. */
  private static final int FIRST_BYTES_MAX = 256 << 10;

  /** A longer block is fetched only when it is read: its strings may stay unread. */
  private static final int GUESSED_BLOCK_BYTES_MAX = 256 << 10;

  /** The blocks {@code [first, last]} of a column, which were asked for together. */
  private record Stretch(int first, int last, boolean isBackwards) {
    boolean isNear(int block) {
      return block >= first - NEAR_BLOCKS && block <= last + NEAR_BLOCKS;
    }

    boolean hasInSecondHalf(int block) {
      return block >= first && block <= last && (block <= (first + last) / 2) == isBackwards;
    }
  }

  /** How a column has been read. */
  private static final class Column {
    /** The block that was read last; far from all blocks at first. */
    private volatile int position = Integer.MIN_VALUE / 2;

    /** The bytes that may be fetched ahead. */
    private volatile long credit;

    private volatile @Nullable Stretch stretch;

    boolean isNear(int block) {
      Stretch last = stretch;
      return Math.abs(block - position) <= NEAR_BLOCKS || (last != null && last.isNear(block));
    }
  }

  private final BlockDirectory directory;
  private final Column[] columns;

  BlocksAhead(BlockDirectory directory, int columnCount) {
    this.directory = directory;
    this.columns = new Column[columnCount];
    Arrays.setAll(columns, _ -> new Column());
  }

  /** See {@link SegmentReader#expect}. */
  void expect(AwayBytes file, int[] wanted, int[] blocks, Expectation expectation) {
    long bytesMax = expectation == Expectation.SURE ? STRETCHES_BYTES_MAX : FIRST_BYTES_MAX;
    var ranges = new ArrayList<Range>();
    long bytes = 0;
    int count = 0;
    for (; count < blocks.length && bytes < bytesMax; count++) {
      for (int i = 0; i < wanted.length && bytes < bytesMax; i++) {
        bytes += guess(directory.rangeOf(wanted[i], blocks[count]), ranges);
      }
    }
    if (count > 1 && count < blocks.length && blocks[count] - blocks[0] <= NEAR_BLOCKS * count) {
      for (int column : wanted) {
        columns[column].stretch = new Stretch(blocks[0], blocks[count - 1], false);
      }
    }
    file.expect(ranges);
  }

  /** A block is about to be read. */
  void reads(AwayBytes file, int index, int block, long offset, long count) {
    Column column = columns[index];
    int position = column.position;
    if (block != position) {
      long credit = column.credit;
      column.credit = Math.min(STRETCHES_BYTES_MAX, credit + GAIN * count);
    }
    Stretch last = column.stretch;
    if (!file.areAtHand(offset, count)) {
      var ranges = new ArrayList<>(List.of(new Range(offset, count)));
      long bytesMax = stretchBytesMax(block);
      for (int other = 0; other < columns.length; other++) {
        if (other == index || (position >= 0 && goesWith(position, file, other, block))) {
          missed(other, block, bytesMax, ranges);
        }
      }
      file.expect(ranges);
    } else if (last != null && last.hasInSecondHalf(block)) {
      var ranges = new ArrayList<Range>();
      int next = last.isBackwards() ? last.first() - 1 : last.last() + 1;
      begin(index, next, last.isBackwards(), stretchBytesMax(block), ranges);
      file.expect(ranges);
    }
    column.position = block;
  }

  /** Whether a column was last read at a position too, and lacks the next block too. */
  private boolean goesWith(int position, AwayBytes file, int index, int block) {
    if (columns[index].position != position) {
      return false;
    }
    Range range = directory.rangeOf(index, block);
    return !file.areAtHand(range.offset(), range.count());
  }

  private long stretchBytesMax(int block) {
    long together = Arrays.stream(columns).filter(column -> column.isNear(block)).count();
    return STRETCHES_BYTES_MAX / Math.max(2, together);
  }

  private void missed(int index, int block, long bytesMax, List<Range> ranges) {
    Column column = columns[index];
    if (column.isNear(block)) {
      int back = column.position - block;
      begin(index, block, back > 0 && back <= NEAR_BLOCKS, bytesMax, ranges);
    } else {
      // What earlier readers have earned says nothing about this one.
      column.credit = 0;
      long _ = guess(directory.rangeOf(index, block), ranges);
    }
  }

  /** Makes a column's next stretch, and adds its blocks to some ranges. */
  private void begin(int index, int from, boolean isBackwards, long bytesMax, List<Range> ranges) {
    Column column = columns[index];
    long credit = column.credit;
    int step = isBackwards ? -1 : 1;
    int next = from;
    long bytes = 0;
    for (; next >= 0 && next < directory.blockCount(); next += step) {
      if (next != from && bytes >= Math.min(credit, bytesMax)) {
        break;
      }
      Range range = directory.rangeOf(index, next);
      long _ = guess(range, ranges);
      bytes += range.count();
    }
    int to = next - step;
    column.credit = Math.max(0, credit - bytes);
    column.stretch =
        next == from ? null : new Stretch(Math.min(from, to), Math.max(from, to), isBackwards);
  }

  /** Adds a block that nobody reads yet to some ranges; returns the bytes that this costs. */
  private static long guess(Range block, List<Range> ranges) {
    if (block.count() > GUESSED_BLOCK_BYTES_MAX) {
      return 0;
    }
    ranges.add(block);
    return block.count();
  }
}
