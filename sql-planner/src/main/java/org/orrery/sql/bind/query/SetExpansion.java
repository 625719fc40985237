package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.orrery.sql.algebra.ProjectSetRel;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Placeholder;
import org.orrery.sql.bind.expression.SetCalls;

/**
 * Adds the set-returning calls of a select list to its rows as columns. Calls beside each other run
 * in step; one in another's arguments runs before it.
 */
final class SetExpansion {

  private final Analysis analysis;
  private final SetCalls sets;

  /** Where the columns of calls are, by their numbers. */
  private final Map<Integer, RexNode> columns = new HashMap<>();

  /** What subqueries in the arguments call the row. */
  private final Set<CorrelationId> correlations;

  SetExpansion(Analysis analysis, SetCalls sets, Set<CorrelationId> correlations) {
    this.correlations = correlations;
    this.analysis = analysis;
    this.sets = sets;
  }

  /** Adds some of the calls, with all that their arguments need. */
  RelNode expand(RelNode input, List<Integer> wanted) {
    RelNode rel = input;
    var left = new ArrayList<>(wanted);
    while (!left.isEmpty()) {
      List<Integer> ready =
          left.stream()
              .filter(i -> Placeholder.findIn(resolved(sets.call(i)), false) == null)
              .toList();
      rel = added(rel, ready);
      left.removeAll(ready);
    }
    return rel;
  }

  /** An expression with the columns of the calls so far in the place of the calls. */
  RexNode resolved(RexNode expression) {
    return expression.accept(
        new RexShuttle() {
          @Override
          public RexNode visitDynamicParam(RexDynamicParam reference) {
            RexNode column =
                reference instanceof Placeholder placeholder && placeholder.isSet()
                    ? columns.get(placeholder.getIndex() - Placeholder.SETS)
                    : null;
            return column == null ? reference : column;
          }
        });
  }

  private RelNode added(RelNode input, List<Integer> chosen) {
    List<RexNode> calls = chosen.stream().map(i -> resolved(sets.call(i))).toList();
    var names = new ArrayList<>(input.getRowType().getFieldNames());
    var types = new ArrayList<RelDataType>();
    input.getRowType().getFieldList().forEach(field -> types.add(field.getType()));
    for (int i = 0; i < calls.size(); i++) {
      columns.put(chosen.get(i), analysis.rex.makeInputRef(calls.get(i).getType(), types.size()));
      names.add("$set" + names.size());
      types.add(calls.get(i).getType());
    }
    return new ProjectSetRel(
        input, calls, correlations, Rels.rowType(analysis.types, names, types));
  }
}
