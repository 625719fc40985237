package org.orrery.cluster.keepers;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.FileStore.Mode;
import org.orrery.base.seam.StoredFile;
import org.orrery.storage.chunk.container.SegmentFiles;

/**
 * A node's files as all nodes know them. A segment that is away has a {@link Stub} on the disk; it
 * is listed, renamed, removed and read like any other file. Where a crash has left both a file and
 * a stub, the file counts. Safe for all threads.
 */
public final class KeptFiles implements FileStore {

  /** Ends the name of a file that is being fetched. */
  private static final String PART = ".part";

  private final FileStore disk;
  private final List<Path> directories;
  private final Clock clock;
  private final KeptHandle.Elsewhere elsewhere;
  private final HangingReads reads;

  /** Told when a directory could not be synced: nobody knows which names the disk has then. */
  private final Runnable distrust;

  /** Held while names of segments change, and while one is opened. */
  private final ReentrantLock lock = new ReentrantLock();

  private final Map<Path, KeptFile> known = new ConcurrentHashMap<>();

  /** All stubs that the disk may have, by their files; a failure can leave one beside its file. */
  private final Map<Path, Stub> stubs = new ConcurrentHashMap<>();

  @GuardedBy("lock")
  private final Map<Path, List<KeptHandle>> handles = new HashMap<>();

  /** The copies that this node may be about to give up. */
  @GuardedBy("lock")
  private final Set<KeptFile> leaving = new HashSet<>();

  /** Names without a file that other nodes have asked for; any change of a name takes it out. */
  private final Map<Path, KeptFile> missed = new ConcurrentHashMap<>();

  @GuardedBy("lock")
  private boolean isCopying;

  /** What crashes have left, until {@link #tidy}. */
  private final List<Path> leftovers = new ArrayList<>();

  private final AtomicLong changes = new AtomicLong();
  private final AtomicLong parts = new AtomicLong();

  /** Finds the segments in some directories. Changes nothing. */
  KeptFiles(
      FileStore disk,
      List<Path> directories,
      Clock clock,
      KeptHandle.Elsewhere elsewhere,
      Runnable distrust)
      throws IOException {
    this.disk = disk;
    this.directories = directories;
    this.clock = clock;
    this.elsewhere = elsewhere;
    this.reads = new HangingReads(clock);
    this.distrust = distrust;
    for (Path directory : directories) {
      // Sorted, so a file comes before its stub.
      for (Path name : disk.list(directory)) {
        found(directory.resolve(name));
      }
    }
  }

  /** The files of a node that does not run; reading one that is away fails. */
  public static KeptFiles ofStopped(FileStore disk, List<Path> directories, Clock clock)
      throws IOException {
    return new KeptFiles(
        disk,
        directories,
        clock,
        (stub, _, _) -> {
          throw DiskErrors.unreachable(stub.file(), "This node does not run.");
        },
        () -> {});
  }

  private void found(Path path) {
    Stub stub = Stub.at(path);
    if (stub != null && !known.containsKey(stub.file())) {
      stubs.put(stub.file(), stub);
      note(stub.file(), stub.print());
    } else if (stub != null || path.toString().endsWith(PART)) {
      leftovers.add(path);
    } else if (isSegment(path)) {
      note(path, null);
    }
  }

  /** Removes what crashes have left. Before any other change. */
  void tidy() throws IOException {
    Set<Path> untidy = parents(leftovers);
    // A killed process may have left a fetched file's name unsynced beside its stub.
    syncAll(untidy);
    for (Path path : leftovers) {
      boolean _ = disk.delete(path);
    }
    syncAll(untidy);
    leftovers.clear();
  }

  static Set<Path> parents(Collection<Path> paths) {
    return paths.stream().map(Path::getParent).collect(Collectors.toCollection(TreeSet::new));
  }

  void syncAll(Set<Path> changed) throws IOException {
    try {
      for (Path directory : changed) {
        disk.syncDirectory(directory);
      }
    } catch (IOException e) {
      distrust.run();
      throw e;
    }
  }

  /** Whether a path names a segment or a segment's index. */
  static boolean isSegment(Path path) {
    return SegmentFiles.chunkOf(path.getFileName().toString()) >= 0;
  }

  private boolean isOurs(Path path) {
    return isSegment(path) || known.containsKey(path);
  }

  @CanIgnoreReturnValue
  private KeptFile note(Path path, @Nullable Fingerprint away) {
    var file = new KeptFile(path, clock.nanos(), away);
    known.put(path, file);
    missed.remove(path);
    changes.incrementAndGet();
    return file;
  }

  /** The files on the disk, as they are. */
  FileStore disk() {
    return disk;
  }

  /** Watches the reads of segments. */
  HangingReads reads() {
    return reads;
  }

  /** All segments and their indexes; a view. */
  Collection<KeptFile> all() {
    return known.values();
  }

  @Nullable KeptFile find(Path path) {
    return known.get(path);
  }

  /** Whether a file still has its name, its bytes and its place. */
  boolean isCurrent(KeptFile file) {
    return file.equals(known.get(file.path()));
  }

