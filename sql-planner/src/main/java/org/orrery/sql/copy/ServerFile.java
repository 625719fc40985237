package org.orrery.sql.copy;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.MachineFiles;
import org.orrery.pgwire.spi.ResultSink.CopyInput;
import org.orrery.pgwire.spi.ResultSink.CopyOutput;
import org.orrery.sql.catalog.PredefinedRoles;
import org.orrery.sql.parser.ast.UtilityStatement.Copy;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.statistics.CopyCounts;

/** A file of the server's machine that COPY reads or writes for a privileged role. One use. */
final class ServerFile implements AutoCloseable {

  private static final int PIECE_BYTES = 1 << 16;

  private final MachineFiles files;
  private final String name;
  private final CopyCounts counts;
  private @Nullable Closeable open;

  /** The file of an absolute path, which is opened when it is read or written. */
  ServerFile(SessionAccess session, String name, CopyCounts counts) {
    this.counts = counts;
    this.files = session.machineFiles();
    this.name = name;
  }

  /**
   * Refuses files and programs to roles that may not use them.
   *
   * @throws OrreryException {@code 42501}
   */
  static void check(SessionAccess session, Copy copy) {
    int role =
        copy.program()
            ? PredefinedRoles.EXECUTE_SERVER_PROGRAM
            : copy.from() ? PredefinedRoles.READ_SERVER_FILES : PredefinedRoles.WRITE_SERVER_FILES;
    if (!session.permissions().hasPrivilegesOf(role)) {
      throw OrreryException.of(
              SqlState.INSUFFICIENT_PRIVILEGE,
              "must be superuser or have privileges of the %s role to COPY %s",
              copy.program()
                  ? "pg_execute_server_program"
                  : copy.from() ? "pg_read_server_files" : "pg_write_server_files",
              copy.program()
                  ? "to or from an external program"
                  : copy.from() ? "from a file" : "to a file")
          .withHint(
              "Anyone can COPY to stdout or from stdin. psql's \\copy command also works for"
                  + " anyone.");
    }
  }

  /** Its data for a COPY FROM. */
  CopyInput read() {
    InputStream file;
    try {
      counts.useFile(files.status(place()).bytes());
      file = files.read(place());
    } catch (IOException e) {
      throw unopened("reading", e)
          .withHint(
              "COPY FROM instructs the PostgreSQL server process to read a file. You may want a"
                  + " client-side facility such as psql's \\copy.");
    }
    open = file;
    return () -> {
      try {
        byte[] piece = file.readNBytes(PIECE_BYTES);
        return piece.length == 0 ? null : piece;
      } catch (IOException e) {
        throw failed("read from COPY", e);
      }
    };
  }

  /** Makes or empties it for the data of a COPY TO. */
  CopyOutput write() {
    if (!Path.of(name).isAbsolute()) {
      throw OrreryException.of(SqlState.INVALID_NAME, "relative path not allowed for COPY to file");
    }
    OutputStream file;
    try {
      counts.useFile(0);
      file = new BufferedOutputStream(files.write(place()), PIECE_BYTES);
    } catch (IOException e) {
      throw unopened("writing", e)
          .withHint(
              "COPY TO instructs the PostgreSQL server process to write a file. You may want a"
                  + " client-side facility such as psql's \\copy.");
    }
    open = file;
    return new Target(file);
  }

  private Path place() throws IOException {
    Path path = Path.of(name);
    if (!path.isAbsolute()) {
      throw new NoSuchFileException(name);
    }
    return path;
  }

  private OrreryException unopened(String purpose, IOException cause) {
    return MachineFiles.error("could not open file \"" + name + "\" for " + purpose, cause);
  }

  private static OrreryException failed(String action, IOException cause) {
    boolean isFull = DiskErrors.isDiskFull(cause);
    return OrreryException.of(
            isFull ? SqlState.DISK_FULL : SqlState.IO_ERROR,
            "could not %s file: %s",
            action,
            isFull ? "No space left on device" : "Input/output error")
        .causedBy(cause);
  }

  @Override
  public void close() {
    Closeable file = open;
    if (file != null) {
      open = null;
      try {
        file.close();
      } catch (IOException e) {
        throw failed("close", e);
      }
    }
  }

  private static final class Target implements CopyOutput {
    private final OutputStream file;

    private Target(OutputStream file) {
      this.file = file;
    }

    @Override
    public void write(byte[] bytes, int start, int length) {
      try {
        file.write(bytes, start, length);
      } catch (IOException e) {
        throw failed("write to COPY", e);
      }
    }

    @Override
    public void finish() {
      try {
        file.flush();
      } catch (IOException e) {
        throw failed("write to COPY", e);
      }
    }
  }
}
