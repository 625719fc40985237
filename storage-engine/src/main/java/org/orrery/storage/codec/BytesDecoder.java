package org.orrery.storage.codec;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.PackedBytes;
import org.orrery.data.RowSelection;

/**
 * Reads blocks of {@link BytesEncoder}. Allocates the data array a block. Neighbouring blocks with
 * the same dictionary get the same object. Not thread-safe.
 */
final class BytesDecoder {

  /** Blocks of more bytes are asked for when the decoder is a guarded one. */
  private static final int GUARDED_BYTES_MIN = 16 << 20;

  /** Values are picked from a frame that has so many rows for each wanted one. */
  private static final int ROWS_A_PICKED_MIN = 4;

  /** The buffer for picking stays with the decoder, so longer frames are unpacked in place. */
  private static final int PICKED_FRAME_BYTES_MAX = 256 << 10;

  /** A decoder that is not in use keeps buffers of this size, enough for a small frame. */
  private static final int KEPT_BYTES_MAX = 32 << 10;

  private static final byte[] NO_BYTES = {};

  private final IntegerDecoder integers;
  private final int[] lengths = new int[BlockLimits.BLOCK_ROWS_MAX];

  /** For each frame, the row after its last. */
  private final int[] frameEnds = new int[BlockLimits.BLOCK_ROWS_MAX];

  /** Each frame's length; negative when the frame is not wanted. */
  private final int[] frameBytes = new int[BlockLimits.BLOCK_ROWS_MAX];

  /** For each frame that stays packed, the length of its value; else 0. */
  private final int[] packedLengths = new int[BlockLimits.BLOCK_ROWS_MAX];

  /** For each frame of which single values are picked, its unpacked length; else 0. */
  private final int[] pickedBytes = new int[BlockLimits.BLOCK_ROWS_MAX];

  /** For each picked value, where it begins in its frame. */
  private final int[] pickedStarts = new int[BlockLimits.BLOCK_ROWS_MAX];

  /** The frame that values are being picked from. */
  private byte[] unpacked = new byte[0];

  private byte[] compressed = new byte[0];
  private @Nullable Dictionary dictionary;

  private final boolean isGuarded;

  /** Whether values of the block read last were left out, as nobody wanted them, or left unread. */
  boolean isPartial;

  /** The length of all values, wanted or not, of the last block that had frames. */
  long framedBytes;

  BytesDecoder(IntegerDecoder integers, boolean isGuarded) {
    this.integers = integers;
    this.isGuarded = isGuarded;
  }

  /** Lets go of what was decoded, except for small buffers. */
  void forget() {
    compressed = compressed.length <= KEPT_BYTES_MAX ? compressed : new byte[0];
    unpacked = unpacked.length <= KEPT_BYTES_MAX ? unpacked : new byte[0];
    dictionary = null;
  }

  private byte[] allocate(int length) {
    return isGuarded && length >= GUARDED_BYTES_MIN
        ? HeapGuard.allocate(length, () -> new byte[length])
        : new byte[length];
  }

  /**
   * Reads a block.
   *
   * @param wanted rows whose values are needed; null for all
   */
  void decode(DecodeCursor cursor, int rows, @Nullable RowSelection wanted, BytesVector target) {
    switch (cursor.getByte()) {
      case BytesEncoder.DICT -> decodeDictionary(cursor, rows, target);
      case BytesEncoder.ZSTD -> {
        decodeLengths(cursor, rows);
        int total = cursor.getCount(BlockLimits.BLOCK_BYTES_MAX);
        if (wanted != null && wanted.count() == 0) {
          skipFrame(cursor, total, rows, target);
        } else {
          place(decompress(cursor, total), rows, target);
        }
      }
      case BytesEncoder.RAW -> {
        decodeLengths(cursor, rows);
        long total = length(0, rows);
        Corruption.check(total <= cursor.remaining(), "string lengths");
        byte[] data = allocate((int) total);
        cursor.getBytes(data, 0, data.length);
        place(data, rows, target);
      }
      case BytesEncoder.FRAMES -> {
        decodeLengths(cursor, rows);
        decodeFrames(cursor, rows, wanted, target);
      }
      default -> throw Corruption.of("unknown string codec");
    }
  }

  private void decodeLengths(DecodeCursor cursor, int rows) {
    integers.open(cursor, rows);
    integers.decode(lengths, 0);
    int signs = 0;
    for (int i = 0; i < rows; i++) {
      signs |= lengths[i];
    }
    Corruption.check(signs >= 0, "string length");
  }

