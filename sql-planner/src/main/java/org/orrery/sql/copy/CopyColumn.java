package org.orrery.sql.copy;

import java.util.Arrays;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/**
 * A column that COPY FROM fills. Sources repeat their timestamps from row to row, so the last one
 * is remembered with its text.
 */
public final class CopyColumn {

  private static final int REMEMBERED_BYTES_MAX = 40;

  /** A vector that long values have grown beyond this is not used again. */
  private static final int KEPT_BYTES_MAX = 256 << 10;

  private final String name;
  private final SqlType type;
  private final int typmod;
  private final FormatSettings settings;
  private final boolean isRepeating;
  private final byte[] lastText = new byte[REMEMBERED_BYTES_MAX];
  private final boolean isDouble;
  private final boolean isSingle;

  /** The greatest value of an integer type; 0 for other types. */
  private final long integerMax;

  private int lastLength = -1;

  /** Whether {@link #lastText} stood in the data as it is. */
  private boolean isLastPlain;

  private long lastValue;
  private Vector vector;

  public CopyColumn(String name, SqlType type, int typmod, FormatSettings settings) {
    this.name = name;
    this.type = type;
    this.typmod = typmod;
    this.settings = settings;
    this.isRepeating = type == BuiltinTypes.TIMESTAMPTZ || type == BuiltinTypes.TIMESTAMP;
    this.isDouble = type == BuiltinTypes.FLOAT8;
    this.isSingle = type == BuiltinTypes.FLOAT4;
    this.integerMax = integerMax(type);
    this.vector = Vector.allocate(type.kind(), Batch.ROWS_MAX);
  }

  private static long integerMax(SqlType type) {
    if (type == BuiltinTypes.INT2) {
      return Short.MAX_VALUE;
    }
    return type == BuiltinTypes.INT4
        ? Integer.MAX_VALUE
        : type == BuiltinTypes.INT8 ? Long.MAX_VALUE : 0;
  }

  String name() {
    return name;
  }

  SqlType type() {
    return type;
  }

  int typmod() {
    return typmod;
  }

  Vector vector() {
    return vector;
  }

  /** Starts a new batch. As with an operator's batches, nobody needs the old one any more. */
  void reset() {
    if (vector.retainedBytes() > KEPT_BYTES_MAX) {
      vector = Vector.allocate(type.kind(), Batch.ROWS_MAX);
    } else {
      vector.clear();
    }
  }

  void setNull(int row) {
    vector.setNull(row);
  }

  /**
   * Parses a value.
   *
   * @param isAscii whether all bytes are from 1 to 127
   */
  void parse(byte[] bytes, int offset, int length, boolean isAscii, int row) {
    if (!isAscii) {
      CharacterTypes.checkUtf8(bytes, offset, length);
    }
    if (!isRepeating) {
      type.codec().parseText(bytes, offset, length, typmod, settings, vector, row);
      return;
    }
    var longs = (LongVector) vector;
    if (length == lastLength
        && Arrays.equals(bytes, offset, offset + length, lastText, 0, length)) {
      longs.setLong(row, lastValue);
      return;
    }
    type.codec().parseText(bytes, offset, length, typmod, settings, vector, row);
    if (length <= REMEMBERED_BYTES_MAX) {
      System.arraycopy(bytes, offset, lastText, 0, length);
      lastLength = length;
      isLastPlain = false;
      lastValue = longs.getLong(row);
    }
  }

  /** Notes that the value parsed last had neither quotes nor escapes. */
  void wasPlain(int length) {
    isLastPlain |= length == lastLength;
  }

  /**
   * Reads a plain number, or the text of the last row again, before the end of the field is known.
   * If the field does not end at the place that is returned, the caller sets the row anew.
   *
   * @param from below {@code limit}
   * @return the place behind the value, or {@link PlainNumbers#OTHER}
   */
  int readPlain(byte[] data, int from, int limit, int row) {
    if (isDouble) {
      return PlainNumbers.readDouble(data, from, limit, ((DoubleVector) vector).values(), row);
    }
    if (integerMax > 0) {
      return PlainNumbers.readInteger(
          data, from, limit, integerMax, ((LongVector) vector).values(), row);
    }
    if (isSingle) {
      return PlainNumbers.readSingle(data, from, limit, ((DoubleVector) vector).values(), row);
    }
    if (isLastPlain
        && lastLength <= limit - from
        && Arrays.equals(data, from, from + lastLength, lastText, 0, lastLength)) {
      ((LongVector) vector).setLong(row, lastValue);
      return from + lastLength;
    }
    return PlainNumbers.OTHER;
  }

  void parseBinary(byte[] bytes, int offset, int length, int row) {
    type.codec().parseBinary(bytes, offset, length, typmod, vector, row);
  }
}
