package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.calcite.util.ImmutableIntList;
import org.apache.calcite.util.Util;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.DistinctOnRel;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.FunctionScanRel;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.PgAggregate;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.algebra.ValuesRel;
import org.orrery.sql.algebra.WindowRel;
import org.orrery.sql.exec.plan.ScanOrder;

/**
 * The rows of a subquery for all outer rows at once, and the conditions that say which of them an
 * outer row has. Conditions are found wherever the optimizer has put them.
 *
 * @param rows rows that do not depend on the outer query: the subquery's columns, then further ones
 *     that the conditions read
 * @param conditions conjuncts over these rows that read outer values
 */
public record CorrelatedRows(RelNode rows, List<RexNode> conditions) {

  /** Each LATERAL that is taken apart doubles the planning of those nested in it. */
  private static final int LATERALS_MAX = 4;

  private static final Set<String> SAFE_AGGREGATES = Set.of("count", "min", "max", "sum", "avg");

  /**
   * Whose values are looked for.
   *
   * @param isTried whether the reader starts again row by row when a row that nobody wants fails
   */
  private record Outer(int correlation, boolean isTried, boolean isInUnion) {}

  /** Takes a subquery apart; null when outer values are read elsewhere than in such conditions. */
  public static @Nullable CorrelatedRows of(RelNode node, int correlation) {
    return of(node, new Outer(correlation, false, false));
  }

  /** The same for a reader that starts again row by row when a row that nobody wants fails. */
  public static @Nullable CorrelatedRows tried(RelNode node, int correlation) {
    return of(node, new Outer(correlation, true, false));
  }

  private static @Nullable CorrelatedRows of(RelNode node, Outer outer) {
    if (!OuterValues.isReadBy(node, outer.correlation)) {
      return new CorrelatedRows(node, List.of());
    }
    boolean isOfAny = outer.correlation == OuterValues.OF_ANY;
    return switch (node) {
      case LogicalFilter filter -> filter(filter, outer);
      case LogicalProject project -> project(project, outer);
      case LogicalJoin join -> join(join, outer);
      case LogicalCorrelate lateral when outer.isTried && isOfAny -> lateral(lateral);
      case LogicalCorrelate lateral when !isOfAny -> aboveLateral(lateral, outer);
      // Readers of keys find groups in their own way, but not those of one branch.
      case LogicalAggregate groups when !isOfAny || outer.isInUnion -> groups(groups, outer);
      case DistinctOnRel first when outer.isTried -> distinctOn(first, outer);
      case WindowRel window when outer.isTried -> window(window, outer);
      case LogicalUnion union -> union(union, outer);
      case BarrierRel barrier when isCheap(barrier) -> {
        // The conditions have come from above, so they may go back there.
        CorrelatedRows input = of(barrier.getInput(), outer);
        yield input == null
            ? null
            : new CorrelatedRows(
                barrier.copy(barrier.getTraitSet(), List.of(input.rows)), input.conditions);
      }
      case LogicalSort sort -> {
        CorrelatedRows input = of(sort.getInput(), outer);
        yield input == null
            ? null
            : new CorrelatedRows(
                LogicalSort.create(input.rows, sort.getCollation(), null, null), input.conditions);
      }
      default -> null;
    };
  }

  /**
   * Whether no condition runs a user's function or a subquery for each row. Such a row policy costs
   * far more for all rows than estimates tell.
   */
  static boolean isCheap(RelNode rows) {
    return !(rows instanceof LogicalFilter filter && runsForEachRow(filter.getCondition()))
        && rows.getInputs().stream().allMatch(CorrelatedRows::isCheap);
  }

  private static boolean runsForEachRow(RexNode node) {
    if (!(node instanceof RexCall call)) {
      return false;
    }
    boolean runs =
        switch (call.getOperator()) {
          case PgOperator operator -> operator.function().runsStatements();
          case PgForm form ->
              form.form() instanceof PgForm.Subquery subquery && subquery.correlation() >= 0;
          default -> false;
        };
    return runs || call.getOperands().stream().anyMatch(CorrelatedRows::runsForEachRow);
  }

  private static @Nullable CorrelatedRows filter(LogicalFilter filter, Outer outer) {
    CorrelatedRows input = of(filter.getInput(), outer);
    if (input == null || input.guards(Failures.needsGuard(filter.getCondition()), outer)) {
      return null;
    }
    var conditions = new ArrayList<RexNode>(input.conditions);
    List<RexNode> own = separate(filter.getCondition(), outer.correlation, conditions);
    RelNode rows = own.isEmpty() ? input.rows : LogicalFilter.create(input.rows, all(own, filter));
    return new CorrelatedRows(rows, conditions);
  }

