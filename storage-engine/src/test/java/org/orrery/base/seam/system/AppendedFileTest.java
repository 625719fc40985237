package org.orrery.base.seam.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.seam.StoredFile;

class AppendedFileTest {

  private static final int PAGE = 4096;
  private static final int BYTES = 256 * PAGE + 100;

  private final byte[] content = new byte[BYTES];
  private final Machine machine = new Machine();
  private final AppendedFile file = new AppendedFile(machine, machine.new PastCache(), BYTES);
  private final AtomicInteger end = new AtomicInteger();

  AppendedFileTest() {
    new SplittableRandom(1).nextBytes(content);
  }

  /** A disk, and the pages of a cache that differ from it. */
  private static final class Machine implements StoredFile {
    private final byte[] disk = new byte[BYTES];
    private final byte[] cache = new byte[BYTES];
    private final BitSet dirty = new BitSet();
    private int syncs;
    private @Nullable IOException nextFailure;

    final class PastCache implements StoredFile {
      @Override
      public void write(long offset, ByteBuffer pages) throws IOException {
        synchronized (Machine.this) {
          if (nextFailure != null) {
            throw nextFailure;
          }
          int count = pages.remaining();
          assertThat((offset | count) % PAGE).isZero();
          assertThat(dirty.isEmpty()).as("the cache is synced").isTrue();
          pages.get(disk, (int) offset, count);
          System.arraycopy(disk, (int) offset, cache, (int) offset, count);
        }
      }

      @Override
      public int read(long offset, ByteBuffer target) {
        throw new UnsupportedOperationException();
      }

      @Override
      public void sync() {}

      @Override
      public long length() {
        return BYTES;
      }

      @Override
      public void preallocate(long length) {}

      @Override
      public void close() {}
    }

    @Override
    public synchronized int read(long offset, ByteBuffer target) {
      int count = target.remaining();
      target.put(cache, (int) offset, count);
      return count;
    }

    @Override
    public synchronized void write(long offset, ByteBuffer source) {
      dirty.set((int) offset, (int) offset + source.remaining());
      source.get(cache, (int) offset, source.remaining());
    }

    @Override
    public synchronized void sync() {
      dirty.stream().forEach(at -> disk[at] = cache[at]);
      dirty.clear();
      syncs++;
    }

    synchronized boolean isDurable(byte[] expected, int count) {
      return Arrays.equals(disk, 0, count, expected, 0, count);
    }

    @Override
    public long length() {
      return BYTES;
    }

    @Override
    public void preallocate(long length) {}

    @Override
    public void close() {}
  }

  private void append(StoredFile target, int count, boolean isForSync) throws IOException {
    int at = end.get();
    ByteBuffer bytes = ByteBuffer.wrap(content, at, Math.min(count, BYTES - at));
    if (isForSync) {
      target.writeForSync(at, bytes);
    } else {
      target.write(at, bytes);
    }
    assertThat(bytes.hasRemaining()).isFalse();
    end.set(bytes.position());
  }

  private void appendSome(StoredFile target, SplittableRandom random) throws IOException {
    int count =
        switch (random.nextInt(100)) {
          case 0 -> 70_000;
          case 1, 2, 3, 4 -> PAGE - end.get() % PAGE;
          default -> 1 + random.nextInt(1500);
        };
    append(target, count, random.nextInt(10) > 0);
  }

  private void sync() throws IOException {
    int written = end.get();
    file.sync();
    assertThat(machine.isDurable(content, written)).as("durable up to %d", written).isTrue();
  }

  @Test
  void shortAppendsNeedNoSyncOfTheCacheAfterTheFirst() throws IOException {
    for (int i = 0; i < 50; i++) {
      append(file, 300, true);
      sync();
    }

    assertThat(machine.syncs).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aSyncMakesAllEarlierWritesDurable(long seed) throws IOException {
    var random = new SplittableRandom(seed);
    while (end.get() < BYTES) {
      appendSome(file, random);
      if (random.nextBoolean()) {
        sync();
      }
    }
    sync();
  }

  @Test
  void writesMayGoOnDuringASync() throws IOException {
    var random = new SplittableRandom(4);
    var syncing =
        CompletableFuture.runAsync(
            () -> {
              try {
                while (end.get() < BYTES) {
                  sync();
                }
              } catch (IOException e) {
                throw new AssertionError(e);
              }
            });
    try {
      while (end.get() < BYTES) {
        appendSome(file, random);
        if (random.nextInt(4) == 0) {
          sync();
        }
      }
    } finally {
      end.set(BYTES);
    }
    syncing.join();
    sync();
  }

  @Test
  void aRefusalLeavesTheFileToTheCache() throws IOException {
    sync();
    machine.nextFailure = new IOException("Invalid argument");

    for (int i = 0; i < 3; i++) {
      append(file, 3000, true);
      sync();
    }
  }

  @Test
  void anErrorOfTheDiskFailsTheSync() throws IOException {
    sync();
    append(file, 300, true);
    sync();
    machine.nextFailure = new IOException("Input/output error");

    append(file, 300, true);

    assertThatThrownBy(file::sync).hasMessage("Input/output error");
  }

  @Test
  void noLaterSyncVouchesForPagesThatAFailedOneLost() throws IOException {
    sync();
    append(file, 300, true);
    sync();
    machine.nextFailure = new IOException("Input/output error");
    append(file, 300, true);
    assertThatThrownBy(file::sync).isInstanceOf(IOException.class);

    machine.nextFailure = null;

    assertThatThrownBy(file::sync).hasRootCauseMessage("Input/output error");
  }

  @Test
  void aRealFileGetsTheSameBytesAndKeepsItsLength(@TempDir Path directory) throws IOException {
    Path name = Path.of("log");
    Files.write(directory.resolve(name), new byte[BYTES]);
    var random = new SplittableRandom(5);

    try (StoredFile real = SystemFileStore.at(directory).openForAppends(name)) {
      for (int i = 0; i < 40; i++) {
        appendSome(real, random);
        real.sync();
      }
    }

    assertThat(Arrays.copyOf(Files.readAllBytes(directory.resolve(name)), end.get()))
        .isEqualTo(Arrays.copyOf(content, end.get()));
    assertThat(Files.size(directory.resolve(name))).isEqualTo(BYTES);
  }
}
