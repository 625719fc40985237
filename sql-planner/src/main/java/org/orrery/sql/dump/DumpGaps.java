package org.orrery.sql.dump;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.session.SessionAccess;

/**
 * What a dump's catalog names and the database lacks. pg_dump writes all rows of the extension's
 * catalog, also when {@code -T} or {@code -N} leaves out the objects that they describe. Such rows
 * are passed over with a warning, and whatever did load stays as plain tables and views.
 */
record DumpGaps(SessionAccess session, LoadedCatalog loaded) {

  /** Whether a hypertable can be made; else warns. */
  boolean admitsHypertable(LoadedRow hypertable) {
    String lack = lackOfHypertable(hypertable);
    if (lack != null) {
      warn("hypertable " + hypertable.qualifiedName(), lack);
    }
    return lack == null;
  }

  private @Nullable String lackOfHypertable(LoadedRow hypertable) {
    TableEntry table = LoadedCatalog.table(session, hypertable);
    if (table == null) {
      return "The table does not exist.";
    }
    if (table.hypertable() != null) {
      return "The table is a hypertable already.";
    }
    if (numbered(hypertable.number("id")) != null) {
      return "Another hypertable has its number.";
    }
    List<LoadedRow> dimensions = loaded.dimensionsOf(hypertable);
    if (dimensions.isEmpty() || dimensions.size() != hypertable.number("num_dimensions")) {
      return "The loaded catalog does not have each of its dimensions once.";
    }
    for (LoadedRow dimension : dimensions) {
      if (table.column(dimension.text("column_name")) == null) {
        return "Column " + dimension.text("column_name") + " does not exist.";
      }
      if (lacksFunction(dimension, "partitioning_func")) {
        return "Function " + dimension.text("partitioning_func") + " does not exist.";
      }
    }
    return loaded.chunksOf(hypertable).stream()
            .anyMatch(chunk -> loaded.slice(chunk, dimensions.getFirst()) == null)
        ? "The loaded catalog lacks the ranges of its chunks."
        : null;
  }

  /** Whether a dimension has a function for the present time that exists; warns if it is gone. */
  boolean admitsPresent(LoadedRow hypertable, LoadedRow dimension) {
    if (lacksFunction(dimension, "integer_now_func")) {
      warn(
          "the integer_now function of " + hypertable.qualifiedName(),
          "Function " + dimension.text("integer_now_func") + " does not exist.");
      return false;
    }
    return dimension.has("integer_now_func");
  }

  /** The extension's own functions count as there, under the schema of any release. */
  private boolean lacksFunction(LoadedRow dimension, String column) {
    if (!dimension.has(column)) {
      return false;
    }
    String schema = dimension.text(column + "_schema");
    return !schema.startsWith("_timescaledb_")
        && session.catalog().functionsNamed(dimension.text(column)).stream()
            .noneMatch(each -> each.schema().equals(schema));
  }

  /** Whether a continuous aggregate can be made; else warns, and deletes its jobs. */
  boolean admitsAggregate(LoadedRow aggregate) {
    TableEntry source = numbered(aggregate.number("raw_hypertable_id"));
    boolean hasSource =
        source != null
            && (!aggregate.has("parent_mat_hypertable_id")
                || session.catalog().aggregateKeptIn(source.oid()) != null);
    boolean hasViews =
        Stream.of("user", "partial", "direct").allMatch(of -> view(aggregate, of) != null);
    if (!hasSource || !hasViews) {
      warn(
          "continuous aggregate " + aggregate.text("user_view_name"),
          hasViews ? "Its source was not restored." : "One of its views does not exist.");
      new JobStore(session).deleteOf((int) aggregate.number("mat_hypertable_id"));
    }
    return hasSource && hasViews;
  }

  /**
   * One of an aggregate's views; null when there is none.
   *
   * @param of {@code user}, {@code partial} or {@code direct}
   */
  @Nullable ViewEntry view(LoadedRow aggregate, String of) {
    SchemaEntry schema = session.catalog().schema(aggregate.text(of + "_view_schema"));
    Relation relation =
        schema == null
            ? null
            : session.catalog().relation(schema.oid(), aggregate.text(of + "_view_name"));
    return relation instanceof ViewEntry view ? view : null;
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

  private void warn(String what, String why) {
    session.notice(Notice.warning(SqlState.WARNING, what + " was not restored").withDetail(why));
  }
}
