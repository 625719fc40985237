package org.orrery.storage.codec;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import java.util.HashSet;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.PackedBytes;

/**
 * Writes blocks of byte strings as a dictionary, one zstd frame, plain bytes, or when they are long
 * several frames, so that few rows can be read alone; {@link ColumnEncoder} documents the bytes.
 * Not thread-safe.
 */
final class BytesEncoder {

  static final int RAW = 0;
  static final int ZSTD = 1;
  static final int DICT = 2;
  static final int FRAMES = 3;

  /** A frame of {@link #FRAMES} ends when its values take so much; smaller ones compress worse. */
  private static final int FRAME_BYTES = 128 << 10;

  /**
   * The same where single rows are looked up: a value then costs a tenth to unpack. Such frames
   * take 2 % more room for digits, 12 % for prose and URLs, and 20 % for JSON.
   */
  private static final int SMALL_FRAME_BYTES = 8 << 10;

  /** A block of fewer bytes is quick to unpack whole. */
  private static final int SMALL_FRAMES_BYTES_MIN = SMALL_FRAME_BYTES * 3 / 2;

  /** Room for the table of a block's frames and for its padding. */
  private static final int AROUND_FRAMES_BYTES = 32 << 10;

  /** Level 1 came within 2 % of level 3 with 1,024 strings a frame. */
  private static final int ZSTD_LEVEL = 1;

  /**
   * Making a context takes a third as long as compressing a block of names. A context has up to 600
   * kB outside the heap, and keeps nothing from one frame to the next.
   */
  private static final Queue<ZstdCompressCtx> IDLE_CONTEXTS = new ArrayBlockingQueue<>(16);

  /** Frames of fewer bytes are not worth their header. */
  private static final int ZSTD_BYTES_MIN = 64;

  /** Values of this length on average are compressed even in a quick block. */
  private static final int QUICK_ZSTD_VALUE_BYTES_MIN = 16;

  /** A dictionary this many times smaller than the values wins without trying zstd. */
  private static final int DICT_GAIN = 4;

  /** A dictionary is far quicker to read, so it may be larger than a frame by this part. */
  private static final int DICT_BONUS_DIVISOR = 16;

  /** Numbers are quicker to unpack, so zstd must get below so many hundredths of their bytes. */
  private static final int ZSTD_PERCENT_MAX = 90;

  /** A longer value keeps the frame that it comes with: looking into it takes too much heap. */
  private static final int REPACKED_BYTES_MAX = 16 << 20;

  private final IntegerEncoder integers;
  private final CRC32C crc = new CRC32C();
  private final BlockDictionary dictionary = new BlockDictionary();
  private final long[] lengths = new long[BlockLimits.BLOCK_ROWS_MAX];
  private byte[] gathered = new byte[0];
  private final EncodeBuffer frameTable = new EncodeBuffer(0);
  private final int[] frameRows = new int[BlockLimits.BLOCK_ROWS_MAX];
  private final int[] frameBytes = new int[BlockLimits.BLOCK_ROWS_MAX];

  /** See {@link ColumnEncoder#setLookedUp}. */
  boolean isLookedUp;

  /** See {@link ColumnEncoder#setDense}. */
  boolean isDense;

  private @Nullable NumberFrameEncoder numbers;

  /** Whether the long values of this block that are still packed may be arrays of numbers. */
  private boolean mayHaveArrays;

  BytesEncoder(IntegerEncoder integers) {
    this.integers = integers;
  }

