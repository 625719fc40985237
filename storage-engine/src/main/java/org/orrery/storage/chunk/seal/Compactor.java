package org.orrery.storage.chunk.seal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Vector;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.segment.SegmentMeta;
import org.orrery.storage.segment.SegmentWriter;

/**
 * Merges segments of a chunk into one sorted segment, without the rows that no snapshot sees any
 * more. Segments in another order than the table's become {@link SortedPieces} first. Memory: a
 * block of every column of each source, four bytes a row for the new row ids, and the writer's
 * buffers. Holds no state: any thread, several at a time.
 */
public final class Compactor {

  private final SegmentFiles files;
  private final long bytesMax;

  /**
   * A compactor of segments.
   *
   * @param bytesMax heap for the blocks that a merge has at hand, or the rows that it sorts
   */
  public Compactor(SegmentFiles files, long bytesMax) {
    this.files = files;
    this.bytesMax = bytesMax;
  }

  /** The merge was told to stop. */
  private static final class Stopped extends RuntimeException {
    private static final long serialVersionUID = 1;

    Stopped() {
      super(null, null, false, false);
    }
  }

  /**
   * Merges; the sources stay as they are. After an error or a stop the file is removed or an
   * orphan.
   *
   * @param isStopped asked now and then whether to give up
   * @return null when stopped
   * @throws org.orrery.base.error.OrreryException {@code 53100} or {@code 58030} when the file
   *     cannot be written, {@code XX001} when a source is damaged, {@code 53200} when the blocks of
   *     so many segments take too much memory
   */
  public @Nullable MergedSegments merge(MergeInput input, BooleanSupplier isStopped) {
    var sources = new ArrayList<MergeSource>();
    var ordinals = new ArrayList<int[]>();
    Runnable stop =
        () -> {
          if (isStopped.getAsBoolean()) {
            throw new Stopped();
          }
        };
    Consumer<MergeSource> add =
        source -> {
          sources.add(source);
          requireFits(sources, 0);
        };
    try (var pieces = new SortedPieces(files, input, bytesMax, stop)) {
      for (SegmentView each : input.sources()) {
        int[] names = new int[each.rows().rowCount()];
        Arrays.fill(names, -1);
        ordinals.add(names);
        if (SegmentFiles.isInOrder(each, input.schema())) {
          add.accept(MergeSource.of(each, input, names));
        } else {
          pieces.addTo(add, each, names);
        }
      }
      if (rowCount(input) == 0) {
        return new MergedSegments(input, null, null, ordinals);
      }
      SegmentMeta meta = metaOf(input, input.container(), input.sources());
      SegmentFile file =
          files.create(
              meta,
              input.schema(),
              () -> MergedSegments.allTranslations(input, ordinals),
              writer -> merge(sources, meta.csnMax(), writer, stop));
      SealedRows rows = files.indexed(meta, file, input.schema());
      return new MergedSegments(input, file, rows, ordinals);
    } catch (Stopped e) {
      return null;
    } finally {
      sources.forEach(MergeSource::close);
    }
  }

  private static long rowCount(MergeInput input) {
    long rows = 0;
    for (SegmentView each : input.sources()) {
      rows += each.rows().rowCount() - each.deletedAt(input.horizon());
    }
    return rows;
  }

  /** What the segment of a container with the rows of {@code sources} says of itself. */
  static SegmentMeta metaOf(MergeInput input, int container, List<SegmentView> sources) {
    long indexFirst = Long.MAX_VALUE;
    long indexLast = 0;
    long csnMin = Long.MAX_VALUE;
    long csnMax = Long.MIN_VALUE;
    for (SegmentView each : sources) {
      SegmentMeta meta = each.rows().meta();
      indexFirst = Math.min(indexFirst, meta.logIndexFirst());
      indexLast = Math.max(indexLast, meta.logIndexLast());
      csnMin = Math.min(csnMin, meta.csnMin());
      csnMax = Math.max(csnMax, each.file().maxCsn());
    }
    return SegmentFiles.metaOf(
        input.chunkId(),
        container,
        input.schema(),
        1,
        new SegmentFiles.Origin(indexFirst, indexLast, csnMin, csnMax));
  }

  private void merge(List<MergeSource> all, long csn, SegmentWriter writer, Runnable stop) {
    var queue = new MergeQueue(all);
    var open = new ArrayList<MergeSource>();
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).nextBlock()) {
        open.add(all.get(i));
        requireFits(open, writer.pendingBytes());
        queue.add(i);
      }
    }
    int ordinal = 0;
    while (!queue.isEmpty()) {
      int first = queue.take();
      MergeSource least = all.get(first);
      int count =
          queue.isEmpty()
              ? least.runBefore(null, true)
              : least.runBefore(all.get(queue.peek()), first < queue.peek());
      writer.append(least.vectors(), least.position(), count, csn);
      least.took(count, ordinal);
      ordinal += count;
      if (least.isBlockDone()) {
        stop.run();
        if (!least.nextBlock()) {
          open.remove(least);
          continue;
        }
        requireFits(open, writer.pendingBytes());
      }
      queue.add(first);
    }
  }

  private void requireFits(List<MergeSource> sources, long writerBytes) {
    long bytes = writerBytes;
    for (MergeSource each : sources) {
      bytes += Vector.retainedBytes(each.vectors());
    }
    requireFits(bytes, bytesMax);
  }

  static void requireFits(long bytes, long bytesMax) {
    if (bytes > bytesMax) {
      throw OrreryException.of(SqlState.OUT_OF_MEMORY, "out of memory")
          .withDetail("Merging segments needs more than %d bytes.".formatted(bytesMax));
    }
  }
}
