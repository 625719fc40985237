package org.orrery.sql.algebra;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.jspecify.annotations.Nullable;

/** OFFSET and LIMIT by expressions without inputs; WITH TIES needs a sort below. */
public final class LimitRel extends SingleRel {
  private final @Nullable RexNode offset;
  private final @Nullable RexNode fetch;
  private final boolean withTies;

  /** A limit; null for an absent clause. */
  public LimitRel(
      RelNode input, @Nullable RexNode offset, @Nullable RexNode fetch, boolean withTies) {
    super(input.getCluster(), Rels.traits(input.getCluster()), input);
    this.offset = offset;
    this.fetch = fetch;
    this.withTies = withTies;
  }

  /** Rows to skip, int8. */
  public @Nullable RexNode offset() {
    return offset;
  }

  /** Rows to keep, int8. */
  public @Nullable RexNode fetch() {
    return fetch;
  }

  /** Whether rows equal to the last in the sort below are kept too. */
  public boolean withTies() {
    return withTies;
  }

  @Override
  public RelNode copy(RelTraitSet traitSet, List<RelNode> inputs) {
    return new LimitRel(inputs.getFirst(), offset, fetch, withTies);
  }

  @Override
  public RelNode accept(RexShuttle shuttle) {
    return new LimitRel(
        getInput(),
        offset == null ? null : offset.accept(shuttle),
        fetch == null ? null : fetch.accept(shuttle),
        withTies);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer)
        .item("offset", offset)
        .item("fetch", fetch)
        .item("ties", withTies);
  }
}
