package org.orrery.sql.node.transaction;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.MaterializedViewEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.TupleId;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.PlannedStatement.Dependency;
import org.orrery.sql.session.TransactionAccess;
import org.orrery.storage.api.lock.HeldLock;
import org.orrery.storage.api.lock.LockGroup;
import org.orrery.storage.api.lock.LockMode;

/**
 * Locks the relations of a session's plans. A plan over many relations, such as the partitions of a
 * table, takes them as one {@link LockGroup}, so that its start does not cost by their number.
 * Thread: the session's.
 */
@SuppressWarnings("ReferenceEquality") // Versions of the catalog are told apart by identity.
public final class PlanLocks {
  private static final int GROUPED_MIN = 8;
  private static final int GROUPS_MAX = 64;

  private final TransactionAccess session;
  private final SessionTransaction transaction;

  /** The groups of plans that are valid in {@link #catalog} and whose relations all have rows. */
  private final IdentityHashMap<PlannedStatement, LockGroup> groups = new IdentityHashMap<>();

  private @Nullable CatalogValue catalog;

  public PlanLocks(TransactionAccess session, SessionTransaction transaction) {
    this.session = session;
    this.transaction = transaction;
  }

  /**
   * A plan that was made in a catalog at least as new as its locks. A plan holds more than its
   * relations' entries: the rules of domains, the bounds of other partitions, bodies of functions.
   * So any commit between planning and locking makes it void. Whoever changes what rows must
   * satisfy locks their tables, so commits do not matter once the locks were held from the start.
   */
  public PlannedStatement locked(Supplier<PlannedStatement> plans) {
    PlannedStatement former = null;
    while (true) {
      CatalogValue known = session.catalog();
      PlannedStatement plan = plans.get();
      if (hold(plan, known)
          && (session.catalog() == known
              || (former != null && Set.copyOf(locks(former)).containsAll(locks(plan))))) {
        return plan;
      }
      former = plan;
    }
  }

  private List<HeldLock> locks(PlannedStatement plan) {
    return plan.dependencies().stream()
        .filter(each -> !each.isLockedLate())
        .map(each -> new HeldLock(session.lockTag(each.relation().oid()), each.mode()))
        .toList();
  }

  /**
   * Locks the relations of a plan.
   *
   * @param known a catalog in which the plan is valid
   * @return false when the relations have changed since
   */
  public boolean hold(PlannedStatement plan, CatalogValue known) {
    LockGroup group = group(plan, known);
    if (group != null) {
      session.locks().acquire(group);
    } else {
      for (Dependency each : plan.dependencies()) {
        if (!each.isLockedLate() && !(each.relation() instanceof SystemRelation)) {
          session.lock(each.relation(), each.mode());
        }
      }
    }
    if (transaction.hasCatalogChanges()) {
      boolean namesRows = namesRows(plan);
      for (Dependency each : plan.dependencies()) {
        if (namesRows || each.mode() != LockMode.ACCESS_SHARE) {
          session.settle(each.relation());
        }
      }
    }
    CatalogValue now = session.catalog();
    return (group != null && now == known) || plan.isValidIn(now, known);
  }

  /** Whether a plan gives ids of rows for a later write, before which the rows must not move. */
  private static boolean namesRows(PlannedStatement plan) {
    return !plan.rowIds().isEmpty()
        || Plans.hasExpression(
            plan.plan(),
            node -> node instanceof Expr.Call call && call.function() == TupleId.FUNCTION);
  }

  private @Nullable LockGroup group(PlannedStatement plan, CatalogValue in) {
    return plan.dependencies().size() >= GROUPED_MIN && in == catalog ? groups.get(plan) : null;
  }

  /** Refuses a plan that is held and reads a foreign table, or a materialized view without rows. */
  public void requirePopulated(PlannedStatement plan) {
    CatalogValue now = session.catalog();
    if (group(plan, now) != null) {
      return;
    }
    for (Dependency each : plan.dependencies()) {
      requirePopulated(now, each.relation());
    }
    if (plan.dependencies().size() >= GROUPED_MIN
        && plan.dependencies().stream().allMatch(PlanLocks::isGrouped)) {
      if (now != catalog || groups.size() >= GROUPS_MAX) {
        groups.clear();
        catalog = now;
      }
      groups.put(plan, new LockGroup(locks(plan)));
    }
  }

  /** A chunk may go while the catalog stays the same. */
  private static boolean isGrouped(Dependency dependency) {
    return LockGroup.isWeak(dependency.mode())
        && !(dependency.relation() instanceof ChunkRelation
            || dependency.relation() instanceof SystemRelation);
  }

  private static void requirePopulated(Catalog catalog, Relation relation) {
    ForeignTableEntry.requireLocal(catalog, relation);
    MaterializedViewEntry view = catalog.materializedView(relation.oid());
    if (view != null && !view.isPopulated()) {
      throw OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "materialized view \"%s\" has not been populated",
              relation.name())
          .withHint("Use the REFRESH MATERIALIZED VIEW command.");
    }
  }
}
