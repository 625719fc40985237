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
        || (entry.rowCount() >= 0 && count(chunk) > entry.rowCount());
  }

  /** Whether converting a converted chunk again has work to do: it has late or unsorted rows. */
  public boolean needConversion(ChunkRelation chunk) {
    CompressedChunkEntry entry = catalog.compressedChunk(chunk.oid());
    return entry != null && (entry.load() == CompressedChunkEntry.Load.UNSORTED || areIn(chunk));
  }

  /** What the catalog is to say of a chunk that is converted now. */
  public CompressedChunkEntry none(ChunkRelation chunk, long plainBytes, Columnstore settings) {
    return new CompressedChunkEntry(
        chunk.oid(),
        chunk.table().oid(),
        plainBytes,
        settings,
        count(chunk),
        hasUnsealed(chunk),
        CompressedChunkEntry.Load.NONE);
  }

  private boolean hasUnsealed(ChunkRelation chunk) {
    return isOpen(chunk) || tables.size(chunk.info().chunkId()).hotBytes() > 0;
  }

  private boolean isOpen(ChunkRelation chunk) {
    return tables.hasOpenChanges(chunk.info().chunkId(), snapshot);
  }

  private long count(ChunkRelation chunk) {
    long chunkId = chunk.info().chunkId();
    if (!isOpen(chunk)) {
      return tables.size(chunkId).rowCount();
    }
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
