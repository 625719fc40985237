package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;

/**
 * Brings the segments that are away back to a stopped node, which is to go on alone. One thread.
 */
public final class Homecoming {

  private static final int PIECE_BYTES = 1 << 20;

  private final KeptFiles files;

  /** Removes what crashes have left among the files. */
  public Homecoming(KeptFiles files) throws IOException {
    this.files = files;
    files.tidy();
  }

  /** The files that are away, sorted. */
  public List<Path> away() {
    return files.all().stream()
        .filter(file -> file.away() != null)
        .map(KeptFile::path)
        .sorted()
        .toList();
  }

  /**
   * Copies the files that are away and that another node's data directory has in a sound state.
   *
   * @return how many files were copied
   */
  public int takeFrom(FileStore other) throws IOException {
    int count = 0;
    for (Path path : away()) {
      KeptFile file = Objects.requireNonNull(files.find(path));
      Fingerprint print = Objects.requireNonNull(file.away());
      Path part = files.partOf(path);
      if (print.isOfSound(other, path)) {
        copy(other, path, part);
        if (!print.isOfSound(files.disk(), part)) {
          throw new IOException("the copy of " + path + " is damaged");
        }
        files.install(Map.of(file, part));
        count++;
      }
    }
    return count;
  }

  private void copy(FileStore other, Path path, Path part) throws IOException {
    try (StoredFile source = other.open(path, FileStore.Mode.READ);
        StoredFile target = files.disk().open(part, FileStore.Mode.CREATE)) {
      ByteBuffer piece = ByteBuffer.allocate(Math.clamp(source.length(), 1, PIECE_BYTES));
      for (long at = 0; source.read(at, piece.clear()) > 0; at += piece.limit()) {
        target.write(at, piece.flip());
      }
      target.sync();
    }
  }

  /** Removes the placement and all stubs; the files that are still away are missing then. */
  public void end() throws IOException {
    List<Path> gone = new ArrayList<>(away());
    for (Path path : gone) {
      boolean _ = files.delete(path);
    }
    if (files.delete(Keeping.PLACEMENT)) {
      gone.add(Keeping.PLACEMENT);
    }
    files.syncAll(KeptFiles.parents(gone));
  }
}