  private static @Nullable CorrelatedRows project(LogicalProject project, Outer outer) {
    CorrelatedRows input = of(project.getInput(), outer);
    if (input == null
        || input.guards(needsGuard(project), outer)
        || Each.any(project.getProjects(), e -> OuterValues.isReadBy(e, outer.correlation))) {
      return null;
    }
    return input.projected(project.getProjects(), project.getRowType().getFieldNames());
  }

  /** Whether the conditions must stay below a node, which may fail for the rows they leave out. */
  private boolean guards(boolean needsGuard, Outer outer) {
    return needsGuard && !outer.isTried && !conditions.isEmpty() && BarrierRel.hasGuard(rows);
  }

  /** Equalities of keys choose whole groups. */
  private static @Nullable CorrelatedRows groups(LogicalAggregate groups, Outer outer) {
    CorrelatedRows input = of(groups.getInput(), outer);
    ImmutableBitSet keys = groups.getGroupSet();
    if (input == null
        || groups.getGroupSets().size() > 1
        || !input.conditions.stream().allMatch(each -> isOfColumn(each, keys))
        || !(outer.isTried || isSafe(groups.copy(groups.getTraitSet(), List.of(input.rows))))) {
      return null;
    }
    return new CorrelatedRows(
        groups.copy(groups.getTraitSet(), List.of(input.rows)),
        input.conditions.stream().map(each -> moved(each, keys::indexOf)).toList());
  }

  /** The keys of the outer rows lead the keys of DISTINCT ON. */
  private static @Nullable CorrelatedRows distinctOn(DistinctOnRel first, Outer outer) {
    if (!(first.getInput() instanceof LogicalSort sort)) {
      return null;
    }
    CorrelatedRows input = keyed(sort.getInput(), outer);
    if (input == null) {
      return null;
    }
    var keys = new ArrayList<>(read(input.conditions).asList());
    var order =
        new ArrayList<>(RelCollations.of(ImmutableIntList.copyOf(keys)).getFieldCollations());
    keys.addAll(first.keys());
    order.addAll(sort.getCollation().getFieldCollations());
    RelNode sorted = LogicalSort.create(input.rows, RelCollations.of(order), null, null);
    return new CorrelatedRows(new DistinctOnRel(sorted, keys), input.conditions);
  }

  /** The keys of the outer rows partition a window, which would lose the order of its input. */
  private static @Nullable CorrelatedRows window(WindowRel window, Outer outer) {
    CorrelatedRows input = isSorted(window.getInput()) ? null : keyed(window.getInput(), outer);
    if (input == null
        || !window.calls().stream().allMatch(call -> Oids.isBuiltIn(call.function().oid()))) {
      return null;
    }
    int width = window.getInput().getRowType().getFieldCount();
    var partition = new ArrayList<>(read(input.conditions).asList());
    partition.addAll(window.partition());
    RelDataType columns =
        window
            .getCluster()
            .getTypeFactory()
            .builder()
            .addAll(input.rows.getRowType().getFieldList())
            .addAll(Util.skip(window.getRowType().getFieldList(), width))
            .build();
    RelNode rows = new WindowRel(input.rows, partition, window.order(), window.calls(), columns);
    int further = input.conditions.size();
    return OuterValues.isReadBy(rows, outer.correlation)
        ? null
        : new CorrelatedRows(rows, input.conditions)
            .inOrderOf(window, column -> column < width ? column : column + further);
  }

  private static boolean isSorted(RelNode rows) {
    return rows instanceof LogicalSort
        || rows.getInputs().stream().anyMatch(CorrelatedRows::isSorted);
  }

  private static @Nullable CorrelatedRows keyed(RelNode node, Outer outer) {
    CorrelatedRows rows = of(node, outer);
    return rows == null ? null : rows.withKeys(node, outer.correlation);
  }

  /**
   * The columns of a node, then one key for each condition. Null unless each condition gives its
   * key one value.
   */
  private @Nullable CorrelatedRows withKeys(RelNode node, int correlation) {
    RexBuilder rex = node.getCluster().getRexBuilder();
    var columns = new ArrayList<RexNode>(rex.identityProjects(node.getRowType()));
    var equalities = new ArrayList<RexNode>();
    for (RexNode condition : conditions) {
      if (!(condition instanceof RexCall call) || !isPlainEquality(call)) {
        return null;
      }
      var sides = new ArrayList<>(call.getOperands());
      int own = RexUtil.containsInputRef(sides.getFirst()) ? 0 : 1;
      RexNode key = sides.set(own, new RexInputRef(columns.size(), sides.get(own).getType()));
      if (OuterValues.isReadBy(key, correlation) || RexUtil.containsInputRef(sides.get(1 - own))) {
        return null;
      }
      columns.add(key);
      equalities.add(call.clone(call.getType(), sides));
    }
    return new CorrelatedRows(
        LogicalProject.create(rows, List.of(), columns, (List<String>) null, Set.of()), equalities);
  }

