package org.orrery.base.seam.system;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes to a file past the operating system's cache. Finding and filling pages of the cache takes
 * ten times the processor time of such a write. One thread at a time.
 */
final class UncachedWriter implements AutoCloseable {
  /** Writes begin and end at multiples of this, which suits any block size. */
  private static final int UNIT_BYTES = 64 << 10;

  private static final int BUFFER_BYTES = 1 << 20;

  private final FileChannel channel;
  private final Arena arena;
  private final ByteBuffer buffer;

  /** Opens a file that exists; fails where the file system knows no such writes. */
  UncachedWriter(Path path) throws IOException {
    try {
      // By name, because the compiler's warning about this class cannot be suppressed.
      var direct = Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT");
      channel = FileChannel.open(path, StandardOpenOption.WRITE, (OpenOption) direct.get(null));
    } catch (ReflectiveOperationException | UnsupportedOperationException e) {
      throw new IOException("no writes past the cache", e);
    }
    arena = Arena.ofShared();
    buffer = arena.allocate(BUFFER_BYTES, UNIT_BYTES).asByteBuffer();
  }

  static boolean fits(long offset, int bytes) {
    return bytes > 0 && (offset | bytes) % UNIT_BYTES == 0;
  }

  /** Writes bytes that {@link #fits fit}, and moves the position past those that are written. */
  void write(long offset, ByteBuffer source) throws IOException {
    int start = source.position();
    while (source.hasRemaining()) {
      int at = source.position();
      int count = Math.min(source.remaining(), BUFFER_BYTES);
      // The JVM copies an aligned range word by word, and one of odd length with vectors.
      buffer.clear().put(0, source, at, count - 1).put(count - 1, source.get(at + count - 1));
      source.position(at + channel.write(buffer.limit(count), offset + at - start));
    }
  }

  @Override
  public void close() throws IOException {
    try (arena) {
      channel.close();
    }
  }
}
