package org.orrery.cluster.txn;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.orrery.base.error.Invariant;
import org.orrery.storage.mvcc.StagedRows;

/**
 * The savepoints of a transaction, and what to do when its work is undone. Each savepoint begins a
 * sub-transaction, whose number is greater than all before it; the first has 0.
 */
final class Savepoints {
  /** Savepoints released before storage is told, so that what it keeps of them stays little. */
  private static final int RELEASED_MAX = 64;

  /** An action to run when a sub-transaction is undone. */
  private record Undo(int sub, Runnable action) {}

  /** In the order of their sub-transactions. */
  private final List<Undo> undos = new ArrayList<>();

  /** Numbers of savepoints that may be rolled back to, in their order. */
  private final Deque<Integer> open = new ArrayDeque<>();

  /** Numbers of the fences that stand, ascending. They end in any order. */
  private final Deque<Integer> fences = new ArrayDeque<>(0);

  private int sub;
  private boolean isLate;

  /** The sub-transaction in which the innermost statement that may run again has begun. */
  private int statementSub = Integer.MAX_VALUE;

  /** How many were released since storage last joined what came after them. */
  private int releasedCount;

  /** The sub-transaction that writes now. */
  int sub() {
    return isLate ? StagedRows.LATE : sub;
  }

  /** A sub-transaction that the running statement's own rollbacks leave alone. */
  int ofStatement() {
    return Math.min(statementSub, sub);
  }

  /** Begins a statement that may run again; returns what {@link #endStatement} needs. */
  int beginStatement() {
    int around = statementSub;
    statementSub = sub;
    return around;
  }

  void endStatement(int around) {
    statementSub = around;
  }

  /** Has rows staged in {@link StagedRows#LATE} from now on, or no longer. */
  void setLate(boolean isLate) {
    this.isLate = isLate;
  }

  /** The sub-transaction whose rollback undoes what is done now, late or not. */
  int undoing() {
    return sub;
  }

  /** The newest fence, or savepoint that may be rolled back to; 0 without either. */
  int innermost() {
    return Math.max(open.isEmpty() ? 0 : open.getLast(), fences.isEmpty() ? 0 : fences.getLast());
  }

  /** How many savepoints may be rolled back to. */
  int depth() {
    return open.size();
  }

  /** Sets a fence and returns its number. */
  int addFence() {
    fences.addLast(++sub);
    return sub;
  }

  /** Removes one fence; returns what {@link #release} does. */
  boolean removeFence(int fence) {
    fences.removeLastOccurrence(fence);
    return countReleased();
  }

  /** Sets a savepoint and returns its number. */
  int add() {
    open.addLast(++sub);
    return sub;
  }

  /**
   * Releases a savepoint and all later ones.
   *
   * @return whether storage should now join the sub-transactions after {@link #innermost}
   */
  boolean release(int savepoint) {
    forgetFrom(savepoint);
    return countReleased();
  }

  private boolean countReleased() {
    releasedCount = (releasedCount + 1) % RELEASED_MAX;
    return releasedCount == 0;
  }

  /** Forgets the savepoints after one that is rolled back to. */
  void returnTo(int savepoint) {
    Invariant.check(savepoint >= 1 && savepoint <= sub, "number of a savepoint");
    forgetFrom(savepoint + 1);
  }

  private void forgetFrom(int savepoint) {
    while (!open.isEmpty() && open.getLast() >= savepoint) {
      open.removeLast();
    }
  }

  void onRollback(Runnable action) {
    undos.add(new Undo(sub, action));
  }

  /** Runs the actions of a sub-transaction and of all later ones, once. */
  void runUndos(int firstSub) {
    int from = undos.size();
    while (from > 0 && undos.get(from - 1).sub >= firstSub) {
      from--;
    }
    List<Undo> undone = undos.subList(from, undos.size());
    undone.forEach(each -> each.action.run());
    undone.clear();
  }
}
