package org.orrery.sql.bind;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Namespace;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.query.FromBinder;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.stored.StoredExpressions;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.plan.RowExpressions;

/** Conditions over single rows that are about to be written: WHEN of triggers, WHERE of COPY. */
public final class RowConditions {

  private RowConditions() {}

  /** The names of WHEN, over the former row followed by the new one. */
  private static ExpressionBinder ofTrigger(Analysis analysis, Relation table) {
    Scope scope = RelationBinder.scopeOf(analysis, table);
    Namespace.Item row = scope.items().getFirst();
    int width = table.columns().size();
    var items = new ArrayList<Namespace.Item>();
    for (String name : List.of("old", "new")) {
      List<Namespace.Column> columns = row.shifted(items.size() * width).columns();
      items.add(new Namespace.Item(name, null, table, columns, true, true));
    }
    RelNode rows = new RelationBinder(analysis).scan(table, false);
    scope.setItems(items, FromBinder.joined(analysis, rows, rows));
    return ExpressionBinder.plain(scope, Clause.TRIGGER_WHEN);
  }

  /**
   * WHEN as the catalog keeps it.
   *
   * @throws OrreryException when it is not valid, at its place
   */
  public static String storedWhen(Relation table, Expression written, Analysis analysis) {
    ExpressionBinder binder = ofTrigger(analysis, table);
    RexNode _ = binder.condition(written, "WHEN");
    return StoredExpressions.ofRows(binder, written);
  }

  /** WHEN in a context of the catalog, over the former row followed by the new one. */
  public static Expr when(Relation table, String sql, Analysis analysis) {
    return lowered(
        analysis,
        OrreryException.withoutPosition(
            () -> ofTrigger(analysis, table).condition(ExpressionSql.parse(sql), "WHEN")));
  }

  /** WHERE of COPY FROM, over a row of the relation. */
  public static Expr ofCopy(Relation table, Expression where, Analysis analysis) {
    Scope scope = RelationBinder.scopeOf(analysis, table);
    RexNode condition = ExpressionBinder.plain(scope, Clause.COPY_WHERE).condition(where, "WHERE");
    for (int index : RelOptUtil.InputFinder.bits(condition)) {
      ColumnEntry column = table.columns().get(index);
      if (column.isGenerated()) {
        throw OrreryException.of(
                SqlState.INVALID_COLUMN_REFERENCE,
                "generated columns are not supported in COPY FROM WHERE conditions")
            .withDetail("Column \"" + column.name() + "\" is a generated column.");
      }
    }
    return lowered(analysis, condition);
  }

  private static Expr lowered(Analysis analysis, RexNode condition) {
    return RowExpressions.lower(List.of(condition), analysis.rex, analysis.catalog).getFirst();
  }
}
