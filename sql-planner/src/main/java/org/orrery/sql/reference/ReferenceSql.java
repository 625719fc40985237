package org.orrery.sql.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.OidNames;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.deparse.Deparser;

/**
 * The statements that look for referencing rows and change them. Parameters are the columns of the
 * keys: values for one key, arrays for several; behind them, for ON UPDATE CASCADE, the new keys.
 * How rows are found is the planner's to say: by an index where there is one.
 */
final class ReferenceSql {

  /** Keys for which an index is better asked one by one than all rows are read. */
  private static final int FEW = 64;

  private final ForeignKey key;
  private final boolean isReferenced;
  private final TableEntry table;
  private final List<ColumnEntry> columns;
  private final List<SqlType> types;
  private final int keyCount;

  /** Statements for as many keys of the same types. */
  ReferenceSql(ForeignKey key, KeySet keys) {
    this(key, false, keys.types(), keys.size());
  }

  private ReferenceSql(ForeignKey key, boolean isReferenced, List<SqlType> types, int keyCount) {
    this.key = key;
    this.isReferenced = isReferenced;
    this.table = isReferenced ? key.referenced() : key.table();
    this.columns = isReferenced ? key.referencedColumns() : key.columns();
    this.types = types;
    this.keyCount = keyCount;
  }

  /** The texts for queries over the rows that are referenced. */
  static ReferenceSql ofReferenced(ForeignKey key, KeySet keys) {
    return new ReferenceSql(key, true, keys.types(), keys.size());
  }

  private static String identifier(ColumnEntry column) {
    return Deparser.identifier(column.name());
  }

  /** The table alone, with its partitions but without others that inherit from it. */
  private String table() {
    boolean isParent =
        TableTree.isRoot(key.catalog(), table) && !TableTree.isPartitioned(key.catalog(), table);
    return (isParent ? "ONLY " : "")
        + Deparser.qualifiedName(
            List.of(key.catalog().storageSchema(table).schemaName(), table.name()));
  }

