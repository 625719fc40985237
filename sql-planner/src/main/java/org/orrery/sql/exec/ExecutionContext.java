package org.orrery.sql.exec;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.setting.SessionSettings;
import org.orrery.data.Batch;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.json.ListedJson;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.Plans.TableSizes;
import org.orrery.sql.exec.plan.Reruns;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.storage.api.ConcurrentChange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.UnreadValues;

/**
 * One execution of a plan: its parameters, snapshot and transaction, and what operators share. Used
 * by the execution's thread, except where a method says otherwise.
 */
public final class ExecutionContext implements EvaluationContext, TableSizes, AutoCloseable {

  private static final Object[] NO_VALUES = {};

  /** Beyond so many scans or rows, the notes of a serializable statement are coarse anyway. */
  private static final int EXACT_SCANS_MAX = 256;

  private static final int EXACT_ROWS_MAX = 65_536;

  private final EvaluationContext session;
  private final @Nullable TableAccess access;
  private final @Nullable Transaction transaction;
  private Snapshot snapshot;
  private @Nullable List<KeyChanges> heldChanges;
  private @Nullable PhysicalPlan leadingWrite;
  private boolean mayHeldBeGone;
  private boolean hasGivenRows;
  private final @Nullable Object[] parameters;
  private @Nullable Object[] inits = NO_VALUES;
  private final Scheduler scheduler;
  private final QueryMemory memory;
  private final Map<Integer, OuterRow> outerRows = new HashMap<>();

  /** The correlations whose subqueries are running for their bound rows. */
  private final Set<Integer> running = new HashSet<>();

  private final Map<Integer, Stored> spools = new HashMap<>();

  /** For an outer row or a work table, the spools that were computed from it. */
  private final Map<Plans.Binding, List<Integer>> dependents = new HashMap<>();

  /** The spools that were entered into {@link #dependents}. */
  private final Set<Integer> entered = new HashSet<>();

  private final Queue<QueryMemory.Share> shares = new ConcurrentLinkedQueue<>();
  private @Nullable Map<Integer, QueryMemory.Share> resultShares;
  private final Map<String, Long> numbers = new ConcurrentHashMap<>();
  private final Map<Long, Object> namings = new ConcurrentHashMap<>();
  private volatile boolean mayRowsMove;
  private final List<Runnable> closings = new ArrayList<>();
  private final AtomicLong scannedRows = new AtomicLong();
  private final AtomicLong watchedScans = new AtomicLong();
  private volatile int firstRows = Batch.ROWS_MAX;
  private final Map<Object, Object> kept = new ConcurrentHashMap<>();
  private @Nullable IdentityHashMap<PhysicalPlan, Reruns> reruns;
  private @Nullable IdentityHashMap<PhysicalPlan, RowStore> runOnce;
  private @Nullable PlanMeasures measures;
  private @Nullable Restarts restarts;
  private @Nullable UnreadValues unread;
  private LongConsumer insertWatcher = _ -> {};
  private boolean needsAllRows;
  private boolean isUndone;
  private boolean isOfOneThread;

  private @Nullable IdentityHashMap<PhysicalPlan, SettingsOfRuns> settingsOfRuns;
  private volatile boolean haveSettingsChanged;

  /**
   * A new execution.
   *
   * @param session what functions may know
   * @param access the tables; null for a fragment, which gets its rows as pieces
   * @param transaction the session's transaction; null for a fragment
   * @param snapshot what this statement sees
   * @param parameters values as given by {@link org.orrery.data.Vector#get}, or {@link
   *     ExpandedArray}
   * @param scheduler threads for parallel operators
   * @param memory what operators may hold
   */
  public ExecutionContext(
      EvaluationContext session,
      @Nullable TableAccess access,
      @Nullable Transaction transaction,
      Snapshot snapshot,
      @Nullable Object[] parameters,
      Scheduler scheduler,
      QueryMemory memory) {
    this.session = session;
    this.access = access;
    this.transaction = transaction;
    this.snapshot = snapshot;
    this.parameters = parameters.clone();
    this.scheduler = scheduler;
    this.memory = memory;
  }

