package org.orrery.sql.bind;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.exec.plan.RowIdColumns;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.MergeStatement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.plan.WithWrites;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.session.PlannedStatement;

/**
 * Binds plannable statements. Thread: any; each call has its own state, and its own {@code
 * RelOptCluster}. Cost: a fraction of a millisecond for a short query.
 */
public final class Binder {

  private Binder() {}

  /**
   * Binds a query, INSERT, UPDATE, DELETE or MERGE.
   *
   * @throws OrreryException PostgreSQL's error, at its place in the statement's text
   */
  public static BoundStatement bind(Statement statement, BindContext context) {
    var analysis = new Analysis(context);
    try {
      return bind(statement, analysis);
    } catch (OrreryException e) {
      // A role that may not use a schema does not learn which objects the schema has.
      Permissions permissions =
          Permissions.of(context.catalog(), context.searchPath(), context.reader());
      if (permissions != null) {
        permissions.check(analysis.accesses.ofSchemas());
      }
      throw e;
    }
  }

  static BoundStatement bind(Statement statement, Analysis analysis) {
    return switch (statement) {
      case SelectStatement select -> {
        analysis.cursorQuery = analysis.context.isCursor() ? select.body() : null;
        QueryDraft draft = new QueryBinder(analysis).bind(select, null);
        BoundQuery query = draft.finish();
        yield bound(
            analysis,
            PlannedStatement.Kind.SELECT,
            query.rel(),
            query.columns(),
            draft.rowIdColumns());
      }
      case InsertStatement insert -> {
        BoundQuery write = RuleBinder.bind(analysis, insert, null);
        yield bound(
            analysis, PlannedStatement.Kind.INSERT, write.rel(), write.columns(), List.of());
      }
      case UpdateStatement update -> {
        BoundQuery settings = SettingsUpdate.bind(analysis, update);
        BoundQuery write = settings != null ? settings : RuleBinder.bind(analysis, update, null);
        yield bound(
            analysis, PlannedStatement.Kind.UPDATE, write.rel(), write.columns(), List.of());
      }
      case DeleteStatement delete -> {
        BoundQuery write = RuleBinder.bind(analysis, delete, null);
        yield bound(
            analysis, PlannedStatement.Kind.DELETE, write.rel(), write.columns(), List.of());
      }
      case MergeStatement merge -> {
        RuleBinder.refuse(analysis, merge);
        BoundQuery write = new MergeBinder(analysis).bind(merge);
        yield bound(analysis, PlannedStatement.Kind.MERGE, write.rel(), write.columns(), List.of());
      }
      default ->
          throw Invariant.broken(
              "not a plannable statement: " + statement.getClass().getSimpleName());
    };
  }

  private static BoundStatement bound(
      Analysis analysis,
      PlannedStatement.Kind kind,
      RelNode rel,
      List<Target> columns,
      List<RowIdColumns> rowIds) {

    return new BoundStatement(
        kind,
        Spools.inlineSingle(analysis, withWrites(analysis, rel)),
        columns.stream().map(Target::described).toList(),
        analysis.parameters.finish(),
        analysis.dependencies,
        analysis.accesses.finish(),
        rowIds,
        analysis.namesPresent,
        analysis.ruleQuery);
  }

  private static RelNode withWrites(Analysis analysis, RelNode rel) {
    if (analysis.writes.isEmpty()) {
      return rel;
    }
    var inputs = new ArrayList<>(analysis.writes.values());
    inputs.add(rel);
    return new WithWrites(List.copyOf(analysis.writes.keySet()), inputs, analysis.areWritesInTurn);
  }
}