  /** Whether a call compares values that are equal just if sorts and groups take them for equal. */
  static boolean isPlainEquality(RexCall call) {
    if (call.getKind() != SqlKind.EQUALS
        || !(call.getOperator() instanceof PgOperator operator)
        || !Oids.isBuiltIn(operator.function().oid())) {
      return false;
    }
    SqlType left = PgRelType.typeOf(call.getOperands().getFirst().getType());
    SqlType right = PgRelType.typeOf(call.getOperands().getLast().getType());
    return (ScanOrder.isKept(left) || left == BuiltinTypes.JSONB)
        && (left == right || (left.isInteger() && right.isInteger()));
  }

  /**
   * The branches' conditions as they are, or with the compared values as further columns where only
   * that gives them a key.
   */
  private static @Nullable CorrelatedRows union(LogicalUnion union, Outer outer) {
    var branches = new ArrayList<CorrelatedRows>();
    for (RelNode each : union.getInputs()) {
      CorrelatedRows branch = of(each, new Outer(outer.correlation, outer.isTried, true));
      if (branch == null) {
        return null;
      }
      branches.add(branch);
    }
    int width = union.getRowType().getFieldCount();
    CorrelatedRows plain = united(union, branches, width, outer);
    if (plain != null && plain.conditions.stream().anyMatch(each -> isOfColumn(each, width))) {
      return plain;
    }
    for (int i = 0; i < branches.size(); i++) {
      CorrelatedRows branch = branches.get(i).withKeys(union.getInput(i), outer.correlation);
      if (branch == null) {
        return plain;
      }
      branches.set(i, branch);
    }
    CorrelatedRows keyed =
        united(union, branches, width + branches.getFirst().conditions.size(), outer);
    return keyed == null ? plain : keyed;
  }

  /** Equalities that every branch has, and in UNION ALL any conditions. */
  private static @Nullable CorrelatedRows united(
      LogicalUnion union, List<CorrelatedRows> branches, int width, Outer outer) {
    List<RexNode> common = branches.getFirst().conditions;
    for (CorrelatedRows branch : branches) {
      if (branch.rows.getRowType().getFieldCount() != width
          || !branch.conditions.equals(common)
          || !branch.types().equals(branches.getFirst().types())
          || (!outer.isTried && !isSafe(branch.rows))) {
        return null;
      }
    }
    List<RelNode> inputs = branches.stream().map(CorrelatedRows::rows).toList();
    return union.all || common.stream().allMatch(each -> isOfColumn(each, width))
        ? new CorrelatedRows(union.copy(union.getTraitSet(), inputs), common)
        : null;
  }

  private List<SqlType> types() {
    return rows.getRowType().getFieldList().stream()
        .map(field -> PgRelType.typeOf(field.getType()))
        .toList();
  }

  private static boolean isOfColumn(RexNode condition, int width) {
    return isOfColumn(condition, ImmutableBitSet.range(width));
  }

  /** Whether a condition says that one of some columns is equal to a value of the outer row. */
  private static boolean isOfColumn(RexNode condition, ImmutableBitSet columns) {
    return condition instanceof RexCall call
        && call.getKind() == SqlKind.EQUALS
        && call.getOperands().stream().filter(RexUtil::containsInputRef).count() == 1
        && call.getOperands().stream()
            .map(PgForm::column)
            .anyMatch(column -> column != null && columns.get(column.getIndex()));
  }

  /** Whether rows that no outer row asks for can be made without an error. */
  private static boolean isSafe(RelNode rows) {
    boolean isOwnSafe =
        switch (rows) {
          case LogicalProject project -> project.getProjects().stream().allMatch(Failures::isSafe);
          case LogicalFilter filter -> Failures.isSafe(filter.getCondition());
          case LogicalJoin join -> Failures.isSafe(join.getCondition());
          case LogicalAggregate groups ->
              groups.getAggCallList().stream()
                  .allMatch(
                      call ->
                          call.getAggregation() instanceof PgAggregate aggregate
                              && Oids.isBuiltIn(aggregate.function().oid())
                              && SAFE_AGGREGATES.contains(aggregate.function().name()));
          case FunctionScanRel scan -> Each.all(scan.calls(), CorrelatedRows::unnestsSafely);
          case BarrierRel _, LogicalUnion _, ScanRel _ -> true;
          default -> false;
        };
    return isOwnSafe && rows.getInputs().stream().allMatch(CorrelatedRows::isSafe);
  }

