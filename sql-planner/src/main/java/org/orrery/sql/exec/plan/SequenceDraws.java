package org.orrery.sql.exec.plan;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * The sequences that a plan or a routine may draw from, read or set.
 *
 * @param sequences their OIDs, and {@link #ANY} if one is known only when the call is made
 */
public record SequenceDraws(Set<Integer> sequences) {

  /** Stands for a sequence that is computed. */
  public static final int ANY = 0;

  /** Of what uses no sequence. */
  public static final SequenceDraws NONE = new SequenceDraws(Set.of());

  private static final Set<String> FUNCTIONS = Set.of("nextval", "currval", "lastval", "setval");

  public SequenceDraws {
    sequences = Set.copyOf(sequences);
  }

  /** What a plan uses itself, apart from the routines that it calls. */
  static SequenceDraws of(PhysicalPlan plan) {
    var sequences = new HashSet<Integer>();
    Plans.visitExpressions(
        plan,
        node -> {
          if (node instanceof Expr.Call call && FUNCTIONS.contains(call.function().name())) {
            sequences.add(
                !call.arguments().isEmpty()
                        && call.arguments().getFirst() instanceof Expr.Constant(Long oid, var _)
                    ? oid.intValue()
                    : ANY);
          }
        });
    return new SequenceDraws(sequences);
  }

  /** What either uses. */
  SequenceDraws and(SequenceDraws other) {
    var all = new HashSet<>(sequences);
    all.addAll(other.sequences);
    return new SequenceDraws(all);
  }

  /** Whether no sequence is used. */
  public boolean isEmpty() {
    return sequences.isEmpty();
  }

  /** Whether both may use one sequence, so that the order of their calls shows. */
  public boolean meet(SequenceDraws other) {
    return !isEmpty()
        && !other.isEmpty()
        && (sequences.contains(ANY)
            || other.sequences.contains(ANY)
            || !Collections.disjoint(sequences, other.sequences));
  }
}
