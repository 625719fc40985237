package org.orrery.storage.manifest;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.orrery.base.seam.StoredFile;

/** Reads a file that may be larger than the heap, mostly in small pieces from front to back. */
final class FileWindow {

  /** What is read or written at once. */
  static final int BYTES = 2 << 20;

  private final StoredFile file;
  private final long length;
  private final ByteBuffer window;
  private long windowAt;

  FileWindow(StoredFile file) throws IOException {
    this.file = file;
    this.length = file.length();
    this.window = ByteBuffer.allocate(Math.clamp(length, 0, BYTES)).limit(0);
  }

  /** The file's length. */
  long length() {
    return length;
  }

  /** A copy of bytes that lie within the file. */
  byte[] read(long at, int count) throws IOException {
    var bytes = new byte[count];
    int done = 0;
    while (done < count) {
      long next = at + done;
      if (next < windowAt || next >= windowAt + window.limit()) {
        moveTo(next);
      }
      int offset = (int) (next - windowAt);
      int piece = Math.min(count - done, window.limit() - offset);
      window.get(offset, bytes, done, piece);
      done += piece;
    }
    return bytes;
  }

  private void moveTo(long at) throws IOException {
    windowAt = at;
    window.clear().limit(Math.clamp(length - at, 0, window.capacity()));
    do {
      if (file.read(at + window.position(), window) <= 0) {
        throw new EOFException("the file has become shorter");
      }
    } while (window.hasRemaining());
  }
}
