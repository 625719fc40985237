package org.orrery.sql.copy;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.pgwire.spi.ResultSink.CopyInput;
import org.orrery.storage.kernel.ColumnBlocks;

/**
 * The batches that a {@link RowPacker} sends, as the session reads them. Each batch leaves the
 * session's reader as if it had parsed the rows, so that it can go on with text after any batch.
 *
 * <pre>
 * batch  i16 rows, i64 line, u8 line end, a block of {@link ColumnBlocks} for each column,
 *        {@link CopyReader#writeRowText} of the first row, or of all rows if any may be refused
 * </pre>
 */
final class PackedRows {
  private static final int LINE_END_MASK = 3;

  private final CopyInput source;
  private final CopyReader reader;
  private final boolean keepsBlocks;
  private ColumnBlocks.@Nullable Reader blocks;

  /** The present batch, positioned at its texts; null when the reader has parsed the rows. */
  private @Nullable ByteBuffer texts;

  private long lineBefore;

  /**
   * Batches that come before the text of a reader.
   *
   * @param keepsBlocks whether nothing changes the values, so that the log may take their blocks
   */
  PackedRows(CopyInput source, CopyReader reader, boolean keepsBlocks) {
    this.source = source;
    this.reader = reader;
    this.keepsBlocks = keepsBlocks;
  }

  /**
   * Packs the batch that a reader has read, or a part of it. All parts end at the batch's last
   * line.
   *
   * @param textCount so many rows of the reader, from the part's first on, bring their texts
   */
  static void write(
      CopyReader reader,
      SpaceParts.Part part,
      int textCount,
      ColumnBlocks.Writer blocks,
      ByteSink target) {
    target.writeShort(part.rows().size());
    target.writeLong(reader.line);
    target.writeByte(reader.lineEnd());
    for (Vector column : part.rows().columns()) {
      blocks.write(column, part.rows().size(), target);
    }
    for (int row = 0; row < textCount; row++) {
      reader.writeRowText(part.firstRow() + row, target);
    }
  }

  /**
   * Puts the next batch into the reader; false when the reader must parse the rest.
   *
   * @throws OrreryException {@code XX001} for bytes that no packer wrote
   */
  boolean read() {
    reader.rowCount = 0;
    texts = null;
    byte[] batch = source.nextPacked();
    if (batch == null) {
      return false;
    }
    try {
      unpack(batch, 0);
    } catch (BufferUnderflowException e) {
      throw OrreryException.of(SqlState.DATA_CORRUPTED, "rows from another node are cut short")
          .causedBy(e);
    }
    return true;
  }

  /** Puts a batch into the reader whose lines are numbered from behind some line on. */
  void unpack(byte[] batch, long lineBefore) {
    this.lineBefore = lineBefore;
    ColumnBlocks.Reader decoder = blocks == null ? new ColumnBlocks.Reader() : blocks;
    blocks = decoder;
    ByteBuffer bytes = ByteBuffer.wrap(batch);
    int rowCount = bytes.getShort();
    if (rowCount < 1 || rowCount > Batch.ROWS_MAX) {
      throw OrreryException.of(SqlState.DATA_CORRUPTED, "%d rows from another node", rowCount);
    }
    reader.line = lineBefore + bytes.getLong();
    reader.lineEnd(bytes.get() & LINE_END_MASK);
    reader.isHeaderRead = true;
    for (CopyColumn column : reader.columns) {
      column.reset();
      Vector.Block block = decoder.read(batch, bytes.position(), rowCount, column.vector());
      bytes.position(block.offset() + block.length());
      if (keepsBlocks) {
        column.vector().keep(block);
      }
    }
    reader.rowCount = rowCount;
    texts = bytes;
  }

  /** CONTEXT of an error in a row of the reader's batch, wherever it was parsed. */
  String contextOfRow(int row) {
    if (texts == null || reader instanceof CopyBinaryReader) {
      return reader.contextOfRow(row);
    }
    ByteBuffer rest = texts.duplicate();
    for (int at = 0; rest.remaining() >= Long.BYTES + Short.BYTES; at++) {
      long line = lineBefore + rest.getLong();
      var text = new byte[Math.clamp(rest.getShort(), 0, rest.remaining())];
      rest.get(text);
      if (at == row) {
        return reader.contextOf(line, text, 0, text.length);
      }
    }
    return reader.contextOf(reader.line);
  }
}
