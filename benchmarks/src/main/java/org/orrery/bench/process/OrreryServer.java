package org.orrery.bench.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The packaged server ({@code server/target/orrery.jar}) as a process, on a free port, with the
 * flags that the launcher gives its JVM, or started by the launcher itself. Its standard error is
 * the file {@code log} beside the data directory.
 */
public final class OrreryServer implements AutoCloseable {

  /** In place of a size, leaves the heap to the launcher. */
  public static final String DEFAULT_HEAP = "auto";

  /** First line on standard output, once clients may connect. */
  private static final Pattern READY = Pattern.compile("orrery ready on .*:(\\d+) \\(.*\\)");

  private static final Pattern HEAP_USED = Pattern.compile("used (\\d+)K");

  /** The variable from which the launcher takes flags for the JVM. */
  private static final String JAVA_OPTIONS = "ORRERY_JAVA_OPTS";

  private static final Duration BUILD_MAX = Duration.ofMinutes(15);
  private static final Duration START_MAX = Duration.ofMinutes(3);
  private static final Duration STOP_MAX = Duration.ofMinutes(3);
  private static final List<String> JVM_FLAGS =
      List.of(
          "-XX:+UseG1GC",
          "-XX:+UseCompactObjectHeaders",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow",
          "-XX:InlineSmallCode=1000",
          "-XX:MaxInlineLevel=6",
          "-XX:FreqInlineSize=150",
          "-XX:+ExitOnOutOfMemoryError",
          "-Dfile.encoding=UTF-8");

  /** More flags for the JVM: {@code orrery.server.flags}, separated by spaces. */
  private static final List<String> MORE_FLAGS =
      Stream.of(System.getProperty("orrery.server.flags", "").split(" ", -1))
          .filter(flag -> !flag.isEmpty())
          .toList();

  private final Path home;
  private final Path data;
  private final boolean ownsHome;
  private final String heap;
  private final List<String> options;
  private final Map<String, String> environment = new HashMap<>();
  private final Thread endAtExit = new Thread(this::end, "end-orrery");
  private List<String> command = List.of();
  private @Nullable Path launcher;
  private Path jar = jar();
  private @Nullable Process process;
  private CompletableFuture<String> output = new CompletableFuture<>();
  private int port;
  private Duration lastStart = Duration.ZERO;

  private OrreryServer(Path home, Path data, boolean ownsHome, String heap, List<String> options) {
    this.home = home;
    this.data = data;
    this.ownsHome = ownsHome;
    this.heap = heap;
    this.options = List.copyOf(options);
    Runtime.getRuntime().addShutdownHook(endAtExit);
  }

  /**
   * Starts a server on a new, empty data directory that goes away with it.
   *
   * @param heap as {@code -Xmx} takes it
   * @param options more of the command line, such as {@code -c name=value}
   * @throws CommandFailed when it is not ready after three minutes; the message has the end of its
   *     log
   */
  public static OrreryServer start(String heap, String... options) {
    OrreryServer server = create(heap, List.of(options));
    server.start();
    return server;
  }

  /** As {@link #start(String, String...)}, with more variables in the server's environment. */
  public static OrreryServer startIn(Map<String, String> environment, String heap) {
    OrreryServer server = create(heap, List.of());
    server.environment.putAll(environment);
    server.start();
    return server;
  }

  /**
   * Starts another of the program's commands that run a server, on a new, empty data directory that
   * goes away with it.
   */
  public static OrreryServer startCommand(String command, String heap) {
    OrreryServer server = create(heap, List.of());
    server.command = List.of(command);
    server.start();
    return server;
  }

  /**
   * Starts a server as {@link #start(String, String...)} does, but as people do, by the checkout's
   * launcher, which first gets time to make its cache for the JVM.
   *
   * @param heap as {@code -Xmx} takes it, or {@link #DEFAULT_HEAP}
   */
  public static OrreryServer launch(String heap, String... options) {
    return launchBy(Checkout.launcher(), heap, options);
  }

  /** As {@link #launch}, by the launcher of any version. */
  public static OrreryServer launchBy(Path launcher, String heap, String... options) {
    return launchBy(launcher, Map.of(), heap, options);
  }

  /** As {@link #launch}, but a follower does not give its heap back when it idles. */
  static OrreryServer launchKeepingHeap(String heap, String... options) {
    Map<String, String> flags = Map.of(JAVA_OPTIONS, heapFlag(heap) + " -Dorrery.trim=false");
    return launchBy(Checkout.launcher(), flags, heap, options);
  }