  /** Leaves all values of a block with one frame empty. */
  private void skipFrame(DecodeCursor cursor, int total, int rows, BytesVector target) {
    int size = cursor.getInt();
    Corruption.check(size >= 0 && size <= cursor.remaining(), "compressed length");
    cursor.skip(size);
    isPartial = true;
    framedBytes = total;
    Arrays.fill(lengths, 0, rows, 0);
    place(NO_BYTES, rows, target);
  }

  private byte[] decompress(DecodeCursor cursor, int total) {
    byte[] data = allocate(total);
    decompress(cursor, cursor.getInt(), data, 0, total);
    return data;
  }

  /** Reads a frame of {@code size} bytes that holds {@code total}. */
  private void decompress(DecodeCursor cursor, int size, byte[] target, int at, int total) {
    Corruption.check(size >= 0 && size <= cursor.remaining(), "compressed length");
    if (compressed.length < size) {
      compressed = new byte[Math.max(size, compressed.length * 2)];
    }
    cursor.getBytes(compressed, 0, size);
    StringFrame.decompress(compressed, size, target, at, total);
  }

  /**
   * Reads the frames that have a wanted row; the values of the others are empty. A long value that
   * has a frame to itself stays packed. Where few rows of a frame are wanted, only these get
   * values.
   */
  private void decodeFrames(
      DecodeCursor cursor, int rows, @Nullable RowSelection wanted, BytesVector target) {
    int count = cursor.getCount(rows);
    long total = 0;
    framedBytes = 0;
    int first = 0;
    for (int frame = 0, next = 0; frame < count; frame++) {
      int end = first + cursor.getCount(rows - first);
      frameEnds[frame] = end;
      frameBytes[frame] = cursor.getCount(BlockLimits.BLOCK_BYTES_MAX);
      long bytes = length(first, end);
      while (wanted != null && next < wanted.count() && wanted.positions()[next] < first) {
        next++;
      }
      boolean isWanted =
          wanted == null || (next < wanted.count() && wanted.positions()[next] < end);
      if (!isWanted) {
        Arrays.fill(lengths, first, end, 0);
        frameBytes[frame] = -frameBytes[frame];
        isPartial = true;
      }
      pickedBytes[frame] = 0;
      if (wanted != null
          && isWanted
          && bytes <= PICKED_FRAME_BYTES_MAX
          && areFew(wanted, next, first, end)) {
        pickedBytes[frame] = (int) bytes;
        pick(wanted, next, first, end);
      }
      boolean staysPacked = isWanted && end - first == 1 && bytes >= StringFrame.BYTES_MIN;
      packedLengths[frame] = staysPacked ? lengths[first] : 0;
      if (staysPacked) {
        lengths[first] = 0;
      }
      total += isWanted ? bytes : 0;
      framedBytes += bytes;
      first = end;
    }
    Corruption.check(first == rows && total <= BlockLimits.BLOCK_BYTES_MAX, "string frames");
    place(allocate((int) length(0, rows)), rows, target);
    readFrames(cursor, count, target);
  }

  /** Whether few of a frame's rows are wanted, the first of which has the index {@code next}. */
  private static boolean areFew(RowSelection wanted, int next, int first, int end) {
    int beyond = next + (end - first) / ROWS_A_PICKED_MIN;
    return beyond >= wanted.count() || wanted.positions()[beyond] >= end;
  }

  /** Empties the other values of a frame, so that the block's array need not have room for them. */
  private void pick(RowSelection wanted, int next, int first, int end) {
    isPartial = true;
    int from = first;
    int at = 0;
    for (int i = next; i < wanted.count() && wanted.positions()[i] < end; i++) {
      int row = wanted.positions()[i];
      if (row >= from) {
        pickedStarts[row] = at + (int) length(from, row);
        at = pickedStarts[row] + lengths[row];
        Arrays.fill(lengths, from, row, 0);
        from = row + 1;
      }
    }
    Arrays.fill(lengths, from, end, 0);
  }

  private void readPicked(DecodeCursor cursor, int frame, byte[] target, int start) {
    int bytes = pickedBytes[frame];
    if (unpacked.length < bytes) {
      unpacked = new byte[Math.min(PICKED_FRAME_BYTES_MAX, bytes + bytes / 4)];
    }
    readFrame(cursor, frameBytes[frame], unpacked, 0, bytes);
    int at = start;
    for (int row = frame == 0 ? 0 : frameEnds[frame - 1]; row < frameEnds[frame]; row++) {
      if (lengths[row] > 0) {
        System.arraycopy(unpacked, pickedStarts[row], target, at, lengths[row]);
        at += lengths[row];
      }
    }
  }

