package org.orrery.sql.job.policy;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.job.Job;
import org.orrery.sql.job.JobChanges;
import org.orrery.sql.job.JobConfig;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.session.SessionAccess;

/** The steps that adding and removing policies of all kinds share. Thread: the session's. */
final class Policies {

  /** What an addition gives that was skipped. */
  static final long SKIPPED = -1;

  private final EvaluationContext context;
  private final SessionAccess session;
  private final JobStore store;
  private final PolicyKind kind;

  Policies(EvaluationContext context, PolicyKind kind) {
    this.context = context;
    this.session = SessionAccess.of(context);
    this.store = new JobStore(session);
    this.kind = kind;
  }

  /**
   * When a policy runs.
   *
   * @param interval from one run to the next
   * @param initialStart when first, µs, or null for now, each run an interval after the last
   * @param timezone where days are counted, or null for UTC
   */
  record Timing(Interval interval, @Nullable Object initialStart, @Nullable Object timezone) {}

  /** The policies of this kind that a hypertable has. */
  List<Job> of(PolicyTarget target) {
    return store.policies(target.id(), kind.procedure());
  }

  /**
   * Whether a hypertable has a policy of this kind, so that none is to be added, which the client
   * is told.
   *
   * @throws OrreryException {@code 42710} unless {@code ifNotExists}
   */
  boolean isThere(PolicyTarget target, JobConfig config, boolean ifNotExists) {
    List<Job> there = of(target);
    if (there.isEmpty()) {
      return false;
    }
    String about =
        kind == PolicyKind.COLUMNSTORE
            ? target.described(session.catalog())
            : kind.about(target.name());
    String message = kind.noun() + " already exists for " + about;
    if (!ifNotExists) {
      throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "%s", message)
          .withHint("Set option \"if_not_exists\" to true to avoid error.");
    }
    boolean isSame =
        there.stream()
            .anyMatch(job -> kind.isSame(JobConfig.of(job.get(Job.Column.CONFIG)), config));
    context.notice(skipped(message, isSame));
    return true;
  }

  /**
   * The notice for when IF NOT EXISTS leaves a policy out.
   *
   * @param isSame whether the one that is there does the same
   */
  static Notice skipped(String message, boolean isSame) {
    return isSame
        ? Notice.notice(message + ", skipping")
        : Notice.warning(SqlState.WARNING, message)
            .withDetail("A policy already exists with different arguments.")
            .withHint("Remove the existing policy before adding a new one.");
  }

  /** A new policy, which is not added yet. */
  Job make(PolicyTarget target, JobConfig config, Timing timing) {
    int owner = target.table().ownerOid();
    RoleEntry role = session.catalog().role(owner);
    if (role != null) {
      JobChanges.checkLogin(role);
    }
    Job job =
        Job.of(kind.procedure(), owner, timing.interval())
            .with(Job.Column.HYPERTABLE_ID, target.id())
            .with(Job.Column.CONFIG, config.toJsonb())
            .with(Job.Column.CHECK_SCHEMA, "_timescaledb_functions")
            .with(Job.Column.CHECK_NAME, kind.procedure() + "_check");
    return JobChanges.scheduled(
        job, timing.initialStart() != null, timing.initialStart(), timing.timezone());
  }

  /** Adds a policy; its number. */
  long add(Job job) {
    return new JobChanges(context, session).add(job, kind.title());
  }

  /**
   * Removes the policies of this kind that a hypertable has.
   *
   * @return whether there were any
   * @throws OrreryException {@code 42704} when there are none, unless {@code ifExists}
   */
  boolean remove(PolicyTarget target, boolean ifExists) {
    List<Job> there = of(target);
    if (there.isEmpty()) {
      String message = kind.noun() + " not found for " + kind.about(target.name());
      if (!ifExists) {
        throw OrreryException.of(SqlState.UNDEFINED_OBJECT, "%s", message);
      }
      context.notice(Notice.notice(message + ", skipping"));
      return false;
    }
    for (Job job : there) {
      if (store.locked(job.id()) != null) {
        store.delete(job.id());
      }
    }
    return true;
  }
}
