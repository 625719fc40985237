package org.orrery.sql.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.pgwire.spi.CopyPacker;
import org.orrery.pgwire.spi.ResultSink.CopyInput;
import org.orrery.sql.packing.PackedValues;
import org.orrery.sql.packing.Packing;
import org.orrery.storage.kernel.ColumnBlocks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link CopyReader} on the node that a client is connected to, and sends its batches as
 * {@link PackedRows}. It reports no errors: the session gets the text of the batch that failed, and
 * meets the same error at the same line. Safe for all threads.
 */
public final class RowPacker implements CopyPacker {
  private static final Logger LOG = LoggerFactory.getLogger(RowPacker.class);

  /** A batch is in the heap so many times on its way: as text, as columns, cut, and packed. */
  private static final int COPIES = 7;

  /** After so much text a COPY is large enough for its rows to skip the log. */
  private static final long QUICK_BYTES_MIN = 8L << 20;

  private final LongConsumer counter;

  /**
   * A packer for all clients of a node.
   *
   * @param counter told the rows of each batch
   */
  public RowPacker(LongConsumer counter) {
    this.counter = counter;
  }

  @Override
  public byte[] pack(byte[] recipe, CopyInput data, Consumer<byte[]> batches) {
    PackingRecipe known = PackingRecipe.decode(recipe);
    if (known == null) {
      return new byte[0];
    }
    var input = new BoundedInput(data);
    CopyReader reader = CopyReader.of("", known.columns(), input, known.options());
    var blocks = new ColumnBlocks.Writer();
    long packedBytes = 0;
    SpaceParts space = known.spaceParts();
    for (List<byte[]> parts = next(reader, known, space, blocks);
        !parts.isEmpty();
        parts = next(reader, known, space, blocks)) {
      parts.forEach(batches);
      counter.accept(reader.rowCount);
      packedBytes += input.bytes;
      input.bytes = 0;
      if (packedBytes >= QUICK_BYTES_MIN && !known.isLogged()) {
        blocks.beQuick();
      }
    }
    return reader.buffer.kept();
  }

  @Override
  public byte @Nullable [] packValues(byte[] recipe, String sql) {
    try {
      byte[] packed = PackedValues.pack(recipe, sql);
      if (packed != null) {
        counter.accept(PackedValues.decode(packed).rowCount());
      }
      return packed;
    } catch (OrreryException | StackOverflowError e) {
      LOG.debug("insert.left_to_leader", e);
      return null;
    }
  }

  /** All parts of the next batch; none at the end, and when the session has to go on. */
  static List<byte[]> next(
      CopyReader reader,
      PackingRecipe recipe,
      @Nullable SpaceParts space,
      ColumnBlocks.Writer blocks) {
    try {
      if (!reader.read()) {
        return List.of();
      }
      boolean mayRefuse = recipe.mayRefuse();
      // The first row that is refused must come first, and a short batch costs the leader little.
      SpaceParts cutter = mayRefuse || reader.rowCount < Batch.ROWS_MAX ? null : space;
      Batch rows = reader.batch();
      int partCount = cutter == null ? 1 : cutter.cut(rows);
      var packed = new ArrayList<byte[]>();
      var sink = new ByteSink(1 << 14);
      for (int i = 0; i < partCount; i++) {
        SpaceParts.Part part = cutter == null ? new SpaceParts.Part(rows, 0) : cutter.part(rows, i);
        sink.truncate(0);
        PackedRows.write(reader, part, mayRefuse ? reader.rowCount : 1, blocks, sink);
        if (sink.length() > Packing.BATCH_BYTES_MAX) {
          return List.of();
        }
        packed.add(sink.toByteArray());
      }
      return packed;
    } catch (OrreryException | StackOverflowError e) {
      LOG.debug("copy.left_to_leader line={}", reader.line, e);
      return List.of();
    }
  }

  /** Stops the reader before it holds more than a batch may have. */
  private static final class BoundedInput implements CopyInput {
    private final CopyInput data;

    /** Read since the last batch. */
    private long bytes;

    BoundedInput(CopyInput data) {
      this.data = data;
    }

    @Override
    public byte @Nullable [] next() {
      if (bytes > Packing.BATCH_BYTES_MAX) {
        throw OrreryException.notSupported("such long rows are not packed");
      }
      if (bytes >= HeapGuard.REQUEST_BYTES_MIN) {
        HeapGuard.require(COPIES * bytes);
      }
      byte[] piece = data.next();
      bytes += piece == null ? 0 : piece.length;
      return piece;
    }
  }
}
