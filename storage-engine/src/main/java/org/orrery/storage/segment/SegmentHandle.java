package org.orrery.storage.segment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.orrery.base.error.Invariant;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the users of one open segment. The opener holds the first reference; every scan acquires
 * one and releases it; the file is closed with the last. Safe for use by several threads.
 */
public final class SegmentHandle {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentHandle.class);

  private final FileStore files;
  private final Path path;
  private final SegmentReader reader;
  private final AtomicInteger references = new AtomicInteger(1);
  private final AtomicBoolean isObsolete = new AtomicBoolean();

  private SegmentHandle(FileStore files, Path path, SegmentReader reader) {
    this.files = files;
    this.path = path;
    this.reader = reader;
  }

  /** Opens a segment; the caller holds one reference. */
  public static SegmentHandle open(FileStore files, Path path, DecoderPool decoders) {
    return new SegmentHandle(files, path, SegmentReader.open(files, path, decoders));
  }

  /** The reader; valid while the caller holds a reference. */
  public SegmentReader reader() {
    return reader;
  }

  /** Has the reader forget all bytes of the file, which was repaired. */
  public void reread() {
    try (StoredFile repaired = files.open(path, FileStore.Mode.READ)) {
      reader.reread(repaired);
    } catch (IOException e) {
      throw SegmentErrors.ioError("open", e);
    }
  }

  /** Takes a reference; false when the last one is gone. */
  public boolean tryAcquire() {
    int count = references.get();
    while (count > 0) {
      if (references.compareAndSet(count, count + 1)) {
        return true;
      }
      count = references.get();
    }
    return false;
  }

  /** Gives the opener's reference back if it is the last one. */
  public boolean tryClose() {
    if (!references.compareAndSet(1, 0)) {
      return false;
    }
    reader.close();
    return true;
  }

  /** Lets go of the statistics of blocks, unless a scan is at work; returns their bytes. */
  public long forgetStatistics() {
    return references.get() > 1 ? 0 : reader.forgetStatistics();
  }

  /** Gives a reference back. */
  public void release() {
    int left = references.decrementAndGet();
    Invariant.check(left >= 0, "a segment was released too often");
    if (left > 0) {
      return;
    }
    reader.close();
    if (isObsolete.get()) {
      try {
        files.delete(path);
      } catch (IOException e) {
        // Nobody needs it: the next start removes it.
        LOG.warn("segment.left file={}", path, e);
      }
    }
  }

  /** Has the file removed when the last reference goes; call while holding one. */
  public void markObsolete() {
    isObsolete.set(true);
  }
}
