package org.orrery.storage.chunk.index;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.ShardDouble;
import org.orrery.storage.chunk.Tables;
import org.orrery.storage.chunk.Tables.Row;

/** Look-ups in damaged files of which another node has a sound copy. */
class DamagedCopiesTest {

  private static final int ROWS = 5000;

  private final SimFileStore store = new SimFileStore();

  private static Row row(int number) {
    return new Row(number, "tag" + number % 2, (double) (number * 1237 % ROWS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"42-1.oseg", "42-1.3_1.oidx"})
  void aLookUpGetsTheSoundCopy(String name) throws IOException {
    Row wanted = row(4321);
    var range = new ColumnRange(2, wanted.value(), wanted.value());
    withEachDamage(
        name,
        chunk -> {
          assertThat(Tables.rows(chunk, new Snapshot(100, 0), range)).contains(wanted);
          assertThat(Tables.rows(chunk, new Snapshot(100, 0), range)).containsExactly(wanted);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"42-1.oseg", "42-1.3_1.oidx"})
  void anOrderedScanGoesOnWithTheSoundCopy(String name) throws IOException {
    List<Row> all =
        IntStream.range(0, ROWS)
            .mapToObj(DamagedCopiesTest::row)
            .sorted(Comparator.comparing(row -> requireNonNull(row.value())))
            .toList();
    var order = new IndexOrder(List.of(3, 1), 0, false, List.of(), false, 1);
    ScanRequest request = Tables.request(new Snapshot(100, 0));
    withEachDamage(
        name,
        chunk -> {
          try (ScanCursor cursor = requireNonNull(Chunk.inOrder(List.of(chunk), request, order))) {
            assertThat(Tables.drain(cursor).stream().map(Tables.Named::row).toList())
                .isEqualTo(all);
          }
        });
  }

  private void withEachDamage(String name, Consumer<Chunk> check) throws IOException {
    var shard = new ShardDouble(store, new TreeMap<>());
    for (int from = 0; from < ROWS; from += 1000) {
      List<Row> rows = new ArrayList<>();
      for (int number = from; number < from + 1000; number++) {
        rows.add(row(number));
      }
      var batch = Tables.batch(rows);
      shard.apply((chunk, index) -> chunk.applyAppend(index, 10, batch));
    }
    shard.seal(10);
    Path path = ShardDouble.SEGMENTS.resolve(name);
    byte[] sound = store.content(path).clone();

    for (int at = 0; at < sound.length; at += sound.length / 60) {
      store.flipBit(path, 8L * at);
      var again = new ShardDouble(withCopy(path, sound), shard.log);

      assertThatCode(() -> check.accept(again.chunk))
          .as("damage at %d", at)
          .doesNotThrowAnyException();

      again.chunk.close();
      again.manifest.close();
      boolean _ = mend(path, sound);
    }
  }

  private FileStore withCopy(Path path, byte[] sound) {
    return (FileStore)
        Proxy.newProxyInstance(
            FileStore.class.getClassLoader(),
            new Class<?>[] {FileStore.class},
            (_, method, arguments) -> {
              try {
                return switch (method.getName()) {
                  case "restore", "replaceDamaged" -> mend(path, sound);
                  default -> method.invoke(store, arguments);
                };
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
  }

  /** Whether the file was damaged. */
  private boolean mend(Path path, byte[] sound) throws IOException {
    boolean isDamaged = !Arrays.equals(store.content(path), sound);
    try (StoredFile file = store.open(path, FileStore.Mode.WRITE)) {
      file.write(0, ByteBuffer.wrap(sound));
    }
    return isDamaged;
  }
}
