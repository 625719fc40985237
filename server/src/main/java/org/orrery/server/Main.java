package org.orrery.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintWriter;
import java.security.Security;
import java.util.Locale;
import java.util.Map;
import org.orrery.base.error.OrreryException;
import org.orrery.server.command.CheckCommand;
import org.orrery.server.command.ClusterCommand;
import org.orrery.server.command.NodeLauncher;
import org.orrery.server.command.RecoverCommand;
import org.orrery.server.command.ServerCommand;
import org.orrery.server.log.ServerLog;
import org.orrery.server.rehearsal.Rehearsal;
import picocli.CommandLine;

/** Entry point of the program {@code orrery}. */
public final class Main {

  private static final String NAME_SECONDS = "2";
  private static final String STALE_NAME_SECONDS = "604800";

  private Main() {}

  /** Runs a command and ends the process with its exit code. */
  public static void main(String[] arguments) {
    // Numbers in the log, in messages and in generated SQL must not follow the machine's language.
    Locale.setDefault(Locale.ROOT);
    // Repeating the handshake costs a client little and the server much. Java asks at the first
    // one.
    System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
    followHostNames();
    var out = new PrintWriter(System.out, true, UTF_8);
    var error = new PrintWriter(System.err, true, UTF_8);
    int exitCode = commandLine(NodeAssembly::start, System.getenv(), out, error).execute(arguments);
    ServerLog.flush();
    System.exit(exitCode);
  }

  /**
   * A node that starts again may have another address under its name. So addresses are kept for
   * seconds only, but for as long as the name server gives no other.
   */
  private static void followHostNames() {
    Security.setProperty("networkaddress.cache.ttl", NAME_SECONDS);
    Security.setProperty("networkaddress.cache.negative.ttl", NAME_SECONDS);
    Security.setProperty("networkaddress.cache.stale.ttl", STALE_NAME_SECONDS);
    // gRPC has a cache of its own.
    System.setProperty("networkaddress.cache.ttl", NAME_SECONDS);
  }

  /** The command line, with everything it touches passed in. */
  static CommandLine commandLine(
      NodeLauncher launcher, Map<String, String> environment, PrintWriter out, PrintWriter error) {
    // Options without a command are the server's: `orrery -p 5433` as `postgres -p 5433`.
    var commands =
        new CommandLine(new ServerCommand(launcher, environment, ServerCommand.FirstTask.none()));
    commands.setCommandName("orrery");
    commands
        .getCommandSpec()
        .usageMessage()
        .description("A time-series database that speaks PostgreSQL and TimescaleDB.");
    commands.addSubcommand(
        "server",
        new CommandLine(new ServerCommand(launcher, environment, ServerCommand.FirstTask.none())));
    var demo = new CommandLine(new ServerCommand(launcher, environment, new Demo()));
    demo.getCommandSpec()
        .usageMessage()
        .description("Runs the server with a real data set loaded, and shows queries to try.");
    commands.addSubcommand("demo", demo);
    var rehearsal = new CommandLine(new ServerCommand(launcher, environment, new Rehearsal()));
    rehearsal
        .getCommandSpec()
        .usageMessage()
        .hidden(true)
        .description("Runs the server after using it for a while, for the JVM's cache.");
    commands.addSubcommand("rehearse", rehearsal);
    commands.addSubcommand("cluster", new CommandLine(new ClusterCommand(Main.class)));
    commands.addSubcommand("check", new CommandLine(new CheckCommand()));
    commands.addSubcommand("recover", new CommandLine(new RecoverCommand()));
    commands.addSubcommand("help", new CommandLine(new CommandLine.HelpCommand()));
    commands.setOut(out);
    commands.setErr(error);
    commands.setParameterExceptionHandler(
        (exception, _) -> {
          error.println("orrery: " + exception.getMessage() + " (try \"orrery --help\")");
          return ServerCommand.FAILURE;
        });
    commands.setExecutionExceptionHandler(
        (exception, _, _) -> {
          if (exception instanceof OrreryException known) {
            error.println("orrery: " + oneLine(known));
            return ServerCommand.FAILURE;
          }
          throw exception;
        });
    return commands;
  }

  private static String oneLine(OrreryException error) {
    var line = new StringBuilder(error.message());
    for (String more : new String[] {error.detail(), error.hint()}) {
      if (more != null) {
        line.append(" (").append(more).append(')');
      }
    }
    return line.toString();
  }
}
