package org.orrery.cluster.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.FileStore.Mode;
import org.orrery.base.seam.StoredFile;
import org.orrery.cluster.log.LogFilePool.Opened;

/**
 * Finds the end of the log after a start. The rules:
 *
 * <ul>
 *   <li>A file is followed by another only when all its records were durable (the writer syncs
 *       before it goes on, and the header says up to which LSN): an invalid record before that is
 *       corruption.
 *   <li>In the last file the log ends at the first invalid record, unless a valid record behind it
 *       was written when that place was already durable: then, too, it is corruption.
 *   <li>What is valid behind the cut are writes that reached the disk out of order and were never
 *       acknowledged. They must not come back, so the log goes on in a new file with a new epoch;
 *       only after a clean close it goes on in the same.
 *   <li>Records found valid may be in the page cache only (a failed sync leaves its pages clean),
 *       so those not known durable are written again, in place, and synced before anyone reads
 *       them.
 * </ul>
 */
final class LogRecovery {

  /** Indexes of a group that are in the log. */
  record Range(long first, long last) {

    /**
     * Does nothing when the state of a group as of index {@code from} can go on with these.
     *
     * @throws OrreryException {@code XX001} otherwise
     */
    void requireFollows(GroupId id, long from) {
      if (first > from + 1 || last < from) {
        // Only what was durable is applied, so no manifest can be ahead of an intact log.
        throw OrreryException.of(
            SqlState.DATA_CORRUPTED,
            "the log of group %d has the indexes %d to %d, but its manifest ends at %d",
            id.value(),
            first,
            last,
            from);
      }
    }
  }

  /**
   * Where the writer goes on.
   *
   * @param offset place in the open file for the next record
   * @param isNew whether there was no log
   */
  record End(Opened opened, int offset, Map<GroupId, Range> groups, boolean isNew) {}

  private final FileStore store;
  private final LogReader reader;
  private final Map<GroupId, Range> groups = new TreeMap<>();
  private boolean isCleanlyClosed;
  private long syncedLsn;
  private long records;

  LogRecovery(FileStore store) {
    this.store = store;
    this.reader = new LogReader(store);
  }

  /** Reads all records and checks that they belong together; returns how many there are. */
  long read(List<LogFile> files) throws IOException {
    for (int i = 0; i < files.size() - 1; i++) {
      readFull(files.get(i), files.get(i + 1));
    }
    if (!files.isEmpty()) {
      readLast(files.getLast());
    }
    return records;
  }

  /** Writes nothing unless the needs are met: a file that is put back must still fit. */
  End run(LogFilePool pool, Path directory, List<LogNeed> needs) throws IOException {
    List<LogFile> files = pool.load();
    boolean isNew = files.isEmpty() && !isBeingReplaced(pool);
    read(files);
    needs.forEach(need -> need.requireMet(directory, groups.get(need.group()), isNew));
    if (files.isEmpty()) {
      return new End(pool.next(0, 0), LogFile.HEADER_BYTES, groups, isNew);
    }
    makeDurable(files.getLast());
    long lsn = reader.lsn();
    int end = reader.position();
    if (isCleanlyClosed && end + LogRecord.HEADER_BYTES <= files.getLast().fileBytes()) {
      return new End(pool.reopenLast(), end, groups, false);
    }
    Opened next = end == LogFile.HEADER_BYTES ? pool.replaceLast(lsn) : pool.next(lsn, 0);
    return new End(next, LogFile.HEADER_BYTES, groups, false);
  }

  /** Whether a crash came upon {@link LogFilePool#replaceLast}: a free file had no records. */
  private boolean isBeingReplaced(LogFilePool pool) throws IOException {
    for (Path each : pool.free()) {
      @Nullable LogFile last = null;
      try (StoredFile file = store.open(each, Mode.READ)) {
        if (LogFile.hasHeader(file)) {
          last = LogFile.readHeader(each, file);
        }
      }
      if (last != null) {
        reader.load(last, last.fileBytes());
        if (!reader.advance()) {
          return true;
        }
      }
    }
    return false;
  }

  /** What {@link #read} has found of each group. */
  Map<GroupId, Range> groups() {
    return groups;
  }

  private void readFull(LogFile file, LogFile next) throws IOException {
    // Each crash leaves a file that may be nearly empty.
    long end = LogFile.HEADER_BYTES + next.firstLsn() - file.firstLsn();
    reader.load(file, Math.clamp(end, LogFile.HEADER_BYTES, file.fileBytes()));
    while (reader.lsn() < next.firstLsn()) {
      if (!reader.advance()) {
        throw LogFile.corrupted(
            file.name(), reader.position(), "a record that was durable is damaged");
      }
      note(file);
    }
    if (reader.lsn() != next.firstLsn()) {
      throw LogFile.corrupted(
          file.name(), reader.position(), "it does not join \"" + next.name() + "\"");
    }
    file.setRecoveredEnd(reader.position());
  }

  private void readLast(LogFile file) throws IOException {
    reader.load(file, file.fileBytes());
    syncedLsn = file.firstLsn();
    isCleanlyClosed = false;
    while (reader.advance()) {
      note(file);
    }
    file.setRecoveredEnd(reader.position());
    int later = reader.findLaterThatCovers(reader.lsn());
    if (later >= 0) {
      throw LogFile.corrupted(
          file.name(),
          reader.position(),
          "a record that was durable is damaged (one at offset " + later + " says so)");
    }
  }

  private void note(LogFile file) {
    LogRecord record = reader.record();
    records++;
    int offset = record.offset;
    syncedLsn = Math.max(syncedLsn, record.syncedLsn);
    isCleanlyClosed = record.type == LogRecord.CLOSE;
    switch (record.type) {
      case LogRecord.CLOSE -> {}
      case LogRecord.ENTRY -> {
        var group = new GroupId(record.group);
        Range known = groups.get(group);
        if (known != null && record.index != known.last + 1) {
          throw LogFile.corrupted(
              file.name(),
              offset,
              "index " + record.index + " of group " + record.group + " follows " + known.last);
        }
        groups.put(group, new Range(known == null ? record.index : known.first, record.index));
        file.lastIndexes().put(group, record.index);
      }
      default ->
          throw LogFile.corrupted(
              file.name(), offset, "record type " + record.type + " is unknown");
    }
  }

  private void makeDurable(LogFile file) throws IOException {
    int from = LogFile.HEADER_BYTES + (int) (syncedLsn - file.firstLsn());
    if (syncedLsn >= reader.lsn()) {
      return;
    }
    try (StoredFile handle = store.open(file.name(), Mode.WRITE)) {
      handle.write(from, reader.slice(from, reader.position()));
      handle.sync();
    }
  }
}
