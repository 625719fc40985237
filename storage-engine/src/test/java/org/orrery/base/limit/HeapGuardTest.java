package org.orrery.base.limit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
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
  void aTextLongerThanAnyArrayIsRefused() {
    var sink = new ByteSink(16);
    sink.advance(1);

    assertThatThrownBy(() -> sink.ensure(Integer.MAX_VALUE))
        .isInstanceOfSatisfying(
            OrreryException.class,
            e -> assertThat(e.state()).isEqualTo(SqlState.PROGRAM_LIMIT_EXCEEDED));
  }
}
