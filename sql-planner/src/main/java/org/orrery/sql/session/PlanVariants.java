package org.orrery.sql.session;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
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
 * plan of its own when it first occurs. Thread-safe.
 *
 * <p>A variant is valid for a run if the general plan is, if it was made in a catalog that answers
 * as the run's does, and if the run's parameters set the switches as it assumes. It is bound with
 * the general plan's search path, reader and variables.
 */
public final class PlanVariants {

  /** Bounds the memory and the time of planning. The general plan serves further combinations. */
  static final int VARIANTS_MAX = 32;

  /** A scan takes about 2 kB in each variant, so a plan over many partitions gets fewer. */
  static final int VARIANT_SCANS_MAX = 2048;

  /** Any plan gets enough variants for two switches. */
  private static final int VARIANTS_MIN = 4;

  /** A plan, and the last catalog that it has served. */
  private record Kept(PlannedStatement plan, Catalog catalog) {}

  private final List<Expr> switches;
  private final int variantsMax;
  private final SearchPath path;
  private final RowReader reader;
  private final @Nullable Variables variables;
  private final BiFunction<Map<Expr, Boolean>, PlanningContext, PlannedStatement> planning;
  private final Map<BitSet, Kept> plans = new ConcurrentHashMap<>();

  /**
   * No variants yet.
   *
   * @param scans how many the general plan has
   * @param first what the general plan was made in; its variables must outlive their routine's call
   * @param planning plans the statement for switches that hold or do not
   */
  public PlanVariants(
      List<Expr> switches,
      int scans,
      PlanningContext first,
      BiFunction<Map<Expr, Boolean>, PlanningContext, PlannedStatement> planning) {
    this.switches = List.copyOf(switches);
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
  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  public @Nullable PlannedStatement of(ExpressionCompiler expressions, PlanningContext now) {
    BitSet holding = holding(expressions);
    Kept kept = holding == null ? null : plans.get(holding);
    if (holding == null || (kept == null && plans.size() >= variantsMax)) {
      return null;
    }
    PlanningContext context =
        new PlanningContext(now.catalog(), path, reader, now.evaluation()).with(variables);
    if (kept != null && kept.plan.serves(context, kept.catalog)) {
      if (kept.catalog != now.catalog()) {
        plans.put(holding, new Kept(kept.plan, now.catalog()));
      }
      return kept.plan;
    }
    var decided = new HashMap<Expr, Boolean>();
    for (int i = 0; i < switches.size(); i++) {
      decided.put(switches.get(i), holding.get(i));
    }
    PlannedStatement plan = planning.apply(decided, context);
    plans.put(holding, new Kept(plan, now.catalog()));
    return plan;
  }

  /** The switches that are true; null if one fails, which counts only if a row gets that far. */
  private @Nullable BitSet holding(ExpressionCompiler expressions) {
    var holding = new BitSet();
    try {
      for (int i = 0; i < switches.size(); i++) {
        Object value = expressions.valueOf(switches.get(i));
        holding.set(i, Long.valueOf(1).equals(value));
      }
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e)) {
        throw e;
      }
      return null;
    }
    return holding;
  }
}
