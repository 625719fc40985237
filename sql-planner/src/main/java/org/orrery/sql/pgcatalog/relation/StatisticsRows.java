package org.orrery.sql.pgcatalog.relation;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableAnalysis;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.ReadableColumns;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionDirectory;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.statistics.CallCounters;
import org.orrery.sql.statistics.DatabaseCounters;
import org.orrery.sql.statistics.ReadCounters;
import org.orrery.sql.statistics.RowCounters;
import org.orrery.sql.statistics.ServerStatistics;
import org.orrery.sql.statistics.SessionCounters;
import org.orrery.sql.statistics.SessionCounters.Count;
import org.orrery.sql.statistics.TransactionCounters;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.DamagedSegment;
import org.orrery.storage.api.TableAccess;

/**
 * The rows of {@code pg_stat_database} and of the statistics views of tables. Counts begin with the
 * server; an uncounted figure is NULL. There are no shared buffers, so their reads and writes are
 * 0.
 */
final class StatisticsRows {

  private static final List<String> CONFLICTS =
      List.of("tablespace", "lock", "snapshot", "bufferpin", "deadlock");

  private static final String[] INDEX_KEYS = {"relid", "relname", "indexrelid", "indexrelname"};

  private StatisticsRows() {}

  static void addTo(Fillers to) {
    to.session("pg_catalog.pg_stat_database", StatisticsRows::databases);
    to.pg("pg_stat_database_conflicts", StatisticsRows::conflicts);
    to.session("pg_catalog.pg_stat_archiver", StatisticsRows::archiver);
    to.session("pg_catalog.pg_stat_bgwriter", StatisticsRows::writer);
    for (String part : List.of("wal", "recovery_prefetch")) {
      to.session("pg_catalog.pg_stat_" + part, (context, rows) -> uncounted(context, part, rows));
    }
    for (String whose : List.of("all", "user")) {
      to.session("pg_catalog.pg_stat_" + whose + "_indexes", StatisticsRows::indexes);
      to.describedChunks("pg_stat_" + whose + "_indexes", StatisticsRows::chunkIndexes, INDEX_KEYS);
      to.session("pg_catalog.pg_stat_" + whose + "_tables", StatisticsRows::tables);
      to.measuredChunks("pg_stat_" + whose + "_tables", StatisticsRows::chunks, "relid", "relname");
      to.session(
          "pg_catalog.pg_stat_xact_" + whose + "_tables", StatisticsRows::tablesInTransaction);
      to.described("pg_statio_" + whose + "_indexes", StatisticsRows::indexBlocks, INDEX_KEYS);
      to.described(
          "pg_statio_" + whose + "_tables", StatisticsRows::tableBlocks, "relid", "relname");
      to.pg("pg_statio_" + whose + "_sequences", StatisticsRows::sequenceBlocks);
    }
    to.session(
        "pg_catalog.pg_stat_user_functions",
        (context, rows) ->
            routines(context, context.session(DatabaseCounters.class).routines(), rows));
    to.session(
        "pg_catalog.pg_stat_xact_user_functions",
        (context, rows) ->
            routines(context, context.session(TransactionCounters.class).routines(), rows));
    to.session("pg_catalog.pg_stats", StatisticsRows::columns);
  }

  private static void databases(EvaluationContext context, RowWriter rows) {
    var statistics = context.session(ServerStatistics.class);
    var sessions = context.session(SessionDirectory.class).activities();
    Collection<DamagedSegment> damaged = context.session(TableAccess.class).damagedSegments();
    for (DatabaseEntry database : SessionInfo.of(context).catalog().databases()) {
      DatabaseCounters counters = statistics.database(database.oid());
      RowCounters written = counters.rows();
      rows.row()
          .set("datid", database.oid())
          .set("datname", database.name())
          .set(
              "numbackends",
              (int) sessions.stream().filter(each -> each.databaseOid() == database.oid()).count())
          .set("xact_commit", counters.committed())
          .set("xact_rollback", counters.rolledBack())
          .set("tup_returned", counters.scans().rows() + counters.lookups().rows())
          .set("tup_fetched", counters.lookups().rows())
          .set("tup_inserted", written.inserted())
          .set("tup_updated", written.updated())
          .set("tup_deleted", written.deleted())
          .set("conflicts", 0L)
          .set("deadlocks", counters.deadlocks())
          .set("blks_read", 0L)
          .set("blks_hit", 0L)
          .set("blk_read_time", 0.0)
          .set("blk_write_time", 0.0)
          .set("temp_files", counters.temporaryFiles())
          .set("temp_bytes", counters.temporaryBytes())
          .set("stats_reset", counters.beginMicros())
          // All databases share their files.
          .set("checksum_failures", (long) damaged.size());
      sessions(counters.sessions(), rows);
      damaged.stream()
          .mapToLong(DamagedSegment::foundMicros)
          .max()
          .ifPresent(last -> rows.set("checksum_last_failure", last));
    }
  }

