package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.collation.OrderKeys;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.parser.deparse.Deparser;

/**
 * A value that is computed from each row and kept in a hidden column behind the table's columns.
 * Chunk owners know no expressions; with this column they can enforce a key and find a row's chunk.
 * It serves a dimension with a function, and a unique index on an expression, on {@code citext},
 * under a nondeterministic collation or with a condition. The key is NULL in rows outside the
 * index, which then conflict with no row. It also marks the rows of a partial index whose condition
 * no column answers.
 *
 * @param number what storage calls the column; never one of the table's
 * @param name for messages
 * @param type the type of its values
 * @param sql the expression over the table's columns
 */
public record StoredKey(int number, String name, SqlType type, String sql) {

  /** The keys that are kept beside the rows of a table, in the order of storage's columns. */
  public static List<StoredKey> of(TableEntry table, List<IndexEntry> indexes) {
    List<StoredKey> stored = ofDimensions(table);
    for (IndexEntry index : indexes) {
      for (IndexEntry.Key key : index.keys()) {
        if (key.storedAs() != 0) {
          stored.add(of(table, index, key));
        }
        if (key.orderedAs() != 0) {
          String name = table.column(key.column()).name();
          String sql = sortKey(Deparser.identifier(name), key);
          stored.add(new StoredKey(key.orderedAs(), name, BuiltinTypes.BYTEA, sql));
        }
      }
      if (index.conditionStoredAs() != 0) {
        String sql = "CASE WHEN " + index.predicateSql() + " THEN true END";
        stored.add(new StoredKey(index.conditionStoredAs(), index.name(), BuiltinTypes.BOOL, sql));
      }
    }
    return stored;
  }

  /** The values of dimensions with functions, which come first. */
  public static List<StoredKey> ofDimensions(TableEntry table) {
    var stored = new ArrayList<StoredKey>();
    if (table.hypertable() != null) {
      for (TableEntry.Dimension dimension : table.hypertable().dimensions()) {
        if (dimension.function() != null) {
          stored.add(dimension.function().stored(table.column(dimension.column())));
        }
      }
    }
    return stored;
  }

  private static StoredKey of(TableEntry table, IndexEntry index, IndexEntry.Key key) {
    SqlType type = key.type();
    String sql = key.expressionSql();
    String name = sql == null ? "" : sql;
    for (ColumnEntry column : table.columns()) {
      if (column.number() == key.column()) {
        type = column.type();
        name = column.name();
        sql = Deparser.identifier(name);
      }
    }
    if (type == null || sql == null) {
      throw Invariant.broken("a stored key of index " + index.name() + " has no type");
    }
    if (key.isByOrderKey()) {
      type = BuiltinTypes.BYTEA;
      sql = "pg_catalog.%s(%s)".formatted(OrderKeys.FUNCTION.name(), sql);
    } else if (key.isByFields()) {
      type = BuiltinTypes.BYTEA;
      FunctionDef function = key.isByBounds() ? SortKeys.OF_FIELDS : SortKeys.OF_FIELD_TEXTS;
      sql = "pg_catalog.%s(%s)".formatted(function.name(), sql);
    } else if (key.isBySortKey() && key.type() == BuiltinTypes.JSONB) {
      type = BuiltinTypes.TEXT;
      sql =
          "pg_catalog.convert_from(pg_catalog.%s(%s), 'UTF8')"
              .formatted(SortKeys.FUNCTION.name(), sql);
    } else if (key.isBySortKey()) {
      type = BuiltinTypes.BYTEA;
      sql = sortKey(sql, key);
    } else if (type == BuiltinTypes.CITEXT) {
      // Storage knows bytes alone, which are equal when the lower case is.
      type = BuiltinTypes.TEXT;
      sql = "pg_catalog.lower((" + sql + ")::pg_catalog.text)";
    }
    String predicate = index.predicateSql();
    if (index.hasRowKeys()) {
      type = BuiltinTypes.BYTEA;
      sql = "pg_catalog.%s(ROW(%s))".formatted(SortKeys.FUNCTION.name(), sql);
    }
    return new StoredKey(
        key.storedAs(),
        name,
        type,
        predicate == null ? sql : "CASE WHEN " + predicate + " THEN " + sql + " END");
  }

  private static String sortKey(String value, IndexEntry.Key key) {
    List<String> collation = key.collationName();
    return "pg_catalog.%s((%s)%s)"
        .formatted(
            SortKeys.FUNCTION.name(),
            value,
            collation == null ? "" : " COLLATE " + Deparser.qualifiedName(collation));
  }
}
