package org.orrery.cluster.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.StoredFile;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.cluster.replica.CopyMessages.Listing;
import org.orrery.cluster.replica.CopyMessages.Piece;
import org.orrery.cluster.replica.CopyMessages.Wanted;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets other replicas copy this one's files while they change. A copy gets the names as they were
 * after one change. Contents may be newer: the copier makes all later changes again, which writes
 * the same bytes. A file that loses its name before it is copied is kept open. Any thread.
 */
final class FileSource {

  private static final Logger LOG = LoggerFactory.getLogger(FileSource.class);

  /** A copy that asks for nothing in this time is over. */
  private static final long IDLE_NANOS = 15_000_000_000L;

  private final FileStore files;
  private final SharedFiles shared;
  private final Clock clock;
  private final Rng rng;
  private final Map<Long, Copy> copies = new ConcurrentHashMap<>();

  /** The files hold no later change. */
  private volatile long reachedIndex;

  FileSource(FileStore files, SharedFiles shared, Clock clock, Rng rng) {
    this.files = files;
    this.shared = shared;
    this.clock = clock;
    this.rng = rng;
  }

  /** One replica's way through a listing. */
  private final class Copy {
    private final ReentrantLock lock = new ReentrantLock();
    private final long listedIndex;
    private final Set<Path> remaining;

    /** Null for a file that was not there. */
    private final Map<Path, @Nullable StoredFile> kept = new HashMap<>();

    private volatile long usedNanos = clock.nanos();

    Copy(long listedIndex, List<Path> listed) {
      this.listedIndex = listedIndex;
      remaining = new LinkedHashSet<>(listed);
    }

    /** The file that had a name at the listing; null when it is missing. */
    @Nullable StoredFile keep(Path path) throws IOException {
      lock.lock();
      try {
        if (remaining.contains(path) && !kept.containsKey(path)) {
          StoredFile file = openIfThere(path);
          kept.put(path, file);
          // Here, because no file loses its name before it is kept.
          if (file != null && file.length() >= CopyMessages.PIECE_BYTES) {
            file.passCache();
          }
        }
        return kept.get(path);
      } finally {
        lock.unlock();
      }
    }

    /** Lets go of the files before one, or of all for null; false when that is not to come. */
    boolean advanceTo(@Nullable Path path) throws IOException {
      lock.lock();
      try {
        usedNanos = clock.nanos();
        for (Iterator<Path> each = remaining.iterator(); each.hasNext(); each.remove()) {
          Path next = each.next();
          if (next.equals(path)) {
            return true;
          }
          StoredFile done = kept.remove(next);
          if (done != null) {
            done.close();
          }
        }
        return false;
      } finally {
        lock.unlock();
      }
    }
  }

  private @Nullable StoredFile openIfThere(Path path) throws IOException {
    try {
      return files.open(path, FileStore.Mode.READ);
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  /** Begins a copy. No change may be made meanwhile. */
  Listing list(RaftNode.Applied applied, long repeatedEnd) throws IOException {
    List<Path> names = shared.list(files);
    long copy = rng.nextLong() | 1;
    copies.put(copy, new Copy(applied.id().index(), names));
    return new Listing(copy, applied, names, repeatedEnd);
  }

  /** A change is about to be made. */
  void reaching(long index) {
    reachedIndex = index;
  }

  /** A file is about to lose its name. A copy that cannot keep it is over. */
  void leaving(Path path) {
    copies.forEach(
        (number, copy) -> {
          try {
            var _ = copy.keep(path);
          } catch (IOException e) {
            LOG.warn("cluster.copy_ended file={}", path, e);
            end(number);
          }
        });
  }

  Piece read(Wanted wanted) throws IOException {
    if (!shared.contains(wanted.file()) || wanted.offset() < 0) {
      throw new IOException("no such piece is shared");
    }
    if (wanted.copy() == CopyMessages.PRESENT) {
      // A node that repairs a file asks the file's keepers too.
      try (StoredFile file = files.isAway(wanted.file()) ? null : openIfThere(wanted.file())) {
        return read(file, wanted);
      }
    }
    Copy copy = copies.get(wanted.copy());
    if (copy == null || !copy.advanceTo(wanted.file())) {
      throw new IOException("the copy is over");
    }
    Piece piece = read(copy.keep(wanted.file()), wanted);
    if (!copies.containsKey(wanted.copy())) {
      throw new IOException("the copy is over");
    }
    return piece;
  }

  private Piece read(@Nullable StoredFile file, Wanted wanted) throws IOException {
    if (file == null) {
      return new Piece(-1, reachedIndex, Piece.room(0));
    }
    long length = file.length();
    ByteBuffer bytes = piece(file, wanted.offset(), length);
    boolean isKnown =
        wanted.digest().length > 0 && Arrays.equals(wanted.digest(), CopyMessages.digest(bytes));
    return new Piece(length, reachedIndex, isKnown ? Piece.room(0) : bytes);
  }

  /** The piece at an offset of a file of that length. */
  static ByteBuffer piece(StoredFile file, long offset, long length) throws IOException {
    ByteBuffer bytes = Piece.room(Math.clamp(length - offset, 0, CopyMessages.PIECE_BYTES));
    if (bytes.hasRemaining() && file.read(offset, bytes.duplicate()) < bytes.remaining()) {
      throw new IOException("a file has become shorter");
    }
    return bytes;
  }

  /** No present copy needs the changes up to this one: it is that of the oldest listing. */
  long unneededIndex() {
    return copies.values().stream()
        .mapToLong(copy -> copy.listedIndex)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Ends the copies that nobody goes on with. */
  void expire() {
    copies.forEach(
        (number, copy) -> {
          if (clock.nanos() - copy.usedNanos > IDLE_NANOS) {
            end(number);
          }
        });
  }

  /** Ends all copies: these files are no source any more. */
  void endAll() {
    copies.keySet().forEach(this::end);
  }

  private void end(long number) {
    Copy copy = copies.remove(number);
    try {
      if (copy != null) {
        boolean _ = copy.advanceTo(null);
      }
    } catch (IOException e) {
      LOG.warn("cluster.copy_not_closed", e);
    }
  }
}
