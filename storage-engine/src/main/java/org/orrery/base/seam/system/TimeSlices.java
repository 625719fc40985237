package org.orrery.base.seam.system;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Asks Linux for a short time slice. From version 6.12 on, a thread that wakes up takes the
 * processor from one with a longer slice at once, instead of waiting a millisecond or more for that
 * slice to end. Its share of the processors stays the same, so it needs no privilege. Older
 * versions ignore the request. See {@code sched_setattr(2)}.
 */
@SuppressWarnings("restricted")
final class TimeSlices {

  /** A property of the JVM: whether to make the calls. By default, unless calls are filtered. */
  private static final String PROPERTY = "orrery.slices";

  /** The number of {@code sched_setattr}, which older C libraries lack; 0 when it is not used. */
  private static final long SET = numberOfSet();

  private static final long GET = SET + 1;

  /** Size and fields of {@code struct sched_attr}. */
  private static final long BYTES = 48;

  private static final long POLICY_AT = 4;
  private static final long FLAGS_AT = 8;
  private static final long NICE_AT = 16;
  private static final long SLICE_AT = 24;

  private static final int POLICY_NORMAL = 0;

  /** Threads that the thread starts get the usual slice. They would lose a raised priority too. */
  private static final long RESET_ON_FORK = 1;

  private static final @Nullable MethodHandle SYSCALL = SET == 0 ? null : link();

  private TimeSlices() {}

  private static long numberOfSet() {
    if (!"Linux".equals(System.getProperty("os.name")) || !isWanted()) {
      return 0;
    }
    return switch (System.getProperty("os.arch", "")) {
      case "amd64" -> 314;
      case "aarch64" -> 274;
      default -> 0;
    };
  }

  private static boolean isWanted() {
    String choice = System.getProperty(PROPERTY);
    return choice == null ? !mayBeFiltered() : Boolean.parseBoolean(choice);
  }

  /** A filter of system calls may end the process for a call that it does not allow. */
  private static boolean mayBeFiltered() {
    try {
      return Files.readAllLines(Path.of("/proc/self/status"), ISO_8859_1).stream()
          .anyMatch(line -> line.startsWith("Seccomp:") && !line.endsWith("0"));
    } catch (IOException _) {
      return true;
    }
  }

  private static @Nullable MethodHandle link() {
    Linker linker = Linker.nativeLinker();
    var descriptor =
        FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);
    return linker
        .defaultLookup()
        .find("syscall")
        .map(at -> linker.downcallHandle(at, descriptor, Linker.Option.firstVariadicArg(1)))
        .orElse(null);
  }

  /**
   * Sets the calling thread's slice, unless an operator has chosen another way of scheduling.
   * Nothing but speed depends on it, so a refusal is no error.
   */
  static void set(long nanos) {
    MethodHandle syscall = SYSCALL;
    if (syscall == null) {
      return;
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment attributes = arena.allocate(BYTES, Long.BYTES);
      if (!call(syscall, GET, attributes, BYTES)
          || attributes.get(JAVA_INT, POLICY_AT) != POLICY_NORMAL) {
        return;
      }
      if (attributes.get(JAVA_INT, NICE_AT) >= 0) {
        attributes.set(JAVA_LONG, FLAGS_AT, RESET_ON_FORK);
      }
      attributes.set(JAVA_LONG, SLICE_AT, nanos);
      boolean _ = call(syscall, SET, attributes, 0);
    }
  }

  /** Makes a system call about the calling thread; false when it is refused. */
  private static boolean call(
      MethodHandle syscall, long number, MemorySegment attributes, long third) {
    try {
      return (long) syscall.invokeExact(number, 0L, attributes.address(), third, 0L) == 0;
    } catch (VirtualMachineError e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("cannot make system call " + number, e);
    }
  }
}
