package org.orrery.cluster.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;

/**
 * Which files of a data directory all replicas have. The others are each node's own.
 *
 * @param directories all files in them are shared; they hold no directories
 * @param topFiles in the data directory itself
 */
public record SharedFiles(List<Path> directories, List<Path> topFiles) {

  private static final Path TOP = Path.of("");

  static Path parent(Path path) {
    Path parent = path.getParent();
    return parent == null ? TOP : parent;
  }

  boolean contains(Path file) {
    return topFiles.contains(file)
        || (directories.contains(parent(file)) && file.equals(file.normalize()));
  }

  /** The shared files that a store has. */
  List<Path> list(FileStore files) throws IOException {
    List<Path> found = new ArrayList<>(files.list(TOP));
    found.retainAll(topFiles);
    for (Path directory : directories) {
      files.list(directory).forEach(name -> found.add(directory.resolve(name)));
    }
    return found;
  }

  /** Whether a store has anything that an engine has written. */
  public boolean hasData(FileStore files) throws IOException {
    for (Path directory : directories) {
      if (!files.list(directory).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** Makes all shared files durable, as a process that was killed has left them. */
  public void sync(FileStore files) throws IOException {
    for (Path path : list(files)) {
      try (StoredFile file = files.open(path, FileStore.Mode.WRITE)) {
        file.sync();
      }
    }
    syncNames(files);
  }

  /** Makes the names of all shared files durable. */
  void syncNames(FileStore files) throws IOException {
    files.syncDirectory(TOP);
    for (Path directory : directories) {
      files.createDirectories(directory);
      files.syncDirectory(directory);
    }
  }
}
