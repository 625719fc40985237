package org.orrery.storage.chunk.row;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.segment.Crc;

/**
 * The old ids of a segment's rows as bytes, little-endian.
 *
 * <pre>
 * map   u32 CRC-32C of what follows, u32 parts, parts × part, owner
 * owner u32 CRC-32C of the segment's file; only in a file, and earlier builds leave it out
 * part  u64 first old id, u32 names, names × i32 ordinal in the segment (-1 left out)
 * </pre>
 */
public final class RowIdMap {

  private static final int HEADER_BYTES = 8;
  private static final int PART_BYTES = 12;

  /** So many names of rows go into the manifest itself: a file for them would cost more. */
  private static final int INLINE_MAX = 256;

  private RowIdMap() {}

  /**
   * Whether the manifest has the names of a segment's rows, and no file does. The map of a merged
   * segment holds more ids than its chunk keeps in memory.
   */
  public static boolean isInline(int level, List<Translation> names) {
    return level == 0
        && names.stream().mapToLong(each -> each.ordinals().length).sum() <= INLINE_MAX;
  }

  public static ByteBuffer encode(List<Translation> names) {
    return encode(names, null);
  }

  /** The same, and only for the segment {@code owner} if there is one. */
  public static ByteBuffer encode(List<Translation> names, @Nullable SegmentFile owner) {
    long size = owner == null ? HEADER_BYTES : HEADER_BYTES + Integer.BYTES;
    for (Translation each : names) {
      size += PART_BYTES + 4L * each.ordinals().length;
    }
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(size)).order(ByteOrder.LITTLE_ENDIAN);
    bytes.position(4).putInt(names.size());
    for (Translation each : names) {
      bytes.putLong(each.firstRowId()).putInt(each.ordinals().length);
      bytes.asIntBuffer().put(each.ordinals());
      bytes.position(bytes.position() + 4 * each.ordinals().length);
    }
    if (owner != null) {
      bytes.putInt(owner.crc());
    }
    return bytes.putInt(0, checksum(bytes.array())).rewind();
  }

  /**
   * Names that do not retire by themselves; null when the bytes are damaged or of another segment.
   */
  public static @Nullable List<Translation> decode(byte[] content, SegmentFile file) {
    ByteBuffer bytes = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
    if (content.length < HEADER_BYTES || bytes.getInt() != checksum(content)) {
      return null;
    }
    List<Translation> names = new ArrayList<>();
    for (int left = bytes.getInt(); left > 0; left--) {
      long first = bytes.getLong();
      int[] ordinals = new int[bytes.getInt()];
      bytes.asIntBuffer().get(ordinals);
      bytes.position(bytes.position() + 4 * ordinals.length);
      names.add(new Translation(first, ordinals, file.container(), Long.MAX_VALUE));
    }
    return !bytes.hasRemaining() || bytes.getInt() == file.crc() ? names : null;
  }

  private static int checksum(byte[] bytes) {
    return Crc.of(bytes, 4, bytes.length - 4);
  }
}
