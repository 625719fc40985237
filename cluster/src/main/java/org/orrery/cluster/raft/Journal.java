package org.orrery.cluster.raft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Rng;

/**
 * A node's entries, from the oldest that any node may need to the newest: Raft's log. Nothing is
 * ever overwritten; entries that are taken back are superseded by a new file. One thread at a time,
 * except where noted.
 */
final class Journal {

  /** The newest entries are sent and applied from memory. */
  private static final int RECENT_ENTRIES_MAX = 4096;

  private static final int RECENT_BYTES_MAX = 12 << 20;

  private final JournalFiles directory;
  private final Rng rng;
  private final List<JournalFile> files = new ArrayList<>();

  /** Files that were written since their last sync began. */
  private final List<JournalFile> unsynced = new ArrayList<>();

  private List<JournalFile> syncing = List.of();

  /** The cluster's members, by the index from which on they count. */
  private final NavigableMap<Long, Members> members = new TreeMap<>();

  private final @Nullable JournalEntry[] recent = new JournalEntry[RECENT_ENTRIES_MAX];
  private long recentFirst;
  private long recentBytes;

  /** The entry before the oldest. */
  private EntryId base = EntryId.START;

  private EntryId last = EntryId.START;
  private long durableIndex;

  /** How far the sync under way makes entries durable; -1 when there is none. */
  private long syncingIndex = -1;

  private long sequence;

  /** False after a start: what follows the last record may be remains of later records. */
  private boolean isLastFileOpen;

  private Journal(JournalFiles directory, Rng rng) {
    this.directory = directory;
    this.rng = rng;
  }

  /**
   * Reads a journal, or begins one.
   *
   * @throws OrreryException {@code XX001} when durable entries are damaged or missing
   */
  static Journal open(JournalFiles directory, Rng rng) throws IOException {
    var journal = new Journal(directory, rng);
    try {
      directory.open(journal.files);
      journal.recover();
      return journal;
    } catch (IOException | RuntimeException e) {
      journal.close();
      throw e;
    }
  }

  private void recover() throws IOException {
    List<JournalFile> found = List.copyOf(files);
    int first = 0;
    for (int each = 0; each < found.size(); each++) {
      first = found.get(each).header().isFresh() ? each : first;
      sequence = found.get(each).header().sequence();
    }
    int end = first;
    long vouched = 0;
    for (; end < found.size(); end++) {
      JournalFile file = found.get(end);
      EntryId previous = file.header().previous();
      if (end == first || previous.index() < base.index()) {
        base = previous;
      } else if (!has(previous, found.subList(first, end))) {
        break;
      }
      found.subList(first, end).forEach(earlier -> earlier.cutAfter(previous.index()));
      members.tailMap(previous.index(), false).clear();
      file.scan(entry -> members.put(entry.index(), entry.members()));
      long index = file.lastIndex();
      last = index == previous.index() ? previous : new EntryId(file.term(index), index);
      vouched = Math.max(Math.min(vouched, previous.index()), file.vouchedIndex());
    }
    for (JournalFile file : found.subList(Math.max(first, end - 1), found.size())) {
      if (file.vouchesFor(last.index() + 1)) {
        throw file.damaged();
      }
    }
    for (JournalFile file : found.subList(first, end)) {
      if (file.lastIndex() >= vouched) {
        file.rewrite();
      }
    }
    discard(found.subList(end, found.size()).reversed());
    discard(found.subList(0, first));
    durableIndex = last.index();
    recentFirst = last.index() + 1;
  }

  private void discard(List<JournalFile> unwanted) throws IOException {
    for (JournalFile file : unwanted) {
      directory.giveBack(file);
      files.remove(file);
    }
  }

  /**
   * Says up to where the entries were acted on.
   *
   * @param then the members after that entry
   * @throws OrreryException {@code XX001} when the journal does not go on from there
   */
  void resume(EntryId applied, Members then) {
    if (!has(applied)) {
      throw OrreryException.of(
          SqlState.DATA_CORRUPTED, "the journal lacks entry %d", applied.index());
    }
    members.headMap(applied.index(), true).clear();
    members.put(applied.index(), then);
  }

