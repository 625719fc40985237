package org.orrery.server.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Scheduler;

/** A node that {@link ClusterCommand} runs. Its log is passed on behind its name. Any thread. */
final class NodeProcess {
  private final String name;
  private final Process process;
  private final CompletableFuture<Boolean> isReady = new CompletableFuture<>();

  /** Done when all that the process has written is passed on. */
  private final CompletableFuture<?> passed;

  /** Starts the process. */
  NodeProcess(
      String name, List<String> command, Scheduler scheduler, PrintWriter out, PrintWriter error) {
    this.name = name;
    try {
      this.process = new ProcessBuilder(command).start();
    } catch (IOException e) {
      throw notStarted(name).causedBy(e);
    }
    Consumer<String> output =
        line -> {
          out.println(line);
          if (line.startsWith(ServerCommand.READY)) {
            isReady.complete(true);
          }
        };
    this.passed =
        CompletableFuture.allOf(
            pass(process.inputReader(UTF_8), output, scheduler)
                .whenComplete((_, _) -> isReady.complete(false)),
            pass(process.errorReader(UTF_8), line -> error.println(name + ": " + line), scheduler));
  }

  private static CompletableFuture<?> pass(
      BufferedReader source, Consumer<String> target, Scheduler scheduler) {
    return CompletableFuture.runAsync(
        () -> source.lines().forEach(target), body -> scheduler.spawn("node-lines", body));
  }

  private static OrreryException notStarted(String name) {
    return OrreryException.of(SqlState.SYSTEM_ERROR, "could not start node \"%s\"", name);
  }

  /** Waits until the node listens; fails when it ends before, having said why. */
  void requireReady() {
    if (!isReady.join()) {
      throw notStarted(name).withDetail("Its last line above says why.");
    }
  }

  /** Asks the node to end. */
  void stop() {
    // By its handle: the process itself would close the streams before their last lines.
    boolean _ = process.toHandle().destroy();
  }

  /** Waits for the exit code. */
  int awaitEnd() {
    var _ = passed.join();
    return process.onExit().join().exitValue();
  }
}
