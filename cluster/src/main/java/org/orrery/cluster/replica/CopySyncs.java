package org.orrery.cluster.replica;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.orrery.base.seam.StoredFile;

/**
 * Syncs and closes the files of a copy on other threads, while further files are written. Starting
 * a thread takes longer than copying a short file, so short files go in groups. One thread.
 */
final class CopySyncs implements AutoCloseable {

  /** A sync begins after so many bytes, so that the disk works while further pieces come. */
  static final long UNSYNCED_BYTES_MAX = 16 << 20;

  /** Groups that are synced at the same time, so that they share the file system's commits. */
  private static final int LANES = 8;

  private static final int GROUP_FILES_MAX = 16;

  private final List<TrailingSyncs> lanes;

  /** Written files that wait for the present lane. */
  private final List<StoredFile> group = new ArrayList<>();

  private long groupBytes;
  private int lane;

  CopySyncs(Executor threads) {
    this.lanes = Stream.generate(() -> new TrailingSyncs(threads)).limit(LANES).toList();
  }

  /** Begins a sync of the file that is being written. */
  void sync(StoredFile file) throws IOException {
    lanes.get(lane).begin(file::sync);
  }

  /** Closes the file that is being written, without a further sync. */
  void giveUp(StoredFile file) throws IOException {
    try (file) {
      lanes.get(lane).await();
    }
  }

  /** Takes over the file that was being written, also when this throws. */
  void finish(StoredFile file, long bytes) throws IOException {
    group.add(file);
    groupBytes += bytes;
    if (group.size() == GROUP_FILES_MAX || groupBytes >= UNSYNCED_BYTES_MAX) {
      sendGroup();
    }
  }

  private void sendGroup() throws IOException {
    List<StoredFile> files = List.copyOf(group);
    lanes.get(lane).begin(() -> syncAndClose(files));
    group.clear();
    groupBytes = 0;
    lane = (lane + 1) % LANES;
  }

  private static void syncAndClose(List<StoredFile> files) throws IOException {
    try {
      for (StoredFile file : files) {
        file.sync();
      }
    } finally {
      closeAll(files);
    }
  }

  /** Waits until all finished files are durable. */
  void await() throws IOException {
    sendGroup();
    for (TrailingSyncs each : lanes) {
      each.await();
    }
  }

  /** Waits for the other threads, and closes the files that a failure has kept from them. */
  @Override
  public void close() throws IOException {
    lanes.forEach(TrailingSyncs::awaitEnd);
    closeAll(group);
  }

  private static void closeAll(List<StoredFile> files) throws IOException {
    if (!files.isEmpty()) {
      try (var _ = files.getLast()) {
        closeAll(files.subList(0, files.size() - 1));
      }
    }
  }
}
