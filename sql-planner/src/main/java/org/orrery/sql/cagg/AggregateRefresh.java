package org.orrery.sql.cagg;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.session.InternalStatements;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.SystemTable;
import org.orrery.sql.timeseries.chunk.ChunkRemoval;
import org.orrery.sql.timeseries.columnstore.DirectConversion;
import org.orrery.sql.timeseries.hypertable.InternalTime;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.lock.LockMode;

/**
 * Brings the rows of a continuous aggregate up to date, in two transactions. The first raises the
 * threshold, so that from its commit on all writers of the window log their changes, and takes over
 * the log. The second computes the invalid ranges anew. Its snapshot is later than the first
 * commit, so it sees every change that was not logged. Inside a transaction block both steps are
 * one transaction, which blocks other writers of the source.
 */
public final class AggregateRefresh {

  private static final int MONTH_DAYS = 30;

  private final SessionAccess session;
  private final InternalStatements statements;
  private final RefreshPlans plans;
  private final int viewOid;

  /** For a view, which is to be a continuous aggregate. */
  public AggregateRefresh(SessionAccess session, int viewOid) {
    this.session = session;
    this.statements = new InternalStatements(session);
    this.plans = new RefreshPlans(session);
    this.viewOid = viewOid;
  }

  /**
   * Computes what of a window is invalid. The session's transaction is committed on the way, unless
   * it is a block.
   *
   * @param asked limits as asked for; only buckets inside them are touched
   * @param isFirst whether the aggregate has just been created, which the client is told
   * @throws OrreryException {@code 42501} when its owner may not read the source any more, {@code
   *     22023} when no whole bucket is in the window, {@code 25001} in a block whose snapshot is
   *     older
   */
  public void run(Window asked, RefreshOptions options, boolean isFirst) {
    session.refuseHandlers("refresh_continuous_aggregate()");
    ContinuousAggregate first = ContinuousAggregate.of(session, viewOid).withSourcesLocked(session);
    session.maintain(first.view(), () -> checkPrivileges(first));
    ContinuousAggregate aggregate = first;
    Window window = aligned(aggregate, asked);
    if (!session.mayCommit()) {
      keepWritersOut(aggregate);
    }
    Window writable = window.intersect(advance(aggregate, window));
    nextTransaction();
    var batches = new RefreshBatches(writable, options);
    if (!writable.isEmpty() && options.bucketsPerBatch() > 0) {
      aggregate = locked(aggregate, writable);
      batches.split(aggregate, invalid(aggregate, writable, options.isForced()), filled(aggregate));
    }
    boolean isAny = false;
    for (Window batch : batches.all()) {
      if (isAny) {
        nextTransaction();
      }
      aggregate = locked(aggregate, batch);
      // One batch tidies the whole log. If all did, their cost would be the square of its length.
      Window tidied = batch.equals(batches.all().getFirst()) ? Window.ALL : batch;
      List<Window> ranges = Window.fewer(take(aggregate, batch, tidied, options.isForced()));
      if (!ranges.isEmpty() && !isAny) {
        isAny = true;
        tellFirst(aggregate, isFirst);
      }
      for (Window range : ranges) {
        compute(aggregate, range);
      }
      if (!ranges.isEmpty()) {
        DirectConversion.afterRefresh(session, aggregate.table());
      }
    }
    if (!isAny) {
      session.notice(
          Notice.notice(
              "continuous aggregate \"" + aggregate.view().name() + "\" is already up-to-date"));
    } else if (!batches.leavesOlder()) {
      new Watermark(session, aggregate).raise();
    }
  }

  /**
   * Locks all that the computation of a window uses, and gives the aggregate as it is then. This
   * comes before a transaction's first snapshot, which is its only one under REPEATABLE READ.
   */
  private ContinuousAggregate locked(ContinuousAggregate earlier, Window window) {
    ContinuousAggregate current = earlier.current(session);
    session.lock(current.view(), LockMode.SHARE_UPDATE_EXCLUSIVE);
    session.lock(current.table(), LockMode.ROW_EXCLUSIVE);
    ContinuousAggregate aggregate = current.withSourcesLocked(session);
    plans.beginBatch();
    session.maintain(aggregate.view(), () -> plans.of(aggregate, window));
    return aggregate;
  }

  /** The owner must still be allowed to read what the aggregate shows. */
  private void checkPrivileges(ContinuousAggregate aggregate) {
    RoleEntry owner = session.catalog().role(aggregate.view().ownerOid());
    if (owner != null
        && !owner.isSuperuser()
        && session.catalog().relation(aggregate.entry().directViewOid())
            instanceof ViewEntry direct) {
      // The query is planned as it is stored, so the owner needs no right to use its schemas.
      PlannedStatement query =
          session.planStored(ViewText.parse(direct.sql()), List.of(), aggregate.reader());
      session.authorize(query);
    }
  }

