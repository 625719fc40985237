package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.bind.analysis.AggregateCalls;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Namespace.Source;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.Placeholder;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.RowLocking;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.expression.Positions;
import org.orrery.sql.bind.expression.SetCalls;
import org.orrery.sql.bind.expression.SortDirections;
import org.orrery.sql.bind.expression.WindowBinder;
import org.orrery.sql.bind.expression.WindowCalls;
import org.orrery.sql.exec.plan.RowIdColumns;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement.LockingClause;
import org.orrery.sql.parser.ast.SortItem;

/** Binds one SELECT: FROM, WHERE, grouping, the select list and what sorts it. */
final class SelectBinder {

  /** The errors for expressions that have to be the same and are not. */
  private static final Set<SqlState> MISMATCHES =
      Set.of(SqlState.GROUPING_ERROR, SqlState.INVALID_COLUMN_REFERENCE, SqlState.AMBIGUOUS_COLUMN);

  private final Analysis analysis;
  private final Scope scope;
  private final QueryBody.Select select;
  private final List<SortItem> orderBy;
  private final List<LockingClause> lockingClauses;
  private final AggregateCalls aggregates;
  private final SetCalls sets = new SetCalls();
  private final WindowCalls windows;
  private final WindowBinder windowBinder;
  private List<Target> targets = new ArrayList<>();
  private int visible;

  SelectBinder(
      Scope scope,
      QueryBody.Select select,
      List<SortItem> orderBy,
      List<LockingClause> lockingClauses) {
    this.lockingClauses = lockingClauses;
    this.analysis = scope.analysis;
    this.scope = scope;
    this.select = select;
    this.orderBy = orderBy;
    this.aggregates = new AggregateCalls(analysis);
    this.windows = new WindowCalls(analysis);
    this.windowBinder = new WindowBinder(scope, aggregates, sets, windows);
  }

  private ExpressionBinder output(Clause clause) {
    return new ExpressionBinder(scope, clause, aggregates, sets, windowBinder);
  }

  private ExpressionBinder ofTargets() {
    return select.equals(analysis.ruleValues)
        ? new ExpressionBinder(scope, Clause.VALUES, null, sets)
        : output(Clause.SELECT);
  }

  private record Sorted(int column, SortDirections.Direction direction) {}

