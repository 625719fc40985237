package org.orrery.sql.job.policy;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.job.JobConfig;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.TimeDimension;

/**
 * From which age on a policy does something with a chunk: by its time or by its creation. What the
 * two are called differs from policy to policy.
 *
 * @param byTime name of the argument and member for an age by time
 * @param byCreation name of the argument and member for an age by creation
 */
record PolicyAge(String byTime, String byCreation) {

  static final PolicyAge OF_RETENTION = new PolicyAge("drop_after", "drop_created_before");

  static final PolicyAge OF_COLUMNSTORE =
      new PolicyAge("compress_after", "compress_created_before");

  /**
   * Checks the arguments and writes them into a configuration.
   *
   * @param after an age by time: an interval or, where time is a number, such one
   * @param type its type
   * @param createdBefore an age by creation
   * @throws OrreryException {@code 22023} unless exactly one is given, of the right type
   */
  JobConfig write(
      EvaluationContext context,
      PolicyTarget target,
      @Nullable Object after,
      SqlType type,
      @Nullable Object createdBefore) {
    if ((after == null) == (createdBefore == null)) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          after == null
              ? "need to specify one of \"%s\" or \"%s\""
              : "\"%s\" and \"%s\" cannot be used together",
          byTime,
          byCreation);
    }
    var config = JobConfig.EMPTY.with("hypertable_id", Long.valueOf(target.id()), context.format());
    if (after == null) {
      return config.with(byCreation, createdBefore, context.format());
    }
    boolean isRight = target.isInteger() ? type.isInteger() : type == BuiltinTypes.INTERVAL;
    if (!isRight) {
      throw wrongType(target, type);
    }
    if (target.isInteger()) {
      // A run would fail without.
      target.integerNow(SessionAccess.of(context));
    }
    return config.with(byTime, after, context.format());
  }

  private OrreryException wrongType(PolicyTarget target, SqlType type) {
    boolean isText = type == BuiltinTypes.UNKNOWN || type == BuiltinTypes.TEXT;
    if (isText && this.equals(OF_COLUMNSTORE)) {
      return OrreryException.notSupported(
          "unsupported %s argument type, expected type : %s",
          byTime, target.isInteger() ? target.time().name() : "interval");
    }
    return OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE, "invalid value for parameter %s", byTime)
        .withHint(
            target.isInteger()
                ? "Integer duration in \""
                    + byTime
                    + "\" or interval time duration in \""
                    + byCreation
                    + "\" is required for hypertable with integer time dimension."
                : "Interval time duration is required for hypertable with timestamp or UUID time"
                    + " dimension.");
  }

  /** Checks that a configuration says of which hypertable and of what age. */
  void check(SessionAccess session, JobConfig config) {
    Object _ = age(PolicyTarget.of(session.catalog(), config.number("hypertable_id")), config);
  }

  private Object age(PolicyTarget target, JobConfig config) {
    return isByCreation(config) ? config.interval(byCreation) : target.age(config, byTime);
  }

  /** The members of a configuration that may hold the age. */
  List<String> keys() {
    return List.of(byTime, byCreation);
  }

  /** Whether chunks are chosen by their creation. */
  boolean isByCreation(JobConfig config) {
    return config.has(byCreation);
  }

  /** The time until which chunks are old enough: µs of creation, or in the time column's unit. */
  long bound(EvaluationContext context, PolicyTarget target, JobConfig config) {
    Object age = age(target, config);
    return isByCreation(config)
        ? TimeDimension.creationBound(context, age, BuiltinTypes.INTERVAL)
        : target.ago(context, age);
  }
}
