package org.orrery.sql.bind.query;

import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.DerivedCollation;
import org.orrery.sql.bind.analysis.Namespace;
import org.orrery.sql.bind.analysis.Placeholder;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.expression.SetCalls;
import org.orrery.sql.bind.expression.SortDirections;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.deparse.Deparser;

/** Finds what an entry of ORDER BY, GROUP BY or DISTINCT ON means: an output column or more. */
final class SortBinder {

  private final ExpressionBinder binder;
  private final Analysis analysis;
  private final List<Target> targets;
  private final int visible;

  /**
   * A binder.
   *
   * @param targets the select list; expressions that are not in it are added at its end
   * @param visible how many of them were written
   */
  SortBinder(ExpressionBinder binder, List<Target> targets, int visible) {
    this.binder = binder;
    this.analysis = binder.analysis;
    this.targets = targets;
    this.visible = visible;
  }

  /** The target an entry means; its {@code unknown} becomes text. */
  int find(Expression expression) {
    String clause = binder.clause.label();
    int found = -1;
    switch (expression) {
      case Expression.ColumnRef reference when reference.names().size() == 1 && !reference.star() ->
          found = byName(reference, clause);
      case Expression.IntegerLiteral(int number, int position) -> {
        if (number < 1 || number > visible) {
          throw OrreryException.of(
                  SqlState.INVALID_COLUMN_REFERENCE,
                  "%s position %d is not in select list",
                  clause,
                  number)
              .at(position);
        }
        found = number - 1;
      }
      case Expression.OperatorCall call
          when call.isNegativeNumber()
              && call.right() instanceof Expression.IntegerLiteral(int number, int _) -> {
        return find(new Expression.IntegerLiteral(-number, call.position()));
      }
      case Expression.NumericLiteral _,
          Expression.BooleanLiteral _,
          Expression.StringLiteral _,
          Expression.NullLiteral _,
          Expression.BitStringLiteral _ ->
          throw OrreryException.of(SqlState.SYNTAX_ERROR, "non-integer constant in %s", clause)
              .at(expression.position());
      default -> {}
    }
    if (found < 0) {
      Bound.Value value = analysis.coercion.value(binder.bind(expression));
      analysis.writtenTargets.put(value, expression);
      found = byValue(value);
    }
    Target target = targets.get(found);
    if (target.value().isUnknown()) {
      targets.set(found, target.withValue(analysis.coercion.value(target.value())));
    }
    checkAggregates(found, clause);
    return found;
  }

  /** The target that an entry of ORDER BY sorts by. */
  int find(SortItem item) {
    int found = find(item.expression());
    return SortDirections.isBytewise(item)
            && targets.get(found).value() instanceof Bound.Value value
        ? byValue(
            new Bound.Value(
                analysis.collations.plain(value.rex()),
                value.type(),
                value.typmod(),
                value.position()))
        : found;
  }

  /** An output column's name; GROUP BY prefers input columns. */
  private int byName(Expression.ColumnRef reference, String clause) {
    String name = reference.names().getFirst();
    if (binder.clause == Clause.GROUP_BY && isInputColumn(name)) {
      return -1;
    }
    int found = -1;
    for (int i = 0; i < visible; i++) {
      if (!targets.get(i).name().equals(name)) {
        continue;
      }
      if (found >= 0 && !isSame(targets.get(found).value(), targets.get(i).value())) {
        throw OrreryException.of(SqlState.AMBIGUOUS_COLUMN, "%s \"%s\" is ambiguous", clause, name)
            .at(reference.position());
      }
      found = found < 0 ? i : found;
    }
    return found;
  }

  private boolean isInputColumn(String name) {
    for (Namespace.Item item : binder.scope.items()) {
      if (item.areColumnsVisible()
          && item.columns().stream().anyMatch(column -> column.name().equals(name))) {
        return true;
      }
    }
    return false;
  }

  private boolean isSame(Bound a, Bound b) {
    if (a instanceof Bound.Value left && b instanceof Bound.Value right) {
      return left.rex().equals(right.rex()) || areWrittenAlike(left, right);
    }
    return a.equals(b);
  }

  /**
   * Whether two entries are one subquery written twice. Their algebra can differ, because each
   * binding numbers anew the rows that inner subqueries refer to and the results that WITH shares.
   */
  private boolean areWrittenAlike(Bound.Value a, Bound.Value b) {
    Expression first = analysis.writtenTargets.get(a);
    Expression second = analysis.writtenTargets.get(b);
    return first != null
        && second != null
        && SubqueryFinder.hasSubquery(a.rex())
        && SubqueryFinder.hasSubquery(b.rex())
        && Deparser.expression(first).equals(Deparser.expression(second));
  }

  private int byValue(Bound.Value value) {
    Target wanted = analysis.collations.noted(Target.of("?column?", value));
    for (int i = 0; i < targets.size(); i++) {
      Bound target = targets.get(i).value();
      if (value.type() == BuiltinTypes.RECORD && target.type() == BuiltinTypes.RECORD) {
        // A row in the select list still has its fields apart.
        target = analysis.coercion.value(target);
      }
      if (target instanceof Bound.Value known
          && isSame(known, value)
          && DerivedCollation.oid(targets.get(i).collation())
              == DerivedCollation.oid(wanted.collation())) {
        return i;
      }
    }
    targets.add(wanted);
    return targets.size() - 1;
  }

  /** A grouping key holds no aggregate, even when it is named by its position. */
  private void checkAggregates(int found, String clause) {
    if (binder.clause == Clause.GROUP_BY
        && targets.get(found).value() instanceof Bound.Value value) {
      checkAggregates(value.rex(), clause);
      SetCalls sets = binder.setCalls;
      if (sets != null) {
        sets.neededBy(List.of(value.rex()))
            .forEach(call -> checkAggregates(sets.call(call), clause));
      }
    }
  }

  private static void checkAggregates(RexNode rex, String clause) {
    Placeholder aggregate = Placeholder.findIn(rex, true);
    if (aggregate != null) {
      throw OrreryException.of(
              SqlState.GROUPING_ERROR, "aggregate functions are not allowed in %s", clause)
          .at(aggregate.position());
    }
    Placeholder window = Placeholder.findWindowIn(rex);
    if (window != null) {
      throw OrreryException.of(
              SqlState.WINDOWING_ERROR, "window functions are not allowed in %s", clause)
          .at(window.position());
    }
  }
}
