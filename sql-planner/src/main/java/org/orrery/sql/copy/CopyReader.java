package org.orrery.sql.copy;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.pgwire.spi.ResultSink.CopyInput;

/** Reads rows of COPY FROM into the vectors of its columns, a batch at a time. */
public abstract class CopyReader {

  /** A batch ends early when its rows take more. */
  private static final int BATCH_BYTES_MAX = 8 << 20;

  /** How lines end, as the first one shows. */
  enum LineEnd {
    UNKNOWN,
    NEWLINE,
    RETURN,
    RETURN_NEWLINE
  }

  private static final List<LineEnd> LINE_ENDS = List.of(LineEnd.values());

  final String tableName;
  final List<CopyColumn> columns;
  final CopyBuffer buffer;

  /** Where the next row begins in the buffer. */
  int position;

  /** Whether the buffer has {@linkplain #ofLines some whole lines} and no more. */
  private boolean isOfLines;

  /** Rows in the batch. */
  int rowCount;

  /** Line (or row) number of the newest row, from 1. */
  long line;

  boolean isHeaderRead;
  LineEnd lineEnd = LineEnd.UNKNOWN;

  private final long[] rowLines = new long[Batch.ROWS_MAX];
  private final int[] rowStarts = new int[Batch.ROWS_MAX];
  private final int[] rowEnds = new int[Batch.ROWS_MAX];

  CopyReader(String tableName, List<CopyColumn> columns, CopyBuffer buffer) {
    this.tableName = tableName;
    this.columns = columns;
    this.buffer = buffer;
  }

  /** The reader of the options' format. */
  public static CopyReader of(
      String tableName, List<CopyColumn> columns, CopyInput source, CopyOptions options) {
    return of(tableName, columns, new CopyBuffer(source), options);
  }

  /** A reader of whole lines from the middle of the data, which it numbers from 1 on. */
  static CopyReader ofLines(List<CopyColumn> columns, byte[] lines, CopyOptions options) {
    CopyReader reader = of("", columns, new CopyBuffer(lines), options);
    reader.isOfLines = true;
    reader.isHeaderRead = true;
    return reader;
  }

  private static CopyReader of(
      String tableName, List<CopyColumn> columns, CopyBuffer buffer, CopyOptions options) {
    return switch (options.format()) {
      case TEXT -> new CopyTextReader(tableName, columns, buffer, options);
      case CSV -> new CopyCsvReader(tableName, columns, buffer, options);
      case BINARY -> new CopyBinaryReader(tableName, columns, buffer);
    };
  }

  /**
   * Reads up to a batch of rows; those read before an error count in {@link #rowCount}.
   *
   * @return whether there are any
   */
  public final boolean read() {
    columns.forEach(CopyColumn::reset);
    rowCount = 0;
    buffer.keepFrom(position);
    while (rowCount < Batch.ROWS_MAX && !isLarge() && !areLinesRead() && readRow()) {
      rowCount++;
    }
    return rowCount > 0;
  }

  /** The rows that were read last. */
  final Batch batch() {
    return new Batch(columns.stream().map(CopyColumn::vector).toArray(Vector[]::new), rowCount);
  }

  /** Looking for a further row would count a further line. */
  private boolean areLinesRead() {
    return isOfLines && position == buffer.limit();
  }

  private boolean isLarge() {
    return rowCount > 0 && buffer.keptTo(rowEnds[rowCount - 1]) > BATCH_BYTES_MAX;
  }

  /** How lines end, as a number from 0 to 3, in formats whose lines must all end alike. */
  final int lineEnd() {
    return LINE_ENDS.indexOf(lineEnd);
  }

  /** Goes on after lines that ended as another reader's {@link #lineEnd()} says. */
  final void lineEnd(int number) {
    lineEnd = LINE_ENDS.get(number);
  }

  /** Reads one row; false at the end. */
  abstract boolean readRow();

  /** Whether the options leave numbers alone: no byte of a number ends, quotes or voids a value. */
  static boolean hasPlainNumbers(CopyOptions options) {
    byte[] nullText = options.nullText();
    return !PlainNumbers.isPart(options.delimiter())
        && !PlainNumbers.isPart(options.quote())
        && (nullText.length == 0 || !PlainNumbers.isPart(nullText[0]));
  }

  /** Notes where the row being read stands. */
  final void place(int start, int end) {
    rowLines[rowCount] = line;
    rowStarts[rowCount] = start;
    rowEnds[rowCount] = end;
  }

  /** The bytes moved to the front. */
  final void moved(int by) {
    for (int row = 0; by > 0 && row <= rowCount && row < Batch.ROWS_MAX; row++) {
      rowStarts[row] -= by;
      rowEnds[row] -= by;
    }
  }

  /** CONTEXT of an error in a row that was read whole. */
  String contextOfRow(int row) {
    return contextOf(rowLines[row], buffer.data(), rowStarts[row], rowEnds[row]);
  }

  /** Writes what {@link #contextOfRow} shows: {@code i64 line, i16 length, bytes}. */
  final void writeRowText(int row, ByteSink target) {
    int length = Math.min(rowEnds[row] - rowStarts[row], CopyBuffer.EXCERPT_BYTES_MAX);
    target.writeLong(rowLines[row]);
    target.writeShort(length);
    target.writeBytes(buffer.data(), rowStarts[row], length);
  }

  /**
   * Gets more bytes. An error meanwhile, such as the client's CopyFail, names the line that waits.
   *
   * @param isScannedAnew whether that line is read from its start again
   */
  final void fetch(boolean isScannedAnew) {
    try {
      int moved = isScannedAnew ? buffer.moreOfRow(position) : buffer.more();
      position -= moved;
      moved(moved);
    } catch (OrreryException e) {
      throw line == 0 ? e : e.withContext(contextOf(line));
    }
  }

  /** CONTEXT of an error in a line. */
  final String contextOf(long number, byte[] text, int start, int end) {
    return contextOf(number) + ": \"" + CopyBuffer.excerpt(text, start, end - start) + "\"";
  }

  /** The context of an error, without the line's text. */
  final String contextOf(long number) {
    return "COPY " + tableName + ", line " + number;
  }

  final String contextOfLine(int start, int end) {
    return contextOf(line, buffer.data(), start, end);
  }

  /** The first newline or carriage return from a place on, or the end of the bytes there are. */
  final int endOfLine(int from) {
    byte[] data = buffer.data();
    int end = from;
    while (end < buffer.limit() && data[end] != '\n' && data[end] != '\r') {
      end++;
    }
    return end;
  }

  /** Whether bytes are still to come that an error at a place would show of its row. */
  final boolean isExcerptCut(int rowStart, int at) {
    return !buffer.isEnd()
        && buffer.limit() - rowStart < CopyBuffer.EXCERPT_BYTES_MAX
        && endOfLine(at) == buffer.limit();
  }

  /** The error of a value with its place. */
  final OrreryException atColumn(
      OrreryException error, CopyColumn column, byte @Nullable [] value, int offset, int length) {
    String text =
        value == null ? "null input" : "\"" + CopyBuffer.excerpt(value, offset, length) + "\"";
    return error.withContext(
        "COPY " + tableName + ", line " + line + ", column " + column.name() + ": " + text);
  }

  static OrreryException badFormat(String message) {
    return OrreryException.of(SqlState.BAD_COPY_FILE_FORMAT, "%s", message);
  }
}
