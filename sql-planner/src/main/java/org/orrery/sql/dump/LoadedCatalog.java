package org.orrery.sql.dump;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.session.TransactionAccess;

/** The rows of the extension's catalog that a dump has brought, as they were when it was read. */
record LoadedCatalog(
    List<LoadedRow> hypertables,
    List<LoadedRow> dimensions,
    Map<Long, List<LoadedRow>> slicesOfChunks,
    List<LoadedRow> chunks,
    List<LoadedRow> settings,
    List<LoadedRow> aggregates) {

  /** {@code compression_state} of a hypertable that holds another one's encoded rows. */
  private static final long INTERNAL = 2;

  static LoadedCatalog read(TransactionAccess session) {
    return new LoadedCatalog(
        rows(session, DumpedCatalog.HYPERTABLE, "id"),
        rows(session, DumpedCatalog.DIMENSION, "id"),
        slicesOfChunks(session),
        rows(session, DumpedCatalog.CHUNK, "id").stream()
            .filter(chunk -> !chunk.isTrue("dropped"))
            .toList(),
        rows(session, DumpedCatalog.COMPRESSION_SETTINGS, "relid"),
        rows(session, DumpedCatalog.CONTINUOUS_AGG, "mat_hypertable_id"));
  }

  /** The slices of each chunk, by the chunk's number. */
  private static Map<Long, List<LoadedRow>> slicesOfChunks(TransactionAccess session) {
    var byId = new HashMap<Long, LoadedRow>();
    var byChunk = new HashMap<Long, List<LoadedRow>>();
    for (LoadedRow slice : rows(session, DumpedCatalog.DIMENSION_SLICE, "id")) {
      if (slice.has("chunk_id")) {
        byChunk.computeIfAbsent(slice.number("chunk_id"), _ -> new ArrayList<>()).add(slice);
      } else {
        byId.put(slice.number("id"), slice);
      }
    }
    // Slices had many chunks before 2.25.
    for (LoadedRow constraint : rows(session, DumpedCatalog.CHUNK_CONSTRAINT, "chunk_id")) {
      LoadedRow slice = byId.get(constraint.number("dimension_slice_id"));
      if (slice != null) {
        byChunk.computeIfAbsent(constraint.number("chunk_id"), _ -> new ArrayList<>()).add(slice);
      }
    }
    return byChunk;
  }

  /** The loaded rows of one of its relations, ordered by a column. */
  static List<LoadedRow> rows(TransactionAccess session, DumpedCatalog relation, String key) {
    TableEntry table = table(session, relation);
    return table == null ? List.of() : LoadedRow.all(session, table, key);
  }

  /** The rows that one of its further relations has about a hypertable. */
  static List<LoadedRow> about(
      TransactionAccess session, DumpedCatalog relation, LoadedRow hypertable) {
    return of(rows(session, relation, "id"), "hypertable_id", hypertable.number("id"));
  }

  /** Where the rows of one of its relations are; null when no dump is being loaded. */
  static @Nullable TableEntry table(TransactionAccess session, DumpedCatalog relation) {
    return session.catalog().relation(SystemSchemas.TIMESCALEDB_CACHE, relation.relation())
            instanceof TableEntry table
        ? table
        : null;
  }

  /** Whether a hypertable is the one behind another one's columnstore. */
  static boolean isInternal(LoadedRow hypertable) {
    return hypertable.number("compression_state") == INTERNAL;
  }

  List<LoadedRow> dimensionsOf(LoadedRow hypertable) {
    return of(dimensions, "hypertable_id", hypertable.number("id"));
  }

  List<LoadedRow> chunksOf(LoadedRow hypertable) {
    return of(chunks, "hypertable_id", hypertable.number("id"));
  }

  /** The slice of a dimension that a chunk has; null when it has all of it. */
  @Nullable LoadedRow slice(LoadedRow chunk, LoadedRow dimension) {
    List<LoadedRow> slices = slicesOfChunks.getOrDefault(chunk.number("id"), List.of());
    return of(slices, "dimension_id", dimension.number("id")).stream().findFirst().orElse(null);
  }

  private static List<LoadedRow> of(List<LoadedRow> rows, String column, long value) {
    return rows.stream().filter(row -> row.number(column) == value).toList();
  }

  /** The table of a chunk or hypertable; null when there is none now. */
  static @Nullable TableEntry table(TransactionAccess session, LoadedRow row) {
    SchemaEntry schema = session.catalog().schema(row.text("schema_name"));
    Relation relation =
        schema == null ? null : session.catalog().relation(schema.oid(), row.text("table_name"));
    return relation instanceof TableEntry table ? table : null;
  }

  /** The chunk of a table's that an encoded one belongs to; null when the dump does not say it. */
  @Nullable LoadedRow chunkOfEncoded(LoadedRow encoded) {
    for (LoadedRow chunk : chunks) {
      boolean isNamed =
          settings.stream()
              .anyMatch(
                  each -> each.names("compress_relid", encoded) && each.names("relid", chunk));
      if (isNamed || chunk.number("compressed_chunk_id") == encoded.number("id")) {
        return chunk;
      }
    }
    return null;
  }
}
