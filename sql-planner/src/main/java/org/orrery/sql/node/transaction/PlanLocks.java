package org.orrery.sql.node.transaction;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.Cache;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.MaterializedViewEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.TupleId;
import org.orrery.sql.session.ChosenDependencies;
import org.orrery.sql.session.PlannedSizes;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.PlannedStatement.Dependency;
import org.orrery.sql.session.PlannedStatement.Locked;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.HeldLock;
import org.orrery.storage.api.lock.LockGroup;
import org.orrery.storage.api.lock.LockMode;

/**
 * Locks the relations of a session's plans. A plan over many relations, such as the partitions of a
 * table, takes them as one {@link LockGroup}, so that its start does not cost by their number.
 * Partitions that constants or parameters leave out are not locked. Thread: the session's.
 */
@SuppressWarnings("ReferenceEquality") // Versions of the catalog are told apart by identity.
public final class PlanLocks {
  private static final int GROUPED_MIN = 8;
  private static final int GROUPS_MAX = 64;

  /** A statement whose parameters choose more partitions locks all that they might choose. */
  private static final int CHOSEN_MAX = 32;

  /** The parameters with which a plan is about to run. */
  @FunctionalInterface
  public interface Run {
    /** The plan may run with any parameters. */
    Run ANY = _ -> List.<@Nullable Object>of();

    /** The plan is locked again before it runs. */
    Run NOT_YET = _ -> null;

    /** The values; none if they are not known, null if the plan does not run now. */
    @Nullable List<@Nullable Object> parameters(PlannedStatement plan);
  }

  /** The locks that a plan always takes, and those together with all that it may choose. */
  private record Groups(LockGroup always, LockGroup all) {}

  private final SessionAccess session;
  private final SessionTransaction transaction;

  /** The groups of plans that were held in {@link #catalog} and whose relations all have rows. */
  private final Cache<PlannedStatement, Groups> groups = Cache.byIdentity(GROUPS_MAX);

  private @Nullable CatalogValue catalog;

  public PlanLocks(SessionAccess session, SessionTransaction transaction) {
    this.session = session;
    this.transaction = transaction;
  }

  /**
   * A plan that was made in a catalog at least as new as its locks. A plan holds more than its
   * relations' entries: the rules of domains, the bounds of other partitions, bodies of functions.
   * So any commit between planning and locking makes it void. Whoever changes what rows must
   * satisfy locks their tables, so commits do not matter once the locks were held from the start.
   *
   * <p>A partition that this run does not lock may have changed: nothing stops its changes, so
   * planning again might never end. A caller that keeps the plan for other parameters must keep it
   * with the catalog from before this call.
   */
  public PlannedStatement locked(Supplier<PlannedStatement> plans, Run run) {
    Set<HeldLock> former = null;
    while (true) {
      CatalogValue known = session.catalog();
      PlannedStatement plan = plans.get();
      List<Dependency> chosen = chosen(plan, run);
      if (hold(plan, chosen, known) && session.catalog() == known) {
        return plan;
      }
      List<HeldLock> held = locks(plan, chosen);
      if (former != null
          && former.containsAll(held)
          && needed(plan, chosen).stream().allMatch(each -> each.isSameIn(session.catalog()))) {
        return plan;
      }
      former = Set.copyOf(held);
    }
  }

  /** A plan as {@link #locked} gives it, whose relations all have rows. */
  public PlannedStatement populated(Supplier<PlannedStatement> plans, Run run) {
    PlannedStatement plan = locked(plans, run);
    requirePopulated(plan);
    return plan;
  }

  /**
   * Locks the relations of a plan that has run before.
   *
   * @param known the catalog in which it ran
   * @return false when they may have changed since
   */
  public boolean lockAgain(PlannedStatement plan, Run run, CatalogValue known) {
    return hold(plan, chosen(plan, run), known) && session.catalog() == known;
  }

  /** As {@link #lockAgain}, for a variant of a plan that is locked. It may not have run before. */
  public boolean lockVariant(PlannedStatement plan, Run run, CatalogValue known) {
    boolean isHeld = lockAgain(plan, run, known);
    if (isHeld) {
      requirePopulated(plan);
    }
    return isHeld;
  }

