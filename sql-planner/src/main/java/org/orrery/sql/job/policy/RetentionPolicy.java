package org.orrery.sql.job.policy;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Interval;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.job.Job;
import org.orrery.sql.job.JobConfig;
import org.orrery.sql.session.InternalStatements;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.chunk.ChunkRemoval;
import org.orrery.sql.timeseries.hypertable.HypertableFunctions;
import org.orrery.sql.timeseries.hypertable.Hypertables;

/** Drops chunks that are old enough. */
final class RetentionPolicy {

  private static final Interval DAILY = new Interval(0, 1, 0);
  private static final Interval MINUTES = new Interval(0, 0, 5 * Timestamps.MINUTE);
  private static final PolicyAge AGE = PolicyAge.OF_RETENTION;

  private RetentionPolicy() {}

  /**
   * Adds a policy.
   *
   * @param a relation, age, if_not_exists, schedule, initial start, time zone, age by creation
   * @return the job's number, or -1 when there was one
   */
  static long add(EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    SessionAccess session = SessionAccess.of(context);
    PolicyTarget target = PolicyTarget.locked(session, a[0]);
    JobConfig config = AGE.write(context, target, a[1], types[1], a[6]);
    var policies = new Policies(context, PolicyKind.RETENTION);
    if (policies.isThere(target, config, HypertableFunctions.isTrue(a[2]))) {
      return Policies.SKIPPED;
    }
    Interval interval = a[3] instanceof Interval given ? given : DAILY;
    return policies.add(
        policies
            .make(target, config, new Policies.Timing(interval, a[4], a[5]))
            .with(Job.Column.MAX_RUNTIME, MINUTES)
            .with(Job.Column.RETRY_PERIOD, MINUTES));
  }

  /** One run. */
  static void run(EvaluationContext context, JobConfig config) {
    SessionAccess session = SessionAccess.of(context);
    PolicyTarget target = PolicyTarget.owned(session, config.number("hypertable_id"));
    if (hasBothAges(config)) {
      dropByBothAges(context, target, config);
      return;
    }
    boolean isByCreation = AGE.isByCreation(config);
    String bound = isByCreation ? "created_before" : "older_than";
    SqlType type =
        isByCreation
            ? BuiltinTypes.TIMESTAMPTZ
            : target.isInteger() ? BuiltinTypes.INT8 : target.time();
    long value = AGE.bound(context, target, config);
    var statements = new InternalStatements(session);
    statements.run(
        statements.plan(
            "SELECT public.drop_chunks($1, " + bound + " => $2)", BuiltinTypes.REGCLASS, type),
        List.of(Integer.toUnsignedLong(target.table().oid()), value),
        session.snapshot());
  }

  /** Refuses a configuration that no run could follow. */
  static void check(SessionAccess session, JobConfig config) {
    AGE.check(session, config);
    if (hasBothAges(config)) {
      PolicyTarget target = PolicyTarget.of(session.catalog(), config.number("hypertable_id"));
      Object _ = target.age(config, AGE.byTime());
    }
  }

  private static boolean hasBothAges(JobConfig config) {
    return config.has(AGE.byTime()) && config.has(AGE.byCreation());
  }

  /** Drops what neither age keeps. {@code drop_chunks} takes only one sort of bound. */
  private static void dropByBothAges(
      EvaluationContext context, PolicyTarget target, JobConfig config) {
    SessionAccess session = SessionAccess.of(context);
    session.checkWritable("drop_chunks()");
    long created = AGE.bound(context, target, config);
    long end = target.ago(context, target.age(config, AGE.byTime()));
    Hypertables.lockToDropChunks(session, target.table());
    TableEntry table =
        Hypertables.withChunks(session, Integer.toUnsignedLong(target.table().oid()));
    ChunkRemoval.drop(
        session,
        Hypertables.chunks(session, table).stream()
            .filter(each -> each.info().createdMicros() < created && each.info().rangeEnd() <= end)
            .toList());
  }
}
