package org.orrery.pgwire.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.FormatSettings.DateStyle;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.pgwire.WireTypes;
import org.orrery.pgwire.spi.ResultColumn;

class RowEncoderTest {

  private static final int ROWS = 1000;

  private final ByteSink sink = new ByteSink(1 << 20);
  private final LongVector numbers = new LongVector(ROWS);
  private final BytesVector labels = new BytesVector(ROWS);
  private final Batch batch = new Batch(new Vector[] {numbers, labels}, ROWS);

  private static List<ResultColumn> columns(int format) {
    return List.of(
        new ResultColumn("n", 0, 0, WireTypes.INT4, -1, (short) format),
        new ResultColumn("label", 0, 0, WireTypes.TEXT, -1, (short) 0));
  }

  private void fill() {
    for (int row = 0; row < ROWS; row++) {
      numbers.setLong(row, row * 1000L);
      labels.setString(row, "label " + row);
    }
    numbers.setNull(1);
  }

  @Test
  void selectedRowsAreWrittenInBothFormats() {
    fill();
    batch.select(new int[] {1, 7}, 2);

    new RowEncoder(sink, columns(1)).encode(batch, 0, FormatSettings.DEFAULT, 1 << 20);

    var expected = new ByteSink(64);
    expected.writeByte('D');
    expected.writeInt(4 + 2 + 4 + 4 + 7);
    expected.writeShort(2);
    expected.writeInt(-1);
    expected.writeInt(7);
    expected.writeString("label 1");
    expected.writeByte('D');
    expected.writeInt(4 + 2 + 4 + 4 + 4 + 7);
    expected.writeShort(2);
    expected.writeInt(4);
    expected.writeInt(7000);
    expected.writeInt(7);
    expected.writeString("label 7");
    assertThat(sink.toByteArray()).isEqualTo(expected.toByteArray());
  }

  @Test
  void repeatedNumbersAreWrittenAsEachRowAloneIs() {
    fill();
    var random = new SplittableRandom(1);
    for (int row = 0; row < ROWS; row++) {
      numbers.set(row, random.nextInt(5) == 0 ? null : (Object) (random.nextLong(2) * 12_345));
    }
    var alone = new ByteSink(16);
    for (int row = 0; row < ROWS; row++) {
      new RowEncoder(alone, columns(0))
          .encode(batch, row, FormatSettings.DEFAULT, alone.length() + 1);
    }
    var growing = new ByteSink(16);

    new RowEncoder(growing, columns(0)).encode(batch, 0, FormatSettings.DEFAULT, 1 << 20);

    assertThat(growing.toByteArray()).isEqualTo(alone.toByteArray());
  }

  @Test
  void smallNumbersHaveTheTextThatTheirCodecsWrite() {
    var doubles = new DoubleVector(1);
    var row = new Batch(new Vector[] {numbers, doubles}, 1);
    var columns =
        List.of(ResultColumn.of("n", BuiltinTypes.INT8), ResultColumn.of("x", BuiltinTypes.FLOAT8));
    var encoder = new RowEncoder(sink, columns);
    for (int number = -2; number <= 10_001; number++) {
      numbers.setLong(0, number);
      doubles.setDouble(0, number == -2 ? -0.0 : number == -1 ? 0.5 : number);
      var expected = new ByteSink(16);
      for (int i = 0; i < columns.size(); i++) {
        int lengthAt = expected.skipInt();
        columns
            .get(i)
            .type()
            .codec()
            .formatText(row.column(i), 0, FormatSettings.DEFAULT, expected);
        expected.putInt(lengthAt, expected.length() - lengthAt - 4);
      }
      sink.truncate(0);

      encoder.encode(row, 0, FormatSettings.DEFAULT, 1 << 20);

      assertThat(sink.toByteArray())
          .endsWith(expected.toByteArray())
          .hasSize(7 + expected.length());
    }
  }

  @Test
  void fieldsOfEveryLengthHaveTheTextThatTheirCodecsWrite() {
    var random = new SplittableRandom(1);
    var doubles = new DoubleVector(ROWS);
    var times = new LongVector(ROWS);
    double[] unusual = {Double.NaN, -0.0, 1e15, 9e-5, Double.NEGATIVE_INFINITY};
    for (int row = 0; row < ROWS; row++) {
      numbers.setLong(row, random.nextLong() >> random.nextInt(Long.SIZE));
      labels.setString(row, "x".repeat(random.nextInt(70)));
      doubles.setDouble(row, row < unusual.length ? unusual[row] : numbers.getLong(row) / 7e3);
      times.setLong(row, random.nextInt(2) * 1_234_567L);
    }
    Vector[] vectors = {numbers, labels, doubles, times};
    for (Vector vector : vectors) {
      random.ints(50, unusual.length, ROWS).forEach(vector::setNull);
    }
    List<ResultColumn> columns =
        Stream.of(BuiltinTypes.INT8, BuiltinTypes.TEXT, BuiltinTypes.FLOAT8, BuiltinTypes.TIMESTAMP)
            .map(type -> ResultColumn.of("x", type))
            .toList();

    assertWrittenAsByCodecs(columns, vectors, FormatSettings.DEFAULT);
  }

