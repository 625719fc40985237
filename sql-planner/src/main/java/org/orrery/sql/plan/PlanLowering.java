package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Intersect;
import org.apache.calcite.rel.core.Minus;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.DistinctOnRel;
import org.orrery.sql.algebra.FillGapsRel;
import org.orrery.sql.algebra.FunctionScanRel;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.algebra.ModifyRel;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.ProjectSetRel;
import org.orrery.sql.algebra.RecursiveUnionRel;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.algebra.RulePlanner;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.algebra.SharedResult;
import org.orrery.sql.algebra.ValuesRel;
import org.orrery.sql.algebra.WindowRel;
import org.orrery.sql.algebra.WithRowsRel;
import org.orrery.sql.algebra.WorkTableRel;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FirstOfKeys;
import org.orrery.sql.exec.plan.GapFill;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.function.collation.OrderKeys;
import org.orrery.sql.plan.bounds.PartitionPruning;
import org.orrery.sql.rule.CorrelatedRows;
import org.orrery.sql.rule.LogicalOptimizer;
import org.orrery.sql.rule.PlanContext;

/**
 * Lowers rewritten algebra to a physical plan. Goes top down with the columns that are needed, so
 * that scans read no others.
 */
final class PlanLowering {

  private final PlanContext context;
  private final RexLowering expressions;
  private final ScanLowering scans;
  private final JoinLowering joins;
  private final AggregateLowering aggregates;
  private final WindowLowering windows;
  private final SharedLowering shared;
  private final KeyedLowering correlated;
  private final InitLowering inits;

  /** Plans of subqueries, by identity. */
  private final IdentityHashMap<RelNode, PhysicalPlan> subqueries = new IdentityHashMap<>();

  PlanLowering(PlanContext context) {
    this(context, new SharedLowering(context, null), InitLowering.none(context));
  }

  PlanLowering(PlanContext context, SharedLowering shared, InitLowering inits) {
    this.shared = shared;
    this.inits = inits;
    this.context = context;
    this.expressions = new RexLowering(context, this);
    this.scans = new ScanLowering(context);
    this.joins = new JoinLowering(context, this, expressions, new LookupLoops(context, scans));
    this.aggregates = new AggregateLowering(context, this, expressions);
    this.correlated = new KeyedLowering(context, this, expressions);
    this.windows = new WindowLowering(this, expressions);
  }

  /** Lowers a plan with all its columns. */
  PhysicalPlan lower(RelNode node) {
    return lower(node, all(node)).complete();
  }

  /**
   * Lowers the plan of a subquery in an expression. An expression may be lowered more than once:
   * for a join that proves too dear, and for the plain condition that takes its place.
   */
  PhysicalPlan subquery(PgForm.Subquery subquery) {
    RelNode plan = subquery.plan();
    PhysicalPlan known = subqueries.get(plan);
    if (known == null) {
      boolean mayBeKeyed =
          subquery.correlation() >= 0 && subquery.kind() != Expr.Subquery.Kind.EXISTS;
      // The rewrites may have dropped the select list of an EXISTS, which leaves all columns.
      boolean needsNoColumn =
          subquery.kind() == Expr.Subquery.Kind.EXISTS && !(plan instanceof LogicalProject);
      known =
          mayBeKeyed
              ? correlated.keyed(plan)
              : needsNoColumn ? lower(plan, ImmutableBitSet.of()).plan() : lower(plan);
      if (subquery.isOneValue() && mayBeShared(known)) {
        known = new PhysicalPlan.Spool(context.nextCorrelation(), known);
      }
      subqueries.put(plan, known);
    }
    return known;
  }

  /** Whether a subquery's value may be kept for all its copies. */
  private static boolean mayBeShared(PhysicalPlan plan) {
    return !Plans.readsAround(plan)
        || (Plans.isRepeatable(plan)
            && !Plans.hasExpression(plan, Exprs::isCallWithEffects)
            && Plans.rowLock(plan) == null);
  }

