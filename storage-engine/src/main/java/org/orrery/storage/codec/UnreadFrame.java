package org.orrery.storage.codec;

import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.PackedBytes;

/** A {@link StringFrame} that is still in its file, and is read each time it is unpacked. */
final class UnreadFrame implements PackedBytes {

  /** Shorter frames are read with their neighbours, which is cheaper than a read for each. */
  static final int BYTES_MIN = 4 << 10;

  private final RemoteBytes file;
  private final long offset;
  private final int size;
  private final int length;

  /**
   * A frame of {@code size} bytes that holds {@code length}.
   *
   * @param file for any thread
   */
  UnreadFrame(RemoteBytes file, long offset, int size, int length) {
    this.file = file;
    this.offset = offset;
    this.size = size;
    this.length = length;
  }

  @Override
  public int length() {
    return length;
  }

  @Override
  public void unpack(byte[] target, int at) {
    if (size == length) {
      file.read(offset, target, at, length);
    } else {
      detached().unpack(target, at);
    }
  }

  @Override
  public byte @Nullable [] part(int from, int count) {
    return size == length ? read(offset + from, count) : null;
  }

  @Override
  public boolean isUnread() {
    return true;
  }

  @Override
  public StringFrame detached() {
    return new StringFrame(read(offset, size), length);
  }

  private byte[] read(long from, int count) {
    byte[] bytes =
        count < HeapGuard.REQUEST_BYTES_MIN
            ? new byte[count]
            : HeapGuard.allocate(count, () -> new byte[count]);
    file.read(from, bytes, 0, count);
    return bytes;
  }
}
