package org.orrery.sql.bind.analysis;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.parser.ast.WithClause.CommonTableExpression;

/**
 * The binding of one query of WITH RECURSIVE: where the query may read itself, and whether it does.
 *
 * @see <a href="https://www.postgresql.org/docs/15/sql-select.html#SQL-WITH">PostgreSQL, WITH</a>
 */
public final class Recursion {
  /** A part of a query in which a recursive query must not read itself. */
  public enum Enclosure {
    SUBQUERY("a subquery"),
    OUTER_JOIN("an outer join"),
    INTERSECT("INTERSECT"),
    EXCEPT("EXCEPT");

    private final String label;

    Enclosure(String label) {
      this.label = label;
    }
  }

  /** The part of the query that is being bound. */
  public enum Part {
    /** A statement that writes. */
    WRITE,
    /** A query that is no UNION. */
    OTHER_QUERY,
    /** The WITH in front of the UNION. */
    INNER_WITH,
    INITIAL_TERM,
    RECURSIVE_TERM
  }

  private final Analysis analysis;
  private final CommonTableExpression expression;
  private final int enclosuresAround;
  private Part part;
  private @Nullable Supplier<CommonTable> lastRound;
  private @Nullable Scope reader;

  public Recursion(Analysis analysis, CommonTableExpression expression, Part part) {
    this.analysis = analysis;
    this.expression = expression;
    this.enclosuresAround = analysis.enclosures.size();
    this.part = part;
  }

  /** Says which part is bound from now on. */
  public void enter(Part next) {
    part = next;
  }

  /** The recursive term is bound from now on; it reads the rows of the last round. */
  public void enterRecursiveTerm(Supplier<CommonTable> rows) {
    part = Part.RECURSIVE_TERM;
    lastRound = rows;
    reader = null;
  }

  /** Whether the recursive term has read the query. */
  public boolean isRead() {
    return reader != null;
  }

  /**
   * What the query's name means inside the query.
   *
   * @param scope the scope of the FROM clause that has the name
   * @throws OrreryException {@code 42P19} where the query must not read itself
   */
  public CommonTable read(Scope scope, int position) {
    if (part == Part.WRITE || part == Part.OTHER_QUERY) {
      throw OrreryException.of(
              SqlState.INVALID_RECURSION,
              "recursive query \"%s\" %s",
              expression.name(),
              part == Part.WRITE
                  ? "must not contain data-modifying statements"
                  : "does not have the form non-recursive-term UNION [ALL] recursive-term")
          .at(expression.position());
    }
    String place = wrongPlace();
    if (place != null) {
      throw OrreryException.of(
              SqlState.INVALID_RECURSION,
              "recursive reference to query \"%s\" must not appear %s",
              expression.name(),
              place)
          .at(position);
    }
    reader = scope;
    scope.noteRecursion();
    return requireNonNull(lastRound).get();
  }

  private @Nullable String wrongPlace() {
    List<Enclosure> around =
        analysis.enclosures.subList(enclosuresAround, analysis.enclosures.size());
    if (part == Part.INNER_WITH || around.contains(Enclosure.SUBQUERY)) {
      return "within " + Enclosure.SUBQUERY.label;
    }
    if (part == Part.INITIAL_TERM) {
      return "within its non-recursive term";
    }
    if (!around.isEmpty()) {
      return "within " + around.getFirst().label;
    }
    return reader == null ? null : "more than once";
  }
}
