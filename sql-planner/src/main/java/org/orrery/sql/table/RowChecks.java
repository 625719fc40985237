package org.orrery.sql.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ChunkNames;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.OidNames;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ReadableColumns;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.IndexText;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.session.SessionAccess;

/**
 * Looks for rows that a new constraint of a table forbids, once the constraint is in the session's
 * catalog: the statement fails, and its changes with it.
 *
 * <p>The queries find NULL by IS DISTINCT FROM: IS NULL would look into a composite value's fields.
 */
public final class RowChecks {

  private final SessionAccess session;

  /** Checks in a session. */
  public RowChecks(SessionAccess session) {
    this.session = session;
  }

  /** {@code 23502 column "x" of relation "t" contains null values}. */
  public void notNull(TableEntry table, ColumnEntry column) {
    String name = Deparser.identifier(column.name());
    List<String> row =
        firstRow(
            "SELECT "
                + holder(table)
                + " FROM "
                + own(table)
                + " WHERE "
                + name
                + " IS NOT DISTINCT FROM NULL LIMIT 1");
    if (row != null) {
      throw nulls(holder(table, row), column);
    }
  }

  /** The error of {@link #notNull}. */
  public OrreryException nulls(TableEntry given, ColumnEntry column) {
    List<String> row =
        given.hypertable() == null
            ? null
            : firstRow("SELECT " + holder(given) + " FROM " + own(given) + " LIMIT 1");
    TableEntry table = row == null ? given : holder(given, row);
    return OrreryException.of(
            SqlState.NOT_NULL_VIOLATION,
            "column \"%s\" of relation \"%s\" contains null values",
            column.name(),
            table.name())
        .about(ErrorSubject.column(schemaName(table), table.name(), column.name()));
  }

  /** {@code 23514 check constraint "c" of relation "t" is violated by some row}. */
  public void check(TableEntry table, TableEntry.CheckEntry check) {
    String query =
        "SELECT "
            + holder(table)
            + " FROM "
            + own(table)
            + " WHERE NOT ("
            + check.conditionSql()
            + ") LIMIT 1";
    List<String> row = firstRow(query);
    if (row != null) {
      TableEntry holder = holder(table, row);
      throw OrreryException.of(
              SqlState.CHECK_VIOLATION,
              "check constraint \"%s\" of relation \"%s\" is violated by some row",
              check.name(),
              holder.name())
          .about(ErrorSubject.constraint(schemaName(holder), holder.name(), check.name()));
    }
  }

  /**
   * Refuses the value that all rows shall have in a new column when the column's domain does.
   *
   * @param value its text form; null for NULL
   */
  public void domain(ColumnEntry column, @Nullable String value) {
    SqlType declared = session.catalog().type(column.domainOid());
    TypeEntry domain = session.catalog().definedType(column.domainOid());
    SchemaEntry schema = domain == null ? null : session.catalog().schema(domain.schemaOid());
    if (domain != null && schema != null) {
      String name = Deparser.identifier(schema.name()) + "." + Deparser.identifier(domain.name());
      String array = declared != null && declared.isArray() ? "[]" : "";
      String text = value == null ? "NULL" : Deparser.literal(value);
      var _ = firstRow("SELECT CAST(" + text + " AS " + name + array + ")::text");
    }
  }

  /** Refuses the values in a column that its domain refuses. */
  public void domain(TableEntry table, ColumnEntry column) {
    SqlType declared = column.domainOid() == 0 ? null : session.catalog().type(column.domainOid());
    if (declared != null) {
      String type = SqlNames.type(session.catalog(), new SearchPath(List.of()), declared);
      // A cast of a value that already has the domain checks nothing.
      String base =
          column.type().isDefined()
              ? OidNames.quoted(column.type().oid())
              : "pg_catalog.\"" + column.type().name() + "\"";
      var _ =
          firstRow(
              "SELECT count(%s::%s::%s) FROM %s"
                  .formatted(Deparser.identifier(column.name()), base, type, own(table)));
    }
  }

  /** {@code 23505 could not create unique index "i"}. */
  public void unique(TableEntry table, IndexEntry index) {
    unique(table, index, Map.of());
  }

  /**
   * The same for the rows that have a listed value in each of some columns.
   *
   * @param listed for columns of built-in types, an array of values
   */
  public void unique(TableEntry table, IndexEntry index, Map<ColumnEntry, byte[]> listed) {
    var names = new ArrayList<String>();
    var keys = new ArrayList<String>();
    for (IndexEntry.Key key : index.keys()) {
      names.add(IndexText.column(session.catalog(), index, key));
      keys.add(IndexText.compared(session.catalog(), index, key));
    }
    var conditions = new ArrayList<String>();
    for (String name : index.nullsNotDistinct() ? List.<String>of() : names) {
      conditions.add(name + " IS DISTINCT FROM NULL");
    }
    if (index.predicateSql() != null) {
      conditions.add(index.predicateSql());
    }
    var types = new ArrayList<@Nullable SqlType>();
    var arrays = new ArrayList<@Nullable Object>();
    listed.forEach(
        (column, array) -> {
          types.add(column.type().array());
          arrays.add(array);
          conditions.add(
              "%s OPERATOR(pg_catalog.=) ANY ($%d)"
                  .formatted(Deparser.identifier(column.name()), arrays.size()));
        });
    List<String> values =
        firstRow(
            "SELECT "
                + names.stream().map(each -> each + "::text").collect(Collectors.joining(", "))
                + ", min("
                + holder(table)
                + ") FROM "
                + own(table)
                + (conditions.isEmpty() ? "" : " WHERE " + String.join(" AND ", conditions))
                + " GROUP BY "
                + keys.stream().map(RowChecks::grouped).collect(Collectors.joining(", "))
                + " HAVING count(*) > 1 LIMIT 1",
            types,
            arrays);
    if (values != null) {
      TableEntry holder = holder(table, values);
      ChunkRelation chunk =
          holder.oid() == table.oid() ? null : session.catalog().chunkOf(holder.oid());
      String name = chunk == null ? index.name() : ChunkNames.index(chunk, index);
      throw OrreryException.of(
              SqlState.UNIQUE_VIOLATION, "could not create unique index \"%s\"", name)
          .withDetail(
              session
                      .execution()
                      .session(ReadableColumns.Source.class)
                      .of(table.oid())
                      .areReadable(index.columns())
                  ? "Key %s=(%s) is duplicated."
                      .formatted(
                          IndexText.shownColumns(session.catalog(), session.searchPath(), index),
                          String.join(", ", values.subList(0, names.size())))
                  : "Duplicate keys exist.")
          .about(ErrorSubject.constraint(schemaName(holder), holder.name(), name));
    }
  }