  /** Grows whenever {@link #all} changes. */
  long changes() {
    return changes.get();
  }

  boolean hasStubs() {
    return !stubs.isEmpty();
  }

  @Override
  public boolean isAway(Path path) {
    KeptFile file = known.get(path);
    return file != null && file.away() != null;
  }

  @Override
  public long awayReads() {
    return elsewhere.count();
  }

  @Override
  public StoredFile open(Path path, Mode mode) throws IOException {
    if (!isOurs(path)) {
      return disk.open(path, mode);
    }
    lock.lock();
    try {
      if (mode == Mode.READ) {
        var handle = new KeptHandle(sourceOf(path), elsewhere, reads, each -> closing(path, each));
        handles.computeIfAbsent(path, _ -> new ArrayList<>(1)).add(handle);
        return handle;
      }
      if (mode == Mode.CREATE && isAway(path)) {
        throw new FileAlreadyExistsException(path.toString());
      }
      StoredFile file = disk.open(path, mode);
      return new WrittenSegment(file, note(path, null)::foundDamaged);
    } finally {
      lock.unlock();
    }
  }

  private KeptHandle.Source sourceOf(Path path) throws IOException {
    KeptFile file = known.get(path);
    Fingerprint away = file == null ? null : file.away();
    return away == null
        ? new KeptHandle.OnDisk(reads.watch(() -> disk.open(path, Mode.READ)))
        : new KeptHandle.Away(new Stub(path, away));
  }