  private static boolean unnestsSafely(RexNode node) {
    return node instanceof RexCall call
        && call.getOperator() instanceof PgOperator operator
        && Oids.isBuiltIn(operator.function().oid())
        && operator.function().name().equals("unnest")
        && Each.all(call.getOperands(), Failures::isSafe);
  }

  /** These expressions over the rows, and behind them what the conditions read. */
  private CorrelatedRows projected(List<RexNode> expressions, List<String> theirNames) {
    var columns = new ArrayList<>(expressions);
    var names = new ArrayList<>(theirNames);
    var places = new int[rows.getRowType().getFieldCount()];
    for (int column : read(conditions)) {
      RexNode value = rows.getCluster().getRexBuilder().makeInputRef(rows, column);
      if (!columns.contains(value)) {
        columns.add(value);
        names.add("outer" + column);
      }
      places[column] = columns.indexOf(value);
    }
    return new CorrelatedRows(
        LogicalProject.create(rows, List.of(), columns, names, Set.of()),
        Each.mapped(conditions, condition -> moved(condition, i -> places[i])));
  }

  /** The columns that conditions read. */
  public static ImmutableBitSet read(List<RexNode> conditions) {
    return RelOptUtil.InputFinder.bits(conditions, null);
  }

  /** An expression over the same columns at other places. */
  public static RexNode moved(RexNode expression, IntUnaryOperator places) {
    return expression.accept(
        new RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef reference) {
            return new RexInputRef(places.applyAsInt(reference.getIndex()), reference.getType());
          }
        });
  }

  private static @Nullable CorrelatedRows join(LogicalJoin join, Outer outer) {
    boolean isInner = join.getJoinType() == JoinRelType.INNER;
    if (!isInner
        && (join.getJoinType() != JoinRelType.LEFT
            || OuterValues.isReadBy(join.getRight(), outer.correlation)
            || OuterValues.isReadBy(join.getCondition(), outer.correlation))) {
      return null;
    }
    CorrelatedRows left = of(join.getLeft(), outer);
    CorrelatedRows right = of(join.getRight(), outer);
    if (left == null || right == null) {
      return null;
    }
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    int further = left.rows.getRowType().getFieldCount() - leftWidth;
    IntUnaryOperator places = column -> column < leftWidth ? column : column + further;
    var conditions = new ArrayList<RexNode>(left.conditions);
    List<RexNode> ofRight = RexUtil.shift(right.conditions, leftWidth + further);
    conditions.addAll(ofRight);

    List<RexNode> own = separate(moved(join.getCondition(), places), outer.correlation, conditions);
    RelNode rows =
        LogicalJoin.create(
            left.rows,
            right.rows,
            join.getHints(),
            all(CommonKeys.added(own, left.conditions, ofRight), join),
            join.getVariablesSet(),
            join.getJoinType());
    return new CorrelatedRows(rows, conditions).inOrderOf(join, places);
  }

  /** A LATERAL whose right side reads only its left row is joined with the rows for all. */
  private static @Nullable CorrelatedRows lateral(LogicalCorrelate lateral) {
    Set<Integer> around = OuterValues.correlationsAround(lateral);
    if (around.size() == 1 && readsNoTable(lateral.getRight())) {
      CorrelatedRows above =
          aboveLateral(lateral, new Outer(around.iterator().next(), true, false));
      if (above != null) {
        return above;
      }
    }
    CorrelatedRows left = tried(lateral.getLeft(), OuterValues.OF_ANY);
    if (left == null || !lateral.getJoinType().projectsRight() || depth(lateral) > LATERALS_MAX) {
      return null;
    }
    RelNode rows = lateral.copy(lateral.getTraitSet(), List.of(left.rows, lateral.getRight()));
    int leftWidth = lateral.getLeft().getRowType().getFieldCount();
    int further = left.rows.getRowType().getFieldCount() - leftWidth;
    return OuterValues.isReadBy(rows, OuterValues.OF_ANY)
        ? null
        : new CorrelatedRows(rows, left.conditions)
            .inOrderOf(lateral, column -> column < leftWidth ? column : column + further);
  }

  /**
   * Conditions that only test what a LATERAL has cut, summed up or unnested go back above it. They
   * find no rows for it, so all its rows cost as much as a run that none of them passes.
   */
  private static @Nullable CorrelatedRows aboveLateral(LogicalCorrelate lateral, Outer outer) {
    RelNode tested = testedRows(lateral);
    boolean isOfFunctions = readsNoTable(tested);
    boolean isCut =
        (tested instanceof LimitRel || tested instanceof LogicalAggregate)
            && !OuterValues.isReadBy(tested, outer.correlation);
    if (lateral.getJoinType() != JoinRelType.INNER
        || !(isOfFunctions || isCut)
        || depth(lateral) > LATERALS_MAX) {
      return null;
    }
    RelNode input = lateral.getLeft();
    // Conditions on the left rows alone are better left to find these.
    boolean mayTakeAllLeft =
        isOfFunctions
            && (outer.isTried || isSafe(lateral.getRight()))
            && (input instanceof LogicalCorrelate
                || OuterValues.isReadBy(lateral.getRight(), outer.correlation));
    CorrelatedRows left =
        mayTakeAllLeft || !OuterValues.isReadBy(input, outer.correlation) ? of(input, outer) : null;
    CorrelatedRows right = left == null ? null : of(lateral.getRight(), outer);
    if (left == null || right == null) {
      return null;
    }
    var ofLeft =
        new ArrayList<RexNode>(
            input.getCluster().getRexBuilder().identityProjects(input.getRowType()));
    int further = left.rows.getRowType().getFieldCount() - ofLeft.size();
    var conditions = new ArrayList<>(left.conditions);
    for (RexNode each : RexUtil.shift(right.conditions, ofLeft.size() + further)) {
      RexNode condition = OuterValues.replaced(each, lateral.getCorrelationId().getId(), ofLeft);
      if (condition == null) {
        return null;
      }
      conditions.add(condition);
    }
    var rows =
        new CorrelatedRows(
            lateral.copy(lateral.getTraitSet(), List.of(left.rows, right.rows)), conditions);
    return further == 0
        ? rows
        : rows.inOrderOf(lateral, column -> column < ofLeft.size() ? column : column + further);
  }

  private static boolean readsNoTable(RelNode rows) {
    return rows.getInputs().isEmpty()
        ? rows instanceof FunctionScanRel || rows instanceof ValuesRel
        : Each.all(rows.getInputs(), CorrelatedRows::readsNoTable);
  }

  /** The right side of a LATERAL below its conditions and harmless select lists. */
  private static RelNode testedRows(LogicalCorrelate lateral) {
    RelNode tested = lateral.getRight();
    while (tested instanceof LogicalFilter
        || (tested instanceof LogicalProject && !needsGuard(tested))) {
      tested = tested.getInput(0);
    }
    return tested;
  }

  /** Whether a select list may fail for the rows that the conditions below it leave out. */
  static boolean needsGuard(RelNode rows) {
    return rows instanceof LogicalProject project
        && project.getProjects().stream().anyMatch(Failures::needsGuard);
  }

  /** How deep the right sides of LATERALs are nested. */
  private static int depth(RelNode node) {
    return node instanceof LogicalCorrelate lateral
        ? Math.max(depth(lateral.getLeft()), 1 + depth(lateral.getRight()))
        : node.getInputs().stream().mapToInt(CorrelatedRows::depth).max().orElse(0);
  }

  /** The rows with the columns of a join first, which they have at some places. */
  private CorrelatedRows inOrderOf(RelNode join, IntUnaryOperator places) {
    int width = join.getRowType().getFieldCount();
    if (rows.getRowType().getFieldCount() == width) {
      return this;
    }
    var columns = new ArrayList<RexNode>();
    for (int column = 0; column < width; column++) {
      columns.add(join.getCluster().getRexBuilder().makeInputRef(rows, places.applyAsInt(column)));
    }
    return projected(columns, join.getRowType().getFieldNames());
  }

  /** Adds the conjuncts that read outer values to {@code correlated}, and gives the others. */
  private static List<RexNode> separate(
      RexNode condition, int correlation, List<RexNode> correlated) {
    var own = new ArrayList<RexNode>();
    for (RexNode conjunct : RelOptUtil.conjunctions(condition)) {
      (OuterValues.isReadBy(conjunct, correlation) ? correlated : own).add(conjunct);
    }
    return own;
  }

  private static RexNode all(List<RexNode> conditions, RelNode of) {
    RexBuilder rex = of.getCluster().getRexBuilder();
    return RexUtil.composeConjunction(rex, conditions);
  }
}
