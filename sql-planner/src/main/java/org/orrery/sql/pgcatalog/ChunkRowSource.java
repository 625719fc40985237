package org.orrery.sql.pgcatalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkCatalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.RowSource;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * Rows of the catalog, then rows for chunks. Chunks are looked up by the OIDs and names asked for.
 * Only a query for all chunks of their schema gets them all, some at a time.
 */
public final class ChunkRowSource implements RowSource {

  /** Chunks described at once. */
  private static final int PART = 256;

  private final RowSource ofCatalog;
  private final RelationShape shape;
  private final Fillers.ChunkFiller filler;
  private final List<Integer> keys;

  public ChunkRowSource(RowSource ofCatalog, RelationShape shape, Fillers.OfChunks chunks) {
    this.ofCatalog = ofCatalog;
    this.shape = shape;
    this.filler = chunks.filler();
    this.keys = chunks.keys().stream().map(shape::position).toList();
  }

  @Override
  public void produce(EvaluationContext context, Consumer<Batch> output) {
    produce(context, Wanted.ALL, output);
  }

  @Override
  public void produce(EvaluationContext context, Wanted wanted, Consumer<Batch> output) {
    ofCatalog.produce(context, wanted, output);
    SessionInfo session = SessionInfo.of(context);
    Catalog catalog = session.catalog();
    var sieve = new ChunkSieve(session, shape, wanted);
    if (!sieve.passesAny()) {
      return;
    }
    List<ChunkRelation> chunks =
        chunks(context, wanted.ranges()).stream().filter(sieve::passes).toList();
    // With ranges of OIDs, a filler would leave the chunks out.
    var columns = new Wanted(List.of(), Map.of(), false, wanted.isRead());
    for (int from = 0; from < chunks.size(); from += PART) {
      context.checkCancelled();
      List<ChunkRelation> part = chunks.subList(from, Math.min(from + PART, chunks.size()));
      var writer = new RowWriter(shape, columns);
      filler.fill(
          context,
          new ChunkCatalog(catalog, part, context.session(ExecutionContext.class).access()),
          writer);
      writer.give(output);
    }
  }

  private List<ChunkRelation> chunks(EvaluationContext context, List<ColumnRange> wanted) {
    for (ColumnRange range : wanted) {
      List<Object> values = keys.contains(range.column()) ? values(range) : null;
      if (values != null) {
        return VisibleChunks.named(context, values, shape.name().equals("pg_inherits"));
      }
    }
    return VisibleChunks.all(context);
  }

  /** The values of a range when they are known; else null. */
  static @Nullable List<Object> values(ColumnRange range) {
    if (range.anyOf() != null) {
      return range.anyOf();
    }
    Object low = range.low();
    boolean isOne = low != null && Objects.deepEquals(low, range.high());
    return isOne ? new ArrayList<>(List.of(low)) : null;
  }
}
