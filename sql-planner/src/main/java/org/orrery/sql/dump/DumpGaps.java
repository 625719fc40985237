package org.orrery.sql.dump;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.log.SessionLog;
import org.orrery.sql.session.SessionAccess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a dump's catalog describes and the database cannot have. pg_dump writes all rows of the
 * extension's catalog, also when {@code -T} or {@code -N} leaves out their objects. Such rows are
 * passed over with a warning, and whatever did load stays as plain tables and views. An error
 * instead would meet every later query, since each tries to end the load.
 */
record DumpGaps(SessionAccess session, LoadedCatalog loaded) {

  private static final Logger LOG = LoggerFactory.getLogger(DumpGaps.class);

  /** The classes of errors that come of what was loaded, and so would come again. */
  private static final List<String> LASTING = List.of("0A", "22", "23", "2B", "3F", "42", "TS");

  private static final List<DumpedCatalog> ABOUT_HYPERTABLES =
      List.of(
          DumpedCatalog.DIMENSION,
          DumpedCatalog.CHUNK,
          DumpedCatalog.CHUNK_COLUMN_STATS,
          DumpedCatalog.TABLESPACE,
          DumpedCatalog.DATA_NODE);

  /** The keys of {@code metadata} that each database has its own values for. */
  private static final Set<String> OWN_KEYS =
      Set.of("timescaledb_version", "uuid", "exported_uuid", "install_timestamp");

  /**
   * Restores something in a sub-transaction, or warns that it cannot be restored.
   *
   * @return whether it was restored
   */
  boolean restores(String what, Runnable step) {
    session.runner().begin();
    boolean isDone = false;
    try {
      step.run();
      isDone = true;
    } catch (OrreryException e) {
      if (e.state() == SqlState.INSUFFICIENT_PRIVILEGE
          || LASTING.stream().noneMatch(e.code()::startsWith)) {
        throw e;
      }
      warn(what + " was not restored: " + e.message());
    } finally {
      session.runner().end(isDone);
    }
    return isDone;
  }

  /** The table that is to become a hypertable, if the loaded catalog says enough about it. */
  TableEntry table(LoadedRow hypertable) {
    TableEntry table = LoadedCatalog.table(session, hypertable);
    if (table == null) {
      throw lack("its table does not exist");
    }
    if (numbered(hypertable.number("id")) != null) {
      throw lack("another hypertable has its number");
    }
    List<LoadedRow> dimensions = loaded.dimensionsOf(hypertable);
    if (dimensions.isEmpty() || dimensions.size() != hypertable.number("num_dimensions")) {
      throw lack("the loaded catalog does not have each of its dimensions once");
    }
    if (loaded.chunksOf(hypertable).stream()
        .anyMatch(chunk -> loaded.slice(chunk, dimensions.getFirst()) == null)) {
      throw lack("the loaded catalog lacks the ranges of its chunks");
    }
    return table;
  }

  /** The function that gives an integer dimension's present time. */
  FunctionDef present(LoadedRow dimension) {
    String schema = dimension.text("integer_now_func_schema");
    return session.catalog().functionsNamed(dimension.text("integer_now_func")).stream()
        .filter(each -> each.schema().equals(schema) && each.argumentTypes().isEmpty())
        .findFirst()
        .orElseThrow(() -> lack("it does not exist"));
  }

  /** The hypertable whose rows a continuous aggregate is computed of. */
  TableEntry source(LoadedRow aggregate) {
    TableEntry source = numbered(aggregate.number("raw_hypertable_id"));
    if (source == null
        || (aggregate.has("parent_mat_hypertable_id")
            && session.catalog().aggregateKeptIn(source.oid()) == null)) {
      throw lack("its source is missing");
    }
    return source;
  }

  /**
   * One of an aggregate's views.
   *
   * @param of {@code user}, {@code partial} or {@code direct}
   */
  ViewEntry view(LoadedRow aggregate, String of) {
    SchemaEntry schema = session.catalog().schema(aggregate.text(of + "_view_schema"));
    String name = aggregate.text(of + "_view_name");
    if (schema != null
        && session.catalog().relation(schema.oid(), name) instanceof ViewEntry view) {
      return view;
    }
    throw lack("view " + name + " does not exist");
  }

  /** Warns of loaded rows that nothing keeps: they are about no hypertable or are a user's own. */
  void warnOfStrayRows() {
    Set<Long> ids =
        loaded.hypertables().stream().map(each -> each.number("id")).collect(Collectors.toSet());
    for (DumpedCatalog relation : ABOUT_HYPERTABLES) {
      warnOf(
          relation,
          row ->
              !ids.contains(row.number("hypertable_id"))
                  && numbered(row.number("hypertable_id")) == null);
    }
    warnOf(DumpedCatalog.METADATA, row -> !row.has("key") || !OWN_KEYS.contains(row.text("key")));
  }

  private void warnOf(DumpedCatalog relation, Predicate<LoadedRow> isStray) {
    long count = LoadedCatalog.rows(session, relation, "id").stream().filter(isStray).count();
    if (count > 0) {
      warn("rows of \"" + relation.relation() + "\" were not restored: " + count);
    }
  }

  /** Also to the server's log: a load that ends with its last session has no client to warn. */
  private void warn(String message) {
    LOG.warn(
        "dump.incomplete database={} message={}",
        SessionLog.value(session.catalog().database().name()),
        SessionLog.value(message));
    session.notice(Notice.warning(SqlState.WARNING, message));
  }

  /** Deletes the jobs of hypertables that are not there: a later table could get the number. */
  void deleteStrayJobs() {
    new JobStore(session)
        .delete(job -> job.hypertableId() != 0 && numbered(job.hypertableId()) == null);
  }

  private @Nullable TableEntry numbered(long id) {
    return session.catalog().hypertables().stream()
        .filter(table -> table.hypertable() != null && table.hypertable().id() == id)
        .findFirst()
        .orElse(null);
  }

  private static OrreryException lack(String message) {
    return OrreryException.of(SqlState.UNDEFINED_OBJECT, "%s", message);
  }
}
