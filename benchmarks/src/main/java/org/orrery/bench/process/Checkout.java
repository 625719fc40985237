package org.orrery.bench.process;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The source checkout that this runs in, and other versions of the server beside it. */
public final class Checkout {

  private Checkout() {}

  /**
   * The nearest directory upwards that holds the launcher.
   *
   * @throws IllegalStateException when there is none
   */
  public static Path root() {
    Path at = Path.of("").toAbsolutePath();
    while (!Files.exists(at.resolve("mvnw"))) {
      Path parent = at.getParent();
      if (parent == null) {
        throw new IllegalStateException("not run inside a checkout");
      }
      at = parent;
    }
    return at;
  }

  /** The checkout's own launcher. */
  static Path launcher() {
    return root().resolve("orrery");
  }

  /**
   * The launcher of another version, in a folder below {@code benchmarks/target/versions}. A commit
   * brings its own launcher, which builds it at the first start. A jar gets a copy of the
   * checkout's.
   *
   * @param version the path of a server's jar, or whatever git takes for a commit
   * @throws CommandFailed when there is no such file or commit
   */
  public static Path launcherOf(String version) {
    try {
      Path versions = Files.createDirectories(root().resolve("benchmarks/target/versions"));
      Path home =
          version.endsWith(".jar")
              ? install(Path.of(version), versions)
              : unpack(version, versions);
      return home.resolve("orrery");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path install(Path jar, Path versions) throws IOException {
    if (!Files.isRegularFile(jar)) {
      throw new CommandFailed(jar + " is missing");
    }
    Path home = versions.resolve("jar-" + Integer.toHexString(jar.toRealPath().hashCode()));
    Path lib = Files.createDirectories(home.resolve("lib"));
    Files.copy(jar, lib.resolve("orrery.jar"), REPLACE_EXISTING, COPY_ATTRIBUTES);
    Files.copy(launcher(), home.resolve("orrery"), REPLACE_EXISTING, COPY_ATTRIBUTES);
    return home;
  }

  private static Path unpack(String commit, Path versions) throws IOException {
    String hash = git("rev-parse", "--verify", "--end-of-options", commit + "^{commit}").strip();
    Path home = versions.resolve(hash);
    if (!Files.exists(home)) {
      Path archive = versions.resolve(hash + ".tar");
      Path unfinished = Files.createTempDirectory(versions, hash);
      git("archive", "--output=" + archive, hash);
      Commands.run(List.of("tar", "-xf", archive.toString(), "-C", unfinished.toString()));
      Files.delete(archive);
      Files.move(unfinished, home);
    }
    return home;
  }

  private static String git(String... arguments) {
    List<String> line = new ArrayList<>(List.of("git", "-C", root().toString()));
    line.addAll(List.of(arguments));
    return Commands.run(line);
  }
}
