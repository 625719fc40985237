package org.orrery.base.seam;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An open file of a {@link FileStore}. Safe for concurrent positional reads; one writer at a time.
 */
public interface StoredFile extends AutoCloseable {

  /**
   * Reads into the remaining space of {@code target} from {@code offset}; returns the bytes read,
   * fewer than asked only at the end of the file, -1 when {@code offset} is at or past it.
   */
  int read(long offset, ByteBuffer target) throws IOException;

  /** Writes all remaining bytes of {@code source} at {@code offset}, growing the file if needed. */
  void write(long offset, ByteBuffer source) throws IOException;

  /**
   * Says that nobody will soon want the long pieces that are read or written from now on. They may
   * then go past the operating system's cache; writes still need a {@link #sync}. The file must
   * have had its name from its opening until this returns.
   */
  default void passCache() {}

  /** The file's bytes while it {@linkplain FileStore#isAway is away}; else null. */
  default @Nullable AwayBytes away() {
    return null;
  }

  /** Makes content and length durable (fdatasync). After an error the file must not be used. */
  void sync() throws IOException;

  /** Bytes in the file. */
  long length() throws IOException;

  /**
   * Reserves space so that writes below {@code length} cannot meet a full disk; zero-filled. File
   * systems that write changes elsewhere, such as btrfs and ZFS, keep no such promise.
   */
  void preallocate(long length) throws IOException;

  @Override
  void close() throws IOException;
}