  private void closing(Path path, KeptHandle handle) {
    lock.lock();
    try {
      handles.computeIfPresent(path, (_, all) -> all.remove(handle) && all.isEmpty() ? null : all);
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void turnHandles(Path path) throws IOException {
    for (KeptHandle handle : handles.getOrDefault(path, List.of())) {
      handle.turnTo(sourceOf(path));
    }
  }

  @Override
  public List<Path> list(Path directory) throws IOException {
    List<Path> names = new ArrayList<>(disk.list(directory));
    names.removeIf(name -> Stub.isStub(name.toString()) || name.toString().endsWith(PART));
    Set<Path> listed = new HashSet<>(names);
    // Not only the files that are away: the disk's list can miss a file that comes or goes.
    for (Path path : known.keySet()) {
      if (path.startsWith(directory)
          && directory.equals(path.getParent())
          && !listed.contains(path.getFileName())) {
        names.add(path.getFileName());
      }
    }
    if (names.size() > listed.size()) {
      names.sort(null);
    }
    return names;
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    if (!isOurs(from) && !isOurs(to)) {
      disk.rename(from, to);
      return;
    }
    lock.lock();
    try {
      if (isAway(from)) {
        renameStub(Objects.requireNonNull(stubs.get(from)), to);
      } else {
        disk.rename(from, to);
        handles.remove(to);
        if (isSegment(to)) {
          note(to, null);
        } else {
          known.remove(to);
        }
        removeStub(to);
      }
      forget(from);
    } finally {
      lock.unlock();
    }
  }

  /** Takes two steps. After a crash between them the journal repeats the change. */
  @GuardedBy("lock")
  private void renameStub(Stub from, Path to) throws IOException {
    boolean _ = delete(to);
    // Giving the file up may have failed to remove it.
    boolean _ = disk.delete(from.file());
    syncAll(parents(List.of(from.file(), to)));
    var renamed = new Stub(to, from.print());
    disk.rename(from.path(), renamed.path());
    stubs.put(to, renamed);
    note(to, from.print());
    for (KeptHandle handle : handles.getOrDefault(from.file(), List.of())) {
      handle.turnTo(new KeptHandle.Away(renamed));
    }
  }

  @Override
  public boolean delete(Path path) throws IOException {
    if (!isOurs(path)) {
      return disk.delete(path);
    }
    lock.lock();
    try {
      boolean wasThere = disk.delete(path) || isAway(path);
      forget(path);
      return wasThere;
    } finally {
      lock.unlock();
    }
  }

  /** A name is gone; open handles keep what they have. */
  @GuardedBy("lock")
  private void forget(Path path) throws IOException {
    removeStub(path);
    known.remove(path);
    missed.remove(path);
    handles.remove(path);
    changes.incrementAndGet();
  }

  @GuardedBy("lock")
  private void removeStub(Path path) throws IOException {
    Stub stub = stubs.get(path);
    if (stub != null) {
      boolean _ = disk.delete(stub.path());
      stubs.remove(path);
    }
  }

  @GuardedBy("lock")
  private void createStub(Stub stub) throws IOException {
    removeStub(stub.file());
    stubs.put(stub.file(), stub);
    disk.open(stub.path(), Mode.CREATE).close();
  }

  /**
   * Says whether a copy of the leader's files is under way. Nothing is confirmed or given up then.
   */
  void setCopying(boolean isUnderWay) {
    lock.lock();
    try {
      isCopying = isUnderWay;
      missed.clear();
      leaving.clear();
    } finally {
      lock.unlock();
    }
  }

  /** Lets a stub take a name during a copy, in place of whatever had it. The copy syncs names. */
  void takeStub(Stub stub) throws IOException {
    lock.lock();
    try {
      boolean _ = delete(stub.file());
      createStub(stub);
      note(stub.file(), stub.print());
    } finally {
      lock.unlock();
    }
  }

  /** Notes a name that another node has and this one has not: it may have lost the file. */
  void miss(Path path) {
    lock.lock();
    try {
      if (!known.containsKey(path)
          && missed.size() < KeeperMessages.FILES_MAX
          && directories.contains(path.getParent())
          && isSegment(path)) {
        missed.putIfAbsent(path, new KeptFile(path, clock.nanos(), null));
        changes.incrementAndGet();
      }
    } finally {
      lock.unlock();
    }
  }

  List<KeptFile> missed() {
    return List.copyOf(missed.values());
  }

  /**
   * Gives a missed name a stub, unless the name has changed since it was missed.
   *
   * @param print null when no other node has the file either
   * @return whether the name has got a stub
   */
  boolean settleMissed(KeptFile file, @Nullable Fingerprint print) throws IOException {
    lock.lock();
    try {
      if (!missed.remove(file.path(), file) || print == null || isCopying) {
        return false;
      }
      createStub(new Stub(file.path(), print));
      note(file.path(), print);
      turnHandles(file.path());
      syncAll(parents(List.of(file.path())));
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Whether other nodes may count on this copy: it is here, and this node does not give it up. */
  boolean stays(KeptFile file) {
    lock.lock();
    try {
      return isCurrent(file) && file.away() == null && !isCopying && !leaving.contains(file);
    } finally {
      lock.unlock();
    }
  }

  /** Names the only copies that {@link #giveUp} may take. Call it before the keepers are asked. */
  void setLeaving(Collection<KeptFile> files) {
    lock.lock();
    try {
      leaving.clear();
      if (!isCopying) {
        leaving.addAll(files);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Replaces copies by stubs, unless they have changed since {@link #setLeaving}.
   *
   * @return the bytes that were given up
   */
  long giveUp(Map<KeptFile, Fingerprint> confirmed) throws IOException {
    lock.lock();
    try {
      List<Stub> made = new ArrayList<>();
      for (Map.Entry<KeptFile, Fingerprint> each : confirmed.entrySet()) {
        if (leaving.contains(each.getKey()) && isCurrent(each.getKey())) {
          made.add(new Stub(each.getKey().path(), each.getValue()));
          createStub(made.getLast());
        }
      }
      syncAll(parents(made.stream().map(Stub::file).toList()));
      long bytes = 0;
      for (Stub stub : made) {
        note(stub.file(), stub.print());
        turnHandles(stub.file());
        boolean _ = disk.delete(stub.file());
        bytes += stub.print().bytes();
      }
      return bytes;
    } finally {
      lock.unlock();
    }
  }

  /** A new name under which a file can be fetched. */
  Path partOf(Path path) {
    return path.resolveSibling(path.getFileName() + "." + parts.incrementAndGet() + PART);
  }

  /**
   * Puts fetched files in place of stubs or damaged copies, unless those have changed meanwhile.
   *
   * @param fetched sound and synced files, under names of {@link #partOf}; none of them remains
   */
  void install(Map<KeptFile, Path> fetched) throws IOException {
    lock.lock();
    try {
      List<Path> placed = new ArrayList<>();
      for (Map.Entry<KeptFile, Path> each : fetched.entrySet()) {
        Path path = each.getKey().path();
        if (place(path, each.getKey(), each.getValue())) {
          placed.add(path);
        }
      }
      settle(placed);
    } finally {
      lock.unlock();
      for (Path part : fetched.values()) {
        boolean _ = disk.delete(part);
      }
    }
  }

  /**
   * As {@link #install(Map)} for one name, but leaves a part that is not needed.
   *
   * @param before what the name had when the fetch began; null for nothing
   */
  void install(Path path, @Nullable KeptFile before, Path part) throws IOException {
    lock.lock();
    try {
      if (place(path, before, part)) {
        settle(List.of(path));
      }
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private boolean place(Path path, @Nullable KeptFile before, Path part) throws IOException {
    if (isCopying || !Objects.equals(before, known.get(path))) {
      return false;
    }
    disk.rename(part, path);
    note(path, null).foundSound(clock.nanos());
    turnHandles(path);
    return true;
  }

  @GuardedBy("lock")
  private void settle(List<Path> placed) throws IOException {
    syncAll(parents(placed));
    for (Path path : placed) {
      removeStub(path);
    }
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    disk.createDirectories(directory);
  }

  @Override
  public void syncDirectory(Path directory) throws IOException {
    disk.syncDirectory(directory);
  }

  @Override
  public AutoCloseable lock(Path file) throws IOException {
    return disk.lock(file);
  }

  @Override
  public boolean takeDiskWait() {
    return disk.takeDiskWait();
  }

  @Override
  public long freeBytes() throws IOException {
    return disk.freeBytes();
  }

  @Override
  public long volumeBytes() throws IOException {
    return disk.volumeBytes();
  }
}
