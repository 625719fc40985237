package org.orrery.storage.segment;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.codec.BlockLimits;
import org.orrery.storage.codec.ColumnDecoder;

/**
 * What one thread needs to read blocks of a segment: a decoder, and for each column the part of the
 * file that was read last. When a column's blocks are read one after the other, each call to the
 * operating system reads twice as many, up to {@link #AHEAD_BYTES_MAX}. Not thread-safe.
 */
public final class BlockDecoder {

  /**
   * A few dozen blocks, so that a call costs little beside decoding; fits the processor's cache.
   */
  static final int AHEAD_BYTES_MAX = 1 << 15;

  private static final Window[] NO_WINDOWS = {};

  private final ColumnDecoder columns;
  private Window[] windows = NO_WINDOWS;

  /** A window that was let go. A look-up reads one block, and would make an array for each. */
  private @Nullable Window spare;

  /** Stands for the file whose blocks are in the windows, as it was when they were read. */
  private @Nullable Object edition;

  private final Map<PhysicalKind, Vector> scratch = new EnumMap<>(PhysicalKind.class);

  /** A decoder that takes the memory it needs. */
  public BlockDecoder() {
    this(new ColumnDecoder());
  }

  private BlockDecoder(ColumnDecoder columns) {
    this.columns = columns;
  }

  /** A decoder that fails with {@code 53200} when the heap has no room for a huge block. */
  static BlockDecoder guarded() {
    return new BlockDecoder(ColumnDecoder.guarded());
  }

  /** Lets go of all that was read. */
  void forget() {
    for (Window window : windows) {
      spare = window == null ? spare : window;
    }
    edition = null;
    windows = NO_WINDOWS;
    columns.forget();
  }

  /** A vector for a block that nobody keeps. */
  Vector scratch(PhysicalKind kind) {
    return scratch.computeIfAbsent(kind, each -> Vector.allocate(each, BlockLimits.BLOCK_ROWS_MAX));
  }

  ColumnDecoder columns() {
    return columns;
  }

  /** The part of a column that was read last. */
  Window window(Object ofEdition, int column) {
    if (!ofEdition.equals(edition)) {
      edition = ofEdition;
      windows = NO_WINDOWS;
    }
    if (column >= windows.length) {
      windows = Arrays.copyOf(windows, column + 1);
    }
    Window window = windows[column];
    if (window == null) {
      window = spare == null ? new Window() : spare.emptied();
      spare = null;
      windows[column] = window;
    }
    return window;
  }

  /** Neighbouring blocks of a column, as they are in the file. */
  static final class Window {

    private byte[] array = new byte[0];

    /** A view of {@link #array}. */
    private MemorySegment bytes = MemorySegment.NULL;

    /** Where in the file the bytes begin. */
    private long start;

    /** The blocks {@code [first, end)}. */
    private int first;

    private int end;

    Window emptied() {
      first = 0;
      end = 0;
      return this;
    }

    boolean has(int block) {
      return block >= first && block < end;
    }

    MemorySegment bytes() {
      return bytes;
    }

    long start() {
      return start;
    }

    /**
     * Reads a block, and those behind it when the last one read was the one before.
     *
     * @param entries no block of the page from this one on is read
     */
    void fill(SegmentBytes file, ColumnStatistics page, int entries, int block) {
      int wanted = block == end ? 2 * (end - first) : 1;
      int entry = block % SegmentFormat.PAGE_BLOCKS_MAX;
      long from = page.offset(entry);
      long to = from + SegmentFormat.padded(page.length(entry));
      int next = entry + 1;
      while (next < entry + wanted && next < entries && page.offset(next) == to) {
        long longer = to + SegmentFormat.padded(page.length(next));
        if (longer < to || longer - from > AHEAD_BYTES_MAX) {
          break;
        }
        to = longer;
        next++;
      }
      int count = (int) (to - from);
      end = 0;
      first = 0;
      if (array.length < count) {
        array =
            new byte
                [next == entry + 1 ? count : Math.max(count, Math.min(4 * count, AHEAD_BYTES_MAX))];
        bytes = MemorySegment.ofArray(array);
      }
      file.readKept(from, array, 0, count);
      start = from;
      first = block;
      end = block + next - entry;
    }
  }
}
