package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.ANYELEMENT;
import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.sql.function.FunctionList.required;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.pgcatalog.RowsOf;

/**
 * {@code min_n} and {@code max_n}: the few least or greatest of many values, in order; {@code
 * min_n_by} and {@code max_n_by} keep something beside each, as text. Values are kept as whole
 * numbers that sort as they do, the other way round for the greatest.
 */
final class Extremes implements Summary<Extremes> {

  private static final int BYTES = 40;
  private static final int LENGTH_FIRST = 8;
  private static final byte[] NO_TEXT = new byte[0];

  /** Stands for NULL beside a value: no text has a zero byte. */
  private static final byte[] NULL_TEXT = {0};

  private final Coding coding;
  private final int capacity;
  private long[] codes = new long[0];

  /** The texts that accompany the values; empty when there are none. */
  private byte[][] texts = new byte[0][];

  private int count;
  private long textBytes;

  private Extremes(Coding coding, int capacity) {
    this.coding = coding;
    this.capacity = capacity;
  }

  /**
   * How values of a type become numbers.
   *
   * @param hasTexts whether something is kept beside each
   */
  private record Coding(SqlType type, boolean isGreatest, boolean hasTexts) {

    long code(long bits) {
      long ordered = turned(bits);
      return isGreatest ? ~ordered : ordered;
    }

    long bits(long code) {
      return turned(isGreatest ? ~code : code);
    }

    /** Bits of negative floats sort the wrong way; turned twice they are what they were. */
    private long turned(long bits) {
      return type == FLOAT8 && bits < 0 ? bits ^ Long.MAX_VALUE : bits;
    }
  }

  static void declare(FunctionList list) {
    for (boolean isGreatest : new boolean[] {false, true}) {
      for (SqlType type : SummaryTypes.EXTREME_VALUES) {
        declare(list, new Coding(type, isGreatest, false));
        declareBy(list, new Coding(type, isGreatest, true));
      }
    }
  }

  private static void declareBy(FunctionList list, Coding coding) {
    SqlType summary = SummaryTypes.extremes(coding.type(), coding.isGreatest(), true);
    var functions = new SummaryFunctions<>(list, summary, bytes -> decode(coding, bytes));
    list.aggregate(
        coding.isGreatest() ? "max_n_by" : "min_n_by",
        List.of(coding.type(), ANYELEMENT, INT8),
        summary,
        (_, types, _) ->
            new SummaryAccumulator.Portable<Extremes>(
                functions.decode(), new StepBy(coding, types.get(1))));
    functions.rollup();
    list.table(
        "into_values",
        List.of(required("agg", summary), required("dummy", ANYELEMENT)),
        List.of(new OutputColumn("value", coding.type()), new OutputColumn("data", ANYELEMENT)),
        (_, a, types) -> {
          var rows = new RowsOf(List.of(coding.type(), types[1]));
          Object given = a[0];
          if (given != null) {
            functions.of(given).addRows(rows, types[1]);
          }
          return rows.rows();
        });
  }

  /** Takes a value with what is kept beside it, which may be NULL. */
  private record StepBy(Coding coding, SqlType dataType)
      implements SummaryAccumulator.Step<Extremes> {
    @Override
    public Extremes add(@Nullable Extremes known, Vector[] a, int row) {
      Extremes extremes =
          known == null ? new Extremes(coding, capacity(((LongVector) a[2]).getLong(row))) : known;
      long code = coding.code(bits(a[0], row));
      if (extremes.isWanted(code)) {
        extremes.add(code, a[1].isNull(row) ? NULL_TEXT : text(dataType, a[1], row));
      }
      return extremes;
    }

    @Override
    public boolean takesNull(int argument) {
      return argument == 1;
    }
  }

  private static byte[] text(SqlType type, Vector values, int row) {
    var sink = new ByteSink(LENGTH_FIRST);
    type.codec().formatText(values, row, FormatSettings.DEFAULT, sink);
    return sink.toByteArray();
  }

  private void addRows(RowsOf rows, SqlType type) {
    Vector values = values();
    for (int i = 0; i < count; i++) {
      Vector value = Vector.of(coding.type().kind(), values.get(i));
      Vector data = Vector.allocate(type.kind(), 1);
      if (Arrays.equals(texts[i], NULL_TEXT)) {
        data.setNull(0);
      } else {
        type.codec()
            .parseText(texts[i], 0, texts[i].length, Typmods.NONE, FormatSettings.DEFAULT, data, 0);
      }
      rows.add(new Vector[] {value, data});
    }
  }

