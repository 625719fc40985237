package org.orrery.sql.pgcatalog;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkEntry;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TableAccess;

/** The chunks that a query's snapshot sees, for catalogs. */
public final class VisibleChunks {

  private VisibleChunks() {}

  /** The chunks of all hypertables, by hypertable and range. */
  public static List<ChunkRelation> all(EvaluationContext context) {
    var chunks = new ArrayList<ChunkRelation>();
    for (TableEntry table : SessionInfo.of(context).catalog().hypertables()) {
      chunks.addAll(of(context, table));
    }
    return chunks;
  }

  /** The chunks of a hypertable, by range. */
  public static List<ChunkRelation> of(EvaluationContext context, TableEntry table) {
    ExecutionContext execution = context.session(ExecutionContext.class);
    return of(SessionInfo.of(context).catalog(), execution.access(), execution.snapshot(), table);
  }

  /** The chunks of a hypertable that a snapshot sees, by range. */
  public static List<ChunkRelation> of(
      Catalog catalog, TableAccess tables, Snapshot snapshot, TableEntry table) {
    var chunks = new ArrayList<ChunkRelation>();
    for (ChunkInfo info : tables.chunks(table.storageId(), snapshot)) {
      ChunkRelation chunk = catalog.chunk(info);
      if (chunk != null) {
        chunks.add(chunk);
      }
    }
    List<ChunkEntry> entries = ChunkEntry.ofTable(catalog, table.oid());
    if (!entries.isEmpty()) {
      // Storage lists only the chunks that have had rows.
      Set<Integer> listed = chunks.stream().map(ChunkRelation::oid).collect(Collectors.toSet());
      for (ChunkEntry entry : entries) {
        ChunkRelation chunk = listed.contains(entry.oid()) ? null : catalog.chunkOf(entry.oid());
        if (chunk != null) {
          chunks.add(chunk);
        }
      }
      chunks.sort(Comparator.comparingLong(each -> each.info().rangeStart()));
    }
    return chunks;
  }

  /**
   * The chunks that some OIDs and names refer to, directly or through an index or a row type.
   *
   * @param withChildren whether the OID of a hypertable means its chunks
   */
  static List<ChunkRelation> named(
      EvaluationContext context, List<Object> values, boolean withChildren) {
    Catalog catalog = SessionInfo.of(context).catalog();
    var chunks = new TreeMap<Long, ChunkRelation>();
    for (Object value : values) {
      if (value instanceof Long oid
          && catalog.relation(oid.intValue()) instanceof TableEntry table
          && table.hypertable() != null
          && withChildren) {
        of(context, table).forEach(each -> chunks.put(each.info().chunkId(), each));
      }
      List<ChunkRelation> found =
          switch (value) {
            case Long oid ->
                IntStream.of(oid.intValue(), RowTypes.relationOid(oid.intValue()))
                    .distinct()
                    .mapToObj(catalog::chunkOf)
                    .filter(Objects::nonNull)
                    .toList();
            case byte[] name -> catalog.chunksOf(new String(name, StandardCharsets.UTF_8));
            default -> List.of();
          };
      found.forEach(each -> chunks.put(each.info().chunkId(), each));
    }
    return List.copyOf(chunks.values());
  }
}
