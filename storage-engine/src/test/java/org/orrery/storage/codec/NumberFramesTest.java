package org.orrery.storage.codec;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.IntBinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.BytesVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/** Arrays of numbers are stored as numbers, and any bytes that resemble them come back. */
class NumberFramesTest {
  static final List<SqlType> TYPES =
      List.of(
          BuiltinTypes.INT2,
          BuiltinTypes.INT4,
          BuiltinTypes.INT8,
          BuiltinTypes.FLOAT4,
          BuiltinTypes.FLOAT8,
          BuiltinTypes.TIMESTAMPTZ);

  private final Random random = new Random(Long.getLong("orrery.seed", 1));

  /** Arrays in which each element is near the one before. */
  static BytesVector waves(SqlType type, int rows, int size, Random random) {
    return arrays(
        type, rows, size, (row, i) -> (int) (3_000 * Math.sin(row + i / 99.0)) + random.nextInt(8));
  }

  /** Arrays in which each position has a level of its own. */
  static BytesVector readings(SqlType type, int rows, int size, Random random) {
    return arrays(type, rows, size, (row, i) -> i * 7_919 % 30_000 + row + random.nextInt(8));
  }

  private static BytesVector arrays(SqlType type, int rows, int size, IntBinaryOperator number) {
    var arrays = new BytesVector(rows);
    for (int row = 0; row < rows; row++) {
      Vector elements = Vector.allocate(type.kind(), size);
      for (int i = 0; i < size; i++) {
        long value = number.applyAsInt(row, i);
        elements.set(i, type.kind() == PhysicalKind.LONG ? (Object) value : (Object) (value / 4.0));
      }
      ArrayValue.of(type, elements, size).store(arrays, row);
    }
    return arrays;
  }

  @ParameterizedTest
  @FieldSource("TYPES")
  void smallStepsWithinAnArrayOrFromArrayToArrayTakeFewBits(SqlType type) {
    int bitsMax = type.kind() == PhysicalKind.LONG ? 8 : 12;
    for (BytesVector arrays :
        List.of(
            waves(type, 30, 3_000, random),
            waves(type, 300, 300, random),
            readings(type, 1_000, 9, random))) {
      byte[] block = encoded(arrays, true);

      long numbers = arrays.capacity() * (long) ArrayValue.count(arrays.getBytes(0));
      assertThat(8L * block.length).isLessThan(bitsMax * numbers);
      assertSame(decoded(block, arrays.capacity()), arrays);
    }
  }

  @ParameterizedTest
  @FieldSource("TYPES")
  void longArraysFromTheLogBecomeNumbersAndStaySo(SqlType type) {
    BytesVector arrays = waves(type, 5, 3_000, random);
    BytesVector logged = decoded(encoded(arrays, false), 5);
    assertThat(frameOf(logged).isOfNumbers()).isFalse();

    BytesVector sealed = decoded(encoded(logged, true), 5);
    BytesVector updated = decoded(encoded(sealed, false), 5);

    assertThat(frameOf(sealed).isOfNumbers()).isTrue();
    assertThat(frameOf(updated).isOfNumbers()).isTrue();
    assertSame(updated, arrays);
  }

  @Test
  void aPatternThatRepeatsIsLeftToZstd() {
    int[] pattern = random.ints(50).toArray();
    BytesVector arrays = arrays(BuiltinTypes.INT4, 3, 5_000, (row, i) -> row + pattern[i % 50]);

    assertThat(encoded(arrays, true).length).isLessThan(2_000);
    assertThat(encoded(decoded(encoded(arrays, false), 3), true).length).isLessThan(2_000);
  }

  @Test
  void aFrameOfTheFourthFormatIsRead() {
    byte[] frame =
        HexFormat.of()
            .parseHex(
                "01150101080000020108000004010800000201100003020000000100040009001000190024003100e803e903ec03f103f80301040c041904");
    BytesVector expected = arrays(BuiltinTypes.INT2, 8, 2, (row, i) -> 1_000 * i + row * row);
    int total = Arrays.stream(expected.lengths()).sum();
    byte[] unpacked = new byte[total];

    StringFrame.decompress(frame, frame.length, unpacked, 0, total);

    assertThat(unpacked).isEqualTo(Arrays.copyOf(expected.data(), total));
  }

