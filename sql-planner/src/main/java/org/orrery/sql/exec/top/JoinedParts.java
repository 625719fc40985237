package org.orrery.sql.exec.top;

import java.util.List;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.TopBound;

/**
 * The newest or oldest rows of a union that is joined to small tables, as a real-time aggregate is
 * to its devices. Each part is joined alone, so that a hypertable is read only at its end.
 */
public final class JoinedParts {

  private JoinedParts() {}

  /**
   * A sort of the same rows over the union of the joined parts, if that pays for its first rows.
   */
  public static PhysicalPlan.Sort of(PhysicalPlan.Sort sort, Operators factory) {
    double joinedRows = 0;
    boolean isJoined = false;
    PhysicalPlan plan = sort.input();
    for (; !(plan instanceof PhysicalPlan.Append); plan = Plans.inputs(plan).getFirst()) {
      if (plan instanceof PhysicalPlan.HashJoin join
          && !join.kind().keepsRight()
          && Pipelines.scan(join.right()) != null) {
        isJoined = true;
        joinedRows += rowCount(join.right(), factory);
      } else if (!(plan instanceof PhysicalPlan.Filter || plan instanceof PhysicalPlan.Project)) {
        return sort;
      }
    }
    var union = (PhysicalPlan.Append) plan;
    if (!isJoined
        || union.choice() != null
        // A subquery would keep the sorts of all its runs.
        || !factory.context().isParallelSafe()
        || !Plans.isRepeatable(sort.input())) {
      return sort;
    }
    List<PhysicalPlan> parts =
        union.inputs().stream().map(part -> over(sort.input(), part, factory)).toList();
    double sparedRows = 0;
    for (PhysicalPlan part : parts) {
      TopBound bound = TopBound.of(part, sort.keys().getFirst());
      if (bound != null && bound.isTimeColumn()) {
        sparedRows += rowCount(part, factory);
      }
    }
    // Each part reads the joined tables anew.
    if (sparedRows <= joinedRows * parts.size()) {
      return sort;
    }
    return new PhysicalPlan.Sort(new PhysicalPlan.Append(parts, sort.types(), null), sort.keys());
  }

  /** The rows of the table at the bottom of a plan's first inputs. */
  public static double rowCount(PhysicalPlan plan, Operators factory) {
    var scan = (PhysicalPlan.TableScan) Pipelines.links(plan).getLast();
    return factory.context().rowsOf(scan);
  }

  /** The plan above the union, over one part instead. */
  public static PhysicalPlan over(PhysicalPlan plan, PhysicalPlan part, Operators factory) {
    if (plan instanceof PhysicalPlan.Append) {
      return part;
    }
    PhysicalPlan below = over(Plans.inputs(plan).getFirst(), part, factory);
    PhysicalPlan other =
        switch (plan) {
          case PhysicalPlan.HashJoin join -> join.with(below, join.right());
          case PhysicalPlan.Filter filter -> new PhysicalPlan.Filter(below, filter.condition());
          default -> new PhysicalPlan.Project(below, ((PhysicalPlan.Project) plan).expressions());
        };
    PlanMeasures measures = factory.context().measures();
    if (measures != null) {
      measures.join(other, plan);
    }
    return other;
  }
}
