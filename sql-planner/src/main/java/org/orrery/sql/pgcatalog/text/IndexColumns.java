package org.orrery.sql.pgcatalog.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.parser.ColumnNames;

/** The columns of an index, as relations of their own see them. */
public final class IndexColumns {

  private static final Pattern CALL =
      Pattern.compile("(?!ROW\\()(?:(?:[\\w$]+|\"#\\d+\")\\.)?\"?[A-Za-z_][\\w$]*\"?\\(.*\\)");

  private static final String ANONYMOUS = "expr";

  private IndexColumns() {}

  /** How many columns an index has, with its INCLUDE columns. */
  public static int count(IndexEntry index) {
    return index.keys().size() + index.included().size();
  }

  /** The table's column that a column of the index is, or null for an expression. */
  public static @Nullable ColumnEntry column(Catalog catalog, IndexEntry index, int key) {
    Relation table = catalog.relation(index.tableOid());
    List<IndexEntry.Key> keys = index.keys();
    int number =
        key < keys.size() ? keys.get(key).column() : index.included().get(key - keys.size());
    return table == null ? null : table.columnNumbered(number);
  }

  /** The type of an index's column; of an expression from before types were kept, text. */
  public static SqlType type(Catalog catalog, IndexEntry index, int key) {
    ColumnEntry column = column(catalog, index, key);
    if (column != null) {
      return column.type();
    }
    SqlType type = index.keys().get(key).type();
    return type == null ? BuiltinTypes.TEXT : type;
  }

  /** OID of the operator class of a key. */
  public static int operatorClass(Catalog catalog, IndexEntry index, int key) {
    IndexEntry.Key written = index.keys().get(key);
    return written.classOid() != 0
        ? written.classOid()
        : OperatorClasses.BUILT_IN.find(
            index.method(), written.operatorClass(), type(catalog, index, key));
  }

  /** The name of an index's column. */
  public static String name(Catalog catalog, IndexEntry index, int key) {
    return names(catalog, index).get(key);
  }

  /**
   * The names of an index's columns. Unless the index keeps them, each is the name of the table's
   * column, of a function, or {@code expr}; made unique.
   */
  public static List<String> names(Catalog catalog, IndexEntry index) {
    if (!index.columnNames().isEmpty()) {
      return index.columnNames();
    }
    var names = new ArrayList<String>();
    for (int i = 0; i < count(index); i++) {
      String wanted = wantedName(catalog, index, i);
      String name = wanted;
      for (int n = 1; names.contains(name); n++) {
        name = wanted + n;
      }
      names.add(name);
    }
    return names;
  }

  private static String wantedName(Catalog catalog, IndexEntry index, int key) {
    ColumnEntry column = column(catalog, index, key);
    if (column != null) {
      return column.name();
    }
    String expression = index.keys().get(key).expressionSql();
    return expression == null ? ANONYMOUS : nameOf(expression);
  }

  /** What an index's column is called after an expression: as a result's column, or expr. */
  public static String nameOf(String expression) {
    String name = ColumnNames.ofStored(expression);
    return name.equals(ColumnNames.ANONYMOUS) ? ANONYMOUS : name;
  }

  /** Whether an expression is one call, which needs no parentheses around it. */
  public static boolean isCall(String expression) {
    return CALL.matcher(expression).matches();
  }
}
