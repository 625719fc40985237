package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.orrery.bench.process.OrreryServer;
import org.orrery.it.harness.DumpPrograms;
import org.orrery.it.harness.Outcome;
import org.orrery.it.harness.RecordedScript;

/**
 * Objects of every sort work as before after a crash, in a copy of their database, and after a dump
 * and its load. {@code scripts/lasting_objects.sql} makes them and then uses them.
 */
class LastingObjectsIT {

  private static final String AT_WORK = "select 'at work'";

  private final RecordedScript script = new RecordedScript("scripts/lasting_objects.sql");

  @TempDir private Path directory = Path.of("");

  @Test
  void objectsOutliveACrashACopyAndADump() throws Exception {
    DumpPrograms.require();
    try (OrreryServer server = OrreryServer.startIn(directory.resolve("data"), "512m")) {
      execute(server, "CREATE DATABASE made");
      try (Connection session = enter(server, "made")) {
        assertThat(Outcome.of(session, "CREATE SCHEMA lasting_objects").error()).isNull();
        assertThat(script.before(AT_WORK).differencesOf(session)).isEmpty();
      }
      Path before = DumpPrograms.dump(server.port(), "made", directory.resolve("before.sql"));
      execute(server, "CREATE DATABASE loaded");
      String _ = DumpPrograms.load(server.port(), "loaded", before);
      execute(server, "CREATE DATABASE copied TEMPLATE made");

      server.kill();
      server.start();

      for (String database : List.of("made", "copied", "loaded")) {
        Path after =
            DumpPrograms.dump(server.port(), database, directory.resolve(database + ".sql"));
        assertThat(DumpPrograms.statements(after))
            .as(database)
            .isEqualTo(DumpPrograms.statements(before));
        try (Connection session = enter(server, database)) {
          assertThat(script.from(AT_WORK).differencesOf(session)).as(database).isEmpty();
        }
      }
    }
  }

  private static void execute(OrreryServer server, String sql) throws SQLException {
    try (Connection session = DriverManager.getConnection(server.url())) {
      assertThat(Outcome.of(session, sql).error()).as(sql).isNull();
    }
  }

  /** A session as the script's answers were recorded in. */
  private static Connection enter(OrreryServer server, String database) throws SQLException {
    Connection session =
        DriverManager.getConnection(server.url(database) + "&preferQueryMode=simple");
    Outcome.ofAll(
        session, List.of("SET TimeZone = 'UTC'", "SET search_path = lasting_objects, public"));
    return session;
  }
}
