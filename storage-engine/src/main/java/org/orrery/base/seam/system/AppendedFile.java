package org.orrery.base.seam.system;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.StoredFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that is appended to and synced in turns. Short appends wait in a copy of its last pages,
 * and their sync writes them past the cache with one call that returns when they are durable
 * ({@code O_DIRECT}, {@code O_DSYNC}). That takes less time and processor time than a write to the
 * cache and {@code fdatasync}.
 *
 * <p>Such a call makes only its own pages durable. So bytes are held only while the cache has
 * nothing that still needs a sync, and a write to the cache first hands over what is held. The two
 * ways never write at the same time.
 *
 * <p>Threads: one writer at a time, and any number that sync.
 */
final class AppendedFile implements StoredFile {
  private static final Logger LOG = LoggerFactory.getLogger(AppendedFile.class);

  private static final int PAGE_BYTES = 4 << 10;
  private static final int HELD_BYTES_MAX = 64 << 10;

  /** The value of {@link #start} while no page is known. */
  private static final long NOWHERE = -1;

  /** The same file, through the cache. */
  private final StoredFile cached;

  /** The same file, for whole pages that are durable when their write returns. */
  private final StoredFile direct;

  /** Writes of whole pages must not make the file longer. */
  private final long fileBytes;

  /** Held during a sync of either way, so that none returns before an earlier one. */
  private final ReentrantLock syncing = new ReentrantLock();

  @GuardedBy("syncing")
  private final ByteBuffer outgoing =
      ByteBuffer.allocateDirect(HELD_BYTES_MAX + PAGE_BYTES).alignedSlice(PAGE_BYTES);

  @GuardedBy("syncing")
  private boolean hasWorked;

  /** A failed sync has dropped the pages that it took, so no later one may succeed. */
  @GuardedBy("syncing")
  private @Nullable IOException failure;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition written = lock.newCondition();

  /** The file's content from {@link #start} on, as far as {@link #length} says. */
  @GuardedBy("lock")
  private final byte[] pages = new byte[HELD_BYTES_MAX];

  @GuardedBy("lock")
  private long start = NOWHERE;

  @GuardedBy("lock")
  private int length;

  /** Whether {@link #pages} has bytes that the operating system has not seen. */
  @GuardedBy("lock")
  private boolean isHolding;

  /** Whether something was written to the cache since its last sync began. */
  @GuardedBy("lock")
  private boolean isCacheUnsynced = true;

  @GuardedBy("lock")
  private boolean isWriting;

  @GuardedBy("lock")
  private boolean isUsable = true;

  /** A file of {@code fileBytes} with two handles. */
  AppendedFile(StoredFile cached, StoredFile direct, long fileBytes) {
    this.cached = cached;
    this.direct = direct;
    this.fileBytes = fileBytes;
  }

  /** Wraps an open file; returns that file itself where it cannot be written in this way. */
  static StoredFile of(StoredFile cached, Path path, long fileBytes) {
    // Elsewhere O_DSYNC may promise less than a sync: macOS leaves the bytes in the disk's cache.
    if (!"Linux".equals(System.getProperty("os.name"))) {
      return cached;
    }
    try {
      return new AppendedFile(cached, SystemFile.openDirect(path), fileBytes);
    } catch (IOException | UnsupportedOperationException e) {
      LOG.debug("file.cache_not_passed", e);
      return cached;
    }
  }

  @Override
  public int read(long offset, ByteBuffer target) throws IOException {
    return cached.read(offset, target);
  }

  @Override
  public void writeForSync(long offset, ByteBuffer source) throws IOException {
    if (!hold(offset, source)) {
      write(offset, source);
    }
  }

  private boolean hold(long offset, ByteBuffer source) throws IOException {
    lock.lock();
    try {
      long end = offset + source.remaining();
      long first = start == NOWHERE ? offset & -PAGE_BYTES : start;
      boolean follows = start == NOWHERE || (offset >= start && offset <= start + length);
      if (!isUsable
          || isCacheUnsynced
          || !follows
          || !source.hasRemaining()
          || end - first > HELD_BYTES_MAX
          || wholePages(end) > fileBytes) {
        return false;
      }
      int before = (int) (offset - first);
      if (start == NOWHERE && cached.read(first, ByteBuffer.wrap(pages, 0, before)) != before) {
        return false;
      }
      start = first;
      length = (int) (end - first);
      source.get(pages, before, source.remaining());
      isHolding = true;
      return true;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void write(long offset, ByteBuffer source) throws IOException {
    handOver();
    cached.write(offset, source);
    noteUnsynced();
  }

  private void noteUnsynced() {
    lock.lock();
    try {
      isCacheUnsynced = true;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Puts the known pages into the cache, which else would read them from the disk to add a part.
   */
  private void handOver() throws IOException {
    lock.lock();
    try {
      while (isWriting) {
        written.awaitUninterruptibly();
      }
      if (start != NOWHERE) {
        cached.write(start, knownPages());
        isCacheUnsynced = true;
        isHolding = false;
        start = NOWHERE;
      }
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private ByteBuffer knownPages() {
    int end = (int) wholePages(length);
    Arrays.fill(pages, length, end, (byte) 0);
    return ByteBuffer.wrap(pages, 0, end);
  }

  private static long wholePages(long bytes) {
    return (bytes + PAGE_BYTES - 1) & -PAGE_BYTES;
  }

  @Override
  public void sync() throws IOException {
    syncing.lock();
    try {
      if (failure != null) {
        throw new IOException("an earlier sync of the file has failed", failure);
      }
      long offset = takeHeld();
      if (offset == NOWHERE || !writeOutgoing(offset)) {
        cached.sync();
      }
    } catch (IOException e) {
      failure = e;
      throw e;
    } finally {
      syncing.unlock();
    }
  }

  /** Copies the held pages to {@link #outgoing} and returns their offset; keeps the last one. */
  @GuardedBy("syncing")
  private long takeHeld() {
    lock.lock();
    try {
      if (!isHolding) {
        isCacheUnsynced = false;
        return NOWHERE;
      }
      long offset = start;
      outgoing.clear().put(knownPages()).flip();
      int done = (length - 1) & -PAGE_BYTES;
      System.arraycopy(pages, done, pages, 0, length - done);
      start += done;
      length -= done;
      isHolding = false;
      isWriting = true;
      return offset;
    } finally {
      lock.unlock();
    }
  }

  /** False when the pages had to go to the cache, and need its sync. */
  @GuardedBy("syncing")
  private boolean writeOutgoing(long offset) throws IOException {
    try {
      direct.write(offset, outgoing);
      hasWorked = true;
      return true;
    } catch (IOException e) {
      // Some file systems refuse only now. An error of the disk comes again with the cache's sync.
      if (hasWorked) {
        throw e;
      }
      LOG.debug("file.cache_not_passed", e);
      cached.write(offset, outgoing.rewind());
      giveUp();
      return false;
    } finally {
      endWriting();
    }
  }

  private void giveUp() throws IOException {
    lock.lock();
    try {
      isUsable = false;
      endWriting();
      handOver();
    } finally {
      lock.unlock();
    }
  }

  private void endWriting() {
    lock.lock();
    try {
      isWriting = false;
      written.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public long length() throws IOException {
    return cached.length();
  }

  @Override
  public void preallocate(long bytes) throws IOException {
    handOver();
    cached.preallocate(bytes);
    noteUnsynced();
  }

  /** Held bytes are lost, as they would be with the process. */
  @Override
  public void close() throws IOException {
    try (cached) {
      direct.close();
    }
  }
}
