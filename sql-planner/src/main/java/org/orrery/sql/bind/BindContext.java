package org.orrery.sql.bind;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.routine.RoutineFunctions;
import org.orrery.sql.session.PlanningContext;
import org.orrery.sql.session.Variables;

/**
 * What a statement, or SQL text of the catalog, is bound against. Immutable.
 *
 * @param catalog the catalog as the statement sees it
 * @param searchPath schemas for unqualified names, the temporary schema first
 * @param parameterTypes types the client gave for {@code $1} on; null where it is to be inferred
 * @param infersParameters whether there may be parameters beyond or without given types (extended
 *     protocol and PREPARE); without it an unknown {@code $n} is {@code 42P02}
 * @param format how literals are read
 * @param databaseName name of the current database, the only one that names of three parts may have
 * @param reader in whose name rows are read
 * @param calledAt where the name of the procedure of a CALL is; -1 for other statements
 * @param variables the variables of the routine that the statement is in; null for others
 * @param isCursor whether WHERE CURRENT OF is to find the rows of the result again
 * @param cancellation throws {@code 57014} when the statement was cancelled or has timed out
 */
public record BindContext(
    Catalog catalog,
    SearchPath searchPath,
    List<@Nullable SqlType> parameterTypes,
    boolean infersParameters,
    FormatSettings format,
    String databaseName,
    RowReader reader,
    int calledAt,
    @Nullable Variables variables,
    boolean isCursor,
    Runnable cancellation) {

  public BindContext {
    // List.copyOf refuses nulls.
    parameterTypes = Collections.unmodifiableList(new ArrayList<>(parameterTypes));
  }

  /** The context of a session's statement. */
  public static BindContext of(List<@Nullable SqlType> parameterTypes, PlanningContext context) {
    return new BindContext(
        context.catalog(),
        context.searchPath(),
        parameterTypes,
        context.variables() == null,
        context.evaluation().format(),
        context.catalog().database().name(),
        context.reader(),
        context.calledAt(),
        context.variables(),
        context.isCursor(),
        context.evaluation()::checkCancelled);
  }

  /**
   * A context for SQL text of the catalog (defaults, checks, views): without parameters and
   * routine.
   */
  public BindContext withoutParameters() {
    return new BindContext(
        catalog,
        searchPath,
        List.of(),
        false,
        format,
        databaseName,
        reader,
        -1,
        null,
        false,
        cancellation);
  }

  /** The context of the body of a routine in SQL's own syntax. */
  BindContext inBodyOf(RoutineEntry routine) {
    List<SqlType> types = routine.argumentTypes();
    return new BindContext(
        catalog,
        searchPath.ofCatalog(),
        new ArrayList<>(types),
        false,
        format,
        databaseName,
        reader,
        -1,
        RoutineFunctions.argumentNames(routine, types),
        false,
        cancellation);
  }
}
