package org.orrery.pgwire.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.EightDigits;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.number.FloatCodec;
import org.orrery.data.number.FloatText;
import org.orrery.data.text.TextCodec;
import org.orrery.data.time.IsoTimestamps;
import org.orrery.data.time.TimestampCodec;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.pgwire.spi.ResultColumn;

/**
 * Writes one column's short DataRow fields straight from a vector's arrays, as the type's codec
 * would: numbers, strings and timestamps in text format, and a time that the row before has too.
 * One thread.
 */
final class QuickField {

  /** The room that {@link #write} needs. */
  static final int BYTES_MAX =
      Integer.BYTES + Math.max(FloatText.PLAIN_BYTES_MAX, IsoTimestamps.BYTES_MAX);

  /** The answer for a value that the codec has to write. */
  static final int NOT_QUICK = FloatText.NOT_PLAIN;

  private static final VarHandle LENGTH =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private static final VarHandle EIGHT_BYTES =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  /** Counts, ids and many measurements are below this. */
  private static final int SMALL_COUNT = 10_000;

  /** The whole field of each small number: its length in the high half, then its digits. */
  private static final long[] SMALL_FIELDS = smallFields();

  private static final long[] NO_LONGS = {};

  /** How a batch holds the column. */
  private enum Form {
    INTEGERS,
    /** Floating-point numbers that are held as whole numbers. */
    WHOLES,
    DOUBLES,
    STRINGS,
    TIMESTAMPS,
    /** Times repeat in sorted results, and copying their text is quicker than making it. */
    OTHER_LONGS,
    OTHER
  }

  private final boolean isInteger;
  private final boolean isFloat;
  private final boolean isDouble;
  private final boolean isString;
  private final boolean isZoned;

  /** Null unless the column has timestamps in text format. */
  private final @Nullable IsoTimestamps timestamps;

  private @Nullable ZoneOffsets zone;
  private Form form = Form.OTHER;
  private long @Nullable [] nulls;
  private long[] longs = NO_LONGS;
  private int[] ints = {};
  private int[] offsets = {};
  private double[] doubles = {};
  private byte[] data = {};

  /** The last field of a time that was written; no bytes for none. */
  private long lastValue;

  private int lastStart;
  private int lastBytes;

  /**
   * A writer for a column.
   *
   * @param isUtf8 whether the client takes strings as they are
   */
  QuickField(ResultColumn column, boolean isUtf8) {
    boolean isText = column.format() == 0;
    TypeCodec codec = column.described().codec();
    this.isInteger = isText && column.type().isInteger();
    this.isFloat = isText && codec instanceof FloatCodec;
    this.isDouble = isFloat && column.type() == BuiltinTypes.FLOAT8;
    this.isString = isText && isUtf8 && codec instanceof TextCodec;
    this.isZoned = codec instanceof TimestampCodec times && times.isZoned();
    this.timestamps = isText && codec instanceof TimestampCodec ? new IsoTimestamps() : null;
  }

  private static long[] smallFields() {
    long[] fields = new long[SMALL_COUNT];
    for (int number = 0; number < SMALL_COUNT; number++) {
      long digit = '0' + number % 10L;
      long before = number < 10 ? 0 : fields[number / 10];
      int place = (int) (before >>> Integer.SIZE);
      fields[number] = before + (1L << Integer.SIZE) + (digit << (Byte.SIZE * (3 - place)));
    }
    return fields;
  }

  /** The next rows are of this vector, and earlier fields may have left the sink. */
  void begin(Vector column, FormatSettings settings) {
    form = Form.OTHER;
    lastBytes = 0;
    if (column instanceof LongVector vector) {
      boolean isIso = timestamps != null && settings.dateStyle() == FormatSettings.DateStyle.ISO;
      form = isInteger ? Form.INTEGERS : isIso ? Form.TIMESTAMPS : Form.OTHER_LONGS;
      zone = isZoned ? settings.timeZone() : null;
      longs = vector.values();
    } else if (isFloat
        && column instanceof DoubleVector vector
        && settings.extraFloatDigits() > 0) {
      int[] mantissas = vector.mantissas();
      if (mantissas != null && vector.exponent() == 0) {
        form = Form.WHOLES;
        ints = mantissas;
      } else if (mantissas == null && isDouble) {
        form = Form.DOUBLES;
        doubles = vector.values();
      }
    } else if (isString && column instanceof BytesVector vector && !vector.hasPacked()) {
      form = Form.STRINGS;
      data = vector.data();
      offsets = vector.offsets();
      ints = vector.lengths();
    }
    nulls = column.nulls();
  }

