package org.orrery.sql.session;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.ChosenPartitions;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PartitionChoice;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanBounds;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.session.PlannedStatement.Dependency;
import org.orrery.sql.session.PlannedStatement.Locked;

/**
 * The partitions of a union that a statement locks only if its parameters choose them. The union
 * makes the same choice when it runs, and may leave out more. Immutable.
 *
 * @param partitions by their positions in the union; one that is locked anyway is absent
 * @param readsParameters false if the choice is by calls of constants alone
 */
public record ChosenDependencies(
    PartitionChoice choice, Map<Integer, Dependency> partitions, boolean readsParameters) {

  /**
   * Finds the unions of a plan whose partitions parameters choose.
   *
   * @param dependencies by OID; those that the plan reads anywhere else become {@link
   *     Locked#ALWAYS}
   */
  public static List<ChosenDependencies> of(
      PhysicalPlan plan, Map<Integer, Dependency> dependencies) {
    if (dependencies.values().stream().noneMatch(each -> each.locked() == Locked.IF_CHOSEN)) {
      return List.of();
    }
    var choices = new ArrayList<ChosenDependencies>();
    var otherScans = new HashMap<Integer, Integer>();
    Plans.visit(
        plan,
        node -> {
          if (node instanceof PhysicalPlan.TableScan scan) {
            otherScans.merge(scan.table().tableOid(), 1, Integer::sum);
          } else if (node instanceof PhysicalPlan.Append(var inputs, var _, PartitionChoice choice)
              && choice != null
              && Each.any(choice.wanted(), each -> isGiven(each.value()))) {
            Map<Integer, Dependency> partitions = partitions(inputs, dependencies);
            partitions
                .values()
                .forEach(each -> otherScans.merge(each.relation().oid(), -1, Integer::sum));
            choices.add(new ChosenDependencies(choice, partitions, readsParameters(choice)));
          }
        });
    dependencies.replaceAll(
        (oid, each) ->
            otherScans.getOrDefault(oid, 0) > 0
                ? new Dependency(each.relation(), each.mode())
                : each);
    return choices;
  }

  private static boolean readsParameters(PartitionChoice choice) {
    return choice.wanted().stream()
        .anyMatch(each -> Exprs.has(each.value(), Expr.Parameter.class::isInstance));
  }

  private static Map<Integer, Dependency> partitions(
      List<PhysicalPlan> inputs, Map<Integer, Dependency> dependencies) {
    var partitions = new HashMap<Integer, Dependency>();
    for (int i = 0; i < inputs.size(); i++) {
      PhysicalPlan.TableScan scan = Pipelines.scan(inputs.get(i));
      Dependency each = scan == null ? null : dependencies.get(scan.table().tableOid());
      if (each != null && each.locked() == Locked.IF_CHOSEN) {
        partitions.put(i, each);
      }
    }
    return Map.copyOf(partitions);
  }

  /** Whether a value follows from the parameters alone, and so is known before the snapshot. */
  private static boolean isGiven(Expr value) {
    return !Exprs.has(
        value,
        node ->
            switch (node) {
              case Expr.Parameter _, Expr.Constant _, Expr.Relabel _, Expr.ArrayOf _ -> false;
              case Expr.Call call ->
                  call.function().volatility() != Volatility.IMMUTABLE
                      || !Oids.isBuiltIn(call.function().oid());
              default -> true;
            });
  }

  /**
   * Adds the partitions that a run chooses to a list, until it has {@code sizeMax}.
   *
   * @param expressions has the run's parameters
   */
  public void addChosen(ExpressionCompiler expressions, List<Dependency> to, int sizeMax) {
    var values = new ArrayList<@Nullable List<Object>>();
    for (PartitionChoice.Wanted each : choice.wanted()) {
      values.add(isGiven(each.value()) ? values(each, expressions) : null);
    }
    var chosen = new ChosenPartitions(choice, values);
    int count = choice.tests().size();
    for (int i = chosen.next(0); i < count && to.size() < sizeMax; i = chosen.next(i + 1)) {
      Dependency each = partitions.get(i);
      if (each != null) {
        to.add(each);
      }
    }
  }

  /** Null where the value fails: that is the union's error, if it runs at all. */
  private static @Nullable List<Object> values(
      PartitionChoice.Wanted wanted, ExpressionCompiler expressions) {
    try {
      return ScanBounds.valuesOf(wanted, expressions);
    } catch (OrreryException e) {
      if (!ValueErrors.isOfValue(e)) {
        throw e;
      }
      return null;
    }
  }
}
