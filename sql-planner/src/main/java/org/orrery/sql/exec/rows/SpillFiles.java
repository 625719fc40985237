package org.orrery.sql.exec.rows;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.data.type.SqlType;
import org.orrery.sql.statistics.FileUse;

/** A node's directory of temporary files. Thread-safe. */
public final class SpillFiles {

  /** Queries leave this much of the volume to the log and the tables. */
  public static final long FREE_BYTES_MIN = 1L << 30;

  /** On small volumes they leave a twentieth. */
  private static final int FREE_DIVISOR_MIN = 20;

  private final FileStore files;
  private final Path directory;
  private final long freeBytesMin;
  private final AtomicLong nextNumber;
  private final AtomicLong bytes = new AtomicLong();

  private final AtomicReference<FileUse> use = new AtomicReference<>(FileUse.NONE);

  /** The files that these files also count against; null for the node's total. */
  private final @Nullable SpillFiles parent;

  /** Bytes that there may be; negative for any. */
  private volatile long bytesMax = -1;

  private SpillFiles(FileStore files, Path directory, long freeBytesMin) {
    this.files = files;
    this.directory = directory;
    this.freeBytesMin = freeBytesMin;
    this.nextNumber = new AtomicLong();
    this.parent = null;
  }

  private SpillFiles(SpillFiles parent) {
    this.files = parent.files;
    this.directory = parent.directory;
    this.freeBytesMin = parent.freeBytesMin;
    this.nextNumber = parent.nextNumber;
    this.parent = parent;
  }

  /** Files in the same directory that can have a limit of their own. */
  public SpillFiles part() {
    return new SpillFiles(this);
  }

  /** Limits the bytes of all files together; negative for no limit. */
  public void limit(long newBytesMax) {
    bytesMax = newBytesMax;
  }

  /** Opens a directory that this node alone uses, and removes what a former run left there. */
  public static SpillFiles open(FileStore files, Path directory) throws IOException {
    files.createDirectories(directory);
    for (Path name : files.list(directory)) {
      files.delete(directory.resolve(name.getFileName()));
    }
    return new SpillFiles(
        files, directory, Math.min(FREE_BYTES_MIN, files.volumeBytes() / FREE_DIVISOR_MIN));
  }

  /** For work that has to fail when its rows do not fit into memory. */
  public static SpillFiles none(FileStore readOnly) {
    var none = new SpillFiles(readOnly, Path.of(""), 0);
    none.limit(0);
    return none;
  }

  /** A new, empty file for rows of these types. */
  public SpillFile create(List<SqlType> types) {
    Path path = directory.resolve(nextNumber.incrementAndGet() + ".spill");
    return new SpillFile(this, files, path, types);
  }

  /** Bytes in all files now. */
  public long bytes() {
    return bytes.get();
  }

  /** Files there have been. */
  public long created() {
    return nextNumber.get();
  }

  /** What the files that are gone have been used for. Those of a {@link #part} count only there. */
  public FileUse use() {
    return Objects.requireNonNull(use.get());
  }

  void removed(long writtenBytes, long readBytes) {
    shrink(writtenBytes);
    var _ = use.accumulateAndGet(new FileUse(1, writtenBytes, readBytes), FileUse::plus);
  }

  void grow(long more) {
    long limit = bytesMax;
    if (limit >= 0 && bytes.get() + more > limit) {
      throw OrreryException.of(
          SqlState.CONFIGURATION_LIMIT_EXCEEDED,
          "temporary file size exceeds temp_file_limit (%dkB)",
          limit >> 10);
    }
    if (parent != null) {
      parent.grow(more);
      bytes.addAndGet(more);
      return;
    }
    try {
      if (files.freeBytes() - more < freeBytesMin) {
        throw OrreryException.of(
                SqlState.DISK_FULL, "could not write to a temporary file: no space left on device")
            .withHint("The query holds more rows than fit into memory; let it read fewer.");
      }
    } catch (IOException e) {
      throw failed("write", e);
    }
    bytes.addAndGet(more);
  }

  void shrink(long fewer) {
    bytes.addAndGet(-fewer);
    if (parent != null) {
      parent.shrink(fewer);
    }
  }

  static OrreryException failed(String what, IOException e) {
    return DiskErrors.error("could not " + what + " a temporary file", e);
  }
}
