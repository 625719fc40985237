package org.orrery.base.seam.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.base.seam.sim.SimScheduler;

class LineWriterTest {

  /** A pipe whose reader begins late. */
  private static final class Pipe extends OutputStream {
    private final CountDownLatch reader = new CountDownLatch(1);
    private final ByteArrayOutputStream taken = new ByteArrayOutputStream();

    @Override
    public void write(int b) {
      throw new AssertionError("byte by byte");
    }

    @Override
    public void write(byte[] bytes) throws IOException {
      try {
        reader.await();
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      taken.write(bytes);
    }
  }

  @Test
  void linesComeInOrder() {
    var target = new ByteArrayOutputStream();
    var writer = new LineWriter(target);

    writer.write("one");
    writer.write("größer");
    writer.flush();

    assertThat(target).hasToString("one\ngrößer\n");
  }

  @Test
  void aPipeThatNobodyReadsStopsNobody() {
    var pipe = new Pipe();
    var writer = new LineWriter(pipe);
    String line = "x".repeat(LineWriter.WAITING_MAX / 4);

    for (int i = 0; i < 10; i++) {
      writer.write(line);
    }
    pipe.reader.countDown();
    writer.flush();

    assertThat(pipe.taken.toString(StandardCharsets.UTF_8).lines())
        .endsWith("log.dropped lines=6")
        .filteredOn(each -> each.equals(line))
        .hasSize(4);
  }

  /** The crash tests log while a seed decides which of their threads goes on. */
  @Test
  void writingLeavesTheOrderOfASimulationToItsSeed() {
    var writer = new LineWriter(OutputStream.nullOutputStream());
    assertThat(order(writer::write)).isEqualTo(order(_ -> {}));
  }

  @SuppressWarnings("ThreadPriorityCheck") // a yield is a switch that the seed decides
  private static List<Integer> order(Consumer<String> log) {
    var scheduler = new SimScheduler(new SimRng(1), new SimClock());
    List<Integer> order = new ArrayList<>();
    for (int thread = 0; thread < 3; thread++) {
      int number = thread;
      scheduler.spawn(
          "logger",
          () -> {
            for (int i = 0; i < 5_000; i++) {
              log.accept("line");
              order.add(number);
              Thread.yield();
            }
          });
    }
    scheduler.run();
    return order;
  }
}
