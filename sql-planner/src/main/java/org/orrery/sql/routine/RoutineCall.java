package org.orrery.sql.routine;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.Snapshot;

/**
 * One call of a function or procedure.
 *
 * @param argumentTypes actual types of the inputs
 * @param collationOid of the inputs; 0 for the default one
 * @param result what it gives
 * @param arguments the inputs, as given by {@link org.orrery.data.Vector#get}
 * @param snapshot what its statements see; null for a new snapshot at the start of each
 * @param isAtomic whether it may not end transactions
 */
public record RoutineCall(
    SessionAccess session,
    RoutineEntry routine,
    List<SqlType> argumentTypes,
    int collationOid,
    Result result,
    @Nullable Object[] arguments,
    @Nullable Snapshot snapshot,
    boolean isAtomic) {

  /** Refuses a plan that writes or locks rows, unless the routine is volatile. */
  public void requireAllowed(PlannedStatement plan) {
    if (routine.volatility() != Volatility.VOLATILE) {
      plan.requireOnlyReading();
    }
  }

  /** Refuses a command, unless the routine is volatile. */
  public void requireVolatile(String command) {
    if (routine.volatility() != Volatility.VOLATILE) {
      throw PlannedStatement.needsVolatile(command);
    }
  }

  /**
   * What a routine gives.
   *
   * @param type of the whole, maybe a domain; {@code record} for several output columns
   * @param names the names of the columns
   * @param types of the columns; none when the caller does not say what a record holds
   */
  public record Result(SqlType type, List<String> names, List<SqlType> types) {
    /** What a routine gives when it is called with arguments of some types. */
    public static Result of(RoutineEntry routine, List<SqlType> argumentTypes) {
      SqlType type = routine.actual(routine.returnType(), argumentTypes);
      List<RoutineEntry.Parameter> outputs = routine.outputs();
      if (outputs.size() > 1 || (routine.isProcedure() && !outputs.isEmpty())) {
        return new Result(
            type,
            routine.outputNames(),
            Each.mapped(outputs, each -> routine.actual(each.type(), argumentTypes)));
      }
      return type.isRow()
          ? of(type, type.base().attributes())
          : new Result(type, List.of(routine.name()), List.of(type));
    }

    /** Rows of a type with these columns. */
    static Result of(SqlType type, List<SqlType.Attribute> columns) {
      return new Result(
          type,
          Each.mapped(columns, SqlType.Attribute::name),
          Each.mapped(columns, SqlType.Attribute::type));
    }

    /** Whether its value is a row. */
    public boolean isComposite() {
      return type.isRow();
    }

    /** Whether it is a record whose columns nobody has said. */
    public boolean isShapeless() {
      return type == BuiltinTypes.RECORD && types.isEmpty();
    }

    /** A row of NULLs with its columns. */
    public Row shape() {
      Row row = Row.ofNulls(names, types);
      return isComposite() ? row.as(type.base()) : row;
    }
  }

  /** The collation of a parameter or variable that has no COLLATE clause. */
  public int collationOf(SqlType type) {
    return collationOid != 0 && SortKeys.isCollatable(type)
        ? collationOid
        : ColumnCollations.ofType(session.catalog(), type);
  }

  /** A store for any number of rows, which go to a file once memory is short; to be closed. */
  public RowStore newRows(List<SqlType> types) {
    return new RowStore(types, session.runner().memory().share("A routine"));
  }
}