  /** Lowers the plans that run for each outer row. */
  KeyedLowering correlated() {
    return correlated;
  }

  /** Lowers the look-ups that run before the statement. */
  InitLowering inits() {
    return inits;
  }

  /** Any one row of a plan. */
  PhysicalPlan anyRow(PhysicalPlan plan) {
    return Plans.first(aggregates.inOrderOfIndex(plan, 1), 1);
  }

  static ImmutableBitSet all(RelNode node) {
    return ImmutableBitSet.range(node.getRowType().getFieldCount());
  }

  static List<SqlType> types(RelDataType rowType) {
    List<SqlType> types = new ArrayList<>();
    for (RelDataTypeField field : rowType.getFieldList()) {
      types.add(PgRelType.typeOf(field.getType()));
    }
    return types;
  }

  /** Lowers a node whose columns in {@code needed} are used. */
  Lowered lower(RelNode node, ImmutableBitSet needed) {
    RulePlanner.check(node);
    return switch (node) {
      case ScanRel scan -> scans.scan(scan, needed);
      case LogicalFilter filter -> filter(filter, needed);
      case LogicalProject project -> project(project, needed);
      case BarrierRel barrier -> lower(barrier.getInput(), needed);
      case LogicalJoin join when UnusedJoins.isUnused(join, needed, context.catalog()) ->
          lower(join.getLeft(), needed).asFirstOf(join);
      case LogicalJoin join -> joins.join(join, needed);
      case LogicalCorrelate join when UnusedJoins.isUnused(join, needed, context.catalog()) ->
          lower(join.getLeft(), needed).asFirstOf(join);
      case LogicalCorrelate correlate -> joins.correlate(correlate, needed);
      case LogicalAggregate aggregate -> aggregates.aggregate(aggregate, needed);
      case LogicalSort sort -> sort(sort, needed);
      case LimitRel limit -> limit(limit, needed);
      case DistinctOnRel distinct -> {
        Lowered input =
            lower(distinct.getInput(), needed.union(ImmutableBitSet.of(distinct.keys())));
        List<Integer> keys = distinct.keys().stream().map(input::column).toList();
        yield input.over(
            new PhysicalPlan.DistinctOn(
                input.plan() instanceof PhysicalPlan.Sort sort
                    ? firstOfKeys(sort, withCompared(keys, sort.input()))
                    : input.plan(),
                keys));
      }
      case Union union -> union(union, union.all ? needed : all(union));
      case SharedResult result -> Lowered.same(shared.read(result, needed, null, this));
      case LockRowsRel lock -> lockRows(lock, needed);
      case ProjectSetRel projectSet -> projectSet(projectSet, needed);
      case WindowRel window -> windows.window(window, needed);
      default -> Lowered.same(complete(node));
    };
  }

  /** Lowers nodes that keep all their columns. */
  private PhysicalPlan complete(RelNode node) {
    return switch (node) {
      case ValuesRel values ->
          new PhysicalPlan.Values(values.rows().map(expressions::lowerConstant));
      case LogicalValues values when values.getTuples().isEmpty() ->
          new PhysicalPlan.Values(List.of(), types(values.getRowType()));
      case FunctionScanRel scan ->
          new PhysicalPlan.FunctionScan(
              calls(scan.calls(), IntUnaryOperator.identity()),
              scan.withOrdinality(),
              types(scan.getRowType()));

      case Intersect intersect -> setOperation(intersect.getInputs(), false, intersect.all);
      case Minus minus -> setOperation(minus.getInputs(), true, minus.all);
      case RecursiveUnionRel union ->
          new PhysicalPlan.RecursiveUnion(
              union.number(),
              union.isAll(),
              lower(union.getLeft()),
              lower(union.getRight()),
              types(union.getRowType()));
      case WithRowsRel with ->
          new PhysicalPlan.WithRows(with.number(), lower(with.getLeft()), lower(with.getRight()));
      case CursorScan scan -> scans.current(scan);
      case WorkTableRel table ->
          new PhysicalPlan.WorkTable(table.number(), types(table.getRowType()));
      case WithWrites with -> {
        var writes = new ArrayList<PhysicalPlan.WithWrites.Write>();
        for (int i = 0; i < with.numbers().size(); i++) {
          writes.add(
              new PhysicalPlan.WithWrites.Write(with.numbers().get(i), lower(with.getInput(i))));
        }
        yield new PhysicalPlan.WithWrites(
            writes, lower(with.getInput(writes.size())), with.isInTurn());
      }
      case FillGapsRel fill -> fillGaps(fill);
      case ModifyRel write -> new WriteLowering(this, expressions).write(write);
      default -> throw Invariant.broken("cannot lower " + node.getRelTypeName());
    };
  }

