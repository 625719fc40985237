package org.orrery.sql.exec.write;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SequenceDraws;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TreeTarget;

/**
 * What the triggers and volatile functions may do that a write calls between its rows. That decides
 * how far the write may work in batches.
 *
 * @param needsRowByRow whether a routine may see the rows written so far, so that each row must be
 *     finished before the next one is computed
 * @param runsStatements whether a routine may run statements on tables, or handle errors
 * @param inserts whether a routine that is called after the input inserts rows
 */
record CalledRoutines(boolean needsRowByRow, boolean runsStatements, boolean inserts) {

  /** Of a write that calls no routine. */
  static final CalledRoutines NONE = new CalledRoutines(false, false, false);

  /** Asks the session about the routines that a write calls. */
  static CalledRoutines of(
      Modify plan, Set<Integer> routineOids, StatementTriggers.Source session) {
    TableTarget target = plan.target();
    boolean needsRowByRow = plan.traits().sharesState();
    boolean runsStatements = false;
    boolean inserts = false;
    boolean sharesSequence = false;
    var drawn = new ArrayList<SequenceDraws>(List.of(plan.traits().draws()));
    for (int routineOid : routineOids) {
      StatementTriggers.Quiet quiet = session.quiet(routineOid).orElse(null);
      needsRowByRow |=
          quiet == null || quiet.tables().stream().anyMatch(oid -> writes(target, oid));
      runsStatements |= quiet == null || !quiet.tables().isEmpty() || quiet.catches();
      inserts |= quiet != null && quiet.inserts();
      if (quiet != null && !quiet.draws().isEmpty()) {
        sharesSequence |=
            drawn.stream().anyMatch(quiet.draws()::meet) || isCalledAfterInput(plan, routineOid);
        drawn.add(quiet.draws());
      }
    }
    if (!(inserts || sharesSequence) || areCalledByInput(plan)) {
      return new CalledRoutines(needsRowByRow, runsStatements, false);
    }
    // In a batch, all calls for one event come before those for the next and after all expressions.
    needsRowByRow |= sharesSequence || hasSeveralSteps(plan);
    return new CalledRoutines(needsRowByRow, runsStatements, inserts);
  }

  /** Whether only the input of an INSERT makes calls with effects. It keeps them in their order. */
  private static boolean areCalledByInput(Modify plan) {
    return plan.kind() == Modify.Kind.INSERT
        && plan.target().triggered() == null
        && plan.target().tree() == null
        && Plans.expressions(plan).stream()
            .noneMatch(each -> Exprs.has(each, Exprs::changesState) || Exprs.hasSubquery(each));
  }

  /** Whether a check, ON CONFLICT or RETURNING calls a routine, which the input may call too. */
  private static boolean isCalledAfterInput(Modify plan, int routineOid) {
    return Exprs.any(
        Plans.expressions(plan),
        each ->
            Exprs.has(
                each,
                node -> node instanceof Expr.Call call && call.function().oid() == routineOid));
  }

  private static boolean hasSeveralSteps(Modify plan) {
    TreeTarget tree = plan.target().tree();
    return (tree != null && tree.mayMove())
        || plan.onConflict() != null
        || !plan.traits().volatileRoutines().isEmpty();
  }

  private static boolean writes(TableTarget target, int tableOid) {
    TreeTarget tree = target.tree();
    return tableOid == target.schema().tableOid()
        || (tree != null
            && tree.parts().stream()
                .anyMatch(part -> part.target().schema().tableOid() == tableOid));
  }
}
