package org.orrery.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What Linux says of a process. Everything is zero on other systems, and once it has ended. */
public final class ProcessFacts {

  /** Linux reports times in hundredths of a second. */
  private static final Duration TICK = Duration.ofMillis(10);

  /** Where utime, stime, cutime and cstime begin among the fields behind the process's name. */
  private static final int TIMES_INDEX = 11;

  private static final int TIMES_COUNT = 4;

  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");

  private ProcessFacts() {}

  /** Memory of the process that is in RAM, mapped files included. */
  public static long residentBytes(long pid) {
    Matcher resident = RESIDENT.matcher(read(pid, "status"));
    return resident.find() ? Long.parseLong(resident.group(1)) << 10 : 0;
  }

  /** Processor time of a process and of its children, whether they run or have ended. */
  static Duration processorTimeWithChildren(long pid) {
    long ofChildren =
        ProcessHandle.of(pid).stream()
            .flatMap(ProcessHandle::children)
            .mapToLong(child -> ticks(child.pid()))
            .sum();
    return TICK.multipliedBy(ticks(pid) + ofChildren);
  }

  /** Whether Linux gives huge pages only to the processes that ask for them. */
  static boolean mustAskForHugePages() {
    return read(Path.of("/sys/kernel/mm/transparent_hugepage/enabled")).contains("[madvise]");
  }

  private static long ticks(long pid) {
    String line = read(pid, "stat");
    return Arrays.stream(line.substring(line.lastIndexOf(')') + 1).strip().split(" "))
        .skip(TIMES_INDEX)
        .limit(TIMES_COUNT)
        .mapToLong(Long::parseLong)
        .sum();
  }

  private static String read(long pid, String file) {
    return read(Path.of("/proc", Long.toString(pid), file));
  }

  /** Empty where there is no such file. */
  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException _) {
      return "";
    }
  }
}
