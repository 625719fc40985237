package org.orrery.sql.reference;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.ForeignKeyEntry.Action;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowExclusion;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.KeyChanges;
import org.orrery.sql.exec.KeyListener;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillFiles;
import org.orrery.sql.exec.write.StatementTriggers;
import org.orrery.sql.inheritance.ReferencedParts;
import org.orrery.sql.pgcatalog.KeyTrigger;
import org.orrery.sql.reference.DeferredChecks.DueKeys;
import org.orrery.sql.role.Acting;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.lock.LockMode;

/**
 * Keeps the constraints over several rows true that storage does not enforce, foreign keys above
 * all, as PostgreSQL's triggers do: after each statement in the order in which things happened, or
 * at the transaction's end. The changes of an action are queued behind the pending work, so that NO
 * ACTION looks when all cascades are done. A statement in a trigger of an action has its own queue:
 * it must be finished before the trigger goes on, which may also roll it back. Thread: the
 * session's.
 *
 * @see <a href="https://www.postgresql.org/docs/15/ddl-constraints.html#DDL-CONSTRAINTS-FK">Foreign
 *     Keys</a>
 */
public final class ReferentialIntegrity implements KeyListener {

  private final SessionAccess session;
  private final DeferredChecks deferred;
  private final ReferencedKeys referenced;
  private final ReferencingRows referencing;
  private final ExclusionLocks exclusionLocks;
  private final ExcludingRows excluding;

  /** What the actions of the innermost statement have changed. */
  private Deque<List<KeyChanges>> queue = new ArrayDeque<>();

  /** The files of the queue; those of an action end with its statement. */
  private OutlastingRows queued = new OutlastingRows();

  public ReferentialIntegrity(
      SessionAccess session, DeferredChecks deferred, AnnouncedRows announced) {
    this.session = session;
    this.deferred = deferred;
    this.referencing = new ReferencingRows(session);
    this.referenced = new ReferencedKeys(session, referencing);
    this.exclusionLocks = new ExclusionLocks(session, referencing, announced);
    this.excluding = new ExcludingRows(session, referencing, exclusionLocks);
  }

  /** The foreign keys of a session's writes. */
  public static ReferentialIntegrity of(SessionAccess session) {
    return session.part(ReferentialIntegrity.class);
  }

  @Override
  public void changed(ExecutionContext statement, List<KeyChanges> changes, boolean mayBeGone) {
    List<KeyChanges> due = new ArrayList<>();
    for (KeyChanges each : changes) {
      if (isResting(each)) {
        continue;
      }
      if (isPutOff(each)) {
        Acting.requireNoMaintenance(session.acting(), Acting.DEFERRED_TRIGGER);
        deferred.add(each, statement.memory().files());
      } else if (referencing.isRunning(statement)) {
        due.add(queued.keep(each, statement.memory().files()));
      } else {
        due.add(each);
      }
    }
    if (referencing.isRunning(statement)) {
      queue.add(due);
    } else {
      run(due, mayBeGone, statement);
    }
  }

  @Override
  public boolean isExcluded(int indexOid, RowStore row) {
    return excluding.isExcluded(Objects.requireNonNull(session.catalog().index(indexOid)), row);
  }

  /** How many actions of foreign keys are running. In PostgreSQL each is a trigger. */
  public int actionDepth() {
    return referencing.changeDepth();
  }

  /** Whether the triggers that PostgreSQL has for a foreign key would not fire. */
  private boolean isResting(KeyChanges changes) {
    ForeignKeyEntry key = session.catalog().foreignKey(changes.watched().constraintOid());
    return key != null
        && ((key.disabledSides() & ForeignKeyEntry.side(changes.watched().isReferenced())) != 0
            || session.settings().text("session_replication_role").equals("replica"));
  }

  private boolean isPutOff(KeyChanges changes) {
    int oid = changes.watched().constraintOid();
    ForeignKeyEntry key = session.catalog().foreignKey(oid);
    if (key != null) {
      ForeignKeyEntry whole = ReferencedParts.whole(session.catalog(), key);
      return isCheck(key, changes)
          && deferred.isDeferred(whole.oid(), whole.isDeferrable(), whole.isDeferred());
    }
    IndexEntry index = session.catalog().index(oid);
    RowExclusion exclusion = index == null ? null : index.exclusion();
    return exclusion != null
        && deferred.isDeferred(oid, exclusion.isDeferrable(), exclusion.isDeferred());
  }

