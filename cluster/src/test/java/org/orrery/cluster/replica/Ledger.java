package org.orrery.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.storage.manifest.AtomicFiles;

/**
 * A toy engine with all kinds of changes: a list of numbers in a snapshot and a log, and a file for
 * each of the newest numbers. It knows what any engine before it has acknowledged.
 */
final class Ledger {

  static final Path DIRECTORY = Path.of("data");

  private static final Path SNAPSHOT = DIRECTORY.resolve("snapshot");
  private static final Path LOG = DIRECTORY.resolve("log");
  private static final int LOG_RECORDS = 16;
  private static final int KEPT_FILES = 3;

  /** What clients were told, by all engines of a cluster. */
  static final class Promises {
    private final Map<Integer, Long> byPlace = new HashMap<>();
    private int count;

    int count() {
      return count;
    }
  }

  private final FileStore files;
  private final Promises promises;
  private final List<Long> numbers = new ArrayList<>();

  /** Recovers, and checks that all promises are kept. */
  Ledger(FileStore files, Promises promises) throws IOException {
    this.files = files;
    this.promises = promises;
    Map<Integer, Long> promised = Map.copyOf(promises.byPlace);
    files.createDirectories(DIRECTORY);
    List<Path> names = files.list(DIRECTORY);
    ByteBuffer snapshot = content(SNAPSHOT, names);
    while (snapshot.hasRemaining()) {
      numbers.add(snapshot.getLong());
    }
    for (ByteBuffer log = content(LOG, names); log.hasRemaining(); ) {
      long place = log.getLong();
      long number = log.getLong();
      if (place == numbers.size() && number != 0) {
        numbers.add(number);
      }
    }
    Map<Long, ByteBuffer> own = new HashMap<>();
    numbers
        .subList(Math.max(0, numbers.size() - KEPT_FILES), numbers.size())
        .forEach(number -> own.put(number, content(fileOf(number), names)));
    // Only now is it sure that no later leader's changes were read.
    files.createDirectories(DIRECTORY);
    promised.forEach(
        (place, number) -> {
          assertThat(place).as("acknowledged numbers").isLessThan(numbers.size());
          assertThat(numbers.get(place)).as("number %d", place).isEqualTo(number);
        });
    own.forEach((number, bytes) -> assertThat(bytes).as("a file").isEqualTo(bytesOf(number)));
  }

  private ByteBuffer content(Path file, List<Path> names) {
    return ByteBuffer.wrap(
        names.contains(file.getFileName()) ? AtomicFiles.read(files, file) : new byte[0]);
  }

  private static Path fileOf(long number) {
    return DIRECTORY.resolve(Long.toHexString(number));
  }

  private static ByteBuffer bytesOf(long number) {
    var bytes = new byte[Math.floorMod(number, 1_500)];
    Arrays.fill(bytes, (byte) number);
    return ByteBuffer.wrap(bytes);
  }

  /** Adds a number other than 0, and acknowledges it. */
  void add(long number) throws IOException {
    int place = numbers.size();
    if (place % LOG_RECORDS == 0) {
      ByteBuffer all = ByteBuffer.allocate(Long.BYTES * place);
      numbers.forEach(all::putLong);
      AtomicFiles.replace(files, SNAPSHOT, all.flip());
      boolean _ = files.delete(LOG);
      try (StoredFile log = files.open(LOG, FileStore.Mode.CREATE)) {
        log.preallocate(2L * Long.BYTES * LOG_RECORDS);
      }
    }
    try (StoredFile file = files.open(fileOf(number), FileStore.Mode.CREATE);
        StoredFile log = files.open(LOG, FileStore.Mode.WRITE)) {
      file.write(0, bytesOf(number));
      file.sync();
      ByteBuffer record = ByteBuffer.allocate(2 * Long.BYTES).putLong(place).putLong(number).flip();
      log.write(2L * Long.BYTES * (place % LOG_RECORDS), record);
      log.sync();
      // Before the files are closed, which would wait until this node has changed them.
      numbers.add(number);
      assertThat(promises.byPlace.put(place, number)).as("an earlier number %d", place).isNull();
      promises.count = Math.max(promises.count, place + 1);
    }
    if (place >= KEPT_FILES) {
      boolean _ = files.delete(fileOf(numbers.get(place - KEPT_FILES)));
    }
  }

  /** Answers a query, which must see all that was acknowledged before it. */
  void query() {
    int promised = promises.count;
    files.requireOwned();
    assertThat(numbers.size()).as("numbers that a query sees").isGreaterThanOrEqualTo(promised);
  }
}
