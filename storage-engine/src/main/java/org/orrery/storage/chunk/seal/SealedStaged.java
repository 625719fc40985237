package org.orrery.storage.chunk.seal;

import java.util.Collection;
import java.util.Objects;
import org.orrery.storage.chunk.container.PendingSegment;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.mvcc.StagedNumbers;

/**
 * Staged rows sealed into a file that is durable but not yet part of their chunk.
 *
 * @param source what was sealed
 * @param file the file
 * @param rows its rows
 * @param lastOrdinals see {@link PendingSegment#lastOrdinals}
 */
public record SealedStaged(
    FrozenStaged source, SegmentFile file, SealedRows rows, int[] lastOrdinals)
    implements NewPending {

  /**
   * Runs {@code publication}, which puts files of one shard into the manifest and their chunks.
   * None becomes {@linkplain #isOutdated outdated} meanwhile.
   */
  public static void publishBy(Collection<SealedStaged> files, Runnable publication) {
    StagedNumbers.renumber(
        files.stream().map(each -> each.source.numbers()).filter(Objects::nonNull).toList(),
        publication);
  }

  /**
   * Whether the rows were sorted, and their transaction has since learned their numbers. They are
   * to be sealed again.
   */
  public boolean isOutdated() {
    StagedNumbers numbers = source.numbers();
    return numbers != null && numbers.areKept();
  }

  public PendingSegment segment() {
    return new PendingSegment(
        source.transactionId(), source.part().first(), file, rows, lastOrdinals);
  }
}
