package org.orrery.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.BytesVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;

/** Single strings of a plain table are read without the rest of their block. */
class LookedUpStringsTest {
  private static final Path PATH = Path.of("1.oseg");
  private static final int BLOCK_ROWS = 1024;
  private static final int ROWS = 6 * BLOCK_ROWS;
  private static final int KEY = 0;
  private static final int OTHER = 1;

  private final Random random = new Random(Long.getLong("orrery.seed", 20261231L));
  private final SimFileStore files = new SimFileStore();
  private final BytesVector values = new BytesVector(ROWS);

  /** Both columns get the same values; each block has longer ones than the block before. */
  private SegmentReader segment(boolean isLookedUp) {
    for (int row = 0; row < ROWS; row++) {
      int length = row % 1500 == 1499 ? 9000 : random.nextInt(40 << (row / BLOCK_ROWS));
      var text = new StringBuilder();
      random.ints(length, 'a', 'q').forEach(text::appendCodePoint);
      values.setString(row, text.toString());
      if (row % 13 == 0) {
        values.setNull(row);
      }
    }
    var key = List.of(new SortColumn(1, false, false));
    var meta =
        new SegmentMeta(
            new UUID(7, 11),
            16384,
            3,
            1,
            0,
            10,
            20,
            5,
            5,
            key,
            isLookedUp ? SegmentMeta.NO_TIME_COLUMN : 1);
    var columns =
        List.of(new SegmentColumn(1, PhysicalKind.BYTES), new SegmentColumn(2, PhysicalKind.BYTES));
    try (var writer = new SegmentWriter(files, PATH, meta, columns, /* isDense= */ true)) {
      if (isLookedUp) {
        writer.expectLookUps();
      }
      writer.append(new Vector[] {values, values}, 0, ROWS, 5);
      writer.finish();
    }
    return SegmentReader.open(files, PATH);
  }

  /** Whether all of a block of some 150 kB is unpacked for one row. */
  private static boolean isUnpackedWhole(SegmentReader reader, int column) {
    var decoder = new BlockDecoder();
    var wanted = new RowSelection(new int[] {500}, 1);
    reader.decode(column, 3, wanted, null, new BytesVector(BLOCK_ROWS), decoder);
    return decoder.columns().isWhole();
  }

  @Test
  void onlyTheKeyOfLookedUpRowsIsUnpackedWhole() {
    try (SegmentReader reader = segment(/* isLookedUp= */ true)) {
      assertThat(isUnpackedWhole(reader, KEY)).isTrue();
      assertThat(isUnpackedWhole(reader, OTHER)).isFalse();
    }
  }

  @Test
  void scannedRowsKeepTheFramesThatCompressBest() {
    try (SegmentReader reader = segment(/* isLookedUp= */ false)) {
      assertThat(isUnpackedWhole(reader, OTHER)).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 200_000, 64 << 20})
  void lookUpsGiveTheValuesWhateverRoomThereIs(int roomBytes) {
    var decoders = new DecoderPool(new DecodedBlocks(roomBytes));
    try (SegmentReader reader = segment(/* isLookedUp= */ true)) {
      for (int round = 0; round < 3000; round++) {
        // Now and then more rows than are fetched together.
        int count = round % 100 == 0 ? 150 : 1 + random.nextInt(3);
        int first = random.nextInt(ROWS - 2 * BLOCK_ROWS);
        int[] rows =
            random.ints(count, first, first + 2 * BLOCK_ROWS).distinct().sorted().toArray();
        var found = new BytesVector(count);
        var wanted = new CopiedRows(rows, IntStream.range(0, count).toArray(), rows.length);

        reader.kept().copy(OTHER, wanted, null, found, decoders);

        for (int i = 0; i < rows.length; i++) {
          int row = rows[i];
          assertThat(found.isNull(i)).isEqualTo(values.isNull(row));
          if (!values.isNull(row)) {
            assertThat(found.getString(i)).isEqualTo(values.getString(row));
          }
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1_000_000, 64 << 20})
  void scansGiveTheValuesWhateverIsKeptAndWhateverTheirReadersWrite(int roomBytes) {
    var decoders = new DecoderPool(new DecodedBlocks(roomBytes));
    var target = new BytesVector(BLOCK_ROWS);
    try (SegmentReader reader = segment(/* isLookedUp= */ true)) {
      for (int round = 0; round < 300; round++) {
        int block = random.nextInt(ROWS / BLOCK_ROWS);
        int[] rows =
            random.ints(1 << random.nextInt(12), 0, BLOCK_ROWS).distinct().sorted().toArray();
        var wanted = new RowSelection(rows, rows.length);

        reader.kept().read(OTHER, block, wanted, null, target, decoders.take(), decoders);

        for (int row : rows) {
          assertThat(target.get(row)).isEqualTo(values.get(block * BLOCK_ROWS + row));
        }
        target.setString(rows[0], "changed");
        target.setNull(random.nextInt(BLOCK_ROWS));
        target.moveDown(1, 0, 100);
        if (random.nextInt(20) == 0) {
          var _ = reader.kept().lookUp(OTHER, block, decoders);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyAPlainTablesStringsStayUnpackedFromTheSecondScanOn(boolean isPlain) {
    var decoders = new DecoderPool(new DecodedBlocks(64 << 20));
    try (SegmentReader reader = segment(/* isLookedUp= */ isPlain)) {
      var bytes = new byte[3][];
      for (int scan = 0; scan < bytes.length; scan++) {
        var target = new BytesVector(BLOCK_ROWS);
        reader.kept().read(OTHER, 0, null, null, target, decoders.take(), decoders);
        bytes[scan] = target.data();
      }

      // Arrays are equal to themselves alone.
      assertThat(Arrays.stream(bytes).distinct().count()).isEqualTo(isPlain ? 2 : 3);
    }
  }

  @Test
  void aBlockThatFitsIsKeptWholeWhileThereIsRoom() {
    var decoders = new DecoderPool(new DecodedBlocks(1 << 20));
    try (SegmentReader reader = segment(/* isLookedUp= */ true)) {
      var wanted = new CopiedRows(new int[] {3 * BLOCK_ROWS + 500}, new int[1], 1);
      reader.kept().copy(OTHER, wanted, null, new BytesVector(1), decoders);
      var withoutRoom = new DecoderPool(new DecodedBlocks(0));

      assertThat(reader.kept().lookUp(OTHER, 3, withoutRoom))
          .isSameAs(reader.kept().lookUp(OTHER, 3, withoutRoom));
    }
  }
}