  /** Whether changes are only looked at; actions are never put off. */
  private static boolean isCheck(ForeignKeyEntry key, KeyChanges changes) {
    return !changes.watched().isReferenced() || action(key, changes) == Action.NO_ACTION;
  }

  /** Whether changes make a foreign key change other rows. */
  private boolean isAction(KeyChanges changes) {
    ForeignKeyEntry key = session.catalog().foreignKey(changes.watched().constraintOid());
    return key != null && !isCheck(key, changes) && action(key, changes) != Action.RESTRICT;
  }

  private static Action action(ForeignKeyEntry key, KeyChanges changes) {
    return changes.after() == null ? key.onDelete() : key.onUpdate();
  }

  /** Checks all that was put off. To be called before the transaction commits. */
  public void checkDeferred() {
    while (!deferred.isEmpty()) {
      checkDeferred(_ -> true);
    }
  }

  /** To be called after the last check of a transaction that is about to be prepared. */
  public void beforePrepare() {
    exclusionLocks.lockAnnounced();
  }

  /** Checks the keys of some constraints, as if one statement had changed them; then fires. */
  private void checkDeferred(IntPredicate isDue) {
    deferred.takeKeys(isDue).forEach(due -> forEachPiece(due, this::checkLate));
    deferred.takeFirings(isDue, (trigger, row, position) -> trigger.fire(session, row, position));
  }

  private void forEachPiece(DueKeys due, Consumer<KeyChanges> visitor) {
    var later = new LaterTypes(session.catalog(), due.watched().types());
    KeyPieces.forEachDistinct(
        due.keys(),
        session.execution()::checkCancelled,
        piece -> {
          RowStore keys = later.of(piece);
          visitor.accept(
              switch (due.change()) {
                case ADDED -> new KeyChanges(due.watched(), null, keys);
                case REMOVED -> new KeyChanges(due.watched(), keys, null);
                case REPLACED -> new KeyChanges(due.watched(), keys, keys);
              });
        });
  }

  private void checkLate(KeyChanges piece) {
    ForeignKeyEntry entry = withOtherTableLocked(piece);
    if (entry == null) {
      checkExclusion(piece);
    } else {
      run(ForeignKey.of(entry, session.catalog()), piece, true);
    }
  }

  /** Compares a piece of the written rows with the whole table, unless the constraint is gone. */
  private void checkExclusion(KeyChanges piece) {
    IndexEntry index = session.catalog().index(piece.watched().constraintOid());
    RowStore after = piece.after();
    if (index != null && index.exclusion() != null && after != null) {
      excluding.check(index, after);
    }
  }

  /**
   * Does what changes ask for, and what that asks for.
   *
   * @param isLate whether rows may have changed since
   */
  private void run(List<KeyChanges> changes, boolean isLate, ExecutionContext statement) {
    Deque<List<KeyChanges>> around = queue;
    OutlastingRows keptAround = queued;
    queue = new ArrayDeque<>(1);
    try (var kept = new OutlastingRows()) {
      queued = kept;
      boolean mayBeGone = isLate;
      for (List<KeyChanges> next = changes; next != null; next = queue.poll()) {
        boolean hasAction = Each.any(next, this::isAction);
        for (KeyChanges each : hasAction ? withCascadesJoined(next) : next) {
          ForeignKeyEntry entry = withOtherTableLocked(each);
          if (entry != null && hasAction && each.before() == null) {
            // An action may still change these rows, as when they have moved to another partition.
            queue.add(List.of(each));
            continue;
          }
          if (entry == null) {
            KeyPieces.forEach(each, this::checkExclusion);
          } else {
            runMeasured(ForeignKey.of(entry, session.catalog()), each, mayBeGone, statement);
          }
          kept.release(each);
        }
        mayBeGone = true;
      }
    } finally {
      queue = around;
      queued = keptAround;
    }
  }

  /**
   * The foreign key of some changes, once nobody can alter the table at its other end: names,
   * partitions and snapshots from before a wait for that table would be outdated.
   */
  private @Nullable ForeignKeyEntry withOtherTableLocked(KeyChanges changes) {
    int oid = changes.watched().constraintOid();
    ForeignKeyEntry entry = session.catalog().foreignKey(oid);
    if (entry == null) {
      return null;
    }
    ForeignKey key = ForeignKey.of(entry, session.catalog());
    session.lock(changes.before() == null ? key.referenced() : key.table(), LockMode.ROW_SHARE);
    return session.catalog().foreignKey(oid);
  }

