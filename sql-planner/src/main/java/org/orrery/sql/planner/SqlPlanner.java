package org.orrery.sql.planner;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.bind.Binder;
import org.orrery.sql.bind.BoundStatement;
import org.orrery.sql.bind.FunctionOfTypes;
import org.orrery.sql.bind.RowConditions;
import org.orrery.sql.bind.ValueConversion;
import org.orrery.sql.bind.analysis.StoredNames;
import org.orrery.sql.bind.analysis.TypeResolver;
import org.orrery.sql.bind.query.TableExpressionBinder;
import org.orrery.sql.bind.stored.StoredExpressions;
import org.orrery.sql.bind.text.RulePlaceholders;
import org.orrery.sql.bind.text.ShownQuery;
import org.orrery.sql.bind.write.TreeTargets;
import org.orrery.sql.bind.write.ViewTarget;
import org.orrery.sql.bind.write.WriteTarget;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TreeTarget;
import org.orrery.sql.exec.scan.ColumnSamples;
import org.orrery.sql.function.CalledFunction;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.pgcatalog.ShownQueries;
import org.orrery.sql.plan.Planner;
import org.orrery.sql.plan.RowExpressions;
import org.orrery.sql.plan.ShapingValues;
import org.orrery.sql.plan.estimate.TableStatistics;
import org.orrery.sql.privilege.RequiredPrivileges;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.session.ChosenDependencies;
import org.orrery.sql.session.NotedVariables;
import org.orrery.sql.session.PlanGrounds;
import org.orrery.sql.session.PlanVariants;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.PlannedStatement.Dependency;
import org.orrery.sql.session.PlanningContext;
import org.orrery.sql.session.StatementPlanner;
import org.orrery.sql.session.Variables;

/** Binds and plans statements for sessions. Thread-safe. */
public final class SqlPlanner implements StatementPlanner {

  private final TableStatistics statistics;

  /** A planner that chooses by these sizes. */
  public SqlPlanner(TableStatistics statistics) {
    this.statistics = statistics;
  }

  @Override
  public PlannedStatement plan(
      PreparableStatement statement,
      List<@Nullable SqlType> parameterTypes,
      PlanningContext context) {
    Variables names = context.variables();
    NotedVariables noted = names == null ? null : new NotedVariables(names);
    PlannedStatement plan =
        plan(statement, parameterTypes, context.with(noted), PlanVariants.Decided.NOTHING);
    if (noted != null) {
      noted.end();
    }
    return plan;
  }

  /**
   * Plans a statement.
   *
   * @param decided what holds of the parameters; nothing for the general plan
   */
  private PlannedStatement plan(
      PreparableStatement statement,
      List<@Nullable SqlType> parameterTypes,
      PlanningContext context,
      PlanVariants.Decided decided) {
    try {
      return planned(statement, parameterTypes, new PlanGrounds.Watch(context), decided);
    } catch (StackOverflowError _) {
      // Planning changes nothing, so that a routine may catch this like other errors.
      throw PgParser.tooDeep();
    }
  }

  private PlannedStatement planned(
      PreparableStatement statement,
      List<@Nullable SqlType> parameterTypes,
      PlanGrounds.Watch watch,
      PlanVariants.Decided decided) {
    PlanningContext context = watch.context();
    BoundStatement bound = Binder.bind(statement, parameterTypes, context);
    var asked = new LinkedHashSet<Expr>();
    var planner = new Planner(statistics.seenBy(watch.writerId()));
    PhysicalPlan plan = planner.plan(bound.rel(), context.catalog(), decided, asked::add);
    PlanVariants variants = null;
    int scans = scans(plan);
    if (scans > 0
        && decided.equals(PlanVariants.Decided.NOTHING)
        && mayHaveVariants(bound, context)) {
      // A single scan decides its switches when it starts.
      PlanVariants.Open open =
          ShapingValues.of(plan, scans > 1 || hasCorrelatedLimit(plan) ? asked : Set.of());
      var types = new ArrayList<@Nullable SqlType>(parameterTypes);
      variants =
          open.isEmpty()
              ? null
              : new PlanVariants(
                  open, scans, context, (known, now) -> plan(statement, types, now, known));
    }
    List<ResultColumn> columns = null;
    if (bound.kind() == PlannedStatement.Kind.SELECT || !bound.columns().isEmpty()) {
      columns = bound.columns();
    }
    Map<Integer, Dependency> dependencies = new LinkedHashMap<>(bound.dependencies());
    List<ChosenDependencies> choices = ChosenDependencies.of(plan, dependencies);
    return new PlannedStatement(
        bound.kind(),
        plan,
        columns,
        bound.parameterTypes(),
        List.copyOf(dependencies.values()),
        choices,
        bound.privileges(),
        bound.rowIds(),
        bound.namesPresent(),
        Plans.callsWriter(plan),
        bound.ruleQuery(),
        watch.end(dependencies.values(), this::rowCount, scans > 1),
        variants);
  }

