package org.orrery.sql.reference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.exec.KeyChanges;
import org.orrery.sql.exec.plan.WatchedKey;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillFiles;
import org.orrery.sql.session.SessionAccess;

/**
 * A transaction's pending checks of constraints, and its SET CONSTRAINTS. The rows that wait for
 * one thing, from whatever statements, are in one store, which may be in a file until the
 * transaction ends. Thread: the session's.
 */
public final class DeferredChecks {

  /** What rows wait for. Equal ones do the same with them. */
  private sealed interface Subject {}

  /** What has happened to keys; they are checked in this order. */
  enum Change {
    ADDED,
    REMOVED,
    REPLACED
  }

  private record Check(WatchedKey watched, Change change) implements Subject {}

  private record Firing(Trigger trigger) implements Subject {}

  /** A constraint trigger for one sort of rows. Equal ones fire alike. */
  public interface Trigger {

    /** The OID of the trigger. */
    int oid();

    /** Types of the values that it is fired with. */
    List<SqlType> types();

    /** Fires it with the values at a position of the first columns. */
    void fire(SessionAccess session, Vector[] columns, int position);
  }

  /**
   * Rows that wait. Those of a trigger end in a number that orders all firings.
   *
   * @param isAllNull whether they leave nothing to check, as when references are set to NULL
   */
  private record Pending(Subject subject, RowRanges rows, boolean isAllNull) {}

  /** Keys whose check is due: the new ones if they were added, otherwise the former ones. */
  record DueKeys(WatchedKey watched, Change change, RowRanges keys) {}

  /** A moment of the transaction, to go back to. Immutable. */
  public static final class State {
    private final List<Pending> pending;

    /** What SET CONSTRAINTS ALL said; null for nothing. */
    private final @Nullable Boolean all;

    /** What it said of constraints by OID since. */
    private final Map<Integer, Boolean> named;

    private State(List<Pending> pending, @Nullable Boolean all, Map<Integer, Boolean> named) {
      this.pending = pending;
      this.all = all;
      this.named = named;
    }
  }

  private static final State NONE = new State(List.of(), null, Map.of());

  /** The stores that further rows go to. */
  private final Map<Subject, RowStore> stores = new HashMap<>();

  private final OutlastingRows kept;
  private @Nullable LongVector firingNumbers;
  private long firingCount;
  private State state = NONE;

  public DeferredChecks() {
    this(new OutlastingRows());
  }

  DeferredChecks(OutlastingRows kept) {
    this.kept = kept;
  }

  /** The state to return to by {@link #restore}. */
  public State state() {
    return state;
  }

  /** Whether the state is that of a transaction's beginning. */
  @SuppressWarnings("ReferenceEquality") // Each change makes a new state.
  public boolean isBlank() {
    return state == NONE;
  }

  /** Undoes what happened since {@link #state}. */
  public void restore(State earlier) {
    state = earlier;
  }

  /** The transaction has ended. */
  public void clear() {
    state = NONE;
    stores.clear();
    kept.close();
  }

  /**
   * Whether a constraint waits for the transaction's end.
   *
   * @param isAtFirst whether it does unless SET CONSTRAINTS has said otherwise
   */
  public boolean isDeferred(int constraintOid, boolean isDeferrable, boolean isAtFirst) {
    if (!isDeferrable) {
      return false;
    }
    Boolean named = state.named.get(constraintOid);
    Boolean said = named == null ? state.all : named;
    return said == null ? isAtFirst : said;
  }

  /** SET CONSTRAINTS ALL. */
  void setAll(boolean isDeferred) {
    state = new State(state.pending, isDeferred, Map.of());
  }

  /** SET CONSTRAINTS of some. */
  void set(List<Integer> oids, boolean isDeferred) {
    var named = new HashMap<>(state.named);
    oids.forEach(oid -> named.put(oid, isDeferred));
    state = new State(state.pending, state.all, Map.copyOf(named));
  }

  /** Puts a constraint trigger off, for the values at a position of some columns. */
  public void add(Trigger trigger, Vector[] columns, int position, SpillFiles files) {
    if (firingNumbers == null) {
      firingNumbers = (LongVector) Vector.allocate(BuiltinTypes.INT8.kind(), Batch.ROWS_MAX);
    }
    firingNumbers.values()[position] = firingCount++;
    Vector[] numbered = Arrays.copyOf(columns, columns.length + 1);
    numbered[columns.length] = firingNumbers;
    add(
        new Firing(trigger),
        () -> Stream.concat(trigger.types().stream(), Stream.of(BuiltinTypes.INT8)).toList(),
        false,
        store -> {
          int _ = store.appendRow(numbered, position);
          kept.grown(store, files);
        });
  }

  /** Puts changes off. Checks do not look at what updates have made of keys. */
  void add(KeyChanges changes, SpillFiles files) {
    RowStore keys = KeyPieces.keys(changes);
    Change change =
        changes.before() == null
            ? Change.ADDED
            : changes.after() == null ? Change.REMOVED : Change.REPLACED;
    add(
        new Check(changes.watched(), change),
        keys::types,
        isAllNull(keys),
        store -> kept.append(store, keys, files));
  }

