package org.orrery.sql.command.object;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.StoredFunction;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.session.PlanningAccess;
import org.orrery.sql.table.NewColumns;

/** Checks the WHERE of a published table, which may use only what is built in and immutable. */
final class RowFilter {

  private static final String MUTABLE =
      "User-defined or built-in mutable functions are not allowed.";
  private static final String OTHER =
      "Only columns, constants, built-in operators, built-in data types, built-in collations, and"
          + " immutable built-in functions are allowed.";

  private final PlanningAccess session;
  private final Relation table;

  RowFilter(PlanningAccess session, Relation table) {
    this.session = session;
    this.table = table;
  }

  /** The stored form of a filter. */
  String stored(Expression where) {
    String stored;
    try {
      stored = query(List.of(), where);
    } catch (OrreryException e) {
      throw e.state() == SqlState.DATATYPE_MISMATCH
              && String.valueOf(e.getMessage()).startsWith("argument of WHERE")
          ? OrreryException.of(
                  e.state(),
                  "%s",
                  String.valueOf(e.getMessage()).replace("WHERE", "PUBLICATION WHERE"))
              .at(e.position())
          : e;
    }
    check(where);
    return stored;
  }

  private String query(List<TargetItem> targets, @Nullable Expression where) {
    int position = OrreryException.NO_POSITION;
    var name =
        new QualifiedName(
            List.of(SqlNames.schema(session.catalog(), table.schemaOid()), table.name()), position);
    var from = new TableRef.Relation(name, true, null, null, position);
    return session
        .planner()
        .storedQuery(
            SelectStatement.of(QueryBody.Select.of(targets, List.of(from), where, position)),
            session.planning());
  }

  private void check(Expression expression) {
    String flaw = flaw(expression);
    if (flaw != null) {
      throw invalid(expression, flaw);
    }
    Operands.of(expression).forEach(this::check);
    // The operands have passed, so what is mutable now is this operator or cast itself.
    if ((expression instanceof Expression.OperatorCall || expression instanceof Expression.TypeCast)
        && isMutable(expression)) {
      throw invalid(expression, MUTABLE);
    }
  }

  private static int start(Expression expression) {
    int start = expression.position();
    for (Expression operand : Operands.of(expression)) {
      start = Math.min(start, start(operand));
    }
    return start;
  }

  private @Nullable String flaw(Expression expression) {
    return switch (expression) {
      case Expression.ColumnRef column
          when NewColumns.SYSTEM_COLUMNS.contains(column.names().getLast()) ->
          "System columns are not allowed.";
      case Expression.ColumnRef column ->
          table.columns().stream()
                  .anyMatch(
                      each ->
                          each.name().equals(column.names().getLast())
                              && (each.type().isDefined() || each.domainOid() != 0))
              ? "User-defined types are not allowed."
              : null;
      case Expression.TypeCast cast ->
          session.planner().type(cast.type(), session.planning()).type().isDefined()
              ? "User-defined types are not allowed."
              : null;
      case Expression.OperatorCall _
          when bound(expression) instanceof Expression.OperatorCall call
              && isUsers(call.operator()) ->
          "User-defined operators are not allowed.";
      case Expression.FunctionCall _ ->
          (bound(expression) instanceof Expression.FunctionCall call
                      && StoredFunction.oid(call.name()) != 0)
                  || isMutable(expression)
              ? MUTABLE
              : null;
      case Expression.SqlValueFunction _, Expression.Subscript _, Expression.FieldSelection _ ->
          OTHER;
      default -> Operands.subquery(expression) == null ? null : OTHER;
    };
  }

  private static boolean isUsers(OperatorName operator) {
    return !operator.schema().isEmpty()
        && StoredFunction.oid(List.of(operator.schema().getLast(), operator.symbol())) != 0;
  }

  /** An expression in its stored form, which names users' functions and operators by OID. */
  private Expression bound(Expression expression) {
    String query = query(List.of(new TargetItem(expression, null, expression.position())), null);
    return ((QueryBody.Select) ViewText.parse(query).body()).targets().getFirst().expression();
  }

  /** An index is refused for the same reason. */
  private boolean isMutable(Expression call) {
    try {
      TableEntry columns =
          table instanceof ChunkRelation chunk ? chunk.table() : (TableEntry) table;
      var _ = session.planner().indexExpression(columns, call, false, session.planning());
      return false;
    } catch (OrreryException e) {
      if (e.state() != SqlState.INVALID_OBJECT_DEFINITION) {
        throw e;
      }
      return true;
    }
  }

  private static OrreryException invalid(Expression expression, String flaw) {
    return OrreryException.notSupported("invalid publication WHERE expression")
        .withDetail(flaw)
        .at(start(expression));
  }
}
