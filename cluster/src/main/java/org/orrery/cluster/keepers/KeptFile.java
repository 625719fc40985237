package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.storage.chunk.container.SegmentFiles;

/**
 * A segment or an index of one, on this node's disk or away. Whenever a name gets other bytes, or
 * its file comes or goes, the name gets a new instance. The holder of an old instance can change
 * nothing.
 */
final class KeptFile {

  /** How long a file counts as sound after it was read from end to end. */
  private static final long TRUST_NANOS = 10_000_000_000L;

  /** A younger file may still be written to. */
  private static final long COMPLETE_NANOS = 60_000_000_000L;

  private final Path path;
  private final long chunkId;
  private final long sinceNanos;
  private final @Nullable Fingerprint away;

  private volatile boolean isVerified;
  private volatile long verifiedNanos;
  private volatile boolean isDamaged;

  /** The length on the disk, once the file is old enough to be complete; else -1. */
  private volatile long bytes = -1;

  KeptFile(Path path, long sinceNanos, @Nullable Fingerprint away) {
    this.path = path;
    this.chunkId = SegmentFiles.chunkOf(path.getFileName().toString());
    this.sinceNanos = sinceNanos;
    this.away = away;
  }

  Path path() {
    return path;
  }

  long chunkId() {
    return chunkId;
  }

  /** When the file came, or the node started. */
  long sinceNanos() {
    return sinceNanos;
  }

  /** The fingerprint of a file that is away; null for one on the disk. */
  @Nullable Fingerprint away() {
    return away;
  }

  /** The space that the file takes on a disk; none when it is away or gone. */
  long bytesOn(FileStore disk, long nowNanos) throws IOException {
    if (away != null || bytes >= 0) {
      return Math.max(0, bytes);
    }
    try (StoredFile file = disk.open(path, FileStore.Mode.READ)) {
      long length = file.length();
      bytes = nowNanos - sinceNanos < COMPLETE_NANOS ? -1 : length;
      return length;
    } catch (NoSuchFileException _) {
      return 0;
    }
  }

  boolean isDamaged() {
    return isDamaged;
  }

  /** Whether the file was found sound and synced a moment ago. */
  boolean isTrusted(long nowNanos) {
    return isVerified && !isDamaged && nowNanos - verifiedNanos < TRUST_NANOS;
  }

  void foundSound(long nowNanos) {
    verifiedNanos = nowNanos;
    isVerified = true;
  }

  void foundDamaged() {
    isDamaged = true;
  }
}
