package org.orrery.sql.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.rule.LogicalOptimizer;
import org.orrery.sql.rule.PlanContext;

/**
 * Lowers the results that several nodes read, each once. What their readers need is known only
 * after the whole statement is lowered. If none needs some strings of a large result, the statement
 * is lowered again, with NULLs in their place. Computed columns stay, since they may fail.
 */
final class SharedLowering {

  /** Fewer rows are kept sooner than the statement is lowered again. */
  private static final double ROWS_MIN = 1_000;

  private final PlanContext context;

  /** The following are by the numbers of results. */
  private final Map<Integer, PhysicalPlan> spools = new HashMap<>();

  private final Map<Integer, ImmutableBitSet> leftOut;

  /** The stored strings that no reader has needed so far. */
  private final Map<Integer, ImmutableBitSet> unread = new HashMap<>();

  private boolean lacksColumn;

  SharedLowering(PlanContext context, Map<Integer, ImmutableBitSet> leftOut) {
    this.context = context;
    this.leftOut = leftOut;
  }

  /** Lowers a whole statement. */
  static PhysicalPlan statement(RelNode rewritten, PlanContext context) {
    var first = new SharedLowering(context, Map.of());
    PhysicalPlan plan = new PlanLowering(context, first).lower(rewritten);
    if (first.unread.values().stream().allMatch(ImmutableBitSet::isEmpty)) {
      return plan;
    }
    var second = new SharedLowering(context, first.unread);
    PhysicalPlan narrow = new PlanLowering(context, second).lower(rewritten);
    // Estimates may have changed in between, and with them the readers.
    return second.lacksColumn ? plan : narrow;
  }

  /** The one plan of a result, for a reader that needs some of its columns. */
  PhysicalPlan read(SharedResult shared, ImmutableBitSet needed, PlanLowering plans) {
    int number = shared.number();
    ImmutableBitSet absent = leftOut.getOrDefault(number, ImmutableBitSet.of());
    PhysicalPlan spool = spools.get(number);
    if (spool == null) {
      RelNode query = LogicalOptimizer.optimized(shared.definition(), context);
      List<SqlType> types = PlanLowering.types(query.getRowType());
      ImmutableBitSet all = ImmutableBitSet.range(types.size());
      PhysicalPlan rows = plans.lower(query, all.except(absent)).completeWithNulls(types);
      spool = new PhysicalPlan.Spool(number, rows);
      spools.put(number, spool);
      List<Integer> strings =
          all.asList().stream()
              .filter(i -> types.get(i).kind() == PhysicalKind.BYTES && isStored(query, i))
              .toList();
      if (!strings.isEmpty() && context.estimates().rows(rows) >= ROWS_MIN) {
        unread.put(number, ImmutableBitSet.of(strings));
      }
    }
    lacksColumn |= needed.intersects(absent);
    unread.computeIfPresent(number, (_, columns) -> columns.except(needed));
    return spool;
  }

  /** Whether a column comes unchanged from a table. */
  private static boolean isStored(RelNode node, int column) {
    return switch (node) {
      case ScanRel _ -> true;
      case LogicalFilter _, LogicalSort _, LimitRel _, BarrierRel _ ->
          isStored(node.getInput(0), column);
      case LogicalProject project ->
          project.getProjects().get(column) instanceof RexInputRef input
              && isStored(project.getInput(), input.getIndex());
      case LogicalJoin join -> {
        int width = join.getLeft().getRowType().getFieldCount();
        yield column < width
            ? isStored(join.getLeft(), column)
            : isStored(join.getRight(), column - width);
      }
      default -> false;
    };
  }
}
