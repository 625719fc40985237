package org.orrery.storage.api;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PackedBytes;

/**
 * Keeps files open in which scans have left long values unread. Until this is closed, such a value
 * can be unpacked, whatever becomes of its scan and its table. A value that must last longer has to
 * be {@linkplain PackedBytes#detached detached}. Any thread.
 */
public final class UnreadValues implements AutoCloseable {

  /** Values of further files are read at once, since each open file takes heap and a handle. */
  private static final int FILES_MAX = 256;

  private final BooleanSupplier isAllowed;

  /** Null until a file is offered. */
  @GuardedBy("this")
  private @Nullable Set<File> files;

  @GuardedBy("this")
  private boolean isRefusing;

  private volatile boolean hasAny;

  /** A file that is being read. */
  public interface File {

    /** Keeps it open until {@link #letGo}. */
    void hold();

    void letGo();
  }

  /**
   * Holds no file yet.
   *
   * @param isAllowed whether values may stay unread at all; asked when the first long one is met
   */
  public UnreadValues(BooleanSupplier isAllowed) {
    this.isAllowed = isAllowed;
  }

  /** Holds a file; false when its values have to be read now. */
  public synchronized boolean admit(File file) {
    if (files == null) {
      files = new HashSet<>();
      isRefusing = isRefusing || !isAllowed.getAsBoolean();
    }
    if (!isRefusing && files.size() < FILES_MAX && files.add(file)) {
      file.hold();
      hasAny = true;
    }
    return files.contains(file);
  }

  /** Whether a value has been left unread. */
  public boolean hasAny() {
    return hasAny;
  }

  /** Lets all files go. Idempotent. */
  @Override
  public synchronized void close() {
    isRefusing = true;
    if (files != null) {
      files.forEach(File::letGo);
      files.clear();
    }
  }
}
