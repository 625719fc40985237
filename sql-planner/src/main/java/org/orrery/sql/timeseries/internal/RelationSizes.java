package org.orrery.sql.timeseries.internal;

import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.NAME;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.sql.function.FunctionList.required;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.CompressedChunkEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.columnstore.ColumnstoreStatistics;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.sql.timeseries.hypertable.RelationSize;

/** Sizes of any relation, and of hypertables by name. */
final class RelationSizes {

  private static final List<OutputColumn> SIZE =
      List.of(
          new OutputColumn("total_size", INT8),
          new OutputColumn("heap_size", INT8),
          new OutputColumn("index_size", INT8),
          new OutputColumn("toast_size", INT8));
  private static final List<OutputColumn> LOCAL =
      List.of(
          new OutputColumn("table_bytes", INT8),
          new OutputColumn("index_bytes", INT8),
          new OutputColumn("toast_bytes", INT8),
          new OutputColumn("total_bytes", INT8));

  private static final List<OutputColumn> PLAIN =
      List.of(
          new OutputColumn("tuples", INT8),
          new OutputColumn("relation_size", INT8),
          new OutputColumn("index_size", INT8),
          new OutputColumn("total_size", INT8));

  private RelationSizes() {}

  static void declare(FunctionList list) {
    List<FunctionList.Parameter> relation = List.of(required("relation", REGCLASS));
    for (String name : List.of("relation_size", "relation_approximate_size")) {
      list.table(name, relation, SIZE, RelationSizes::size);
    }
    List<FunctionList.Parameter> named =
        List.of(required("schema_name_in", NAME), required("table_name_in", NAME));
    list.table("hypertable_local_size", named, LOCAL, RelationSizes::hypertable);
    var columns =
        new ArrayList<>(
            List.of(
                new OutputColumn("chunk_id", INT4),
                new OutputColumn("chunk_schema", NAME),
                new OutputColumn("chunk_name", NAME)));
    columns.addAll(LOCAL);
    list.table("chunks_local_size", named, columns, (context, a, _) -> chunks(context, a, columns));
    list.scalar(
        "get_approx_row_count",
        relation,
        INT8,
        Volatility.VOLATILE,
        (context, a, _) ->
            a[0] == null ? null : (Object) RelationSize.of(context, a[0]).rowCount());
  }

  /** Declares what reports on converted chunks. */
  static void declareConverted(FunctionList list) {
    list.strictly()
        .report(
            "compressed_chunk_local_stats",
            List.of(required("schema_name_in", NAME), required("table_name_in", NAME)),
            ColumnstoreStatistics.OF_CHUNK,
            (context, a, _) ->
                ColumnstoreStatistics.chunks(
                    context, named(context, a), ColumnstoreStatistics.OF_CHUNK));
    list.row(
        "estimate_uncompressed_size",
        List.of(required("", REGCLASS)),
        PLAIN,
        Volatility.STABLE,
        RelationSizes::plain);
  }

  /** What a chunk's values took when it was converted; NULLs for another relation. */
  private static SetFunction.Rows plain(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    Catalog catalog = SessionAccess.of(context).catalog();
    CompressedChunkEntry entry =
        a[0] instanceof Long oid ? catalog.compressedChunk(oid.intValue()) : null;
    RowsOf rows = RowsOf.columns(PLAIN);
    if (entry == null) {
      return rows.add().rows();
    }
    long count = RelationSize.of(context, Integer.toUnsignedLong(entry.oid())).rowCount();
    return rows.add(count, entry.plainBytes(), 0L, entry.plainBytes()).rows();
  }

  private static SetFunction.Rows size(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    var rows = new RowsOf(List.of(INT8, INT8, INT8, INT8));
    if (a[0] != null) {
      RelationSize size = RelationSize.of(context, a[0]);
      rows.add(size.totalBytes(), size.tableBytes(), size.indexBytes(), 0L);
    }
    return rows.rows();
  }

  /** The hypertable whose schema and name are the first two arguments; null for none. */
  private static @Nullable TableEntry named(EvaluationContext context, @Nullable Object[] a) {
    if (a[0] == null || a[1] == null) {
      return null;
    }
    CatalogValue catalog = SessionAccess.of(context).catalog();
    SchemaEntry schema = catalog.schema(Kernels.text(a[0]));
    Relation relation = schema == null ? null : catalog.relation(schema.oid(), Kernels.text(a[1]));
    return relation instanceof TableEntry table && table.hypertable() != null ? table : null;
  }

  private static SetFunction.Rows hypertable(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    var rows = new RowsOf(List.of(INT8, INT8, INT8, INT8));
    TableEntry table = named(context, a);
    if (table != null) {
      RelationSize size = RelationSize.of(context, table);
      rows.add(size.tableBytes(), size.indexBytes(), 0L, size.totalBytes());
    }
    return rows.rows();
  }

  private static SetFunction.Rows chunks(
      EvaluationContext context, @Nullable Object[] a, List<OutputColumn> columns) {
    var rows = new RowsOf(columns.stream().map(OutputColumn::type).toList());
    TableEntry table = named(context, a);
    if (table != null) {
      SessionAccess session = SessionAccess.of(context);
      for (ChunkRelation chunk : Hypertables.seenChunks(session, table)) {
        RelationSize size = RelationSize.of(context, table, chunk.info());
        rows.add(
            chunk.info().number(),
            chunk.schemaName(),
            chunk.name(),
            size.tableBytes(),
            size.indexBytes(),
            0L,
            size.totalBytes());
      }
    }
    return rows.rows();
  }
}
