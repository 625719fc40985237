package org.orrery.sql.pgcatalog.timescale;

import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.CompressedChunkEntry;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.VisibleChunks;
import org.orrery.sql.timeseries.hypertable.RelationSize;
import org.orrery.storage.api.TableAccess;

/** Sizes of chunks as TimescaleDB's internal views have them. */
final class SizeViews {

  private static final String INTERNAL = "_timescaledb_internal.";
  private static final String CATALOG = "_timescaledb_catalog.";

  private SizeViews() {}

  static void addTo(Fillers to) {
    to.session(
        INTERNAL + "hypertable_chunk_local_size",
        (context, rows) -> forEachChunk(context, SizeViews::localSize, rows));
    to.session(
        INTERNAL + "compressed_chunk_stats",
        (context, rows) -> forEachChunk(context, SizeViews::statistics, rows));
    to.session(
        CATALOG + "compression_chunk_size",
        (context, rows) -> forEachChunk(context, SizeViews::converted, rows));
    to.catalog(CATALOG + "metadata", SizeViews::metadata);
  }

  /** A chunk, how big it is, and its state of conversion: null for none. */
  private record Sized(
      String schema,
      ChunkRelation chunk,
      TableAccess.ChunkSize size,
      long indexBytes,
      @Nullable CompressedChunkEntry converted) {

    RowWriter named(RowWriter rows) {
      return rows.row()
          .set("hypertable_schema", schema)
          .set("hypertable_name", chunk.table().name())
          .set("chunk_schema", chunk.schemaName())
          .set("chunk_name", chunk.name());
    }
  }

  @FunctionalInterface
  private interface Writer {
    void write(Sized chunk, RowWriter rows);
  }

  private static void forEachChunk(EvaluationContext context, Writer writer, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    ExecutionContext execution = context.session(ExecutionContext.class);
    TableAccess access = execution.access();
    for (HypertableViews.Entry entry : HypertableViews.wanted(catalog, rows)) {
      for (ChunkRelation chunk : VisibleChunks.of(context, entry.table())) {
        context.checkCancelled();
        writer.write(
            new Sized(
                entry.schema(),
                chunk,
                access.size(chunk.info().chunkId()),
                RelationSize.of(context, entry.table(), chunk.info()).indexBytes(),
                catalog.compressedChunk(chunk.oid())),
            rows);
      }
    }
  }

  private static void localSize(Sized chunk, RowWriter rows) {
    boolean isConverted = chunk.converted() != null;
    long sealed = chunk.size().segmentBytes();
    long bytes = chunk.size().hotBytes() + (isConverted ? 0 : sealed);
    long indexBytes = isConverted ? 0 : chunk.indexBytes();
    chunk
        .named(rows)
        .set("hypertable_id", chunk.chunk().hypertable().id())
        .set("chunk_id", chunk.chunk().info().number())
        .set("total_bytes", bytes + indexBytes)
        .set("heap_bytes", bytes)
        .set("index_bytes", indexBytes)
        .set("toast_bytes", 0)
        .set("compressed_total_size", isConverted ? sealed + chunk.indexBytes() : 0)
        .set("compressed_heap_size", isConverted ? sealed : 0)
        .set("compressed_index_size", isConverted ? chunk.indexBytes() : 0)
        .set("compressed_toast_size", 0);
  }

  private static void statistics(Sized chunk, RowWriter rows) {
    if (!chunk.chunk().hypertable().columnstore().isEnabled()) {
      return;
    }
    CompressedChunkEntry converted = chunk.converted();
    chunk.named(rows).set("compression_status", converted == null ? "Uncompressed" : "Compressed");
    if (converted != null) {
      sizes(chunk, converted, rows)
          .set("uncompressed_total_size", converted.plainBytes())
          .set("compressed_total_size", chunk.size().segmentBytes());
    }
  }

  private static RowWriter sizes(Sized chunk, CompressedChunkEntry converted, RowWriter rows) {
    return rows.set("uncompressed_heap_size", converted.plainBytes())
        .set("uncompressed_index_size", 0)
        .set("uncompressed_toast_size", 0)
        .set("compressed_heap_size", chunk.size().segmentBytes())
        .set("compressed_index_size", 0)
        .set("compressed_toast_size", 0);
  }

  private static void converted(Sized chunk, RowWriter rows) {
    CompressedChunkEntry converted = chunk.converted();
    if (converted != null) {
      long id = chunk.chunk().info().number();
      rows.row().set("chunk_id", id).set("compressed_chunk_id", id);
      sizes(chunk, converted, rows)
          .set(
              "numrows_pre_compression",
              converted.rowCount() < 0 ? chunk.size().rowCount() : converted.rowCount());
    }
  }

  private static void metadata(Catalog catalog, RowWriter rows) {
    ExtensionEntry extension = catalog.extension(AvailableExtension.TIMESCALEDB.sqlName());
    if (extension != null) {
      put(rows, "timescaledb_version", extension.version());
      put(rows, "uuid", extension.uuid());
      put(rows, "exported_uuid", extension.exportedUuid());
      put(rows, "install_timestamp", created(extension));
    }
  }

  private static void put(RowWriter rows, String key, String value) {
    rows.row().set("key", key).set("value", value).set("include_in_telemetry", true);
  }

  private static String created(ExtensionEntry extension) {
    Vector vector = Vector.of(BuiltinTypes.TIMESTAMPTZ.kind(), extension.createdMicros());
    var text = new ByteSink(32);
    BuiltinTypes.TIMESTAMPTZ.codec().formatText(vector, 0, FormatSettings.DEFAULT, text);
    return text.toString();
  }
}
