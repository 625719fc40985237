package org.orrery.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.MachineFiles;
import org.orrery.base.seam.system.SystemMachineFiles;
import org.orrery.cluster.NodeOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this process may take of its machine: heap, and open files. */
public final class ProcessLimits {

  private static final Logger LOG = LoggerFactory.getLogger(ProcessLimits.class);

  private static final Path LIMITS = Path.of("/proc/self/limits");
  private static final String LINE = "Max open files";

  /** What macOS grants, where there is no such file. */
  private static final int USUAL = 10_240;

  private ProcessLimits() {}

  /** The options of a node that suit this process's heap and its limit of open files. */
  public static NodeOptions nodeOptions() {
    return NodeOptions.DEFAULT
        .withHeap(HeapGuard.divisibleBytes())
        .withFileHandles(fileHandles(new SystemMachineFiles()));
  }

  /** The limit of open files, which the JVM has raised as far as it may. */
  private static int fileHandles(MachineFiles files) {
    try (InputStream limits = files.read(LIMITS)) {
      for (String line : new String(limits.readAllBytes(), UTF_8).split("\n")) {
        if (line.startsWith(LINE)) {
          String soft = line.substring(LINE.length()).strip().split(" +")[0];
          return soft.equals("unlimited")
              ? Integer.MAX_VALUE
              : (int) Math.min(Integer.MAX_VALUE, Long.parseLong(soft));
        }
      }
    } catch (IOException | NumberFormatException e) {
      LOG.debug("files.limit_unknown", e);
    }
    return USUAL;
  }
}