  /** The partitions that a run's parameters choose; null for all that any parameters may. */
  private @Nullable List<Dependency> chosen(PlannedStatement plan, Run run) {
    List<@Nullable Object> parameters = plan.choices().isEmpty() ? null : run.parameters(plan);
    if (parameters == null) {
      return List.of();
    }
    if (parameters.isEmpty()
        && plan.choices().stream().anyMatch(ChosenDependencies::readsParameters)) {
      return null;
    }
    var chosen = new ArrayList<Dependency>();
    try (ExecutionContext context = session.executionOfValues(parameters)) {
      ExpressionCompiler expressions = new OperatorFactory(context).expressions();
      for (ChosenDependencies each : plan.choices()) {
        each.addChosen(expressions, chosen, CHOSEN_MAX + 1);
      }
    }
    return chosen.size() > CHOSEN_MAX ? null : chosen;
  }

  private static List<Dependency> needed(PlannedStatement plan, @Nullable List<Dependency> chosen) {
    if (chosen == null) {
      var mayChoose = new HashSet<Integer>();
      for (ChosenDependencies choice : plan.choices()) {
        choice.partitions().values().forEach(each -> mayChoose.add(each.relation().oid()));
      }
      return plan.dependencies().stream()
          .filter(each -> isAlways(each) || mayChoose.contains(each.relation().oid()))
          .toList();
    }
    return Stream.concat(plan.dependencies().stream().filter(PlanLocks::isAlways), chosen.stream())
        .toList();
  }

  private static boolean isAlways(Dependency dependency) {
    return dependency.locked() == Locked.ALWAYS;
  }

  private List<HeldLock> locks(PlannedStatement plan, @Nullable List<Dependency> chosen) {
    return needed(plan, chosen).stream()
        .map(each -> new HeldLock(session.lockTag(each.relation().oid()), each.mode()))
        .toList();
  }

  /**
   * Locks the relations of a plan.
   *
   * @param known a catalog in which the plan is valid
   * @return false when the relations have changed since, or outgrown the plan
   */
  private boolean hold(
      PlannedStatement plan, @Nullable List<Dependency> chosen, CatalogValue known) {
    Groups group = group(plan, known);
    if (group != null) {
      session.locks().acquire(chosen == null ? group.all() : group.always());
    } else {
      for (Dependency each : chosen == null ? needed(plan, null) : plan.dependencies()) {
        if ((chosen == null || isAlways(each)) && !(each.relation() instanceof SystemRelation)) {
          session.lock(each.relation(), each.mode());
        }
      }
    }
    for (int i = 0; chosen != null && i < chosen.size(); i++) {
      session.lock(chosen.get(i).relation(), chosen.get(i).mode());
    }
    if (transaction.catalog().isChanged()) {
      boolean namesRows = namesRows(plan);
      for (Dependency each : plan.dependencies()) {
        if (namesRows || each.mode() != LockMode.ACCESS_SHARE) {
          session.settle(each.relation());
        }
      }
    }
    CatalogValue now = session.catalog();
    PlannedSizes sizes = plan.grounds().sizes();
    sizes.watch(session);
    return (group != null && now == known) ? !sizes.isOutgrown() : plan.isValidIn(now, known);
  }

  /** Whether a plan gives ids of rows for a later write, before which the rows must not move. */
  private static boolean namesRows(PlannedStatement plan) {
    return !plan.rowIds().isEmpty()
        || Plans.hasExpression(
            plan.plan(),
            node -> node instanceof Expr.Call call && call.function() == TupleId.FUNCTION);
  }

  private @Nullable Groups group(PlannedStatement plan, CatalogValue in) {
    return plan.dependencies().size() >= GROUPED_MIN && in == catalog ? groups.get(plan) : null;
  }

  /** Refuses a plan that is held and reads a foreign table, or a materialized view without rows. */
  private void requirePopulated(PlannedStatement plan) {
    CatalogValue now = session.catalog();
    if (group(plan, now) != null) {
      return;
    }
    for (Dependency each : plan.dependencies()) {
      requirePopulated(now, each.relation());
    }
    if (plan.dependencies().size() >= GROUPED_MIN
        && plan.dependencies().stream().allMatch(PlanLocks::isGrouped)) {
      if (now != catalog) {
        groups.clear();
        catalog = now;
      }
      var always = new LockGroup(locks(plan, List.of()));
      LockGroup all = plan.choices().isEmpty() ? always : new LockGroup(locks(plan, null));
      groups.put(plan, new Groups(always, all));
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
