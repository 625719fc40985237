package org.orrery.cluster.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;

/** The directory of a {@link Journal}: finds its files, and keeps spare ones. Any thread. */
final class JournalFiles {

  /** More are removed. A bulk load uses several between two looks. */
  private static final int SPARE_FILES_MAX = 4;

  private final FileStore files;
  private final Path directory;
  private final int fileBytes;
  private final Queue<JournalFile> spare = new ConcurrentLinkedQueue<>();

  /** The files' names are numbers without a meaning. */
  private final AtomicLong names = new AtomicLong();

  JournalFiles(FileStore files, Path directory, int fileBytes) {
    this.files = files;
    this.directory = directory;
    this.fileBytes = fileBytes;
  }

  int fileBytes() {
    return fileBytes;
  }

  /** Opens all files, and adds the files in use to a list, in their order. */
  void open(List<JournalFile> used) throws IOException {
    files.createDirectories(directory);
    files.syncDirectory(directory);
    List<JournalFile> unused = new ArrayList<>();
    for (Path name : files.list(directory)) {
      if (name.toString().matches("[0-9]{1,18}")) {
        names.accumulateAndGet(Long.parseLong(name.toString()), Math::max);
        JournalFile file = JournalFile.open(files, directory.resolve(name));
        used.add(file);
        if (!file.readHeader()) {
          spare.add(used.removeLast());
          unused.add(file);
        }
      }
    }
    // The zeros that were read may not be on the disk, after a sync that failed.
    for (JournalFile file : unused) {
      if (isWorthKeeping(file)) {
        file.retire();
      } else {
        spare.remove(file);
        file.delete(files);
        files.syncDirectory(directory);
      }
    }
    used.sort(Comparator.comparingLong(file -> file.header().sequence()));
  }

  /** A spare file counts as room on a full volume, so a short one is none. */
  private boolean isWorthKeeping(JournalFile file) throws IOException {
    return file.length() >= fileBytes / 2;
  }

  boolean hasSpare() {
    return !spare.isEmpty();
  }

  /** A spare file; a new one that grows as it is written when there is none. */
  JournalFile take() throws IOException {
    JournalFile file = spare.poll();
    return file != null ? file : create(0);
  }

  /** Makes a spare file if there is none, and the volume has room for it. */
  void keepSpare() throws IOException {
    try {
      if (spare.isEmpty()) {
        spare.add(create(fileBytes));
      }
    } catch (IOException e) {
      if (!DiskErrors.isDiskFull(e)) {
        throw e;
      }
    }
  }

  private JournalFile create(int bytes) throws IOException {
    Path path = directory.resolve(Long.toString(names.incrementAndGet()));
    JournalFile file = JournalFile.create(files, path, bytes);
    files.syncDirectory(directory);
    return file;
  }

  /** Takes back a file whose entries nobody needs. */
  void giveBack(JournalFile file) throws IOException {
    file.retire();
    if (spare.size() < SPARE_FILES_MAX && isWorthKeeping(file)) {
      spare.add(file);
    } else {
      file.delete(files);
    }
  }

  void close() throws IOException {
    for (JournalFile file = spare.poll(); file != null; file = spare.poll()) {
      file.close();
    }
  }
}
