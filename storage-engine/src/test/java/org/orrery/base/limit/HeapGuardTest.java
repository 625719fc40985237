package org.orrery.base.limit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;

class HeapGuardTest {

  private static final long HEAP = Runtime.getRuntime().maxMemory();

  private static void assertRefused(Runnable request) {
    assertThatThrownBy(request::run)
        .isInstanceOfSatisfying(
            OrreryException.class, e -> assertThat(e.state()).isEqualTo(SqlState.OUT_OF_MEMORY));
  }

  @Test
  void whatFitsIsGranted() {
    assertThatCode(() -> HeapGuard.require(HEAP / 64)).doesNotThrowAnyException();
    assertThat(HeapGuard.<String>allocate(HEAP / 64, () -> "made")).isEqualTo("made");
  }

  @Test
  void whatTheHeapCannotHoldIsRefusedBeforeItIsMade() {
    var isMade = new AtomicBoolean();

    assertRefused(() -> HeapGuard.require(HEAP));
    assertRefused(
        () ->
            HeapGuard.<String>allocate(
                HEAP,
                () -> {
                  isMade.set(true);
                  return "made";
                }));
    assertThat(isMade).isFalse();
  }

  @Test
  void workThatMustNotFailIsRefusedNothing() {
    assertThatCode(() -> HeapGuard.withReserve(() -> HeapGuard.require(HEAP)))
        .doesNotThrowAnyException();
    assertRefused(() -> HeapGuard.require(HEAP));
  }

  @Test
  void garbageDoesNotCount() {
    int bytes = (int) Math.min(HEAP / 8, 1 << 28);
    for (long taken = 0; taken < 3 * HEAP; taken += bytes) {
      assertThat(HeapGuard.<byte[]>allocate(bytes, () -> new byte[bytes])).hasSize(bytes);
    }
  }

  @Test
  void manyWhoAskInVainShareTheirCollections() throws InterruptedException {
    long tooMuch = HEAP - Math.min(HEAP / 4, 512L << 20) - 1;
    var start = new Phaser(32);
    var refused = new AtomicInteger();
    Runnable ask =
        () -> {
          start.arriveAndAwaitAdvance();
          assertRefused(() -> HeapGuard.require(tooMuch));
          refused.incrementAndGet();
        };
    long before = collections();

    for (Thread each : Stream.generate(() -> Thread.ofPlatform().start(ask)).limit(32).toList()) {
      each.join();
    }

    assertThat(refused).hasValue(32);
    assertThat(collections() - before).isLessThan(24);
  }

  private static long collections() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
        .sum();
  }

  @Test
  void youngObjectsAreCollectedFirstWhereThatCanHelp() throws IOException, InterruptedException {
    assertThat(outputOf(SmallHeap.class, 45)).containsSubsequence("mostly young", "mostly full");
  }

  /** While the collector marks, large arrays begin no collection; here it never begins to mark. */
  @Test
  void workThatFillsTheHeapWithoutACollectionIsStopped() throws IOException, InterruptedException {
    assertThat(outputOf(LargeArrays.class, 100)).contains(SqlState.OUT_OF_MEMORY.toString());
  }

  /** Runs a class in a small heap, of which the collector marks from some percent on. */
  private static List<String> outputOf(Class<?> main, int percent)
      throws IOException, InterruptedException {
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms128m",
                "-Xmx128m",
                "-XX:+UseG1GC",
                "-XX:InitiatingHeapOccupancyPercent=" + percent,
                "-cp",
                System.getProperty("java.class.path"),
                main.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(child.getInputStream().readAllBytes(), UTF_8);

    assertThat(child.waitFor()).as(output).isZero();
    return output.lines().toList();
  }

  /** Keeps arrays that are too small to be asked for, until the watch objects. */
  static final class LargeArrays {
    private LargeArrays() {}

    public static void main(String[] args) {
      var watch = new HeapWatch();
      var live = new ArrayList<byte[]>();
      try {
        while (live.add(new byte[900_000])) {
          watch.check();
        }
      } catch (OrreryException e) {
        System.out.println(e.state());
      }
    }
  }

  /** Makes garbage in a heap with some room, then with hardly any; tells how it was collected. */
  static final class SmallHeap {
    private SmallHeap() {}

    public static void main(String[] args) {
      Runtime heap = Runtime.getRuntime();
      var live = new ArrayList<byte[]>();
      for (int percent : new int[] {64, 71}) {
        System.gc();
        long missing = heap.maxMemory() * percent / 100 - heap.totalMemory() + heap.freeMemory();
        Stream.generate(() -> new byte[4080]).limit(missing / 4096).forEach(live::add);
        System.gc();
        long young = count("G1 Young Generation");
        long full = count("G1 Old Generation");
        for (int piece = 0; piece < 640; piece++) {
          HeapGuard.require(1 << 16);
          live.set(0, new byte[1 << 16]);
        }
        young = count("G1 Young Generation") - young;
        full = count("G1 Old Generation") - full;
        System.out.println(young > full ? "mostly young" : young < full ? "mostly full" : "even");
      }
    }

    private static long count(String collector) {
      return ManagementFactory.getGarbageCollectorMXBeans().stream()
          .filter(each -> each.getName().equals(collector))
          .mapToLong(GarbageCollectorMXBean::getCollectionCount)
          .sum();
    }
  }

  @Test
  void aTextLongerThanAnyArrayIsRefused() {
    var sink = new ByteSink(16);
    sink.advance(1);

    assertThatThrownBy(() -> sink.ensure(Integer.MAX_VALUE))
        .isInstanceOfSatisfying(
            OrreryException.class,
            e -> assertThat(e.state()).isEqualTo(SqlState.PROGRAM_LIMIT_EXCEEDED));
  }
}
