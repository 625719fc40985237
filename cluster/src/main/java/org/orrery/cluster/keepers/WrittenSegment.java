package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.orrery.base.seam.StoredFile;

/**
 * A segment file that is open for writing. After a failed sync the cache shows bytes that the disk
 * never gets, and a second sync passes. So no later check would find the damage. A restart forgets
 * that the file is damaged, so its bytes are also written again: the next sync then covers them.
 *
 * @param damaged told when a sync fails
 */
record WrittenSegment(StoredFile file, Runnable damaged) implements StoredFile {

  private static final int PIECE_BYTES = 1 << 16;

  @Override
  public int read(long offset, ByteBuffer target) throws IOException {
    return file.read(offset, target);
  }

  @Override
  public void write(long offset, ByteBuffer source) throws IOException {
    file.write(offset, source);
  }

  @Override
  public void passCache() {
    file.passCache();
  }

  @Override
  public void sync() throws IOException {
    try {
      file.sync();
    } catch (IOException e) {
      damaged.run();
      try {
        writeAgain();
      } catch (IOException again) {
        e.addSuppressed(again);
      }
      throw e;
    }
  }

  private void writeAgain() throws IOException {
    ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
    for (long at = 0; file.read(at, piece.clear()) > 0; at += piece.limit()) {
      file.write(at, piece.flip());
    }
  }

  @Override
  public long length() throws IOException {
    return file.length();
  }

  @Override
  public void preallocate(long length) throws IOException {
    file.preallocate(length);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