  private static String list(int count, String separator, IntFunction<String> each) {
    return count == 1
        ? each.apply(0)
        : IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(separator));
  }

  /**
   * A column as it is compared with the keys. A referencing one takes their type, since the
   * operator for two types may be that of a third: text keeps the blanks that char(n) ignores.
   */
  private String column(int index) {
    ColumnEntry column = columns.get(index);
    String name = "c." + identifier(column);
    return isReferenced || ReferencedKeys.isOfOneFamily(column.type(), types.get(index))
        ? name
        : name + cast(index);
  }

  private String cast(int index) {
    return "::" + OidNames.quoted(types.get(index).oid());
  }

  /**
   * Whether a column's own equality holds wherever that of the keys does, and for more values. Its
   * index then finds the candidates, which it cannot do for the converted column.
   */
  private boolean isLooser(int index) {
    ColumnEntry column = columns.get(index);
    return (column.type() == BuiltinTypes.BPCHAR || column.type() == BuiltinTypes.CITEXT)
        && (types.get(index) == BuiltinTypes.TEXT || types.get(index) == BuiltinTypes.VARCHAR)
        && ColumnCollations.of(key.catalog(), column.collationOid()).isDeterministic();
  }

  /**
   * That a column has the value of its parameter, or one of them, in a form that an index serves.
   */
  private String matches(int index) {
    String parameter = "$" + (index + 1);
    String exact = equal(column(index), parameter);
    if (!isLooser(index)) {
      return exact;
    }
    ColumnEntry column = columns.get(index);
    SqlType own = keyCount == 1 ? column.type() : KeySet.arrayOf(column.type());
    String converted = parameter + "::" + OidNames.quoted(own.oid());
    return equal("c." + identifier(column), converted) + " AND " + exact;
  }

  private String equal(String column, String parameter) {
    return column + (keyCount == 1 ? " = " + parameter : " = ANY (" + parameter + ")");
  }

  private int width() {
    return columns.size();
  }

  /** The elements of the first parameters, as rows. */
  static String rows(int count) {
    return "ROWS FROM (" + list(count, ", ", i -> "pg_catalog.unnest($" + (i + 1) + ")") + ") AS k";
  }

  /** The condition on rows {@code c} that they reference one of the keys. */
  private String condition() {
    if (keyCount == 1) {
      return list(width(), " AND ", this::matches);
    }
    String among =
        "(" + list(width(), ", ", this::column) + ") IN (SELECT * FROM " + rows(width()) + ")";
    int indexed = keyCount > FEW ? -1 : indexedColumn();
    if (indexed < 0) {
      return among;
    }
    return width() == 1 ? matches(indexed) : matches(indexed) + " AND " + among;
  }

  /** The column that an index of the table begins with; -1 for none. */
  private int indexedColumn() {
    List<Integer> numbers = columns.stream().map(ColumnEntry::number).toList();
    for (IndexEntry index : key.catalog().indexes(table.oid())) {
      int column = numbers.indexOf(index.keys().getFirst().column());
      if (column >= 0) {
        return column;
      }
    }
    return -1;
  }

  /** All distinct keys of the referencing table, as values of these types. */
  static String allKeys(ForeignKey key, List<SqlType> types) {
    return new ReferenceSql(key, false, types, 0).distinctKeys();
  }

  /** Finds a referencing row whose key is NULL only in part. */
  static String mixedRow(ForeignKey key) {
    var sql = new ReferenceSql(key, false, List.of(), 0);
    return "SELECT 1 FROM %s AS c WHERE pg_catalog.num_nulls(%s) NOT IN (0, %s) LIMIT 1"
        .formatted(
            sql.table(),
            list(sql.width(), ", ", i -> "c." + identifier(sql.columns.get(i))),
            sql.width());
  }

  /** Those of the keys that rows have. */
  String referencedKeys() {
    return distinctKeys() + " WHERE " + condition();
  }

  private String distinctKeys() {
    String keys = list(width(), ", ", i -> "c." + identifier(columns.get(i)) + cast(i));
    return "SELECT DISTINCT " + keys + " FROM " + table() + " AS c";
  }

  /** How many rows reference the keys. */
  String count() {
    return "SELECT pg_catalog.count(*) FROM " + table() + " AS c WHERE " + condition();
  }

  /** The table that a row which references a key is in. */
  String tableOfRow() {
    return "SELECT c.tableoid FROM " + table() + " AS c WHERE " + condition() + " LIMIT 1";
  }

  /** Locks one row that references a key. */
  String lockRow() {
    return "SELECT 1 FROM " + table() + " AS c WHERE " + condition() + " LIMIT 1 FOR KEY SHARE";
  }

  /** Deletes the rows that reference the keys. */
  String delete() {
    return "DELETE FROM " + table() + " AS c WHERE " + condition();
  }

  /** Sets columns to NULL or DEFAULT in the rows that reference the keys. */
  String set(List<ColumnEntry> columns, String value) {
    return "UPDATE "
        + table()
        + " AS c SET "
        + list(columns.size(), ", ", i -> identifier(columns.get(i)) + " = " + value)
        + " WHERE "
        + condition();
  }

  /** Makes the rows that reference the keys reference the new ones. */
  String change() {
    int width = width();
    String update = "UPDATE " + table() + " AS c SET ";
    if (keyCount == 1) {
      return update
          + list(width, ", ", i -> identifier(key.columns().get(i)) + " = $" + (width + i + 1))
          + " WHERE "
          + condition();
    }
    int indexed = keyCount > FEW ? -1 : indexedColumn();
    String names = list(2 * width, ", ", i -> (i < width ? "o" + i : "n" + (i - width)));
    return update
        + list(width, ", ", i -> identifier(key.columns().get(i)) + " = k.n" + i)
        + " FROM "
        + rows(2 * width)
        + "("
        + names
        + ") WHERE "
        + list(width, " AND ", i -> column(i) + " = k.o" + i)
        + (indexed < 0 ? "" : " AND " + matches(indexed));
  }

  /** How PostgreSQL would have looked up a referenced row, for the context of errors. */
  String lookupContext() {
    String schema = key.catalog().storageSchema(table).schemaName();
    return "SQL statement \"SELECT 1 FROM ONLY \""
        + schema
        + "\".\""
        + table.name()
        + "\" x WHERE "
        + list(
            width(),
            " AND ",
            i -> "\"" + columns.get(i).name() + "\" OPERATOR(pg_catalog.=) $" + (i + 1))
        + " FOR KEY SHARE OF x\"";
  }

  /** The statement as PostgreSQL would have run it for a key, for the context of errors. */
  String context(List<ColumnEntry> set, String value, boolean isDelete) {
    var text = new ArrayList<String>();
    String name =
        "ONLY \""
            + key.catalog().storageSchema(key.table()).schemaName()
            + "\".\""
            + key.table().name()
            + "\"";
    int offset = 0;
    if (isDelete) {
      text.add("DELETE FROM " + name);
    } else {
      boolean isNewKey = value.isEmpty();
      offset = isNewKey ? set.size() : 0;
      text.add("UPDATE " + name + " SET");
      text.add(
          list(
              set.size(),
              ", ",
              i -> "\"" + set.get(i).name() + "\" = " + (isNewKey ? "$" + (i + 1) : value)));
    }
    int first = offset + 1;
    text.add("WHERE");
    text.add(
        list(
            width(),
            " AND ",
            i ->
                "$"
                    + (first + i)
                    + " OPERATOR(pg_catalog.=) \""
                    + key.columns().get(i).name()
                    + "\""));
    return "SQL statement \"" + String.join(" ", text) + "\"";
  }
}
