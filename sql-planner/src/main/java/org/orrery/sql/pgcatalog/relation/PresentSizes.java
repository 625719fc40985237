package org.orrery.sql.pgcatalog.relation;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.TableAnalysis;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.exec.plan.RowSource;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.RelationShape;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.statistics.DatabaseCounters;
import org.orrery.sql.timeseries.hypertable.RelationSize;

/**
 * Puts the present sizes of tables and chunks into the rows of {@code pg_class}. Applications take
 * {@code reltuples} for a quick count, and rely on PostgreSQL's autovacuum to keep it near the
 * truth. Storage knows the figures at any time, so nothing has to run in the background.
 *
 * <p>For {@code autovacuum_naptime} after a relation's creation, VACUUM or ANALYZE, the recorded
 * figures stay, as they do in PostgreSQL.
 */
final class PresentSizes implements RowSource {

  private final RowSource recorded;
  private final int oidColumn;
  private final int pagesColumn;
  private final int rowsColumn;

  PresentSizes(RowSource recorded, RelationShape shape) {
    this.recorded = recorded;
    this.oidColumn = shape.position("oid");
    this.pagesColumn = shape.position("relpages");
    this.rowsColumn = shape.position("reltuples");
  }

  @Override
  public void produce(EvaluationContext context, Consumer<Batch> output) {
    produce(context, Wanted.ALL, output);
  }

  @Override
  public void produce(EvaluationContext context, Wanted wanted, Consumer<Batch> output) {
    if (!wanted.isRead().test(pagesColumn) && !wanted.isRead().test(rowsColumn)) {
      recorded.produce(context, wanted, output);
      return;
    }
    var whateverTheSize =
        new Wanted(
            wanted.ranges().stream().filter(range -> !isSize(range.column())).toList(),
            wanted.tests(),
            wanted.isOnPath(),
            wanted.isRead().or(column -> column == oidColumn || isSize(column)));
    long nap = SessionInfo.of(context).settings().number("autovacuum_naptime");
    long dueMicros = context.statementMicros() - TimeUnit.SECONDS.toMicros(nap);
    recorded.produce(
        context, whateverTheSize, batch -> output.accept(withSizes(context, batch, dueMicros)));
  }

  private boolean isSize(int column) {
    return column == pagesColumn || column == rowsColumn;
  }

  /** The vectors of the batch are kept for other statements, so the sizes go into new ones. */
  private Batch withSizes(EvaluationContext context, Batch batch, long dueMicros) {
    var oids = (LongVector) batch.column(oidColumn);
    var recordedPages = (LongVector) batch.column(pagesColumn);
    var recordedRows = (DoubleVector) batch.column(rowsColumn);
    var pages = new LongVector(batch.rowCount());
    var rows = new DoubleVector(batch.rowCount());
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      RelationSize size = presentSize(context, (int) oids.getLong(row), dueMicros);
      pages.setLong(
          row,
          size == null ? recordedPages.getLong(row) : TableAnalysis.pagesOf(size.tableBytes()));
      rows.setDouble(row, size == null ? recordedRows.getDouble(row) : (float) size.rowCount());
    }
    Vector[] columns = batch.columns().clone();
    columns[pagesColumn] = pages;
    columns[rowsColumn] = rows;
    return batch.withColumns(columns);
  }

  /** The size of a relation, or of an index's table; null where the recorded one stays. */
  private static @Nullable RelationSize presentSize(
      EvaluationContext context, int oid, long dueMicros) {
    Catalog catalog = SessionInfo.of(context).catalog();
    IndexEntry index = catalog.index(oid);
    return switch (catalog.relation(index == null ? oid : index.tableOid())) {
      case TableEntry table when isDue(context, table, dueMicros) ->
          RelationSize.withoutIndexes(context, table);
      case ChunkRelation chunk when isDue(catalog, chunk, dueMicros) ->
          RelationSize.withoutIndexes(context, chunk.info());
      case null, default -> null;
    };
  }

  /** Autovacuum leaves out temporary tables, and tables whose rows lie in others. */
  private static boolean isDue(EvaluationContext context, TableEntry table, long dueMicros) {
    Catalog catalog = SessionInfo.of(context).catalog();
    return table.hypertable() == null
        && "rm".indexOf(ClassRows.kind(catalog, table)) >= 0
        && !TemporaryObjects.isTemporary(catalog, table.schemaOid())
        && context.session(DatabaseCounters.class).createdMicros(table.oid()) <= dueMicros
        && countedMicros(catalog, table.oid()) <= dueMicros;
  }

  private static boolean isDue(Catalog catalog, ChunkRelation chunk, long dueMicros) {
    return chunk.info().createdMicros() <= dueMicros
        && countedMicros(catalog, chunk.oid()) <= dueMicros;
  }

  private static long countedMicros(Catalog catalog, int oid) {
    StorageSettingsEntry settings = catalog.storageSettings(oid);
    return settings == null
        ? 0
        : Math.max(settings.analysis().analyzedMicros(), settings.analysis().vacuumedMicros());
  }
}
