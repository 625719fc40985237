package org.orrery.sql.algebra;

import java.util.List;
import java.util.function.Predicate;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.type.RelDataType;

/**
 * What Orrery's own logical nodes, the classes named {@code …Rel}, share. They stand beside
 * Calcite's LogicalFilter, LogicalProject, LogicalJoin, LogicalCorrelate, LogicalAggregate,
 * LogicalSort (keys only), LogicalUnion, LogicalIntersect and LogicalMinus. Each lowers to the
 * physical node of a like name.
 */
public final class Rels {

  private Rels() {}

  static RelTraitSet traits(RelOptCluster cluster) {
    return cluster.traitSetOf(Convention.NONE);
  }

  /** A column of a scan with row ids: the row's chunk. */
  public static final String CHUNK_COLUMN = "$chunk";

  /** A column of a scan with row ids: the row's id in its chunk. */
  public static final String ROW_COLUMN = "$row";

  /** The last column of an outer join's input, a constant; NULL where the join has no partner. */
  public static final String PRESENCE_COLUMN = "$present";

  /** Names and types as a row type. */
  public static RelDataType rowType(
      PgTypeFactory factory, List<String> names, List<? extends RelDataType> types) {
    return factory.createStructType(List.copyOf(types), names);
  }

  /** Whether a plan has a node that passes a test. The plans of subqueries are not searched. */
  public static boolean has(RelNode plan, Predicate<RelNode> test) {
    if (test.test(plan)) {
      return true;
    }
    if (plan instanceof SingleRel single) {
      return has(single.getInput(), test);
    }
    for (RelNode input : plan.getInputs()) {
      if (has(input, test)) {
        return true;
      }
    }
    return false;
  }
}
