package org.orrery.sql.node.transaction;

import java.util.ArrayList;
import org.orrery.sql.exec.LatePartitions;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.TreeTarget;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/**
 * Takes the locks that {@link PlanLocks} leaves out. Such a partition stays where it is meanwhile:
 * whoever drops or detaches it locks its parent, which the statement holds.
 */
public record PartitionLocks(SessionAccess session) implements LatePartitions {

  @Override
  public TreeTarget.Part locked(TreeTarget.Part planned, TreeTarget.Late late) {
    int oid = planned.target().schema().tableOid();
    session.locks().acquire(session.lockTag(oid), LockMode.ROW_EXCLUSIVE, Scope.TRANSACTION, true);
    if (late.isRightIn().test(session.catalog())) {
      return planned;
    }
    boolean _ = session.settle(TableTree.table(session.catalog(), oid));
    TreeTarget.Part now =
        session
            .planner()
            .latePart(TableTree.table(session.catalog(), oid), late, session.planning());
    var evaluated = new ArrayList<Expr>();
    now.target().computed().forEach(each -> evaluated.add(each.value()));
    now.target().checks().forEach(each -> evaluated.add(each.condition()));
    session.authorizeCalls(evaluated);
    return now;
  }
}
