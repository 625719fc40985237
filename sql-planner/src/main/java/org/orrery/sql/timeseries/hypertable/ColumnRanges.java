package org.orrery.sql.timeseries.hypertable;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.Hypertable;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.VisibleChunks;
import org.orrery.sql.session.InternalStatements;
import org.orrery.sql.session.SessionAccess;

/**
 * {@code chunk_column_stats}: the ranges of those columns that {@code enable_chunk_skipping} names,
 * one row for the hypertable and one for each chunk. A chunk that is not converted has all values.
 * Rows are numbered as they are listed.
 */
public final class ColumnRanges {

  private ColumnRanges() {}

  public static void addTo(Fillers to) {
    to.session("_timescaledb_catalog.chunk_column_stats", ColumnRanges::fill);
  }

  /** The number of a hypertable's row for a column. */
  static int id(SessionAccess session, TableEntry table, int column) {
    int id = 1;
    for (TableEntry each : session.catalog().all(TableEntry.class)) {
      for (int number :
          each.hypertable() == null ? List.<Integer>of() : each.hypertable().skipping()) {
        if (each.oid() == table.oid() && number == column) {
          return id;
        }
        id +=
            1
                + VisibleChunks.of(session.catalog(), session.tables(), session.snapshot(), each)
                    .size();
      }
    }
    throw Invariant.broken("no ranges of column " + column);
  }

  private static void fill(EvaluationContext context, RowWriter rows) {
    SessionAccess session = SessionAccess.of(context);
    for (var relation : session.catalog().relations()) {
      if (relation instanceof TableEntry table && table.hypertable() != null) {
        for (int number : table.hypertable().skipping()) {
          fill(context, session, table, table.column(number), rows);
        }
      }
    }
  }

  private static void fill(
      EvaluationContext context,
      SessionAccess session,
      TableEntry table,
      ColumnEntry column,
      RowWriter rows) {
    Hypertable hypertable = table.hypertable();
    if (hypertable == null) {
      return;
    }
    int id = id(session, table, column.number());
    row(rows, id, hypertable, column)
        .set("range_start", Long.MIN_VALUE)
        .set("range_end", Long.MAX_VALUE);
    for (ChunkRelation chunk : VisibleChunks.of(context, table)) {
      boolean isConverted = session.catalog().compressedChunk(chunk.oid()) != null;
      Object least = isConverted ? edge(session, "min", column, chunk) : null;
      Object greatest = isConverted ? edge(session, "max", column, chunk) : null;
      row(rows, ++id, hypertable, column)
          .set("chunk_id", chunk.info().number())
          .set(
              "range_start",
              least instanceof Long start ? InternalTime.of(column.type(), start) : Long.MIN_VALUE)
          .set(
              "range_end",
              greatest instanceof Long last && InternalTime.of(column.type(), last) < Long.MAX_VALUE
                  ? InternalTime.of(column.type(), last) + 1
                  : Long.MAX_VALUE);
    }
  }

  private static RowWriter row(RowWriter rows, int id, Hypertable hypertable, ColumnEntry column) {
    return rows.row()
        .set("id", id)
        .set("hypertable_id", hypertable.id())
        .set("column_name", column.name())
        .set("valid", true);
  }

  /** The least or greatest value; null when the chunk has none. */
  private static @Nullable Object edge(
      SessionAccess session, String which, ColumnEntry column, ChunkRelation chunk) {
    var statements = new InternalStatements(session);
    String sql =
        "SELECT %s(%s) FROM %s"
            .formatted(which, Deparser.identifier(column.name()), chunk.qualifiedName());
    return statements.value(statements.plan(sql), session.snapshot());
  }
}
