package org.orrery.sql.pgcatalog.relation;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.orrery.data.Batch;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionActivity;
import org.orrery.sql.pgcatalog.SessionDirectory;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.statistics.CommandProgress;
import org.orrery.sql.statistics.CommandProgress.Command;
import org.orrery.sql.statistics.CommandProgress.Phase;
import org.orrery.sql.statistics.CommandProgress.View;
import org.orrery.sql.statistics.CopyCounts;
import org.orrery.storage.api.TableAccess;

/** The views {@code pg_stat_progress_…}. A block is 1,024 rows. */
final class ProgressRows {

  /** A step's counts at one moment. The total is an estimate, which the work may outgrow. */
  private record Counts(Phase phase, long total, long done) {

    static Counts of(CommandProgress.Step step) {
      long total = step.rowsTotal().getAsLong();
      return new Counts(step.phase(), total, Math.min(total, step.rowsDone().get()));
    }

    long blocksTotal() {
      return Math.ceilDiv(total, Batch.ROWS_MAX);
    }

    long blocksDone() {
      return Math.ceilDiv(done, Batch.ROWS_MAX);
    }

    String phase(String working, String checking) {
      return switch (phase) {
        case BEGINNING -> "initializing";
        case WORKING -> working;
        case CHECKING -> checking;
      };
    }
  }

  private ProgressRows() {}

  static void addTo(Fillers to) {
    for (View view : View.values()) {
      to.session(
          "pg_catalog.pg_stat_progress_" + view.name().toLowerCase(Locale.ROOT),
          (context, rows) -> fill(view, context, rows));
    }
  }

  private static void fill(View view, EvaluationContext context, RowWriter rows) {
    SessionInfo asking = SessionInfo.of(context);
    for (SessionActivity session : context.session(SessionDirectory.class).activities()) {
      CommandProgress progress = session.work().progress();
      if (progress == null || progress.command().view() != view) {
        continue;
      }
      DatabaseEntry database = asking.catalog().database(session.databaseOid());
      rows.row()
          .set("pid", session.processId())
          .set("datid", session.databaseOid())
          .set("datname", database == null ? null : database.name());
      if (!asking.maySee(session.userOid())) {
        continue;
      }
      rows.set("relid", progress.relationOid());
      Counts counts = Counts.of(progress.step());
      switch (view) {
        case COPY -> copy(progress, rows);
        case CREATE_INDEX -> {
          var locks = context.session(TableAccess.class).locks();
          index(progress, counts, locks.blockers(session.processId()), rows);
        }
        case CLUSTER -> cluster(progress, counts, rows);
        case VACUUM -> vacuum(counts, rows);
        case ANALYZE -> analyze(counts, rows);
      }
    }
  }

  private static void copy(CommandProgress progress, RowWriter row) {
    CopyCounts copied = Objects.requireNonNull(progress.copied());
    row.set("command", progress.command().shown())
        .set("type", copied.isOfFile() ? "FILE" : "PIPE")
        .set("bytes_processed", copied.bytes())
        .set("bytes_total", copied.fileBytes())
        .set("tuples_processed", copied.rows())
        .set("tuples_excluded", copied.excludedRows());
  }

  private static void index(
      CommandProgress progress, Counts counts, List<Integer> blockers, RowWriter row) {
    String waiting =
        "waiting for writers before " + (counts.phase == Phase.BEGINNING ? "build" : "validation");
    String working =
        counts.phase("building index: scanning table", "index validation: scanning table");
    row.set("index_relid", progress.indexOid())
        .set("command", progress.command().shown())
        .set("phase", blockers.isEmpty() ? working : waiting)
        .set("lockers_total", (long) blockers.size())
        .set("lockers_done", 0L)
        .set("current_locker_pid", blockers.isEmpty() ? 0L : (long) blockers.getFirst())
        .set("blocks_total", counts.blocksTotal())
        .set("blocks_done", counts.blocksDone())
        .set("tuples_total", counts.total)
        .set("tuples_done", counts.done)
        .set("partitions_total", 0L)
        .set("partitions_done", 0L);
  }

  private static void cluster(CommandProgress progress, Counts counts, RowWriter row) {
    String writing =
        progress.command() == Command.CLUSTER ? "writing new heap" : "seq scanning heap";
    row.set("command", progress.command().shown())
        .set("phase", counts.phase(writing, "rebuilding index"))
        .set("cluster_index_relid", progress.indexOid())
        .set("heap_tuples_scanned", counts.done)
        .set("heap_tuples_written", counts.done)
        .set("heap_blks_total", counts.blocksTotal())
        .set("heap_blks_scanned", counts.blocksDone())
        .set("index_rebuild_count", 0L);
  }

  /** A plain VACUUM only counts rows. */
  private static void vacuum(Counts counts, RowWriter row) {
    row.set("phase", counts.phase("scanning heap", "performing final cleanup"))
        .set("heap_blks_total", counts.blocksTotal())
        .set("heap_blks_scanned", counts.blocksDone())
        .set("heap_blks_vacuumed", 0L)
        .set("index_vacuum_count", 0L)
        .set("max_dead_tuples", 0L)
        .set("num_dead_tuples", 0L);
  }

  private static void analyze(Counts counts, RowWriter row) {
    row.set("phase", counts.phase("acquiring sample rows", "computing extended statistics"))
        .set("sample_blks_total", counts.blocksTotal())
        .set("sample_blks_scanned", counts.blocksDone())
        .set("ext_stats_total", 0L)
        .set("ext_stats_computed", 0L)
        .set("child_tables_total", 0L)
        .set("child_tables_done", 0L)
        .set("current_child_table_relid", 0);
  }
}
