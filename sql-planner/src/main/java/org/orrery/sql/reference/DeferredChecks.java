package org.orrery.sql.reference;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.exec.KeyChanges;
import org.orrery.sql.exec.plan.WatchedKey;
import org.orrery.sql.exec.rows.RowStore;

/**
 * A transaction's pending checks of constraints, and its SET CONSTRAINTS. Thread: the session's.
 */
public final class DeferredChecks {

  /** Changes to check, the newest first. */
  private record Pending(KeyChanges changes, @Nullable Pending before) {}

  /** A constraint trigger that has yet to fire, the newest first. */
  private record Firing(int constraintOid, Runnable firing, @Nullable Firing before) {}

  /**
   * A moment of the transaction, to go back to.
   *
   * @param all what SET CONSTRAINTS ALL said; null for nothing
   * @param named what it said of constraints by OID since
   */
  public record State(
      @Nullable Pending pending,
      @Nullable Firing firings,
      @Nullable Boolean all,
      Map<Integer, Boolean> named) {}

  private static final State NONE = new State(null, null, null, Map.of());

  private State state = NONE;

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

  /** Puts a constraint trigger off. */
  public void add(int constraintOid, Runnable firing) {
    HeapGuard.requireAgain(HeapGuard.REQUEST_BYTES_MIN);
    state =
        new State(
            state.pending,
            new Firing(constraintOid, firing, state.firings),
            state.all,
            state.named);
  }

  /** Takes out the triggers that are due, the oldest first. */
  List<Runnable> takeFirings(IntPredicate isDue) {
    var due = new ArrayList<Runnable>();
    var kept = new ArrayList<Firing>();
    for (Firing each = state.firings; each != null; each = each.before) {
      if (isDue.test(each.constraintOid)) {
        due.add(each.firing);
      } else {
        kept.add(each);
      }
    }
    Firing left = null;
    for (Firing each : kept.reversed()) {
      left = new Firing(each.constraintOid, each.firing, left);
    }
    state = new State(state.pending, left, state.all, state.named);
    return due.reversed();
  }

  /** SET CONSTRAINTS ALL. */
  void setAll(boolean isDeferred) {
    state = new State(state.pending, state.firings, isDeferred, Map.of());
  }

  /** SET CONSTRAINTS of some. */
  void set(List<Integer> oids, boolean isDeferred) {
    var named = new HashMap<>(state.named);
    oids.forEach(oid -> named.put(oid, isDeferred));
    state = new State(state.pending, state.firings, state.all, Map.copyOf(named));
  }

  /** Puts changes off. */
  void add(KeyChanges changes) {
    HeapGuard.requireAgain(HeapGuard.REQUEST_BYTES_MIN);
    state = new State(new Pending(changes, state.pending), state.firings, state.all, state.named);
  }

  /** Whether nothing is put off. */
  public boolean isEmpty() {
    return state.pending == null && state.firings == null;
  }

  /** Takes out those changes that are due, the oldest first. */
  List<KeyChanges> take(Predicate<KeyChanges> isDue) {
    var due = new ArrayList<KeyChanges>();
    var kept = new ArrayList<KeyChanges>();
    for (Pending each = state.pending; each != null; each = each.before) {
      (isDue.test(each.changes) ? due : kept).add(each.changes);
    }
    Collections.reverse(due);
    Collections.reverse(kept);
    Pending pending = null;
    for (KeyChanges each : kept) {
      pending = new Pending(each, pending);
    }
    state = new State(pending, state.firings, state.all, state.named);
    return due;
  }

  /** Whether a foreign key or a constraint trigger has yet to look at changed rows of a table. */
  boolean concerns(Catalog catalog, int tableOid) {
    for (Pending each = state.pending; each != null; each = each.before) {
      WatchedKey watched = each.changes.watched();
      ForeignKeyEntry key = catalog.foreignKey(watched.constraintOid());
      if (key != null
          && (watched.isReferenced() ? key.referencedOid() : key.tableOid()) == tableOid
          && !isAllNull(each.changes)) {
        return true;
      }
    }
    for (Firing each = state.firings; each != null; each = each.before) {
      TriggerEntry trigger = catalog.find(TriggerEntry.class, each.constraintOid);
      if (trigger != null && trigger.tableOid() == tableOid) {
        return true;
      }
    }
    return false;
  }

  /** Whether changes leave nothing to check, as when references are set to NULL. */
  private static boolean isAllNull(KeyChanges changes) {
    RowStore keys =
        Objects.requireNonNull(changes.before() == null ? changes.after() : changes.before());
    return IntStream.range(0, keys.rowCount())
        .allMatch(row -> KeySet.nullCount(keys, row) == keys.types().size());
  }
}
