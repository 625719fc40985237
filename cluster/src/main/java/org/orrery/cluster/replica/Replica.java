package org.orrery.cluster.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.cluster.raft.EntryId;
import org.orrery.cluster.raft.JournalEntry;
import org.orrery.cluster.raft.Members;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.cluster.raft.TwoPlaceFile;

/**
 * The files of one replica: makes the changes that were agreed on. The journal has them for good,
 * so files are synced now and then only. After a crash the changes since the last mark are made
 * again. That does no harm, because names never change among them: a rename stands between two
 * marks. One thread; {@link #beginSync} uses another.
 */
final class Replica implements AutoCloseable {

  private static final int OPEN_MAX = 32;

  private final FileStore files;
  private final TwoPlaceFile markFile;

  /** Told of a name before its file loses it. */
  private final Consumer<Path> leaving;

  /** Files that were written, those written last at the end. */
  private final Map<Path, Written> open = new LinkedHashMap<>(16, 0.75f, true);

  /** Where files have come or gone since the last mark. */
  private final Set<Path> directories = new HashSet<>();

  /** Up to here changes may have been made before: before the start, in part, or by a copy. */
  private long repeatedEnd;

  private volatile ReplicaMark mark;
  private EntryId last;
  private Members members;
  private long unmarkedBytes;

  /** Null while no mark is being set on another thread. */
  private @Nullable TrailingSyncs trailing;

  private static final class Written {
    private final StoredFile file;
    private boolean isSynced = true;

    Written(StoredFile file) {
      this.file = file;
    }

    void sync() throws IOException {
      if (!isSynced) {
        try {
          file.sync();
        } catch (IOException e) {
          throw syncFailure(e);
        }
        isSynced = true;
      }
    }
  }

  /** Not to be taken for a full disk and tried again: a second sync would pass, and lie. */
  private static IOException syncFailure(IOException cause) {
    return new IOException("could not sync a replicated file", cause);
  }

  /**
   * A replica whose next change is the one after its mark.
   *
   * @param repeatedEnd changes after it cannot have been made here before
   */
  Replica(FileStore files, ReplicaMark mark, long repeatedEnd, Consumer<Path> leaving)
      throws IOException {
    this.files = files;
    this.markFile = TwoPlaceFile.open(files, ReplicaMark.FILE, mark.encode());
    this.leaving = leaving;
    this.mark = mark;
    this.last = mark.id();
    this.members = mark.members();
    this.repeatedEnd = Math.max(repeatedEnd, mark.wholeIndex());
  }

  /** The mark that is durable. Any thread. */
  ReplicaMark mark() {
    return mark;
  }

  /** How far the files are. */
  RaftNode.Applied applied() {
    return new RaftNode.Applied(last, members);
  }

  /** The files show no change after this one, unless it has been made since the start. */
  long repeatedEnd() {
    return repeatedEnd;
  }

  /** Bytes of the changes since the latest sync began. */
  long unmarkedBytes() {
    return unmarkedBytes;
  }

  /**
   * Makes the next change.
   *
   * @throws IOException after which the same change may be tried again if the disk was full; else
   *     the files must be read anew, or copied
   */
  void make(JournalEntry entry) throws IOException {
    if (entry.isMembers()) {
      members = entry.members();
    } else if (entry.body().length > 0) {
      try {
        change(Change.decode(entry.body()), entry.id());
      } catch (IOException e) {
        repeatedEnd = Math.max(repeatedEnd, entry.index());
        throw e;
      }
    }
    last = entry.id();
    unmarkedBytes += entry.body().length;
  }

  private void change(Change change, EntryId at) throws IOException {
    switch (change) {
      case Change.Directories(Path path) -> files.createDirectories(path);
      case Change.Create(Path path) -> {
        delete(path);
        var _ = keep(path, files.open(path, FileStore.Mode.CREATE));
      }
      case Change.Write(Path path, long offset, ByteBuffer bytes) -> {
        Written target = written(path, at);
        if (target != null) {
          target.file.write(offset, bytes);
        }
      }
      case Change.Preallocate(Path path, long length) -> {
        Written target = written(path, at);
        if (target != null) {
          target.file.preallocate(length);
        }
      }
      case Change.Rename(Path path, Path to) -> rename(path, to, at);
      case Change.Delete(Path path) -> delete(path);
    }
  }

  private boolean isRepeated(EntryId at) {
    return at.index() <= repeatedEnd;
  }

  private void delete(Path path) throws IOException {
    leaving.accept(path);
    close(path);
    boolean _ = files.delete(path);
    directories.add(SharedFiles.parent(path));
  }