  @Test
  void timestampsHaveTheTextThatTheirCodecWrites() {
    var random = new SplittableRandom(1);
    var times = new LongVector(ROWS);
    long year = 31_556_952_000_000L;
    long[] starts = {0, -1969 * year, -77 * year, 54 * year, 8030 * year};
    var columns =
        List.of(
            ResultColumn.of("x", BuiltinTypes.TIMESTAMP),
            ResultColumn.of("x", BuiltinTypes.TIMESTAMPTZ));
    for (String zone :
        List.of("UTC", "Europe/Berlin", "America/St_Johns", "Asia/Manila", "X-150")) {
      for (long start : starts) {
        long time = start - year / 2;
        for (int row = 0; row < ROWS; row++) {
          time += random.nextLong(year / 300) - year / 2000;
          times.setLong(row, time - time % Math.powExact(10L, random.nextInt(9)));
        }
        times.setLong(1, Long.MAX_VALUE);
        times.setLong(2, Long.MIN_VALUE);
        times.setLong(4, times.getLong(3));

        for (DateStyle style : List.of(DateStyle.ISO, DateStyle.SQL)) {
          assertWrittenAsByCodecs(columns, new Vector[] {times, times}, settings(zone, style));
        }
      }
    }
  }

  private static FormatSettings settings(String zone, DateStyle style) {
    FormatSettings usual = FormatSettings.DEFAULT;
    return new FormatSettings(
        usual.zone(zone),
        usual.zoneAbbreviations(),
        style,
        usual.dateOrder(),
        usual.intervalStyle(),
        1,
        true,
        true,
        0,
        usual.names());
  }

  private void assertWrittenAsByCodecs(
      List<ResultColumn> columns, Vector[] vectors, FormatSettings settings) {
    sink.truncate(0);
    for (int row = 0; row < ROWS; row++) {
      sink.writeByte('D');
      int start = sink.skipInt();
      sink.writeShort(vectors.length);
      for (int i = 0; i < vectors.length; i++) {
        int lengthAt = sink.skipInt();
        if (!vectors[i].isNull(row)) {
          columns.get(i).type().codec().formatText(vectors[i], row, settings, sink);
        }
        sink.putInt(lengthAt, vectors[i].isNull(row) ? -1 : sink.length() - lengthAt - 4);
      }
      sink.putInt(start, sink.length() - start);
    }
    var growing = new ByteSink(1);

    new RowEncoder(growing, columns).encode(new Batch(vectors, ROWS), 0, settings, 1 << 20);

    assertThat(growing.toByteArray()).isEqualTo(sink.toByteArray());
  }

  @Test
  void decimalsAreWrittenAsTheirDoublesAre() {
    var random = new SplittableRandom(1);
    var vectors = new DoubleVector[6];
    for (int i = 0; i < vectors.length; i++) {
      vectors[i] = new DoubleVector(ROWS);
      Arrays.setAll(vectors[i].startDecimals(i == 2 ? 1 : 0), _ -> random.nextInt(-999, 12_000));
    }
    vectors[3].setNull(5);
    var rows = new Batch(vectors, ROWS);
    var columns = Collections.nCopies(vectors.length, ResultColumn.of("x", BuiltinTypes.FLOAT8));
    var growing = new ByteSink(1);

    new RowEncoder(growing, columns).encode(rows, 0, FormatSettings.DEFAULT, 1 << 20);
    for (DoubleVector vector : vectors) {
      var _ = vector.values();
    }
    new RowEncoder(sink, columns).encode(rows, 0, FormatSettings.DEFAULT, 1 << 20);

    assertThat(growing.toByteArray()).isEqualTo(sink.toByteArray());
  }

  @Test
  void encodingStopsWhereTheSinkIsFullAndGoesOnFromThere() {
    fill();
    var encoder = new RowEncoder(sink, columns(0));

    int next = encoder.encode(batch, 0, FormatSettings.DEFAULT, 100);

    assertThat(sink.length()).isBetween(100, 140);
    assertThat(encoder.encode(batch, next, FormatSettings.DEFAULT, 1 << 20)).isEqualTo(ROWS);
  }

  @Test
  void aValueThatCannotBeWrittenLeavesNoHalfRow() {
    fill();
    var encoder = new RowEncoder(sink, columns(0));
    var tooShort = new Batch(new Vector[] {numbers, new LongVector(ROWS)}, ROWS);
    encoder.encode(batch, 0, FormatSettings.DEFAULT, 10);
    int whole = sink.length();

    assertThatThrownBy(() -> encoder.encode(tooShort, 0, FormatSettings.DEFAULT, 1 << 20))
        .isInstanceOf(ClassCastException.class);
    assertThat(sink.length()).isEqualTo(whole);
  }

  @Test
  void rowsAllocateNothing() {
    fill();
    var encoder = new RowEncoder(sink, columns(0));
    var thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    encodeBatch(encoder);
    long before = thread.getCurrentThreadAllocatedBytes();

    encodeBatch(encoder);

    // The measurement itself may cost a little; a byte per row would be a thousand.
    assertThat(thread.getCurrentThreadAllocatedBytes() - before).isLessThan(ROWS);
  }

  private void encodeBatch(RowEncoder encoder) {
    sink.truncate(0);
    encoder.encode(batch, 0, FormatSettings.DEFAULT, 1 << 20);
  }
}
