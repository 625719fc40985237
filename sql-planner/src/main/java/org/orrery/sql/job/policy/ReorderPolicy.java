package org.orrery.sql.job.policy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkEntry;
import org.orrery.sql.catalog.ChunkIndexes;
import org.orrery.sql.catalog.ChunkObjects;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.job.Job;
import org.orrery.sql.job.JobConfig;
import org.orrery.sql.session.CommittedSchemas;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.chunk.ChunkEdits;
import org.orrery.sql.timeseries.hypertable.HypertableFunctions;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/**
 * Sorts chunks that are not written to any more. Every chunk has the order of its table, and
 * lookups by other columns have their own; so an index is checked, and the sealed files of a chunk
 * become as few as may be, each in that order.
 */
final class ReorderPolicy {

  static final String INDEX = "index_name";

  private static final Interval FOUR_DAYS = new Interval(0, 4, 0);
  private static final Interval MINUTES = new Interval(0, 0, 5 * Timestamps.MINUTE);

  /** The newest chunks are left alone. */
  private static final int NEWEST = 3;

  private ReorderPolicy() {}

  /**
   * Adds a policy.
   *
   * @param a relation, index, if_not_exists, initial start, time zone
   * @return the job's number, or -1 when there was one
   */
  static long add(EvaluationContext context, @Nullable Object[] a) {
    SessionAccess session = SessionAccess.of(context);
    PolicyTarget target = PolicyTarget.locked(session, a[0]);
    String index = Kernels.textOrNull(a[1]);
    checkIndex(session, target, index);
    JobConfig config =
        JobConfig.EMPTY
            .with("hypertable_id", Long.valueOf(target.id()), context.format())
            .with(INDEX, index, context.format());
    var policies = new Policies(context, PolicyKind.REORDER);
    if (policies.isThere(target, config, HypertableFunctions.isTrue(a[2]))) {
      return Policies.SKIPPED;
    }
    long half = Hypertables.of(target.table()).chunkInterval() / 2;
    Interval interval =
        target.isInteger() ? FOUR_DAYS : new Interval(0, 0, Math.max(Timestamps.MINUTE, half));
    return policies.add(
        policies
            .make(target, config, new Policies.Timing(interval, a[3], a[4]))
            .with(Job.Column.RETRY_PERIOD, MINUTES));
  }

  private static void checkIndex(
      SessionAccess session, PolicyTarget target, @Nullable String name) {
    boolean isThere =
        session.catalog().indexes(target.table().oid()).stream()
            .anyMatch(index -> index.name().equals(name));
    if (!isThere) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid reorder index")
          .withHint("The index must by an index on hypertable \"" + target.name() + "\".");
    }
  }

  /** Refuses a configuration that no run could follow. */
  static PolicyTarget check(SessionAccess session, JobConfig config) {
    PolicyTarget target = PolicyTarget.of(session.catalog(), config.number("hypertable_id"));
    checkIndex(session, target, config.text(INDEX));
    return target;
  }

  /** One run. It notes the chunks that it meets for the first time, or that it had work with. */
  static void run(EvaluationContext context, int jobId, JobConfig config) {
    SessionAccess session = SessionAccess.of(context);
    PolicyTarget target = PolicyTarget.owned(session, config.number("hypertable_id"));
    checkIndex(session, target, config.text(INDEX));
    List<ChunkRelation> chunks = Hypertables.chunks(session, target.table());
    long[] starts =
        chunks.stream().mapToLong(each -> each.info().rangeStart()).distinct().toArray();
    var sorted = new ArrayList<ChunkRelation>();
    for (ChunkRelation chunk : chunks) {
      if (starts.length < NEWEST || chunk.info().rangeStart() >= starts[starts.length - NEWEST]) {
        break;
      }
      ChunkEntry.Reordering before = ChunkEntry.of(session.catalog(), chunk).reordering();
      if (sort(context, chunk) || before == null || before.jobId() != jobId) {
        sorted.add(chunk);
      }
    }
    sorted.forEach(chunk -> note(context, jobId, chunk));
  }

  /** A chunk that another session is changing is left to the next run. */
  private static void note(EvaluationContext context, int jobId, ChunkRelation chunk) {
    SessionAccess session = SessionAccess.of(context);
    session.lock(chunk.table(), LockMode.ACCESS_SHARE);
    LockTag tag = session.lockTag(chunk.oid());
    if (session.locks().acquire(tag, LockMode.SHARE_UPDATE_EXCLUSIVE, Scope.TRANSACTION, false)
        && session.catalog().relation(chunk.oid()) != null) {
      session.put(
          ChunkEntry.of(session.catalog(), chunk).reordered(jobId, context.transactionMicros()));
    }
  }

  /** Whether there was anything to sort. */
  @CanIgnoreReturnValue
  private static boolean sort(EvaluationContext context, ChunkRelation chunk) {
    SessionAccess session = SessionAccess.of(context);
    return CommittedSchemas.isAsCommitted(session, chunk.table())
        && session
            .tables()
            .compact(
                session.catalog().storageSchema(chunk.table()),
                chunk.info().chunkId(),
                MergeScope.ALL,
                context::checkCancelled);
  }

  /**
   * {@code reorder_chunk}.
   *
   * @param a chunk, index
   */
  static void reorder(EvaluationContext context, @Nullable Object[] a) {
    SessionAccess session = SessionAccess.of(context);
    if (a[0] == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "must provide a valid chunk to cluster");
    }
    session.checkWritable("reorder_chunk()");
    ChunkRelation named = Hypertables.chunk(session, a[0]);
    session.permissions().requireHypertable(named.table());
    session.lock(named, LockMode.SHARE_UPDATE_EXCLUSIVE);
    ChunkRelation chunk = Hypertables.chunk(session, a[0]);
    session.permissions().requireHypertable(chunk.table());
    Catalog catalog = session.catalog();
    int oid =
        a[1] instanceof Long given
            ? given.intValue()
            : ChunkObjects.settings(catalog, chunk).clusterIndex();
    IndexEntry index = catalog.index(oid);
    if (index == null && a[1] == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "there is no previously clustered index for table \"%s\"",
          chunk.name());
    }
    IndexEntry part =
        index != null && index.tableOid() == chunk.oid()
            ? index
            : ChunkIndexes.part(catalog, chunk, oid);
    if (part == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "\"%s\" is not a valid clustering index for table \"%s\"",
          index == null ? Hypertables.relation(session, a[1]).name() : index.name(),
          chunk.name());
    }
    sort(context, chunk);
    new ChunkEdits(session).cluster(chunk, part);
  }
}