  /** A file to write to; null when a repeated change is about one that has gone since. */
  private @Nullable Written written(Path path, EntryId at) throws IOException {
    Written known = open.get(path);
    try {
      known = known != null ? known : keep(path, files.open(path, FileStore.Mode.WRITE));
    } catch (NoSuchFileException e) {
      if (isRepeated(at)) {
        return null;
      }
      throw e;
    }
    known.isSynced = false;
    return known;
  }

  private Written keep(Path path, StoredFile file) throws IOException {
    var written = new Written(file);
    open.put(path, written);
    if (open.size() > OPEN_MAX) {
      awaitSync();
      Iterator<Written> oldest = open.values().iterator();
      Written closed = oldest.next();
      closed.sync();
      oldest.remove();
      closed.file.close();
    }
    return written;
  }

  private void close(Path path) throws IOException {
    if (open.containsKey(path)) {
      awaitSync();
    }
    Written gone = open.remove(path);
    if (gone != null) {
      gone.file.close();
    }
  }

  private void rename(Path path, Path to, EntryId at) throws IOException {
    sync();
    leaving.accept(path);
    leaving.accept(to);
    close(to);
    close(path);
    try {
      files.rename(path, to);
    } catch (NoSuchFileException e) {
      if (!isRepeated(at)) {
        throw e;
      }
    }
    files.syncDirectory(SharedFiles.parent(to));
    set(new ReplicaMark(mark.use(), at, members, mark.wholeIndex()));
  }

  /** Makes all changes until now durable, so that nobody needs to keep them for this replica. */
  void sync() throws IOException {
    awaitSync();
    for (Written each : open.values()) {
      each.sync();
    }
    for (Path each : directories) {
      files.syncDirectory(each);
    }
    directories.clear();
    if (!last.equals(mark.id())) {
      set(new ReplicaMark(mark.use(), last, members, mark.wholeIndex()));
    }
  }

  /**
   * As {@link #sync}, but on another thread, so that no commit waits. Waits for the sync before.
   */
  void beginSync(Executor threads) throws IOException {
    awaitSync();
    if (last.equals(mark.id())) {
      return;
    }
    List<Written> unsynced = open.values().stream().filter(each -> !each.isSynced).toList();
    unsynced.forEach(each -> each.isSynced = true);
    List<Path> changed = List.copyOf(directories);
    directories.clear();
    unmarkedBytes = 0;
    var next = new ReplicaMark(mark.use(), last, members, mark.wholeIndex());
    trailing = new TrailingSyncs(threads);
    trailing.begin(
        () -> {
          for (Written each : unsynced) {
            each.file.sync();
          }
          for (Path each : changed) {
            files.syncDirectory(each);
          }
          write(next);
        });
  }

  /** Throws the error of the sync on the other thread, if that has failed; does not wait. */
  void checkSync() throws IOException {
    if (trailing != null && trailing.hasEnded()) {
      awaitSync();
    }
  }

  /** After a failure this fails until a copy begins, so no later mark is set. */
  private void awaitSync() throws IOException {
    if (trailing != null) {
      try {
        trailing.await();
      } catch (IOException e) {
        throw syncFailure(e);
      }
      trailing = null;
    }
  }

  /** Waits until the other thread moves the mark no more. Its failure is kept for later calls. */
  void awaitMark() {
    if (trailing != null) {
      trailing.awaitEnd();
    }
  }

  private void set(ReplicaMark next) throws IOException {
    write(next);
    unmarkedBytes = 0;
  }

  private void write(ReplicaMark next) throws IOException {
    markFile.set(next.encode());
    mark = next;
  }

  /** Notes that the files are about to be overwritten with another replica's. */
  void beginCopy() throws IOException {
    closeFiles();
    directories.clear();
    last = mark.id();
    if (mark.use() != ReplicaMark.Use.COPY) {
      set(mark.as(ReplicaMark.Use.COPY));
    }
  }

  /** Goes on from a copy, which is durable. */
  void endCopy(ReplicaMark copied) throws IOException {
    set(copied);
    last = copied.id();
    members = copied.members();
    repeatedEnd = copied.wholeIndex();
  }

  private void closeFiles() throws IOException {
    awaitMark();
    // A sync that has failed counts no more: the files are given up.
    trailing = null;
    for (Path each : Set.copyOf(open.keySet())) {
      close(each);
    }
  }

  @Override
  public void close() throws IOException {
    try (markFile) {
      closeFiles();
    }
  }
}