  /**
   * Joins the updates that several partitions cascade by one foreign key, and leaves out the
   * updates by a twin of that key. One after the other, a row would follow its key, and then follow
   * another key that had the same value.
   */
  private List<KeyChanges> withCascadesJoined(List<KeyChanges> changes) {
    CatalogValue catalog = session.catalog();
    var joined = new ArrayList<KeyChanges>();
    Map<Integer, KeyChanges> cascades = new HashMap<>();
    Map<List<?>, Integer> firstTwins = new HashMap<>();
    for (KeyChanges each : changes) {
      ForeignKeyEntry key = catalog.foreignKey(each.watched().constraintOid());
      RowStore before = each.before();
      RowStore after = each.after();
      if (key == null || before == null || after == null || key.onUpdate() != Action.CASCADE) {
        joined.add(each);
        continue;
      }
      ForeignKeyEntry whole = ReferencedParts.whole(catalog, key);
      var pairs = new HashMap<Integer, Integer>();
      for (int i = 0; i < whole.columns().size(); i++) {
        pairs.put(whole.referencedColumns().get(i), whole.columns().get(i));
      }
      List<?> ends = List.of(whole.tableOid(), whole.referencedOid(), pairs);
      if (firstTwins.computeIfAbsent(ends, _ -> whole.oid()) != whole.oid()) {
        continue;
      }
      KeyChanges first = cascades.putIfAbsent(whole.oid(), each);
      if (first == null) {
        joined.add(each);
      } else {
        SpillFiles files = session.execution().memory().files();
        queued.append(Objects.requireNonNull(first.before()), before, files);
        queued.append(Objects.requireNonNull(first.after()), after, files);
        queued.release(each);
        // A moved row may have a key that was deleted in a partition which comes later.
        joined.remove(first);
        joined.add(first);
      }
    }
    return joined;
  }

  /** For EXPLAIN ANALYZE each key counts as a call of the trigger that PostgreSQL has for it. */
  private void runMeasured(
      ForeignKey key, KeyChanges changes, boolean mayBeGone, ExecutionContext statement) {
    PlanMeasures measures = statement.measures();
    if (measures == null) {
      runInPieces(key, changes, mayBeGone);
      return;
    }
    RowStore before = changes.before();
    RowStore after = changes.after();
    int calls = Objects.requireNonNullElse(before, after).rowCount();
    Event event = before == null ? Event.INSERT : after == null ? Event.DELETE : Event.UPDATE;
    var trigger =
        new PlanMeasures.Trigger(
            new KeyTrigger(key.entry(), before != null, event).name(),
            key.entry().name(),
            (before == null ? key.table() : key.referenced()).name());
    long started = statement.clock().nanos();
    runInPieces(key, changes, mayBeGone);
    measures.fired(trigger, calls, statement.clock().nanos() - started);
  }

  private void runInPieces(ForeignKey key, KeyChanges changes, boolean mayBeGone) {
    RowStore before = changes.before();
    RowStore after = changes.after();
    if (before != null
        && after != null
        && key.entry().onUpdate() == Action.CASCADE
        && KeyPieces.arePiecesChained(before, after, session.execution()::checkCancelled)) {
      run(key, KeyPieces.whole(changes, session.execution().memory()), mayBeGone);
    } else {
      KeyPieces.forEach(changes, piece -> run(key, piece, mayBeGone));
    }
  }

  private void run(ForeignKey key, KeyChanges changes, boolean mayBeGone) {
    RowStore before = changes.before();
    RowStore after = changes.after();
    if (before == null) {
      if (after != null) {
        List<TriggerEntry> triggers = session.catalog().triggers(key.entry().tableOid());
        requirePresent(key, after, mayBeGone || Each.any(triggers, this::mayChangeEarly));
      }
      return;
    }
    KeySet keys = KeySet.complete(before);
    if (keys.isEmpty()) {
      return;
    }
    Action action = action(key.entry(), changes);
    switch (action) {
      case NO_ACTION -> requireUnreferenced(key, keys, true);
      case RESTRICT -> requireUnreferenced(key, keys, false);
      case CASCADE -> {
        if (after == null) {
          referencing.delete(key, keys);
        } else {
          referencing.follow(key, keys.toBeReplacedBy(after), after);
        }
        requireAllSeen(key, keys);
      }
      case SET_NULL, SET_DEFAULT -> {
        var columns = after == null ? key.columnsSetOnDelete() : key.columns();
        referencing.set(key, keys, columns, action);
        requireAllSeen(key, keys);
        if (action == Action.SET_DEFAULT) {
          // A default that is the key taken away was no change to the row, so nothing has looked.
          requireUnreferenced(key, keys, true);
        }
      }
    }
  }

