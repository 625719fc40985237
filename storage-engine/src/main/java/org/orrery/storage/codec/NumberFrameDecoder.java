package org.orrery.storage.codec;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.NumberElements;

/** Reads the frames of {@link NumberFrameEncoder}. */
final class NumberFrameDecoder {

  /** A decoder has some 150 kB of scratch arrays, and keeps nothing from one frame to the next. */
  private static final Queue<NumberFrameDecoder> IDLE = new ArrayBlockingQueue<>(16);

  private final ColumnDecoder decoder = new ColumnDecoder();
  private final FramedArrays arrays = new FramedArrays();
  private final LongVector longs = new LongVector(BlockLimits.BLOCK_ROWS_MAX);
  private final DoubleVector doubles = new DoubleVector(BlockLimits.BLOCK_ROWS_MAX);

  /** Each array's number of dimensions; then the size and the lower bound of each dimension. */
  private final int[][] shapes =
      new int[1 + 2 * ArrayValue.DIMENSIONS_MAX][BlockLimits.BLOCK_ROWS_MAX];

  private NumberFrameDecoder() {}

  /** Unpacks a frame of {@code size} bytes that holds {@code total}. Any thread. */
  static void unpack(byte[] frame, int size, byte[] target, int at, int total) {
    NumberFrameDecoder idle = IDLE.poll();
    NumberFrameDecoder frames = idle == null ? new NumberFrameDecoder() : idle;
    try {
      frames.decoder.open(MemorySegment.ofArray(frame), 1, size - 1L);
      frames.decode(target, at, at + total);
    } finally {
      frames.decoder.forget();
      var _ = IDLE.offer(frames);
    }
  }

  private void decode(byte[] target, int start, int end) {
    DecodeCursor cursor = decoder.cursor();
    int oid = cursor.getCount(Integer.MAX_VALUE);
    NumberElements elements = FramedArrays.elementsOf(oid);
    if (elements == null) {
      throw Corruption.of("type of elements");
    }
    boolean isByPosition = cursor.getCount(1) == 1;
    arrays.begin(elements);
    var headers = ByteBuffer.wrap(target, start, end - start);
    for (int array = 0, count = readShapes(); array < count; array++) {
      writeHeader(array, oid, elements, headers);
    }
    Corruption.check(!headers.hasRemaining(), "sizes of arrays");
    if (isByPosition) {
      Corruption.check(arrays.areAlike(), "sizes of arrays");
      arrays.runByPosition();
    }
    writeElements(elements, elements.kind() == longs.kind() ? longs : doubles, target);
    Corruption.check(cursor.remaining() == 0, "elements of arrays");
  }

  /** Fills the {@link #shapes}, and returns the number of arrays. */
  private int readShapes() {
    int count = readBlock(longs);
    int dimensionsMax = 0;
    for (int i = 0; i < count; i++) {
      long dimensions = longs.getLong(i);
      Corruption.check(dimensions >= 0 && dimensions <= ArrayValue.DIMENSIONS_MAX, "dimensions");
      shapes[0][i] = (int) dimensions;
      dimensionsMax = Math.max(dimensionsMax, (int) dimensions);
    }
    for (int word = 1; word <= 2 * dimensionsMax; word++) {
      Corruption.check(readBlock(longs) == count, "shapes of arrays");
      for (int i = 0; i < count; i++) {
        shapes[word][i] = (int) longs.getLong(i);
      }
    }
    return count;
  }

  /** Writes what precedes an array's elements, and goes on behind the room for these. */
  private void writeHeader(int array, int oid, NumberElements elements, ByteBuffer target) {
    int dimensions = shapes[0][array];
    Corruption.check(
        ArrayValue.HEADER_BYTES + 8 * dimensions <= target.remaining(), "sizes of arrays");
    target.putInt(dimensions).putInt(0).putInt(oid);
    long count = dimensions == 0 ? 0 : 1;
    for (int word = 1; word < 2 * dimensions; word += 2) {
      target.putInt(shapes[word][array]).putInt(shapes[word + 1][array]);
      count *= shapes[word][array];
      Corruption.check(
          count > 0 && count <= target.remaining() / elements.stride(), "sizes of arrays");
    }
    arrays.add(target.position(), (int) count);
    target.position(target.position() + (int) count * elements.stride());
  }

  private void writeElements(NumberElements elements, Vector values, byte[] target) {
    int filled = 0;
    int taken = 0;
    for (int run = 0; run < arrays.runCount(); run++) {
      for (int done = 0, length = arrays.lengthOf(run); done < length; ) {
        if (taken == filled) {
          filled = readBlock(values);
          taken = 0;
        }
        int count = Math.min(length - done, filled - taken);
        elements.write(values, taken, count, target, arrays.placeOf(run, done), arrays.step());
        done += count;
        taken += count;
      }
    }
    Corruption.check(taken == filled, "elements of arrays");
  }

  /** Decodes the next block, and returns its number of values. */
  private int readBlock(Vector values) {
    decoder.decode(null, values);
    Corruption.check(!values.mayHaveNulls(), "NULL among elements");
    return decoder.rows();
  }
}
