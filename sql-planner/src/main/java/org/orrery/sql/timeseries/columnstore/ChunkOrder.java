package org.orrery.sql.timeseries.columnstore;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Columnstore;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TransactionAccess;
import org.orrery.storage.api.schema.TableSchema;

/**
 * The order of a chunk's rows once it is converted.
 *
 * @param settings the hypertable's settings, with defaults where nothing is set
 * @param schema the hypertable's schema, with that order as the chunk's own: it stays when the
 *     settings or the indexes change
 */
public record ChunkOrder(Columnstore settings, TableSchema schema) {

  private static final String CHOOSER = "timescaledb.compression_segmentby_default_function";

  /** Completes the settings for a chunk, whose rows are read when there is something to choose. */
  static ChunkOrder of(EvaluationContext context, ChunkRelation chunk) {
    TransactionAccess session = SessionAccess.of(context);
    Columnstore settings = chunk.hypertable().columnstore();
    boolean isOpen =
        settings.segmentBy() == null && !session.settings().value(CHOOSER).text().isEmpty();
    ColumnEntry column =
        isOpen
            ? SegmentChoice.of(context, chunk.table(), List.of(chunk.info().chunkId())).column()
            : null;
    return of(
        session,
        chunk.table(),
        column == null ? settings : settings.segmentedBy(List.of(column.number())));
  }

  /**
   * Completes settings all but the order of which are complete. Rows stay in the table's order
   * where that begins with the segments' columns.
   */
  public static ChunkOrder of(TransactionAccess session, TableEntry table, Columnstore settings) {
    TableSchema schema = session.catalog().storageSchema(table);
    int time = Objects.requireNonNull(schema.partitioning()).timeColumnId();
    List<Integer> columns = schema.sortColumnIds();
    List<Integer> segmentBy = settings.segmentBy();
    boolean isSorted =
        segmentBy == null
            || (settings.orderBy() == null
                && segmentBy.equals(
                    columns.subList(0, Math.min(segmentBy.size(), columns.size()))));
    if (!isSorted) {
      columns = settings.sortColumns(time);
    }
    var orderBy = new ArrayList<Columnstore.Order>();
    for (int column : columns) {
      if (column == time) {
        // Late times first; another column may hold the values of the one that users know.
        orderBy.add(
            new Columnstore.Order(
                Objects.requireNonNull(table.hypertable()).timeColumn(), true, true));
      } else if (!settings.uses(column)) {
        orderBy.add(new Columnstore.Order(column, false, false));
      }
    }
    return new ChunkOrder(
        settings.orderBy() == null ? settings.orderedBy(orderBy) : settings,
        schema.orderedBy(columns));
  }
}