  /** The same execution once more, with another snapshot. */
  public ExecutionContext restarted(Snapshot newSnapshot) {
    var again =
        new ExecutionContext(
            session, access, transaction, newSnapshot, parameters, scheduler, memory);
    again.restarts = restarts;
    again.needsAllRows = needsAllRows;
    if (measures != null) {
      measures.clear();
      again.measures = measures;
    }
    return again;
  }

  /** Says how long the former runs of the statement have taken. */
  public void noteRunning(long nanos) {
    if (restarts == null && Restarts.areTooLong(nanos)) {
      restarts = new Restarts();
    }
  }

  /** What the statement's former runs have left; null until they have taken too long. */
  public @Nullable Restarts restarts() {
    return restarts;
  }

  /** Says that the statement must write or lock every row that its last run sees. */
  public void needAllRows() {
    needsAllRows = true;
  }

  /**
   * Whether a node may do without rows that have come to match since the statement began. It may
   * not where another part of the statement could act on them.
   */
  @SuppressWarnings("ReferenceEquality") // equal parts are different parts
  public boolean mayMissNewRows(PhysicalPlan node) {
    return !needsAllRows && (!hasSeveralWrites() || node == leadingWrite);
  }

  /** Says that its reader has rows, so that the statement cannot run again. */
  public void markRowsGiven() {
    hasGivenRows = true;
  }

  /** See {@link #markRowsGiven}. */
  public boolean hasGivenRows() {
    return hasGivenRows;
  }

  /** The same execution for another thread, which binds outer rows of its own and closes it. */
  public ExecutionContext ofReader() {
    var own =
        new ExecutionContext(session, access, transaction, snapshot, parameters, scheduler, memory);
    own.inits = inits;
    own.measures = measures;
    own.unread = unread;
    return own;
  }

  /** Undoes what the statement has written since its savepoint, so that it can run again. */
  public void undo(int savepoint) {
    transaction().rollbackTo(savepoint);
    isUndone = true;
  }

  /** Whether {@link #undo} was called. */
  public boolean isUndone() {
    return isUndone;
  }

  /** Lets the scans that start from now on leave long strings unread. */
  public void leaveUnread(UnreadValues values) {
    unread = values;
  }

  /** What holds the files of unread strings; null when all strings are read at once. Any thread. */
  public @Nullable UnreadValues unread() {
    return unread;
  }

  /** Measures the operators that start from now on. */
  public void measure(PlanMeasures by) {
    measures = by;
  }

  /** The measures of the operators; null when they are not measured. */
  public @Nullable PlanMeasures measures() {
    return measures;
  }

  /** Rows kept under a number, and their share of the query's memory. */
  private record Stored(RowStore rows, QueryMemory.@Nullable Share memory) {
    void close() {
      rows.close();
      if (memory != null) {
        memory.close();
      }
    }
  }

  /** A row that an enclosing operator bound for its inner plan. */
  record OuterRow(Batch batch, int position) {}

  /** False in a fragment, which reads only the pieces that it was sent. */
  public boolean hasTables() {
    return access != null;
  }

  /** The tables; see {@link #hasTables}. */
  public TableAccess access() {
    return Objects.requireNonNull(access);
  }

  @Override
  public double rowsOf(PhysicalPlan.TableScan scan) {
    return access().rowsEstimate(scan.table().storageId(), snapshot.transactionId());
  }

  /** The session's transaction. */
  public Transaction transaction() {
    return Objects.requireNonNull(transaction);
  }

  /** The statement's snapshot. */
  public Snapshot snapshot() {
    return snapshot;
  }

  /**
   * Begins a statement that writes by several parts, which do not see each other's writes. Its
   * snapshot hides the transaction's writes from a savepoint on. Changed keys are checked once all
   * parts have written, by {@link #endWrites}.
   *
   * @param leading the part whose rows all others read; null if there is none
   */
  public void beginWrites(int savepoint, @Nullable PhysicalPlan leading) {
    leadingWrite = leading;
    hideWrites(savepoint);
    heldChanges = new ArrayList<>();
  }

