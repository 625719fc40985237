package org.orrery.sql.bind;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.exec.plan.RowIdColumns;
import org.orrery.sql.privilege.RequiredPrivileges;
import org.orrery.sql.session.PlannedStatement.Dependency;
import org.orrery.sql.session.PlannedStatement.Kind;
import org.orrery.sql.session.PlannedStatement.RuleQuery;

/**
 * A bound statement.
 *
 * @param kind what it is
 * @param rel its algebra; for a write without RETURNING one int8 row with the number of rows
 * @param columns columns of the result the client sees; none for a write without RETURNING
 * @param parameterTypes types of {@code $1} on
 * @param dependencies the relations it reads or writes and how they are locked, by OID
 * @param privileges what one needs to run it
 * @param rowIds for a cursor's query, the row ids of its tables, which follow {@code columns}
 * @param namesPresent whether it has the value of a literal such as {@code 'now'}
 * @param ruleQuery the last SELECT that a rule runs for a write without RETURNING, or null
 */
public record BoundStatement(
    Kind kind,
    RelNode rel,
    List<ResultColumn> columns,
    List<SqlType> parameterTypes,
    Map<Integer, Dependency> dependencies,
    RequiredPrivileges privileges,
    List<RowIdColumns> rowIds,
    boolean namesPresent,
    @Nullable RuleQuery ruleQuery) {

  public BoundStatement {
    columns = List.copyOf(columns);
    parameterTypes = List.copyOf(parameterTypes);
    rowIds = List.copyOf(rowIds);
    dependencies = Collections.unmodifiableMap(new LinkedHashMap<>(dependencies));
  }
}
