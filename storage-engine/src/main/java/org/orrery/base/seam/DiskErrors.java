package org.orrery.base.seam;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** Tells apart the errors of a {@link FileStore} that callers treat differently. */
public final class DiskErrors {

  private DiskErrors() {}

  /** Message of the {@link IOException}s that every {@link FileStore} throws on a full volume. */
  public static final String DISK_FULL = "No space left on device";

  /** The text of EMFILE, with which that of ENFILE begins. */
  private static final String NO_HANDLES = "Too many open files";

  /** Message of the {@link IOException}s of a shared store that is another node's now. */
  public static final String TAKEN_OVER = "this node no longer leads the cluster";

  /** Whether an error follows from that, and so is nobody's fault. */
  public static boolean isTakenOver(@Nullable Throwable error) {
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException && TAKEN_OVER.equals(cause.getMessage())) {
        return true;
      }
    }
    return false;
  }

  /** What ends a session whose node has lost the shared store. */
  public static OrreryException takenOver() {
    return OrreryException.of(
        SqlState.ADMIN_SHUTDOWN, "terminating connection because %s", TAKEN_OVER);
  }

  /** A file is away, and no node that has it answers. That says nothing about the file. */
  private static final class Unreachable extends FileSystemException {
    private static final long serialVersionUID = 1;

    Unreachable(Path file, String detail) {
      super(file.getFileName().toString(), null, detail);
    }
  }

  /**
   * The error of a file that is away while no node gives it.
   *
   * @param detail a sentence for clients, or nothing
   */
  public static IOException unreachable(Path file, String detail) {
    return new Unreachable(file, detail);
  }

  /** Whether an error follows from {@link #unreachable}, and so may pass by itself. */
  public static boolean isUnreachable(@Nullable Throwable error) {
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      if (cause instanceof Unreachable) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a read has failed so that writing the file anew may help: its content is wrong, or the
   * disk cannot give it, as with a bad sector. A file that may not be opened is neither.
   */
  public static boolean isDamage(OrreryException error) {
    return error.state() == SqlState.DATA_CORRUPTED
        || (error.state() == SqlState.IO_ERROR
            && error.getCause() instanceof IOException cause
            // The JDK has subclasses for rights, handles and interrupts, and none for EIO.
            && cause.getClass() == IOException.class
            && !isTakenOver(cause));
  }

  /**
   * What clients are told of a failed file operation: {@code 53100} or {@code 58030}.
   *
   * @param failure what could not be done, such as "could not open segment file"
   */
  public static OrreryException error(String failure, IOException cause) {
    if (cause instanceof Unreachable away) {
      OrreryException error =
          OrreryException.of(
              SqlState.IO_ERROR, "no node that keeps segment file %s answers", away.getFile());
      return (away.getReason().isEmpty() ? error : error.withDetail(away.getReason()))
          .causedBy(cause);
    }
    SqlState state = isDiskFull(cause) ? SqlState.DISK_FULL : SqlState.IO_ERROR;
    OrreryException error = OrreryException.of(state, "%s", failure).causedBy(cause);
    return String.valueOf(cause.getMessage()).contains(NO_HANDLES)
        ? error.withDetail(NO_HANDLES + ".").withHint("Raise the server's limit of open files.")
        : error;
  }

  /**
   * Whether {@code error} means that the volume (or the quota on it) is full. The JDK has no type
   * for this, only {@code strerror}'s text for ENOSPC or EDQUOT.
   */
  public static boolean isDiskFull(IOException error) {
    return names(error.getMessage())
        || (error instanceof FileSystemException full && names(full.getReason()));
  }

  private static boolean names(@Nullable String text) {
    if (text == null) {
      return false;
    }
    String lower = text.toLowerCase(Locale.ROOT);
    return lower.contains("no space left on device") || lower.contains("disk quota exceeded");
  }
}
