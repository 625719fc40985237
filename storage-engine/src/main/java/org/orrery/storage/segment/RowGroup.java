package org.orrery.storage.segment;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Vector;
import org.orrery.storage.codec.BlockCodec;
import org.orrery.storage.codec.BlockLimits;
import org.orrery.storage.codec.ColumnEncoder;
import org.orrery.storage.codec.EncodeBuffer;
import org.orrery.storage.codec.SeriesPieces;

/**
 * Encodes the blocks of one row group after the other, and holds them with their statistics until
 * they are written. One thread at a time.
 */
final class RowGroup {
  /** Blocks that there is room for at first: most segments are small. */
  private static final int BLOCKS_FIRST = 4;

  private final List<SegmentColumn> columns;
  private final ColumnEncoder encoder = new ColumnEncoder();
  private final @Nullable SeriesBorders series;
  private final boolean[] isLookedUp;
  private final EncodeBuffer[] buffers;
  private final ColumnStatistics[] statistics;
  private final int[] blockRows = new int[SegmentFormat.ROW_GROUP_BLOCKS_MAX];
  private @Nullable SeriesPieces pieces;
  private int blockCount;

  /**
   * No blocks yet.
   *
   * @param isLookedUp for each column, whether single values are fetched by their place
   */
  RowGroup(SegmentMeta meta, List<SegmentColumn> columns, boolean isDense, boolean[] isLookedUp) {
    this.columns = columns;
    this.isLookedUp = isLookedUp;
    encoder.setDense(isDense);
    series = isDense ? SeriesBorders.of(meta, columns) : null;
    buffers = new EncodeBuffer[columns.size()];
    Arrays.setAll(buffers, _ -> new EncodeBuffer(1 << 12));
    statistics = new ColumnStatistics[columns.size()];
  }

  /** Adds rows [from, from + count) of vectors as a block. */
  void add(Vector[] vectors, int from, int count) {
    Invariant.check(count <= BlockLimits.BLOCK_ROWS_MAX, "too many rows in a block");
    if (blockCount == 0) {
      Arrays.setAll(statistics, c -> new ColumnStatistics(columns.get(c), BLOCKS_FIRST));
    } else if (blockCount == BLOCKS_FIRST) {
      Arrays.setAll(statistics, c -> statistics[c].grown(BLOCKS_FIRST, blockRows.length));
    }
    int[] borders = null;
    for (int c = 0; c < buffers.length; c++) {
      Invariant.check(vectors[c].kind() == columns.get(c).kind(), "kind of a column");
      EncodeBuffer buffer = buffers[c];
      int start = buffer.size();
      encoder.setLookedUp(isLookedUp[c]);
      BlockCodec codec = encoder.encode(vectors[c], from, count, buffer);
      if (series != null
          && !encoder.hasShortDecimals()
          && SeriesPieces.mayGain(vectors[c], count, buffer.size() - start)) {
        borders = borders == null ? series.find(vectors, from, from + count) : borders;
        if (borders.length > 2 && pieces().replace(c, vectors[c], borders, buffer, start)) {
          codec = BlockCodec.PIECES;
        }
      }
      int length = buffer.size() - start;
      buffer.align(SegmentFormat.BLOCK_ALIGNMENT);
      int crc = Crc.of(buffer.array(), start, buffer.size() - start);
      StatisticsCollector.collect(vectors[c], from, count, encoder, statistics[c], blockCount);
      statistics[c].setCodec(blockCount, codec);
      statistics[c].setLocation(blockCount, start, length, crc);
    }
    blockRows[blockCount++] = count;
  }

  private SeriesPieces pieces() {
    if (pieces == null) {
      pieces = new SeriesPieces(columns.size());
    }
    return pieces;
  }

  int blockCount() {
    return blockCount;
  }

  int rowCount() {
    return Arrays.stream(blockRows, 0, blockCount).sum();
  }

  int rowsOf(int block) {
    return blockRows[block];
  }

  /** Bytes of all blocks. */
  long bytes() {
    long bytes = 0;
    for (EncodeBuffer buffer : buffers) {
      bytes += buffer.size();
    }
    return bytes;
  }

  /** A column's blocks. */
  EncodeBuffer buffer(int column) {
    return buffers[column];
  }

  /** Their statistics, with offsets in that buffer. */
  ColumnStatistics statistics(int column) {
    return statistics[column];
  }

  /** The encoder, for other blocks of the file once all rows are written. */
  ColumnEncoder encoder() {
    return encoder;
  }

  /** Begins the next group. */
  void clear() {
    for (EncodeBuffer buffer : buffers) {
      buffer.reset();
    }
    blockCount = 0;
  }
}