  private void add(
      Subject subject,
      Supplier<List<SqlType>> types,
      boolean isAllNull,
      Consumer<RowStore> append) {
    HeapGuard.requireAgain(HeapGuard.REQUEST_BYTES_MIN);
    // A store in which an append has failed may hold a part of a row, and takes no further ones.
    RowStore store = stores.remove(subject);
    int index = store == null ? -1 : indexOf(store);
    if (store == null || (index < 0 && !store.isFiled())) {
      // Rows that wait no more leave the heap, unless a savepoint has them.
      store = new RowStore(types.get());
    }
    int from = store.rowCount();
    append.accept(store);
    stores.put(subject, store);
    var pending = new ArrayList<>(state.pending);
    if (index < 0) {
      pending.add(new Pending(subject, RowRanges.of(null, store, from), isAllNull));
    } else {
      Pending earlier = pending.get(index);
      RowRanges rows = RowRanges.of(earlier.rows, store, from);
      pending.set(index, new Pending(subject, rows, isAllNull && earlier.isAllNull));
    }
    state = new State(pending, state.all, state.named);
  }

  private int indexOf(RowStore store) {
    int index = state.pending.size() - 1;
    while (index >= 0 && !state.pending.get(index).rows.store().equals(store)) {
      index--;
    }
    return index;
  }

  private static boolean isAllNull(RowStore keys) {
    for (int row = 0; row < keys.rowCount(); row++) {
      if (KeySet.nullCount(keys, row) < keys.types().size()) {
        return false;
      }
    }
    return true;
  }

  /** Whether nothing is put off. */
  public boolean isEmpty() {
    return state.pending.isEmpty();
  }

  /** Takes out the keys of the constraints that are due, in the order of their checks. */
  List<DueKeys> takeKeys(IntPredicate isDue) {
    var due = new ArrayList<DueKeys>();
    var left = new ArrayList<Pending>();
    for (Pending each : state.pending) {
      if (each.subject instanceof Check check && isDue.test(check.watched.constraintOid())) {
        due.add(new DueKeys(check.watched, check.change, each.rows));
      } else {
        left.add(each);
      }
    }
    state = new State(left, state.all, state.named);
    due.sort(Comparator.comparing(DueKeys::change));
    return due;
  }

  /** Takes out the triggers that are due and shows their rows, the oldest first. */
  void takeFirings(IntPredicate isDue, Visitor visitor) {
    var due = new PriorityQueue<DueFirings>(Comparator.comparingLong(DueFirings::number));
    var left = new ArrayList<Pending>();
    for (Pending each : state.pending) {
      if (each.subject instanceof Firing(Trigger trigger) && isDue.test(trigger.oid())) {
        due.add(new DueFirings(trigger, each.rows.reader()));
      } else {
        left.add(each);
      }
    }
    state = new State(left, state.all, state.named);
    for (DueFirings next = due.poll(); next != null; next = due.poll()) {
      visitor.visit(next.trigger, next.rows.columns(), next.rows.position(next.index));
      if (next.advance()) {
        due.add(next);
      }
    }
  }

  /** Is shown what a trigger is to be fired with. */
  interface Visitor {
    void visit(Trigger trigger, Vector[] columns, int position);
  }

  /** The rows for which a trigger is due, at the next of them. */
  private static final class DueFirings {
    private final Trigger trigger;
    private final RowRanges.Reader reader;
    private Batch rows;
    private int index;

    DueFirings(Trigger trigger, RowRanges.Reader reader) {
      this.trigger = trigger;
      this.reader = reader;
      this.rows = Objects.requireNonNull(reader.next());
    }

    long number() {
      return ((LongVector) rows.column(rows.columns().length - 1)).getLong(rows.position(index));
    }

    /** Goes to the next row; false when there is none. */
    boolean advance() {
      if (++index < rows.size()) {
        return true;
      }
      Batch next = reader.next();
      if (next != null) {
        rows = next;
        index = 0;
      }
      return next != null;
    }
  }

  /** Whether a foreign key or a constraint trigger has yet to look at changed rows of a table. */
  boolean concerns(Catalog catalog, int tableOid) {
    return state.pending.stream()
        .anyMatch(each -> !each.isAllNull && concerns(catalog, each.subject, tableOid));
  }

  private static boolean concerns(Catalog catalog, Subject subject, int tableOid) {
    return switch (subject) {
      case Check(WatchedKey watched, Change _) -> {
        ForeignKeyEntry key = catalog.foreignKey(watched.constraintOid());
        yield key != null
            && (watched.isReferenced() ? key.referencedOid() : key.tableOid()) == tableOid;
      }
      case Firing(Trigger trigger) -> {
        TriggerEntry entry = catalog.find(TriggerEntry.class, trigger.oid());
        yield entry != null && entry.tableOid() == tableOid;
      }
    };
  }
}
