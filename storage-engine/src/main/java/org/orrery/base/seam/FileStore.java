package org.orrery.base.seam;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A node's files. All paths are relative to the store's root. Nothing is durable before {@link
 * StoredFile#sync} (content, length) and {@link #syncDirectory} (names) have returned; a failed
 * sync is never retried on the same file.
 */
public interface FileStore {

  /** How a file is opened. */
  enum Mode {
    /** Must exist; writes fail. */
    READ,
    /** Must exist. */
    WRITE,
    /** Must not exist. */
    CREATE
  }

  /** Opens or creates a file; parent directories must exist. */
  StoredFile open(Path file, Mode mode) throws IOException;

  /** Creates a directory and its missing parents, durably; fine when it exists. */
  void createDirectories(Path directory) throws IOException;

  /** Names in a directory, sorted; empty when the directory does not exist. */
  List<Path> list(Path directory) throws IOException;

  /** Atomically gives {@code from} the name {@code to}, replacing what had it. */
  void rename(Path from, Path to) throws IOException;

  /** Removes a file; false when there was none. */
  boolean delete(Path file) throws IOException;

  /** Makes creations, renames and deletions in {@code directory} durable. */
  void syncDirectory(Path directory) throws IOException;

  /** Takes an exclusive lock held until the handle closes; fails at once if another holds it. */
  AutoCloseable lock(Path file) throws IOException;

  /**
   * Checks that no other node can have changed these files: a store that several nodes share
   * belongs to one of them at a time.
   *
   * @throws org.orrery.base.error.OrreryException {@code 57P01} when they are another node's now
   */
  default void requireOwned() {}

  /**
   * Repairs a file that never changes, where the store has another copy of it. Open handles see the
   * repair.
   *
   * @param bytes the length, and
   * @param crc the CRC-32C of the sound file
   * @return false when no sound copy is at hand
   * @throws org.orrery.base.error.OrreryException {@code 58030} when a node that does not answer
   *     may have a sound copy
   */
  default boolean restore(Path file, long bytes, int crc) {
    return false;
  }

  /**
   * Puts another node's copy in place of a segment's index that disagrees with its own checksums.
   *
   * @return false when nothing was replaced: the file agrees with them, or no node gives a sound
   *     copy now
   */
  default boolean replaceDamaged(Path file) {
    return false;
  }

  /** Whether a file is on other nodes only, so that reading it asks one of them. */
  default boolean isAway(Path file) {
    return false;
  }

  /** How often other nodes were asked for bytes of such files, for all readers together. */
  default long awayReads() {
    return 0;
  }

  /** Whether a read of this thread has waited long for this node's disk since it last asked. */
  default boolean takeDiskWait() {
    return false;
  }

  /** Bytes that may still be written to the volume. */
  long freeBytes() throws IOException;

  /** Size of the volume in bytes. */
  long volumeBytes() throws IOException;
}