  private double rowCount(TableEntry table, long writerId) {
    return statistics.seenBy(writerId).rowCount(table);
  }

  /** {@code 'now'} must be read only once. */
  private static boolean mayHaveVariants(BoundStatement bound, PlanningContext context) {
    return context.use() == PlanningContext.Use.STATEMENT
        && context.calledAt() < 0
        && !bound.namesPresent();
  }

  private static boolean hasCorrelatedLimit(PhysicalPlan plan) {
    boolean[] found = {false};
    Plans.visit(
        plan, node -> found[0] |= node instanceof PhysicalPlan.Limit && Plans.readsAround(node));
    return found[0];
  }

  private static int scans(PhysicalPlan plan) {
    int[] scans = {0};
    Plans.visit(plan, node -> scans[0] += node instanceof PhysicalPlan.TableScan ? 1 : 0);
    return scans[0];
  }

  @Override
  public String storedQuery(SelectStatement query, PlanningContext context) {
    return StoredNames.text(
        query,
        context.variables() == null ? Binder.withoutParameters(context) : Binder.analysis(context));
  }

  @Override
  public String storedWrite(PreparableStatement write, PlanningContext context) {
    return RulePlaceholders.text(write, context);
  }

  @Override
  public ShownQueries shownQueries(PlanningContext context) {
    return ShownQuery.in(context);
  }

  @Override
  public double rowsEstimate(PhysicalPlan node, PlanningContext context) {
    return new Planner(statistics.seenBy(context.writerId())).rowsEstimate(node, context.catalog());
  }

  @Override
  public ColumnSamples samples() {
    return statistics;
  }

  @Override
  public void checkWritable(ViewEntry view, PlanningContext context) {
    ViewTarget.checkWritable(view, Binder.withoutParameters(context));
  }

  @Override
  public TableExpressions tableExpressions(TableEntry table, PlanningContext context) {
    TableExpressionBinder.TableRex bound =
        TableExpressionBinder.bind(table, Binder.withoutParameters(context));
    var defaults = new ArrayList<@Nullable Expr>();
    for (RexNode value : bound.defaults()) {
      defaults.add(
          value == null
              ? null
              : RowExpressions.lower(List.of(value), bound.rex(), context.catalog()).getFirst());
    }
    List<Expr> conditions = RowExpressions.lower(bound.checks(), bound.rex(), context.catalog());
    var checks = new ArrayList<>(bound.domainRules());
    for (int i = 0; i < conditions.size(); i++) {
      checks.add(new TableTarget.Check(table.checks().get(i).name(), conditions.get(i)));
    }
    List<TableTarget.Computed> computed =
        Each.mapped(bound.computed(), each -> each.lowered(bound.rex(), context.catalog()));
    return new TableExpressions(defaults, computed, checks);
  }

  @Override
  public @Nullable Expr columnDefault(
      TableEntry table, ColumnEntry column, PlanningContext context) {
    return TableExpressionBinder.loweredDefault(table, column, Binder.withoutParameters(context));
  }

  @Override
  public TableTarget insertTarget(
      Relation relation, TableEntry table, List<Integer> given, PlanningContext context) {
    return WriteTarget.ofCopy(Binder.withoutParameters(context), relation, table, given);
  }

  @Override
  public TreeTarget.Part latePart(TableEntry table, TreeTarget.Late late, PlanningContext context) {
    return TreeTargets.latePart(Binder.withoutParameters(context), table, late);
  }