  private void readFrame(DecodeCursor cursor, int size, byte[] target, int at, int bytes) {
    if (size == bytes) {
      cursor.getBytes(target, at, bytes);
    } else {
      decompress(cursor, size, target, at, bytes);
    }
  }

  private void readFrames(DecodeCursor cursor, int count, BytesVector target) {
    byte[] data = target.data();
    int at = 0;
    for (int frame = 0; frame < count; frame++) {
      int size = frameBytes[frame];
      int end = frameEnds[frame];
      int bytes = size < 0 ? 0 : (int) length(frame == 0 ? 0 : frameEnds[frame - 1], end);
      if (size < 0) {
        cursor.skip(-size);
      } else if (packedLengths[frame] > 0) {
        target.setPacked(end - 1, packed(cursor, size, packedLengths[frame]));
      } else if (pickedBytes[frame] > 0) {
        readPicked(cursor, frame, data, at);
      } else {
        readFrame(cursor, size, data, at, bytes);
      }
      at += bytes;
    }
  }

  private PackedBytes packed(DecodeCursor cursor, int size, int length) {
    Corruption.check(size <= cursor.remaining(), "compressed length");
    // A frame of numbers may be tiny beside its array, which a sort would count in full.
    boolean mayStay =
        size >= UnreadFrame.BYTES_MIN || (size > 0 && cursor.peekByte() == FramedArrays.MARK);
    UnreadFrame unread = mayStay ? cursor.leaveUnread(size, length) : null;
    if (unread != null) {
      isPartial = true;
      return unread;
    }
    byte[] frame = allocate(size);
    cursor.getBytes(frame, 0, size);
    return new StringFrame(frame, length);
  }

  /** The bytes of the values of some rows. */
  private long length(int from, int to) {
    long total = 0;
    for (int i = from; i < to; i++) {
      total += lengths[i];
    }
    return total;
  }

  private void place(byte[] data, int rows, BytesVector target) {
    Corruption.check(length(0, rows) == data.length, "string lengths");
    target.shareData(data);
    int[] offsets = target.offsets();
    int at = 0;
    for (int i = 0; i < rows; i++) {
      offsets[i] = at;
      at += lengths[i];
    }
    System.arraycopy(lengths, 0, target.lengths(), 0, rows);
  }

  private void decodeDictionary(DecodeCursor cursor, int rows, BytesVector target) {
    int[] offsets = readOffsets(cursor);
    int entries = offsets.length - 1;
    byte[] data = allocate(offsets[entries]);
    cursor.getBytes(data, 0, data.length);
    integers.open(cursor, rows);
    if (entries == 1 && integers.areAll(0)) {
      target.setConstant(shared(data, offsets), rows);
      return;
    }
    int[] codes = new int[rows];
    integers.decode(codes, 0);
    Corruption.check(areBelow(codes, entries), "dictionary code");
    target.setCodes(shared(data, offsets), codes, rows);
  }

  /** Where each entry of a dictionary begins, and where the last one ends. */
  private static int[] readOffsets(DecodeCursor cursor) {
    int entries = cursor.getCount(BlockLimits.BLOCK_ROWS_MAX);
    int[] offsets = new int[entries + 1];
    for (int entry = 0; entry < entries; entry++) {
      int end = offsets[entry] + cursor.getCount(BlockLimits.BLOCK_BYTES_MAX);
      Corruption.check(end >= 0 && end <= cursor.remaining(), "dictionary length");
      offsets[entry + 1] = end;
    }
    return offsets;
  }

  /** Whether all codes are in [0, {@code end}). */
  private static boolean areBelow(int[] codes, int end) {
    int outside = 0;
    for (int code : codes) {
      outside |= code | (end - 1 - code);
    }
    return outside >= 0;
  }

  /** The previous block's dictionary if this one equals it, so that codes stay comparable. */
  private Dictionary shared(byte[] data, int[] offsets) {
    Dictionary previous = dictionary;
    if (previous != null
        && Arrays.equals(previous.offsets(), offsets)
        && Arrays.equals(previous.data(), data)) {
      return previous;
    }
    dictionary = new Dictionary(data, offsets);
    return dictionary;
  }
}
