package org.orrery.sql.exec.list;

import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.eval.Subplans;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.RowLists;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.top.KeptScan;

/**
 * Runs a LATERAL or a subquery for many outer rows at once, if each has a short list of rows: from
 * functions such as {@code unnest}, from VALUES, from an index, or from rows in memory. A run for
 * each outer row would cost more than its two or three rows do.
 *
 * <p>This computes rows that single runs might never reach, so the plan must have no effects. Outer
 * rows are taken in growing slices. Once a slice fails, or its lists prove to be long, it and all
 * later rows are left to single runs.
 */
public final class ShortLists implements Subplans.Lists {
  /** Each value of VALUES takes a vector. */
  private static final int VALUES_MAX = 512;

  private static final int SLICE_GROWTH = 4;

  private final List<SqlType> types;
  private final OuterSlice slice = new OuterSlice();
  private final Operator top;
  private final boolean isCheap;

  /** Null unless the plan reads tables. */
  private final @Nullable OuterRepeats repeats;

  private ShortLists(
      PhysicalPlan plan,
      int correlation,
      IdentityHashMap<PhysicalPlan, KeptScan> kept,
      Operators factory) {
    var operators = new ListOperators(slice, kept, factory);
    this.types = plan.types();
    this.top = operators.of(plan);
    this.isCheap = operators.onlySplit();
    this.repeats = Plans.scansStorage(plan) ? new OuterRepeats(plan, correlation) : null;
  }

  /**
   * See {@link Subplans#lists}; null also when the runs are measured.
   *
   * @param kept by the scan itself, the rows that it has in memory
   */
  public static @Nullable ShortLists of(
      PhysicalPlan plan,
      int correlation,
      boolean mayEndEarly,
      IdentityHashMap<PhysicalPlan, KeptScan> kept,
      Operators factory) {
    return factory.context().measures() == null
            && isList(plan, kept)
            && Plans.unbound(plan).stream().allMatch(Plans.Binding.outerRow(correlation)::equals)
            // A serializable transaction would count other rows as read.
            && (factory.context().snapshot().watch() == null || !Plans.scansStorage(plan))
            && ListedTables.haveFewRows(plan, mayEndEarly, kept, factory)
        ? new ShortLists(plan, correlation, kept, factory)
        : null;
  }

  private static boolean isList(PhysicalPlan plan, IdentityHashMap<PhysicalPlan, KeptScan> kept) {
    if (plan instanceof PhysicalPlan.TableScan scan) {
      return ListedTables.suits(scan, kept.get(scan)) && (scan.isByKey() || !hasOuterWork(scan));
    }
    PhysicalPlan list = PlainSteps.listOf(plan);
    if (list != null) {
      return !Plans.isClosed(list) && isList(list, kept);
    }
    boolean hasShape =
        switch (plan) {
          case PhysicalPlan.Project _, PhysicalPlan.ProjectSet _, PhysicalPlan.FunctionScan _ ->
              true;
          // A condition on the outer row alone guards the functions below it.
          case PhysicalPlan.Filter filter ->
              !Exprs.any(Exprs.conjuncts(filter.condition()), Exprs::isSameForAllRows);
          case PhysicalPlan.Values values ->
              values.rows().size() > 0
                  && values.rows().size() <= VALUES_MAX / Math.max(1, values.types().size());
          case PhysicalPlan.KeyedRows _ -> true;
          case PhysicalPlan.Append(var _, var _, var choice) ->
              choice == null
                  || choice.wanted().stream().allMatch(each -> Exprs.isFixed(each.value()));
          case PhysicalPlan.Sort sort -> !sort.keys().isEmpty();
          case PhysicalPlan.Limit limit -> ListLimit.suits(limit);
          case PhysicalPlan.HashAggregate groups ->
              groups.groupingSets().size() == 1
                  && groups.groupingSets().getFirst().size() == groups.keys().size()
                  && groups.calls().stream()
                      .allMatch(call -> Oids.isBuiltIn(call.function().oid()));
          default -> false;
        };
    return hasShape
        && !repeatsOuterWork(plan)
        && Plans.inputs(plan).stream().allMatch(each -> isList(each, kept))
        && Plans.expressions(plan).stream().allMatch(Exprs::hasNoTrace);
  }

  /** Whether a node would do for each element what a single run does once, at any cost. */
  private static boolean repeatsOuterWork(PhysicalPlan plan) {
    return Plans.inputs(plan).stream().anyMatch(ShortLists::hasElements)
        && !(plan instanceof PhysicalPlan.KeyedRows)
        && hasOuterWork(plan);
  }

  private static boolean hasOuterWork(PhysicalPlan node) {
    return Exprs.any(Plans.expressions(node), each -> Exprs.has(each, ShortLists::isOuterWork));
  }

  private static boolean hasElements(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.ProjectSet _, PhysicalPlan.FunctionScan _, PhysicalPlan.TableScan _ -> true;
      case PhysicalPlan.Values values -> values.rows().size() > 1;
      case PhysicalPlan.HashAggregate groups when groups.keys().isEmpty() -> false;
      default -> Plans.inputs(plan).stream().anyMatch(ShortLists::hasElements);
    };
  }

  private static boolean isOuterWork(Expr node) {
    return switch (node) {
      case Expr.Quantified any -> isOfOuterBytes(any.array());
      case Expr.Call _, Expr.TextCast _, Expr.ArrayCast _ -> isOfOuterBytes(node);
      default -> false;
    };
  }

  private static boolean isOfOuterBytes(Expr expression) {
    return Exprs.isSameForAllRows(expression)
        && !Exprs.isFixed(expression)
        && Exprs.has(expression, node -> node.type().kind() == PhysicalKind.BYTES);
  }

  @Override
  public boolean isCheap() {
    return isCheap;
  }

  @Override
  public boolean looksUp() {
    return repeats != null && !slice.isGivenUp();
  }

  @Override
  public @Nullable RowLists of(Batch outer, int from) {
    if (slice.isGivenUp()) {
      return null;
    }
    int least = repeats == null ? 1 : Subplans.LOOKED_UP_MIN;
    int count = (int) Math.min(outer.size() - from, SLICE_GROWTH * (slice.outerCount() + least));
    Batch rows = outer.range(from, from + count);
    if (repeats != null && repeats.areManyWith(rows, slice.listLength())) {
      slice.giveUp();
      return null;
    }
    slice.begin(rows);
    Invariant.check(top.rewind(), "a list cannot start over");
    try (top) {
      RowLists lists = read(count);
      return slice.isGivenUp() ? null : lists;
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e) && e.state() != SqlState.OUT_OF_MEMORY) {
        throw e;
      }
      // Single runs tell whether the failing row is reached.
      slice.giveUp();
      return null;
    } finally {
      slice.end();
    }
  }

  private RowLists read(int outerCount) {
    var rows = new RowStore(types);
    var starts = new int[outerCount + 1];
    for (Batch batch = top.next(); batch != null; batch = top.next()) {
      long[] owners = OuterSlice.owners(batch);
      for (int i = 0; i < batch.size(); i++) {
        starts[(int) owners[batch.position(i)] + 1]++;
      }
      rows.append(OuterSlice.withoutOwners(batch));
      slice.holds(rows.retainedBytes());
    }
    for (int i = 0; i < outerCount; i++) {
      starts[i + 1] += starts[i];
    }
    return new RowLists(rows, starts);
  }
}
