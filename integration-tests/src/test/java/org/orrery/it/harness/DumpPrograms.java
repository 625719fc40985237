package org.orrery.it.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.orrery.bench.process.Commands;

/** PostgreSQL's programs that write and load dumps, as superuser on the loopback address. */
public final class DumpPrograms {

  private DumpPrograms() {}

  /** Skips the calling test where the programs are not installed. */
  public static void require() {
    Assumptions.assumeTrue(
        Commands.isOnPath("pg_dump"),
        "skipped: pg_dump is not installed (.ci/install-test-packages)");
  }

  /** Runs pg_dump; returns {@code file}. */
  public static Path dump(int port, String database, Path file, String... options) {
    List<String> command = program("pg_dump", port);
    command.addAll(List.of("-f", file.toString()));
    command.addAll(List.of(options));
    command.add(database);
    String _ = Commands.run(command);
    return file;
  }

  /** Runs a plain dump by psql, which stops at the first error. */
  public static String load(int port, String database, Path file) {
    List<String> command = program("psql", port);
    command.addAll(List.of("-X", "-q", "-v", "ON_ERROR_STOP=1", "-f", file.toString(), database));
    return Commands.run(command);
  }

  /** The begin of a command line. */
  public static List<String> program(String name, int port) {
    return new ArrayList<>(
        List.of(name, "-w", "-h", "127.0.0.1", "-U", "postgres", "-p", String.valueOf(port)));
  }

  /** A dump without what differs each time. */
  public static String statements(Path dump) throws IOException {
    return Files.readAllLines(dump).stream()
        .filter(line -> !line.startsWith("--") && !line.startsWith("\\"))
        .collect(Collectors.joining("\n"));
  }
}