  /**
   * Goes on as a new statement, which sees all writes so far; only some stored results are kept.
   */
  public void nextStatement(Set<Integer> kept) {
    snapshot = transaction().snapshot();
    namings.clear();
    runOnce = null;
    forget(spools.keySet().stream().filter(each -> !kept.contains(each)).toList());
  }

  /** Hides the transaction's writes from a savepoint on from the statement's snapshot. */
  public void hideWrites(int savepoint) {
    snapshot = snapshot.before(Math.min(savepoint, snapshot.firstUnseen()));
  }

  /** Whether the statement writes by several parts; see {@link #beginWrites}. */
  public boolean hasSeveralWrites() {
    return heldChanges != null;
  }

  /** All parts of the statement have written. */
  public void endWrites() {
    List<KeyChanges> changes = heldChanges;
    heldChanges = null;
    if (changes != null && !changes.isEmpty()) {
      session(KeyListener.class).changed(this, changes, mayHeldBeGone);
    }
  }

  /** Notes keys that a write has changed; see {@link KeyListener#changed}. */
  public void changed(List<KeyChanges> changes, boolean mayBeGone) {
    if (heldChanges != null) {
      heldChanges.addAll(changes);
      mayHeldBeGone |= mayBeGone;
    } else if (!changes.isEmpty()) {
      session(KeyListener.class).changed(this, changes, mayBeGone);
    }
  }

  /** Has the size of each batch told that a plain INSERT has written; returns this execution. */
  public ExecutionContext watchingInserts(LongConsumer watcher) {
    insertWatcher = watcher;
    return this;
  }

  /** See {@link #watchingInserts}. */
  public void inserted(int rowCount) {
    insertWatcher.accept(rowCount);
  }

  /** Threads for parallel operators. */
  public Scheduler scheduler() {
    return scheduler;
  }

  /** How many threads may share the work of an operator. */
  public int threadCount() {
    return isOfOneThread ? 1 : scheduler.computeThreads();
  }

  /** Has operators ask for no help, since all threads have work of their own. */
  public void keepToOneThread() {
    isOfOneThread = true;
  }

  /** The memory that operators hold, and its limit. Any thread. */
  public QueryMemory memory() {
    return memory;
  }

  /** Sets the values of {@link PhysicalPlan.WithInits}, before anything reads them. */
  public void init(@Nullable Object[] values) {
    inits = values.clone();
  }

  /**
   * Value of a parameter, from 0, or of an init.
   *
   * @throws OrreryException {@code 42P02} if the statement was given none
   */
  public @Nullable Object parameter(int index) {
    if (index < 0) {
      return inits[~index];
    }
    if (index >= parameters.length) {
      throw OrreryException.of(
          SqlState.UNDEFINED_PARAMETER, "there is no parameter $%d", index + 1);
    }
    return parameters[index] instanceof ExpandedArray array ? array.toBytes() : parameters[index];
  }

  /** A parameter that is given as an array with its elements apart; null for any other. */
  public @Nullable ExpandedArray expandedParameter(int index) {
    return parameters[index] instanceof ExpandedArray array ? array : null;
  }

  /** Binds the row that {@code Outer} expressions of this correlation read. */
  public void bindOuter(int correlation, Batch batch, int position) {
    outerRows.put(correlation, new OuterRow(batch, position));
    running.add(correlation);
    forgetDependents(Plans.Binding.outerRow(correlation));
  }

  /** Ends the runs for the bound row: what starts now is no part of that subquery. */
  public void leaveOuter(int correlation) {
    running.remove(correlation);
  }

  /** Value of a bound row's column. */
  public @Nullable Object outer(int correlation, int index) {
    OuterRow row = outerRows.get(correlation);
    if (row == null) {
      throw Invariant.broken("no row is bound for correlation " + correlation);
    }
    return row.batch().column(index).get(row.position());
  }

