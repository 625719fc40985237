package org.orrery.cluster.keepers;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.StoredFile;
import org.orrery.data.Wire;
import org.orrery.storage.manifest.AtomicFiles;

/**
 * The keepers of all placed chunks, in a replicated file that the leader appends to and every node
 * follows. All nodes keep a chunk that the file does not name. Safe for all threads.
 *
 * <pre>
 * file    edition i64, records; a file that is written anew has another edition
 * record  bytes i32, crc i32 (CRC-32C of the edition and the body), body
 * body    list of (assignment, list of chunk ids i64), in {@link Wire}'s encoding
 * </pre>
 *
 * <p>A reader stops at the first record that is not whole. The loss of records costs no data: the
 * leader places those chunks again, and reads ask all nodes.
 */
final class PlacementFile {

  private static final int HEAD_BYTES = 2 * Integer.BYTES;

  /**
   * The file is written anew when it is longer than this, plus {@link #CHUNK_BYTES_MAX} a chunk.
   */
  private static final long SPARE_BYTES = 64 << 10;

  private static final long CHUNK_BYTES_MAX = 128;

  private final FileStore disk;
  private final Path path;
  private final ReentrantLock lock = new ReentrantLock();

  private volatile Map<Long, KeeperSet> assignments = new ConcurrentHashMap<>();
  private volatile long version;
  private final AtomicLong changes = new AtomicLong();

  /** The edition is 0 while there is no file. */
  @GuardedBy("lock")
  private long edition;

  /** Where the next record begins. */
  @GuardedBy("lock")
  private long end;

  @GuardedBy("lock")
  private boolean isReadToEnd;

  PlacementFile(FileStore disk, Path path) {
    this.disk = disk;
    this.path = path;
  }

  /** Null for a chunk that all nodes keep. */
  @Nullable KeeperSet of(long chunkId) {
    return assignments.get(chunkId);
  }

  /** The placed chunks; a view. */
  Set<Long> chunkIds() {
    return assignments.keySet();
  }

  /** The highest version that was read. */
  long version() {
    return version;
  }

  /** Grows whenever something new is read. */
  long changes() {
    return changes.get();
  }

  /** Reads what the file has gained. */
  void refresh() throws IOException {
    lock.lock();
    try (StoredFile file = disk.open(path, FileStore.Mode.READ)) {
      read(file);
    } catch (NoSuchFileException _) {
      if (edition != 0) {
        edition = 0;
        assignments = new ConcurrentHashMap<>();
        changes.incrementAndGet();
      }
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void read(StoredFile file) throws IOException {
    long length = file.length();
    ByteBuffer first = ByteBuffer.allocate(Long.BYTES);
    int _ = file.read(0, first);
    boolean isOther = first.getLong(0) != edition;
    long start = isOther ? Long.BYTES : end;
    ByteBuffer rest = ByteBuffer.allocate(Math.clamp(length - start, 0, Integer.MAX_VALUE - 8));
    if (rest.hasRemaining()) {
      int _ = file.read(start, rest);
    }
    rest.flip();
    Map<Long, KeeperSet> target = isOther ? new ConcurrentHashMap<>() : assignments;
    edition = first.getLong(0);
    for (byte[] body = next(rest, edition); body != null; body = next(rest, edition)) {
      boolean _ = Wire.decode(body, "placement of chunks", source -> apply(source, target));
    }
    end = start + rest.position();
    isReadToEnd = end == length;
    assignments = target;
    if (isOther || end > start) {
      changes.incrementAndGet();
    }
  }

  /** The body of the next record; null when that is not whole. */
  private static byte @Nullable [] next(ByteBuffer rest, long edition) {
    int at = rest.position();
    int bytes = rest.remaining() < HEAD_BYTES ? 0 : rest.getInt(at);
    if (bytes <= 0 || bytes > rest.remaining() - HEAD_BYTES) {
      return null;
    }
    var body = new byte[bytes];
    rest.get(at + HEAD_BYTES, body);
    if (rest.getInt(at + Integer.BYTES) != crc(edition, body)) {
      return null;
    }
    rest.position(at + HEAD_BYTES + bytes);
    return body;
  }

  private boolean apply(ByteBuffer source, Map<Long, KeeperSet> target) {
    for (int groups = source.getInt(); groups > 0; groups--) {
      KeeperSet assignment = KeeperSet.read(source);
      long highest = Math.max(version, assignment.version());
      version = highest;
      for (Long chunkId : Wire.readList(source, ByteBuffer::getLong)) {
        put(target, chunkId, assignment);
      }
    }
    return true;
  }

  private static void put(Map<Long, KeeperSet> target, Long chunkId, KeeperSet assignment) {
    if (assignment.keepers().isEmpty()) {
      target.remove(chunkId);
    } else {
      target.put(chunkId, assignment);
    }
  }

  private static int crc(long edition, byte[] body) {
    var crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, edition));
    crc.update(body);
    return (int) crc.getValue();
  }

  private static ByteBuffer record(long edition, Map<Long, KeeperSet> chunks) {
    Map<KeeperSet, List<Long>> groups = new LinkedHashMap<>();
    chunks.forEach((id, each) -> groups.computeIfAbsent(each, _ -> new ArrayList<>()).add(id));
    byte[] body =
        Wire.encode(
            sink -> {
              sink.writeInt(groups.size());
              groups.forEach(
                  (assignment, ids) -> {
                    assignment.write(sink);
                    Wire.writeList(ids, (id, into) -> into.writeLong(id), sink);
                  });
            });
    ByteBuffer record = ByteBuffer.allocate(HEAD_BYTES + body.length);
    return record.putInt(body.length).putInt(crc(edition, body)).put(body).flip();
  }

  /**
   * Makes changes durable on all nodes, and reads them. One thread of the leader.
   *
   * @param shared the replicated files of the leader's term
   * @throws OrreryException {@code 53100}, {@code 58030}
   */
  void write(FileStore shared, Map<Long, KeeperSet> changed, Rng rng) throws IOException {
    long present;
    long at;
    lock.lock();
    try {
      refresh();
      boolean isShort = end < SPARE_BYTES + CHUNK_BYTES_MAX * assignments.size();
      present = isReadToEnd && isShort ? edition : 0;
      at = end;
    } finally {
      lock.unlock();
    }
    if (present == 0) {
      writeAnew(shared, changed, rng);
      return;
    }
    try (StoredFile file = shared.open(path, FileStore.Mode.WRITE)) {
      file.write(at, record(present, changed));
      file.sync();
      // A sync returns before the file here is changed, and closing hides the end of the term.
      long _ = file.length();
    }
    refresh();
  }

  /** As {@link #write}, but replaces the file, and so any node's damaged one. */
  void writeAnew(FileStore shared, Map<Long, KeeperSet> changed, Rng rng) throws IOException {
    Map<Long, KeeperSet> all = new HashMap<>(assignments);
    changed.forEach((chunkId, assignment) -> put(all, chunkId, assignment));
    long next = rng.nextLong() | 1;
    ByteBuffer record = record(next, all);
    ByteBuffer content = ByteBuffer.allocate(Long.BYTES + record.remaining());
    AtomicFiles.replace(shared, path, content.putLong(next).put(record).flip());
    refresh();
  }
}
