package org.orrery.sql.exec.plan;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * The sequences that a plan or a routine may call {@code nextval} for.
 *
 * @param sequences their OIDs, and {@link #ANY} if one is known only when the call is made
 */
public record Draws(Set<Integer> sequences) {

  /** Stands for a sequence that is computed. */
  public static final int ANY = 0;

  /** Of what calls no {@code nextval}. */
  public static final Draws NONE = new Draws(Set.of());

  public Draws {
    sequences = Set.copyOf(sequences);
  }

  /** What a plan draws itself, apart from the routines that it calls. */
  static Draws of(PhysicalPlan plan) {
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
    return new Draws(sequences);
  }

  /** Whether nothing is drawn. */
  public boolean isEmpty() {
    return sequences.isEmpty();
  }

  /** Whether both may draw from one sequence, so that the order of their calls shows. */
  public boolean meet(Draws other) {
    return !isEmpty()
        && !other.isEmpty()
        && (sequences.contains(ANY)
            || other.sequences.contains(ANY)
            || !Collections.disjoint(sequences, other.sequences));
  }
}