  /** The vector's values if they are held as whole numbers and none is NULL; else null. */
  int @Nullable [] wholes() {
    return form == Form.WHOLES && nulls == null ? ints : null;
  }

  /** Writes a row's field with its length; returns its end, or {@link #NOT_QUICK}. */
  int write(int row, byte[] target, int at) {
    if (nulls != null && (nulls[row >> 6] & (1L << row)) != 0) {
      LENGTH.set(target, at, -1);
      return at + Integer.BYTES;
    }
    Form known = form;
    if (known == Form.WHOLES) {
      return small(ints[row], target, at);
    }
    return known == Form.DOUBLES
        ? real(doubles[row], target, at)
        : writeOther(known, row, target, at);
  }

  private static int real(double value, byte[] target, int at) {
    int whole = (int) value;
    // The bits tell -0 from 0.
    if (Double.doubleToRawLongBits(whole) == Double.doubleToRawLongBits(value)
        && whole >= 0
        && whole < SMALL_COUNT) {
      return put(SMALL_FIELDS[whole], target, at);
    }
    return counted(at, FloatText.writePlain(value, target, at + Integer.BYTES), target);
  }

  /** Apart from {@link #write}, which must stay short enough to be inlined. */
  private int writeOther(Form known, int row, byte[] target, int at) {
    if (known == Form.INTEGERS) {
      return integer(longs[row], target, at);
    }
    if (known == Form.STRINGS && ints[row] <= BYTES_MAX - Integer.BYTES) {
      copy(data, offsets[row], target, at + Integer.BYTES, ints[row]);
      return counted(at, at + Integer.BYTES + ints[row], target);
    }
    if (lastBytes > 0 && longs[row] == lastValue) {
      System.arraycopy(target, lastStart, target, at, lastBytes);
      return at + lastBytes;
    }
    return known == Form.TIMESTAMPS ? timestamp(row, target, at) : NOT_QUICK;
  }

  /** May spoil the bytes behind the copy: two longs cost less than a call of arraycopy. */
  private static void copy(byte[] source, int from, byte[] target, int at, int length) {
    if (length <= 2 * Long.BYTES && from <= source.length - 2 * Long.BYTES) {
      EIGHT_BYTES.set(target, at, (long) EIGHT_BYTES.get(source, from));
      EIGHT_BYTES.set(target, at + Long.BYTES, (long) EIGHT_BYTES.get(source, from + Long.BYTES));
    } else {
      System.arraycopy(source, from, target, at, length);
    }
  }

  private int timestamp(int row, byte[] target, int at) {
    int end =
        Objects.requireNonNull(timestamps).write(longs[row], zone, target, at + Integer.BYTES);
    if (end == IsoTimestamps.UNUSUAL) {
      return NOT_QUICK;
    }
    remember(row, at, end);
    return counted(at, end, target);
  }

  /** The codec has written a row's field to this place. */
  void written(int row, int start, int end) {
    if (form == Form.OTHER_LONGS && end - start <= BYTES_MAX) {
      remember(row, start, end);
    }
  }

  private void remember(int row, int start, int end) {
    lastValue = longs[row];
    lastStart = start;
    lastBytes = end - start;
  }

  /** As {@link #write}, for a whole number. */
  static int small(int number, byte[] target, int at) {
    return number >= 0 && number < SMALL_COUNT ? put(SMALL_FIELDS[number], target, at) : NOT_QUICK;
  }

  private static int put(long field, byte[] target, int at) {
    EIGHT_BYTES.set(target, at, field);
    return at + Integer.BYTES + (int) (field >>> Integer.SIZE);
  }

  private static int integer(long number, byte[] target, int at) {
    if (number < 0 || number >= EightDigits.LIMIT * EightDigits.LIMIT) {
      return NOT_QUICK;
    }
    return number < SMALL_COUNT
        ? small((int) number, target, at)
        : counted(at, EightDigits.writeWhole(number, target, at + Integer.BYTES), target);
  }

  private static int counted(int start, int end, byte[] target) {
    LENGTH.set(target, start, end - start - Integer.BYTES);
    return end;
  }
}
