package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.parser.Dialect;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.pgcatalog.SessionStatement;
import org.orrery.sql.session.PlannedStatement;

/**
 * A prepared statement of the protocol or of PREPARE.
 *
 * @param name its name; empty for the unnamed one
 * @param sql its text
 * @param dialect by which the text was read
 * @param statement what it does; null for an empty text
 * @param declaredTypes types the client gave for $1, $2, …; null where inferred
 * @param columns the result's columns when it was prepared; null for no rows
 * @param parameterTypes all parameters' types
 * @param isFromSql whether PREPARE made it
 * @param createdMicros wall time of its creation
 * @param latest the plan of its latest run
 */
record PreparedStatement(
    String name,
    String sql,
    Dialect dialect,
    @Nullable Statement statement,
    List<@Nullable SqlType> declaredTypes,
    @Nullable List<ResultColumn> columns,
    List<SqlType> parameterTypes,
    boolean isFromSql,
    long createdMicros,
    LatestPlan latest) {

  /**
   * The values of a plan's parameters: the client's, or the literals of a shared plan. None if the
   * plan reads them as other types.
   */
  List<@Nullable Object> valuesFor(PlannedStatement plan, List<@Nullable Object> given) {
    SharedPlans.SharedPlan shared = latest.shared;
    List<SqlType> types = shared == null ? parameterTypes : shared.plan().parameterTypes();
    if (!plan.parameterTypes().equals(types)) {
      return List.of();
    }
    return shared == null ? given : shared.values();
  }

  /** The same statement, prepared once more. */
  PreparedStatement as(String newName, long nowMicros) {
    return new PreparedStatement(
        newName,
        sql,
        dialect,
        statement,
        declaredTypes,
        columns,
        parameterTypes,
        isFromSql,
        nowMicros,
        latest);
  }

  /** Whether a plan takes the parameters that the client was told of. */
  boolean hasParametersOf(PlannedStatement plan) {
    List<SqlType> now = plan.parameterTypes();
    if (now.size() != parameterTypes.size()) {
      return false;
    }
    for (int i = 0; i < now.size(); i++) {
      if (now.get(i).oid() != parameterTypes.get(i).oid()) {
        return false;
      }
    }
    return true;
  }

  /** Whether a plan gives the columns that the client was told of. */
  boolean hasColumnsOf(PlannedStatement plan) {
    List<ResultColumn> now = plan.columns();
    if (now == null || columns == null) {
      return now == null && columns == null;
    }
    if (now.size() != columns.size()) {
      return false;
    }
    for (int i = 0; i < now.size(); i++) {
      ResultColumn a = now.get(i);
      ResultColumn b = columns.get(i);
      boolean isSame =
          a.name().equals(b.name()) && a.type().oid() == b.type().oid() && a.typmod() == b.typmod();
      if (!isSame) {
        return false;
      }
    }
    return true;
  }

  /** A type that has changed is another object; one that was dropped stays as it was. */
  private static SqlType current(SqlType type, Catalog catalog) {
    SqlType now = type.isDefined() ? catalog.type(type.oid()) : type;
    return now == null ? type : now;
  }

  List<@Nullable SqlType> declaredTypesIn(Catalog catalog) {
    var types = new ArrayList<@Nullable SqlType>(declaredTypes.size());
    for (SqlType type : declaredTypes) {
      types.add(type == null ? null : current(type, catalog));
    }
    return types;
  }

  List<SqlType> parameterTypesIn(Catalog catalog) {
    for (int i = 0; i < parameterTypes.size(); i++) {
      if (parameterTypes.get(i).isDefined()) {
        return parameterTypes.stream().map(type -> current(type, catalog)).toList();
      }
    }
    return parameterTypes;
  }

  @Nullable List<ResultColumn> columnsIn(Catalog catalog) {
    if (columns == null || !hasDefined(columns)) {
      return columns;
    }
    var current = new ArrayList<ResultColumn>();
    for (ResultColumn column : columns) {
      current.add(
          new ResultColumn(
              column.name(),
              column.tableOid(),
              column.attributeNumber(),
              current(column.type(), catalog),
              column.typmod(),
              column.format(),
              column.collationOid(),
              current(column.declared(), catalog)));
    }
    return current;
  }

  private static boolean hasDefined(List<ResultColumn> columns) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).type().isDefined()) {
        return true;
      }
    }
    return false;
  }

  /** A plan, and what it was made or found good for. Thread: the session's. */
  static final class LatestPlan {

    private @Nullable PlannedStatement plan;
    private @Nullable Object catalog;
    private @Nullable Object basis;
    private boolean isRenewed;

    /** Whether the statement has {@link ConstantCalls} that no Bind has computed yet. */
    boolean hasUncheckedConstants;

    /** The statement with parameters for its literals, which is planned in its place; else null. */
    SharedPlans.@Nullable SharedPlan shared;

    /** Whether the text was not parsed, so that the statement is {@link #shared}'s. */
    boolean isUnparsed;

    /** The plan, unless the catalog, the settings or the role have changed. */
    @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
    @Nullable PlannedStatement in(Object newCatalog, Object newBasis) {
      return newCatalog == catalog && newBasis == basis ? plan : null;
    }

    /** The same, unless it was made anew: then it kept types that may no longer be inferred. */
    @Nullable PlannedStatement firstIn(Object newCatalog, Object newBasis) {
      return isRenewed ? null : in(newCatalog, newBasis);
    }

    void forget() {
      plan = null;
    }

    void set(PlannedStatement newPlan, Object newCatalog, Object newBasis) {
      isRenewed = catalog != null;
      plan = newPlan;
      catalog = newCatalog;
      basis = newBasis;
    }
  }

  /** As {@code pg_prepared_statements} shows it. */
  SessionStatement.Prepared shown() {
    List<Integer> types = parameterTypes.stream().map(SqlType::oid).toList();
    return new SessionStatement.Prepared(name, sql, createdMicros, types, isFromSql);
  }
}
