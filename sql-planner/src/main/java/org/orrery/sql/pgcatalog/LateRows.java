package org.orrery.sql.pgcatalog;

import java.util.List;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Columnstore;
import org.orrery.sql.catalog.CompressedChunkEntry;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.TableAccess;

/** Tells whether a converted chunk has got rows since its conversion: TimescaleDB's "partial". */
public final class LateRows {

  private final TableAccess tables;
  private final Snapshot snapshot;
  private final Catalog catalog;

  /** Reads the rows that a snapshot sees. */
  public LateRows(Catalog catalog, TableAccess tables, Snapshot snapshot) {
    this.catalog = catalog;
    this.tables = tables;
    this.snapshot = snapshot;
  }

  /** Whether a chunk is converted and has rows that came later. */
  boolean areIn(ChunkRelation chunk) {
    CompressedChunkEntry entry = catalog.compressedChunk(chunk.oid());
    if (entry == null) {
      return false;
    }
    // Rows that were open at the conversion are unsealed without being late.
    return (hasUnsealed(chunk) && !entry.hadOpenRows())
        || (entry.rowCount() >= 0 && held(chunk) > entry.rowCount());
  }

  /**
   * Whether converting a converted chunk again has work to do: it has late or unsorted rows, or its
   * files were written anew without deleted rows, so that their number may hide late ones.
   */
  public boolean needConversion(ChunkRelation chunk) {
    CompressedChunkEntry entry = catalog.compressedChunk(chunk.oid());
    return entry != null
        && (entry.load() == CompressedChunkEntry.Load.UNSORTED
            || areIn(chunk)
            || held(chunk) < entry.rowCount());
  }

  /** What the catalog is to say of a chunk that is converted now. */
  public CompressedChunkEntry none(ChunkRelation chunk, long plainBytes, Columnstore settings) {
    return new CompressedChunkEntry(
        chunk.oid(),
        chunk.table().oid(),
        plainBytes,
        settings,
        held(chunk),
        hasUnsealed(chunk),
        CompressedChunkEntry.Load.NONE);
  }

  private boolean hasUnsealed(ChunkRelation chunk) {
    return isOpen(chunk) || tables.size(chunk.info().chunkId()).hotBytes() > 0;
  }

  private boolean isOpen(ChunkRelation chunk) {
    return tables.hasOpenChanges(chunk.info().chunkId(), snapshot);
  }

  /** The rows that a chunk holds, deleted ones too: every INSERT and UPDATE adds to them. */
  private long held(ChunkRelation chunk) {
    TableAccess.ChunkSize size = tables.size(chunk.info().chunkId());
    long live = isOpen(chunk) ? Math.max(size.rowCount(), count(chunk)) : size.rowCount();
    return live + size.deletedCount();
  }

  private long count(ChunkRelation chunk) {
    long chunkId = chunk.info().chunkId();
    var request =
        new ScanRequest(
            catalog.storageSchema(chunk.table()),
            new int[0],
            snapshot,
            List.of(),
            List.of(chunkId));
    long count = 0;
    for (Split split : tables.splits(request)) {
      try (ScanCursor cursor = tables.open(request, split)) {
        while (cursor.next()) {
          count += cursor.visibleCount();
        }
      }
    }
    return count;
  }
}
