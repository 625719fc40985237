package org.orrery.base.seam.system;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Files below one directory of the machine's file system. Safe for all threads. */
public final class SystemFileStore implements FileStore {

  /**
   * Locks held by this process. POSIX record locks belong to the process, not to the handle, so two
   * stores in one JVM must be kept apart here.
   */
  private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

  private static final Logger LOG = LoggerFactory.getLogger(SystemFileStore.class);

  /** What some file systems have in the root of every volume. */
  private static final Path LOST_AND_FOUND = Path.of("lost+found");

  /** As Linux, FreeBSD and macOS call them. */
  private static final Set<String> COPYING = Set.of("btrfs", "zfs", "bcachefs", "apfs");

  private final Path root;
  private volatile FileModes modes;

  /** Null until it is first asked for. Kept, because finding it reads the table of mounts. */
  private volatile java.nio.file.@Nullable FileStore volume;

  private SystemFileStore(Path root) throws IOException {
    this.root = root;
    this.modes = FileModes.of(root);
  }

  /** A store rooted at {@code root}, which is created when missing, for its owner alone. */
  public static SystemFileStore at(Path root) throws IOException {
    Path absolute = root.toAbsolutePath().normalize();
    Path parent = absolute.getParent();
    if (parent != null && !Files.exists(absolute)) {
      Files.createDirectories(parent);
      Files.createDirectory(absolute, FileModes.ofNew(absolute).forDirectory());
    } else {
      Files.createDirectories(absolute);
    }
    return new SystemFileStore(absolute.toRealPath());
  }

  /** A store rooted at a directory that exists. */
  public static SystemFileStore existing(Path root) throws IOException {
    return new SystemFileStore(root.toRealPath());
  }

  /** How far a store is from other accounts of the machine. */
  public enum Privacy {
    /** Others could not read it before either. */
    PRIVATE,
    /** Others could read it, and cannot any more. */
    NARROWED,
    /** Other accounts cannot read the store, but may put files into its root and move its files. */
    WRITABLE
  }

  /**
   * Takes away what others may do with the root and with what the server has made in it. A root
   * that holds other directories than the server's stays as it is: it is not the server's alone.
   *
   * @param own names of what servers make in the root
   */
  public Privacy restrict(Set<Path> own) throws IOException {
    if (modes == FileModes.NONE) {
      return Privacy.PRIVATE;
    }
    boolean wasOpen = !FileModes.isNarrow(Files.getPosixFilePermissions(root));
    boolean isChanged = false;
    if (wasOpen && isAlone(own)) {
      isChanged = narrow(FileModes.OWNER, root);
      modes = FileModes.of(root);
    }
    for (Path name : own) {
      // A link may lead to a place that belongs to others too, such as /tmp.
      if (Files.exists(root.resolve(name), LinkOption.NOFOLLOW_LINKS)
          && !Files.isSymbolicLink(root.resolve(name))) {
        isChanged |= narrow(modes, root.resolve(name));
      }
    }
    if (Files.getPosixFilePermissions(root).contains(PosixFilePermission.OTHERS_WRITE)
        && keepsPermissions()) {
      return Privacy.WRITABLE;
    }
    return wasOpen && isChanged ? Privacy.NARROWED : Privacy.PRIVATE;
  }

  private boolean isAlone(Set<Path> own) throws IOException {
    for (Path name : list(Path.of(""))) {
      if (!own.contains(name)
          && !name.equals(LOST_AND_FOUND)
          && Files.isDirectory(root.resolve(name))) {
        return false;
      }
    }
    return true;
  }

  /** Narrows what belongs to this account; whether it had to. */
  private static boolean narrow(FileModes to, Path file) throws IOException {
    try {
      return to.narrow(file);
    } catch (FileSystemException e) {
      LOG.debug("file.not_narrowed", e);
      return false;
    }
  }

  /** Whether the file system is one with permissions: some say yes and give every file the same. */
  private boolean keepsPermissions() throws IOException {
    Path probe = Files.createTempFile(root, "permissions", null);
    try {
      return FileModes.isNarrow(Files.getPosixFilePermissions(probe));
    } finally {
      Files.delete(probe);
    }
  }

