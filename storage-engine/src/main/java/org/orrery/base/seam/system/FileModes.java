package org.orrery.base.seam.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/**
 * Which POSIX permissions a store gives what it makes: all to the owner, none to others, and
 * reading to the group when the store's root grants that, as PostgreSQL does. File systems without
 * permissions get none.
 */
enum FileModes {
  NONE,
  OWNER,
  GROUP_READS;

  private static final Set<PosixFilePermission> OWNER_ALL =
      PosixFilePermissions.fromString("rwx------");

  /** The widest that a root may be: 0750. */
  private static final Set<PosixFilePermission> WIDEST =
      PosixFilePermissions.fromString("rwxr-x---");

  /** The permissions for a new root. */
  static FileModes ofNew(Path root) {
    return root.getFileSystem().supportedFileAttributeViews().contains("posix") ? OWNER : NONE;
  }

  /** The permissions for files below {@code root}. */
  static FileModes of(Path root) throws IOException {
    if (ofNew(root) == NONE) {
      return NONE;
    }
    Set<PosixFilePermission> given = Files.getPosixFilePermissions(root);
    return isNarrow(given) && given.contains(PosixFilePermission.GROUP_READ) ? GROUP_READS : OWNER;
  }

  /** Whether others can do nothing, and the group cannot write. */
  static boolean isNarrow(Set<PosixFilePermission> given) {
    return WIDEST.containsAll(given);
  }

  /** Whether nobody but the owner can do anything, and the group can read if it may. */
  boolean admits(Set<PosixFilePermission> given) {
    return given.stream()
        .allMatch(
            each ->
                OWNER_ALL.contains(each)
                    || (this == GROUP_READS && each == PosixFilePermission.GROUP_READ));
  }

  /** The attributes with which a file is created. */
  FileAttribute<?>[] forFile() {
    return attribute(this == GROUP_READS ? "rw-r-----" : "rw-------");
  }

  /** The attributes with which a directory is created. */
  FileAttribute<?>[] forDirectory() {
    return attribute(this == GROUP_READS ? "rwxr-x---" : "rwx------");
  }

  private FileAttribute<?>[] attribute(String permissions) {
    return this == NONE
        ? new FileAttribute<?>[0]
        : new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        };
  }

  /**
   * Takes away from a file or directory what new ones are not given.
   *
   * @return whether something had to be taken
   * @throws IOException when it belongs to another account
   */
  boolean narrow(Path file) throws IOException {
    if (this == NONE) {
      return false;
    }
    Set<PosixFilePermission> given = Files.getPosixFilePermissions(file);
    Set<PosixFilePermission> kept = EnumSet.noneOf(PosixFilePermission.class);
    kept.addAll(given);
    kept.retainAll(this == GROUP_READS ? WIDEST : OWNER_ALL);
    if (kept.equals(given)) {
      return false;
    }
    Files.setPosixFilePermissions(file, kept);
    return true;
  }
}