  @Test
  void anyShapesAndAnyBytesThatResembleArraysComeBack() {
    Draws.repeat(
        400,
        draws -> {
          SqlType type = draws.oneOf(TYPES);
          int rows = draws.oneOf(1, 2, 9, 70, 300);
          int sizeMax = draws.oneOf(3, 12, rows > 9 ? 70 : 2_500);
          int[] shape = draws.oneIn(2) ? shape(draws, sizeMax) : null;
          var values = new BytesVector(rows);
          for (int row = 0; row < rows; row++) {
            byte[] array = array(draws, type, shape == null ? shape(draws, sizeMax) : shape);
            values.set(row, draws.oneIn(20) ? null : array);
            if (draws.oneIn(2 * rows)) {
              values.set(row, spoiled(draws, array));
            }
          }

          BytesVector sealed = decoded(encoded(values, true), rows);
          assertSame(decoded(encoded(sealed, true), rows), values);
          assertSame(decoded(encoded(decoded(encoded(values, false), rows), true), rows), values);
          assertSame(sealed, values);
        });
  }

  /** Each dimension's size and lower bound. */
  private static int[] shape(Draws draws, int sizeMax) {
    int[] shape = new int[2 * draws.oneOf(0, 1, 1, 1, 1, 2, 6)];
    for (int i = 0; i < shape.length; i += 2) {
      shape[i] = draws.between(1, i == 0 ? sizeMax : i == 2 ? 3 : 1);
      shape[i + 1] = draws.oneIn(5) ? (int) draws.anyLong() : 1;
    }
    return shape;
  }

  /** Its elements have any bits, also those of odd NaNs and of times that are out of range. */
  private static byte[] array(Draws draws, SqlType type, int[] shape) {
    int width = requireNonNull(FramedArrays.elementsOf(type.oid())).stride() - Integer.BYTES;
    int count = shape.length == 0 ? 0 : 1;
    for (int i = 0; i < shape.length; i += 2) {
      count *= shape[i];
    }
    var array = ByteBuffer.allocate(12 + 4 * shape.length + count * (4 + width));
    array.putInt(shape.length / 2).putInt(0).putInt(type.oid());
    Arrays.stream(shape).forEach(array::putInt);
    boolean isNoise = draws.oneIn(30);
    for (int i = 0; i < count; i++) {
      long bits = isNoise ? draws.anyLong() : 999L * (i % 5) + draws.between(0, 9);
      array.putInt(width).put(ByteBuffer.allocate(8).putLong(bits).array(), 8 - width, width);
    }
    return array.array();
  }

  private static byte[] spoiled(Draws draws, byte[] array) {
    if (draws.oneIn(3)) {
      return Arrays.copyOf(array, draws.between(0, array.length + 12));
    }
    int at = draws.between(0, (draws.oneIn(2) ? Math.min(24, array.length) : array.length) - 1);
    array[at] = (byte) draws.oneOf(0, 1, 2, 7, 0x7f, 0x80, 0xff).intValue();
    return array;
  }

  private static StringFrame frameOf(BytesVector values) {
    return (StringFrame) requireNonNull(values.packed(0));
  }

  private static byte[] encoded(BytesVector values, boolean isDense) {
    var encoder = new ColumnEncoder();
    encoder.setDense(isDense);
    var block = new EncodeBuffer(0);
    encoder.encode(values, 0, values.capacity(), block);
    return Arrays.copyOf(block.array(), block.size());
  }

  private static BytesVector decoded(byte[] block, int rows) {
    var values = new BytesVector(rows);
    new ColumnDecoder().decode(MemorySegment.ofArray(block), 0, block.length, values);
    return values;
  }

  private static void assertSame(BytesVector actual, BytesVector expected) {
    for (int row = 0; row < expected.capacity(); row++) {
      assertThat(Arrays.equals((byte[]) actual.get(row), (byte[]) expected.get(row)))
          .as("row %d", row)
          .isTrue();
    }
  }
}
