package org.orrery.sql.session;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.privilege.RowReader;

/**
 * Further plans of a statement with switches: conditions on parameters alone, such as the first
 * half of {@code $1 IS NULL OR name = $1}. A plan for all parameters can neither order its joins by
 * such a filter nor make an outer join an inner one. So each way that the switches stand gets a
 * plan of its own when it first occurs. So do the first few counts that parameters give to the
 * LIMITs of subqueries. Thread-safe.
 *
 * <p>A variant is valid for a run if the general plan is, if it was made in a catalog that answers
 * as the run's does, and if the run's parameters set the switches and counts as it assumes. It is
 * bound with the general plan's search path, reader and variables.
 */
public final class PlanVariants {

  /** Bounds the memory and the time of planning. The general plan serves further combinations. */
  static final int VARIANTS_MAX = 32;

  /** A scan takes about 2 kB in each variant, so a plan over many partitions gets fewer. */
  static final int VARIANT_SCANS_MAX = 2048;

  /** Any plan gets enough variants for two switches. */
  private static final int VARIANTS_MIN = 4;

  /** Variants with counts get so many times less room, apart from the others. */
  private static final int COUNTED_SHARE = 2;

  /** The switches that hold, and the value of each count; a negative one stays a parameter. */
  private record Values(BitSet holding, List<Long> counts) {}

  /** A plan, and the last catalog that it has served. */
  private record Kept(PlannedStatement plan, Catalog catalog) {}

  private final List<Expr> switches;
  private final List<Expr> counts;
  private final int variantsMax;
  private final SearchPath path;
  private final RowReader reader;
  private final @Nullable Variables variables;
  private final BiFunction<Map<Expr, Long>, PlanningContext, PlannedStatement> planning;
  private final Map<Values, Kept> withCounts = new ConcurrentHashMap<>();
  private final Map<Values, Kept> withoutCounts = new ConcurrentHashMap<>();

  /**
   * No variants yet.
   *
   * @param given the switches, which are boolean, and the counts
   * @param scans how many the general plan has
   * @param first what the general plan was made in; its variables must outlive their routine's call
   * @param planning plans the statement for values of these; a switch that holds is 1
   */
  public PlanVariants(
      List<Expr> given,
      int scans,
      PlanningContext first,
      BiFunction<Map<Expr, Long>, PlanningContext, PlannedStatement> planning) {
    this.switches = given.stream().filter(each -> each.type() != BuiltinTypes.INT8).toList();
    this.counts = given.stream().filter(each -> each.type() == BuiltinTypes.INT8).toList();
    this.variantsMax = Math.clamp(VARIANT_SCANS_MAX / scans, VARIANTS_MIN, VARIANTS_MAX);
    this.path = first.searchPath();
    this.reader = first.reader();
    this.variables = first.variables();
    this.planning = planning;
  }

  /**
   * The plan for a run, whose relations are not locked yet; null when the general plan must serve.
   *
   * @param expressions has the run's parameters
   * @param now a context in which the general plan is valid
   */
  public @Nullable PlannedStatement of(ExpressionCompiler expressions, PlanningContext now) {
    Values values = values(expressions);
    if (values == null) {
      return null;
    }
    PlannedStatement counted =
        values.counts.stream().anyMatch(count -> count >= 0)
            ? of(values, withCounts, variantsMax / COUNTED_SHARE, now)
            : null;
    return counted != null || switches.isEmpty()
        ? counted
        : of(new Values(values.holding, List.of()), withoutCounts, variantsMax, now);
  }

  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  private @Nullable PlannedStatement of(
      Values values, Map<Values, Kept> plans, int plansMax, PlanningContext now) {
    Kept kept = plans.get(values);
    if (kept == null && plans.size() >= plansMax) {
      return null;
    }
    PlanningContext context =
        new PlanningContext(now.catalog(), path, reader, now.evaluation()).with(variables);
    if (kept != null && kept.plan.serves(context, kept.catalog)) {
      if (kept.catalog != now.catalog()) {
        plans.put(values, new Kept(kept.plan, now.catalog()));
      }
      return kept.plan;
    }
    var decided = new HashMap<Expr, Long>();
    for (int i = 0; i < switches.size(); i++) {
      decided.put(switches.get(i), values.holding.get(i) ? 1L : 0L);
    }
    for (int i = 0; i < values.counts.size(); i++) {
      if (values.counts.get(i) >= 0) {
        decided.put(counts.get(i), values.counts.get(i));
      }
    }
    PlannedStatement plan = planning.apply(decided, context);
    plans.put(values, new Kept(plan, now.catalog()));
    return plan;
  }

  /** Null if a value fails, which matters only if a row gets that far. */
  private @Nullable Values values(ExpressionCompiler expressions) {
    var holding = new BitSet();
    var numbers = new ArrayList<Long>(counts.size());
    try {
      for (int i = 0; i < switches.size(); i++) {
        Object value = expressions.valueOf(switches.get(i));
        holding.set(i, Long.valueOf(1).equals(value));
      }
      for (Expr count : counts) {
        numbers.add(expressions.valueOf(count) instanceof Long number ? Math.max(-1, number) : -1);
      }
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e)) {
        throw e;
      }
      return null;
    }
    return new Values(holding, numbers);
  }
}