  /**
   * Whether a trigger may change written rows before their keys are checked. Then a violation costs
   * a search for its row, which may have no index.
   */
  private boolean mayChangeEarly(TriggerEntry trigger) {
    return trigger.isForEachRow()
        && (trigger.timing() == TriggerEntry.Timing.BEFORE || KeyTrigger.isBefore(trigger))
        && session
            .runner()
            .evaluation()
            .session(StatementTriggers.Source.class)
            .quiet(trigger.functionOid())
            .isEmpty();
  }

  /** Throws {@code 23503} unless all keys that rows reference are there. */
  private void requirePresent(ForeignKey key, RowStore wanted, boolean mayBeGone) {
    KeySet keys = KeySet.complete(wanted);
    KeySet missing = keys.isEmpty() ? keys : keys.where(not(referenced.present(key, keys)));
    if (!missing.isEmpty()) {
      missing = missing.where(not(areSeen(key, missing)));
    }
    if (mayBeGone && !missing.isEmpty()) {
      missing = missing.where(referencing.areReferenced(key, missing));
    }
    refuse(key, wanted, missing, mayBeGone);
  }

  /** Throws {@code 23503} for the first of some keys that is missing, or NULL only in part. */
  private void refuse(ForeignKey key, RowStore wanted, KeySet missing, boolean mayBeGone) {
    int mixed = key.entry().isFull() ? firstMixed(wanted) : -1;
    if (mixed >= 0
        && (missing.isEmpty() || mixed < missing.row(0))
        && (!mayBeGone || referencing.hasMixed(key))) {
      throw key.mixed();
    }
    if (!missing.isEmpty()) {
      throw key.missing(
          KeySet.text(wanted, missing.row(0), session.execution()),
          referencing.chunk(key, missing.first()),
          session.execution());
    }
  }

  /**
   * Which keys a transaction with one snapshot for all statements sees although no row that it sees
   * has them now: their rows have been changed since, but for their keys.
   *
   * @throws OrreryException {@code 40001} when such a key is gone
   */
  private boolean[] areSeen(ForeignKey key, KeySet keys) {
    Snapshot newest = session.transaction().newest();
    Snapshot own = session.snapshot();
    if (own.readTimestamp() >= newest.readTimestamp()) {
      return new boolean[keys.size()];
    }
    boolean[] seen = referencing.areThere(key, keys, own);
    boolean[] there = referencing.areThere(key, keys, newest);
    for (int i = 0; i < seen.length; i++) {
      if (seen[i] && !there[i]) {
        throw OrreryException.of(
                SqlState.SERIALIZATION_FAILURE,
                "could not serialize access due to concurrent update")
            .withContext(ReferenceSql.ofReferenced(key, keys).lookupContext());
      }
    }
    return seen;
  }

  private static int firstMixed(RowStore keys) {
    for (int row = 0; row < keys.rowCount(); row++) {
      int nulls = KeySet.nullCount(keys, row);
      if (nulls > 0 && nulls < keys.types().size()) {
        return row;
      }
    }
    return -1;
  }

  /**
   * Throws {@code 23503} when a row references one of the keys.
   *
   * @param mayReappear whether another row may have the key by now
   */
  private void requireUnreferenced(ForeignKey key, KeySet keys, boolean mayReappear) {
    KeySet suspects = keys.where(referencing.areReferenced(key, keys));
    if (mayReappear && !suspects.isEmpty()) {
      CatalogValue catalog = session.catalog();
      ForeignKey whole = ForeignKey.of(ReferencedParts.whole(catalog, key.entry()), catalog);
      suspects = suspects.where(not(referenced.present(whole, suspects)));
    }
    // Another transaction may be about to delete what references them.
    if (suspects.isEmpty() || !referencing.lockOne(key, suspects)) {
      return;
    }
    suspects = suspects.where(referencing.areReferenced(key, suspects));
    if (!suspects.isEmpty()) {
      throw key.stillReferenced(
          KeySet.text(suspects.store(), suspects.row(0), session.execution()),
          referencing.chunk(key, suspects.first()),
          session.execution());
    }
  }

