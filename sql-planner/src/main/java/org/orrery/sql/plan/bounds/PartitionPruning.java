package org.orrery.sql.plan.bounds;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.KeyRange;
import org.orrery.sql.exec.plan.PartitionChoice;
import org.orrery.sql.exec.plan.PartitionChoice.Test;
import org.orrery.sql.exec.plan.PartitionChoice.Wanted;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanBounds;
import org.orrery.sql.inheritance.PartitionKeys;
import org.orrery.sql.rule.PlanContext;

/**
 * Leaves partitions out of a union that have no rows for a query: at once by constants, and when
 * execution starts by what is known then.
 */
public final class PartitionPruning {

  private final PlanContext context;
  private final Catalog catalog;
  private final List<PhysicalPlan> inputs = new ArrayList<>();
  private final List<Wanted> wanted = new ArrayList<>();
  private final List<List<KeyRange>> keys = new ArrayList<>();
  private final List<List<Test>> tests = new ArrayList<>();

  public PartitionPruning(PlanContext context) {
    this.context = context;
    this.catalog = context.catalog();
  }

  /** Adds an input of the union unless it has no rows. */
  public void add(PhysicalPlan input) {
    add(input, List.of());
  }

  /** The same for the plan of some rows, whose scan may know keys that are expressions. */
  public void add(PhysicalPlan input, RelNode rows) {
    RelNode below = rows;
    while (below.getInputs().size() == 1) {
      below = below.getInput(0);
    }
    add(input, below instanceof ScanRel scan ? scan.partitionKeys() : List.of());
  }

  private void add(PhysicalPlan input, List<KeptExpression> expressions) {
    var open = new ArrayList<Test>();
    PhysicalPlan.TableScan scan = Pipelines.scan(input);
    List<KeyRange> ranges = List.of();
    if (scan != null && catalog.relation(scan.table().tableOid()) instanceof TableEntry table) {
      ranges = PartitionKeys.of(catalog, table);
      List<Bound> bounds = expressions.isEmpty() ? scan.bounds() : bounds(scan, expressions);
      for (KeyRange range : ranges) {
        for (Bound bound : bounds) {
          if (bound.column() != range.column()) {
            continue;
          }
          List<Object> values =
              bound.comparison() == Comparison.ANY
                      && bound.value() instanceof Expr.Constant(byte[] array, SqlType type)
                  ? ScanBounds.elements(type, array)
                  : values(bound.value());
          if (values == null) {
            open.add(new Test(number(new Wanted(bound.comparison(), bound.value())), range));
          } else if (range.excludesAll(bound.comparison(), values)) {
            return;
          }
        }
      }
    }
    inputs.add(input);
    tests.add(open);
    keys.add(ranges);
  }

  /** The bounds of a scan, and those that its filter sets to some expressions. */
  private List<Bound> bounds(PhysicalPlan.TableScan scan, List<KeptExpression> expressions) {
    var bounds = new ArrayList<Bound>();
    if (scan.filter() != null) {
      new ConditionBounds(context, scan.columns(), ScanIndexes.of(expressions, Map.of()))
          .addBounds(scan.filter(), bounds);
    }
    bounds.removeIf(bound -> bound.column() >= 0);
    bounds.addAll(scan.bounds());
    return bounds;
  }

  private int number(Wanted comparison) {
    int known = wanted.indexOf(comparison);
    if (known >= 0) {
      return known;
    }
    wanted.add(comparison);
    return wanted.size() - 1;
  }

  /** The union of the inputs that are left. */
  public PhysicalPlan union(List<SqlType> types) {
    if (inputs.isEmpty()) {
      return new PhysicalPlan.Values(List.of(), types);
    }
    return inputs.size() == 1 && inputs.getFirst().types().equals(types)
        ? inputs.getFirst()
        : new PhysicalPlan.Append(
            inputs,
            types,
            keys.stream().allMatch(List::isEmpty)
                ? null
                : new PartitionChoice(wanted, tests, keys));
  }

  private static @Nullable List<Object> values(Expr value) {
    return switch (value) {
      case Expr.Constant(Object constant, var _) when constant != null -> List.of(constant);
      case Expr.ArrayOf(List<Expr> elements, boolean isNested, var _) when !isNested -> {
        var values = new ArrayList<Object>();
        for (Expr element : elements) {
          List<Object> one = values(element);
          if (one == null) {
            yield null;
          }
          values.addAll(one);
        }
        yield values;
      }
      default -> null;
    };
  }
}
