package org.orrery.base.seam;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** Files of the machine that the node does not keep data in, or looks at from outside. */
public interface MachineFiles {

  /**
   * A file in a directory.
   *
   * @param bytes its size
   * @param changedMicros when its content last changed, as wall µs since 1970
   */
  record Listed(String name, long bytes, long changedMicros) {}

  /** Size, times as wall µs since 1970, and kind of a file or directory. */
  record Status(
      long bytes, long readMicros, long writtenMicros, long changedMicros, boolean isDirectory) {}

  /** Opens a file to be read from its beginning. */
  InputStream read(Path file) throws IOException;

  /** Makes a file, or empties the one that is there, to be written from its beginning. */
  OutputStream write(Path file) throws IOException;

  /** The files in a directory, without its directories. */
  List<Listed> list(Path directory) throws IOException;

  /** The names of all that is in a directory. */
  List<String> names(Path directory) throws IOException;

  /** What the system knows of a file or directory. */
  Status status(Path file) throws IOException;

  /** The error for a user, who reads the system's reason behind {@code message}. */
  static OrreryException error(String message, IOException cause) {
    record Reason(SqlState state, String text) {}
    Reason reason =
        switch (cause) {
          case NoSuchFileException _ ->
              new Reason(SqlState.UNDEFINED_FILE, "No such file or directory");
          case AccessDeniedException _ ->
              new Reason(SqlState.INSUFFICIENT_PRIVILEGE, "Permission denied");
          case NotDirectoryException _ -> new Reason(SqlState.WRONG_OBJECT_TYPE, "Not a directory");
          default -> new Reason(SqlState.IO_ERROR, "Input/output error");
        };
    return OrreryException.of(reason.state, "%s: %s", message, reason.text).causedBy(cause);
  }
}
