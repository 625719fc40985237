package org.orrery.storage.codec;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.zip.CRC32C;
import org.orrery.data.PackedBytes;

/**
 * A frame of {@link BytesEncoder#FRAMES} that holds one long string. It goes from block to block
 * without being compressed again.
 */
final class StringFrame implements PackedBytes {

  /** A string of this length gets a frame of its own. Shorter ones compress better together. */
  static final int BYTES_MIN = 8 << 10;

  /**
   * Making a context takes nearly as long as decompressing a block of names. A context has 160 kB
   * outside the heap, and keeps nothing from one frame to the next.
   */
  private static final Queue<ZstdDecompressCtx> IDLE_CONTEXTS = new ArrayBlockingQueue<>(16);

  /** A frame of zstd or of numbers, or the string itself when that is no longer. */
  private final byte[] frame;

  private final int length;

  StringFrame(byte[] frame, int length) {
    this.frame = frame;
    this.length = length;
  }

  @Override
  public int length() {
    return length;
  }

  @Override
  public void unpack(byte[] target, int at) {
    if (frame.length == length) {
      System.arraycopy(frame, 0, target, at, length);
    } else {
      decompress(frame, frame.length, target, at, length);
    }
  }

  /** Length of the frame in bytes. */
  int size() {
    return frame.length;
  }

  /** A number that equal frames share, computed with {@code crc}. */
  long checksum(CRC32C crc) {
    crc.reset();
    crc.update(frame);
    return crc.getValue();
  }

  /** Appends the frame and returns its length. */
  int writeTo(EncodeBuffer target) {
    target.putBytes(frame, 0, frame.length);
    return frame.length;
  }

  /** Whether the string is held as the numbers of an array. */
  boolean isOfNumbers() {
    return frame.length != length && isOfNumbers(frame, frame.length);
  }

  private static boolean isOfNumbers(byte[] frame, int size) {
    return size > 0 && frame[0] == FramedArrays.MARK;
  }

  /** Decompresses a frame of {@code size} bytes that holds {@code total} bytes. */
  static void decompress(byte[] frame, int size, byte[] target, int at, int total) {
    if (isOfNumbers(frame, size)) {
      NumberFrameDecoder.unpack(frame, size, target, at, total);
      return;
    }
    ZstdDecompressCtx idle = IDLE_CONTEXTS.poll();
    ZstdDecompressCtx context = idle == null ? new ZstdDecompressCtx() : idle;
    try {
      long written = context.decompressByteArray(target, at, total, frame, 0, size);
      Corruption.check(written == total, "compressed strings");
    } catch (ZstdException e) {
      throw Corruption.of("compressed strings").causedBy(e);
    } finally {
      if (!IDLE_CONTEXTS.offer(context)) {
        context.close();
      }
    }
  }
}
