package org.orrery.sql.exec.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/** Temporary files on a disk that fails. */
class SpillFileTest {

  private static final Path FIRST = Path.of("tmp", "1.spill");

  private static final List<SqlType> LONG_ROW = List.of(BuiltinTypes.INT8, BuiltinTypes.BYTEA);
  private static final int TEXT_BYTES = 2048;

  private final SimFileStore disk = new SimFileStore();
  private final SpillFiles files;

  SpillFileTest() throws IOException {
    files = SpillFiles.open(disk, Path.of("tmp"));
  }

  private static Batch batch(long from, long to) {
    var numbers = new LongVector(LongStream.range(from, to).toArray());
    return new Batch(new Vector[] {numbers}, (int) (to - from));
  }

  private SpillFile written(long from) {
    SpillFile file = files.create(List.of(BuiltinTypes.INT8));
    file.append(batch(from, from + 2));
    file.append(batch(from + 2, from + 4));
    file.finish();
    return file;
  }

  private static List<Long> read(SpillFile file) {
    List<Long> numbers = new ArrayList<>();
    SpillFile.Reader reader = file.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      for (int row = 0; row < batch.size(); row++) {
        numbers.add(((LongVector) batch.column(0)).getLong(row));
      }
    }
    return numbers;
  }

  private static void assertDamaged(SpillFile file) {
    assertThatThrownBy(() -> read(file))
        .hasMessageContaining("1.spill")
        .isInstanceOfSatisfying(
            OrreryException.class, e -> assertThat(e.state()).isEqualTo(SqlState.DATA_CORRUPTED));
  }

  @Test
  void eachFlippedBitIsFoundAlsoAfterASoundRead() throws IOException {
    try (SpillFile file = written(0);
        StoredFile stored = disk.open(FIRST, FileStore.Mode.WRITE)) {
      byte[] own = disk.content(FIRST);
      for (int bit = 0; bit < 8 * own.length; bit++) {
        assertThat(read(file)).containsExactly(0L, 1L, 2L, 3L);
        stored.write(bit / 8, ByteBuffer.wrap(new byte[] {(byte) (own[bit / 8] ^ (1 << bit % 8))}));
        assertDamaged(file);
        stored.write(0, ByteBuffer.wrap(own));
      }
    }
  }

  @Test
  void zerosAndSoundBytesFromElsewhereAreDamage() throws IOException {
    try (SpillFile file = written(0);
        SpillFile _ = written(10);
        StoredFile stored = disk.open(FIRST, FileStore.Mode.WRITE)) {
      byte[] own = disk.content(FIRST);
      for (ByteBuffer wrong :
          List.of(
              ByteBuffer.wrap(own, own.length / 2, own.length / 2),
              ByteBuffer.wrap(disk.content(Path.of("tmp", "2.spill"))),
              ByteBuffer.allocate(own.length))) {
        stored.write(0, wrong);
        assertDamaged(file);
      }
    }
  }

  /** A full batch of a number and a long text. */
  private static Batch longRows(long from) {
    var texts = new BytesVector(Batch.ROWS_MAX);
    for (int row = 0; row < Batch.ROWS_MAX; row++) {
      texts.set(row, new byte[TEXT_BYTES]);
    }
    Vector numbers = batch(from, from + Batch.ROWS_MAX).column(0);
    return new Batch(new Vector[] {numbers, texts}, Batch.ROWS_MAX);
  }

  @Test
  void partitionsKeepLittleOfLongRowsInTheHeap() {
    int count = 8 * Batch.ROWS_MAX;
    try (var parts = new SpillPartitions(files, LONG_ROW, List.of(0), 0)) {
      for (int from = 0; from < count; from += Batch.ROWS_MAX) {
        parts.add(longRows(from));
      }

      assertThat((long) count * TEXT_BYTES - files.bytes())
          .isLessThan(2L * SpillPartitions.COUNT * SpillFile.BUFFER_BYTES);
      assertThat(parts.finish().stream().flatMap(file -> read(file).stream()).sorted().toList())
          .isEqualTo(LongStream.range(0, count).boxed().toList());
    }
  }

  @Test
  void aStoreInAFileNeedsMemoryForTwoPages() {
    try (var rows = new RowStore(LONG_ROW)) {
      for (int page = 0; page < 4; page++) {
        rows.append(longRows(0));
        rows.spill(files);
      }

      assertThat(rows.retainedBytes()).isLessThan(3L * Batch.ROWS_MAX * TEXT_BYTES);
    }
  }

  @Test
  void aRefusedLongBatchIsNotInTheFile() {
    try (SpillFile file = files.create(LONG_ROW)) {
      file.append(longRows(0).range(0, 1));
      files.limit(2 * TEXT_BYTES);
      assertThatThrownBy(() -> file.append(longRows(5))).isInstanceOf(OrreryException.class);
      files.limit(-1);
      file.append(longRows(1));
      file.finish();

      assertThat(read(file)).isEqualTo(LongStream.rangeClosed(0, Batch.ROWS_MAX).boxed().toList());
    }
  }

  @Test
  void readingNeedsNoRoomOnTheDisk() {
    try (SpillFile file = files.create(List.of(BuiltinTypes.INT8))) {
      file.append(batch(0, 2));
      long position = file.position();
      file.append(batch(2, 5));
      files.limit(0);

      assertThat(file.read(position).column(0).get(2)).isEqualTo(4L);
    }
  }

  @Test
  void aRefusedWriteLosesNoEarlierRows() {
    try (SpillFile file = files.create(List.of(BuiltinTypes.INT8))) {
      file.append(batch(0, 2));
      files.limit(0);
      assertThatThrownBy(file::finish).isInstanceOf(OrreryException.class);
      files.limit(-1);
      file.append(batch(2, 4));
      file.finish();

      assertThat(read(file)).containsExactly(0L, 1L, 2L, 3L);
    }
  }
}
