package org.orrery.it.harness;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Assumptions;
import org.orrery.bench.process.CommandFailed;
import org.orrery.bench.process.Commands;

/** Small C libraries that a server preloads, so that its machine misbehaves. Linux only. */
public final class NativeLibrary {
  private NativeLibrary() {}

  /** Compiles {@code native/NAME.c} into a directory; skips the test where there is no compiler. */
  public static Path compile(String name, Path directory) throws IOException {
    Assumptions.assumeTrue(Commands.isOnPath("cc"), "skipped: no C compiler");
    Path source = directory.resolve(name + ".c");
    Path library = directory.resolve(name + ".so");
    try (InputStream code =
        NativeLibrary.class.getResourceAsStream("/org/orrery/it/native/" + name + ".c")) {
      Files.copy(Objects.requireNonNull(code), source);
    }
    try {
      Commands.run(List.of("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString()));
      return library;
    } catch (CommandFailed e) {
      return Assumptions.abort("skipped: the C compiler does not work: " + e.getMessage());
    }
  }
}
