package org.orrery.it.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * The scripts whose records PostgreSQL has confirmed, each with a checksum of its text and of the
 * prelude. A build asks PostgreSQL only about the others, since it would answer these the same
 * again.
 */
public final class ConfirmedScripts {

  private static final String FILE = "confirmed.txt";
  private static final String HEADER =
      "-- Scripts whose records PostgreSQL has confirmed; -Dit.confirm=true renews this list.\n";

  private final Set<String> lines = new TreeSet<>(SqlFile.lines(FILE));

  /** Whether a script is as it was when PostgreSQL confirmed it. */
  public boolean has(String name) {
    return lines.contains(line(name));
  }

  /** Notes in the sources that PostgreSQL has confirmed a script. */
  public void add(String name) throws IOException {
    lines.removeIf(line -> line.startsWith(name + " "));
    lines.add(line(name));
    Files.writeString(
        RecordedScript.SOURCES.resolve(FILE),
        lines.stream().collect(Collectors.joining("\n", HEADER, "\n")));
  }

  private static String line(String name) {
    var checksum = new CRC32();
    checksum.update(SqlFile.text("prelude.sql").getBytes(UTF_8));
    checksum.update(SqlFile.text("scripts/" + name + ".sql").getBytes(UTF_8));
    return "%s %08x".formatted(name, checksum.getValue());
  }
}