  private Lowered filter(LogicalFilter filter, ImmutableBitSet needed) {
    RelNode narrowed = LogicalOptimizer.forOneOuterRow(filter, context);
    if (!narrowed.equals(filter)) {
      return lower(narrowed, needed);
    }
    ImmutableBitSet used = needed.union(RelOptUtil.InputFinder.bits(filter.getCondition()));
    RelNode byKeys = OuterKeys.ofWindowBelow(filter);
    Lowered input = byKeys == null ? tested(filter, used) : correlated.keyed(byKeys, used);
    RexNode condition = filter.getCondition();
    if (input.plan() instanceof PhysicalPlan.KeyedRows keyed
        && OuterKeys.isOfRowsAlone(condition)
        && !hasRowForNothing(keyed.each())) {
      int width = keyed.keys().size();
      return input.over(
          keyed.with(
              new PhysicalPlan.Filter(keyed.each(), expressions.lower(condition, input::column)),
              new PhysicalPlan.Filter(
                  keyed.all(), expressions.lower(condition, i -> width + input.column(i)))));
    }
    SemiJoins semiJoins = new SemiJoins(filter, context, this, joins, expressions);
    SemiJoins.FilterMaker put =
        (plan, plain) -> scans.filter(LimitedWindows.below(plain, plan, context), plain);
    List<RexNode> locks = Effects.locksBesideSubqueries(condition);
    if (locks.isEmpty()) {
      return semiJoins.filter(input, condition, put);
    }
    List<RexNode> others = RelOptUtil.conjunctions(condition);
    others.removeAll(locks);
    Lowered rows =
        semiJoins.filter(
            input, RexUtil.composeConjunction(filter.getCluster().getRexBuilder(), others), put);
    return rows.over(
        new PhysicalPlan.Filter(
            rows.plan(), new Expr.And(expressions.lowerAll(locks, rows::column))));
  }

  private Lowered tested(LogicalFilter filter, ImmutableBitSet used) {
    return filter.getInput() instanceof SharedResult result
        ? Lowered.same(shared.read(result, used, filter.getCondition(), this))
        : lower(filter.getInput(), used);
  }