  private static void sessions(SessionCounters counters, RowWriter row) {
    long active = counters.get(Count.ACTIVE_TIME);
    long idle = counters.get(Count.IDLE_IN_TRANSACTION_TIME);
    row.set("session_time", (active + idle + counters.get(Count.OTHER_TIME)) / 1e3)
        .set("active_time", active / 1e3)
        .set("idle_in_transaction_time", idle / 1e3)
        .set("sessions", counters.get(Count.BEGUN))
        .set("sessions_abandoned", counters.get(Count.ABANDONED))
        .set("sessions_fatal", counters.get(Count.FATAL))
        .set("sessions_killed", counters.get(Count.KILLED));
  }

  private static void routines(
      EvaluationContext context, Map<Integer, CallCounters> calls, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    calls.forEach(
        (oid, counters) -> {
          RoutineEntry routine = catalog.routine(oid);
          if (routine != null) {
            rows.row()
                .set("funcid", oid)
                .set("schemaname", SqlNames.schema(catalog, routine.schemaOid()))
                .set("funcname", routine.name())
                .set("calls", counters.calls())
                .set("total_time", counters.totalNanos() / 1e6)
                .set("self_time", counters.selfNanos() / 1e6);
          }
        });
  }

  /** There is no recovery that queries could be in the way of. */
  private static void conflicts(Catalog catalog, RowWriter rows) {
    for (DatabaseEntry database : catalog.databases()) {
      rows.row().set("datid", database.oid()).set("datname", database.name());
      for (String kind : CONFLICTS) {
        rows.set("confl_" + kind, 0L);
      }
    }
  }

  /** Nothing is archived. */
  private static void archiver(EvaluationContext context, RowWriter rows) {
    rows.row()
        .set("archived_count", 0L)
        .set("failed_count", 0L)
        .set("stats_reset", context.session(ServerStatistics.class).resetMicros("archiver"));
  }

  /** Nobody writes what others have changed; checkpoints of its own the server does not count. */
  private static void writer(EvaluationContext context, RowWriter rows) {
    var statistics = context.session(ServerStatistics.class);
    rows.row()
        .set("checkpoints_timed", 0L)
        .set("checkpoints_req", statistics.checkpoints())
        .set("checkpoint_write_time", 0.0)
        .set("checkpoint_sync_time", 0.0)
        .set("stats_reset", statistics.resetMicros("bgwriter"));
    for (String buffers : List.of("checkpoint", "clean", "backend", "backend_fsync", "alloc")) {
      rows.set("buffers_" + buffers, 0L);
    }
    rows.set("maxwritten_clean", 0L);
  }

  /** One row without counts. */
  private static void uncounted(EvaluationContext context, String part, RowWriter rows) {
    rows.row().set("stats_reset", context.session(ServerStatistics.class).resetMicros(part));
  }

  /** Large objects are in tables of the server's own. */
  private static boolean isOfUsers(TableEntry table) {
    return table.schemaOid() != SystemSchemas.PG_TOAST;
  }

  private static boolean isWanted(RowWriter rows, Catalog catalog, TableEntry table) {
    return rows.wants("relid", table.oid()) && rows.wants("relname", catalog, table);
  }

  /** An index names only wanted rows, so as many rows are fetched as it has found. */
  private static void indexes(EvaluationContext context, RowWriter rows) {
    DatabaseCounters counters = context.session(DatabaseCounters.class);
    Catalog catalog = SessionInfo.of(context).catalog();
    for (IndexEntry index : catalog.indexes()) {
      if (addIndex(catalog, index, rows)) {
        ReadCounters read = counters.lookupsBy(index.oid());
        rows.set("idx_scan", read.scans())
            .set("idx_tup_read", read.rows())
            .set("idx_tup_fetch", read.rows());
      }
    }
  }

  /** Look-ups are counted for the hypertable's index, not for its parts. */
  private static void chunkIndexes(Catalog chunks, RowWriter rows) {
    for (IndexEntry index : chunks.indexes()) {
      boolean _ = addIndex(chunks, index, rows);
    }
  }

