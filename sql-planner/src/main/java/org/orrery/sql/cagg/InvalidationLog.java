package org.orrery.sql.cagg;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.orrery.data.Interval;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AggregateTables;
import org.orrery.sql.catalog.BucketFunction;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.DefinitionLocks;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.RangeListener;
import org.orrery.sql.job.JobConfig;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.SystemTable;
import org.orrery.sql.timeseries.bucket.TimeBucket;
import org.orrery.sql.timeseries.chunk.ChunkRemoval;
import org.orrery.sql.timeseries.hypertable.InternalTime;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/**
 * The log of changes to hypertables that continuous aggregates read. A transaction writes its
 * ranges when it commits, under a lock that conflicts with moving that table's threshold. So either
 * the writer sees the moved threshold, or the refresh sees the writer's commit.
 */
public final class InvalidationLog implements RangeListener, ChunkRemoval.Listener {

  private static final String SKIPPED = "timescaledb.skip_cagg_invalidation";

  private final SessionAccess session;
  private final ChangedRanges ranges;

  /** For one session, whose transaction collects {@code ranges}. */
  public InvalidationLog(SessionAccess session, ChangedRanges ranges) {
    this.session = session;
    this.ranges = ranges;
  }

  @Override
  public void changed(int tableOid, long width, long low, long high) {
    if (!session.settings().isOn(SKIPPED)) {
      ranges.changed(tableOid, width, low, high);
    }
  }

  /** Logs what the transaction has changed below thresholds. To be called before it commits. */
  public void write() {
    if (!ranges.isEmpty()) {
      lockThresholds(Map.of());
      addRanges();
    }
  }

  /**
   * Logs the changes so far, and keeps the commits of a source's writers out until the transaction
   * ends. Writers and refreshes of other sources go on.
   */
  public void writeBeforeRefresh(int sourceOid) {
    // In this order: a refresh that waits for the table must not keep its writers waiting.
    lock(session.lockTag(AggregateTables.THRESHOLD), LockMode.ROW_EXCLUSIVE);
    lockThresholds(Map.of(sourceOid, LockMode.EXCLUSIVE));
    if (!ranges.isEmpty()) {
      addRanges();
    }
  }

  /**
   * Locks the thresholds of the changed tables, and some others. All sessions go by OID, since one
   * may write the table whose aggregate another refreshes, and the other way round.
   */
  private void lockThresholds(Map<Integer, LockMode> others) {
    var modes = new TreeMap<>(others);
    ranges.tables().forEach(oid -> modes.putIfAbsent(oid, LockMode.ROW_SHARE));
    modes.forEach((oid, mode) -> lock(DefinitionLocks.threshold(session.catalog(), oid), mode));
  }

  private void lock(LockTag tag, LockMode mode) {
    session.locks().acquire(tag, mode, Scope.TRANSACTION, true);
  }

  private void addRanges() {
    StateTable thresholds = StateTable.thresholds(session);
    // The transaction's rows stay in its buffers, so that they can commit in one entry.
    Snapshot newest = thresholds.newest();
    for (int oid : ranges.tables()) {
      if (session.catalog().relation(oid) instanceof TableEntry table
          && table.hypertable() != null
          && !session.catalog().aggregatesOver(oid).isEmpty()) {
        int id = table.hypertable().id();
        SqlType type = Tracking.timeColumn(table).type();
        long threshold = thresholds.value(id, newest);
        for (Range range : ranges.of(oid)) {
          long low = InternalTime.of(type, range.low());
          if (low < threshold) {
            StateTable.changes(session).add(id, low, InternalTime.of(type, range.high()));
          }
        }
      }
    }
  }

  @Override
  public void chunksDropped(TableEntry table) {
    ContinuousAggregateEntry kept = session.catalog().aggregateKeptIn(table.oid());
    if (kept != null) {
      new Watermark(session, ContinuousAggregate.of(session, kept.oid())).lower();
    }
  }

  /**
   * Raises a source's threshold, and gives what is logged of it to the aggregates that read it. The
   * threshold must be locked.
   */
  static void advance(SessionAccess session, TableEntry source, int id, long threshold) {
    Snapshot newest = session.transaction().newest();
    StateTable thresholds = StateTable.thresholds(session);
    if (threshold > thresholds.value(id, newest)) {
      thresholds.replace(id, threshold, newest);
    }
    StateTable log = StateTable.changes(session);
    List<SystemTable.Row> changes = log.about(id, newest);
    if (changes.isEmpty()) {
      return;
    }
    List<Range> ranges = changes.stream().map(StateTable::range).toList();
    StateTable invalidations = StateTable.invalidations(session);
    for (ContinuousAggregateEntry aggregate : session.catalog().aggregatesOver(source.oid())) {
      if (session.catalog().relation(aggregate.tableOid()) instanceof TableEntry table
          && table.hypertable() != null) {
        SqlType time = Tracking.timeColumn(source).type();
        for (Range each : Range.merged(widened(ranges, aggregate.bucket(), time))) {
          invalidations.add(table.hypertable().id(), each.low(), each.high());
        }
      }
    }
    log.delete(changes, newest);
  }

  /** Ranges as whole buckets where these are plain, so that changes of neighbours are one row. */
  private static List<Range> widened(List<Range> ranges, BucketFunction buckets, SqlType time) {
    if (buckets.offset() != null && !time.isInteger()) {
      long stray = Buckets.stray(time, interval(buckets.width()), interval(buckets.offset()));
      return ranges.stream().map(each -> each.widened(stray)).toList();
    }
    if (!buckets.isFixed() || buckets.origin() != null || buckets.offset() != null) {
      return ranges;
    }
    if (time.isInteger()) {
      return widened(ranges, Long.parseLong(buckets.width()), 0);
    }
    Interval width = interval(buckets.width());
    return widened(ranges, TimeBucket.Width.of(width).micros(), TimeBucket.DEFAULT_ORIGIN);
  }

  private static Interval interval(String text) {
    return JobConfig.interval(text.getBytes(StandardCharsets.UTF_8));
  }

  private static List<Range> widened(List<Range> ranges, long width, long origin) {
    return ranges.stream()
        .map(
            each ->
                each.high() > InternalTime.MIN && each.low() < InternalTime.MAX
                    ? each.inBuckets(width, origin)
                    : each)
        .toList();
  }
}
