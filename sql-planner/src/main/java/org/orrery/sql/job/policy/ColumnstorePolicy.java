package org.orrery.sql.job.policy;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.job.Job;
import org.orrery.sql.job.JobConfig;
import org.orrery.sql.session.InternalStatements;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.columnstore.ColumnstoreOptions;
import org.orrery.sql.timeseries.hypertable.HypertableFunctions;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.storage.api.ChunkInfo;

/** Converts chunks that are old enough to the columnstore, each in a transaction of its own. */
public final class ColumnstorePolicy {

  private static final Interval DAILY = new Interval(0, 1, 0);
  private static final Interval HOURLY = new Interval(0, 0, Timestamps.HOUR);
  private static final long MICROS_MAX = 12 * Timestamps.HOUR;
  private static final PolicyAge AGE = PolicyAge.OF_COLUMNSTORE;

  private ColumnstorePolicy() {}

  /**
   * Adds a policy.
   *
   * @param a relation, age, if_not_exists, schedule, initial start, time zone, age by creation
   * @return the job's number, or -1 when there was one
   */
  static long add(EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    SessionAccess session = SessionAccess.of(context);
    PolicyTarget target = PolicyTarget.locked(session, a[0]);
    if (!Hypertables.of(target.table()).columnstore().isEnabled()) {
      throw ColumnstoreOptions.notEnabled(target.described(session.catalog()));
    }
    JobConfig config = AGE.write(context, target, a[1], types[1], a[6]);
    Interval interval = a[3] instanceof Interval given ? given : schedule(target);
    return add(
        context,
        target,
        config,
        HypertableFunctions.isTrue(a[2]),
        new Policies.Timing(interval, a[4], a[5]));
  }

  /**
   * Adds the policy that a new hypertable with a columnstore gets: chunks are converted when they
   * are as old as they are long, once a day, from tomorrow on. There is none if the owner may not
   * log in, as no job could run.
   */
  public static void addDefault(EvaluationContext context, TableEntry table) {
    RoleEntry owner = SessionAccess.of(context).catalog().role(table.ownerOid());
    if (owner != null && !owner.canLogin()) {
      context.notice(
          Notice.warning(
                  SqlState.WARNING,
                  "no columnstore policy was added to hypertable \"%s\"".formatted(table.name()))
              .withHint("Hypertable owner must have LOGIN permission to run background tasks."));
      return;
    }
    var target = new PolicyTarget(table, table.name());
    long width = Hypertables.of(table).chunkInterval();
    Object after =
        target.isInteger()
            ? (Object) width
            : new Interval(0, (int) (width / Timestamps.DAY), width % Timestamps.DAY);
    JobConfig config =
        JobConfig.EMPTY
            .with("hypertable_id", Long.valueOf(target.id()), context.format())
            .with(AGE.byTime(), after, context.format());
    long tomorrow = context.transactionMicros() + Timestamps.DAY;
    add(context, target, config, true, new Policies.Timing(DAILY, tomorrow, null));
  }

  private static long add(
      EvaluationContext context,
      PolicyTarget target,
      JobConfig config,
      boolean ifNotExists,
      Policies.Timing timing) {
    var policies = new Policies(context, PolicyKind.COLUMNSTORE);
    if (policies.isThere(target, config, ifNotExists)) {
      return Policies.SKIPPED;
    }
    return policies.add(
        policies.make(target, config, timing).with(Job.Column.RETRY_PERIOD, HOURLY));
  }

  /** Twice while a chunk is filled, and twice a day at least. */
  private static Interval schedule(PolicyTarget target) {
    long half = Hypertables.of(target.table()).chunkInterval() / 2;
    return target.isInteger() ? DAILY : new Interval(0, 0, Math.clamp(half, 1, MICROS_MAX));
  }

  /**
   * One run with the members of a configuration as arguments.
   *
   * @param a job, hypertable's number, age, most chunks, verbose_log, recompress, reindex, whether
   *     the age is by creation
   */
  static void run(EvaluationContext context, @Nullable Object[] a) {
    FormatSettings format = context.format();
    String age = HypertableFunctions.isTrue(a[7]) ? AGE.byCreation() : AGE.byTime();
    run(
        context,
        JobConfig.EMPTY
            .with("hypertable_id", a[1], format)
            .with(age, a[2], format)
            .with("maxchunks_to_compress", a[3], format)
            .with("recompress", HypertableFunctions.isTrue(a[5]), format));
  }