  private static void indexBlocks(Catalog catalog, RowWriter rows) {
    for (IndexEntry index : catalog.indexes()) {
      if (addIndex(catalog, index, rows)) {
        rows.set("idx_blks_read", 0L).set("idx_blks_hit", 0L);
      }
    }
  }

  /** Begins the row of an index; false when it is on no user's table, or on a partitioned one. */
  private static boolean addIndex(Catalog catalog, IndexEntry index, RowWriter rows) {
    if (!(catalog.relation(index.tableOid()) instanceof TableEntry table)
        || !isOfUsers(table)
        || !isWanted(rows, catalog, table)
        || catalog.partitionKey(table.oid()) != null) {
      return false;
    }
    rows.row()
        .set("relid", table.oid())
        .set("indexrelid", index.oid())
        .set("schemaname", SqlNames.schema(catalog, table.schemaOid()))
        .set("relname", table.name())
        .set("indexrelname", index.name());
    return true;
  }

  /** What ANALYZE has found, of the columns that the role may read. */
  private static void columns(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    for (StorageSettingsEntry settings : catalog.all(StorageSettingsEntry.class)) {
      Relation relation = catalog.relation(settings.oid());
      TableAnalysis analysis = settings.analysis();
      if (relation == null
          || !rows.wants("tablename", catalog, relation)
          || (analysis.columns().isEmpty() && analysis.treeColumns().isEmpty())) {
        continue;
      }
      ReadableColumns readable = context.session(ReadableColumns.Source.class).of(relation.oid());
      boolean isHypertable = relation instanceof TableEntry table && table.hypertable() != null;
      for (ColumnEntry column : relation.columns()) {
        if (readable.areReadable(List.of(column.number()))) {
          addColumn(catalog, relation, column, analysis.columns(), isHypertable, rows);
          addColumn(catalog, relation, column, analysis.treeColumns(), true, rows);
        }
      }
    }
  }

  /** A column's row of {@code pg_stats}, if it is among the analyzed ones. */
  private static void addColumn(
      Catalog catalog,
      Relation relation,
      ColumnEntry column,
      List<TableAnalysis.Column> analyzed,
      boolean isInherited,
      RowWriter rows) {
    for (TableAnalysis.Column found : analyzed) {
      if (found.number() != column.number()) {
        continue;
      }
      rows.row()
          .set("schemaname", SqlNames.schema(catalog, relation.schemaOid()))
          .set("tablename", relation.name())
          .set("attname", column.name())
          .set("inherited", isInherited);
      addFigures(found, rows);
    }
  }

  /** The figures of a column or expression. */
  static void addFigures(TableAnalysis.Column found, RowWriter rows) {
    rows.set("null_frac", found.nulls())
        .set("avg_width", found.width())
        .set("n_distinct", found.distinct());
    TableAnalysis.Spread spread = found.spread();
    if (spread != null) {
      rows.set("most_common_vals", arrayText(spread.common()))
          .set("most_common_freqs", spread.shares().isEmpty() ? null : spread.shares())
          .set("histogram_bounds", arrayText(spread.bounds()))
          .set("correlation", Float.isNaN(spread.correlation()) ? null : spread.correlation());
    }
  }

  /** Values as the text of an array, which stands in for {@code anyarray}; null for none. */
  private static @Nullable String arrayText(List<String> values) {
    if (values.isEmpty()) {
      return null;
    }
    Vector array = Vector.allocate(BuiltinTypes.TEXT_ARRAY.kind(), 1);
    RowWriter.put(BuiltinTypes.TEXT_ARRAY, values, array, 0);
    var sink = new ByteSink(32);
    BuiltinTypes.TEXT_ARRAY.codec().formatText(array, 0, FormatSettings.DEFAULT, sink);
    return sink.toString();
  }