  /** Rows kept under a number (a spool's, or a recursive union's last round), or null. */
  public @Nullable RowStore stored(int number) {
    Stored stored = spools.get(number);
    return stored == null ? null : stored.rows;
  }

  /**
   * Keeps rows under a number in place of earlier rows, until they are forgotten or the execution
   * ends.
   *
   * @param share what counts them; null when the caller does
   */
  public void store(int number, RowStore rows, QueryMemory.@Nullable Share share) {
    Stored earlier = spools.put(number, new Stored(rows, share));
    if (earlier != null) {
      earlier.close();
    }
    forgetDependents(Plans.Binding.workTable(number));
  }

  /** Keeps the rows of a spool until an outer row or a work table that it reads is replaced. */
  public void store(PhysicalPlan.Spool spool, RowStore rows, QueryMemory.Share share) {
    if (entered.add(spool.number())) {
      for (Plans.Binding read : Plans.unbound(spool.input())) {
        dependents.computeIfAbsent(read, _ -> new ArrayList<>()).add(spool.number());
      }
    }
    store(spool.number(), rows, share);
  }

  private void forgetDependents(Plans.Binding replaced) {
    if (!dependents.isEmpty()) {
      forget(dependents.getOrDefault(replaced, List.of()));
    }
  }

  /** Says that some reader may stop after so many rows. */
  public void mayStopAfter(long rowCount) {
    if (rowCount < firstRows) {
      firstRows = (int) rowCount;
    }
  }

  /** After how few rows some reader may stop; a whole batch at most. Any thread. */
  public int firstRows() {
    return firstRows;
  }

  /**
   * Counts rows that a scan has looked at; a row that an index finds counts as several. Any thread.
   */
  public void scanned(int rowCount) {
    scannedRows.addAndGet(rowCount);
  }

  /** How many rows all scans have looked at so far. */
  public long scannedRows() {
    return scannedRows.get();
  }

  /** The snapshot for a scan that begins. Any thread. */
  public Snapshot snapshotOfScan() {
    if (snapshot.watch() != null) {
      watchedScans.incrementAndGet();
    }
    return snapshot;
  }

  /**
   * Whether rows may be read that the answer does not need, to save some scans. A serializable
   * transaction counts all as read, and so may fail more often. Once true, it stays so. Any thread.
   */
  public boolean mayReadMore(int savedScans) {
    if (snapshot.watch() == null) {
      return true;
    }
    boolean isMuch =
        watchedScans.get() + savedScans >= EXACT_SCANS_MAX || scannedRows.get() >= EXACT_ROWS_MAX;
    if (isMuch) {
      watchedScans.set(EXACT_SCANS_MAX);
    }
    return isMuch;
  }

  /** A number that is computed once for the whole execution. Any thread. */
  public long once(String name, LongSupplier computation) {
    return numbers.computeIfAbsent(name, _ -> computation.getAsLong());
  }

  /**
   * Notes which row ids of a chunk a scan has given, since the statement may compare them with ids
   * from other scans. Any thread.
   *
   * @throws OrreryException {@code 40001}, after which the statement can be run again, when an
   *     earlier scan knew them by other names
   */
  @SuppressWarnings("ReferenceEquality") // the same object stands for the same names
  public void named(long chunkId, Object naming) {
    Object earlier = mayRowsMove ? null : namings.putIfAbsent(chunkId, naming);
    if (earlier != null && earlier != naming) {
      throw OrreryException.of(
              SqlState.SERIALIZATION_FAILURE,
              "could not serialize access due to rows that were moved")
          .causedBy(new ConcurrentChange());
    }
  }

  /**
   * Says that the execution compares no row ids, so that they may change between its scans of a
   * chunk.
   */
  public void letRowsMove() {
    mayRowsMove = true;
  }

  /** See {@link #letRowsMove}. */
  public boolean mayRowsMove() {
    return mayRowsMove;
  }

  /** Lets rows have other ids from now on, for a cursor that reads its tables a second time. */
  public void forgetNamings() {
    namings.clear();
  }

