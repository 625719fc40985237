package org.orrery.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.cluster.log.GroupId;
import org.orrery.cluster.log.LogNeed;
import org.orrery.storage.manifest.AtomicFiles;
import org.orrery.storage.segment.Crc;

/**
 * How far a node's files were durable at least. No checksum tells a log or manifest that has lost
 * its end from one that a crash has cut, nor an older copy of a file from the newest. A start that
 * finds less than these marks refuses to go on with a smaller database.
 *
 * <p>Marks are written after what they tell of is durable, so older ones are true as well. The file
 * is therefore overwritten in place and never synced, and without a sound one nothing is required.
 * Big-endian: {@code u32 magic, u32 CRC-32C of what follows}, then a {@link Mark} of three {@code
 * u64} for each log group.
 *
 * @param marks by the number of the group
 */
record Watermarks(List<Mark> marks) {

  static final Path FILE = LocalNode.MANIFESTS.resolve("watermarks");

  private static final int GROUPS = 1 + NodeOptions.SHARDS;
  private static final int MAGIC = 0x4F72576D;
  private static final int BODY_AT = 8;
  private static final int BYTES = BODY_AT + GROUPS * 3 * Long.BYTES;

  /** What a node without the file has. */
  static final Watermarks NONE = new Watermarks(Collections.nCopies(GROUPS, new Mark(0, 0, 0)));

  /**
   * The marks of one group.
   *
   * @param fromIndex the log index of its checkpoint or snapshot
   * @param logIndex of its last entry in the log
   * @param editCount of its manifest; 0 for the meta group
   */
  record Mark(long fromIndex, long logIndex, long editCount) {}

  static Watermarks read(FileStore files) {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    try (StoredFile file = files.open(FILE, FileStore.Mode.READ)) {
      while (bytes.hasRemaining() && file.read(bytes.position(), bytes) > 0) {}
    } catch (NoSuchFileException _) {
      return NONE;
    } catch (IOException e) {
      throw AtomicFiles.error("read", e);
    }
    if (bytes.clear().getInt() != MAGIC || bytes.getInt() != checksum(bytes.array())) {
      return NONE;
    }
    List<Mark> marks = new ArrayList<>();
    while (bytes.hasRemaining()) {
      marks.add(new Mark(bytes.getLong(), bytes.getLong(), bytes.getLong()));
    }
    return new Watermarks(marks);
  }

  private static int checksum(byte[] bytes) {
    return Crc.of(bytes, BODY_AT, BYTES - BODY_AT);
  }

  /** Writes the file; false when the disk has no room for it. */
  boolean write(FileStore files) {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES).putInt(MAGIC).putInt(0);
    for (Mark mark : marks) {
      bytes.putLong(mark.fromIndex).putLong(mark.logIndex).putLong(mark.editCount);
    }
    try (StoredFile file = openOrCreate(files)) {
      file.write(0, bytes.putInt(Integer.BYTES, checksum(bytes.array())).clear());
      return true;
    } catch (IOException e) {
      if (DiskErrors.isDiskFull(e)) {
        return false;
      }
      throw AtomicFiles.error("write", e);
    }
  }

  private static StoredFile openOrCreate(FileStore files) throws IOException {
    try {
      return files.open(FILE, FileStore.Mode.WRITE);
    } catch (NoSuchFileException _) {
      return files.open(FILE, FileStore.Mode.CREATE);
    }
  }

  /** The count of edits that a shard's manifest must have. */
  long editCount(int shard) {
    return marks.get(shard).editCount;
  }

  /**
   * What a group needs of the log.
   *
   * @param file its checkpoint or snapshot, and
   * @param fromIndex the log index in that
   * @throws OrreryException {@code XX001} when the file was further before
   */
  LogNeed need(GroupId group, String file, long fromIndex) {
    Mark mark = marks.get(group.value());
    if (fromIndex < mark.fromIndex) {
      throw AtomicFiles.behind(Path.of(file));
    }
    return new LogNeed(group, fromIndex, mark.logIndex);
  }
}
