package org.orrery.base.seam.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.base.seam.system.CompilerWaits.LOOK_NANOS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads files like those that Linux has for each thread. */
class CompilerWaitsTest {
  @TempDir Path threads;

  private CompilerWaits waits;
  private long now;
  private long ran;
  private long waited;

  @BeforeEach
  void makeThreads() throws IOException {
    Files.writeString(Files.createDirectory(threads.resolve("7")).resolve("comm"), "java\n");
    // A thread that has ended since the folder was listed.
    Files.createDirectory(threads.resolve("8"));
    Files.writeString(
        Files.createDirectory(threads.resolve("9")).resolve("comm"), "C1 CompilerThre\n");
    waits = new CompilerWaits(threads.toFile(), "C1 Compiler", 2, now);
  }

  private boolean isBehindAfter(int percentRunning, int percentWaiting) throws IOException {
    now += LOOK_NANOS;
    ran += LOOK_NANOS * percentRunning / 100;
    waited += LOOK_NANOS * percentWaiting / 100;
    Files.writeString(threads.resolve("9/schedstat"), ran + " " + waited + " 12\n");
    return waits.isBehind(now);
  }

  @Test
  void aCompilerThatGetsItsTimeIsNotBehind() throws IOException {
    assertThat(isBehindAfter(100, 0)).isFalse();
    assertThat(isBehindAfter(40, 60)).isFalse();
  }

  @Test
  void aCompilerWithLittleWorkIsNotBehindHoweverLongItWaits() throws IOException {
    assertThat(isBehindAfter(1, 30)).isFalse();
  }

  @Test
  void aCompilerThatWasKeptWaitingIsBehindUntilItHasCaughtUp() throws IOException {
    assertThat(isBehindAfter(20, 80)).isTrue();
    assertThat(isBehindAfter(100, 0)).isTrue();
    assertThat(isBehindAfter(10, 0)).isFalse();
    assertThat(isBehindAfter(100, 0)).isFalse();
  }

  @Test
  void theFiguresAreReadOnlyNowAndThen() throws IOException {
    assertThat(isBehindAfter(20, 80)).isTrue();
    Files.delete(threads.resolve("9/schedstat"));

    assertThat(waits.isBehind(now + LOOK_NANOS - 1)).isTrue();
    assertThat(waits.isBehind(now + LOOK_NANOS)).isFalse();
  }

  @Test
  void noCompilerIsBehindOnAnotherSystem() throws IOException {
    var elsewhere = new CompilerWaits(threads.resolve("none").toFile(), "C1 Compiler", 2, 0);
    Files.writeString(threads.resolve("9/schedstat"), "other figures\n");

    assertThat(elsewhere.isBehind(LOOK_NANOS)).isFalse();
    assertThat(waits.isBehind(LOOK_NANOS)).isFalse();
  }
}
