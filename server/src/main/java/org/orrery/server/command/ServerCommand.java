package org.orrery.server.command;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.system.HangUpSignal;
import org.orrery.base.seam.system.SocketFile;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemFileStore;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.base.setting.ServerFacts;
import org.orrery.base.setting.ServerSettings;
import org.orrery.base.setting.SettingSource;
import org.orrery.base.setting.SettingsRegistry;
import org.orrery.base.zone.TimeZones;
import org.orrery.server.cluster.Peers;
import org.orrery.server.config.BuildInfo;
import org.orrery.server.config.ConfigFiles;
import org.orrery.server.config.DataDirectory;
import org.orrery.server.config.ServerConfig;
import org.orrery.server.log.ServerLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code orrery [server]}: runs a node until it is told to stop. An engine that has failed because
 * of its disk is followed by another that recovers from the files.
 */
@Command(
    name = "server",
    description = "Runs the database server (the default command).",
    sortOptions = false,
    versionProvider = ServerCommand.Version.class)
public final class ServerCommand implements Callable<Integer> {

  /** The exit code of any command that fails. */
  public static final int FAILURE = 1;

  /** How the line begins that tells of the start. */
  static final String READY = "orrery ready on ";

  private static final Logger LOG = LoggerFactory.getLogger(ServerCommand.class);

  private static final String PASSWORD_VARIABLE = ServerSettings.ENVIRONMENT_PREFIX + "PASSWORD";

  private static final String RESTART_AFTER_CRASH = "restart_after_crash";

  /** How long a node that has failed is tried to be started again, and how often. */
  private static final long RECOVERY_NANOS_MAX = 60_000_000_000L;

  /** How long a server takes at most to stop in order. */
  private static final long STOP_NANOS_MAX = 30_000_000_000L;

  private static final long RETRY_NANOS = 1_000_000_000L;

  private final Clock clock = new SystemClock();
  private final NodeLauncher launcher;
  private final Map<String, String> environment;
  private final FirstTask task;

  private long recoveredNanos = clock.nanos() - RETRY_NANOS;

  /** What the process ends with when it is told to stop. */
  private volatile int exitCode;

  private volatile NodeLauncher.@Nullable RunningNode running;

