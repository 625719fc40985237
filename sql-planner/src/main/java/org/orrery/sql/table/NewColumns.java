package org.orrery.sql.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.collation.CollatedFunctions;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;

/** The columns of new relations. */
public final class NewColumns {

  /** The names of the columns that every table has. */
  public static final Set<String> SYSTEM_COLUMNS =
      Set.of("ctid", "xmin", "xmax", "cmin", "cmax", "tableoid");

  /** Columns of a table, as in PostgreSQL. */
  public static final int COLUMNS_MAX = 1600;

  private NewColumns() {}

  /** Refuses more columns than a table can have. */
  public static void checkCount(int count) {
    if (count > COLUMNS_MAX) {
      throw OrreryException.of(
          SqlState.TOO_MANY_COLUMNS, "tables can have at most %d columns", COLUMNS_MAX);
    }
  }

  /** The number of a table's next column. It skips columns that rollbacks have left in chunks. */
  public static int nextNumber(SessionAccess session, TableEntry table) {
    return 1
        + Math.max(table.lastColumnNumber(), session.tables().lastProvisionalId(table.storageId()));
  }

  /** Refuses the name of a system column. */
  public static void checkName(String column) {
    if (SYSTEM_COLUMNS.contains(column)) {
      throw OrreryException.of(
          SqlState.DUPLICATE_COLUMN,
          "column name \"%s\" conflicts with a system column name",
          column);
    }
  }

  /** The columns of a query, under the names that the command gives them. */
  public static List<ColumnEntry> of(DdlStatement.CreateTableAs create, PlannedStatement plan) {
    List<ResultColumn> results = plan.columns() == null ? List.of() : plan.columns();
    if (create.columns().size() > results.size()) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "too many column names were specified");
    }
    var columns = new ArrayList<ColumnEntry>();
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < results.size(); i++) {
      ResultColumn result = results.get(i);
      String name = i < create.columns().size() ? create.columns().get(i) : result.name();
      if (!seen.add(name)) {
        throw ColumnErrors.repeated(name);
      }
      columns.add(of(i + 1, name, result));
    }
    return columns;
  }

  /** A table's column for the values of a result's column. */
  public static ColumnEntry of(int number, String name, ResultColumn result) {
    checkType(name, result.type());
    return new ColumnEntry(
            number, name, result.declared(), result.typmod(), false, null, false, null)
        .withCollation(collationOf(result, name, false))
        .withDimensions(ColumnEntry.DERIVED);
  }

  /** Refuses a type that no column can have. */
  public static void checkType(String column, SqlType type) {
    if (type.variety() == SqlType.Variety.PSEUDO) {
      throw OrreryException.of(
          SqlState.INVALID_TABLE_DEFINITION,
          "column \"%s\" has pseudo-type %s",
          column,
          TypeNames.format(type, Typmods.NONE));
    }
  }

  /** The collation of a table's or view's column of this name that is made of a result's column. */
  public static int collationOf(ResultColumn column, String columnName, boolean isOfView) {
    if (column.collationOid() == ColumnCollations.INDETERMINATE) {
      throw isOfView
          ? CollatedFunctions.indeterminate("view column \"" + columnName + "\"")
          : OrreryException.of(
                  SqlState.INDETERMINATE_COLLATION,
                  "no collation was derived for column \"%s\" with collatable type %s",
                  columnName,
                  TypeNames.format(column.type(), -1))
              .withHint("Use the COLLATE clause to set the collation explicitly.");
    }
    return column.collationOid();
  }
}
