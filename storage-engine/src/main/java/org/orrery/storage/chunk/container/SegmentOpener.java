package org.orrery.storage.chunk.container;

import java.util.List;
import org.orrery.storage.chunk.row.Translation;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.SegmentFile;

/** Finds the files of a shard's chunks. */
public interface SegmentOpener {

  /**
   * A segment that a start finds in the manifest, opened when it is read. Reading a missing or
   * damaged segment fails.
   */
  SealedRows reopen(long chunkId, SegmentFile file);

  /**
   * Opens a segment.
   *
   * @throws org.orrery.base.error.OrreryException {@code XX001} when it is missing or damaged
   */
  SealedRows open(long chunkId, SegmentFile file);

  /** The old ids of a segment's rows that may still be in use. */
  List<Translation> formerIds(ChunkState.Segment segment);
}
