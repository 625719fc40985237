package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.expression.VariableBinder;
import org.orrery.sql.parser.ColumnNames;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.TargetItem;

/** Binds select and RETURNING lists, with stars expanded. */
public final class TargetList {

  private TargetList() {}

  public static List<Target> bind(ExpressionBinder binder, List<TargetItem> items) {
    var targets = new ArrayList<Target>();
    for (TargetItem item : items) {
      switch (item.expression()) {
        case Expression.ColumnRef reference when reference.star() ->
            star(binder, reference, targets);
        case Expression.FieldSelection(Expression operand, String field, _, int position)
            when field == null
                && operand instanceof Expression.ColumnRef reference
                && !reference.star()
                && binder.scope.itemOrNull(reference.names()) != null -> {
          var star = new Expression.ColumnRef(reference.names(), true, position);
          if (binder.analysis.storedNames != null) {
            binder.analysis.storedNames.noteStar(item.expression(), star);
          }
          targets.addAll(binder.scope.expand(binder.scope.item(reference.names(), position), star));
        }
        case Expression.FieldSelection(Expression operand, String field, _, int position)
            when field == null ->
            targets.addAll(Composites.expand(binder.analysis, binder.bind(operand), position));
        default -> {
          Bound value = binder.bind(item.expression());
          if (!(item.expression() instanceof Expression.ColumnRef)) {
            binder.analysis.writtenTargets.put(value, item.expression());
          }
          targets.add(Target.of(ColumnNames.of(item, binder.analysis.subqueryNames::get), value));
        }
      }
    }
    targets.replaceAll(binder.analysis.collations::noted);
    return targets;
  }

  private static void star(
      ExpressionBinder binder, Expression.ColumnRef reference, List<Target> targets) {
    Scope scope = binder.scope;
    int position = reference.position();
    if (!reference.names().isEmpty()) {
      Bound row = VariableBinder.row(scope, reference.names(), position);
      if (row != null) {
        if (binder.analysis.storedNames != null) {
          List<Bound> _ = binder.bindFields(List.of(reference));
        }
        targets.addAll(Composites.expand(binder.analysis, row, position));
        return;
      }
      targets.addAll(scope.expand(scope.item(reference.names(), position), reference));
      return;
    }
    if (scope.items().isEmpty()) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "SELECT * with no tables specified is not valid")
          .at(position);
    }
    for (Item item : scope.items()) {
      if (item.areColumnsVisible()) {
        targets.addAll(scope.expand(new Scope.Found(scope, item), reference));
      }
    }
  }

  /** The expressions, {@code unknown} as text. */
  public static List<RexNode> expressions(Analysis analysis, List<Target> targets) {
    var expressions = new ArrayList<RexNode>();
    targets.forEach(target -> expressions.add(analysis.coercion.value(target.value()).rex()));
    return expressions;
  }
}
