package org.orrery.sql.pgcatalog.function;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.BytesVector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.PublicationEntry;
import org.orrery.sql.catalog.PublishedTableEntry;
import org.orrery.sql.catalog.Resources;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.Publications;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.VisibleChunks;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.storage.api.PreparedTransaction;
import org.orrery.storage.api.PreparedTransactions;
import org.orrery.storage.api.TableAccess;

/** Catalog functions that return rows. */
final class RowFunctions {

  /** Its OID in PostgreSQL is of the range that differs between installations. */
  private static final int EXPAND_ARRAY_OID = 14_900;

  private static final List<SqlType> KEYWORD_TYPES =
      List.of(
          BuiltinTypes.TEXT,
          BuiltinTypes.CHAR,
          BuiltinTypes.BOOL,
          BuiltinTypes.TEXT,
          BuiltinTypes.TEXT);

  private static final List<SqlType> PREPARED_TYPES =
      List.of(
          BuiltinTypes.XID,
          BuiltinTypes.TEXT,
          BuiltinTypes.TIMESTAMPTZ,
          BuiltinTypes.OID,
          BuiltinTypes.OID);

  private static final List<SqlType> CATALOG_KEY_TYPES =
      List.of(
          BuiltinTypes.REGCLASS,
          BuiltinTypes.TEXT_ARRAY,
          BuiltinTypes.REGCLASS,
          BuiltinTypes.TEXT_ARRAY,
          BuiltinTypes.BOOL,
          BuiltinTypes.BOOL);

  private RowFunctions() {}

  static void addTo(Contributions to) {
    to.set("pg_get_keywords()", (_, _, _) -> Contributions.rows(keywords(), KEYWORD_TYPES));
    to.set(
        "pg_get_catalog_foreign_keys()",
        (_, _, _) -> Contributions.rows(catalogKeys(), CATALOG_KEY_TYPES));
    to.set(
        "pg_options_to_table(_text)",
        (_, arguments, _) ->
            Contributions.rows(
                options(arguments[0]), List.of(BuiltinTypes.TEXT, BuiltinTypes.TEXT)));
    to.set(
        "pg_prepared_xact()",
        (context, _, _) ->
            Contributions.rows(
                prepared(context.session(TableAccess.class).prepared()), PREPARED_TYPES));
    to.set(
        "pg_get_publication_tables(text)",
        (context, arguments, _) -> published(context, Kernels.text(arguments[0])));
    to.add(new FunctionContribution.Own(expandArray()));
  }

  private static SetFunction.Rows published(EvaluationContext context, String name) {
    Catalog catalog = SessionInfo.of(context).catalog();
    PublicationEntry publication =
        catalog.all(PublicationEntry.class).stream()
            .filter(each -> each.name().equals(name))
            .findAny()
            .orElseThrow(
                () ->
                    OrreryException.of(
                        SqlState.UNDEFINED_OBJECT, "publication \"%s\" does not exist", name));
    var rows =
        new RowsOf(List.of(BuiltinTypes.OID, BuiltinTypes.INT2VECTOR, BuiltinTypes.PG_NODE_TREE));
    for (TableEntry table : Publications.tables(catalog, publication, VisibleChunks.all(context))) {
      PublishedTableEntry member = Publications.narrowing(catalog, publication, table);
      String filter = member == null ? null : member.filterQuery();
      rows.add(
          table.oid(),
          member == null || member.columns().isEmpty() ? null : member.columns(),
          filter == null ? null : ViewText.condition(context, filter));
    }
    return rows.rows();
  }

  /** {@code information_schema._pg_expandarray}, which drivers read the columns of keys with. */
  private static FunctionDef expandArray() {
    return new FunctionDef(
        EXPAND_ARRAY_OID,
        "information_schema",
        "_pg_expandarray",
        List.of(BuiltinTypes.ANYARRAY),
        List.of(""),
        List.of(),
        false,
        BuiltinTypes.RECORD,
        List.of(
            new OutputColumn("x", BuiltinTypes.ANYELEMENT),
            new OutputColumn("n", BuiltinTypes.INT4)),
        true,
        Volatility.IMMUTABLE,
        false,
        new Implementation.SetReturning(
            (_, arguments, types) -> expand(arguments[0], Objects.requireNonNull(types[0]))));
  }

  private static SetFunction.Rows expand(@Nullable Object argument, SqlType type) {
    ArrayValue array = array(argument, Objects.requireNonNull(type.element()));
    var rows = new ArrayList<List<@Nullable Object>>();
    for (int i = 0; i < array.count(); i++) {
      var row = new ArrayList<@Nullable Object>();
      row.add(array.elements().get(i));
      row.add((long) i + 1);
      rows.add(row);
    }
    return Contributions.rows(rows, List.of(array.elementType(), BuiltinTypes.INT4));
  }

  private static ArrayValue array(@Nullable Object argument, SqlType element) {
    byte[] bytes = (byte[]) Objects.requireNonNull(argument);
    return ArrayValue.read(element, bytes, 0, bytes.length);
  }

  private static List<List<@Nullable Object>> prepared(PreparedTransactions transactions) {
    var rows = new ArrayList<List<@Nullable Object>>();
    for (PreparedTransaction each : transactions.list()) {
      rows.add(
          List.of(
              each.number(),
              each.name(),
              each.preparedMicros(),
              each.ownerOid(),
              each.databaseOid()));
    }
    return rows;
  }

  /** Which columns of the system catalogs name rows of which others. */
  private static List<List<@Nullable Object>> catalogKeys() {
    var rows = new ArrayList<List<@Nullable Object>>();
    for (String[] line : Resources.rows("catalog_key.tsv")) {
      rows.add(
          List.<@Nullable Object>of(
              Integer.valueOf(line[0]),
              line[1],
              Integer.valueOf(line[2]),
              line[3],
              line[4],
              line[5]));
    }
    return rows;
  }

  private static List<List<@Nullable Object>> keywords() {
    var rows = new ArrayList<List<@Nullable Object>>();
    for (String[] line : Resources.rows("keyword.tsv")) {
      var row = new ArrayList<@Nullable Object>();
      row.add(line[0]);
      row.add(line[1].charAt(0));
      row.add(line[2].equals("t"));
      row.add(
          switch (line[1]) {
            case "U" -> "unreserved";
            case "C" -> "unreserved (cannot be function or type name)";
            case "T" -> "reserved (can be function or type name)";
            default -> "reserved";
          });
      row.add(line[2].equals("t") ? "can be bare label" : "requires AS");
      rows.add(row);
    }
    return rows;
  }

  /** Pairs of {@code name=value} strings. */
  private static List<List<@Nullable Object>> options(@Nullable Object argument) {
    ArrayValue array = array(argument, BuiltinTypes.TEXT);
    HeapGuard.requireObjects(2L * array.count());
    var rows = new ArrayList<List<@Nullable Object>>();
    for (int i = 0; i < array.count(); i++) {
      String option = ((BytesVector) array.elements()).getString(i);
      int equals = option.indexOf('=');
      var row = new ArrayList<@Nullable Object>();
      row.add(equals < 0 ? option : option.substring(0, equals));
      row.add(equals < 0 ? null : option.substring(equals + 1));
      rows.add(row);
    }
    return rows;
  }
}