  /**
   * Appends rows [from, from + rows) of {@code vector}, at least one of which is not NULL.
   *
   * @param isQuick see {@link ColumnEncoder#setQuick}
   */
  BlockCodec encode(
      BytesVector vector,
      int from,
      int rows,
      long @Nullable [] nulls,
      boolean isQuick,
      EncodeBuffer target) {
    long total = takeLengths(vector, from, rows, nulls);
    if (total > BlockLimits.BLOCK_BYTES_MAX) {
      throw OrreryException.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "%d values of a column take more than %d bytes",
          rows,
          BlockLimits.BLOCK_BYTES_MAX);
    }
    if (vector.hasPacked() && hasDistinctFrames(vector, from, rows)) {
      writeFrames(vector, from, rows, nulls, target);
      return BlockCodec.ZSTD;
    }
    int start = target.size();
    int dictionaryBytes = Integer.MAX_VALUE;
    if (dictionary.build(vector, from, rows, nulls)) {
      writeDictionary(vector, rows, target);
      dictionaryBytes = target.size() - start;
      if (dictionary.entryCount() == 1
          && dictionaryBytes < (rows == 1 ? StringFrame.BYTES_MIN : FRAME_BYTES)) {
        return BlockCodec.CONST;
      }
      if ((long) dictionaryBytes * DICT_GAIN <= total || total < ZSTD_BYTES_MIN) {
        return BlockCodec.DICT;
      }
    }
    int plainStart = target.size();
    boolean triesZstd =
        total >= ZSTD_BYTES_MIN && !(isQuick && total < (long) QUICK_ZSTD_VALUE_BYTES_MIN * rows);
    BlockCodec codec = writePlain(vector, from, rows, nulls, (int) total, triesZstd, target);
    int plainBytes = target.size() - plainStart;
    if (dictionaryBytes <= plainBytes + plainBytes / DICT_BONUS_DIVISOR) {
      target.truncate(plainStart);
      return BlockCodec.DICT;
    }
    if (plainStart > start) {
      System.arraycopy(target.array(), plainStart, target.array(), start, plainBytes);
      target.truncate(start + plainBytes);
    }
    return codec;
  }

  /** Fills {@link #lengths} and returns their sum. */
  private long takeLengths(BytesVector vector, int from, int rows, long @Nullable [] nulls) {
    long total = 0;
    for (int i = 0; i < rows; i++) {
      lengths[i] = NullMask.isNull(nulls, i) ? 0 : vector.lengths()[from + i];
      total += lengths[i];
    }
    return total;
  }

  /** Whether rows have packed values, of which too few repeat for a dictionary to pay. */
  private boolean hasDistinctFrames(BytesVector vector, int from, int rows) {
    var checksums = new HashSet<Long>();
    var unread = new HashSet<UnreadFrame>();
    int count = 0;
    for (int i = 0; i < rows; i++) {
      PackedBytes value = lengths[i] > 0 ? vector.packed(from + i) : null;
      if (value instanceof StringFrame frame) {
        checksums.add(frame.checksum(crc));
        count++;
      } else if (value instanceof UnreadFrame frame) {
        unread.add(frame);
        count++;
      }
    }
    return 2 * (checksums.size() + unread.size()) > count;
  }

  private boolean hasLongValue(int rows) {
    for (int i = 0; i < rows; i++) {
      if (lengths[i] >= StringFrame.BYTES_MIN) {
        return true;
      }
    }
    return false;
  }

  private void writeDictionary(BytesVector vector, int rows, EncodeBuffer target) {
    int entryCount = dictionary.entryCount();
    target.putByte(DICT);
    target.putVarint(entryCount);
    for (int entry = 0; entry < entryCount; entry++) {
      target.putVarint(vector.lengths()[dictionary.rowOf(entry)]);
    }
    for (int entry = 0; entry < entryCount; entry++) {
      int row = dictionary.rowOf(entry);
      target.putBytes(vector.data(), vector.offsets()[row], vector.lengths()[row]);
    }
    integers.encode(dictionary.codes(), rows, target);
  }

  private BlockCodec writePlain(
      BytesVector vector,
      int from,
      int rows,
      long @Nullable [] nulls,
      int total,
      boolean triesZstd,
      EncodeBuffer target) {
    if (total >= (isLookedUp ? SMALL_FRAMES_BYTES_MIN : 2 * FRAME_BYTES)
        || (total >= StringFrame.BYTES_MIN && hasLongValue(rows))) {
      writeFrames(vector, from, rows, nulls, target);
      return BlockCodec.ZSTD;
    }
    gather(vector, from, 0, rows, nulls, total);
    int start = target.size();
    if (triesZstd) {
      target.putByte(ZSTD);
      integers.encode(lengths, rows, target);
      target.putVarint(total);
      int lengthAt = target.size();
      target.putInt(0);
      int written = pack(gathered, 0, 0, rows, total, target);
      if (written < total) {
        target.setInt(lengthAt, written);
        return BlockCodec.ZSTD;
      }
      target.truncate(start);
    }
    target.putByte(RAW);
    integers.encode(lengths, rows, target);
    target.putBytes(gathered, 0, total);
    return BlockCodec.RAW;
  }

  /** Appends a frame with the values of rows [first, end), and returns its length. */
  private int pack(byte[] source, int offset, int first, int end, int total, EncodeBuffer target) {
    int start = target.size();
    boolean hasNumbers = writeNumbers(source, offset, first, end, total, target);
    int trial = target.size();
    int _ = compress(source, offset, total, target);
    if (hasNumbers) {
      boolean _ = target.keepSmaller(start, trial, ZSTD_PERCENT_MAX);
    }
    return target.size() - start;
  }

  /** Appends a frame of numbers, if the values of rows [first, end) can have one. */
  private boolean writeNumbers(
      byte[] source, int offset, int first, int end, int total, EncodeBuffer target) {
    if (!isDense || !NumberFrameEncoder.beginsAsArray(source, offset, total)) {
      return false;
    }
    numbers = numbers == null ? new NumberFrameEncoder() : numbers;
    return numbers.encode(source, offset, lengths, first, end, target);
  }

  /** Appends the frame that a row brings along, or a frame of numbers in its place. */
  private int repack(StringFrame frame, int row, EncodeBuffer target) {
    int length = frame.length();
    if (mayHaveArrays && !frame.isOfNumbers() && length <= REPACKED_BYTES_MAX) {
      makeRoom(length);
      frame.unpack(gathered, 0);
      mayHaveArrays = NumberFrameEncoder.beginsAsArray(gathered, 0, length);
      int start = target.size();
      if (writeNumbers(gathered, 0, row, row + 1, length, target)) {
        int size = target.size() - start;
        if (size < length && (long) size * ZSTD_PERCENT_MAX < 100L * frame.size()) {
          return size;
        }
        target.truncate(start);
      }
    }
    return frame.writeTo(target);
  }

  /** Whether no value has an odd length, which no array of numbers has. */
  private boolean areLengthsEven(int rows) {
    long bits = 0;
    for (int i = 0; i < rows; i++) {
      bits |= lengths[i];
    }
    return (bits & 1) == 0;
  }

  /** Appends a zstd frame and returns its length. */
  private static int compress(byte[] source, int offset, int length, EncodeBuffer target) {
    int bound = Math.toIntExact(Zstd.compressBound(length));
    target.reserve(bound);
    ZstdCompressCtx idle = IDLE_CONTEXTS.poll();
    ZstdCompressCtx context = idle == null ? new ZstdCompressCtx().setLevel(ZSTD_LEVEL) : idle;
    try {
      int written =
          context.compressByteArray(target.array(), target.size(), bound, source, offset, length);
      target.advance(written);
      return written;
    } finally {
      if (!IDLE_CONTEXTS.offer(context)) {
        context.close();
      }
    }
  }

  private void writeFrames(
      BytesVector vector, int from, int rows, long @Nullable [] nulls, EncodeBuffer target) {
    target.putByte(FRAMES);
    integers.encode(lengths, rows, target);
    // A buffer that doubles would hold a block of long values several times.
    target.reserve(packedFrameBytes(vector, from, rows));
    mayHaveArrays = isDense && areLengthsEven(rows);
    int start = target.size();
    int count = 0;
    int first = 0;
    long bytes = 0;
    for (int row = 0; row < rows; row++) {
      bytes += lengths[row];
      if (bytes >= (isLookedUp ? SMALL_FRAME_BYTES : FRAME_BYTES)
          || row == rows - 1
          || Math.max(lengths[row], lengths[row + 1]) >= StringFrame.BYTES_MIN) {
        frameRows[count] = row + 1 - first;
        frameBytes[count++] = writeFrame(vector, from, first, row + 1, nulls, (int) bytes, target);
        first = row + 1;
        bytes = 0;
      }
    }
    frameTable.reset();
    frameTable.putVarint(count);
    for (int i = 0; i < count; i++) {
      frameTable.putVarint(frameRows[i]);
      frameTable.putVarint(frameBytes[i]);
    }
    target.insert(start, frameTable);
  }

  /** Room for the frames that rows bring along, and for what lies around them; 0 without any. */
  private int packedFrameBytes(BytesVector vector, int from, int rows) {
    long bytes = 0;
    for (int i = 0; i < rows && vector.hasPacked(); i++) {
      if (lengths[i] > 0 && vector.packed(from + i) instanceof StringFrame frame) {
        bytes += frame.size();
      }
    }
    return bytes == 0 ? 0 : Math.toIntExact(bytes + AROUND_FRAMES_BYTES);
  }

  /** Appends the values of rows [first, end) as a frame, and returns its length. */
  private int writeFrame(
      BytesVector vector,
      int from,
      int first,
      int end,
      long @Nullable [] nulls,
      int total,
      EncodeBuffer frames) {
    boolean isOneValue = end - first == 1 && total > 0;
    PackedBytes packed = isOneValue ? vector.packed(from + first) : null;
    if (packed != null && packed.detached() instanceof StringFrame frame) {
      return repack(frame, first, frames);
    }
    byte[] source;
    int offset = 0;
    if (isOneValue && !vector.hasPacked()) {
      source = vector.data();
      offset = vector.offsets()[from + first];
    } else {
      gather(vector, from, first, end, nulls, total);
      source = gathered;
    }
    int start = frames.size();
    int written = total < ZSTD_BYTES_MIN ? total : pack(source, offset, first, end, total, frames);
    if (written < total) {
      return written;
    }
    frames.truncate(start);
    frames.putBytes(source, offset, total);
    return total;
  }

  /** Whether the values of rows [first, end) follow each other, as a parser leaves them. */
  private boolean areAdjacent(int[] offsets, int from, int first, int end) {
    long gaps = 0;
    for (int i = first; i < end - 1; i++) {
      gaps |= offsets[from + i + 1] - offsets[from + i] - lengths[i];
    }
    return gaps == 0;
  }

  private void makeRoom(int total) {
    if (gathered.length < total) {
      gathered = new byte[total + total / 4];
    }
  }

  private void gather(
      BytesVector vector, int from, int first, int end, long @Nullable [] nulls, int total) {
    makeRoom(total);
    if (nulls == null && !vector.hasPacked() && areAdjacent(vector.offsets(), from, first, end)) {
      System.arraycopy(vector.data(), vector.offsets()[from + first], gathered, 0, total);
      return;
    }
    int at = 0;
    for (int i = first; i < end; i++) {
      if (!NullMask.isNull(nulls, i)) {
        vector.copyValue(from + i, gathered, at);
        at += vector.lengths()[from + i];
      }
    }
  }
}
