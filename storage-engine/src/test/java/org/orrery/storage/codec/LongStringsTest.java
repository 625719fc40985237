package org.orrery.storage.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.data.BytesVector;

/** Long strings stay compressed on their way from block to block. */
class LongStringsTest {

  private static final int ROWS = 60;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void copiesAndBlocksKeepLongValuesPacked(int seed) {
    var random = new Random(seed);
    byte[] @Nullable [] values = values(random);
    BytesVector decoded = throughBlock(vector(values));

    var shuffled = new BytesVector(ROWS);
    byte[] @Nullable [] expected = new byte[ROWS] @Nullable [];
    for (int row = 0; row < ROWS; row++) {
      int from = row * 7 % ROWS;
      shuffled.copyFrom(decoded, from, row);
      expected[row] = values[from];
    }
    BytesVector again = throughBlock(shuffled);

    assertLongValuesArePacked(decoded, values);
    assertLongValuesArePacked(shuffled, expected);
    assertLongValuesArePacked(again, expected);
    assertValues(again, expected);
    assertValues(shuffled, expected);
    assertValues(decoded, values);
    assertThat(decoded.hasPacked()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 7, 8})
  void packedRowsAreOverwrittenAndMoved(int seed) {
    var random = new Random(seed);
    byte[] @Nullable [] values = values(random);
    BytesVector vector = throughBlock(vector(values));
    for (int row = 0; row < ROWS; row += 3) {
      values[row] = new byte[] {(byte) row};
      vector.set(row, values[row]);
    }
    vector.moveDown(7, 2, ROWS - 7);
    System.arraycopy(values, 7, values, 2, ROWS - 7);

    assertValues(vector, values);
  }

  @ParameterizedTest
  @ValueSource(ints = {9, 10, 11})
  void threadsUnpackAndCopyOneVectorAtOnce(int seed) {
    byte[] @Nullable [] values = values(new Random(seed));
    BytesVector shared = throughBlock(vector(values));

    IntStream.range(0, ROWS)
        .parallel()
        .forEach(
            row -> {
              var copy = new BytesVector(1);
              copy.copyFrom(shared, row, 0);
              assertThat(row % 10 == 9 ? shared.get(row) : copy.get(0)).isEqualTo(values[row]);
            });
  }

  @Test
  void equalValuesThatCamePackedOneByOneAreStoredOnce() {
    var value = new byte[StringFrame.BYTES_MIN];
    new Random(1).nextBytes(value);
    var vector = new BytesVector(ROWS);
    for (int row = 0; row < ROWS; row++) {
      vector.setPacked(row, new StringFrame(value.clone(), value.length));
    }
    var block = new EncodeBuffer(0);

    new ColumnEncoder().encode(vector, 0, ROWS, block);

    assertThat(block.size()).isLessThan(2 * value.length);
  }

  /** NULLs and empty, short, compressible long and incompressible long values. */
  private static byte[] @Nullable [] values(Random random) {
    byte[] @Nullable [] values = new byte[ROWS] @Nullable [];
    for (int row = 0; row < ROWS; row++) {
      int sort = random.nextInt(6);
      int length = sort < 3 ? sort * random.nextInt(200) : StringFrame.BYTES_MIN - 1 + row % 3;
      var value = new byte[length];
      random.nextBytes(value);
      if (sort == 3) {
        Arrays.fill(value, 10, length, (byte) 'x');
      }
      values[row] = sort == 2 ? null : value;
    }
    return values;
  }

  private static BytesVector vector(byte[] @Nullable [] values) {
    var vector = new BytesVector(ROWS);
    for (int row = 0; row < ROWS; row++) {
      vector.set(row, values[row]);
    }
    return vector;
  }

  private static BytesVector throughBlock(BytesVector source) {
    var block = new EncodeBuffer(0);
    new ColumnEncoder().encode(source, 0, ROWS, block);
    var target = new BytesVector(BlockLimits.BLOCK_ROWS_MAX);
    new ColumnDecoder().decode(MemorySegment.ofArray(block.array()), 0, block.size(), target);
    return target;
  }

  private static void assertLongValuesArePacked(BytesVector vector, byte[] @Nullable [] values) {
    for (int row = 0; row < ROWS; row++) {
      byte[] value = values[row];
      assertThat(vector.packed(row) != null)
          .isEqualTo(value != null && value.length >= StringFrame.BYTES_MIN);
    }
  }

  private static void assertValues(BytesVector vector, byte[] @Nullable [] values) {
    for (int row = 0; row < ROWS; row++) {
      assertThat(vector.get(row)).isEqualTo(values[row]);
    }
  }
}
