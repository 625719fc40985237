package org.orrery.sql.pgcatalog.timescale;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Interval;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AttachedTablespaceEntry;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkIndexes;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ChunkSlices;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.DistributionEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.PartitioningFunction;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.Dimension;
import org.orrery.sql.catalog.TableEntry.Hypertable;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.pgcatalog.ChunkStatus;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.VisibleChunks;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.timeseries.hypertable.ColumnRanges;
import org.orrery.sql.timeseries.hypertable.DataNodes;
import org.orrery.storage.api.ChunkInfo;

/** Hypertables, their time dimensions and their chunks. */
public final class HypertableViews {

  private static final String INFORMATION = "timescaledb_information.";
  private static final String CATALOG = "_timescaledb_catalog.";

  private static final List<String> ALGORITHMS =
      List.of("none", "array", "dictionary", "gorilla", "deltadelta", "bool", "null", "uuid");

  private HypertableViews() {}

  /** A table that is a hypertable. */
  record Entry(TableEntry table, Hypertable hypertable, String schema) {

    /** The time column. */
    ColumnEntry column() {
      return table.column(hypertable.timeColumn());
    }

    /** What time is: the time column, or values made of it. */
    ColumnEntry time() {
      return table.valuesOf(hypertable.time());
    }

    /** All dimensions, time first. */
    List<Dimension> dimensions() {
      return hypertable.dimensions();
    }

    /** Whether time is a plain number. */
    boolean isInteger() {
      return isInteger(time());
    }

    static boolean isInteger(ColumnEntry column) {
      SqlType type = column.type();
      return type.isInteger();
    }
  }

  /** Adds all. */
  public static void addTo(Fillers to) {
    to.session(INFORMATION + "hypertables", HypertableViews::hypertables);
    to.session(INFORMATION + "chunks", HypertableViews::chunks);
    to.catalog(INFORMATION + "dimensions", HypertableViews::dimensions);
    to.catalog(CATALOG + "hypertable", HypertableViews::catalogHypertables);
    to.catalog(CATALOG + "dimension", HypertableViews::catalogDimensions);
    to.session(CATALOG + "chunk", HypertableViews::catalogChunks);
    to.session(CATALOG + "dimension_slice", HypertableViews::catalogSlices);
    to.session(CATALOG + "chunk_constraint", HypertableViews::catalogConstraints);
    to.catalog(CATALOG + "tablespace", HypertableViews::tablespaces);
    ColumnstoreViews.addTo(to);
    AggregateViews.addTo(to);
    JobViews.addTo(to);
    SizeViews.addTo(to);
    DataNodeViews.addTo(to);
    ColumnRanges.addTo(to);
    to.catalog(CATALOG + "compression_algorithm", HypertableViews::algorithms);
  }

  static List<Entry> hypertables(Catalog catalog) {
    return catalog.hypertables().stream()
        .map(
            table ->
                new Entry(
                    table,
                    Objects.requireNonNull(table.hypertable()),
                    SqlNames.schema(catalog, table.schemaOid())))
        .toList();
  }

  /** The hypertables that are asked for by {@code hypertable_name}, perhaps among others. */
  static List<Entry> wanted(Catalog catalog, RowWriter rows) {
    return hypertables(catalog).stream()
        .filter(entry -> rows.wants("hypertable_name", entry.table().name()))
        .toList();
  }

  private static List<ChunkRelation> chunksOf(EvaluationContext context, Entry entry) {
    return VisibleChunks.of(context, entry.table());
  }

  static RowWriter named(RowWriter rows, Entry entry) {
    return rows.row()
        .set("hypertable_schema", entry.schema())
        .set("hypertable_name", entry.table().name());
  }

  private static void hypertables(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    DataNodes nodes = DataNodes.of(context);
    for (Entry entry : wanted(catalog, rows)) {
      if (catalog.aggregateKeptIn(entry.table().oid()) != null) {
        continue;
      }
      named(rows, entry)
          .set("owner", SqlNames.role(catalog, entry.table().ownerOid()))
          .set("num_dimensions", entry.dimensions().size())
          .set("num_chunks", rows.reads("num_chunks") ? chunksOf(context, entry).size() : 0)
          .set("compression_enabled", entry.hypertable().columnstore().isEnabled())
          .set("tablespaces", attached(catalog, entry))
          .set("primary_dimension", entry.column().name())
          .set("primary_dimension_type", entry.column().type().oid());
      DistributionEntry distribution = DistributionEntry.of(catalog, entry.table());
      rows.set("is_distributed", nodes.isDistributed(distribution));
      if (nodes.isDistributed(distribution)) {
        rows.set("replication_factor", nodes.copies(distribution))
            .set("data_nodes", nodes.attached(distribution));
      }
    }
  }

