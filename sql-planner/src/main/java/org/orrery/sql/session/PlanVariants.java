package org.orrery.sql.session;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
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
 * plan of its own when it first occurs. So do the values of parameters that shape a plan, such as a
 * subquery's LIMIT or a part of an indexed expression. Thread-safe.
 *
 * <p>A variant is valid for a run if the general plan is, if it was made in a catalog that answers
 * as the run's does, and if the run's parameters set the switches and values as it assumes. It is
 * bound with the general plan's search path, reader and variables.
 */
public final class PlanVariants {

  /** Bounds the memory and the time of planning. The general plan serves further combinations. */
  static final int VARIANTS_MAX = 32;

  /** A scan takes about 2 kB in each variant, so a plan over many partitions gets fewer. */
  static final int VARIANT_SCANS_MAX = 2048;

  /** Any plan gets enough variants for two switches. */
  private static final int VARIANTS_MIN = 4;

  /** Variants with free values get so many times less room, apart from the others. */
  private static final int FREE_SHARE = 2;

  /**
   * The expressions of parameters that a variant may decide.
   *
   * @param matching values that matter only where they are one of some constants
   * @param free values of which each may give another plan
   */
  public record Open(List<Expr> switches, Map<Expr, Set<Expr.Constant>> matching, List<Expr> free) {
    public boolean isEmpty() {
      return switches.isEmpty() && matching.isEmpty() && free.isEmpty();
    }
  }

  /** What a variant assumes. A switch that does not hold may be false or NULL. */
  public record Decided(Map<Expr, Boolean> switches, Map<Expr, Expr.Constant> values) {
    /** What the general plan assumes. */
    public static final Decided NOTHING = new Decided(Map.of(), Map.of());
  }

  /** The switches that hold, and the matching values before the free ones; null for no match. */
  private record Key(BitSet holding, List<Expr.@Nullable Constant> values) {}

  /** A plan, and the last catalog that it has served. */
  private record Kept(PlannedStatement plan, Catalog catalog) {}

  private final Open open;
  private final int variantsMax;
  private final SearchPath path;
  private final RowReader reader;
  private final @Nullable Variables variables;
  private final BiFunction<Decided, PlanningContext, PlannedStatement> planning;
  private final Map<Key, Kept> withFree = new ConcurrentHashMap<>();
  private final Map<Key, Kept> withoutFree = new ConcurrentHashMap<>();

  /**
   * No variants yet.
   *
   * @param scans how many the general plan has
   * @param first what the general plan was made in; its variables must outlive their routine's call
   * @param planning plans the statement for what is decided
   */
  public PlanVariants(
      Open open,
      int scans,
      PlanningContext first,
      BiFunction<Decided, PlanningContext, PlannedStatement> planning) {
    this.open = open;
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
    Key key = key(expressions);
    if (key == null) {
      return null;
    }
    PlannedStatement best =
        open.free.isEmpty() ? null : of(key, withFree, variantsMax / FREE_SHARE, now);
    List<Expr.@Nullable Constant> matched = key.values.subList(0, open.matching.size());
    return best != null || (open.switches.isEmpty() && matched.stream().allMatch(Objects::isNull))
        ? best
        : of(new Key(key.holding, matched), withoutFree, variantsMax, now);
  }

  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  private @Nullable PlannedStatement of(
      Key key, Map<Key, Kept> plans, int plansMax, PlanningContext now) {
    Kept kept = plans.get(key);
    if (kept == null && plans.size() >= plansMax) {
      return null;
    }
    PlanningContext context =
        new PlanningContext(now.catalog(), path, reader, now.evaluation()).with(variables);
    if (kept != null && kept.plan.serves(context, kept.catalog)) {
      if (kept.catalog != now.catalog()) {
        plans.put(key, new Kept(kept.plan, now.catalog()));
      }
      return kept.plan;
    }
    PlannedStatement plan = planning.apply(decided(key), context);
    plans.put(key, new Kept(plan, now.catalog()));
    return plan;
  }

  private Decided decided(Key key) {
    var decided = new Decided(new HashMap<>(), new HashMap<>());
    for (int i = 0; i < open.switches.size(); i++) {
      decided.switches.put(open.switches.get(i), key.holding.get(i));
    }
    List<Expr> given = Stream.concat(open.matching.keySet().stream(), open.free.stream()).toList();
    for (int i = 0; i < key.values.size(); i++) {
      Expr.Constant value = key.values.get(i);
      if (value != null) {
        decided.values.put(given.get(i), value);
      }
    }
    return decided;
  }

  /** Null if a value fails, which matters only if a row gets that far. */
  private @Nullable Key key(ExpressionCompiler expressions) {
    var key = new Key(new BitSet(), new ArrayList<>());
    try {
      for (int i = 0; i < open.switches.size(); i++) {
        key.holding.set(i, Long.valueOf(1).equals(expressions.valueOf(open.switches.get(i))));
      }
      open.matching.forEach(
          (given, constants) -> {
            var value = new Expr.Constant(expressions.valueOf(given), given.type());
            key.values.add(constants.contains(value) ? value : null);
          });
      for (Expr given : open.free) {
        key.values.add(new Expr.Constant(expressions.valueOf(given), given.type()));
      }
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e)) {
        throw e;
      }
      return null;
    }
    return key;
  }
}
