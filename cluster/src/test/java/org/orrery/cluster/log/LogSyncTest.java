package org.orrery.cluster.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.base.seam.sim.SimScheduler;

/** Commits that overlap, on a disk that takes its time. */
class LogSyncTest {

  private static final int SEEDS = 30;
  private static final int CLIENTS = 6;
  private static final int COMMITS = 10;
  private static final int NEVER = -1;

  @Test
  void overlappingCommitsShareSyncsAndAreDurableWhenTheyReturn() {
    for (int seed = 0; seed < SEEDS; seed++) {
      var run = new Run(seed, NEVER, NEVER);

      run.play();

      assertThat(run.acknowledged).as("seed %d", seed).isEqualTo(CLIENTS * COMMITS);
      assertThat(run.syncs).as("seed %d", seed).isLessThan(CLIENTS * COMMITS / 2);
    }
  }

  @Test
  void allClientsLearnOfAFailedSyncAndNoneFollows() {
    for (int seed = 0; seed < SEEDS; seed++) {
      int failing = 1 + seed % 8;
      var run = new Run(seed, failing, NEVER);

      run.play();

      assertThat(run.refused).as("seed %d", seed).isEqualTo(CLIENTS);
      assertThat(run.syncs).as("seed %d", seed).isEqualTo(failing);
    }
  }

  @Test
  void commitsGoOnWhenTheLogsThreadHasStopped() {
    for (int seed = 0; seed < SEEDS; seed++) {
      var run = new Run(seed, NEVER, 1 + seed % 8);

      run.play();

      assertThat(run.acknowledged).as("seed %d", seed).isEqualTo(CLIENTS * COMMITS);
    }
  }

  /** The clients and their file. A sync keeps what was written when it began. */
  private static final class Run implements StoredFile {

    private static final int SYNC_NANOS = 1000;

    private final SimClock clock = new SimClock();
    private final SimRng rng;
    private final LogSync log = new LogSync(this, 0, this::flush);
    private final int failingSync;
    private final int stoppingSync;
    private long buffered;
    private long durable;
    private int syncs;
    private int acknowledged;
    private int refused;

    Run(long seed, int failingSync, int stoppingSync) {
      this.rng = new SimRng(seed);
      this.failingSync = failingSync;
      this.stoppingSync = stoppingSync;
    }

    void play() {
      var scheduler = new SimScheduler(rng, clock);
      var _ = scheduler.spawn("syncer", log);
      for (int client = 0; client < CLIENTS; client++) {
        var _ = scheduler.spawn("client", this::commitAll);
      }
      scheduler.run();
    }

    private void commitAll() {
      try {
        for (int i = 0; i < COMMITS; i++) {
          pause(rng.nextInt(SYNC_NANOS));
          long lsn = ++buffered;
          var durableThen = new long[1];
          log.await(lsn, () -> durableThen[0] = durable);
          assertThat(durableThen[0]).isGreaterThanOrEqualTo(lsn);
          acknowledged++;
        }
      } catch (IOException _) {
        refused++;
      }
    }

    private void flush() throws IOException {
      log.requireIntact();
      log.wrote(buffered);
    }

    private void pause(long nanos) throws IOException {
      try {
        clock.sleepUntil(clock.nanos() + nanos);
      } catch (InterruptedException _) {
        throw new InterruptedIOException();
      }
    }

    @Override
    public void sync() throws IOException {
      long written = log.writtenLsn();
      syncs++;
      if (syncs == stoppingSync) {
        log.stop();
      }
      pause(SYNC_NANOS);
      if (syncs == failingSync) {
        throw new IOException("the disk has failed");
      }
      durable = written;
    }

    @Override
    public int read(long offset, ByteBuffer target) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void write(long offset, ByteBuffer source) {
      throw new UnsupportedOperationException();
    }

    @Override
    public long length() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void preallocate(long length) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }
}
