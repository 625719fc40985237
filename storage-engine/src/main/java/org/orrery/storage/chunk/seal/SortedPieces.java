package org.orrery.storage.chunk.seal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.orrery.base.actor.Crew;
import org.orrery.data.Batch;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.index.ColumnOrder;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.manifest.SegmentFile;

/**
 * Segments that are not in the order a merge needs, as pieces that are: so many rows at a time are
 * sorted in memory and written to a file, which lives as long as the merge. What a crash leaves of
 * them no manifest knows, so the next start removes it. One thread.
 */
final class SortedPieces implements AutoCloseable {

  /** Most rows sorted in memory at once. */
  private static final int PIECE_ROWS = 262_144;

  /**
   * Pieces that a segment becomes at most for want of memory: each uses up a container's number.
   */
  private static final int SMALL_PIECES_MAX = 64;

  private final SegmentFiles files;
  private final MergeInput input;
  private final long bytesMax;
  private final Runnable stop;
  private final List<SealedRows> pieces = new ArrayList<>();
  private int nextContainer;

  /**
   * No pieces yet.
   *
   * @param bytesMax heap that a piece may take; it aims at half of that
   * @param stop called for each block; throws to give up
   */
  SortedPieces(SegmentFiles files, MergeInput input, long bytesMax, Runnable stop) {
    this.bytesMax = bytesMax;
    this.files = files;
    this.input = input;
    this.stop = stop;
    this.nextContainer = input.container() + 1;
  }

  /** How many pieces a segment becomes at most. */
  static int count(SegmentView segment) {
    return Math.ceilDiv(segment.rows().rowCount(), rowsMin(segment));
  }

  /** Rows of each piece but the last. */
  private static int rowsMin(SegmentView segment) {
    return Math.clamp(
        Math.ceilDiv(segment.rows().rowCount(), SMALL_PIECES_MAX), Batch.ROWS_MAX, PIECE_ROWS);
  }

  /**
   * Adds a segment's rows to the sources of the merge, in order.
   *
   * @param ordinals of the segment's rows, for {@link MergeSource#ofPiece}
   */
  void addTo(Consumer<MergeSource> sources, SegmentView segment, int[] ordinals) {
    try (MergeSource source = MergeSource.of(segment, input, ordinals)) {
      boolean hasMore = source.nextBlock();
      while (hasMore) {
        var rows = new HotRows(input.schema());
        int[] origins = new int[Math.min(PIECE_ROWS, segment.rows().rowCount())];
        while (hasMore && rows.rowCount() < origins.length && takesMore(rows, segment)) {
          int count = Math.min(source.runBefore(null, true), origins.length - rows.rowCount());
          for (int i = 0; i < count; i++) {
            origins[rows.rowCount() + i] = source.ordinal() + i;
          }
          rows.append(new Batch(source.vectors(), Batch.ROWS_MAX), source.position(), count);
          source.skip(count);
          if (source.isBlockDone()) {
            stop.run();
            hasMore = source.nextBlock();
          }
        }
        sources.accept(piece(segment, rows, origins, ordinals));
      }
    }
  }

  private boolean takesMore(HotRows rows, SegmentView segment) {
    if (rows.rowCount() >= rowsMin(segment)) {
      return rows.bytes() < bytesMax / 2;
    }
    Compactor.requireFits(rows.bytes(), bytesMax);
    return true;
  }

  private MergeSource piece(SegmentView segment, HotRows rows, int[] origins, int[] ordinals) {
    int[] order = new int[rows.rowCount()];
    Arrays.setAll(order, i -> i);
    int[] sorted = ColumnOrder.of(rows, order.length, order, input.schema());
    int container = nextContainer++;
    SegmentFile file =
        files.create(
            Compactor.metaOf(input, container, List.of(segment)),
            input.schema(),
            List::of,
            writer ->
                writer.appendBlocks(
                    sorted.length,
                    Sealer.blocksOf(rows, input.schema(), sorted),
                    segment.file().maxCsn(),
                    null,
                    Crew.NONE));
    SealedRows written = files.open(input.chunkId(), file);
    pieces.add(written);
    int[] from = new int[sorted.length];
    Arrays.setAll(from, i -> origins[sorted[i]]);
    return MergeSource.ofPiece(written, input, from, ordinals);
  }

  /** Removes the files once the sources are closed. */
  @Override
  public void close() {
    pieces.forEach(SealedRows::discard);
  }
}