  private void nextTransaction() {
    if (session.mayCommit()) {
      session.nextTransaction();
    }
  }

  /**
   * For a refresh in one transaction: all writers of the source have committed, and no new writer
   * begins before all can see the threshold.
   */
  private void keepWritersOut(ContinuousAggregate aggregate) {
    if (!session.settings().text("transaction_isolation").startsWith("read")) {
      session.refuseBlock("refresh_continuous_aggregate() of this isolation level");
    }
    session.lock(aggregate.query().source(), LockMode.SHARE);
  }

  private void tellFirst(ContinuousAggregate aggregate, boolean isFirst) {
    if (isFirst) {
      session.notice(
          Notice.notice("refreshing continuous aggregate \"" + aggregate.view().name() + "\"")
              .withHint(
                  "Use WITH NO DATA if you do not want to refresh the continuous aggregate on"
                      + " creation."));
    }
  }

  /** About how wide a bucket is: µs, with months of 30 days, or the unit of an integer time. */
  public long bucketWidth() {
    Buckets buckets = ContinuousAggregate.of(session, viewOid).query().buckets();
    return buckets.isOfMonths()
        ? buckets.comparableWidth() * MONTH_DAYS * Timestamps.DAY
        : buckets.comparableWidth();
  }

  private Window aligned(ContinuousAggregate aggregate, Window asked) {
    Buckets buckets = aggregate.query().buckets();
    Window within = asked.within(aggregate.time());
    long end = Math.min(within.end(), buckets.start(within.end()));
    var window = new Window(buckets.ceiling(within.start()), end);
    if (window.isEmpty()) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "refresh window too small")
          .withDetail("The refresh window must cover at least one bucket of data.")
          .withHint(
              "Align the refresh window with the bucket time zone or use at least two buckets.");
    }
    return window;
  }

  /** The first transaction; gives the window below the threshold. */
  private Window advance(ContinuousAggregate aggregate, Window window) {
    TableEntry source = aggregate.query().source();
    SqlType time = aggregate.time();
    Buckets buckets = aggregate.query().buckets();
    PlannedStatement last = window.hasEnd() ? null : edgeTime("max", aggregate);
    // Not before the source is locked: TRUNCATE holds that lock and then asks for this lock.
    session.logChangesBeforeRefresh(source.oid());
    Snapshot newest = session.transaction().newest();
    long wanted = window.end();
    if (last != null) {
      wanted =
          statements.value(last, newest) instanceof Long lastTime
              ? buckets.around(new Window(lastTime, buckets.end(buckets.start(lastTime)))).end()
              : InternalTime.MIN;
      if (!aggregate.entry().isMaterializedOnly()) {
        // Aggregates above may have stored rows that this one showed live, and that are gone.
        long above = StateTable.thresholds(session).value(aggregate.id(), newest);
        if (above > AggregateSql.first(time)) {
          wanted = Math.max(wanted, buckets.ceiling(InternalTime.physical(time, above)));
        }
      }
    }
    int id = ContinuousAggregate.idOf(source);
    long before = StateTable.thresholds(session).value(id, newest);
    long needed = buckets.around(new Window(InternalTime.MIN, wanted)).end();
    long threshold = Math.max(before, InternalTime.of(time, needed));
    InvalidationLog.advance(session, source, id, threshold);
    if (threshold <= AggregateSql.first(time)) {
      return new Window(InternalTime.MIN, InternalTime.MIN);
    }
    Window unlogged =
        buckets.around(new Window(InternalTime.physical(time, threshold), InternalTime.MAX));
    return new Window(InternalTime.MIN, buckets.floor(unlogged.start()));
  }

  /**
   * The query for the first or last time that an aggregate's source has stored rows of.
   *
   * @param which {@code min} or {@code max}
   */
  private PlannedStatement edgeTime(String which, ContinuousAggregate aggregate) {
    TableEntry source = aggregate.query().source();
    String name = SqlNames.qualified(session.catalog(), source.schemaOid(), source.name());
    return statements.plan(AggregateSql.edgeTime(which, name, source, aggregate.time()));
  }

  /**
   * What of a window is to be computed anew, by time, which it then is not any more.
   *
   * @param tidied where the ranges of the log are joined on the way; it includes the window
   */
  private List<Window> take(
      ContinuousAggregate aggregate, Window window, Window tidied, boolean isForced) {
    SqlType time = aggregate.time();
    StateTable log = StateTable.invalidations(session);
    Snapshot snapshot = session.snapshot();
    var read =
        new Range(InternalTime.of(time, tidied.start()), InternalTime.of(time, tidied.end()));
    List<SystemTable.Row> rows = log.meeting(aggregate.id(), read, snapshot);
    List<Range> before = rows.stream().map(StateTable::range).toList();
    var left = new ArrayList<Range>();
    for (Range logged : Range.merged(before)) {
      Window invalid = window(time, logged);
      if (invalid.intersect(window).isEmpty()) {
        left.add(logged);
        continue;
      }
      if (invalid.start() < window.start()) {
        left.add(new Range(logged.low(), InternalTime.of(time, window.start()) - 1));
      }
      if (window.hasEnd() && invalid.end() > window.end()) {
        left.add(new Range(InternalTime.of(time, window.end()), logged.high()));
      }
    }
    var kept = new HashSet<>(left);
    // Rows that stay as they are are not written again.
    log.delete(rows.stream().filter(row -> !kept.remove(StateTable.range(row))).toList(), snapshot);
    left.stream()
        .filter(kept::contains)
        .forEach(each -> log.add(aggregate.id(), each.low(), each.high()));
    return invalid(rows, aggregate, window, isForced);
  }

  /** What of a window is to be computed anew, by time. */
  private List<Window> invalid(ContinuousAggregate aggregate, Window window, boolean isForced) {
    List<SystemTable.Row> rows =
        StateTable.invalidations(session).about(aggregate.id(), session.snapshot());
    return invalid(rows, aggregate, window, isForced);
  }

  private static List<Window> invalid(
      List<SystemTable.Row> log, ContinuousAggregate aggregate, Window window, boolean isForced) {
    if (isForced) {
      return List.of(window);
    }
    Buckets buckets = aggregate.query().buckets();
    var ranges = new ArrayList<Window>();
    for (SystemTable.Row row : log) {
      Window inside = window(aggregate.time(), StateTable.range(row)).intersect(window);
      if (!inside.isEmpty()) {
        ranges.add(
            new Window(
                Math.max(window.start(), buckets.floor(inside.start())),
                Math.min(window.end(), buckets.ceiling(inside.end()))));
      }
    }
    return Window.merged(ranges);
  }

  /** A logged range in the unit of the time column. */
  private static Window window(SqlType time, Range logged) {
    // A date's -infinity is not the least number.
    long last =
        logged.high() == InternalTime.MIN
            ? InternalTime.value(time, logged.high())
            : InternalTime.physical(time, logged.high());
    return new Window(InternalTime.physical(time, logged.low()), after(last));
  }

  /** The times of the source's chunks, from its first row to its last. */
  private List<Window> filled(ContinuousAggregate aggregate) {
    Object first = statements.value(edgeTime("min", aggregate), session.snapshot());
    Object last = statements.value(edgeTime("max", aggregate), session.snapshot());
    if (!(first instanceof Long start && last instanceof Long end)) {
      return List.of();
    }
    var rows = new Window(start, after(end));
    return Window.merged(
        session.tables().chunks(aggregate.query().source().storageId(), session.snapshot()).stream()
            .map(chunk -> new Window(chunk.rangeStart(), chunk.rangeEnd()).intersect(rows))
            .filter(each -> !each.isEmpty())
            .toList());
  }

  private static long after(long time) {
    return time == InternalTime.MAX ? time : time + 1;
  }

  private void compute(ContinuousAggregate aggregate, Window range) {
    session.maintain(aggregate.view(), () -> computeAsOwner(aggregate, range));
  }

  private void computeAsOwner(ContinuousAggregate aggregate, Window range) {
    Buckets buckets = aggregate.query().buckets();
    Window computed = buckets.computable(range);
    Window times = buckets.around(computed);
    RefreshPlans.Plans both = plans.of(aggregate, computed);
    List<Object> limits = List.of(computed.start(), computed.end(), times.start(), times.end());
    Snapshot snapshot = session.snapshot();
    statements.run(both.delete(), new ArrayList<>(limits), snapshot);
    statements.run(both.insert(), new ArrayList<>(limits), snapshot);
    if (!aggregate.entry().isMaterializedOnly()) {
      // Aggregates above may have stored what the view showed live, also where no row is now. That
      // holds below the watermark too, which may have passed the range before it was computed.
      ChunkRemoval.lost(session, aggregate.table(), range.start(), range.end() - 1);
    }
  }
}
