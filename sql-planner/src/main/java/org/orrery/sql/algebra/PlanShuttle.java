package org.orrery.sql.algebra;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;

/**
 * Goes through a plan from above. A node of which inputs change is copied once, where Calcite's
 * shuttle copies it for each input: a UNION of thousands of queries would be copied as often.
 */
public abstract class PlanShuttle extends RelHomogeneousShuttle {

  @Override
  @SuppressWarnings("ReferenceEquality") // What a shuttle leaves alone is the same object.
  protected RelNode visitChildren(RelNode node) {
    if (node instanceof SingleRel single) {
      RelNode visited = visit(single.getInput());
      return visited == single.getInput() ? node : node.copy(node.getTraitSet(), List.of(visited));
    }
    List<RelNode> inputs = node.getInputs();
    boolean isChanged = false;
    for (int i = 0; i < inputs.size(); i++) {
      RelNode input = inputs.get(i);
      RelNode visited = visit(input);
      if (visited != input) {
        inputs = isChanged ? inputs : new ArrayList<>(inputs);
        inputs.set(i, visited);
        isChanged = true;
      }
    }
    return isChanged ? node.copy(node.getTraitSet(), inputs) : node;
  }
}
