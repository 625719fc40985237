package org.orrery.sql.parser.ast;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A query: SELECT, VALUES, TABLE or a set operation, with the clauses that apply to its whole
 * result.
 *
 * @param limit null for none and for LIMIT ALL
 * @param withTies FETCH FIRST … WITH TIES
 */
public record SelectStatement(
    @Nullable WithClause with,
    QueryBody body,
    List<SortItem> orderBy,
    @Nullable Expression limit,
    boolean withTies,
    @Nullable Expression offset,
    List<LockingClause> locking,
    int position)
    implements PreparableStatement {

  /** {@code SELECT expression}. */
  public static SelectStatement of(Expression expression) {
    int position = expression.position();
    var target = new TargetItem(expression, null, position);
    return of(QueryBody.Select.of(List.of(target), List.of(), null, position));
  }

  /** A query with nothing behind its body. */
  public static SelectStatement of(QueryBody body) {
    return new SelectStatement(
        null, body, List.of(), null, false, null, List.of(), body.position());
  }

  /** The same query with one more clause that locks rows. */
  public SelectStatement with(LockingClause clause) {
    var clauses = new ArrayList<>(locking);
    clauses.add(clause);
    return new SelectStatement(with, body, orderBy, limit, withTies, offset, clauses, position);
  }

  /** This query with another ORDER BY. */
  public SelectStatement orderedBy(List<SortItem> order) {
    return new SelectStatement(with, body, order, limit, withTies, offset, locking, position);
  }

  /**
   * The query for a reader that takes only its first rows; itself when it has no FROM, or a limit
   * that may be lower.
   */
  public SelectStatement first(int count) {
    boolean isShort =
        (limit != null
                && !(limit instanceof Expression.IntegerLiteral(int rows, int _) && rows > count))
            || (body instanceof QueryBody.Select select && select.from().isEmpty());
    return isShort
        ? this
        : new SelectStatement(
            with,
            body,
            orderBy,
            new Expression.IntegerLiteral(count, position),
            false,
            offset,
            locking,
            position);
  }

  /** FOR UPDATE and its relatives; an empty {@code of} means all tables. */
  public record LockingClause(
      LockStrength strength, List<QualifiedName> of, LockWait lockWait, int position)
      implements AstNode {}

  /** How strong a row lock is. */
  public enum LockStrength {
    KEY_SHARE,
    SHARE,
    NO_KEY_UPDATE,
    UPDATE
  }

  /** What to do when a row is locked by another transaction. */
  public enum LockWait {
    BLOCK,
    NOWAIT,
    SKIP_LOCKED
  }

  /** Whether nothing follows the body: no WITH, ORDER BY, LIMIT, OFFSET or locking. */
  public boolean isBare() {
    return with == null
        && orderBy.isEmpty()
        && limit == null
        && offset == null
        && locking.isEmpty();
  }

  /** INTO of the query's first SELECT; null when it has none. */
  public QueryBody.@Nullable IntoClause into() {
    QueryBody first = body;
    while (first instanceof QueryBody.SetOperation operation) {
      first = operation.left();
    }
    return switch (first) {
      case QueryBody.Select select -> select.into();
      case QueryBody.Nested nested -> nested.query().into();
      case QueryBody.Values _, QueryBody.SetOperation _ -> null;
    };
  }

  /** The same query without INTO in its first SELECT. */
  public SelectStatement withoutInto() {
    return new SelectStatement(
        with, withoutInto(body), orderBy, limit, withTies, offset, locking, position);
  }

  private static QueryBody withoutInto(QueryBody body) {
    return switch (body) {
      case QueryBody.Select s ->
          new QueryBody.Select(
              s.distinct(),
              s.targets(),
              null,
              s.from(),
              s.where(),
              s.groupBy(),
              s.having(),
              s.windows(),
              s.position());
      case QueryBody.SetOperation s ->
          new QueryBody.SetOperation(
              s.operator(), s.all(), withoutInto(s.left()), s.right(), s.position());
      case QueryBody.Nested nested ->
          new QueryBody.Nested(nested.query().withoutInto(), nested.position());
      case QueryBody.Values values -> values;
    };
  }
}
