package org.orrery.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds processes to a share of a processor, each in a control group of its own below the group of
 * this process. Closing gives them their freedom back and removes the groups. Linux only.
 */
public final class ProcessorQuotas implements AutoCloseable {
  private static final Path MOUNTS = Path.of("/sys/fs/cgroup");

  /** Short, so that a limited process is slow throughout, and not fast between long stops. */
  private static final long PERIOD_MICROS = 10_000;

  private static final String PROCESSES = "cgroup.procs";

  private final Path parent;
  private final boolean isUnified;
  private final List<Path> groups = new ArrayList<>();

  private ProcessorQuotas(Path parent, boolean isUnified) {
    this.parent = parent;
    this.isUnified = isUnified;
  }

  /**
   * Limits some processes.
   *
   * @param share of one processor, for each of them
   * @throws IOException when the system has no such groups, or the account may not make any
   */
  public static ProcessorQuotas hold(List<Long> pids, double share) throws IOException {
    ProcessorQuotas quotas = belowOwnGroup();
    try {
      for (long pid : pids) {
        quotas.hold(pid, Math.round(share * PERIOD_MICROS));
      }
      return quotas;
    } catch (IOException e) {
      quotas.close();
      throw e;
    }
  }

  /** Lines are {@code number:controllers:path}; the unified hierarchy has no controllers there. */
  private static ProcessorQuotas belowOwnGroup() throws IOException {
    ProcessorQuotas unified = null;
    for (String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
      String[] fields = line.split(":", 3);
      String own = fields[2].substring(1);
      if (List.of(fields[1].split(",", -1)).contains("cpu")) {
        return new ProcessorQuotas(MOUNTS.resolve(fields[1]).resolve(own), false);
      }
      if (fields[1].isEmpty()) {
        unified = new ProcessorQuotas(MOUNTS.resolve(own), true);
      }
    }
    if (unified == null) {
      throw new IOException("no control group limits processors");
    }
    return unified;
  }

  private void hold(long pid, long quotaMicros) throws IOException {
    Path group = Files.createDirectory(parent.resolve("orrery-bench-" + pid));
    groups.add(group);
    if (isUnified) {
      write(group.resolve("cpu.max"), quotaMicros + " " + PERIOD_MICROS);
    } else {
      write(group.resolve("cpu.cfs_period_us"), PERIOD_MICROS);
      write(group.resolve("cpu.cfs_quota_us"), quotaMicros);
    }
    write(group.resolve(PROCESSES), pid);
  }

  private static void write(Path file, Object value) throws IOException {
    Files.writeString(file, value.toString(), StandardOpenOption.WRITE);
  }

  @Override
  public void close() throws IOException {
    for (Path group : groups) {
      Path processes = group.resolve(PROCESSES);
      for (String pid :
          Files.exists(processes) ? Files.readAllLines(processes) : List.<String>of()) {
        write(parent.resolve(PROCESSES), pid);
      }
      Files.delete(group);
    }
    groups.clear();
  }
}