  /** What selects the OID of the chunk that holds a row of a hypertable; 0 for other tables. */
  private static String holder(TableEntry table) {
    return table.hypertable() == null ? "0" : "tableoid::pg_catalog.int8";
  }

  /** The table that errors name: the chunk whose OID ends a row, else the table itself. */
  private TableEntry holder(TableEntry table, List<String> row) {
    ChunkRelation chunk = session.catalog().chunkOf((int) Long.parseLong(row.getLast()));
    return chunk == null ? table : chunk.described();
  }

  /**
   * Whether a condition over a column's value is false for some row.
   *
   * @param name what the condition calls the value
   */
  public boolean breaks(TableEntry table, ColumnEntry column, String name, String condition) {
    String values =
        "SELECT " + Deparser.identifier(column.name()) + " AS " + name + " FROM " + own(table);
    return firstRow("SELECT 1 FROM (" + values + ") v WHERE NOT (" + condition + ") LIMIT 1")
        != null;
  }

  /** Whether a condition is false for some row of the table alone. */
  public boolean breaks(TableEntry table, String condition) {
    return firstRow("SELECT 1 FROM " + own(table) + " WHERE NOT (" + condition + ") LIMIT 1")
        != null;
  }

  /** Whether all keys of a foreign key are in the referenced table or in its children. */
  public boolean findsKeysWithChildren(
      TableEntry table, ForeignKeyEntry key, TableEntry referenced) {
    var given = new ArrayList<String>();
    var equal = new ArrayList<String>();
    for (int i = 0; i < key.columns().size(); i++) {
      String column = "f." + Deparser.identifier(table.column(key.columns().get(i)).name());
      String partner = referenced.column(key.referencedColumns().get(i)).name();
      given.add(column + " IS DISTINCT FROM NULL");
      equal.add("p." + Deparser.identifier(partner) + " = " + column);
    }
    return firstRow(
            "SELECT 1 FROM %s AS f WHERE (%s) AND NOT EXISTS (SELECT FROM %s AS p WHERE %s) LIMIT 1"
                .formatted(
                    own(table),
                    String.join(key.isFull() ? " OR " : " AND ", given),
                    name(referenced),
                    String.join(" AND ", equal)))
        == null;
  }

  /** Whether a condition without columns is true. */
  public boolean holds(String condition) {
    return firstRow("SELECT 1 WHERE " + condition) != null;
  }

  /** The table for a FROM that must not read its children. */
  public String own(TableEntry table) {
    return (TableTree.isRoot(session.catalog(), table) ? "ONLY " : "") + name(table);
  }

  private String schemaName(TableEntry table) {
    return session.catalog().storageSchema(table).schemaName();
  }

  /** A table's name for a statement. */
  public String name(TableEntry table) {
    return Deparser.qualifiedName(List.of(schemaName(table), table.name()));
  }

  private @Nullable List<String> firstRow(String sql) {
    return firstRow(sql, List.of(), List.of());
  }

  private @Nullable List<String> firstRow(
      String sql, List<@Nullable SqlType> types, List<@Nullable Object> parameters) {
    if (!(PgParser.parse(sql).getFirst().statement() instanceof SelectStatement query)) {
      throw Invariant.broken("not a query: " + sql);
    }
    var plan = session.authorizeCalls(session.plan(query, types, RowReader.SERVER)).plan();
    var context = session.execution(parameters, session.transaction().newest());
    try (Operator operator = new OperatorFactory(context).start(plan)) {
      for (Batch batch = operator.next(); batch != null; batch = operator.next()) {
        if (batch.size() > 0) {
          var values = new ArrayList<String>();
          for (int i = 0; i < plan.types().size(); i++) {
            Object value = batch.column(i).get(batch.position(0));
            values.add(value instanceof byte[] text ? new String(text, UTF_8) : "" + value);
          }
          return values;
        }
      }
      return null;
    }
  }

  /** A key for GROUP BY, where a bare constant would mean a place in the select list. */
  private static String grouped(String key) {
    Expression value = ExpressionSql.parse(key);
    return value instanceof Expression.ColumnRef || !Operands.of(value).isEmpty()
        ? key
        : "COALESCE(" + key + ")";
  }
}
