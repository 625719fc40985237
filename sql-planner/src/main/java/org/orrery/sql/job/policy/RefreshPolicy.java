package org.orrery.sql.job.policy;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.cagg.AggregateFunctions;
import org.orrery.sql.cagg.AggregateRefresh;
import org.orrery.sql.cagg.RefreshOptions;
import org.orrery.sql.cagg.Window;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.job.Job;
import org.orrery.sql.job.JobConfig;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.HypertableFunctions;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.sql.timeseries.hypertable.WindowBound;

/** Refreshes a continuous aggregate between two ages. An aggregate may have several. */
final class RefreshPolicy {

  static final String START = "start_offset";
  static final String END = "end_offset";

  private RefreshPolicy() {}

  /**
   * Adds a policy.
   *
   * @param a relation, start, end, schedule, if_not_exists, initial start, time zone, tiered data,
   *     buckets per batch, batches, newest first
   * @return the job's number, or -1 when there was one
   */
  static long add(EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    SessionAccess session = SessionAccess.of(context);
    PolicyTarget target = target(session, a[0]);
    if (!(a[3] instanceof Interval interval)) {
      throw invalid("need to specify a schedule interval", null);
    }
    Object start = offset(context, target, START, a[1], types[1]);
    Object end = offset(context, target, END, a[2], types[2]);
    checkWidth(session, target, start, end);
    JobConfig config =
        JobConfig.EMPTY.with("mat_hypertable_id", Long.valueOf(target.id()), context.format());
    config = start == null ? config.withNull(START) : config.with(START, start, context.format());
    config = end == null ? config.withNull(END) : config.with(END, end, context.format());
    config =
        config
            .with("include_tiered_data", flag(a[7]), context.format())
            .with("buckets_per_batch", a[8], context.format())
            .with("max_batches_per_execution", a[9], context.format())
            .with("refresh_newest_first", flag(a[10]), context.format());
    AggregateFunctions.options(config, false);
    var policies = new Policies(context, PolicyKind.REFRESH);
    if (isThere(context, policies, target, config, HypertableFunctions.isTrue(a[4]))) {
      return Policies.SKIPPED;
    }
    return policies.add(
        policies
            .make(target, config, new Policies.Timing(interval, a[5], a[6]))
            .with(Job.Column.RETRY_PERIOD, interval));
  }

  private static @Nullable Object flag(@Nullable Object value) {
    return value == null ? null : (Boolean) HypertableFunctions.isTrue(value);
  }

