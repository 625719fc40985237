package org.orrery.sql.session;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Rng;
import org.orrery.base.setting.SessionSettings;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.NamedType;
import org.orrery.data.form.ObjectNames;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.WatchedCatalog;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.session.PlannedStatement.Dependency;

/**
 * What planning has read of the catalog, and the sizes of the plan's tables. By these a plan
 * outlives definitions that do not concern it, such as other sessions' temporary tables.
 * Thread-safe.
 */
public final class PlanGrounds {

  /** Of a plan that serves one version of the catalog, whatever the sizes. */
  public static final PlanGrounds UNKNOWN =
      new PlanGrounds(_ -> false, true, new SearchPath(List.of()), List.of(), PlannedSizes.NONE);

  /** A literal of a type such as {@code regclass}, and what it meant. */
  private record Name(NamedType type, String text, long oid) {}

  private final Predicate<Catalog> answers;
  private final boolean areOfRole;
  private final SearchPath path;
  private final List<Name> names;
  private final PlannedSizes sizes;

  private PlanGrounds(
      Predicate<Catalog> answers,
      boolean areOfRole,
      SearchPath path,
      List<Name> names,
      PlannedSizes sizes) {
    this.answers = answers;
    this.areOfRole = areOfRole;
    this.path = path;
    this.names = names;
    this.sizes = sizes;
  }

  /**
   * Whether planning would give the same plan in a context with another catalog. The caller knows
   * that the role, the settings and the variables are the same.
   */
  public boolean holdIn(PlanningContext context) {
    return path.equals(context.searchPath())
        && answers.test(context.catalog())
        && meanTheSame(context.evaluation().format().names())
        && sizes.hold(context.writerId());
  }

  /**
   * Whether planning would give the same plan for another role. Privileges are no part of this:
   * each run checks them.
   *
   * @param former a basis that the plan serves
   * @param now the basis of the context
   */
  public boolean holdForRole(PlanBasis former, PlanBasis now, PlanningContext context) {
    return !areOfRole && former.settings().equals(now.settings()) && holdIn(context);
  }

  private boolean meanTheSame(ObjectNames now) {
    try {
      return names.stream().allMatch(each -> now.oidOf(each.type, each.text) == each.oid);
    } catch (OrreryException _) {
      // Planning anew reports it, with its place.
      return false;
    }
  }

  public PlannedSizes sizes() {
    return sizes;
  }

  /** Stands between one planning and its session. Thread: the session's. */
  public static final class Watch implements EvaluationContext, ObjectNames {

    private final PlanningContext watched;
    private final EvaluationContext session;
    private final WatchedCatalog catalog;
    private final FormatSettings format;
    private final List<Name> names = new ArrayList<>();

    public Watch(PlanningContext watched) {
      this.watched = watched;
      this.session = watched.evaluation();
      this.catalog = new WatchedCatalog(watched.catalog());
      this.format = session.format().with(this);
    }

    /** What to plan in. */
    public PlanningContext context() {
      return watched.with(catalog, this);
    }

    /** As {@link PlanningContext#writerId}, which would tie the plan to the whole catalog. */
    public long writerId() {
      return watched.writerId();
    }

    /**
     * Ends the planning.
     *
     * @param isJoin whether the plan has several scans
     */
    public PlanGrounds end(
        Collection<Dependency> dependencies, PlannedSizes.Counter counter, boolean isJoin) {
      return new PlanGrounds(
          catalog.end(),
          catalog.areRolesRead(),
          watched.searchPath(),
          List.copyOf(names),
          PlannedSizes.of(dependencies, counter, writerId(), isJoin));
    }

    @Override
    public long oidOf(NamedType regType, String name) {
      long oid = session.format().names().oidOf(regType, name);
      names.add(new Name(regType, name, oid));
      return oid;
    }

    @Override
    public @Nullable String nameOf(NamedType regType, long oid) {
      var _ = catalog.whole();
      return session.format().names().nameOf(regType, oid);
    }

    @Override
    public boolean quotesAll() {
      return session.format().names().quotesAll();
    }

    /** Any part of the session may lead to the catalog. Other settings would outdate the plan. */
    @Override
    public <T> T session(Class<T> type) {
      if (type == SessionSettings.class) {
        throw Invariant.broken("planning reads a setting that is not one of its PlanSettings");
      }
      if (type != PlanSettings.class) {
        var _ = catalog.whole();
      }
      return session.session(type);
    }

    @Override
    public FormatSettings format() {
      return format;
    }

    @Override
    public long transactionMicros() {
      return session.transactionMicros();
    }

    @Override
    public long statementMicros() {
      return session.statementMicros();
    }

    @Override
    public Clock clock() {
      return session.clock();
    }

    @Override
    public Rng rng() {
      return session.rng();
    }

    @Override
    public void notice(Notice notice) {
      session.notice(notice);
    }

    @Override
    public void checkCancelled() {
      session.checkCancelled();
    }
  }
}
