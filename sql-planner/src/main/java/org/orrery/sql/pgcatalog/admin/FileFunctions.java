package org.orrery.sql.pgcatalog.admin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.MachineFiles;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.SessionInfo;

/** The server's log and temporary files, for monitoring. */
public final class FileFunctions {

  private FileFunctions() {}

  public static void addTo(Contributions to) {
    to.set("pg_ls_waldir()", (context, _, _) -> list(context, "log"));
    to.set("pg_ls_tmpdir()", (context, _, _) -> list(context, "tmp"));
    // No file of the log waits for an archiver.
    to.set("pg_ls_archive_statusdir()", (_, _, _) -> files(List.of()));
    // All tablespaces are in the data directory.
    to.set("pg_ls_tmpdir(oid)", (context, _, _) -> list(context, "tmp"));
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
