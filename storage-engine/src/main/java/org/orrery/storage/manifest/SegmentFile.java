package org.orrery.storage.manifest;

import java.nio.ByteBuffer;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;
import org.orrery.storage.api.SealedPiece;

/**
 * A segment as the manifest names it.
 *
 * @param container its number in the chunk, never reused
 * @param fileName name in the chunk's directory
 * @param rowCount its rows
 * @param bytes length of the file
 * @param crc CRC-32C of the file
 * @param level 0 for a sealed hot table, 1 for merged segments
 * @param maxCsn highest csn of its rows; snapshots before it need {@link RowVersions}
 */
public record SegmentFile(
    int container, String fileName, int rowCount, long bytes, int crc, int level, long maxCsn) {

  /** The file of a piece, as if all snapshots saw its rows. */
  public static SegmentFile of(SealedPiece piece) {
    return new SegmentFile(
        piece.container(), piece.path(), piece.rowCount(), piece.bytes(), piece.crc(), 0, 0);
  }

  /** This segment under another name. */
  public SegmentFile named(String name) {
    return new SegmentFile(container, name, rowCount, bytes, crc, level, maxCsn);
  }

  /** The file whose rows were committed later than it says itself. */
  public SegmentFile committed(long csn) {
    return new SegmentFile(container, fileName, rowCount, bytes, crc, level, csn);
  }

  /** Appends the form that manifests store and nodes send. */
  public void write(ByteSink sink) {
    sink.writeInt(container);
    Wire.writeText(fileName, sink);
    sink.writeInt(rowCount);
    sink.writeLong(bytes);
    sink.writeInt(crc);
    sink.writeInt(level);
    sink.writeLong(maxCsn);
  }

  /** Reads what {@link #write} has written. */
  public static SegmentFile read(ByteBuffer source) {
    return new SegmentFile(
        source.getInt(),
        Wire.readText(source),
        source.getInt(),
        source.getLong(),
        source.getInt(),
        source.getInt(),
        source.getLong());
  }
}
