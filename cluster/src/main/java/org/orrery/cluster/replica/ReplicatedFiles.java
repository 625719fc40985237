package org.orrery.cluster.replica;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;

/**
 * The files of the engine that leads. Whatever it changes is agreed on first; names change at once,
 * content when it is synced, or read by others, or much of it has gathered. A reader sees what was
 * written before it opened the file. Safe for all threads.
 */
final class ReplicatedFiles implements FileStore {

  /** Bytes on their way to the replicas. */
  private static final int UNDER_WAY_BYTES_MAX = 16 << 20;

  /**
   * Of these, the whole pieces of long writes. A commit is agreed on after all that is under way,
   * so with more a merge would make it wait for tenths of a second.
   */
  static final int PIECES_UNDER_WAY_MAX = 8;

  /** A longer write is made at once, because the next may wait for its room. */
  private static final int BATCHED_BYTES_MAX = 16 << 10;

  /** What others of the machine may need until a change is made. */
  private static final long FREE_BYTES_MIN = 32 << 20;

  private final FileStore local;
  private final Agreement agreement;
  private final Semaphore room = new Semaphore(UNDER_WAY_BYTES_MAX);

  /** Fair, so that a merge does not keep the log's pieces waiting. */
  private final Semaphore pieces = new Semaphore(PIECES_UNDER_WAY_MAX, true);

  /** Files that are open for writing. */
  private final Map<Path, ReplicatedFile> written = new ConcurrentHashMap<>();

  /**
   * Files of a replica that leads.
   *
   * @param local where agreed changes are made, and read
   */
  ReplicatedFiles(FileStore local, Agreement agreement) {
    this.local = local;
    this.agreement = agreement;
  }

  @Override
  public StoredFile open(Path file, Mode mode) throws IOException {
    if (mode == Mode.CREATE) {
      if (exists(file)) {
        throw new FileAlreadyExistsException(file.toString());
      }
      agree(new Change.Create(file));
    }
    ReplicatedFile writer = written.get(file);
    if (writer != null) {
      writer.settle();
    }
    StoredFile present = present(file);
    if (mode == Mode.READ) {
      return present;
    }
    var opened = new ReplicatedFile(this, file, present);
    written.put(file, opened);
    return opened;
  }

  private StoredFile present(Path file) throws IOException {
    try {
      return local.open(file, Mode.READ);
    } catch (NoSuchFileException e) {
      // The next leader may have removed it, which is not damage.
      throw agreement.isOver() ? failed(e) : e;
    }
  }

  private boolean exists(Path file) throws IOException {
    try {
      local.open(file, Mode.READ).close();
      return true;
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    agree(new Change.Directories(directory));
  }

  @Override
  public List<Path> list(Path directory) throws IOException {
    return local.list(directory);
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    if (!exists(from)) {
      throw new NoSuchFileException(from.toString());
    }
    unname(to);
    ReplicatedFile open = written.remove(from);
    var change = new Change.Rename(from, to);
    if (open == null) {
      agree(change);
    } else {
      open.rename(change);
      written.put(to, open);
    }
  }

  @Override
  public boolean delete(Path file) throws IOException {
    if (!exists(file)) {
      return false;
    }
    unname(file);
    agree(new Change.Delete(file));
    return true;
  }

  /** A file is about to lose its name, by which alone replicas know it. */
  private void unname(Path file) {
    ReplicatedFile writer = written.remove(file);
    if (writer != null) {
      writer.unname();
    }
  }

  /** Names are agreed on when they change. */
  @Override
  public void syncDirectory(Path directory) {}

  @Override
  public AutoCloseable lock(Path file) throws IOException {
    return local.lock(file);
  }

  @Override
  public void requireOwned() {
    agreement.requireLeading();
  }

  @Override
  public boolean restore(Path file, long bytes, int crc) {
    return agreement.restore(file, bytes, crc);
  }

  @Override
  public boolean replaceDamaged(Path file) {
    return agreement.replaceDamaged(file);
  }

  @Override
  public boolean isAway(Path file) {
    return local.isAway(file);
  }

  @Override
  public long awayReads() {
    return local.awayReads();
  }

  @Override
  public boolean takeDiskWait() {
    return local.takeDiskWait();
  }

  @Override
  public long freeBytes() throws IOException {
    return Math.min(local.freeBytes(), agreement.room().scaledBytes());
  }

  @Override
  public long volumeBytes() throws IOException {
    return local.volumeBytes();
  }

  /** Checks that a write which makes a file longer has room, while it can still be refused. */
  void requireRoom(int bytes) throws IOException {
    if (Math.min(local.freeBytes(), agreement.room().freeBytes()) < FREE_BYTES_MIN + bytes) {
      throw new IOException(DiskErrors.DISK_FULL);
    }
  }

  void closed(Path file, ReplicatedFile writer) {
    written.remove(file, writer);
  }

  /** Has a change made everywhere. */
  void agree(Change change) throws IOException {
    awaitMade(agreement.propose(change));
  }

  /** Waits until a proposed change is made here too. */
  void awaitMade(CompletableFuture<?> proposed) throws IOException {
    if (!proposed.isDone()) {
      agreement.hurry();
    }
    await(proposed);
  }

  /** As {@link Agreement#whenDurable}. */
  CompletableFuture<?> whenDurable() {
    return agreement.whenDurable();
  }

  /** Proposes a write, first waiting while too much is under way. */
  CompletableFuture<?> propose(Change.Write write) {
    int bytes = Math.min(UNDER_WAY_BYTES_MAX, write.bytes().remaining());
    boolean isPiece = bytes == ReplicatedFile.PIECE_BYTES;
    if (isPiece) {
      pieces.acquireUninterruptibly();
    }
    room.acquireUninterruptibly(bytes);
    CompletableFuture<?> proposed;
    try {
      proposed = agreement.propose(write);
    } catch (RuntimeException e) {
      release(bytes, isPiece);
      throw e;
    }
    if (bytes > BATCHED_BYTES_MAX) {
      agreement.hurry();
    }
    return proposed.whenComplete((_, _) -> release(bytes, isPiece));
  }

  private void release(int bytes, boolean isPiece) {
    room.release(bytes);
    if (isPiece) {
      pieces.release();
    }
  }

  /** Waits for an agreement, also when interrupted: what was proposed cannot be taken back. */
  static void await(CompletableFuture<?> agreed) throws IOException {
    boolean wasInterrupted = false;
    try {
      while (true) {
        try {
          agreed.get();
          return;
        } catch (InterruptedException _) {
          wasInterrupted = true;
        } catch (ExecutionException e) {
          throw failed(e.getCause());
        }
      }
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static IOException failed(@Nullable Throwable cause) {
    return new IOException(DiskErrors.TAKEN_OVER, cause);
  }
}
