package org.orrery.sql.plan;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.algebra.SharedResult;
import org.orrery.sql.algebra.SharedResult.Origin;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.rule.LogicalOptimizer;
import org.orrery.sql.rule.PlanContext;

/**
 * Lowers the results that several nodes read, each once. What their readers need is known only
 * after the whole statement is lowered. If none needs some strings of a large result, the statement
 * is lowered again, with NULLs in their place. Computed columns stay, since they may fail, unless a
 * rewrite has made the result. It is also lowered again if {@link ReadersConditions} leave out rows
 * of large tables.
 */
final class SharedLowering {

  /** Fewer rows are kept sooner than the statement is lowered again. */
  private static final double ROWS_MIN = 1_000;

  /** Smaller tables are read sooner than that. */
  private static final double TABLE_ROWS_MIN = 100_000;

  private final PlanContext context;

  /** The following are by the numbers of results. */
  private final Map<Integer, PhysicalPlan> spools = new HashMap<>();

  private final Map<Integer, ReadersConditions> conditions = new HashMap<>();

  /** The columns that may be left out, and that no reader has needed so far. */
  private final Map<Integer, ImmutableBitSet> unread = new HashMap<>();

  /**
   * By the bound queries themselves. Both lowerings share it, so that results keep their numbers.
   */
  private final IdentityHashMap<RelNode, RelNode> rewritten;

  /** What the statement's first lowering has found; null during it. */
  private final @Nullable SharedLowering first;

  /** Whether a reader needs a column or rows that were left out. */
  private boolean isTooNarrow;

  SharedLowering(PlanContext context, @Nullable SharedLowering first) {
    this.context = context;
    this.first = first;
    this.rewritten = first == null ? new IdentityHashMap<>(1) : first.rewritten;
  }

  /** Lowers a whole statement. */
  static PhysicalPlan statement(RelNode rewritten, PlanContext context) {
    var first = new SharedLowering(context, null);
    PhysicalPlan plan = first.lower(rewritten);
    if (first.unread.values().stream().allMatch(ImmutableBitSet::isEmpty)
        && first.conditions.values().stream().allMatch(ReadersConditions::isEmpty)) {
      return plan;
    }
    var second = new SharedLowering(context, first);
    PhysicalPlan narrow = second.lower(rewritten);
    // Estimates may have changed in between, and with them the readers.
    return second.isTooNarrow ? plan : narrow;
  }

  private PhysicalPlan lower(RelNode statement) {
    InitLowering inits = InitLowering.of(statement, context);
    return inits.before(new PlanLowering(context, this, inits).lower(statement));
  }

  /**
   * The one plan of a result, for a reader that needs some of its columns.
   *
   * @param condition what the reader tests the rows by; null for nothing
   */
  PhysicalPlan read(
      SharedResult shared,
      ImmutableBitSet needed,
      @Nullable RexNode condition,
      PlanLowering plans) {
    int number = shared.number();
    ImmutableBitSet absent =
        first == null
            ? ImmutableBitSet.of()
            : first.unread.getOrDefault(number, ImmutableBitSet.of());
    ReadersConditions wanted = first == null ? null : first.conditions.get(number);
    PhysicalPlan spool = spools.get(number);
    if (spool == null) {
      RelNode bound = wanted == null ? shared.definition() : wanted.narrowed(shared.definition());
      RelNode query =
          rewritten.computeIfAbsent(bound, _ -> LogicalOptimizer.optimized(bound, context));
      List<SqlType> types = PlanLowering.types(query.getRowType());
      ImmutableBitSet all = ImmutableBitSet.range(types.size());
      PhysicalPlan rows = plans.lower(query, all.except(absent)).completeWithNulls(types);
      spool = new PhysicalPlan.Spool(number, rows);
      spools.put(number, spool);
      List<Integer> strings =
          all.asList().stream()
              .filter(i -> types.get(i).kind() == PhysicalKind.BYTES && isStored(query, i))
              .toList();
      if (shared.origin() == Origin.REWRITE) {
        unread.put(number, all);
      } else if (!strings.isEmpty() && mayBeLarge(rows)) {
        unread.put(number, ImmutableBitSet.of(strings));
      }
      if (first == null && shared.origin() == Origin.WRITTEN && isWorthNarrowing(rows)) {
        conditions.put(number, new ReadersConditions(bound));
      }
    }
    isTooNarrow |=
        needed.intersects(absent)
            || (wanted != null && !wanted.serve(steady(condition), context.rexBuilder()));
    unread.computeIfPresent(number, (_, columns) -> columns.except(needed));
    ReadersConditions known = conditions.get(number);
    if (known != null) {
      known.add(steady(condition), context.rexBuilder());
    }
    return spool;
  }

  /** Even one row may have a long array, which would be kept beside each of its elements. */
  private boolean mayBeLarge(PhysicalPlan rows) {
    return context.estimates().rows(rows) >= ROWS_MIN || Plans.has(rows, Pipelines::expands);
  }

  private boolean isWorthNarrowing(PhysicalPlan rows) {
    return Plans.has(
            rows,
            node ->
                node instanceof PhysicalPlan.TableScan scan
                    && context.estimates().rows(scan) >= TABLE_ROWS_MIN)
        && Plans.isPure(rows)
        && !Plans.has(rows, PhysicalPlan.LockRows.class::isInstance);
  }

  /** The conjuncts that no row makes fail, and that give the same throughout the statement. */
  private List<RexNode> steady(@Nullable RexNode condition) {
    return RelOptUtil.conjunctions(condition).stream()
        .filter(
            each ->
                OuterKeys.isOfRowsAlone(each)
                    && cannotFail(each)
                    && !Failures.needsGuard(each, _ -> true))
        .filter(
            each -> {
              Expr lowered =
                  RowExpressions.lower(List.of(each), context.rexBuilder(), context.catalog())
                      .getFirst();
              return !Exprs.readsSetting(lowered) && !Exprs.has(lowered, Exprs::runsStatements);
            })
        .toList();
  }

  /** A reader may never run, so nothing but constants may be computed on its behalf. */
  private static boolean cannotFail(RexNode expression) {
    return !(expression instanceof RexCall call)
        || isConstant(call)
        || (Failures.isLeakproof(call)
            && call.getOperands().stream().allMatch(SharedLowering::cannotFail));
  }

  private static boolean isConstant(RexNode expression) {
    return expression instanceof RexCall call
        ? call.getOperands().stream().allMatch(SharedLowering::isConstant)
        : expression instanceof RexLiteral;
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
      case LogicalJoin _, LogicalCorrelate _ -> {
        var join = (BiRel) node;
        int width = join.getLeft().getRowType().getFieldCount();
        yield column < width
            ? isStored(join.getLeft(), column)
            : isStored(join.getRight(), column - width);
      }
      default -> false;
    };
  }
}
