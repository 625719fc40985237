package org.orrery.pgwire.codec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.ClientText;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.number.FloatCodec;
import org.orrery.pgwire.spi.ResultColumn;

/**
 * Writes rows of batches as DataRow messages, each value through its type's codec straight into the
 * sink. A hot path: allocates nothing per row. One thread.
 */
public final class RowEncoder {

  private final ByteSink sink;
  private final TypeCodec[] codecs;
  private final boolean[] isBinary;

  /** Whether a column has integers or floating-point numbers in text format. */
  private final boolean[] isNumberText;

  /** For each such column whose batch holds its doubles as whole numbers, without NULLs: those. */
  private final int[] @Nullable [] wholes;

  private final @Nullable ClientText text;

  /** For each column where the sink has the last value that was formatted, with its length. */
  private final int[] fieldStarts;

  private final int[] fieldBytes;

  /** An encoder for rows of {@code columns} into {@code sink}. */
  public RowEncoder(ByteSink sink, List<ResultColumn> columns) {
    this(sink, columns, null);
  }

  /**
   * An encoder for rows of {@code columns} into {@code sink}.
   *
   * @param text the client's encoding, for values in text format; null for UTF-8
   */
  public RowEncoder(ByteSink sink, List<ResultColumn> columns, @Nullable ClientText text) {
    this.sink = sink;
    this.text = text;
    this.codecs = new TypeCodec[columns.size()];
    this.isBinary = new boolean[columns.size()];
    this.isNumberText = new boolean[columns.size()];
    this.wholes = new int[columns.size()][];
    this.fieldStarts = new int[columns.size()];
    this.fieldBytes = new int[columns.size()];
    for (int i = 0; i < codecs.length; i++) {
      codecs[i] = columns.get(i).described().codec();
      isBinary[i] = columns.get(i).format() == 1;
      isNumberText[i] =
          !isBinary[i] && (columns.get(i).type().isInteger() || codecs[i] instanceof FloatCodec);
    }
  }

  /**
   * Writes selected rows from the {@code from}th on until the sink holds {@code bytesMax} or the
   * batch ends. A value that cannot be formatted leaves whole rows in the sink only.
   *
   * @return the index of the first row not written
   */
  public int encode(Batch batch, int from, FormatSettings settings, int bytesMax) {
    Vector[] columns = batch.columns();
    for (int i = 0; i < wholes.length; i++) {
      wholes[i] = isNumberText[i] && settings.extraFloatDigits() > 0 ? wholes(columns[i]) : null;
    }
    int rowCount = batch.size();
    int index = from;
    int rowStart = sink.length();
    boolean isWhole = false;
    try {
      while (index < rowCount && sink.length() < bytesMax) {
        rowStart = sink.length();
        encodeRow(
            columns,
            batch.position(index),
            index == from ? -1 : batch.position(index - 1),
            settings);
        index++;
      }
      isWhole = true;
    } finally {
      if (!isWhole) {
        sink.truncate(rowStart);
      }
    }
    return index;
  }

  private static int @Nullable [] wholes(Vector numbers) {
    if (numbers instanceof DoubleVector doubles && !doubles.mayHaveNulls()) {
      int[] mantissas = doubles.mantissas();
      return doubles.exponent() == 0 ? mantissas : null;
    }
    return null;
  }

  /**
   * Writes a row. Times repeat in sorted results, and copying their text is quicker than making it.
   *
   * @param before the row that the sink ends with; negative for none
   */
  private void encodeRow(Vector[] columns, int row, int before, FormatSettings settings) {
    sink.writeByte('D');
    int start = sink.skipInt();
    sink.writeShort(codecs.length);
    for (int i = 0; i < codecs.length; ) {
      int next = wholes[i] == null ? i : SmallNumberFields.write(wholes, i, row, sink);
      if (next == i) {
        encodeField(columns[i], i, row, before, settings);
        next++;
      }
      i = next;
    }
    sink.putInt(start, sink.length() - start);
  }

  private void encodeField(Vector column, int i, int row, int before, FormatSettings settings) {
    if (column.isNull(row)) {
      sink.writeInt(-1);
      return;
    }
    if (isNumberText[i] && writeSmall(column, row, settings)) {
      return;
    }
    if (before >= 0
        && column instanceof LongVector longs
        && longs.getLong(row) == longs.getLong(before)
        && !longs.isNull(before)) {
      sink.writeBytes(sink.array(), fieldStarts[i], fieldBytes[i]);
      return;
    }
    int lengthAt = sink.skipInt();
    if (isBinary[i]) {
      codecs[i].formatBinary(column, row, sink);
    } else {
      codecs[i].formatText(column, row, settings, sink);
      if (text != null) {
        text.toClient(sink, lengthAt + 4);
      }
    }
    fieldStarts[i] = lengthAt;
    fieldBytes[i] = sink.length() - lengthAt;
    sink.putInt(lengthAt, fieldBytes[i] - 4);
  }

  private boolean writeSmall(Vector numbers, int row, FormatSettings settings) {
    return numbers instanceof DoubleVector doubles
        ? settings.extraFloatDigits() > 0 && SmallNumberFields.write(doubles.getDouble(row), sink)
        : SmallNumberFields.write(((LongVector) numbers).getLong(row), sink);
  }
}