  @Override
  public String storedWhen(Relation table, Expression written, PlanningContext context) {
    return RowConditions.storedWhen(table, written, Binder.withoutParameters(context));
  }

  @Override
  public Expr when(Relation table, String sql, PlanningContext context) {
    return RowConditions.when(
        table, sql, Binder.withoutParameters(context.ofCatalog(table.schemaOid())));
  }

  @Override
  public Expr indexKey(TableEntry table, IndexEntry.Key key, PlanningContext context) {
    return TableExpressionBinder.indexKey(Binder.withoutParameters(context), table, key);
  }

  @Override
  public Expr copyCondition(Relation table, Expression where, PlanningContext context) {
    return RowConditions.ofCopy(table, where, Binder.withoutParameters(context));
  }

  @Override
  public void checkWritten(TableEntry table, WrittenExpressions written, PlanningContext context) {
    TableExpressionBinder.checkWritten(
        table, written.defaults(), written.checks().values(), Binder.withoutParameters(context));
  }

  @Override
  public TableEntry typed(TableEntry table, WrittenExpressions written, PlanningContext context) {
    return StoredExpressions.typed(table, written, Binder.withoutParameters(context));
  }

  @Override
  public IndexExpression indexExpression(
      TableEntry table, Expression written, boolean isPredicate, PlanningContext context) {
    return StoredExpressions.ofIndex(
        table, written, isPredicate, Binder.withoutParameters(context));
  }

  @Override
  public String statisticsExpression(
      TableEntry table, Expression written, PlanningContext context) {
    return StoredExpressions.ofStatistics(table, written, Binder.withoutParameters(context));
  }

  @Override
  public IndexExpression partitionExpression(
      TableEntry table, Expression written, int position, PlanningContext context) {
    return StoredExpressions.ofPartitionKey(
        table, written, position, Binder.withoutParameters(context));
  }

  @Override
  public Expr partitionBound(ColumnEntry key, Expression written, PlanningContext context) {
    return StoredExpressions.ofPartitionBound(key, written, Binder.withoutParameters(context));
  }

  @Override
  public void checkPolicy(TableEntry table, Expression written, PlanningContext context) {
    StoredExpressions.checkPolicy(table, written, Binder.withoutParameters(context));
  }

  @Override
  public void checkArgument(Expression written, PlanningContext context) {
    StoredExpressions.checkArgument(written, Binder.analysis(context));
  }

  @Override
  public SqlType transformType(TableEntry table, Expression written, PlanningContext context) {
    return StoredExpressions.typeOfTransform(table, written, Binder.withoutParameters(context));
  }

  @Override
  public String parameterDefault(Expression written, SqlType type, PlanningContext context) {
    return StoredExpressions.ofParameter(written, type, Binder.withoutParameters(context));
  }

  @Override
  public Expr conversion(SqlType source, SqlType target, int typmod, PlanningContext context) {
    ValueConversion conversion =
        ValueConversion.of(source, target, typmod, Binder.withoutParameters(context));
    return RowExpressions.lower(List.of(conversion.value()), conversion.rex(), context.catalog())
        .getFirst();
  }

  @Override
  public boolean isAssignable(SqlType source, SqlType target, PlanningContext context) {
    return ValueConversion.isPossible(source, target, Binder.withoutParameters(context));
  }

  @Override
  public CalledFunction function(List<String> name, List<SqlType> types, PlanningContext context) {
    return FunctionOfTypes.find(name, types, Binder.withoutParameters(context));
  }

  @Override
  public TypeReference type(TypeName name, PlanningContext context) {
    List<String> names = name.names();
    SchemaEntry schema =
        names.size() < 2 || name.percentType()
            ? null
            : context.searchPath().schema(context.catalog(), names.get(names.size() - 2));
    Permissions permissions =
        Permissions.of(context.catalog(), context.searchPath(), context.reader());
    if (schema != null && permissions != null) {
      var use = new RequiredPrivileges.SchemaUse(schema.oid(), name.position());
      permissions.check(new RequiredPrivileges(List.of(), List.of(use), Set.of()));
    }
    TypeResolver.TypeReference type =
        new TypeResolver(context.catalog(), context.searchPath()).resolve(name);
    return new TypeReference(type.type(), type.typmod());
  }
}
