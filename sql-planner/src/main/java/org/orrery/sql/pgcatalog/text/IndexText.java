package org.orrery.sql.pgcatalog.text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CollationEntry;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.OperatorGroupEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowExclusion;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.parser.deparse.Deparser;

/** Indexes as SQL text, spelled as PostgreSQL spells them. */
public final class IndexText {

  private static final OperatorClasses CLASSES = new OperatorClasses();

  private IndexText() {}

  /**
   * The statement that makes an index, with functions and types as they are stored.
   *
   * @param path leads to operator classes that need no schema
   * @param isPretty leaves out the table's schema, too, when the path leads to it
   */
  public static String statement(
      Catalog catalog, IndexEntry index, SearchPath path, boolean isPretty) {
    Relation table = table(catalog, index);
    String name =
        isPretty
            ? SqlNames.relation(catalog, path, table)
            : SqlNames.qualified(catalog, table.schemaOid(), table.name());
    return "CREATE "
        + (index.isUnique() ? "UNIQUE " : "")
        + "INDEX "
        + Deparser.identifier(index.name())
        + (catalog.partitionKey(table.oid()) == null ? " ON " : " ON ONLY ")
        + name
        + " USING "
        + index.method()
        + " "
        + index.keys().stream()
            .map(
                key ->
                    key(catalog, index, key, isPretty)
                        + collation(catalog, table, key, path)
                        + operatorClass(catalog, index, key, path)
                        + order(key))
            .collect(Collectors.joining(", ", "(", ")"))
        + included(catalog, index)
        + (index.nullsNotDistinct() ? " NULLS NOT DISTINCT" : "")
        + parameters(" WITH (", index.parameters())
        + predicate(index, isPretty);
  }

  /** The definition of the constraint that an index belongs to. */
  public static String constraint(Catalog catalog, IndexEntry index, boolean isPretty) {
    return constraint(catalog, index, isPretty, "");
  }

  /** The constraint with the storage parameters of its index, which only EXCLUDE shows. */
  public static String wholeConstraint(Catalog catalog, IndexEntry index) {
    return constraint(catalog, index, false, parameters(" WITH (", index.parameters()));
  }

  private static String constraint(
      Catalog catalog, IndexEntry index, boolean isPretty, String parametersOfKey) {
    RowExclusion exclusion = index.exclusion();
    String timing =
        exclusion == null || !exclusion.isDeferrable()
            ? ""
            : exclusion.isDeferred() ? " DEFERRABLE INITIALLY DEFERRED" : " DEFERRABLE";
    if (exclusion != null && index.isOfExclude()) {
      var elements = new ArrayList<String>();
      for (int i = 0; i < index.keys().size(); i++) {
        IndexEntry.Key key = index.keys().get(i);
        elements.add(
            key(catalog, index, key, isPretty)
                + collation(
                    catalog,
                    table(catalog, index),
                    key,
                    new SearchPath(List.of(SystemSchemas.PG_CATALOG)))
                + operatorClass(catalog, index, key, new SearchPath(List.of()))
                + order(key)
                + " WITH "
                + exclusion.operators().get(i));
      }
      String predicate = index.predicateSql();
      String where =
          predicate == null
              ? ""
              : " WHERE (" + ExpressionText.definition(predicate, isPretty) + ")";
      return "EXCLUDE USING "
          + index.method()
          + " ("
          + String.join(", ", elements)
          + ")"
          + included(catalog, index)
          + parameters(" WITH (", index.parameters())
          + where
          + timing;
    }
    return (index.isPrimary()
            ? "PRIMARY KEY "
            : index.nullsNotDistinct() ? "UNIQUE NULLS NOT DISTINCT " : "UNIQUE ")
        + columns(catalog, index)
        + included(catalog, index)
        + parametersOfKey
        + timing;
  }

  private static String predicate(IndexEntry index, boolean isPretty) {
    String sql = index.predicateSql();
    return sql == null ? "" : " WHERE " + ExpressionText.definition(sql, isPretty);
  }

  /** The columns of INCLUDE; empty without. */
  private static String included(Catalog catalog, IndexEntry index) {
    return index.included().isEmpty()
        ? ""
        : index.included().stream()
            .map(number -> column(catalog, index, number))
            .collect(Collectors.joining(", ", " INCLUDE (", ")"));
  }

  private static String parameters(String start, List<String> parameters) {
    return parameters.isEmpty()
        ? ""
        : parameters.stream()
            .map(IndexText::parameter)
            .collect(Collectors.joining(", ", start, ")"));
  }

  private static String parameter(String stored) {
    int at = stored.indexOf('=') + 1;
    String value = stored.substring(at);
    boolean isWord = Deparser.identifier(value).equals(value);
    return stored.substring(0, at) + (isWord ? value : Deparser.literal(value));
  }

