package org.orrery.sql.parser.deparse;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.AssignmentTarget;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.TypeName;

/** The names that {@link Deparser} writes in place of the syntax tree's names. */
public interface NamesInQuery {

  /** The names of the tree. */
  NamesInQuery AS_WRITTEN = new NamesInQuery() {};

  /** Tells of a SELECT before its parts are written. */
  default void select(QueryBody.Select written) {}

  /** A relation in FROM. */
  default TableRef.Relation relation(TableRef.Relation written) {
    return written;
  }

  /** The alias of a function in FROM. */
  default TableRef.@Nullable Alias alias(TableRef.Function written) {
    return written.alias();
  }

  /** A column in an expression. */
  default Expression.ColumnRef column(Expression.ColumnRef written) {
    return written;
  }

  /**
   * What stands in place of an expression. Its parts are asked for when they are written, and an
   * answer may be asked about again.
   */
  default Expression expression(Expression written) {
    return written;
  }

  /** What stands in place of the fields of ROW or of a row of VALUES. */
  default List<Expression> fields(List<Expression> written) {
    return written;
  }

  /** What stands in place of a query. Its expressions and subqueries are asked for later. */
  default SelectStatement query(SelectStatement written) {
    return written;
  }

  /** A statement that writes, with the names for its parts. */
  record Write(Statement statement, NamesInQuery names) {}

  /** What stands in place of an INSERT, UPDATE or DELETE in WITH. */
  default Write inWith(Statement written) {
    return new Write(written, this);
  }

  /** Whether a cast calls a function, which decides where it has parentheses. */
  default boolean isCall(Expression.TypeCast cast) {
    return true;
  }

  /** The name of the function in a call. */
  default List<String> function(Expression.FunctionCall written) {
    return written.name();
  }

  /** The name of a field that is assigned to. */
  default String field(AssignmentTarget.Indirection written) {
    return Objects.requireNonNull(written.field());
  }

  /** The name of a collation. */
  default List<String> collation(List<String> written) {
    return written;
  }

  /** A type that a cast or a list of columns names. */
  default TypeName type(TypeName written) {
    return written;
  }

  /** A literal, which may be written with its type. */
  default Expression literal(Expression.StringLiteral written) {
    return written;
  }

  /** The name of an operator. */
  default OperatorName operator(OperatorName written) {
    return written;
  }

  /** What stands in place of an entry of a select list, such as the columns of a star. */
  default List<TargetItem> targets(TargetItem written) {
    return List.of(written);
  }
}