  /** The names of a hypertable's tablespaces; null for none. */
  private static @Nullable List<String> attached(Catalog catalog, Entry entry) {
    List<TablespaceEntry> all = AttachedTablespaceEntry.of(catalog, entry.table().oid());
    return all.isEmpty() ? null : all.stream().map(TablespaceEntry::name).toList();
  }

  private static void tablespaces(Catalog catalog, RowWriter rows) {
    int id = 0;
    for (Entry entry : hypertables(catalog)) {
      for (TablespaceEntry each : AttachedTablespaceEntry.of(catalog, entry.table().oid())) {
        rows.row()
            .set("id", ++id)
            .set("hypertable_id", entry.hypertable().id())
            .set("tablespace_name", each.name());
      }
    }
  }

  private static void chunks(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    DataNodes nodes = DataNodes.of(context);
    for (Entry entry : wanted(catalog, rows)) {
      boolean isDistributed = nodes.isDistributed(DistributionEntry.of(catalog, entry.table()));
      for (ChunkRelation relation : chunksOf(context, entry)) {
        if (!rows.wants("chunk_name", relation.name())) {
          continue;
        }
        ChunkInfo chunk = relation.info();
        ChunkSlices.Named time = ChunkSlices.of(relation).getFirst();
        String unit = entry.isInteger() ? "_integer" : "";
        named(rows, entry)
            .set("chunk_schema", relation.schemaName())
            .set("chunk_name", relation.name())
            .set("primary_dimension", entry.column().name())
            .set("primary_dimension_type", entry.column().type().oid())
            .set("range_start" + unit, internal(time, time.start()))
            .set("range_end" + unit, internal(time, time.end()))
            .set("is_compressed", ChunkStatus.isCompressed(context, chunk))
            .set("chunk_tablespace", TablespaceEntry.nameOf(catalog, relation.oid()))
            .set("chunk_creation_time", chunk.createdMicros())
            .set("data_nodes", isDistributed ? nodes.keepers(chunk) : null);
      }
    }
  }

  /** A bound as TimescaleDB's catalog has it: dates in µs too, open where those do not reach. */
  private static long internal(ChunkSlices.Named slice, long bound) {
    if (slice.boundType() != BuiltinTypes.DATE) {
      return bound;
    }
    long daysMax = Long.MAX_VALUE / Dates.MICROS_PER_DAY;
    return bound > daysMax
        ? Long.MAX_VALUE
        : bound < -daysMax ? Long.MIN_VALUE : bound * Dates.MICROS_PER_DAY;
  }

  private static void dimensions(Catalog catalog, RowWriter rows) {
    for (Entry entry : hypertables(catalog)) {
      int number = 0;
      for (Dimension dimension : entry.dimensions()) {
        number++;
        ColumnEntry column = entry.table().column(dimension.column());
        named(rows, entry)
            .set("dimension_number", number)
            .set("column_name", column.name())
            .set("column_type", column.type().oid())
            .set("dimension_type", dimension.isSpace() ? "Space" : "Time");
        if (dimension.isSpace()) {
          rows.set("num_partitions", dimension.partitions());
        } else if (Entry.isInteger(entry.table().valuesOf(dimension))) {
          rows.set("integer_interval", dimension.interval());
          FunctionDef now = number == 1 ? integerNow(catalog, entry) : null;
          rows.set("integer_now_func", now == null ? null : now.name());
        } else {
          rows.set("time_interval", interval(dimension.interval()));
        }
      }
    }
  }

  private static @Nullable FunctionDef integerNow(Catalog catalog, Entry entry) {
    int oid = entry.hypertable().integerNow();
    return oid == 0 ? null : catalog.functions().function(oid);
  }

  static Interval interval(long micros) {
    return new Interval(0, (int) (micros / Dates.MICROS_PER_DAY), micros % Dates.MICROS_PER_DAY);
  }

  /** Encoded rows stay where they are: what names their hypertable and chunk names itself. */
  private static void catalogHypertables(Catalog catalog, RowWriter rows) {
    for (Entry entry : hypertables(catalog)) {
      Hypertable hypertable = entry.hypertable();
      boolean isEncoded = hypertable.columnstore().isEnabled();
      DistributionEntry distribution = DistributionEntry.of(catalog, entry.table());
      rows.row()
          .set("id", hypertable.id())
          .set("schema_name", entry.schema())
          .set("table_name", entry.table().name())
          .set("associated_schema_name", hypertable.chunkSchema())
          .set("associated_table_prefix", hypertable.chunkPrefix())
          .set("num_dimensions", entry.dimensions().size())
          .set("chunk_sizing_func_schema", "_timescaledb_functions")
          .set("chunk_sizing_func_name", "calculate_chunk_interval")
          .set("chunk_target_size", 0)
          .set("compression_state", isEncoded ? 1 : 0)
          .set("compressed_hypertable_id", isEncoded ? hypertable.id() : null)
          .set("status", 0)
          .set("replication_factor", distribution.isDeclared() ? distribution.factor() : null);
    }
  }