  private static OrreryException invalid(String message, @Nullable String detail) {
    var error = OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "%s", message);
    return detail == null ? error : error.withDetail(detail);
  }

  /** A continuous aggregate; {@code 42809} for anything else. */
  static PolicyTarget target(SessionAccess session, @Nullable Object oid) {
    session.finishLoading();
    Relation relation =
        oid instanceof Long number ? session.catalog().relation(number.intValue()) : null;
    if (relation == null || session.catalog().continuousAggregate(relation.oid()) == null) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "\"%s\" is not a continuous aggregate",
          relation == null ? "" : relation.name());
    }
    return PolicyTarget.locked(session, oid);
  }

  /** An offset as an interval or a number; null for no limit. */
  private static @Nullable Object offset(
      EvaluationContext context,
      PolicyTarget target,
      String name,
      @Nullable Object value,
      SqlType type) {
    boolean isText = type == BuiltinTypes.UNKNOWN || type == BuiltinTypes.TEXT;
    if (value == null) {
      return null;
    }
    if (target.isInteger()) {
      if (value instanceof Long number && type.isInteger()) {
        return number;
      }
      if (isText && value instanceof byte[] bytes) {
        return WindowBound.of(context, target.time(), bytes, type, 0);
      }
    } else if (value instanceof Interval) {
      return value;
    } else if (isText && value instanceof byte[] bytes) {
      return JobConfig.interval(bytes);
    }
    throw invalid("invalid parameter value for " + name, null)
        .withHint(
            target.isInteger()
                ? "Use an integer with a continuous aggregate using integer-based time bucket."
                : "Use time interval with a continuous aggregate using timestamp-based time"
                    + " bucket.");
  }

  /** An offset of a configuration; null for no limit. */
  private static @Nullable Object offset(PolicyTarget target, JobConfig config, String key) {
    return config.has(key) ? target.age(config, key) : null;
  }

  /** How long ago an offset is, in µs or the unit of an integer time. */
  private static long width(@Nullable Object offset, long none) {
    if (offset instanceof Interval interval) {
      return interval.clampedMicros();
    }
    return offset instanceof Long number ? number : none;
  }

  private static void checkWidth(
      SessionAccess session, PolicyTarget target, @Nullable Object start, @Nullable Object end) {
    long bucket = new AggregateRefresh(session, viewOid(session, target)).bucketWidth();
    long most =
        Long.MAX_VALUE
            >> (Long.SIZE - Byte.SIZE * (target.isInteger() ? target.time().length() : Long.BYTES));
    long from = Math.clamp(width(start, most), ~most, most);
    long to = Math.clamp(width(end, ~most), ~most, most);
    if (from <= to || Long.divideUnsigned(from - to, 2) < bucket) {
      throw invalid(
          "policy refresh window too small",
          "The start and end offsets must cover at least two buckets in the valid time range of"
              + " type \""
              + TypeNames.format(target.time(), Typmods.NONE)
              + "\".");
    }
  }

  private static int viewOid(SessionAccess session, PolicyTarget target) {
    ContinuousAggregateEntry aggregate = session.catalog().aggregateKeptIn(target.table().oid());
    if (aggregate == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "configuration materialization hypertable id %d not found",
          target.id());
    }
    return aggregate.oid();
  }

  /** Whether a policy is in the way of a new one, which the client is told. */
  private static boolean isThere(
      EvaluationContext context,
      Policies policies,
      PolicyTarget target,
      JobConfig config,
      boolean ifNotExists) {
    for (Job job : policies.of(target)) {
      JobConfig old = JobConfig.of(job.get(Job.Column.CONFIG));
      boolean isSame = PolicyKind.REFRESH.isSame(old, config);
      if (!isSame && !overlap(old, config)) {
        continue;
      }
      if (!ifNotExists || !isSame) {
        throw isSame
            ? invalid(
                "continuous aggregate refresh policy already exists for \"" + target.name() + "\"",
                "A refresh policy with the same start and end offset already exists for"
                    + " continuous aggregate \""
                    + target.name()
                    + "\".")
            : invalid(
                "refresh interval overlaps with an existing continuous aggregate policy on \""
                    + target.name()
                    + "\"",
                null);
      }
      String message = "continuous aggregate policy already exists for \"" + target.name() + "\"";
      context.notice(Policies.skipped(message, true));
      return true;
    }
    return false;
  }

  private static boolean overlap(JobConfig a, JobConfig b) {
    return width(a.age(START), Long.MAX_VALUE) > width(b.age(END), Long.MIN_VALUE)
        && width(b.age(START), Long.MAX_VALUE) > width(a.age(END), Long.MIN_VALUE);
  }

  /** Refuses a configuration that no run could follow. */
  static void check(SessionAccess session, JobConfig config) {
    PolicyTarget target = PolicyTarget.of(session.catalog(), config.number("mat_hypertable_id"));
    int _ = viewOid(session, target);
    checkWidth(session, target, offset(target, config, START), offset(target, config, END));
    RefreshOptions _ = AggregateFunctions.options(config, false);
  }

  /** One run. */
  static void run(EvaluationContext context, JobConfig config) {
    SessionAccess session = SessionAccess.of(context);
    session.refuseBlock("policy_refresh_continuous_aggregate()");
    PolicyTarget target = target(session, config.number("mat_hypertable_id"));
    var window =
        new Window(
            bound(context, target, offset(target, config, START), Window.ALL.start()),
            bound(context, target, offset(target, config, END), Window.ALL.end()));
    int viewOid = viewOid(session, target);
    var refresh = new AggregateRefresh(session, viewOid);
    RefreshOptions options = AggregateFunctions.options(config, false);
    if (!config.has("buckets_per_batch") && options.batchesMax() == 0) {
      long chunk = Hypertables.of(target.table()).chunkInterval();
      long buckets = Math.max(1, chunk / refresh.bucketWidth());
      options = new RefreshOptions(false, buckets, 0, options.isNewestFirst());
    }
    refresh.run(window, options, false);
  }

  /**
   * The aggregate that a run refreshes. Others than its owner learn first what they cannot read.
   */
  private static PolicyTarget target(SessionAccess session, long id) {
    TableEntry table = PolicyTarget.of(session.catalog(), id).table();
    ContinuousAggregateEntry aggregate = session.catalog().aggregateKeptIn(table.oid());
    Relation source = aggregate == null ? null : session.catalog().relation(aggregate.sourceOid());
    if (source != null && !session.permissions().hasPrivilegesOf(table.ownerOid())) {
      session
          .permissions()
          .require(SecuredObject.of(session.catalog(), source), Privilege.SELECT.bit());
    }
    return PolicyTarget.owned(session, id);
  }

  private static long bound(
      EvaluationContext context, PolicyTarget target, @Nullable Object offset, long none) {
    return offset == null ? none : target.ago(context, offset);
  }
}
