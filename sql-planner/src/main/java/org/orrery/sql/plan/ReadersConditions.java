package org.orrery.sql.plan;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.algebra.WindowRel;
import org.orrery.sql.function.kernel.CanonicalValue;

/**
 * What all readers of a shared result ask of its columns. If one wants {@code year = 2024} and the
 * other {@code year = 2025}, the result need have only these two years.
 */
final class ReadersConditions {
  /** More alternatives would make the test of each row costly. */
  private static final int ALTERNATIVES_MAX = 8;

  /** For each column that all readers so far restrict, their conditions on it. */
  private final Map<Integer, Set<RexNode>> byColumn = new LinkedHashMap<>();

  /** No readers yet, of a query as it was bound. */
  ReadersConditions(RelNode query) {
    for (int column = 0; column < query.getRowType().getFieldCount(); column++) {
      if (isPlain(query, column)) {
        byColumn.put(column, new LinkedHashSet<>());
      }
    }
  }

  /**
   * Whether a condition on a column may reach the tables, where it then can neither fail nor keep
   * half a group.
   */
  private static boolean isPlain(RelNode node, int column) {
    boolean isGrouped =
        node instanceof LogicalAggregate
            || node instanceof WindowRel
            || (node instanceof Union union && !union.all);
    RelDataType type = node.getRowType().getFieldList().get(column).getType();
    if (isGrouped && CanonicalValue.isLoose(PgRelType.typeOf(type))) {
      return false;
    }
    return switch (node) {
      case ScanRel _ -> true;
      case LogicalFilter _, LogicalSort _, Union _ ->
          node.getInputs().stream().allMatch(input -> isPlain(input, column));
      case WindowRel window ->
          isRank(window, column)
              || (window.partition().contains(column) && isPlain(window.getInput(), column));
      case LogicalAggregate groups ->
          column < groups.getGroupCount()
              && isPlain(groups.getInput(), groups.getGroupSet().nth(column));
      case LogicalProject project -> {
        RexNode value = project.getProjects().get(column);
        yield Failures.isTotal(value)
            && RelOptUtil.InputFinder.bits(value).asList().stream()
                .allMatch(each -> isPlain(project.getInput(), each));
      }
      case LogicalJoin join -> {
        int width = join.getLeft().getRowType().getFieldCount();
        yield column < width
            ? isPlain(join.getLeft(), column)
            : isPlain(join.getRight(), column - width);
      }
      default -> false;
    };
  }

  /** A bound on ranks gets no further than its window, which then needs fewer rows. */
  private static boolean isRank(WindowRel window, int column) {
    int call = column - window.getInput().getRowType().getFieldCount();
    return call >= 0 && LimitedWindows.isCounter(window.calls().get(call).function());
  }

  /** Notes a reader that tests these conjuncts. Each must give the same wherever it is tested. */
  void add(List<RexNode> conjuncts, RexBuilder rex) {
    byColumn.forEach((column, known) -> known.add(on(column, conjuncts, rex)));
    byColumn
        .values()
        .removeIf(
            known ->
                known.size() > ALTERNATIVES_MAX || known.stream().anyMatch(RexNode::isAlwaysTrue));
  }

  /** Whether the {@link #narrowed} query has all rows that such a reader wants. */
  boolean serve(List<RexNode> conjuncts, RexBuilder rex) {
    return byColumn.entrySet().stream()
        .allMatch(known -> known.getValue().contains(on(known.getKey(), conjuncts, rex)));
  }

  private static RexNode on(int column, List<RexNode> conjuncts, RexBuilder rex) {
    return RexUtil.composeConjunction(
        rex,
        conjuncts.stream()
            .filter(each -> RelOptUtil.InputFinder.bits(each).equals(ImmutableBitSet.of(column)))
            .toList());
  }

  boolean isEmpty() {
    return byColumn.isEmpty();
  }

  /** The query without the rows that no reader wants. */
  RelNode narrowed(RelNode query) {
    RexBuilder rex = query.getCluster().getRexBuilder();
    List<RexNode> all =
        byColumn.values().stream().map(each -> RexUtil.composeDisjunction(rex, each)).toList();
    return all.isEmpty()
        ? query
        : LogicalFilter.create(query, RexUtil.composeConjunction(rex, all));
  }
}
