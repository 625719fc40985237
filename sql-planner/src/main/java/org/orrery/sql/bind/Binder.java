package org.orrery.sql.bind;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.query.QueryBinder;
import org.orrery.sql.bind.query.QueryDraft;
import org.orrery.sql.bind.write.MergeBinder;
import org.orrery.sql.bind.write.RuleBinder;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.exec.plan.RowIdColumns;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.MergeStatement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.plan.WithWrites;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.routine.RoutineFunctions;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.PlanningContext;
import org.orrery.sql.session.Variables;

/**
 * Binds plannable statements. Thread: any; each call has its own state, and its own {@code
 * RelOptCluster}. Cost: a fraction of a millisecond for a short query.
 */
public final class Binder {

  private Binder() {}

  /**
   * Begins the analysis of a statement, or of a part of one, whose only parameters with types are a
   * routine's arguments.
   */
  public static Analysis analysis(PlanningContext context) {
    Variables variables = context.variables();
    return analysis(variables == null ? List.of() : new ArrayList<>(variables.types()), context);
  }

  private static Analysis analysis(
      List<@Nullable SqlType> parameterTypes, PlanningContext context) {
    return new Analysis(
        context, parameterTypes, context.variables() == null, NestedBinders.INSTANCE);
  }

  /** Begins the analysis of a default, a check or a view: it has no parameters and no variables. */
  public static Analysis withoutParameters(PlanningContext context) {
    return new Analysis(context.withoutStatement(), List.of(), false, NestedBinders.INSTANCE);
  }

  /** Begins the analysis of the body of a routine in SQL's own syntax. */
  public static Analysis inBodyOf(RoutineEntry routine, PlanningContext context) {
    List<SqlType> types = routine.argumentTypes();
    return new Analysis(
        context.withoutStatement().ofCatalog().with(RoutineFunctions.argumentNames(routine, types)),
        new ArrayList<>(types),
        false,
        NestedBinders.INSTANCE);
  }

  /**
   * Binds a query, INSERT, UPDATE, DELETE or MERGE.
   *
   * @param parameterTypes the types given for {@code $1} on; null where one is to be inferred
   * @throws OrreryException PostgreSQL's error, at its place in the statement's text
   */
  public static BoundStatement bind(
      Statement statement, List<@Nullable SqlType> parameterTypes, PlanningContext context) {
    Analysis analysis = analysis(parameterTypes, context);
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

  public static BoundStatement bind(Statement statement, Analysis analysis) {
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
        BoundQuery ofCatalog = CatalogUpdateBinder.bind(analysis, update);
        BoundQuery write = ofCatalog != null ? ofCatalog : RuleBinder.bind(analysis, update, null);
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
        Spools.decided(analysis, withWrites(analysis, rel)),
        Each.mapped(columns, Target::described),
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
