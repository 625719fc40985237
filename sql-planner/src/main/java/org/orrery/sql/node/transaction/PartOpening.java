package org.orrery.sql.node.transaction;

import org.orrery.sql.exec.WrittenParts;
import org.orrery.sql.exec.plan.TreeTarget;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/**
 * Checks the rights and takes the locks that a plan leaves for the first row of a table. A
 * partition that {@link PlanLocks} has not locked stays where it is meanwhile: whoever drops or
 * detaches it locks its parent, which the statement holds.
 */
public record PartOpening(SessionAccess session) implements WrittenParts {

  @Override
  public TreeTarget.Part open(TreeTarget.Part planned) {
    TreeTarget.Part part = planned.late() == null ? planned : locked(planned, planned.late());
    if (!part.functions().isEmpty()) {
      session.authorizeCalls(part.functions());
    }
    return part;
  }

  private TreeTarget.Part locked(TreeTarget.Part planned, TreeTarget.Late late) {
    int oid = planned.target().schema().tableOid();
    session.locks().acquire(session.lockTag(oid), LockMode.ROW_EXCLUSIVE, Scope.TRANSACTION, true);
    if (late.isRightIn().test(session.catalog())) {
      return planned;
    }
    boolean _ = session.settle(TableTree.table(session.catalog(), oid));
    return session
        .planner()
        .latePart(TableTree.table(session.catalog(), oid), late, session.planning());
  }
}