  /** Drops rows kept under these numbers, so that they are computed again. */
  private void forget(List<Integer> numbers) {
    for (int number : numbers) {
      Stored stored = spools.remove(number);
      if (stored != null) {
        stored.close();
      }
    }
  }

  /** A share that lasts as long as the execution. Any thread. */
  public QueryMemory.Share shareOfExecution(String what) {
    QueryMemory.Share share = memory.share(what);
    shares.add(share);
    return share;
  }

  /**
   * The share for the remembered results of a correlated subquery. When an outer query starts it
   * again, the new results take the share over from the former ones.
   */
  public QueryMemory.Share shareOfResults(int correlation) {
    if (resultShares == null) {
      resultShares = new HashMap<>();
    }
    return resultShares.computeIfAbsent(correlation, _ -> shareOfExecution("A subquery"));
  }

  /** Ends the execution: gives back what its operators shared. Idempotent. */
  @Override
  public void close() {
    while (!closings.isEmpty()) {
      closings.removeLast().run();
    }
    shares.forEach(QueryMemory.Share::close);
    shares.clear();
    resultShares = null;
    spools.values().forEach(Stored::close);
    spools.clear();
  }

  /** Whether work may be spread over threads: no subquery is running for a row around it. */
  public boolean isParallelSafe() {
    return running.isEmpty();
  }

  @Override
  public FormatSettings format() {
    return session.format();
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
  public @Nullable ListedJson listedJson() {
    return session.listedJson();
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
  public void leaveTrace() {
    session.leaveTrace();
  }

  @Override
  public void setSleeping(boolean isSleeping) {
    session.setSleeping(isSleeping);
  }

  /** Any thread. */
  @Override
  public void checkCancelled() {
    session.checkCancelled();
  }

  @Override
  public <T> T session(Class<T> type) {
    return type == ExecutionContext.class ? type.cast(this) : session.session(type);
  }

  /** Registers an action for the end of the execution. */
  public void whenClosed(Runnable action) {
    closings.add(action);
  }

  /** What matters of a plan that runs again and again; found out once. */
  public Reruns reruns(PhysicalPlan plan) {
    reruns = reruns == null ? new IdentityHashMap<>(1) : reruns;
    return reruns.computeIfAbsent(plan, Reruns::of);
  }

  /** Looks at the settings before a plan runs for outer rows; returns {@link #isOutdated}. */
  public boolean beginRuns(PhysicalPlan plan) {
    if (!hasTables() || !reruns(plan).asksForSettings()) {
      return false;
    }
    settingsOfRuns = settingsOfRuns == null ? new IdentityHashMap<>(1) : settingsOfRuns;
    SettingsOfRuns asked =
        settingsOfRuns.computeIfAbsent(
            plan, _ -> new SettingsOfRuns(plan, session(SessionSettings.class)));
    if (asked.haveChanged()) {
      haveSettingsChanged = true;
    }
    return haveSettingsChanged;
  }

  /**
   * Whether nothing of a plan's earlier runs may serve the next, because it asks for settings and
   * these have changed between outer rows. Any thread.
   */
  public boolean isOutdated(PhysicalPlan plan) {
    return haveSettingsChanged && Plans.asksForSettings(plan);
  }

  /** The rows of a plan that must not run twice, from its first run. */
  public RowStore once(PhysicalPlan plan, Supplier<RowStore> run) {
    runOnce = runOnce == null ? new IdentityHashMap<>(1) : runOnce;
    RowStore rows = runOnce.get(plan);
    if (rows == null) {
      rows = run.get();
      shareOfExecution("A subquery").set(rows.retainedBytes());
      runOnce.put(plan, rows);
    }
    return rows;
  }

  /**
   * What all calls of a function share during this execution, made by the first of them. Any
   * thread.
   */
  public <T> T kept(Object key, Class<T> type, Supplier<T> made) {
    return type.cast(kept.computeIfAbsent(key, _ -> made.get()));
  }
}
