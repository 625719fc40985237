package org.orrery.bench.process;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes {@code a}, {@code b} and {@code c} of a cluster, each a process on this machine. */
public final class NodeProcesses implements AutoCloseable {

  /** The names of the nodes. */
  public static final List<String> NAMES = List.of("a", "b", "c");

  private final Options options;
  private final Map<String, OrreryServer> nodes = new LinkedHashMap<>();
  private boolean keepsHeaps;

  /**
   * How nodes are started.
   *
   * @param heap of each, as {@code -Xmx} takes it
   * @param firstPort the first node's port for other nodes; the others' follow
   * @param usesLauncher whether nodes start as people start them, with the launcher's cache
   */
  public record Options(String heap, int firstPort, boolean usesLauncher) {}

  /** No node runs yet. */
  public NodeProcesses(Options options) {
    this.options = options;
  }

  /** Nodes that are started from now on do not give their heaps back while they idle. */
  public void keepHeaps() {
    keepsHeaps = true;
  }

  /** Starts a node on an empty directory. It listens when this returns, and may not serve yet. */
  public void startMember(String name) {
    String peers = NAMES.stream().map(this::peer).collect(Collectors.joining(","));
    start(name, "--node", name, "--peers", peers);
  }

  /** Starts the node {@code d} or a later one, which waits to be added to the first three. */
  public void startNewcomer(String name) {
    String peers =
        Stream.concat(NAMES.stream(), Stream.of(name))
            .map(this::peer)
            .collect(Collectors.joining(","));
    start(name, "--node", name, "--peers", peers);
  }

  /** Starts a node on an empty directory as a server that knows of no others. */
  public void startAlone(String name) {
    start(name);
  }

  private void start(String name, String... arguments) {
    OrreryServer node;
    if (!options.usesLauncher()) {
      node = OrreryServer.start(options.heap(), arguments);
    } else if (keepsHeaps) {
      node = OrreryServer.launchKeepingHeap(options.heap(), arguments);
    } else {
      node = OrreryServer.launch(options.heap(), arguments);
    }
    nodes.put(name, node);
  }

  /** A node as {@code name=host:port}. */
  public String peer(String name) {
    return name + "=127.0.0.1:" + (options.firstPort() + name.charAt(0) - 'a');
  }

  /** A node that was started. Its port for clients changes when it starts again. */
  public OrreryServer node(String name) {
    OrreryServer node = nodes.get(name);
    if (node == null) {
      throw new CommandFailed("there is no node \"" + name + "\"");
    }
    return node;
  }

  /** Processor time of the processes that run, together. */
  public Duration processorTime() {
    return nodes.values().stream()
        .map(OrreryServer::processorTime)
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** The end of each node's log, which goes away with the node. */
  public String lastLogs() {
    var text = new StringBuilder();
    nodes.forEach(
        (name, node) ->
            text.append(
                "%n--- node %s, %s:%n%s"
                    .formatted(name, node.isAlive() ? "running" : "ended", node.lastLog())));
    return text.toString();
  }

  @Override
  public void close() {
    nodes.values().forEach(OrreryServer::close);
  }
}
