package org.orrery.server.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.cluster.owner.KeyFormatter;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkNames;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.SharedCatalog;
import org.orrery.sql.catalog.StoredKey;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.IndexText;
import org.orrery.storage.api.DuplicateKey;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;

/** Shows keys in errors of owners, who know no types: looks the types up in the catalog. */
final class KeyTexts implements KeyFormatter {

  private volatile @Nullable SharedCatalog catalog;

  /** Gives the catalog, which exists only after storage does. */
  void setCatalog(SharedCatalog newCatalog) {
    catalog = newCatalog;
  }

  @Override
  public DuplicateKey.@Nullable Text format(
      TableSchema schema, UniqueKey key, Batch rows, int position) {
    CatalogValue value = catalogOf(schema);
    if (value == null || !(value.relation(schema.tableOid()) instanceof TableEntry table)) {
      return null;
    }
    IndexEntry index = value.index(key.indexOid());
    String names =
        index == null
            ? key.columnIds().stream()
                .map(id -> Deparser.identifier(schema.columns().get(schema.indexOf(id)).name()))
                .collect(Collectors.joining(", ", "(", ")"))
            : IndexText.columns(value, index);
    Map<Integer, SqlType> types = types(table, value.indexes(table.oid()));
    var values = new ArrayList<DuplicateKey.Text>();
    for (int columnId : shown(key, index)) {
      int part = values.size();
      SqlType type = types.get(columnId);
      Vector column = rows.column(schema.indexOf(columnId));
      if (type == null || type.kind() != column.kind()) {
        return null;
      }
      SqlType written = index == null ? null : index.keys().get(part).type();
      if (index == null || written == null || (written == type && !index.hasRowKeys())) {
        Object kept = column.get(position);
        values.add((settings, _) -> text(type, kept, settings));
      } else {
        Batch row = copied(rows, position, schema, table);
        values.add((settings, computed) -> text(written, computed.value(part, row), settings));
      }
    }
    return (settings, computed) ->
        values.stream()
            .map(each -> each.in(settings, computed))
            .collect(Collectors.joining(", ", names + "=(", ")"));
  }

  private static Batch copied(Batch rows, int position, TableSchema schema, TableEntry table) {
    var columns = new Vector[table.columns().size()];
    for (int i = 0; i < columns.length; i++) {
      Vector values = rows.column(schema.indexOf(table.columns().get(i).number()));
      columns[i] = Vector.of(values.kind(), values.get(position));
    }
    return new Batch(columns, 1);
  }

  private static String text(SqlType type, @Nullable Object value, FormatSettings settings) {
    if (value == null) {
      return "null";
    }
    var text = new ByteSink(32);
    type.codec().formatText(Vector.of(type.kind(), value), 0, settings, text);
    return text.toString();
  }

  /** Columns as they were written; of expressions what storage keeps. */
  private static List<Integer> shown(UniqueKey key, @Nullable IndexEntry index) {
    if (index == null) {
      return key.columnIds();
    }
    return index.keys().stream()
        .map(each -> each.column() == 0 ? each.storedAs() : each.column())
        .toList();
  }

  /** Each chunk of a hypertable has constraints and indexes of its own names. */
  @Override
  public ErrorSubject subject(TableSchema schema, UniqueKey key, long chunkId) {
    CatalogValue value = catalogOf(schema);
    IndexEntry index = value == null ? null : value.index(key.indexOid());
    ChunkRelation chunk = value == null ? null : value.chunkOf(value.chunkOid(chunkId));
    if (index != null && chunk != null) {
      return ErrorSubject.constraint(
          chunk.hypertable().chunkSchema(), chunk.name(), ChunkNames.index(chunk, index));
    }
    return KeyFormatter.super.subject(schema, key, chunkId);
  }

  /** The catalog of the database that a table is in; null when it is not known any more. */
  private @Nullable CatalogValue catalogOf(TableSchema schema) {
    SharedCatalog shared = catalog;
    return shared == null ? null : shared.holding(schema);
  }

  private static Map<Integer, SqlType> types(TableEntry table, List<IndexEntry> indexes) {
    var types = new HashMap<Integer, SqlType>();
    table.columns().forEach(column -> types.put(column.number(), column.type()));
    StoredKey.of(table, indexes).forEach(stored -> types.put(stored.number(), stored.type()));
    return types;
  }
}
