package org.orrery.pgwire.codec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.ClientText;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.pgwire.spi.ResultColumn;

/**
 * Writes rows of batches as DataRow messages, each value through its type's codec straight into the
 * sink. A hot path: allocates nothing per row. One thread.
 */
public final class RowEncoder {

  /** A DataRow's type, length and number of fields. */
  private static final int HEADER_BYTES = 1 + Integer.BYTES + Short.BYTES;

  private final ByteSink sink;
  private final TypeCodec[] codecs;
  private final boolean[] isBinary;

  private final QuickField[] quick;
  private final @Nullable ClientText text;

  /** See {@link QuickField#wholes}. Most columns of wide rows of measurements have them. */
  private final int[] @Nullable [] wholes;

  /** Room for a row's header and its quick fields. */
  private final int roomBytes;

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
    this.quick = new QuickField[columns.size()];
    this.wholes = new int[columns.size()][];
    this.roomBytes = HEADER_BYTES + QuickField.BYTES_MAX * columns.size();
    for (int i = 0; i < codecs.length; i++) {
      codecs[i] = columns.get(i).described().codec();
      isBinary[i] = columns.get(i).format() == 1;
      quick[i] = new QuickField(columns.get(i), text == null);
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
    for (int i = 0; i < quick.length; i++) {
      quick[i].begin(columns[i], settings);
      wholes[i] = quick[i].wholes();
    }
    int rowCount = batch.size();
    int index = from;
    int rowStart = sink.length();
    boolean isWhole = false;
    try {
      while (index < rowCount && sink.length() < bytesMax) {
        rowStart = sink.length();
        encodeRow(columns, batch.position(index), settings);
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

  private void encodeRow(Vector[] columns, int row, FormatSettings settings) {
    sink.ensure(roomBytes);
    byte[] target = sink.array();
    int start = sink.length();
    int at = start + HEADER_BYTES;
    QuickField[] fields = quick;
    int[] @Nullable [] wholeColumns = wholes;
    for (int i = 0; i < fields.length; i++) {
      int[] numbers = wholeColumns[i];
      int end =
          numbers == null
              ? fields[i].write(row, target, at)
              : QuickField.small(numbers[row], target, at);
      if (end == QuickField.NOT_QUICK) {
        end = encodeField(columns[i], i, row, at, settings);
        target = sink.array();
      }
      at = end;
    }
    target[start] = 'D';
    sink.putInt(start + 1, at - start - 1);
    target[start + HEADER_BYTES - 2] = (byte) (fields.length >> Byte.SIZE);
    target[start + HEADER_BYTES - 1] = (byte) fields.length;
    sink.advance(at - sink.length());
  }

  /** Lets the codec write a field at a place; returns its end, and leaves room for the others. */
  private int encodeField(Vector column, int i, int row, int at, FormatSettings settings) {
    sink.advance(at + Integer.BYTES - sink.length());
    if (isBinary[i]) {
      codecs[i].formatBinary(column, row, sink);
    } else {
      codecs[i].formatText(column, row, settings, sink);
      if (text != null) {
        text.toClient(sink, at + Integer.BYTES);
      }
    }
    int end = sink.length();
    sink.putInt(at, end - at - Integer.BYTES);
    quick[i].written(row, at, end);
    sink.ensure(roomBytes);
    return end;
  }
}