  private static void declare(FunctionList list, Coding coding) {
    SqlType summary = SummaryTypes.extremes(coding.type(), coding.isGreatest(), false);
    var functions = new SummaryFunctions<>(list, summary, bytes -> decode(coding, bytes));
    functions.aggregate(
        coding.isGreatest() ? "max_n" : "min_n",
        List.of(coding.type(), INT8),
        (a, row) -> new Extremes(coding, capacity(((LongVector) a[1]).getLong(row))),
        (extremes, a, row) -> extremes.add(coding.code(bits(a[0], row)), NO_TEXT));
    functions.rollup();
    SqlType array = Objects.requireNonNull(BuiltinTypes.arrayOf(coding.type()));
    functions.reader("into_array", array, Extremes::array);
    list.table(
        "into_values",
        List.of(required("agg", summary)),
        List.of(new OutputColumn("value", coding.type())),
        (_, a, _) -> {
          var rows = new RowsOf(List.of(coding.type()));
          Object given = a[0];
          if (given != null) {
            Extremes extremes = functions.of(given);
            Vector values = extremes.values();
            for (int i = 0; i < extremes.count; i++) {
              rows.add(values.get(i));
            }
          }
          return rows.rows();
        });
  }

  private static int capacity(long wanted) {
    if (wanted <= 0 || wanted > Integer.MAX_VALUE) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "capacity must be a positive number: %d", wanted);
    }
    return (int) wanted;
  }

  private static long bits(Vector values, int row) {
    return values instanceof DoubleVector doubles
        ? Double.doubleToLongBits(doubles.getDouble(row))
        : ((LongVector) values).getLong(row);
  }

  /** Whether a code is among those to keep: most are beyond the last one. */
  private boolean isWanted(long code) {
    return count < capacity || code < codes[count - 1];
  }

  /** Keeps the codes in order. */
  private void add(long code, byte[] text) {
    if (!isWanted(code)) {
      return;
    }
    int found = Arrays.binarySearch(codes, 0, count, code);
    int at = found < 0 ? -found - 1 : found;
    while (at < count && codes[at] == code) {
      at++;
    }
    if (count == codes.length && count < capacity) {
      codes = Arrays.copyOf(codes, Math.min(capacity, Math.max(LENGTH_FIRST, 2 * count)));
      texts = coding.hasTexts() ? Arrays.copyOf(texts, codes.length) : texts;
    }
    int moved = Math.min(count, capacity - 1) - at;
    System.arraycopy(codes, at, codes, at + 1, moved);
    codes[at] = code;
    if (coding.hasTexts()) {
      textBytes += text.length - (count == capacity ? texts[count - 1].length : 0);
      System.arraycopy(texts, at, texts, at + 1, moved);
      texts[at] = text;
    }
    count = Math.min(count + 1, capacity);
  }

  private Vector values() {
    Vector values = Vector.allocate(coding.type().kind(), Math.max(1, count));
    for (int i = 0; i < count; i++) {
      long bits = coding.bits(codes[i]);
      if (values instanceof DoubleVector doubles) {
        doubles.setDouble(i, Double.longBitsToDouble(bits));
      } else {
        ((LongVector) values).setLong(i, bits);
      }
    }
    return values;
  }

  private Object array() {
    var holder = new BytesVector(1);
    ArrayValue.of(coding.type(), values(), count).store(holder, 0);
    return Objects.requireNonNull(holder.get(0));
  }

  @Override
  public void merge(Extremes other) {
    for (int i = 0; i < other.count; i++) {
      add(other.codes[i], coding.hasTexts() ? other.texts[i] : NO_TEXT);
    }
  }

  private static Extremes decode(Coding coding, ByteBuffer bytes) {
    var extremes = new Extremes(coding, (int) bytes.getLong());
    while (bytes.hasRemaining()) {
      long code = coding.code(bytes.getLong());
      byte[] text = coding.hasTexts() ? new byte[(int) bytes.getLong()] : NO_TEXT;
      bytes.get(text);
      extremes.add(code, text);
    }
    return extremes;
  }

  @Override
  public byte[] encode() {
    int itemBytes = coding.hasTexts() ? 2 * Long.BYTES : Long.BYTES;
    ByteBuffer bytes =
        ByteBuffer.allocate(Long.BYTES + itemBytes * count + (int) textBytes).putLong(capacity);
    for (int i = 0; i < count; i++) {
      bytes.putLong(coding.bits(codes[i]));
      if (coding.hasTexts()) {
        bytes.putLong(texts[i].length).put(texts[i]);
      }
    }
    return bytes.array();
  }

  @Override
  public long retainedBytes() {
    return BYTES + textBytes + (long) Long.BYTES * (codes.length + texts.length);
  }
}