  /** The settings of the node that was started last. */
  private volatile @Nullable ServerSettings settings;

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = {"-D", "--data"},
      paramLabel = "directory",
      defaultValue = "./data",
      description = "Data directory; created when missing (default: ${DEFAULT-VALUE}).")
  private String directory = "./data";

  @Option(
      names = {"-p", "--port"},
      paramLabel = "port",
      description = "TCP port (default: 5432); 0 picks a free one.")
  private @Nullable String port;

  @Option(
      names = {"-h", "--host"},
      paramLabel = "addresses",
      description = "Addresses to listen on, separated by commas (default: localhost).")
  private @Nullable String addresses;

  @Option(
      names = "-c",
      paramLabel = "name=value",
      description = "Sets a parameter; may be repeated.")
  private List<String> parameters = List.of();

  @Option(names = "--node", paramLabel = "name", description = "Which of the peers this node is.")
  private @Nullable String node;

  @Option(
      names = "--peers",
      paramLabel = "name=host:port,…",
      description = "The nodes of the cluster, this one too, with their ports for each other.")
  private @Nullable String peers;

  @Option(
      names = "--password-file",
      paramLabel = "file",
      description =
          "File whose first line becomes the superuser's password at the first start"
              + " (or the environment variable ORRERY_PASSWORD).")
  private @Nullable Path passwordFile;

  @Option(names = "--help", usageHelp = true, description = "Shows this help.")
  @SuppressWarnings("UnusedVariable") // picocli acts on it
  private boolean isHelp;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Shows version, commit and Java.")
  @SuppressWarnings("UnusedVariable") // picocli acts on it
  private boolean isVersion;

  public ServerCommand(NodeLauncher launcher, Map<String, String> environment, FirstTask task) {
    this.launcher = launcher;
    this.environment = environment;
    this.task = task;
  }

  /** What a command does beyond running a node. */
  @FunctionalInterface
  public interface FirstTask {

    /**
     * Works on a node that has started.
     *
     * @return lines to print after the ready line
     */
    String run(NodeLauncher.RunningNode node, Starter starter);

    /** Nothing. */
    static FirstTask none() {
      return (_, _) -> "";
    }
  }

  /** Starts more nodes for a {@link FirstTask}. */
  public final class Starter {

    /** The command's node again, after it was abandoned. */
    public NodeLauncher.RunningNode next() {
      return start(null);
    }

    /**
     * Starts a node on a free port, in a directory inside the command's directory. The caller
     * closes it.
     */
    public NodeLauncher.RunningNode beside(String name, Map<String, String> own) {
      String within = Path.of(directory, name).toString();
      Map<String, String> commandLine = commandLineSettings();
      commandLine.putAll(Map.of("data_directory", within, "port", "0"));
      commandLine.putAll(own);
      return launcher.start(config(within, commandLine, null));
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    NodeLauncher.RunningNode node = start(password());
    HangUpSignal.handle(this::reload);
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "shutdown"));
    String more = task.run(node, new Starter());
    node = Objects.requireNonNull(running);
    PrintWriter out = out();
    out.println(
        READY
            + node.address()
            + " (data "
            + directory
            + ", pid "
            + ProcessHandle.current().pid()
            + ")");
    out.print(more);
    out.flush();
    while (!node.awaitEnd()) {
      exitCode = FAILURE;
      if (!Objects.requireNonNull(settings).show(RESTART_AFTER_CRASH).equals("on")) {
        return exitCode;
      }
      String address = node.address();
      port = address.substring(address.lastIndexOf(':') + 1);
      node = recover();
      exitCode = 0;
    }
    return 0;
  }

  /** Starts a node with the settings as they are now. */
  private NodeLauncher.RunningNode start(@Nullable String initialPassword) {
    ServerConfig config = config(directory, commandLineSettings(), initialPassword);
    settings = config.settings();
    NodeLauncher.RunningNode next = launcher.start(config);
    running = next;
    return next;
  }

  /** Reads the files of settings again, and goes on with the former values when they are wrong. */
  private void reload() {
    ServerSettings current = settings;
    if (current != null) {
      try {
        var _ = current.reload();
      } catch (OrreryException e) {
        LOG.error("settings.not_reloaded state={} message={}", e.state().code(), e.message());
      }
    }
  }

  /**
   * Starts a node after one that has failed. What was wrong with the disk may pass, so it is tried
   * for a while.
   *
   * @throws OrreryException when it cannot start in that time, or something is damaged
   */
  private NodeLauncher.RunningNode recover() throws InterruptedException {
    long deadline = clock.nanos() + RECOVERY_NANOS_MAX;
    // A node that fails as soon as it has started must not take a processor for itself.
    clock.sleepUntil(recoveredNanos + RETRY_NANOS);
    recoveredNanos = clock.nanos();
    while (true) {
      try {
        return start(null);
      } catch (OrreryException e) {
        if (e.state() == SqlState.DATA_CORRUPTED || clock.nanos() - deadline >= 0) {
          throw e;
        }
        LOG.warn("node.recovery.failed state={} message={}", e.state().code(), e.message());
        clock.sleepUntil(clock.nanos() + RETRY_NANOS);
      }
    }
  }

  /** A stop that was asked for is a success, though the JVM reports the signal otherwise. */
  private void stop() {
    var _ = new SystemScheduler().after(STOP_NANOS_MAX, "stop deadline", this::giveUp);
    NodeLauncher.RunningNode node = running;
    if (node != null) {
      node.close();
    }
    end();
  }

  /** Ends as a crash would, which loses nothing that was acknowledged: something does not stop. */
  private void giveUp() {
    LOG.error("node.stop.gave_up seconds={}", STOP_NANOS_MAX / 1_000_000_000L);
    end();
  }

  private void end() {
    ServerLog.flush();
    Runtime.getRuntime().halt(exitCode);
  }

  private PrintWriter out() {
    if (spec == null) {
      throw new IllegalStateException("not run by picocli");
    }
    CommandLine commandLine = spec.commandLine();
    return commandLine.getOut();
  }

  /** Reads all that was said about how to run; takes the data directory's lock. */
  private ServerConfig config(
      String directory, Map<String, String> commandLine, @Nullable String initialPassword) {
    BuildInfo build = BuildInfo.current();
    var facts = new ServerFacts(build.version(), systemZone(), SocketFile.usualDirectory());
    SettingsRegistry registry = SettingsRegistry.standard(facts);
    SystemFileStore files = DataDirectory.open(directory);
    AutoCloseable lock = DataDirectory.lock(files, directory);
    try {
      DataDirectory.restrict(files, directory);
      DataDirectory.warnOfCopying(files, directory);
      Map<SettingSource, Map<String, String>> layers = new EnumMap<>(SettingSource.class);
      var configuration = new ConfigFiles(files, directory);
      layers.put(SettingSource.FILE, configuration.byHand());
      layers.put(SettingSource.SYSTEM_FILE, configuration.bySystem());
      layers.put(SettingSource.ENVIRONMENT, ServerSettings.fromEnvironment(registry, environment));
      layers.put(SettingSource.COMMAND_LINE, commandLine);
      ServerSettings settings = ServerSettings.at(registry, layers);
      settings.setFiles(configuration);
      return new ServerConfig(directory, files, settings, initialPassword, build, lock);
    } catch (OrreryException e) {
      DataDirectory.release(lock);
      throw e;
    }
  }

  /** Java's zone of the machine by a name that PostgreSQL has, or else by its offset. */
  private static String systemZone() {
    TimeZone zone = TimeZone.getDefault();
    boolean isOffset = zone.getID().startsWith("GMT") && zone.getID().length() > 3;
    return isOffset || TimeZones.named(zone.getID()) == null
        ? TimeZones.ofOffset(zone.getRawOffset() / 1_000)
        : zone.getID();
  }

  private Map<String, String> commandLineSettings() {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("data_directory", directory);
    if (port != null) {
      settings.put("port", port);
    }
    if (addresses != null) {
      settings.put("listen_addresses", addresses);
    }
    if (node != null) {
      settings.put(Peers.NODE, node);
    }
    if (peers != null) {
      settings.put(Peers.PEERS, peers);
    }
    for (String parameter : parameters) {
      int equals = parameter.indexOf('=');
      if (equals < 0) {
        throw OrreryException.of(SqlState.SYNTAX_ERROR, "-c %s requires a value", parameter);
      }
      settings.put(parameter.substring(0, equals).strip(), parameter.substring(equals + 1));
    }
    return settings;
  }

  private @Nullable String password() {
    Path file = passwordFile;
    if (file == null) {
      return environment.get(PASSWORD_VARIABLE);
    }
    Path parent = file.toAbsolutePath().getParent();
    Path name = file.getFileName();
    if (parent != null && name != null) {
      FileStore files = DataDirectory.existing(parent.toString());
      Optional<String> first =
          DataDirectory.text(files, parent.toString(), name.toString()).lines().findFirst();
      if (first.isPresent()) {
        return first.get();
      }
    }
    throw OrreryException.of(
        SqlState.CONFIG_FILE_ERROR, "password file \"%s\" is missing or empty", file);
  }

  /** What {@code --version} prints. */
  static final class Version implements IVersionProvider {

    @Override
    public String[] getVersion() {
      return new String[] {BuildInfo.current().describe()};
    }
  }
}
