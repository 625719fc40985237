package org.orrery.base.seam.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.FileStore.Mode;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.system.SystemFileStore;

/** The simulated store answers as the machine's does. */
class FileStoreContractTest {

  @TempDir static Path root;

  private static final Path DIRECTORY = Path.of("a/b");
  private static final Path FILE = DIRECTORY.resolve("file");

  static Stream<FileStore> stores() throws IOException {
    return Stream.of(
        SystemFileStore.at(root.resolve(Long.toString(System.nanoTime()))),
        new SimFileStore(),
        new FaultyFileStore(new SimFileStore(), FaultPlan.NONE));
  }

  @ParameterizedTest
  @MethodSource("stores")
  void aFileHoldsWhatWasWritten(FileStore store) throws IOException {
    store.createDirectories(DIRECTORY);
    try (StoredFile file = store.open(FILE, Mode.CREATE)) {
      file.preallocate(16);
      file.write(4, ByteBuffer.wrap(new byte[] {1, 2, 3}));
      file.sync();
      store.syncDirectory(DIRECTORY);

      ByteBuffer target = ByteBuffer.allocate(32);
      assertThat(file.read(4, target)).isEqualTo(12);
      assertThat(file.read(16, target)).isEqualTo(-1);
      assertThat(target.get(2)).isEqualTo((byte) 3);
      assertThat(file.length()).isEqualTo(16);
    }
    assertThat(store.list(DIRECTORY)).containsExactly(Path.of("file"));
    assertThat(store.freeBytes()).isPositive();
  }

  @ParameterizedTest
  @MethodSource("stores")
  void writesPastTheCacheMixWithOthers(FileStore store) throws IOException {
    int piece = 1 << 16;
    var content = new byte[2 * piece + 5];
    new SplittableRandom(1).nextBytes(content);
    try (StoredFile file = store.open(Path.of("file"), Mode.CREATE)) {
      file.preallocate(piece + 9);
      file.passCache();
      file.write(piece, ByteBuffer.wrap(content, piece, piece).asReadOnlyBuffer());
      file.write(2L * piece, ByteBuffer.wrap(content, 2 * piece, 5));
      Thread.currentThread().interrupt();
      file.write(0, ByteBuffer.wrap(content, 0, piece));
      assertThat(Thread.interrupted()).isTrue();

      var read = new byte[content.length];
      assertThat(file.read(0, ByteBuffer.wrap(read))).isEqualTo(content.length);
      assertThat(read).isEqualTo(content);
    }
  }

  @ParameterizedTest
  @MethodSource("stores")
  void readsPastTheCacheSeeUnsyncedWritesAndKeepToTheirFile(FileStore store) throws IOException {
    int piece = 1 << 16;
    var content = new byte[piece + 5];
    new SplittableRandom(1).nextBytes(content);
    Path path = Path.of("file");
    try (StoredFile written = store.open(path, Mode.CREATE);
        StoredFile file = store.open(path, Mode.READ)) {
      file.passCache();
      written.write(0, ByteBuffer.wrap(content));
      store.delete(path);
      store.open(path, Mode.CREATE).close();

      ByteBuffer read = ByteBuffer.allocate(3 + 2 * piece).position(3);
      assertThat(file.read(0, read)).isEqualTo(content.length);
      assertThat(read.flip().position(3)).isEqualTo(ByteBuffer.wrap(content));
      assertThat(file.read(2L * piece, ByteBuffer.allocate(piece))).isEqualTo(-1);
    }
  }

  @ParameterizedTest
  @MethodSource("stores")
  void namesAreTakenReplacedAndRemoved(FileStore store) throws IOException {
    store.createDirectories(DIRECTORY);
    store.open(FILE, Mode.CREATE).close();
    Path other = DIRECTORY.resolve("other");
    store.open(other, Mode.CREATE).close();

    assertThatThrownBy(() -> store.open(FILE, Mode.CREATE))
        .isInstanceOf(FileAlreadyExistsException.class);
    store.rename(FILE, other);
    assertThatThrownBy(() -> store.open(FILE, Mode.READ)).isInstanceOf(NoSuchFileException.class);
    assertThat(store.delete(other)).isTrue();
    assertThat(store.delete(other)).isFalse();
    assertThat(store.list(DIRECTORY)).isEmpty();
    assertThat(store.list(Path.of("missing"))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("stores")
  void aLockHasOneHolder(FileStore store) throws Exception {
    Path lock = Path.of("LOCK");
    AutoCloseable held = store.lock(lock);

    assertThatThrownBy(() -> store.lock(lock)).isInstanceOf(IOException.class);
    held.close();
    store.lock(lock).close();
  }

  @ParameterizedTest
  @MethodSource("stores")
  void anInterruptDoesNotCloseTheFile(FileStore store) throws IOException {
    try (StoredFile file = store.open(Path.of("file"), Mode.CREATE)) {
      Thread.currentThread().interrupt();

      file.write(0, ByteBuffer.wrap(new byte[] {7}));

      assertThat(Thread.interrupted()).isTrue();
      assertThat(file.length()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @MethodSource("stores")
  void anInterruptedThreadKeepsToItsFileWhenAnotherHasTheName(FileStore store) throws IOException {
    Path path = Path.of("file");
    try (StoredFile file = store.open(path, Mode.CREATE)) {
      file.write(0, ByteBuffer.wrap(new byte[] {1}));
      store.delete(path);
      try (StoredFile successor = store.open(path, Mode.CREATE)) {
        successor.write(0, ByteBuffer.wrap(new byte[] {9}));
        var read = new byte[2];
        Thread.currentThread().interrupt();

        file.write(1, ByteBuffer.wrap(new byte[] {2}));
        file.sync();
        store.syncDirectory(Path.of(""));
        int count = file.read(0, ByteBuffer.wrap(read));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(Arrays.copyOf(read, count)).containsExactly(1, 2);
        assertThat(successor.length()).isEqualTo(1);
      }
    }
  }
}