  /** Only a collation that is not the column's own is shown. */
  private static String collation(
      Catalog catalog, Relation table, IndexEntry.Key key, SearchPath path) {
    int oid = key.collationOid(catalog, table);
    int own = new IndexEntry.Key(key.column(), null, false, false).collationOid(catalog, table);
    return oid == own || (own == 0 && oid == CollationEntry.DEFAULT_OID)
        ? ""
        : " COLLATE " + TextObjects.COLLATIONS.sqlName(catalog, path, oid);
  }

  /** The operator class of a key unless it is the type's own. */
  private static String operatorClass(
      Catalog catalog, IndexEntry index, IndexEntry.Key key, SearchPath path) {
    String name = key.operatorClass();
    int at = index.keys().indexOf(key);
    SqlType type = IndexColumns.type(catalog, index, at);
    var made = catalog.find(OperatorGroupEntry.OperatorClass.class, key.classOid());
    name = made == null || (made.isDefault() && key.classOptions().isEmpty()) ? name : made.name();
    if (name == null
        || (made == null
            && key.classOptions().isEmpty()
            && CLASSES.find(index.method(), name, type)
                == CLASSES.find(index.method(), null, type))) {
      return "";
    }
    SchemaEntry schema =
        catalog.schema(
            made == null ? schemaOfClass(catalog, index.method(), name, type) : made.schemaOid());
    boolean isFound = schema == null || schema.oid() == SystemSchemas.PG_CATALOG;
    String prefix =
        isFound || schema == null || path.schemaOids().contains(schema.oid())
            ? ""
            : Deparser.identifier(schema.name()) + ".";
    return " " + prefix + Deparser.identifier(name) + parameters(" (", key.classOptions());
  }

  /** An extension's operator classes are where the extension is. */
  private static int schemaOfClass(Catalog catalog, String method, String name, SqlType type) {
    SchemaEntry schema =
        AvailableExtension.schemaOfMember(catalog, CLASSES.find(method, name, type));
    return schema == null ? CLASSES.schema(method, name) : schema.oid();
  }

  /** The columns of a constraint's index, in parentheses. */
  public static String columns(Catalog catalog, IndexEntry index) {
    return index.keys().stream()
        .map(key -> column(catalog, index, key))
        .collect(Collectors.joining(", ", "(", ")"));
  }

  /** The columns of an index as errors show them: in parentheses, with few of their own. */
  public static String shownColumns(Catalog catalog, SearchPath path, IndexEntry index) {
    return index.keys().stream()
        .map(key -> StoredText.shown(catalog, path, key(catalog, index, key, true)))
        .collect(Collectors.joining(", ", "(", ")"));
  }

  /** A key without its order: a column, a call, or an expression in parentheses. */
  public static String column(Catalog catalog, IndexEntry index, IndexEntry.Key key) {
    String expression = key.expressionSql();
    if (expression != null) {
      return IndexColumns.isCall(expression) || ExpressionText.isParenthesised(expression)
          ? expression
          : "(" + expression + ")";
    }
    return column(catalog, index, key.column());
  }

  /**
   * A key as the server's own statements compare it: under the collation that it asks for. Earlier
   * versions left that in place when the key got a type without collations.
   */
  public static String compared(Catalog catalog, IndexEntry index, IndexEntry.Key key) {
    List<String> collation = key.collationName();
    ColumnEntry column = table(catalog, index).columnNumbered(key.column());
    SqlType type = column == null ? key.type() : column.type();
    String text = column(catalog, index, key);
    return collation == null || (type != null && !SortKeys.isCollatable(type))
        ? text
        : text + " COLLATE " + Deparser.qualifiedName(collation);
  }

  /** The name of a column of the index's table. */
  public static String column(Catalog catalog, IndexEntry index, int number) {
    ColumnEntry column = table(catalog, index).columnNumbered(number);
    if (column == null) {
      throw Invariant.broken("index " + index.name() + " has no column " + number);
    }
    return Deparser.identifier(column.name());
  }

  /** A key as {@code pg_get_indexdef} writes it: an expression that is no call has parentheses. */
  public static String key(
      Catalog catalog, IndexEntry index, IndexEntry.Key key, boolean isPretty) {
    String expression = key.expressionSql();
    if (expression == null) {
      return column(catalog, index, key.column());
    }
    String text = ExpressionText.definition(expression, isPretty);
    return IndexColumns.isCall(expression) ? text : "(" + text + ")";
  }

  private static String order(IndexEntry.Key key) {
    if (key.isDescending()) {
      return key.nullsFirst() ? " DESC" : " DESC NULLS LAST";
    }
    return key.nullsFirst() ? " NULLS FIRST" : "";
  }

  private static Relation table(Catalog catalog, IndexEntry index) {
    Relation table = catalog.relation(index.tableOid());
    if (table == null) {
      throw Invariant.broken("index without table: " + index.name());
    }
    return table;
  }
}
