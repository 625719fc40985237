package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.FileStore.Mode;
import org.orrery.base.seam.StoredFile;

/**
 * A node's files for readers beside the engine, such as scans on a follower. Every change fails,
 * because files change by the journal alone. Safe for all threads.
 */
final class ReadOnlyFiles implements FileStore {

  private final KeptFiles files;
  private final Keeping keeping;

  ReadOnlyFiles(KeptFiles files, Keeping keeping) {
    this.files = files;
    this.keeping = keeping;
  }

  private static IOException refusal() {
    return new IOException("these files are for reading");
  }

  @Override
  public StoredFile open(Path file, Mode mode) throws IOException {
    if (mode != Mode.READ) {
      throw refusal();
    }
    return files.open(file, mode);
  }

  @Override
  public List<Path> list(Path directory) throws IOException {
    return files.list(directory);
  }

  @Override
  public boolean isAway(Path file) {
    return files.isAway(file);
  }

  @Override
  public long awayReads() {
    return files.awayReads();
  }

  /**
   * Only the engine can hold a file. Once it has given up waiting for a reader, a merge may remove
   * what that reader still wants, which is no damage.
   *
   * @throws OrreryException {@code 55000} when the file's name is gone
   */
  @Override
  public boolean restore(Path file, long bytes, int crc) {
    boolean isRepaired = keeping.repair(file);
    if (!isRepaired && files.find(file) == null) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "segment file %s was removed",
          file.getFileName());
    }
    return isRepaired;
  }

  @Override
  public boolean replaceDamaged(Path file) {
    return keeping.replaceDamaged(file);
  }

  @Override
  public long freeBytes() throws IOException {
    return files.freeBytes();
  }

  @Override
  public long volumeBytes() throws IOException {
    return files.volumeBytes();
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    throw refusal();
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    throw refusal();
  }

  @Override
  public boolean delete(Path file) throws IOException {
    throw refusal();
  }

  @Override
  public void syncDirectory(Path directory) throws IOException {
    throw refusal();
  }

  @Override
  public AutoCloseable lock(Path file) throws IOException {
    throw refusal();
  }
}