  private static OrreryServer launchBy(
      Path launcher, Map<String, String> environment, String heap, String... options) {
    Commands.run(List.of(launcher.toString(), "--version"), BUILD_MAX);
    OrreryServer server = create(heap, List.of(options));
    server.launcher = launcher;
    server.environment.putAll(environment);
    server.start();
    return server;
  }

  private static String heapFlag(String heap) {
    return heap.equals(DEFAULT_HEAP) ? "" : "-Xmx" + heap;
  }

  private static OrreryServer create(String heap, List<String> options) {
    try {
      Path home = Files.createTempDirectory("orrery-server");
      return new OrreryServer(home, home.resolve("data"), true, heap, options);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a server on a data directory of the caller's, which stays. */
  public static OrreryServer startIn(Path data, String heap, String... options) {
    return startIn(data, Map.of(), heap, List.of(options));
  }

  /** As {@link #startIn(Path, String, String...)}, with more variables in the environment. */
  public static OrreryServer startIn(
      Path data, Map<String, String> environment, String heap, List<String> options) {
    return startIn(jar(), data, environment, heap, options);
  }

  /** As {@link #startIn(Path, Map, String, List)}, from the jar of any version. */
  public static OrreryServer startIn(
      Path jar, Path data, Map<String, String> environment, String heap, List<String> options) {
    try {
      Path home = Files.createTempDirectory("orrery-server");
      var server = new OrreryServer(home, data, false, heap, options);
      server.jar = jar;
      server.environment.putAll(environment);
      try {
        server.start();
      } catch (CommandFailed e) {
        server.close();
        throw e;
      }
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs a command of the jar that ends by itself; what it has printed. */
  public static String runCommand(String... arguments) {
    List<String> line = javaLine("256m", jar());
    line.addAll(List.of(arguments));
    return Commands.run(line);
  }

  /** The jar: where {@code orrery.jar} says, else in the checkout that this runs in. */
  public static Path jar() {
    String told = System.getProperty("orrery.jar");
    return told != null ? Path.of(told) : Checkout.root().resolve("server/target/orrery.jar");
  }

  /**
   * Starts it again on the same data, after {@link #kill} or {@link #stop}; the port may change.
   */
  public void start() {
    if (!Files.exists(jar)) {
      throw new CommandFailed(jar + " is missing: ./mvnw -DskipTests package");
    }
    long begin = System.nanoTime();
    try {
      List<String> line =
          new ArrayList<>(launcher != null ? List.of(launcher.toString()) : javaLine(heap, jar));
      line.addAll(command);
      line.addAll(List.of("-D", data.toString(), "-p", "0", "-c", "unix_socket_directories="));
      line.addAll(options);
      var builder = new ProcessBuilder(line);
      builder.environment().put(JAVA_OPTIONS, heapFlag(heap));
      builder.environment().putAll(environment);
      Process started =
          builder.redirectError(ProcessBuilder.Redirect.appendTo(log().toFile())).start();
      process = started;
      port = awaitReady(started);
      lastStart = Duration.ofNanos(System.nanoTime() - begin);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts it again on the same data, from another jar from now on. */
  public void startFrom(Path otherJar) {
    jar = otherJar;
    start();
  }

  private static List<String> javaLine(String heap, Path jar) {
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.add("-Xmx" + heap);
    line.addAll(JVM_FLAGS);
    if (ProcessFacts.mustAskForHugePages()) {
      line.add("-XX:+UseTransparentHugePages");
    }
    line.addAll(MORE_FLAGS);
    if (!jar.equals(jar())) {
      // The JVM would take the cache's classes in place of the other jar's.
      line.removeIf(flag -> flag.startsWith("-XX:AOTCache="));
    }
    line.addAll(List.of("-jar", jar.toString()));
    return line;
  }

  private int awaitReady(Process started) {
    var ready = new CompletableFuture<Integer>();
    var all = new CompletableFuture<String>();
    output = all;
    Thread.ofPlatform().daemon().name("orrery-stdout").start(() -> readOutput(started, ready, all));
    try {
      return ready.get(START_MAX.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      kill();
      throw new CommandFailed("the server did not start: " + Commands.lastLines(log()));
    } catch (InterruptedException e) {
      kill();
      Thread.currentThread().interrupt();
      throw new CommandFailed("interrupted while the server started");
    }
  }

  private static void readOutput(
      Process started, CompletableFuture<Integer> ready, CompletableFuture<String> all) {
    var text = new StringBuilder();
    try (BufferedReader lines = started.inputReader(UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        text.append(line).append('\n');
        Matcher matcher = READY.matcher(line);
        if (matcher.matches()) {
          ready.complete(Integer.valueOf(matcher.group(1)));
        }
      }
    } catch (IOException e) {
      ready.completeExceptionally(e);
    }
    ready.completeExceptionally(new CommandFailed("standard output ended"));
    all.complete(text.toString());
  }

  /** Where it listens. */
  public int port() {
    return port;
  }

  /** From starting the JVM to the ready line, the last time. */
  public Duration lastStart() {
    return lastStart;
  }

  /** Processor time that the process has taken so far, of all threads; zero when it has ended. */
  public Duration processorTime() {
    Process current = process;
    return current == null
        ? Duration.ZERO
        : current.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  /** Bytes of the heap that are in use after a full collection, which this asks for. */
  public long liveHeapBytes() {
    var _ = jcmd("GC.run");
    String info = jcmd("GC.heap_info");
    Matcher used = HEAP_USED.matcher(info);
    if (!used.find()) {
      throw new CommandFailed("no heap in: " + info);
    }
    return Long.parseLong(used.group(1)) << 10;
  }

  /** Whether an object of a class outlasts a full collection, which this asks for. */
  public boolean hasLive(Class<?> type) {
    return List.of(jcmd("GC.class_histogram").split("\\s+")).contains(type.getName());
  }

  private String jcmd(String command) {
    Process current = process;
    if (current == null) {
      throw new CommandFailed("the server is not running");
    }
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    return Commands.run(List.of(jcmd, Long.toString(current.pid()), command));
  }

  /** The process's memory mappings, a line each, as Linux lists them; empty elsewhere. */
  public List<String> mappings() {
    Process current = process;
    Path maps = Path.of("/proc/" + (current == null ? 0 : current.pid()) + "/maps");
    try {
      return Files.exists(maps) ? Files.readAllLines(maps) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends a signal to the process, such as {@code HUP}. */
  public void signal(String name) {
    Process current = process;
    if (current != null) {
      Commands.run(List.of("kill", "-" + name, Long.toString(current.pid())));
    }
  }

  /** The id of the process that was started last. */
  public long pid() {
    Process current = process;
    if (current == null) {
      throw new CommandFailed("the server was never started");
    }
    return current.pid();
  }

  /** Stops the process where it is (SIGSTOP); its sockets stay open. */
  public void freeze() {
    signal("STOP");
  }

  /** Lets a frozen process go on. */
  public void thaw() {
    signal("CONT");
  }

  /** Kills it and removes its data directory, as when a disk is lost. */
  public void wipe() {
    kill();
    Commands.deleteTree(data);
  }

  /** JDBC address. */
  public String url() {
    return url("postgres");
  }

  /** JDBC address of a database. */
  public String url(String database) {
    return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=postgres";
  }

  /** All that it wrote to standard output; waits until it has ended. */
  public String output() {
    return output.join();
  }

  /** The data directory. */
  public Path data() {
    return data;
  }

  /** What it wrote to standard error. */
  public Path log() {
    return home.resolve("log");
  }

  /** The end of the log, for messages. */
  public String lastLog() {
    return Commands.lastLines(log());
  }

  /** Whether the process lives. */
  public boolean isAlive() {
    Process current = process;
    return current != null && current.isAlive();
  }

  /** {@code kill -9}; returns once the process is gone. */
  public void kill() {
    Process current = process;
    if (current != null) {
      current.destroyForcibly();
      await(current);
    }
  }

  /**
   * Asks it to end (SIGTERM) and waits.
   *
   * @return its exit code
   */
  public int stop() {
    Process current = process;
    if (current == null) {
      return 0;
    }
    // By its handle, since the process itself would close the streams at once.
    current.toHandle().destroy();
    if (!await(current)) {
      kill();
      throw new CommandFailed("the server did not stop: " + lastLog());
    }
    return current.exitValue();
  }

  private static boolean await(Process process) {
    try {
      return process.waitFor(STOP_MAX.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(endAtExit);
    end();
  }

  private void end() {
    kill();
    keepLog();
    Commands.deleteTree(home);
    if (ownsHome) {
      Commands.deleteTree(data);
    }
  }

  /**
   * Copies the log to the directory that {@code orrery.logs} names, if it does, and adds how the
   * process ended: a JVM that runs out of memory or crashes says so on standard output only.
   */
  private void keepLog() {
    String directory = System.getProperty("orrery.logs");
    if (directory == null || !Files.exists(log())) {
      return;
    }
    try {
      Files.createDirectories(Path.of(directory));
      Path kept = Path.of(directory).resolve(home.getFileName() + ".log");
      Files.copy(log(), kept, StandardCopyOption.REPLACE_EXISTING);
      Process ended = process;
      if (ended != null && !ended.isAlive()) {
        String end = output.getNow("") + "exit code " + ended.exitValue() + "\n";
        Files.writeString(kept, end, StandardOpenOption.APPEND);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
