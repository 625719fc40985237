package org.orrery.sql.timeseries.hypertable;

import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.NAME;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.sql.function.FunctionList.required;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.DistributionEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.session.SessionAccess;

/** Sizes of hypertables, their chunks and their indexes. */
public final class HypertableSizes {

  private static final OutputColumn NODE = new OutputColumn("node_name", NAME);
  private static final List<OutputColumn> BYTES =
      List.of(
          new OutputColumn("table_bytes", INT8),
          new OutputColumn("index_bytes", INT8),
          new OutputColumn("toast_bytes", INT8),
          new OutputColumn("total_bytes", INT8));

  private HypertableSizes() {}

  public static void declare(FunctionList list) {
    List<FunctionList.Parameter> hypertable = List.of(required("hypertable", REGCLASS));
    List<FunctionList.Parameter> relation = List.of(required("relation", REGCLASS));
    for (String name : List.of("hypertable_size", "hypertable_approximate_size")) {
      list.scalar(
          name,
          hypertable,
          INT8,
          Volatility.VOLATILE,
          (context, a, _) -> {
            TableEntry table = hypertable(context, a[0]);
            return table == null
                ? null
                : (Object)
                    (name.equals("hypertable_size")
                        ? totalBytes(context, table)
                        : RelationSize.of(context, table).totalBytes());
          });
    }
    list.table(
        "hypertable_detailed_size",
        hypertable,
        List.of(BYTES.get(0), BYTES.get(1), BYTES.get(2), BYTES.get(3), NODE),
        (context, a, _) -> detailed(context, a[0], true));
    list.table(
        "hypertable_approximate_detailed_size",
        relation,
        BYTES,
        (context, a, _) -> detailed(context, a[0], false));
    list.table(
        "chunks_detailed_size",
        hypertable,
        List.of(
            new OutputColumn("chunk_schema", NAME),
            new OutputColumn("chunk_name", NAME),
            BYTES.get(0),
            BYTES.get(1),
            BYTES.get(2),
            BYTES.get(3),
            NODE),
        HypertableSizes::chunks);
    list.scalar(
        "hypertable_index_size",
        List.of(required("index_name", REGCLASS)),
        INT8,
        Volatility.VOLATILE,
        (context, a, _) -> index(context, a[0]));
    list.scalar(
        "approximate_row_count",
        relation,
        INT8,
        Volatility.VOLATILE,
        (context, a, _) -> a[0] == null ? null : (Object) rowCount(context, a[0]));
  }

  /** The rows of a relation, its partitions and its children. */
  private static long rowCount(EvaluationContext context, Object oid) {
    Catalog catalog = SessionAccess.of(context).catalog();
    return catalog.relation(((Long) oid).intValue()) instanceof TableEntry table
        ? TableTree.all(catalog, table).stream()
            .mapToLong(each -> RelationSize.withoutIndexes(context, each).rowCount())
            .sum()
        : RelationSize.of(context, oid).rowCount();
  }

  private static @Nullable TableEntry hypertable(EvaluationContext context, @Nullable Object oid) {
    return Hypertables.find(SessionAccess.of(context), oid);
  }

  private static SetFunction.Rows detailed(
      EvaluationContext context, @Nullable Object oid, boolean hasNode) {
    List<SqlType> types =
        hasNode ? List.of(INT8, INT8, INT8, INT8, NAME) : List.of(INT8, INT8, INT8, INT8);
    var rows = new RowsOf(types);
    TableEntry table = hypertable(context, oid);
    if (table != null && hasNode && isDeclared(context, table)) {
      for (ChunkCopies copies : ChunkCopies.of(context, table)) {
        RelationSize size =
            RelationSize.of(
                context, table, copies.chunks().stream().map(ChunkRelation::info).toList());
        rows.add(size.tableBytes(), size.indexBytes(), 0L, size.totalBytes(), copies.node());
      }
    } else if (table != null) {
      RelationSize size = RelationSize.of(context, table);
      rows.add(size.tableBytes(), size.indexBytes(), 0L, size.totalBytes());
    }
    return rows.rows();
  }

  private static boolean isDeclared(EvaluationContext context, TableEntry table) {
    return DistributionEntry.of(SessionAccess.of(context).catalog(), table).isDeclared();
  }

  /** The sum over the rows of {@code hypertable_detailed_size}. */
  private static long totalBytes(EvaluationContext context, TableEntry table) {
    if (!isDeclared(context, table)) {
      return RelationSize.of(context, table).totalBytes();
    }
    return ChunkCopies.of(context, table).stream()
        .flatMap(copies -> copies.chunks().stream())
        .mapToLong(chunk -> RelationSize.of(context, table, chunk.info()).totalBytes())
        .sum();
  }

  private static SetFunction.Rows chunks(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    var rows = new RowsOf(List.of(NAME, NAME, INT8, INT8, INT8, INT8, NAME));
    TableEntry table = hypertable(context, a[0]);
    if (table == null) {
      return rows.rows();
    }
    for (ChunkCopies copies : ChunkCopies.of(context, table)) {
      for (ChunkRelation chunk : copies.chunks()) {
        RelationSize size = RelationSize.of(context, table, chunk.info());
        rows.add(
            chunk.schemaName(),
            chunk.name(),
            size.tableBytes(),
            size.indexBytes(),
            0L,
            size.totalBytes(),
            copies.node());
      }
    }
    return rows.rows();
  }

  /**
   * All chunks' files of an index; 0 when rows are sorted by it, null for no hypertable's index.
   */
  private static @Nullable Long index(EvaluationContext context, @Nullable Object oid) {
    CatalogValue catalog = SessionAccess.of(context).catalog();
    IndexEntry index = oid instanceof Long number ? catalog.index(number.intValue()) : null;
    if (index == null
        || !(catalog.relation(index.tableOid()) instanceof TableEntry table)
        || table.hypertable() == null) {
      return null;
    }
    return RelationSize.ofIndex(context, index);
  }
}
