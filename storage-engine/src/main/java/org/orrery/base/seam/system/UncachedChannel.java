package org.orrery.base.seam.system;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes a file past the operating system's cache. Finding and filling pages of the cache
 * takes ten times the processor time, and pushes out what queries need. Each call moves its
 * buffer's position past the bytes that it has handled, and leaves the rest to an ordinary channel.
 * Any thread.
 */
final class UncachedChannel implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(UncachedChannel.class);

  /** Transfers begin and end at multiples of this, which suits any block size. */
  private static final int UNIT_BYTES = 64 << 10;

  private static final int BUFFER_BYTES = 1 << 20;

  private final FileChannel channel;
  private final Arena arena = Arena.ofShared();
  private final ReentrantLock lock = new ReentrantLock();

  /** Null until the first transfer. */
  @GuardedBy("lock")
  private @Nullable ByteBuffer buffer;

  /** False after a failure, and once closed. */
  @GuardedBy("lock")
  private boolean isUsable = true;

  /** Moves bytes at an offset through an empty aligned buffer of their length; how many. */
  private interface Transfer {
    int move(long offset, ByteBuffer aligned) throws IOException;
  }

  private UncachedChannel(FileChannel channel) {
    this.channel = channel;
  }

  /** Opens a file that exists; null where the file system knows no such transfers. */
  static @Nullable UncachedChannel open(Path path, boolean isWritable) {
    try {
      // By name, because the compiler's warning about this class cannot be suppressed.
      var direct = Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT");
      OpenOption use = isWritable ? StandardOpenOption.WRITE : StandardOpenOption.READ;
      return new UncachedChannel(
          FileChannel.open(path, StandardOpenOption.READ, use, (OpenOption) direct.get(null)));
    } catch (IOException | ReflectiveOperationException | UnsupportedOperationException e) {
      LOG.debug("file.cache_not_passed", e);
      return null;
    }
  }

  void read(long offset, ByteBuffer target) {
    transfer(
        offset,
        target,
        (at, aligned) -> {
          int count = Math.max(0, channel.read(aligned, at));
          copy(aligned, 0, target, target.position(), count);
          return count;
        });
  }

  void write(long offset, ByteBuffer source) {
    transfer(
        offset,
        source,
        (at, aligned) -> {
          copy(source, source.position(), aligned, 0, aligned.remaining());
          return channel.write(aligned, at);
        });
  }

  private void transfer(long offset, ByteBuffer bytes, Transfer transfer) {
    if (!bytes.hasRemaining() || (offset | bytes.remaining()) % UNIT_BYTES != 0) {
      return;
    }
    int start = bytes.position();
    lock.lock();
    try {
      for (boolean isWhole = true; isUsable && isWhole && bytes.hasRemaining(); ) {
        if (buffer == null) {
          buffer = arena.allocate(BUFFER_BYTES, UNIT_BYTES).asByteBuffer();
        }
        int wanted = Math.min(bytes.remaining(), BUFFER_BYTES);
        int count = transfer.move(offset + bytes.position() - start, buffer.clear().limit(wanted));
        bytes.position(bytes.position() + count);
        isWhole = count == wanted;
      }
    } catch (IOException e) {
      // Some file systems refuse. Any other error comes again with the ordinary call, or the sync.
      LOG.debug("file.cache_not_passed", e);
      isUsable = false;
    } finally {
      lock.unlock();
    }
  }

  /** The JVM copies an aligned range word by word, and one of odd length with vectors. */
  private static void copy(ByteBuffer source, int from, ByteBuffer target, int to, int count) {
    if (count > 0) {
      target.put(to, source, from, count - 1).put(to + count - 1, source.get(from + count - 1));
    }
  }

  /** Once. */
  @Override
  public void close() throws IOException {
    lock.lock();
    try (arena) {
      isUsable = false;
      channel.close();
    } finally {
      lock.unlock();
    }
  }
}