  private static void tableBlocks(Catalog catalog, RowWriter rows) {
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableEntry table && isOfUsers(table)) {
        rows.row()
            .set("relid", table.oid())
            .set("schemaname", SqlNames.schema(catalog, table.schemaOid()))
            .set("relname", table.name())
            .set("heap_blks_read", 0L)
            .set("heap_blks_hit", 0L);
        if (!catalog.indexes(table.oid()).isEmpty()) {
          rows.set("idx_blks_read", 0L).set("idx_blks_hit", 0L);
        }
      }
    }
  }

  private static void sequenceBlocks(Catalog catalog, RowWriter rows) {
    for (Relation relation : catalog.relations()) {
      if (relation instanceof SequenceEntry sequence) {
        rows.row()
            .set("relid", sequence.oid())
            .set("schemaname", SqlNames.schema(catalog, sequence.schemaOid()))
            .set("relname", sequence.name())
            .set("blks_read", 0L)
            .set("blks_hit", 0L);
      }
    }
  }

  private static void tables(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    ExecutionContext execution = context.session(ExecutionContext.class);
    DatabaseCounters counters = context.session(DatabaseCounters.class);
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableEntry table
          && isOfUsers(table)
          && isWanted(rows, catalog, table)) {
        // The rows of a hypertable are its chunks'.
        List<ChunkInfo> stored =
            table.hypertable() == null
                ? execution.access().chunks(table.storageId(), execution.snapshot())
                : List.of();
        addTable(execution.access(), catalog, table, stored, rows);
        RowCounters written = counters.table(table.oid());
        addCounts(counters.scansOf(table.oid()), written, rows);
        rows.set("n_mod_since_analyze", written.changedSinceAnalyze())
            .set("n_ins_since_vacuum", written.insertedSinceVacuum());
        addLookups(catalog.indexes(table.oid()), counters::lookupsBy, rows);
      }
    }
  }

  private static void tablesInTransaction(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    TransactionCounters counters = context.session(TransactionCounters.class);
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableEntry table
          && isOfUsers(table)
          && isWanted(rows, catalog, table)) {
        rows.row()
            .set("relid", table.oid())
            .set("schemaname", SqlNames.schema(catalog, table.schemaOid()))
            .set("relname", table.name());
        addCounts(counters.scansOf(table.oid()), counters.table(table.oid()), rows);
        addLookups(catalog.indexes(table.oid()), counters::lookupsBy, rows);
      }
    }
  }

  private static void addCounts(ReadCounters read, RowCounters written, RowWriter rows) {
    rows.set("seq_scan", read.scans())
        .set("seq_tup_read", read.rows())
        .set("n_tup_ins", written.inserted())
        .set("n_tup_upd", written.updated())
        .set("n_tup_del", written.deleted())
        .set("n_tup_hot_upd", 0L);
  }

  /** Reads and writes are counted for the hypertable, not for its chunks. */
  private static void chunks(EvaluationContext context, Catalog chunks, RowWriter rows) {
    TableAccess tables = context.session(ExecutionContext.class).access();
    for (Relation relation : chunks.relations()) {
      ChunkRelation chunk = chunks.chunkOf(relation.oid());
      if (chunk != null) {
        addTable(tables, chunks, chunk, List.of(chunk.info()), rows);
      }
    }
  }

  /** Begins the row of a table or chunk with what it holds and when it was looked at. */
  private static void addTable(
      TableAccess tables, Catalog catalog, Relation table, List<ChunkInfo> stored, RowWriter rows) {
    long count = 0;
    long deleted = 0;
    for (ChunkInfo chunk : stored) {
      TableAccess.ChunkSize size = tables.size(chunk.chunkId());
      count += size.rowCount();
      deleted += size.deletedCount();
    }
    StorageSettingsEntry settings = catalog.storageSettings(table.oid());
    TableAnalysis analysis = settings == null ? TableAnalysis.NONE : settings.analysis();
    rows.row()
        .set("relid", table.oid())
        .set("schemaname", SqlNames.schema(catalog, table.schemaOid()))
        .set("relname", table.name())
        .set("n_live_tup", count)
        .set("n_dead_tup", deleted)
        .set("vacuum_count", analysis.vacuums())
        .set("analyze_count", analysis.analyses())
        .set("last_vacuum", analysis.vacuums() == 0 ? null : analysis.vacuumedMicros())
        .set("last_analyze", analysis.analyses() == 0 ? null : analysis.analyzedMicros())
        // The engine needs neither by itself.
        .set("autovacuum_count", 0L)
        .set("autoanalyze_count", 0L);
  }

  /** Reads by all indexes of a table; NULL when it has none. */
  private static void addLookups(
      List<IndexEntry> indexes, IntFunction<ReadCounters> lookups, RowWriter rows) {
    long scans = 0;
    long found = 0;
    for (IndexEntry index : indexes) {
      ReadCounters read = lookups.apply(index.oid());
      scans += read.scans();
      found += read.rows();
    }
    if (!indexes.isEmpty()) {
      rows.set("idx_scan", scans).set("idx_tup_fetch", found);
    }
  }
}