  /**
   * One run. A chunk whose conversion fails is skipped, and the other chunks are converted; the
   * next run finds it again.
   *
   * @throws OrreryException when none could be
   */
  static void run(EvaluationContext context, JobConfig config) {
    SessionAccess session = SessionAccess.of(context);
    session.refuseBlock("policy_compression()");
    PolicyTarget target = PolicyTarget.owned(session, config.number("hypertable_id"));
    if (!Hypertables.of(target.table()).columnstore().isEnabled()) {
      // The policy stays: scripts disable the columnstore to alter a table, and enable it again.
      session.notice(
          Notice.notice(
              "columnstore not enabled on " + target.described(session.catalog()) + ", skipping"));
      return;
    }
    long most = chunksMax(config);
    boolean isAgain = config.isOn("recompress", true);
    int converted = 0;
    int failed = 0;
    for (long oid : chunks(context, target, config, isAgain)) {
      if (converted + failed >= most) {
        break;
      }
      session.nextTransaction();
      if (!(session.catalog().relation((int) oid) instanceof ChunkRelation chunk)) {
        continue;
      }
      if (convert(context, chunk)) {
        converted++;
      } else {
        failed++;
      }
    }
    if (failed > 0) {
      String message = "columnstore policy failure";
      String detail =
          "Failed to convert '%d' chunks to columnstore. Successfully converted '%d' chunks."
              .formatted(failed, converted);
      if (converted == 0) {
        throw OrreryException.of(SqlState.RAISE_EXCEPTION, "%s", message).withDetail(detail);
      }
      session.notice(Notice.warning(SqlState.WARNING, message).withDetail(detail));
    }
  }

  /** Refuses a configuration that no run could follow. */
  static void check(SessionAccess session, JobConfig config) {
    AGE.check(session, config);
    long _ = chunksMax(config);
  }

  private static long chunksMax(JobConfig config) {
    Long limit = config.numberOrNull("maxchunks_to_compress");
    return limit == null || limit == 0 ? Long.MAX_VALUE : limit;
  }

  /** Whether it went well. What ends the whole run, such as a cancellation, is thrown. */
  private static boolean convert(EvaluationContext context, ChunkRelation chunk) {
    SessionAccess session = SessionAccess.of(context);
    var statements = new InternalStatements(session);
    try {
      statements.run(
          statements.plan("SELECT public.compress_chunk($1)", BuiltinTypes.REGCLASS),
          List.of(Integer.toUnsignedLong(chunk.oid())),
          session.snapshot());
      return true;
    } catch (OrreryException e) {
      if (e.state() == SqlState.QUERY_CANCELED
          || e.state() == SqlState.ADMIN_SHUTDOWN
          || e.state() == SqlState.DEADLOCK_DETECTED) {
        throw e;
      }
      session.runner().nextTransaction(false);
      if (session.catalog().relation(chunk.oid()) == null) {
        // Somebody has dropped or rewritten the chunk meanwhile.
        return true;
      }
      context.notice(
          Notice.warning(
                  SqlState.WARNING,
                  "converting chunk \"%s\" to columnstore failed when columnstore policy is executed"
                      .formatted(chunk.qualifiedName()))
              .withDetail("Message: (%s), Detail: (%s).".formatted(e.message(), e.detail())));
      return false;
    }
  }

  /** OIDs of the chunks to convert, the oldest first. Frozen chunks stay as they are. */
  private static List<Long> chunks(
      EvaluationContext context, PolicyTarget target, JobConfig config, boolean isAgain) {
    SessionAccess session = SessionAccess.of(context);
    boolean isByCreation = AGE.isByCreation(config);
    long bound = AGE.bound(context, target, config);
    var chunks = new ArrayList<Long>();
    for (ChunkInfo info : session.tables().chunks(target.table().storageId(), session.snapshot())) {
      boolean isOld = isByCreation ? info.createdMicros() < bound : info.rangeEnd() <= bound;
      ChunkRelation chunk = isOld ? session.catalog().chunk(info) : null;
      if (chunk != null && !chunk.hypertable().frozen().contains(info.chunkId())) {
        boolean isCompressed = session.catalog().compressedChunk(chunk.oid()) != null;
        boolean hasNews = isAgain && Hypertables.lateRows(session).needConversion(chunk);
        if (!isCompressed || hasNews) {
          chunks.add(Integer.toUnsignedLong(chunk.oid()));
        }
      }
    }
    return chunks;
  }
}