  /**
   * Whether other accounts can read a file directly below the root that holds a secret. The group
   * may read one that belongs to the machine's superuser, as in PostgreSQL, and one in a root that
   * is open to the group alone.
   */
  public boolean isExposed(Path file) throws IOException {
    if (modes == FileModes.NONE || FileModes.OWNER.admits(Files.getPosixFilePermissions(root))) {
      return false;
    }
    Path secret = resolve(file);
    boolean isSuperusers = Files.getAttribute(secret, "unix:uid").equals(0);
    return !(isSuperusers ? FileModes.GROUP_READS : modes)
        .admits(Files.getPosixFilePermissions(secret));
  }

  private Path resolve(Path file) throws IOException {
    Path resolved = root.resolve(file).normalize();
    if (file.isAbsolute() || !resolved.startsWith(root)) {
      throw new FileSystemException(file.toString(), null, "not below the store's root");
    }
    return resolved;
  }

  @Override
  public StoredFile open(Path file, Mode mode) throws IOException {
    return SystemFile.open(resolve(file), mode, modes);
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    Deque<Path> missing = new ArrayDeque<>();
    for (Path at = resolve(directory); at != null && !Files.isDirectory(at); at = at.getParent()) {
      missing.push(at);
    }
    for (Path each : missing) {
      try {
        Files.createDirectory(each, modes.forDirectory());
      } catch (FileAlreadyExistsException e) {
        if (!Files.isDirectory(each)) {
          throw e;
        }
      }
      Path parent = each.getParent();
      if (parent != null) {
        SystemFile.syncDirectory(parent);
      }
    }
  }

  @Override
  public List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(resolve(directory))) {
      List<Path> names = new ArrayList<>();
      entries.forEach(entry -> names.add(entry.getFileName()));
      names.sort(null);
      return names;
    } catch (NoSuchFileException _) {
      return List.of();
    }
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    Files.move(
        resolve(from),
        resolve(to),
        StandardCopyOption.ATOMIC_MOVE,
        StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public boolean delete(Path file) throws IOException {
    return Files.deleteIfExists(resolve(file));
  }

  @Override
  public void syncDirectory(Path directory) throws IOException {
    SystemFile.syncDirectory(resolve(directory));
  }

  @Override
  public AutoCloseable lock(Path file) throws IOException {
    Path resolved = resolve(file);
    if (!LOCKED.add(resolved)) {
      throw held(file);
    }
    FileChannel channel = null;
    try {
      channel =
          FileChannel.open(
              resolved,
              Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
              modes.forFile());
      FileLock lock = channel.tryLock();
      if (lock == null) {
        throw held(file);
      }
      FileChannel locked = channel;
      return () -> {
        // Closing the channel releases the lock.
        locked.close();
        LOCKED.remove(resolved);
      };
    } catch (IOException | OverlappingFileLockException e) {
      if (channel != null) {
        channel.close();
      }
      LOCKED.remove(resolved);
      throw e;
    }
  }

  private static FileSystemException held(Path file) {
    return new FileSystemException(file.toString(), null, "locked by another process");
  }

  /**
   * The kind of file system when it writes each change to a new place, so that also a write to a
   * file's present blocks may meet a full disk; else null.
   */
  public @Nullable String copyingKind() throws IOException {
    String kind = volume().type();
    return COPYING.contains(kind) ? kind : null;
  }

  @Override
  public boolean takeDiskWait() {
    return DiskWaits.take();
  }

  @Override
  public long freeBytes() throws IOException {
    return volume().getUsableSpace();
  }

  @Override
  public long volumeBytes() throws IOException {
    return volume().getTotalSpace();
  }

  private java.nio.file.FileStore volume() throws IOException {
    java.nio.file.FileStore known = volume;
    if (known == null) {
      known = Files.getFileStore(root);
      volume = known;
    }
    return known;
  }
}
