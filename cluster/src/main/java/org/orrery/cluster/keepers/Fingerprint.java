package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.data.ByteSink;
import org.orrery.storage.segment.SegmentFormat;
import org.orrery.storage.segment.SegmentReader;

/**
 * Tells a segment file from others that had or will have its name. A segment's footer has the
 * checksums of its sections, and one section has the checksums of all blocks. So the two ends of a
 * file stand for all of it, and a file is sound when it agrees with its own checksums.
 *
 * @param bytes the file's length
 * @param crc CRC-32 of its header and its end. Not CRC-32C: the header ends in its own CRC-32C, so
 *     all headers have the same one
 */
record Fingerprint(long bytes, int crc) {

  /** In place of the fingerprint of a file that is missing. */
  static final Fingerprint NONE = new Fingerprint(-1, 0);

  /** More than footer and trailer take. */
  private static final int END_BYTES = 512;

  static Fingerprint of(StoredFile file) throws IOException {
    long bytes = file.length();
    var crc = new CRC32();
    ByteBuffer part = ByteBuffer.allocate(SegmentFormat.HEADER_BYTES);
    int _ = file.read(0, part);
    crc.update(part.flip());
    int _ = file.read(Math.max(0, bytes - END_BYTES), part.clear());
    crc.update(part.flip());
    return new Fingerprint(bytes, (int) crc.getValue());
  }

  static Fingerprint of(FileStore files, Path path) throws IOException {
    try (StoredFile file = files.open(path, FileStore.Mode.READ)) {
      return of(file);
    }
  }

  /** Reads a whole segment file; false when it is missing or disagrees with its checksums. */
  static boolean isSound(FileStore files, Path path) throws IOException {
    try (SegmentReader reader = SegmentReader.open(files, path)) {
      reader.verifyChecksums();
      return true;
    } catch (OrreryException e) {
      if (e.state() != SqlState.DATA_CORRUPTED) {
        throw new IOException(e.message(), e);
      }
      return false;
    }
  }

  /** Whether a file is a sound one with this fingerprint. */
  boolean isOfSound(FileStore files, Path path) throws IOException {
    return isSound(files, path) && equals(of(files, path));
  }

  void write(ByteSink sink) {
    sink.writeLong(bytes);
    sink.writeInt(crc);
  }

  static Fingerprint read(ByteBuffer source) {
    return new Fingerprint(source.getLong(), source.getInt());
  }
}