  /** Says who the members are while no entry does. */
  void assume(Members known) {
    members.putIfAbsent(0L, known);
  }

  EntryId base() {
    return base;
  }

  EntryId last() {
    return last;
  }

  long durableIndex() {
    return durableIndex;
  }

  /** The members that the newest entries name, committed or not. */
  Members members() {
    Map.Entry<Long, Members> newest = members.lastEntry();
    return newest == null ? Members.NONE : newest.getValue();
  }

  /** The members as of an entry; the earliest that are known, if that entry is before them. */
  Members membersAt(long index) {
    Map.Entry<Long, Members> then = members.floorEntry(index);
    then = then == null ? members.firstEntry() : then;
    return then == null ? Members.NONE : then.getValue();
  }

  /** The index of the entry that names {@link #members}. */
  long membersIndex() {
    return members.isEmpty() ? 0 : members.lastKey();
  }

  /** Whether this is one of the entries, or the entry before the oldest. */
  boolean has(EntryId id) {
    return has(id, files);
  }

  private boolean has(EntryId id, List<JournalFile> among) {
    return id.index() >= base.index()
        && id.index() <= last.index()
        && id(id.index(), among).equals(id);
  }

  /** The id of an entry, or of the entry before the oldest. */
  EntryId id(long index) {
    return id(index, files);
  }

  private EntryId id(long index, List<JournalFile> among) {
    if (index == last.index()) {
      return last;
    }
    return index == base.index() ? base : new EntryId(fileOf(index, among).term(index), index);
  }

  private static JournalFile fileOf(long index, List<JournalFile> among) {
    for (int each = among.size() - 1; each >= 0; each--) {
      if (among.get(each).previousIndex() < index) {
        return among.get(each);
      }
    }
    throw Invariant.broken("an entry is asked for that the journal has given up");
  }

  /** Bytes of the entries after one. */
  long bytesAfter(long index) {
    long bytes = 0;
    for (int each = files.size() - 1; each >= 0; each--) {
      bytes += files.get(each).bytesAfter(index);
      if (files.get(each).previousIndex() <= index) {
        break;
      }
    }
    return bytes;
  }

  /** The entries after one and up to another, as many as it takes to reach so many bytes. */
  List<JournalEntry> read(long afterIndex, long lastIndex, int bytesWanted) throws IOException {
    List<JournalEntry> entries = new ArrayList<>();
    long bytes = 0;
    for (long index = afterIndex + 1; index <= lastIndex && bytes < bytesWanted; index++) {
      JournalEntry entry = index >= recentFirst ? recent(index) : fileOf(index, files).read(index);
      entries.add(entry);
      bytes += JournalFile.bytes(entry);
    }
    return entries;
  }

  private JournalEntry recent(long index) {
    return Objects.requireNonNull(recent[(int) (index % RECENT_ENTRIES_MAX)]);
  }

  /** Keeps no entries up to an index in memory. */
  void release(long index) {
    for (; recentFirst <= Math.min(index, last.index()); recentFirst++) {
      recentBytes -= recent(recentFirst).body().length;
      recent[(int) (recentFirst % RECENT_ENTRIES_MAX)] = null;
    }
  }

  /** Whether so many bytes of entries can be appended without taking more of the volume. */
  boolean hasRoom(long bytes) {
    return directory.hasSpare() || (isLastFileOpen && files.getLast().hasRoom(bytes));
  }

