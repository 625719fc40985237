package org.orrery.sql.exec.plan;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * The sequences that a plan or a routine may call {@code nextval} for.
 *
 * @param sequences their OIDs, and {@link #ANY} if one is known only when the call is made
 */
public record SequenceDraws(Set<Integer> sequences) {

  /** Stands for a sequence that is computed. */
  public static final int ANY = 0;

  /** Of what calls no {@code nextval}. */
  public static final SequenceDraws NONE = new SequenceDraws(Set.of());

  public SequenceDraws {
    sequences = Set.copyOf(sequences);
  }

  /** What a plan draws itself, apart from the routines that it calls. */
  static SequenceDraws of(PhysicalPlan plan) {
    var sequences = new HashSet<Integer>();
    Plans.visitExpressions(
        plan,
        node -> {
          if (node instanceof Expr.Call call
              && call.function().name().equals("nextval")
              && call.arguments().size() == 1) {
            sequences.add(
                call.arguments().getFirst() instanceof Expr.Constant(Long oid, var _)
                    ? oid.intValue()
                    : ANY);
          }
        });
    return new SequenceDraws(sequences);
  }

  /** Whether nothing is drawn. */
  public boolean isEmpty() {
    return sequences.isEmpty();
  }

  /** Whether both may draw from one sequence, so that the order of their calls shows. */
  public boolean meet(SequenceDraws other) {
    return !isEmpty()
        && !other.isEmpty()
        && (sequences.contains(ANY)
            || other.sequences.contains(ANY)
            || !Collections.disjoint(sequences, other.sequences));
  }
}
