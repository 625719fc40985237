package org.orrery.sql.routine.trigger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.pgcatalog.KeyTrigger;

/** The AFTER triggers that a statement has yet to fire, in order, and its transition tables. */
final class TriggerQueue {

  /** Instead of a range of rows. */
  private static final int STATEMENT = -1;

  /** What a statement does to a relation. */
  record Action(int relationOid, Event event) {}

  /** The transition tables: the rows that were there, and the rows that are there now. */
  record Rows(RowStore former, RowStore now) {

    /** Adds rows; a store takes the first columns of a batch. */
    void add(@Nullable Batch formerRows, @Nullable Batch newRows) {
      if (formerRows != null) {
        former.append(formerRows);
      }
      if (newRows != null) {
        now.append(newRows);
      }
    }
  }

  /** The triggers for some rows that a relation has kept, or its triggers for the statement. */
  private record Entry(FiringTriggers triggers, Action action, int from, int to) {}

  private final List<Entry> entries = new ArrayList<>();

  /** For each action the place of the entry for its statement that counts: the last one. */
  private final Map<Action, Integer> ends = new HashMap<>();

  private final Set<Action> begun = new HashSet<>();
  private final Map<Action, Rows> transitions = new HashMap<>();
  private final List<RowStore> stores = new ArrayList<>();
  private final QueryMemory memory;

  TriggerQueue(QueryMemory memory) {
    this.memory = memory;
  }

  /** A store for rows that triggers will see, which lasts until {@link #close}. */
  RowStore newRows(List<SqlType> types) {
    var rows = new RowStore(types, memory.heapShare("A trigger"));
    stores.add(rows);
    return rows;
  }

  /** Frees the rows. */
  void close() {
    stores.forEach(RowStore::close);
  }

  /** Returns what takes the queue back to its present state, any number of times. */
  Runnable mark() {
    // Of the entries only the last can change. A deep cascade has many, and a mark for each step.
    int settled = Math.max(0, entries.size() - 1);
    List<Entry> last = List.copyOf(entries.subList(settled, entries.size()));
    Map<Action, Integer> ended = Map.copyOf(ends);
    Set<Action> fired = Set.copyOf(begun);
    Map<Action, int[]> counts = new HashMap<>();
    transitions.forEach(
        (action, rows) ->
            counts.put(action, new int[] {rows.former.rowCount(), rows.now.rowCount()}));
    return () -> {
      entries.subList(settled, entries.size()).clear();
      entries.addAll(last);
      ends.clear();
      ends.putAll(ended);
      begun.retainAll(fired);
      transitions.replaceAll(
          (action, rows) -> {
            int[] kept = counts.getOrDefault(action, new int[2]);
            return new Rows(first(rows.former, kept[0]), first(rows.now, kept[1]));
          });
    };
  }

  /** The first rows of a store, in its place. */
  private RowStore first(RowStore rows, int count) {
    RowStore first = newRows(rows.types());
    for (int row = 0; row < count; row++) {
      int _ = first.appendRow(rows.pageOf(row), RowStore.positionOf(row));
    }
    rows.close();
    stores.remove(rows);
    return first;
  }

  /** Whether the statement does something for the first time, so that BEFORE triggers fire. */
  boolean begin(Action action) {
    return begun.add(action);
  }

  /** The transition tables of an action. */
  Rows transitions(Action action, List<SqlType> types) {
    return transitions.computeIfAbsent(action, _ -> new Rows(newRows(types), newRows(types)));
  }

  /** Queues the triggers for the kept rows from number {@code from} to before {@code to}. */
  void addRows(FiringTriggers triggers, Action action, int from, int to) {
    if (from == to) {
      return;
    }
    Entry last = entries.isEmpty() ? null : entries.getLast();
    if (last != null && last.equals(new Entry(triggers, action, last.from, from))) {
      entries.set(entries.size() - 1, new Entry(triggers, action, last.from, to));
    } else {
      entries.add(new Entry(triggers, action, from, to));
    }
  }

  /** Queues the triggers for the statement. They fire once, behind the last rows of the action. */
  void addStatement(FiringTriggers triggers, Action action) {
    ends.put(action, entries.size());
    entries.add(new Entry(triggers, action, STATEMENT, STATEMENT));
  }

  /**
   * Fires the row triggers at the head of the queue whose names come before those of foreign keys'
   * triggers. The first other trigger ends this, so that triggers keep their order.
   */
  void fireBeforeKeys() {
    for (int i = 0; i < entries.size() && !isEnd(i); i++) {
      Entry each = entries.get(i);
      if (each.to != STATEMENT
          && !each.triggers.fireRows(each.action.event, each.from, each.to, KeyTrigger::isBefore)) {
        return;
      }
    }
  }

  /** Fires what is queued. */
  void fire() {
    for (int i = 0; i < entries.size(); i++) {
      Entry each = entries.get(i);
      if (isEnd(i)) {
        each.triggers.fireStatement(TriggerEntry.Timing.AFTER, each.action.event);
      } else if (each.to != STATEMENT) {
        boolean _ = each.triggers.fireRows(each.action.event, each.from, each.to, _ -> true);
      }
    }
    entries.clear();
    ends.clear();
  }

  private boolean isEnd(int place) {
    return ends.getOrDefault(entries.get(place).action, -1) == place;
  }
}
