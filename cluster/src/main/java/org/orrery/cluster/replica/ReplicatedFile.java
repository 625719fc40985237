package org.orrery.cluster.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.orrery.base.seam.StoredFile;

/**
 * A file that the engine which leads writes. Gathers what follows each other until it is synced.
 */
final class ReplicatedFile implements StoredFile {

  /** A change is at most that long: what waits behind it waits for the network. */
  static final int PIECE_BYTES = 256 << 10;

  private static final int FIRST_BYTES = 4 << 10;

  private final ReplicatedFiles files;

  /** The file as all have it. */
  private final StoredFile present;

  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private Path path;

  /** False once the file was removed or replaced: what is written to it then is for nobody. */
  @GuardedBy("lock")
  private boolean isNamed = true;

  /** Bytes that nobody has been told of. */
  @GuardedBy("lock")
  private byte[] gathered = {};

  @GuardedBy("lock")
  private int count;

  /** Where they go. */
  @GuardedBy("lock")
  private long offset;

  /** Bytes that the file has once all changes are made. */
  @GuardedBy("lock")
  private long length;

  /** The latest proposal. It is done after the earlier ones, and fails if one of them has. */
  @GuardedBy("lock")
  private CompletableFuture<?> proposed = CompletableFuture.completedFuture(null);

  ReplicatedFile(ReplicatedFiles files, Path path, StoredFile present) throws IOException {
    this.files = files;
    this.path = path;
    this.present = present;
    this.length = present.length();
  }

  @Override
  public int read(long from, ByteBuffer target) throws IOException {
    settle();
    return present.read(from, target);
  }

  @Override
  public void write(long at, ByteBuffer source) throws IOException {
    lock.lock();
    try {
      long end = at + source.remaining();
      if (end > length) {
        files.requireRoom(source.remaining());
        length = end;
      }
      if (at != offset + count) {
        propose();
        offset = at;
      }
      while (source.hasRemaining()) {
        gather(source);
      }
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void gather(ByteBuffer source) {
    int more = Math.min(source.remaining(), PIECE_BYTES - count);
    if (count + more > gathered.length) {
      int bytes = Math.max(count + more, Math.max(FIRST_BYTES, 2 * gathered.length));
      gathered = Arrays.copyOf(gathered, Math.min(PIECE_BYTES, bytes));
    }
    source.get(gathered, count, more);
    count += more;
    if (count == PIECE_BYTES) {
      propose();
    }
  }

  /** Proposes what was gathered. */
  @GuardedBy("lock")
  private void propose() {
    if (count == 0) {
      return;
    }
    if (isNamed) {
      ByteBuffer bytes = ByteBuffer.wrap(gathered, 0, count);
      proposed = files.propose(new Change.Write(path, offset, bytes));
    }
    offset += count;
    count = 0;
  }

  /** Has all that was written made everywhere. */
  void settle() throws IOException {
    files.awaitMade(proposeAll());
  }

  private CompletableFuture<?> proposeAll() {
    lock.lock();
    try {
      propose();
      return proposed;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Does not wait until the file here is changed. That may come after another file's rename, zeros
   * or removal, each of which can take a tenth of a second.
   */
  @Override
  public void sync() throws IOException {
    CompletableFuture<?> made = proposeAll();
    ReplicatedFiles.await(made.isDone() ? made : files.whenDurable());
  }

  /** Gives the file another name, by which it is written from now on. */
  void rename(Change.Rename change) throws IOException {
    lock.lock();
    try {
      propose();
      files.agree(change);
      path = change.to();
    } finally {
      lock.unlock();
    }
  }

  /** The file is about to be removed or replaced. */
  void unname() {
    lock.lock();
    try {
      propose();
      isNamed = false;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public long length() throws IOException {
    settle();
    return present.length();
  }

  @Override
  public void preallocate(long bytes) throws IOException {
    lock.lock();
    try {
      if (bytes > length && isNamed) {
        files.requireRoom((int) Math.min(Integer.MAX_VALUE, bytes - length));
        propose();
        files.agree(new Change.Preallocate(path, bytes));
        length = bytes;
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() throws IOException {
    try {
      // Closing promises nothing, and an engine whose term is over must get all its files closed.
      files.awaitMade(proposeAll().exceptionally(_ -> null));
    } finally {
      lock.lock();
      try {
        files.closed(path, this);
      } finally {
        lock.unlock();
      }
      present.close();
    }
  }
}
