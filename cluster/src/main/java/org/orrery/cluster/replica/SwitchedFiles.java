package org.orrery.cluster.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.AwayBytes;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;

/**
 * The files of a server that is alone and may become a cluster's first node. They are the machine's
 * own until {@link #switchTo}; the engine notices nothing but a short wait. Safe for all threads.
 */
public final class SwitchedFiles implements FileStore {

  /** Shared by whatever changes files, and taken alone by the switch. */
  private final StampedLock switching = new StampedLock();

  private final Set<Writer> writers = ConcurrentHashMap.newKeySet();

  /** Open files that still have their names. */
  private final Map<Path, List<Reader>> readers = new ConcurrentHashMap<>();

  private final FileStore local;
  private volatile FileStore current;
  private volatile @Nullable IOException syncFailure;

  public SwitchedFiles(FileStore local) {
    this.local = local;
    this.current = local;
  }

  /** Something that is done with files. */
  public interface Work<T> {
    T run() throws IOException;
  }

  /**
   * Makes all that was written durable, and goes on with another view of the same files.
   *
   * @param next makes that view while no file changes
   */
  public void switchTo(SharedFiles shared, Work<FileStore> next) throws IOException {
    long stamp = switching.writeLock();
    try {
      syncAll(shared);
      current = next.run();
      for (Writer writer : writers) {
        Path path = writer.path;
        if (path != null) {
          // If the opening fails, the writer is left with a closed file and changes nothing.
          writer.file.close();
          writer.file = current.open(path, Mode.WRITE);
        }
      }
      for (List<Reader> all : readers.values()) {
        for (Reader reader : all) {
          reader.reopen();
        }
      }
      readers.clear();
    } finally {
      switching.unlockWrite(stamp);
    }
  }

  private void syncAll(SharedFiles shared) throws IOException {
    try {
      for (Writer writer : writers) {
        writer.file.sync();
      }
      shared.syncNames(current);
    } catch (IOException e) {
      syncFailure = e;
      throw e;
    }
  }

  /** The system reports lost writes once. If the switch has heard of them, their writer has not. */
  private void requireNothingLost() throws IOException {
    IOException failure = syncFailure;
    if (failure != null) {
      throw new IOException("an earlier sync has failed", failure);
    }
  }

  private <T> T between(Work<T> work) throws IOException {
    long stamp = switching.readLock();
    try {
      return work.run();
    } finally {
      switching.unlockRead(stamp);
    }
  }

  @Override
  public StoredFile open(Path file, Mode mode) throws IOException {
    if (mode == Mode.READ) {
      return current.equals(local) ? between(() -> openReader(file)) : current.open(file, mode);
    }
    return between(
        () -> {
          var writer = new Writer(file, current.open(file, mode));
          writers.add(writer);
          return writer;
        });
  }

  private StoredFile openReader(Path file) throws IOException {
    var reader = new Reader(file, current.open(file, Mode.READ));
    readers.compute(
        file,
        (_, all) -> {
          List<Reader> more = all == null ? new ArrayList<>(1) : all;
          more.add(reader);
          return more;
        });
    return reader;
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    boolean _ =
        between(
            () -> {
              current.createDirectories(directory);
              return true;
            });
  }

  @Override
  public List<Path> list(Path directory) throws IOException {
    return current.list(directory);
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    boolean _ =
        between(
            () -> {
              current.rename(from, to);
              moved(to, null);
              moved(from, to);
              return true;
            });
  }

  private void moved(Path from, @Nullable Path to) {
    readers.remove(from);
    for (Writer writer : writers) {
      if (from.equals(writer.path)) {
        writer.path = to;
      }
    }
  }

  @Override
  public boolean delete(Path file) throws IOException {
    return between(
        () -> {
          boolean wasThere = current.delete(file);
          moved(file, null);
          return wasThere;
        });
  }

  @Override
  public void syncDirectory(Path directory) throws IOException {
    current.syncDirectory(directory);
    requireNothingLost();
  }

  @Override
  public AutoCloseable lock(Path file) throws IOException {
    return current.lock(file);
  }

  @Override
  public void requireOwned() {
    current.requireOwned();
  }

  @Override
  public boolean restore(Path file, long bytes, int crc) {
    return current.restore(file, bytes, crc);
  }

  @Override
  public boolean replaceDamaged(Path file) {
    return current.replaceDamaged(file);
  }

  @Override
  public boolean isAway(Path file) {
    return current.isAway(file);
  }

  @Override
  public long awayReads() {
    return current.awayReads();
  }

  @Override
  public boolean takeDiskWait() {
    return current.takeDiskWait();
  }

  @Override
  public long freeBytes() throws IOException {
    return current.freeBytes();
  }

  @Override
  public long volumeBytes() throws IOException {
    return current.volumeBytes();
  }

  /**
   * A file that was opened for reading before the switch. It is opened again then, or the machine's
   * handle would hold the space of a copy that the node gives up.
   */
  private final class Reader implements StoredFile {
    private final Path path;
    private volatile StoredFile file;

    Reader(Path path, StoredFile file) {
      this.path = path;
      this.file = file;
    }

    void reopen() throws IOException {
      StoredFile before = file;
      try {
        file = current.open(path, Mode.READ);
      } catch (NoSuchFileException _) {
        // Somebody has removed the file from outside; the handle still has its bytes.
        return;
      }
      before.close();
    }

    @Override
    public int read(long offset, ByteBuffer target) throws IOException {
      StoredFile used = file;
      int start = target.position();
      try {
        return used.read(offset, target);
      } catch (IOException e) {
        if (used.equals(file)) {
          throw e;
        }
        return file.read(offset, target.position(start));
      }
    }

    @Override
    public long length() throws IOException {
      return between(() -> file.length());
    }

    @Override
    public void passCache() {
      file.passCache();
    }

    @Override
    public @Nullable AwayBytes away() {
      return file.away();
    }

    @Override
    public void write(long offset, ByteBuffer source) throws IOException {
      file.write(offset, source);
    }

    @Override
    public void sync() throws IOException {
      file.sync();
    }

    @Override
    public void preallocate(long length) throws IOException {
      file.preallocate(length);
    }

    @Override
    public void close() throws IOException {
      boolean _ =
          between(
              () -> {
                readers.computeIfPresent(
                    path, (_, all) -> all.remove(this) && all.isEmpty() ? null : all);
                file.close();
                return true;
              });
    }
  }

  /** A file that is open for writing. */
  private final class Writer implements StoredFile {

    /** Null once the file has lost its name. */
    private volatile @Nullable Path path;

    private StoredFile file;

    Writer(Path path, StoredFile file) {
      this.path = path;
      this.file = file;
    }

    @Override
    public int read(long offset, ByteBuffer target) throws IOException {
      return between(() -> file.read(offset, target));
    }

    @Override
    public void write(long offset, ByteBuffer source) throws IOException {
      long stamp = switching.readLock();
      try {
        file.write(offset, source);
      } finally {
        switching.unlockRead(stamp);
      }
    }

    @Override
    public void sync() throws IOException {
      long stamp = switching.readLock();
      try {
        requireNothingLost();
        file.sync();
      } finally {
        switching.unlockRead(stamp);
      }
    }

    @Override
    public long length() throws IOException {
      return between(() -> file.length());
    }

    @Override
    public void preallocate(long length) throws IOException {
      boolean _ =
          between(
              () -> {
                file.preallocate(length);
                return true;
              });
    }

    @Override
    public void close() throws IOException {
      boolean _ =
          between(
              () -> {
                boolean wasOpen = writers.remove(this);
                file.close();
                return wasOpen;
              });
    }
  }
}
