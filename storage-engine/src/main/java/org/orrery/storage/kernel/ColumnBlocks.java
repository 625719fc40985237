package org.orrery.storage.kernel;

import java.lang.foreign.MemorySegment;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.storage.codec.ColumnDecoder;
import org.orrery.storage.codec.ColumnEncoder;
import org.orrery.storage.codec.EncodeBuffer;

/** Columns in storage's encoding, for rows that travel between nodes. */
public final class ColumnBlocks {
  private ColumnBlocks() {}

  /** Encodes columns. One thread. */
  public static final class Writer {
    private final ColumnEncoder encoder = new ColumnEncoder();
    private final EncodeBuffer block = new EncodeBuffer(1 << 12);

    /** The next columns will not reach the log, so their size matters little. */
    public void beQuick() {
      encoder.setQuick(true);
    }

    /** Appends a vector's first rows, 1 to 1,024. */
    public void write(Vector column, int rowCount, ByteSink target) {
      block.reset();
      var _ = encoder.encode(column, 0, rowCount, block);
      target.writeBytes(block.array(), 0, block.size());
    }
  }

  /** Decodes columns. One thread. */
  public static final class Reader {
    private final ColumnDecoder decoder = ColumnDecoder.guarded();

    /**
     * Replaces a vector's content with the block at {@code offset}.
     *
     * @throws OrreryException {@code XX001} when it is no block of that kind and so many rows
     */
    public Vector.Block read(byte[] bytes, int offset, int rowCount, Vector target) {
      long length =
          decoder.decode(MemorySegment.ofArray(bytes), offset, bytes.length - offset, target);
      if (decoder.rows() != rowCount) {
        throw OrreryException.of(SqlState.DATA_CORRUPTED, "ragged columns from another node");
      }
      return new Vector.Block(rowCount, bytes, offset, (int) length);
    }
  }
}
