package org.orrery.sql.pgcatalog;

import java.util.ArrayList;
import java.util.List;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.CompressedChunkEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.storage.api.ChunkInfo;

/** TimescaleDB's bits for the state of a chunk. */
public final class ChunkStatus {

  private static final int COMPRESSED = 1;
  private static final int UNORDERED = 2;
  private static final int FROZEN = 4;
  private static final int PARTIAL = 8;

  private ChunkStatus() {}

  /** Whether a chunk was converted to the columnstore. */
  public static boolean isCompressed(EvaluationContext context, ChunkInfo chunk) {
    Catalog catalog = SessionInfo.of(context).catalog();
    return catalog.compressedChunk(catalog.chunkOid(chunk.chunkId())) != null;
  }

  /** Frozen, converted to the columnstore, and with rows that came later. */
  public static int of(EvaluationContext context, ChunkInfo chunk) {
    return columnstore(context, chunk) | (isFrozen(context, chunk) ? FROZEN : 0);
  }

  private static boolean isFrozen(EvaluationContext context, ChunkInfo chunk) {
    ChunkRelation relation = SessionInfo.of(context).catalog().chunk(chunk);
    return relation != null && relation.hypertable().frozen().contains(chunk.chunkId());
  }

  private static int columnstore(EvaluationContext context, ChunkInfo chunk) {
    Catalog catalog = SessionInfo.of(context).catalog();
    CompressedChunkEntry entry = catalog.compressedChunk(catalog.chunkOid(chunk.chunkId()));
    ChunkRelation relation = entry == null ? null : catalog.chunk(chunk);
    if (entry == null || relation == null) {
      return 0;
    }
    ExecutionContext execution = context.session(ExecutionContext.class);
    boolean isPartial =
        new LateRows(catalog, execution.access(), execution.snapshot()).areIn(relation);
    return COMPRESSED
        | (isPartial ? PARTIAL : 0)
        | (entry.load() == CompressedChunkEntry.Load.UNSORTED ? UNORDERED : 0);
  }

  /** The names of the bits that are set. */
  public static List<String> labels(int status) {
    var labels = new ArrayList<String>();
    if ((status & COMPRESSED) != 0) {
      labels.add("COMPRESSED");
    }
    if ((status & UNORDERED) != 0) {
      labels.add("UNORDERED");
    }
    if ((status & FROZEN) != 0) {
      labels.add("FROZEN");
    }
    if ((status & PARTIAL) != 0) {
      labels.add("PARTIAL");
    }
    return labels;
  }
}