  /** The algorithms of TimescaleDB's columnstore, by the numbers that its data has. */
  private static void algorithms(Catalog catalog, RowWriter rows) {
    for (int id = 0; id < ALGORITHMS.size(); id++) {
      rows.row()
          .set("id", id)
          .set("version", 1)
          .set("name", "COMPRESSION_ALGORITHM_" + ALGORITHMS.get(id).toUpperCase(Locale.ROOT))
          .set("description", ALGORITHMS.get(id));
    }
  }

  private static void catalogDimensions(Catalog catalog, RowWriter rows) {
    for (Entry entry : hypertables(catalog)) {
      for (Dimension dimension : entry.dimensions()) {
        ColumnEntry column = entry.table().column(dimension.column());
        rows.row()
            .set("id", dimension.id())
            .set("hypertable_id", entry.hypertable().id())
            .set("column_name", column.name())
            .set("column_type", column.type().oid())
            .set("aligned", !dimension.isSpace());
        if (dimension.isSpace()) {
          rows.set("num_slices", dimension.partitions())
              .set("partitioning_func_schema", "_timescaledb_functions")
              .set("partitioning_func", "get_partition_hash");
        } else {
          long encoded =
              dimension.oid() == 0 ? entry.hypertable().columnstore().chunkInterval() : 0;
          rows.set("interval_length", dimension.interval())
              .set("compress_interval_length", encoded == 0 ? null : encoded);
        }
        PartitioningFunction function = dimension.function();
        boolean isOfUuid = !dimension.isSpace() && column.type() == BuiltinTypes.UUID;
        if (function != null && !isOfUuid) {
          FunctionDef def = catalog.functions().function(function.oid());
          rows.set("partitioning_func_schema", def == null ? function.qualifier() : def.schema())
              .set("partitioning_func", def == null ? function.name() : def.name());
        }
        FunctionDef now = dimension.oid() == 0 ? integerNow(catalog, entry) : null;
        if (now != null) {
          rows.set("integer_now_func_schema", now.schema()).set("integer_now_func", now.name());
        }
      }
    }
  }

  private static void catalogChunks(EvaluationContext context, RowWriter rows) {
    for (Entry entry : hypertables(SessionInfo.of(context).catalog())) {
      if (!rows.wants("hypertable_id", entry.hypertable().id())) {
        continue;
      }
      for (ChunkRelation relation : chunksOf(context, entry)) {
        ChunkInfo chunk = relation.info();
        rows.row()
            .set("id", chunk.number())
            .set("hypertable_id", entry.hypertable().id())
            .set("schema_name", relation.schemaName())
            .set("table_name", relation.name())
            .set(
                "compressed_chunk_id",
                ChunkStatus.isCompressed(context, chunk) ? chunk.number() : null)
            .set("dropped", false)
            .set("status", ChunkStatus.of(context, chunk))
            .set("osm_chunk", false)
            .set("creation_time", chunk.createdMicros());
      }
    }
  }

  private static void catalogSlices(EvaluationContext context, RowWriter rows) {
    for (Entry entry : hypertables(SessionInfo.of(context).catalog())) {
      for (ChunkRelation chunk : chunksOf(context, entry)) {
        for (ChunkSlices.Named slice : ChunkSlices.of(chunk)) {
          rows.row()
              .set("id", slice.id())
              .set("chunk_id", chunk.info().number())
              .set("dimension_id", slice.dimension().id())
              .set("range_start", internal(slice, slice.start()))
              .set("range_end", internal(slice, slice.end()));
        }
      }
    }
  }

  private static void inherited(RowWriter rows, ChunkRelation chunk, String name, String ofTable) {
    rows.row()
        .set("chunk_id", chunk.info().number())
        .set("constraint_name", name)
        .set("hypertable_constraint_name", ofTable);
  }

  /** The chunks' bounds, then their parts of the hypertable's keys. */
  private static void catalogConstraints(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    for (Entry entry : hypertables(catalog)) {
      for (ChunkRelation chunk : chunksOf(context, entry)) {
        for (ChunkSlices.Named slice : ChunkSlices.of(chunk)) {
          rows.row()
              .set("chunk_id", chunk.info().number())
              .set("dimension_slice_id", slice.id())
              .set("constraint_name", slice.constraintName());
        }
        for (IndexEntry index : catalog.indexes(chunk.oid())) {
          IndexEntry whole = ChunkIndexes.whole(catalog, chunk, index);
          if (whole != null && whole.constraintOid() != 0) {
            inherited(rows, chunk, index.name(), whole.name());
          }
        }
        for (ForeignKeyEntry key : catalog.foreignKeys(entry.table().oid())) {
          inherited(rows, chunk, key.name(), key.name());
        }
      }
    }
  }
}
