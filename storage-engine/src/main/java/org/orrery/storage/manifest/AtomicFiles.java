package org.orrery.storage.manifest;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;

/**
 * Files that are there whole or not at all: written under a temporary name, synced, renamed, and
 * the directory synced by {@link #syncDirectory}, once for several. Errors are {@code 53100} and
 * {@code 58030}.
 */
public final class AtomicFiles {

  private static final String SUFFIX = ".tmp";

  private AtomicFiles() {}

  /** The name a file has while it is written. */
  public static Path temporary(Path file) {
    return file.resolveSibling(file.getFileName() + SUFFIX);
  }

  /** Whether a name is one of {@link #temporary}. */
  public static boolean isTemporary(String name) {
    return name.endsWith(SUFFIX);
  }

  /** Writes a file and gives it its name; durable once the directory is synced. */
  public static void replace(FileStore files, Path file, ByteBuffer content) {
    replaceBy(files, file, stored -> stored.write(0, content));
  }

  /** Writes what a new file holds. */
  interface Content {
    void writeTo(StoredFile file) throws IOException;
  }

  /** {@link #replace} for a file that is written in pieces. */
  static void replaceBy(FileStore files, Path file, Content content) {
    Path temporary = temporary(file);
    try {
      files.delete(temporary);
      try (StoredFile stored = files.open(temporary, FileStore.Mode.CREATE)) {
        content.writeTo(stored);
        stored.sync();
      }
      files.rename(temporary, file);
    } catch (IOException e) {
      throw error("write", e);
    }
  }

  /** Gives a synced file its name. */
  public static void rename(FileStore files, Path from, Path to) {
    try {
      files.rename(from, to);
    } catch (IOException e) {
      throw error("rename", e);
    }
  }

  /** Makes names durable. */
  public static void syncDirectory(FileStore files, Path directory) {
    try {
      files.syncDirectory(directory);
    } catch (IOException e) {
      throw error("sync", e);
    }
  }

  /** Removes a file if there is one. */
  public static void delete(FileStore files, Path file) {
    try {
      files.delete(file);
    } catch (IOException e) {
      throw error("remove", e);
    }
  }

  /**
   * Reads a whole file.
   *
   * @throws OrreryException {@code XX001} when there is none
   */
  public static byte[] read(FileStore files, Path file) {
    try (StoredFile stored = files.open(file, FileStore.Mode.READ)) {
      ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(stored.length()));
      while (content.hasRemaining() && stored.read(content.position(), content) > 0) {}
      return content.array();
    } catch (NoSuchFileException e) {
      throw OrreryException.of(
              SqlState.DATA_CORRUPTED, "file \"%s\" is missing", file.getFileName())
          .causedBy(e);
    } catch (IOException e) {
      throw error("read", e);
    }
  }

  /** The error of a file of the data directory whose content is damaged. */
  public static OrreryException corrupted(Path file) {
    return OrreryException.of(
            SqlState.DATA_CORRUPTED, "file \"%s\" is corrupted", file.getFileName())
        .withHint("Restore the file, or the node from a backup.");
  }

  /** The error of a file that holds less than it once did durably. */
  public static OrreryException behind(Path file) {
    return OrreryException.of(
            SqlState.DATA_CORRUPTED,
            "file \"%s\" is missing, has lost its end or is an older copy",
            file.getFileName())
        .withHint("Restore the file, or the node from a backup.");
  }

  /** The error of a failed file operation. */
  public static OrreryException error(String action, IOException cause) {
    return DiskErrors.error("could not " + action + " file of the data directory", cause);
  }
}
