package org.orrery.sql.pgcatalog.admin;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.MachineFiles;
import org.orrery.data.ByteSink;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.PredefinedRoles;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.session.SessionAccess;

/** The server's log and temporary files, for monitoring; any file, for roles that may read all. */
public final class FileFunctions {

  private static final int PIECE_BYTES = 1 << 20;

  /** The largest value, as in PostgreSQL. */
  private static final long READ_BYTES_MAX = (1 << 30) - 5;

  private static final long SECOND_MICROS = 1_000_000;

  private FileFunctions() {}

  public static void addTo(Contributions to) {
    to.set("pg_ls_waldir()", (context, _, _) -> list(context, "log"));
    to.set("pg_ls_tmpdir()", (context, _, _) -> list(context, "tmp"));
    // No file of the log waits for an archiver.
    to.set("pg_ls_archive_statusdir()", (_, _, _) -> files(List.of()));
    // All tablespaces are in the data directory.
    to.set("pg_ls_tmpdir(oid)", (context, _, _) -> list(context, "tmp"));
    for (String arguments : List.of("(text)", "(text,int8,int8)", "(text,int8,int8,bool)")) {
      to.scalar("pg_read_file" + arguments, reading(true));
      to.scalar("pg_read_binary_file" + arguments, reading(false));
    }
    to.set("pg_ls_dir(text)", (context, a, _) -> names(context, a));
    to.set("pg_ls_dir(text,bool,bool)", (context, a, _) -> names(context, a));
    to.set("pg_stat_file(text)", (context, a, _) -> status(context, a));
    to.set("pg_stat_file(text,bool)", (context, a, _) -> status(context, a));
  }

  @FunctionalInterface
  private interface Access<T> {
    T apply(MachineFiles files, Path path) throws IOException;
  }

  /**
   * Looks at a file by an absolute path, or by one from the data directory.
   *
   * @param failure what could not be done, with a place for the name
   * @return null when the file is missing and may be
   */
  private static <T> @Nullable T access(
      EvaluationContext context, String name, boolean mayLack, String failure, Access<T> access) {
    SessionAccess session = SessionAccess.of(context);
    // The data directory holds all rows and secrets, so EXECUTE alone does not open it.
    if (!session.permissions().hasPrivilegesOf(PredefinedRoles.READ_SERVER_FILES)) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "must be superuser or have privileges of the pg_read_server_files role to read files");
    }
    try {
      Path path = Path.of(session.settings().show("data_directory")).resolve(name);
      return access.apply(session.machineFiles(), path);
    } catch (IOException e) {
      if (mayLack && e instanceof NoSuchFileException) {
        return null;
      }
      throw MachineFiles.error("could not " + failure.replace("%s", name), e);
    }
  }

  private static ScalarKernel reading(boolean isText) {
    return Kernels.rows(
        (context, a, row, result) -> {
          long offset = a.length > 1 ? Kernels.longAt(a, 1, row) : 0;
          long length = a.length > 1 ? Kernels.longAt(a, 2, row) : Long.MAX_VALUE;
          if (length < 0 || (a.length > 1 && length > READ_BYTES_MAX)) {
            throw Errors.invalidParameter(
                length < 0 ? "requested length cannot be negative" : "requested length too large");
          }
          String name = Kernels.textAt(a, 0, row);
          byte[] bytes =
              access(
                  context,
                  name,
                  a.length > 3 && Kernels.longAt(a, 3, row) != 0,
                  "open file \"%s\" for reading",
                  (files, path) -> read(context, files, path, offset, length));
          if (bytes != null && isText) {
            CharacterTypes.checkUtf8(bytes, 0, bytes.length);
          }
          result.set(row, bytes);
        });
  }

  /** A negative offset counts from the end. Files such as those in /proc tell no size. */
  private static byte[] read(
      EvaluationContext context, MachineFiles files, Path path, long offset, long length)
      throws IOException {
    MachineFiles.Status status = files.status(path);
    if (status.isDirectory()) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "could not read file \"%s\": Is a directory", path);
    }
    long start = offset < 0 ? status.bytes() + offset : offset;
    if (start < 0) {
      throw OrreryException.uncoded("could not seek in file \"%s\": Invalid argument", path);
    }
    var bytes = new ByteSink(256);
    try (InputStream file = files.read(path)) {
      for (long left = file.skip(start) < start ? 0 : length; left > 0; ) {
        context.checkCancelled();
        byte[] piece = file.readNBytes((int) Math.min(left, PIECE_BYTES));
        if (bytes.length() + piece.length > READ_BYTES_MAX) {
          throw OrreryException.of(SqlState.PROGRAM_LIMIT_EXCEEDED, "file length too large");
        }
        bytes.writeBytes(piece, 0, piece.length);
        left = piece.length == 0 ? 0 : left - piece.length;
      }
    }
    return HeapGuard.allocate(bytes.length(), bytes::toByteArray);
  }

  private static SetFunction.Rows names(EvaluationContext context, @Nullable Object[] a) {
    var rows = new RowsOf(List.of(BuiltinTypes.TEXT));
    List<String> names =
        access(
            context, Kernels.text(a[0]), isOn(a, 1), "open directory \"%s\"", MachineFiles::names);
    if (names != null) {
      Stream.concat(isOn(a, 2) ? Stream.of(".", "..") : Stream.empty(), names.stream())
          .forEach(name -> rows.add(name));
    }
    return rows.rows();
  }

  private static SetFunction.Rows status(EvaluationContext context, @Nullable Object[] a) {
    SqlType time = BuiltinTypes.TIMESTAMPTZ;
    var rows = new RowsOf(List.of(BuiltinTypes.INT8, time, time, time, time, BuiltinTypes.BOOL));
    MachineFiles.Status file =
        access(context, Kernels.text(a[0]), isOn(a, 1), "stat file \"%s\"", MachineFiles::status);
    if (file != null) {
      rows.add(
          file.bytes(),
          second(file.readMicros()),
          second(file.writtenMicros()),
          second(file.changedMicros()),
          null,
          file.isDirectory());
    }
    return rows.rows();
  }

  private static long second(long micros) {
    return micros - Math.floorMod(micros, SECOND_MICROS);
  }

  private static boolean isOn(@Nullable Object[] arguments, int index) {
    return index < arguments.length && arguments[index] instanceof Long value && value != 0;
  }

  /** Name, size and time of the last change of each file of a directory. */
  private static SetFunction.Rows list(EvaluationContext context, String directory) {
    Path path = Path.of(SessionInfo.of(context).settings().show("data_directory"), directory);
    var rows = new ArrayList<List<@Nullable Object>>();
    try {
      for (MachineFiles.Listed file : context.session(MachineFiles.class).list(path)) {
        rows.add(List.of(file.name(), file.bytes(), file.changedMicros()));
      }
    } catch (IOException e) {
      throw OrreryException.of(SqlState.IO_ERROR, "could not open directory \"%s\"", path)
          .causedBy(e);
    }
    return files(rows);
  }

  private static SetFunction.Rows files(List<List<@Nullable Object>> rows) {
    return Contributions.rows(
        rows, List.of(BuiltinTypes.TEXT, BuiltinTypes.INT8, BuiltinTypes.TIMESTAMPTZ));
  }
}
