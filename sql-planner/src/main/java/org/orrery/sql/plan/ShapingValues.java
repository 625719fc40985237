package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.session.PlanVariants;

/**
 * Finds the values of parameters for which a constant would have given a better plan. Some ORMs
 * send every constant as a parameter: {@code data ->> $1 = $2} misses the index on {@code data ->>
 * 'sku'}. A false find only costs a {@linkplain PlanVariants variant} of the plan.
 */
public final class ShapingValues {

  /** A condition on their result bounds the time, if their first argument is known. */
  private static final Set<String> ROUNDINGS = Set.of("time_bucket", "date_bin", "date_trunc");

  private static final Expr.Constant FIRST = new Expr.Constant(1L, BuiltinTypes.INT4);

  /** The expressions with constants that the indexes of the plan's tables have. */
  private final Set<Expr> indexed = new LinkedHashSet<>();

  private final Map<Expr, Set<Expr.Constant>> matching = new LinkedHashMap<>();
  private final Set<Expr> free = new LinkedHashSet<>();

  private ShapingValues() {}

  /**
   * What a general plan leaves open.
   *
   * @param asked the switches and the counts of limits that the rules have asked for
   */
  public static PlanVariants.Open of(PhysicalPlan plan, Set<Expr> asked) {
    var found = new ShapingValues();
    var switches = new ArrayList<Expr>();
    asked.forEach(each -> (each.type() == BuiltinTypes.BOOL ? switches : found.free).add(each));
    Plans.visit(plan, found::visit);
    if (!found.indexed.isEmpty()) {
      Plans.visitExpressions(plan, found::matchWithIndexes);
    }
    return new PlanVariants.Open(switches, found.matching, List.copyOf(found.free));
  }

  private void visit(PhysicalPlan node) {
    switch (node) {
      case PhysicalPlan.TableScan scan -> {
        scan.indexes().kept().forEach(each -> addIndexed(each.value()));
        if (scan.filter() != null) {
          Exprs.visit(scan.filter(), this::addUnit);
        }
      }
      case PhysicalPlan.Window window -> addDistances(window);
      case PhysicalPlan.Limit limit when isGrouped(limit.input()) -> addFree(limit.fetch());
      case PhysicalPlan.Project project when isGrouped(project) ->
          project.expressions().forEach(each -> Exprs.visit(each, this::addFirstElement));
      default -> {
        // Other nodes do as well with parameters.
      }
    }
  }

  private static boolean isGrouped(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Project project
        ? isGrouped(project.input())
        : plan instanceof PhysicalPlan.HashAggregate groups && !groups.keys().isEmpty();
  }

  private void addUnit(Expr node) {
    if (node instanceof Expr.Call call
        && Oids.isBuiltIn(call.function().oid())
        && ROUNDINGS.contains(call.function().name())
        && !Exprs.isSameForAllRows(call)) {
      addFree(call.arguments().getFirst());
    }
  }

  /** The edges of frames, and how far {@code lag} and {@code lead} look. */
  private void addDistances(PhysicalPlan.Window window) {
    Plans.expressions(window).forEach(this::addFree);
    for (WindowCall call : window.calls()) {
      if (call.function().implementation() instanceof FunctionDef.Implementation.Window
          && call.arguments().size() > 1
          && window.input() instanceof PhysicalPlan.Project project) {
        addFree(project.expressions().get(call.arguments().get(1)));
      }
    }
  }

  /** The first element of a sorted aggregate needs one row of each group. */
  private void addFirstElement(Expr node) {
    if (node instanceof Expr.Subscript(Expr.Input _, List<Expr> places, var _)
        && isGiven(places.getFirst())) {
      matching.computeIfAbsent(places.getFirst(), _ -> new HashSet<>()).add(FIRST);
    }
  }

  private void addFree(@Nullable Expr value) {
    if (value != null && isGiven(value) && Exprs.has(value, Expr.Parameter.class::isInstance)) {
      free.add(value);
    }
  }

  private void addIndexed(Expr value) {
    // A partial index keeps its values as CASE WHEN condition THEN value END.
    if (value instanceof Expr.Case partial) {
      Exprs.conjuncts(partial.whens().getFirst().condition()).forEach(this::addIndexed);
      addIndexed(partial.whens().getFirst().result());
    }
    if (!Exprs.isSameForAllRows(value) && Exprs.has(value, Expr.Constant.class::isInstance)) {
      indexed.add(value);
    }
  }

  private void matchWithIndexes(Expr node) {
    for (Expr each : indexed) {
      if (node.type() != each.type() || node.getClass() != each.getClass()) {
        continue;
      }
      var constants = new LinkedHashMap<Expr, Expr.Constant>();
      if (matches(node, each, constants)) {
        constants.forEach(
            (value, constant) ->
                matching.computeIfAbsent(value, _ -> new HashSet<>()).add(constant));
      }
    }
  }

  /** Whether an expression is an index's if it has the noted constants, and the right columns. */
  private static boolean matches(Expr node, Expr wanted, Map<Expr, Expr.Constant> constants) {
    if (node.type() != wanted.type()) {
      return false;
    }
    if (wanted instanceof Expr.Constant constant && isGiven(node)) {
      constants.put(node, constant);
      return true;
    }
    List<Expr> parts = Exprs.children(node);
    List<Expr> others = Exprs.children(wanted);
    int column = wanted instanceof Expr.Input input ? input.index() : -1;
    boolean isSame =
        parts.size() == others.size() && KeptExpression.isAlike(node, wanted, _ -> column);
    for (int i = 0; isSame && i < parts.size(); i++) {
      isSame = matches(parts.get(i), others.get(i), constants);
    }
    return isSame;
  }

  /** Whether a value is no constant yet, but follows from constants and parameters. */
  static boolean isGiven(Expr value) {
    return switch (value) {
      case Expr.Constant _ -> false;
      case Expr.ArrayOf array ->
          array.elements().stream().allMatch(each -> Exprs.isConstant(each, true));
      default -> Exprs.isConstant(value, true);
    };
  }
}