  QueryDraft bind() {
    var into = select.into();
    if (into != null) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "SELECT ... INTO is not allowed here")
          .at(into.table().position());
    }
    var locking = new RowLocking(analysis, lockingClauses, select.equals(analysis.cursorQuery));
    if (locking.hasClauses() || locking.isOfCursor()) {
      scope.setLocking(locking);
    }
    Source from = new FromBinder(scope).bind(select.from());
    boolean wasInGroupingSets = analysis.isInGroupingSets;
    boolean hasSets = GroupingBinder.hasSets(select.groupBy());
    int kept = analysis.keptCalls.size();
    try {
      analysis.isInGroupingSets = hasSets;
      return bindClauses(from, locking);
    } catch (OrreryException e) {
      if (!hasSets || analysis.keptCalls.size() == kept || !MISMATCHES.contains(e.state())) {
        throw e;
      }
      // Stored views may take a call for its body wherever two expressions have to be the same.
      analysis.isInGroupingSets = false;
      scope.takeCorrelations();
      return new SelectBinder(scope, select, orderBy, lockingClauses).bindClauses(from, locking);
    } finally {
      analysis.isInGroupingSets = wasInGroupingSets;
    }
  }

  private QueryDraft bindClauses(Source from, RowLocking locking) {
    RelNode rel = from.rel();
    windowBinder.define(select.windows());
    targets = new ArrayList<>(TargetList.bind(ofTargets(), select.targets()));
    visible = targets.size();
    Set<CorrelationId> correlations = new HashSet<>(scope.takeCorrelations());
    var conditions = new ArrayList<>(from.conditions());
    Expression whereExpression = select.where();
    if (whereExpression != null) {
      RexNode where =
          ExpressionBinder.plain(scope, Clause.WHERE).condition(whereExpression, "WHERE");
      Set<CorrelationId> rows = scope.takeCorrelations();
      conditions.addAll(JoinBinder.conjuncts(where, rows));
      rel = Relations.filter(rel, where, rows);
    }
    Expression havingExpression = select.having();
    RexNode having =
        havingExpression == null
            ? null
            : new ExpressionBinder(scope, Clause.HAVING, aggregates, null)
                .condition(havingExpression, "HAVING");
    List<Sorted> sorted = sort();
    GroupingBinder.Grouping grouping = grouping();
    List<Integer> distinctOn = distinctOn(sorted);
    checkDistinct();
    List<LockRowsRel.Table> locks = List.of();
    if (!lockingClauses.isEmpty()) {
      checkLocking(grouping != null);
      locks = locking.addRowIds(scope.items(), targets);
    }
    List<RowIdColumns> rowIds =
        locking.isOfCursor() && grouping == null && isOfSingleRows()
            ? CursorRowIds.of(analysis, scope.items(), from.rel(), locks, locking, targets)
            : List.of();
    correlations.addAll(scope.takeCorrelations());
    checkRecursion();
    if (grouping != null || having != null || !aggregates.isEmpty()) {
      rel = new Grouped(grouping, having, conditions, correlations).bind(rel);
      correlations = hostCorrelations;
    } else {
      plainBuckets();
    }
    rel = addWindows(rel, correlations);
    boolean isDistinctFirst = isDistinctFirst(sorted, distinctOn);
    if (isDistinctFirst) {
      rel = distinct(rel, sorted, distinctOn, correlations);
    }
    rel = expandSets(rel, correlations);
    var draft = new QueryDraft(analysis, rel, targets, visible, correlations);
    sorted.forEach(item -> draft.sortBy(item.column(), item.direction()));
    draft.lock(locks);
    draft.keep(rowIds);
    if (select.distinct().on().isEmpty() && select.distinct().isDistinct()) {
      draft.setDistinct();
    } else if (!isDistinctFirst) {
      draft.setDistinctOn(distinctOn);
    }
    return draft;
  }

  private void checkRecursion() {
    if (scope.isRecursive() && !aggregates.calls().isEmpty()) {
      throw OrreryException.of(
              SqlState.INVALID_RECURSION,
              "aggregate functions are not allowed in a recursive query's recursive term")
          .at(aggregates.firstPosition());
    }
  }

  /**
   * Whether DISTINCT ON takes its rows before set-returning calls make more of them, as PostgreSQL
   * does when ORDER BY needs none of these calls.
   */
  private boolean isDistinctFirst(List<Sorted> sorted, List<Integer> distinctOn) {
    return !distinctOn.isEmpty()
        && !orderBy.isEmpty()
        && !sets.isEmpty()
        && sorted.stream().allMatch(each -> Placeholder.setsIn(value(each.column())).isEmpty());
  }

  private RexNode value(int column) {
    return analysis.coercion.value(targets.get(column).value()).rex();
  }

  /**
   * The first row of each key, with what the rows are sorted by behind its columns. The select list
   * reads volatile values and subqueries from there, so that they are computed once.
   */
  private RelNode distinct(
      RelNode rows,
      List<Sorted> sorted,
      List<Integer> distinctOn,
      Set<CorrelationId> correlations) {
    int width = rows.getRowType().getFieldCount();
    var columns = new ArrayList<Target>();
    for (int i = 0; i < width; i++) {
      columns.add(
          Target.of(
              rows.getRowType().getFieldNames().get(i), value(analysis.rex.makeInputRef(rows, i))));
    }
    sorted.forEach(
        each ->
            columns.add(
                Target.of("$key" + columns.size(), value(value(each.column())))
                    .withCollation(targets.get(each.column()).collation())));
    var draft = new QueryDraft(analysis, rows, columns, columns.size(), correlations);
    var keys = new ArrayList<Integer>();
    for (int i = 0; i < sorted.size(); i++) {
      draft.sortBy(width + i, sorted.get(i).direction());
      if (distinctOn.contains(sorted.get(i).column())) {
        keys.add(width + i);
      }
    }
    draft.setDistinctOn(keys);
    RelNode first = draft.finish().rel();
    for (int i = 0; i < sorted.size(); i++) {
      Target target = targets.get(sorted.get(i).column());
      Bound.Value key = analysis.coercion.value(target.value());
      if (Volatility.isVolatile(key.rex()) || SubqueryFinder.hasSubquery(key.rex())) {
        RexNode column = analysis.rex.makeInputRef(first, width + i);
        targets.set(sorted.get(i).column(), target.withValue(withRex(key, column)));
      }
    }
    return first;
  }

  /** Rows can be locked only where each row of the result comes from one row of a table. */
  private void checkLocking(boolean isGrouped) {
    String beside =
        select.distinct().isDistinct()
            ? "DISTINCT clause"
            : isGrouped
                ? "GROUP BY clause"
                : select.having() != null
                    ? "HAVING clause"
                    : !aggregates.isEmpty()
                        ? "aggregate functions"
                        : !windows.isEmpty()
                            ? "window functions"
                            : sets.isEmpty() ? null : "set-returning functions in the target list";
    if (beside != null) {
      RowLocking.refuse(lockingClauses, beside);
    }
  }

  /** Whether each row of the result comes from one of each table, but for GROUP BY. */
  private boolean isOfSingleRows() {
    return !select.distinct().isDistinct()
        && select.having() == null
        && aggregates.isEmpty()
        && windows.isEmpty()
        && sets.isEmpty();
  }

  private Set<CorrelationId> hostCorrelations = Set.of();

  private List<Sorted> sort() {
    var sorted = new ArrayList<Sorted>();
    var binder = new SortBinder(output(Clause.ORDER_BY), targets, visible);
    for (SortItem item : orderBy) {
      int column = binder.find(item);
      SqlType type = targets.get(column).value().type();
      SortDirections.Direction direction = SortDirections.of(analysis, item, type);
      if (Each.none(sorted, known -> known.column() == column)) {
        sorted.add(new Sorted(column, direction));
      }
    }
    return sorted;
  }

  private GroupingBinder.@Nullable Grouping grouping() {
    QueryBody.GroupBy groupBy = select.groupBy();
    if (groupBy == null) {
      return null;
    }
    var binder = new ExpressionBinder(scope, Clause.GROUP_BY, null, sets);
    return new GroupingBinder(binder, new SortBinder(binder, targets, visible), targets)
        .bind(groupBy);
  }

  private List<Integer> distinctOn(List<Sorted> sorted) {
    var keys = new ArrayList<Integer>();
    var binder = new SortBinder(output(Clause.DISTINCT_ON), targets, visible);
    var positions = new ArrayList<Integer>();
    for (Expression expression : select.distinct().on()) {
      int key = binder.find(expression);
      if (!keys.contains(key)) {
        keys.add(key);
        positions.add(Positions.start(expression));
      }
    }
    // The keys must be what the rows are sorted by first, in any order.
    for (int i = 0; i < Math.min(keys.size(), sorted.size()); i++) {
      if (!keys.contains(sorted.get(i).column())) {
        List<Integer> leading = sorted.subList(0, i).stream().map(Sorted::column).toList();
        int misplaced =
            IntStream.range(0, keys.size())
                .filter(key -> !leading.contains(keys.get(key)))
                .min()
                .orElseThrow();
        throw OrreryException.of(
                SqlState.INVALID_COLUMN_REFERENCE,
                "SELECT DISTINCT ON expressions must match initial ORDER BY expressions")
            .at(positions.get(misplaced));
      }
    }
    var operators = new OperatorResolver(analysis);
    for (int key : keys) {
      if (sorted.stream().noneMatch(known -> known.column() == key)) {
        Bound value = targets.get(key).value();
        operators.requireOrdering(value.type(), value.position());
        sorted.add(new Sorted(key, SortDirections.Direction.ASCENDING));
      }
    }
    return keys;
  }

  private void checkDistinct() {
    if (!select.distinct().isDistinct() || !select.distinct().on().isEmpty()) {
      return;
    }
    if (targets.size() > visible) {
      throw OrreryException.of(
              SqlState.INVALID_COLUMN_REFERENCE,
              "for SELECT DISTINCT, ORDER BY expressions must appear in select list")
          .at(targets.get(visible).value().position());
    }
    var operators = new OperatorResolver(analysis);
    for (int i = 0; i < visible; i++) {
      Bound.Value value = analysis.coercion.value(targets.get(i).value());
      targets.set(i, targets.get(i).withValue(value));
      operators.requireEquality(value.type(), value.position());
    }
  }

  /** The grouping of this SELECT. */
  private final class Grouped {

    private final GroupingBinder.@Nullable Grouping grouping;
    private final @Nullable RexNode having;
    private final List<RexNode> conditions;
    private final Set<CorrelationId> correlations;

    Grouped(
        GroupingBinder.@Nullable Grouping grouping,
        @Nullable RexNode having,
        List<RexNode> conditions,
        Set<CorrelationId> correlations) {
      this.grouping = grouping;
      this.having = having;
      this.conditions = conditions;
      this.correlations = correlations;
    }

    RelNode bind(RelNode rows) {
      List<RexNode> keys = grouping == null ? List.of() : grouping.keys();
      List<Integer> grouped = sets.neededBy(keys);
      // One group of which nothing is asked needs no rows.
      boolean needsRows = grouping != null || !aggregates.isEmpty();
      RelNode input = needsRows ? rows : Relations.noRows(analysis, rows.getRowType());
      if (!grouped.isEmpty()) {
        var expansion = new SetExpansion(analysis, sets, correlations);
        input = expansion.expand(rows, grouped);
        List<RexNode> columns = keys.stream().map(expansion::resolved).toList();
        replaceKeys(keys, columns);
        keys = columns;
      }
      var groups =
          new GroupBinder(
              analysis, aggregates, keys, grouping == null ? List.of(List.of()) : grouping.sets());
      try {
        check(groups);
      } catch (OrreryException _) {
        // The second check reports the error, unless a key is only written in another way.
        groups.acceptOtherSpellings();
        check(groups);
      }
      GapFillBinder gapFill = GapFillBinder.find(scope, conditions, groups);
      RelNode rel = groups.build(input, correlations);
      if (having != null) {
        var rewriter = new GroupRewriter(analysis, groups, correlations, null);
        RexNode condition = having.accept(rewriter);
        rel = Relations.filter(rel, condition, rewriter.correlations());
      }
      var rewriter = new GroupRewriter(analysis, groups, correlations, null);
      replaceValues(value -> value.rex().accept(rewriter));
      hostCorrelations = rewriter.correlations();
      if (gapFill == null) {
        plainBuckets();
        return rel;
      }
      return gapFill.fill(rel, targets, windows.inputs(), hostCorrelations);
    }

    /** Checks that the groups give all that is read of them. */
    private void check(GroupBinder groups) {
      groups.checkGroupings();
      var primaryKeys = new GroupRewriter.PrimaryKeys(analysis, scope.items());
      var checker = new GroupRewriter(analysis, groups, correlations, primaryKeys);
      checkDirectArguments(checker);
      forEachValue(value -> value.rex().accept(checker));
      if (having != null) {
        having.accept(checker);
      }
    }
  }

  private void checkDirectArguments(GroupRewriter checker) {
    try {
      aggregates.direct().forEach(argument -> argument.accept(checker));
    } catch (OrreryException e) {
      throw e.withDetail(
          "Direct arguments of an ordered-set aggregate must use only grouped columns.");
    }
  }

  /**
   * Puts others in the places of keys with set-returning calls, which run before the grouping.
   * Calls that remain run behind it.
   */
  private void replaceKeys(List<RexNode> keys, List<RexNode> others) {
    var shuttle =
        new RexShuttle() {
          @Override
          public RexNode visitDynamicParam(RexDynamicParam reference) {
            int key = keys.indexOf(reference);
            return key < 0 ? reference : others.get(key);
          }

          @Override
          public RexNode visitCall(RexCall call) {
            int key = keys.indexOf(call);
            return key < 0 ? super.visitCall(call) : others.get(key);
          }
        };
    replaceValues(value -> value.rex().accept(shuttle));
    var left = new ArrayList<RexNode>(windows.inputs());
    for (Target target : targets) {
      if (target.value() instanceof Bound.Value value) {
        left.add(value.rex());
      }
    }
    sets.retain(sets.neededBy(left));
  }

  /** Without filling, the functions of gap filling are plain ones. */
  private void plainBuckets() {
    replaceValues(value -> GapFillBinder.plain(scope, value.rex()));
  }

  private void forEachValue(Consumer<Bound.Value> action) {
    for (Target target : targets) {
      switch (target.value()) {
        case Bound.Value value -> action.accept(value);
        case Bound.Row row -> action.accept(analysis.coercion.value(row));
        case Bound.Composite composite -> action.accept(analysis.coercion.value(composite));
        case Bound.Literal _, Bound.Parameter _ -> {}
      }
    }
    sets.numbers().forEach(call -> action.accept(value(sets.call(call))));
    windows.inputs().forEach(input -> action.accept(value(input)));
  }

  private void replaceValues(Function<Bound.Value, RexNode> rewrite) {
    for (int i = 0; i < targets.size(); i++) {
      Bound bound = targets.get(i).value();
      if (!bound.isUnknown()) {
        Bound.Value value = analysis.coercion.value(bound);
        targets.set(i, targets.get(i).withValue(withRex(value, rewrite.apply(value))));
      }
    }
    sets.replaceAll(call -> rewrite.apply(value(call)));
    windows.inputs().replaceAll(input -> rewrite.apply(value(input)));
  }

  private static Bound.Value withRex(Bound.Value value, RexNode rex) {
    return new Bound.Value(rex, value.type(), value.typmod(), value.position(), value.declared());
  }

  private static Bound.Value value(RexNode rex) {
    SqlType type = PgRelType.typeOf(rex.getType());
    return new Bound.Value(rex, type, -1, OrreryException.NO_POSITION);
  }

  /** Adds the window calls as columns. */
  private RelNode addWindows(RelNode input, Set<CorrelationId> correlations) {
    if (windows.isEmpty()) {
      return input;
    }
    RelNode rel = windows.build(withSetsOfWindows(input, correlations), correlations);
    var shuttle =
        new RexShuttle() {
          @Override
          public RexNode visitDynamicParam(RexDynamicParam reference) {
            return reference instanceof Placeholder placeholder && placeholder.isWindow()
                ? windows.output(rel, placeholder)
                : reference;
          }
        };
    replaceValues(value -> windows.shown(rel, value.rex()).accept(shuttle));
    return rel;
  }

  /**
   * Adds the set-returning calls of window definitions, which make rows before windows see them.
   */
  private RelNode withSetsOfWindows(RelNode input, Set<CorrelationId> correlations) {
    List<Integer> needed = sets.neededBy(windows.inputs());
    if (needed.isEmpty()) {
      return input;
    }
    var expansion = new SetExpansion(analysis, sets, correlations);
    RelNode rel = expansion.expand(input, needed);
    replaceValues(value -> expansion.resolved(value.rex()));
    sets.retain(sets.numbers().stream().filter(each -> !needed.contains(each)).toList());
    return rel;
  }

  /** Adds the set-returning calls of the select list as columns. */
  private RelNode expandSets(RelNode input, Set<CorrelationId> correlations) {
    if (sets.isEmpty()) {
      return input;
    }
    var expansion = new SetExpansion(analysis, sets, correlations);
    RelNode rel = expansion.expand(input, sets.numbers());
    replaceValues(value -> expansion.resolved(value.rex()));
    return rel;
  }
}