  /** Adds the next entry. It is durable after the next sync. */
  void append(JournalEntry entry) throws IOException {
    Invariant.check(entry.index() == last.index() + 1, "entries follow each other");
    if (!isLastFileOpen || isLastFileDone(JournalFile.bytes(entry))) {
      begin(last, false);
    }
    files.getLast().append(entry, durableIndex);
    if (!unsynced.contains(files.getLast())) {
      unsynced.add(files.getLast());
    }
    release(entry.index() - RECENT_ENTRIES_MAX);
    last = entry.id();
    recent[(int) (entry.index() % RECENT_ENTRIES_MAX)] = entry;
    recentBytes += entry.body().length;
    while (recentBytes > RECENT_BYTES_MAX) {
      release(recentFirst);
    }
    if (entry.isMembers()) {
      members.put(entry.index(), entry.members());
    }
  }

  /** A short file grows only while there is no spare one: {@link #hasRoom} counts on that. */
  private boolean isLastFileDone(int entryBytes) {
    JournalFile file = files.getLast();
    return file.end() + entryBytes > directory.fileBytes()
        || (!file.hasRoom(entryBytes) && directory.hasSpare());
  }

  private void begin(EntryId previous, boolean isFresh) throws IOException {
    JournalFile file = directory.take();
    file.begin(new JournalFile.Header(++sequence, rng.nextLong(), isFresh, previous));
    if (files.isEmpty()) {
      // A second file that outlived this one would pass for the first after a purge.
      file.sync();
    }
    files.forEach(earlier -> earlier.cutAfter(previous.index()));
    files.add(file);
    unsynced.add(file);
    isLastFileOpen = true;
  }

  /** Takes back the entries after one. */
  void cutAfter(long index) throws IOException {
    goOnAfter(id(index), false);
  }

  /** Gives up all entries, durably; the next one follows the given entry. */
  void restart(EntryId previous) throws IOException {
    goOnAfter(previous, true);
    files.getLast().sync();
    members.clear();
    base = previous;
    durableIndex = previous.index();
  }

  private void goOnAfter(EntryId previous, boolean isFresh) throws IOException {
    release(last.index());
    begin(previous, isFresh);
    last = previous;
    recentFirst = previous.index() + 1;
    durableIndex = Math.min(durableIndex, previous.index());
    syncingIndex = Math.min(syncingIndex, previous.index());
    members.tailMap(previous.index(), false).clear();
  }

  boolean needsSync() {
    return !unsynced.isEmpty();
  }

  /** The files to sync, in this order; entries may be appended meanwhile. */
  List<JournalFile> beginSync() {
    syncing = List.copyOf(unsynced);
    unsynced.clear();
    syncingIndex = last.index();
    return syncing;
  }

  /** The files of {@link #beginSync} are synced. */
  void endSync() {
    durableIndex = Math.max(durableIndex, syncingIndex);
    syncingIndex = -1;
    syncing = List.of();
  }

  /** The oldest entry that is kept when at most so many bytes are. */
  long firstIndexWithin(long bytesMax) {
    long bytes = 0;
    for (JournalFile file : files.reversed()) {
      bytes += Math.max(file.end(), directory.fileBytes());
      if (bytes > bytesMax) {
        return file.lastIndex() + 1;
      }
    }
    return base.index() + 1;
  }

  /**
   * Gives up whole files that hold no entry after an index.
   *
   * @return the files, for {@link JournalFiles#giveBack} in this order
   */
  List<JournalFile> purge(long index) {
    int keep = 0;
    for (int each = 0; each < files.size(); each++) {
      JournalFile file = files.get(each);
      if (unsynced.contains(file) || syncing.contains(file)) {
        break;
      }
      keep = file.previousIndex() <= index || file.header().isFresh() ? each : keep;
    }
    List<JournalFile> purged = List.copyOf(files.subList(0, keep));
    if (keep > 0) {
      // Not the id in the file's header: that entry may have been taken back since.
      long previous = files.get(keep).previousIndex();
      base = previous > base.index() ? id(previous) : base;
      files.subList(0, keep).clear();
    }
    return purged;
  }

  void close() throws IOException {
    for (JournalFile file : files) {
      file.close();
    }
    directory.close();
  }
}
