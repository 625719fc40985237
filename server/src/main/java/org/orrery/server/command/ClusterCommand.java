package org.orrery.server.command;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.server.cluster.Peers;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code orrery cluster}: runs all nodes of a cluster on this machine, each as a process. */
@Command(
    name = "cluster",
    description = "Runs the nodes of a cluster on this machine, to try it.",
    subcommands = CertificatesCommand.class,
    sortOptions = false)
public final class ClusterCommand implements Callable<Integer> {

  /** From a node's port for clients to its port for other nodes. */
  private static final int NODE_PORT_OFFSET = 2000;

  private static final int HTTP_PORT_OFFSET = 3000;
  private static final int PORT_MAX = 65_535;

  /** These sizes are for this process's heap, and may exceed a node's share of it. */
  private static final Pattern HEAP_SIZE =
      Pattern.compile("-Xm[nsx]|-XX:(Initial|Min|Max)?(Heap|New)Size=");

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "-n",
      paramLabel = "count",
      defaultValue = "3",
      description = "How many nodes (default: ${DEFAULT-VALUE}).")
  private int count = 3;

  @Option(
      names = {"-D", "--data"},
      paramLabel = "directory",
      defaultValue = "./data-cluster",
      description = "Directory for the nodes' data directories (default: ${DEFAULT-VALUE}).")
  private String directory = "./data-cluster";

  @Option(
      names = {"-p", "--port"},
      paramLabel = "port",
      defaultValue = "5432",
      description = "The first node's port; the others' follow (default: ${DEFAULT-VALUE}).")
  private int port = 5432;

  @Option(names = "--help", usageHelp = true, description = "Shows this help.")
  @SuppressWarnings("UnusedVariable") // picocli acts on it
  private boolean isHelp;

  private static String name(int number) {
    return String.valueOf((char) ('a' + number));
  }

  private final Class<?> program;

  /** Each node runs the main method of {@code program}. */
  public ClusterCommand(Class<?> program) {
    this.program = program;
  }

  @Override
  public Integer call() {
    Peers.requireEnough(count, SqlState.CONFIG_FILE_ERROR);
    if (count > Peers.MEMBERS_MAX) {
      throw OrreryException.of(
          SqlState.CONFIG_FILE_ERROR, "a cluster has at most %d nodes", Peers.MEMBERS_MAX);
    }
    int portMax = PORT_MAX - HTTP_PORT_OFFSET - (count - 1);
    if (port < 1 || port > portMax) {
      throw OrreryException.of(
          SqlState.CONFIG_FILE_ERROR, "the first port must be between 1 and %d", portMax);
    }
    List<String> peers = new ArrayList<>();
    for (int node = 0; node < count; node++) {
      peers.add(name(node) + "=127.0.0.1:" + (port + NODE_PORT_OFFSET + node));
    }
    CommandLine commands = Objects.requireNonNull(spec).commandLine();
    List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(nodes), "stop-nodes"));
    try (var scheduler = new SystemScheduler()) {
      for (int node = 0; node < count; node++) {
        List<String> command = command(node, String.join(",", peers));
        nodes.add(
            new NodeProcess(name(node), command, scheduler, commands.getOut(), commands.getErr()));
      }
      // A new cluster would wait for the missing node for ever.
      nodes.forEach(NodeProcess::requireReady);
      return nodes.stream().mapToInt(NodeProcess::awaitEnd).max().orElseThrow();
    } finally {
      stop(nodes);
    }
  }

  /** Waits for the end, so that the next start finds the ports and directories free. */
  private static void stop(List<NodeProcess> nodes) {
    nodes.forEach(NodeProcess::stop);
    nodes.forEach(NodeProcess::awaitEnd);
  }

  /** Runs a node as this process was started, with its share of the heap. */
  private List<String> command(int node, String peers) {
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    for (String flag : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
      if (!HEAP_SIZE.matcher(flag).lookingAt()) {
        line.add(flag);
      }
    }
    line.add("-Xmx" + ((Runtime.getRuntime().maxMemory() / count) >> 20) + "m");
    line.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
    line.addAll(List.of("-D", Path.of(directory, name(node)).toString()));
    line.addAll(List.of("-p", Integer.toString(port + node)));
    line.addAll(List.of("-c", "orrery.http_port=" + (port + HTTP_PORT_OFFSET + node)));
    line.addAll(List.of("--node", name(node), "--peers", peers));
    return line;
  }
}
