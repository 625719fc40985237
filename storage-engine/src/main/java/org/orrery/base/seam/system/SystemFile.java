package org.orrery.base.seam.system;

import java.io.IOException;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore.Mode;
import org.orrery.base.seam.StoredFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open file of the machine. An interrupt neither ends an operation nor closes the file, and is
 * left for the thread's next wait.
 *
 * <p>The JDK closes a {@code FileChannel} for all its users when one of them is interrupted, and by
 * then the file's name may be gone, or another file's. An {@link AsynchronousFileChannel} ignores
 * interrupts, and here does its work on the calling thread.
 */
final class SystemFile implements StoredFile {

  private static final Logger LOG = LoggerFactory.getLogger(SystemFile.class);

  /**
   * Linux caches a file in pieces as large as the writes that filled it, and each later write and
   * sync of a few bytes goes through all blocks of their piece.
   */
  private static final int ZERO_BYTES = 32 << 10;

  private static final ExecutorService CALLER = new CallingThread();

  /** Closes the files that nobody has closed, as the JDK does for a {@code FileChannel}. */
  private static final Cleaner FORGOTTEN = Cleaner.create();

  private final Path path;
  private final boolean isWritable;
  private final AsynchronousFileChannel channel;
  private final Cleaner.Cleanable cleanable;

  /** Orders {@link #passCache} and {@link #close}. */
  private final ReentrantLock closing = new ReentrantLock();

  /** Null until {@link #passCache}. */
  private volatile @Nullable UncachedChannel uncached;

  private SystemFile(Path path, boolean isWritable, AsynchronousFileChannel channel) {
    this.path = path;
    this.isWritable = isWritable;
    this.channel = channel;
    this.cleanable = FORGOTTEN.register(this, () -> closeForgotten(channel));
  }

  private static void closeForgotten(AsynchronousFileChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      LOG.debug("file.not_closed", e);
    }
  }

  /** Safe only without completion handlers, which could nest without end. */
  private static final class CallingThread extends AbstractExecutorService {
    @Override
    public void execute(Runnable task) {
      task.run();
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return false;
    }

    @Override
    public boolean isTerminated() {
      return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return false;
    }
  }

  /**
   * Opens or creates a file.
   *
   * @param modes what permissions a new file gets
   */
  static SystemFile open(Path path, Mode mode, FileModes modes) throws IOException {
    Set<OpenOption> options =
        switch (mode) {
          case READ -> Set.of(StandardOpenOption.READ);
          case WRITE -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
          case CREATE ->
              Set.of(
                  StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
        };
    AsynchronousFileChannel channel =
        mode == Mode.CREATE
            ? AsynchronousFileChannel.open(path, options, CALLER, modes.forFile())
            : AsynchronousFileChannel.open(path, options, CALLER);
    return new SystemFile(path, mode != Mode.READ, channel);
  }

  /** Makes the names in a directory durable. */
  static void syncDirectory(Path directory) throws IOException {
    try (var names =
        AsynchronousFileChannel.open(directory, Set.of(StandardOpenOption.READ), CALLER)) {
      names.force(true);
    }
  }

  /** The bytes that a read or a write has moved. */
  private int count(Future<Integer> done) throws IOException {
    try {
      return done.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException("the calling thread has done the work, so nobody waits", e);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  @Override
  public int read(long offset, ByteBuffer target) throws IOException {
    int start = target.position();
    UncachedChannel past = uncached;
    if (past != null) {
      past.read(offset, target);
    }
    while (target.hasRemaining()) {
      int before = target.position();
      long beginNanos = System.nanoTime();
      int count = count(channel.read(target, offset + before - start));
      DiskWaits.note(System.nanoTime() - beginNanos);
      if (count < 0) {
        return before == start ? -1 : before - start;
      }
    }
    return target.position() - start;
  }

  @Override
  public void write(long offset, ByteBuffer source) throws IOException {
    int start = source.position();
    UncachedChannel past = uncached;
    if (past != null) {
      past.write(offset, source);
    }
    while (source.hasRemaining()) {
      try {
        int _ = count(channel.write(source, offset + source.position() - start));
      } catch (IOException e) {
        throw recognisable(e, source.remaining());
      }
    }
  }

  @Override
  public void passCache() {
    closing.lock();
    try {
      if (uncached == null && channel.isOpen()) {
        uncached = UncachedChannel.open(path, isWritable);
      }
    } finally {
      closing.unlock();
    }
  }

  /** A full disk is told by its message, which the C library may have translated. */
  private IOException recognisable(IOException error, int bytes) {
    try {
      if (!DiskErrors.isDiskFull(error) && Files.getFileStore(path).getUsableSpace() < bytes) {
        return new IOException(DiskErrors.DISK_FULL, error);
      }
    } catch (IOException e) {
      error.addSuppressed(e);
    }
    return error;
  }

  @Override
  public void sync() throws IOException {
    try {
      channel.force(false);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  @Override
  public long length() throws IOException {
    try {
      return channel.size();
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /**
   * Writes zeros from the present end: the only portable way to make the file system allocate, and
   * what keeps later writes from changing its metadata.
   */
  @Override
  public void preallocate(long length) throws IOException {
    long at = length();
    ByteBuffer zeros = ByteBuffer.allocateDirect(Math.clamp(length - at, 0, ZERO_BYTES));
    while (at < length) {
      zeros.clear().limit((int) Math.min(zeros.capacity(), length - at));
      int count = zeros.remaining();
      write(at, zeros);
      at += count;
    }
  }

  @Override
  public void close() throws IOException {
    closing.lock();
    try (var _ = uncached) {
      uncached = null;

      channel.close();
      cleanable.clean();
    } finally {
      closing.unlock();
    }
  }
}