  /** Throws {@code 40001} when rows that the transaction cannot see reference the keys. */
  private void requireAllSeen(ForeignKey key, KeySet keys) {
    boolean isNewest =
        session.transaction().newest().readTimestamp() == session.snapshot().readTimestamp();
    if (isNewest) {
      return;
    }
    // Rows that it sees may have followed their keys to the former value of another.
    long count = referencing.count(key, keys, session.transaction()::newest);
    if (count > 0 && count != referencing.count(key, keys, session::snapshot)) {
      throw OrreryException.of(
          SqlState.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update");
    }
  }

  private static boolean[] not(boolean[] values) {
    boolean[] inverted = new boolean[values.length];
    for (int i = 0; i < values.length; i++) {
      inverted[i] = !values[i];
    }
    return inverted;
  }

  /**
   * Whether checks or triggers of a table's rows still wait for the transaction's end. Keys by
   * which rows exclude each other are compared now, and wait only if they conflict; PostgreSQL puts
   * off no others.
   */
  boolean isPending(int tableOid) {
    CatalogValue catalog = session.catalog();
    if (deferred.isEmpty()) {
      return false;
    } else if (deferred.concerns(catalog, tableOid)) {
      return true;
    }
    DeferredChecks.State before = deferred.state();
    boolean[] hasConflict = {false};
    for (DueKeys due : deferred.takeKeys(oid -> isOfTable(catalog.index(oid), tableOid))) {
      IndexEntry index = Objects.requireNonNull(catalog.index(due.watched().constraintOid()));
      forEachPiece(
          due,
          piece ->
              hasConflict[0] =
                  hasConflict[0] || excluding.hasConflict(index, KeyPieces.keys(piece)));
    }
    if (hasConflict[0]) {
      deferred.restore(before);
    }
    return hasConflict[0];
  }

  private static boolean isOfTable(@Nullable IndexEntry index, int tableOid) {
    return index != null && index.tableOid() == tableOid;
  }

  /** What waits for the end of the transaction. */
  public DeferredChecks deferred() {
    return deferred;
  }

  // ---- SET CONSTRAINTS

  /** SET CONSTRAINTS ALL; what is due then is checked. */
  public void setAll(boolean isDeferred) {
    deferred.setAll(isDeferred);
    if (!isDeferred) {
      checkDeferred();
    }
  }

  /**
   * SET CONSTRAINTS of some; what is due then is checked.
   *
   * @param oids of foreign keys, and of the indexes of other constraints
   */
  public void set(List<Integer> oids, boolean isDeferred) {
    deferred.set(oids, isDeferred);
    if (!isDeferred) {
      checkDeferred(oids::contains);
    }
  }

  // ---- existing rows

  /**
   * Checks all rows of a table against a foreign key that is new. Both tables are read as they are
   * at one moment: VALIDATE CONSTRAINT lets others delete rows together with their keys.
   */
  public void validate(ForeignKeyEntry entry) {
    ForeignKey key = referenced.locked(entry);
    Snapshot now = session.transaction().newest();
    referencing.forAllKeys(
        key,
        now,
        wanted -> {
          KeySet keys = KeySet.complete(wanted);
          KeySet missing =
              keys.isEmpty() ? keys : keys.where(not(referenced.seenBy(now, key, keys)));
          refuse(key, wanted, missing, false);
        });
  }

  /**
   * Throws {@code 23503} when a row of a partition is referenced, which is to be none any more.
   *
   * @param part the part of a foreign key that is about the partition
   */
  public void requireUnreferenced(ForeignKeyEntry part) {
    ForeignKey key = referenced.locked(part);
    Snapshot now = session.transaction().newest();
    referencing.forAllKeys(
        key,
        now,
        wanted -> {
          KeySet keys = KeySet.complete(wanted);
          KeySet found = keys.isEmpty() ? keys : keys.where(referenced.seenBy(now, key, keys));
          if (!found.isEmpty()) {
            var context = session.execution();
            throw key.stillNeeded(KeySet.text(wanted, found.row(0), context), context);
          }
        });
  }

  /** Checks all rows of a table against a new constraint that rows exclude each other by. */
  public void validate(IndexEntry index) {
    Relation table = Objects.requireNonNull(session.catalog().relation(index.tableOid()));
    session.maintain(table, () -> excluding.validate(index));
  }

  /** Whether a column of one type can reference a key of another. */
  public static boolean isComparable(CatalogValue catalog, SqlType from, SqlType to) {
    return ReferencedKeys.isComparable(catalog.functions(), from, to);
  }
}
