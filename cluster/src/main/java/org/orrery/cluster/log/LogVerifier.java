package org.orrery.cluster.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.orrery.base.error.OrreryException;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.FileStore;
import org.orrery.storage.manifest.AtomicFiles;

/** Reads a {@link LocalLog} that nobody has open from end to end, without changing it. */
public final class LogVerifier {

  private final FileStore store;
  private final Path directory;
  private Map<GroupId, LogRecovery.Range> groups = Map.of();
  private boolean isMissing;
  private boolean isRead;

  /** A verifier of the log in {@code directory}. */
  public LogVerifier(FileStore store, Path directory) {
    this.store = store;
    this.directory = directory;
  }

  /**
   * Verifies every record and that they follow each other.
   *
   * @return how many there are
   * @throws OrreryException {@code XX001} at the first that is damaged
   */
  public long verify() {
    try {
      List<LogFile> files = LogFilePool.look(store, directory);
      // Each file is read in one piece, and a long entry has a file of its size.
      HeapGuard.require(files.stream().mapToLong(LogFile::fileBytes).max().orElse(0));
      var recovery = new LogRecovery(store);
      isMissing = files.isEmpty();
      long records = recovery.read(files);
      groups = recovery.groups();
      isRead = true;
      return records;
    } catch (IOException e) {
      throw AtomicFiles.error("read", e);
    }
  }

  /** Whether {@link #verify} has read entries of a group. */
  public boolean hasEntries(GroupId id) {
    return groups.containsKey(id);
  }

  /** Whether {@link #verify} has read entries of a group after an index. */
  public boolean hasEntriesAfter(GroupId id, long index) {
    LogRecovery.Range range = groups.get(id);
    return range != null && range.last() > index;
  }

  /**
   * Does nothing when what {@link #verify} has read meets a need, or when it has failed.
   *
   * @throws OrreryException {@code XX001} otherwise
   */
  public void require(LogNeed need) {
    if (isRead) {
      need.requireMet(directory, groups.get(need.group()), isMissing);
    }
  }
}