  /**
   * Whether a plan aggregates even no rows to one. A key whose row a filter has dropped must not
   * then be taken for a key without rows.
   */
  private static boolean hasRowForNothing(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project -> hasRowForNothing(project.input());
      case PhysicalPlan.HashAggregate groups -> groups.groupingSets().contains(List.of());
      default -> false;
    };
  }

  private Lowered project(LogicalProject project, ImmutableBitSet needed) {
    var columns = new int[project.getProjects().size()];
    Arrays.fill(columns, Lowered.ABSENT);
    if (addsUnusedPresence(project, needed)) {
      Lowered input = lower(project.getInput(), needed);
      System.arraycopy(input.columns(), 0, columns, 0, columns.length - 1);
      return new Lowered(input.plan(), columns);
    }
    List<RexNode> kept = new ArrayList<>();
    for (int i = 0; i < columns.length; i++) {
      RexNode column = project.getProjects().get(i);
      if (needed.get(i) || Effects.has(column)) {
        columns[i] = kept.size();
        kept.add(column);
      }
    }
    kept =
        project.getInput() instanceof WindowRel window
            ? WindowLowering.withArguments(kept, window)
            : kept;
    ImmutableBitSet used = RelOptUtil.InputFinder.bits(kept, null);
    Lowered input = lower(project.getInput(), used);
    List<RexNode> asked = Each.mapped(kept, new AskedMembers(input, this, context)::ofValue);
    List<Expr> lowered =
        Each.mapped(expressions.lowerAll(asked, input::column), RexLowering::asColumn);
    PhysicalPlan projected =
        FirstOfKeys.of(FirstOfSeries.of(new PhysicalPlan.Project(input.plan(), lowered), context));
    return new Lowered(
        input.plan() instanceof PhysicalPlan.KeyedRows keyed
                && Each.all(kept, OuterKeys::isOfRowsAlone)
            ? projected(keyed, kept, input)
            : projected,
        columns);
  }

  /**
   * Whether a projection does nothing but mark rows for an outer join, and nothing reads the mark.
   */
  private static boolean addsUnusedPresence(LogicalProject project, ImmutableBitSet needed) {
    int last = project.getProjects().size() - 1;
    return last >= 0
        && !needed.get(last)
        && project.getRowType().getFieldNames().get(last).startsWith(Rels.PRESENCE_COLUMN)
        && RexUtil.isIdentity(
            project.getProjects().subList(0, last), project.getInput().getRowType());
  }

  /** Computes columns for all rows around at once, too. */
  private PhysicalPlan projected(
      PhysicalPlan.KeyedRows keyed, List<RexNode> expressionsOfRows, Lowered input) {
    int width = keyed.keys().size();
    List<Expr> ofAll = new ArrayList<>();
    for (int key = 0; key < width; key++) {
      ofAll.add(new Expr.Input(key, keyed.all().types().get(key)));
    }
    ofAll.addAll(expressions.lowerAll(expressionsOfRows, i -> width + input.column(i)));
    return keyed.with(
        new PhysicalPlan.Project(
            keyed.each(), expressions.lowerAll(expressionsOfRows, input::column)),
        new PhysicalPlan.Project(keyed.all(), ofAll));
  }

  private Lowered projectSet(ProjectSetRel sets, ImmutableBitSet needed) {
    int width = sets.getInput().getRowType().getFieldCount();
    ImmutableBitSet used = needed.get(0, width).union(CorrelatedRows.read(sets.calls()));
    used = sets.getVariablesSet().isEmpty() ? used : all(sets.getInput());
    Lowered input = lower(sets.getInput(), used).narrowed(used::get);
    int first = input.plan().types().size();
    var columns = new int[width + sets.calls().size()];
    Arrays.setAll(columns, i -> i < width ? input.columns()[i] : first + i - width);
    return new Lowered(
        new PhysicalPlan.ProjectSet(input.plan(), calls(sets.calls(), input::column)), columns);
  }

  private List<Expr.Call> calls(List<RexNode> nodes, IntUnaryOperator columns) {
    List<Expr.Call> calls = new ArrayList<>();
    for (Expr expression : expressions.lowerAll(nodes, columns)) {
      if (!(expression instanceof Expr.Call call)) {
        throw Invariant.broken("not a function call: " + expression);
      }
      calls.add(call);
    }
    return calls;
  }

  private Lowered sort(LogicalSort sort, ImmutableBitSet needed) {
    if (sort.offset != null || sort.fetch != null) {
      throw Invariant.broken("a sort does not limit");
    }
    ImmutableBitSet used = needed.union(keyColumns(sort.getCollation()));
    Lowered input = lower(sort.getInput(), used);
    List<SqlType> types = new ArrayList<>(types(sort.getRowType()));
    List<Integer> columns = sort.getCollation().getKeys();
    List<Expr> values =
        Each.mapped(
            columns,
            i ->
                context.compared(
                    SortedValues.of(input.plan(), new Expr.Input(input.column(i), types.get(i)))));
    KeyColumns keyed = KeyColumns.of(input.plan(), values);
    columns.forEach(i -> types.set(i, values.get(columns.indexOf(i)).type()));
    List<SortKey> keys =
        sortKeys(sort.getCollation(), types, i -> keyed.keys().get(columns.indexOf(i)));
    return input.over(keys.isEmpty() ? input.plan() : new PhysicalPlan.Sort(keyed.plan(), keys));
  }

  private PhysicalPlan firstOfKeys(PhysicalPlan.Sort sort, List<Integer> keys) {
    return FirstOfKeys.of(FirstOfSeries.of(sort, keys, context), keys);
  }

  /** Some columns of a sort's input, and those that it has computed to compare them by. */
  private List<Integer> withCompared(List<Integer> keys, PhysicalPlan input) {
    var all = new ArrayList<>(keys);
    if (input instanceof PhysicalPlan.Project(var _, List<Expr> outputs)) {
      for (int key : keys) {
        Expr value = outputs.get(key);
        Expr computed =
            OrderKeys.areIndexed(value.type())
                ? Expr.Call.of(OrderKeys.FUNCTION, value)
                : context.compared(value);
        if (!computed.equals(value) && outputs.contains(computed)) {
          all.add(outputs.indexOf(computed));
        }
      }
    }
    return all;
  }

  private static ImmutableBitSet keyColumns(RelCollation collation) {
    return ImmutableBitSet.of(collation.getKeys());
  }

  /** Sort keys of a collation over columns of {@code types}, moved by {@code columns}. */
  List<SortKey> sortKeys(RelCollation collation, List<SqlType> types, IntUnaryOperator columns) {
    List<SortKey> keys = new ArrayList<>();
    for (RelFieldCollation field : collation.getFieldCollations()) {
      SqlType type = types.get(field.getFieldIndex());
      boolean isDescending = field.getDirection().isDescending();
      boolean nullsFirst =
          switch (field.nullDirection) {
            case FIRST -> true;
            case LAST -> false;
            case UNSPECIFIED -> isDescending;
          };
      keys.add(
          new SortKey(
              columns.applyAsInt(field.getFieldIndex()),
              context.comparison("<", type, type),
              isDescending,
              nullsFirst));
    }
    return keys;
  }

  private Lowered lockRows(LockRowsRel lock, ImmutableBitSet needed) {
    ImmutableBitSet used = needed;
    for (LockRowsRel.Table each : lock.tables()) {
      int first = each.names().column();
      used = used.union(ImmutableBitSet.range(first, first + each.names().width()));
    }
    Lowered input = lower(lock.getInput(), used);
    return input.over(
        new PhysicalPlan.LockRows(
            input.plan(), lock.tables().stream().map(each -> scans.locked(each, input)).toList()));
  }

  private Lowered limit(LimitRel limit, ImmutableBitSet needed) {
    RelCollation order = limit.withTies() ? collation(limit.getInput()) : null;
    if (limit.withTies() && order == null) {
      throw OrreryException.notSupported("WITH TIES needs the columns of ORDER BY in its input");
    }
    ImmutableBitSet used = order == null ? needed : needed.union(keyColumns(order));
    Lowered input = lower(limit.getInput(), used);
    List<SortKey> ties =
        order == null
            ? List.of()
            : sortKeys(order, types(limit.getInput().getRowType()), input::column);
    Expr fetch = constant(limit.fetch());
    PhysicalPlan rows =
        fetch instanceof Expr.Constant(Long count, var _)
            ? aggregates.inOrderOfIndex(input.plan(), count)
            : input.plan();
    var planned = new PhysicalPlan.Limit(LateSets.of(rows), constant(limit.offset()), fetch, ties);
    return input.over(LimitedWindows.of(LimitedLaterals.of(planned), context));
  }

  /** The order of a sort, as seen above projections that keep its keys; else null. */
  private static @Nullable RelCollation collation(RelNode node) {
    if (node instanceof LogicalSort sort) {
      return sort.getCollation();
    }
    if (node instanceof LockRowsRel || node instanceof DistinctOnRel) {
      return collation(node.getInput(0));
    }
    if (!(node instanceof LogicalProject project)) {
      return null;
    }
    RelCollation below = collation(project.getInput());
    if (below == null) {
      return null;
    }
    List<RelFieldCollation> fields = new ArrayList<>();
    for (RelFieldCollation field : below.getFieldCollations()) {
      int place =
          IntStream.range(0, project.getProjects().size())
              .filter(
                  i ->
                      project.getProjects().get(i) instanceof RexInputRef input
                          && input.getIndex() == field.getFieldIndex())
              .findFirst()
              .orElse(-1);
      if (place < 0) {
        return null;
      }
      fields.add(field.withFieldIndex(place));
    }
    return RelCollations.of(fields);
  }

  private @Nullable Expr constant(@Nullable RexNode node) {
    return node == null ? null : expressions.lowerConstant(node);
  }

  private Lowered union(Union union, ImmutableBitSet needed) {
    var pruning = new PartitionPruning(context);
    for (RelNode input : union.getInputs()) {
      Lowered rows = lower(input, needed);
      pruning.add(
          new Lowered(rows.plan(), needed.asList().stream().mapToInt(rows::column).toArray())
              .complete(),
          input);
    }
    List<SqlType> types = types(union.getRowType());
    PhysicalPlan all = pruning.union(Each.mapped(needed.asList(), types::get));
    return new Lowered(union.all ? all : distinct(all), Lowered.places(needed, types.size()));
  }

  /** Distinct rows, by all columns. */
  static PhysicalPlan distinct(PhysicalPlan input) {
    if (input.types().isEmpty()) {
      return Plans.first(input, 1);
    }
    List<Integer> keys = IntStream.range(0, input.types().size()).boxed().toList();
    return new PhysicalPlan.HashAggregate(input, keys, List.of(keys), List.of());
  }

  private PhysicalPlan setOperation(List<RelNode> inputs, boolean isExcept, boolean isAll) {
    PhysicalPlan result = lower(inputs.getFirst());
    for (RelNode input : inputs.subList(1, inputs.size())) {
      result = new PhysicalPlan.SetOperation(isExcept, isAll, result, lower(input));
    }
    return result;
  }

  private PhysicalPlan fillGaps(FillGapsRel fill) {
    List<GapFill.Role> roles = new ArrayList<>();
    fill.roles().forEach(role -> roles.add(role(role)));
    return new GapFill(
        lower(fill.getInput()),
        fill.bucketColumn(),
        expressions.lowerConstant(fill.width()),
        constant(fill.timeZone()),
        expressions.lowerConstant(fill.start()),
        expressions.lowerConstant(fill.finish()),
        roles);
  }

  private GapFill.Role role(FillGapsRel.Role role) {
    Expr previous = overInput(role.previous());
    Expr next = overInput(role.next());
    return switch (role.kind()) {
      case BUCKET -> new GapFill.Role.Bucket();
      case GROUP_KEY -> new GapFill.Role.GroupKey();
      case MISSING -> new GapFill.Role.Missing();
      case LOCF -> new GapFill.Role.Locf(previous, role.treatsNullAsMissing());
      case INTERPOLATE -> new GapFill.Role.Interpolate(previous, next);
    };
  }

  private @Nullable Expr overInput(@Nullable RexNode node) {
    return node == null ? null : expressions.lower(node, IntUnaryOperator.identity());
  }
}
