package org.orrery.storage.mvcc;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.mvcc.StagedRows.Run;

/**
 * The runs of staged rows, as a stack that shares all but its top with the stack it was made from.
 * Each rollback to a savepoint leaves a run for good, so no step may copy them all. A second link
 * that leads further down finds a row's run in logarithmic time (Myers, "An applicative
 * random-access stack", 1983). Immutable.
 */
final class StagedRuns {

  /** Lies below all runs. */
  static final StagedRuns NONE = new StagedRuns();

  private final Run last;
  private final @Nullable StagedRuns before;
  private final StagedRuns jump;
  private final int count;
  private final int subMax;
  private final boolean hasLate;
  private final long hiddenRows;

  private StagedRuns() {
    this.last = new Run(0, Integer.MIN_VALUE, 0);
    this.before = null;
    this.jump = this;
    this.count = 0;
    this.subMax = Integer.MIN_VALUE;
    this.hasLate = false;
    this.hiddenRows = 0;
  }

  private StagedRuns(StagedRuns before, Run last) {
    StagedRuns far = before.jump;
    this.last = last;
    this.before = before;
    this.jump = before.count - far.count == far.count - far.jump.count ? far.jump : before;
    this.count = before.count + 1;
    this.subMax = Math.max(before.subMax, last.sub());
    this.hasLate = before.hasLate || last.sub() == StagedRows.LATE;
    this.hiddenRows =
        before.hiddenRows + (last.sub() == StagedRows.HIDDEN ? last.end() - before.last.end() : 0);
  }

  /** These runs as they are, oldest first. */
  static StagedRuns of(Iterable<Run> runs) {
    return NONE.withAll(runs);
  }

  private StagedRuns withAll(Iterable<Run> runs) {
    StagedRuns all = this;
    for (Run run : runs) {
      all = new StagedRuns(all, run);
    }
    return all;
  }

  boolean isEmpty() {
    return count == 0;
  }

  /** Whether a run is of {@link StagedRows#LATE}. Each read of a kept snapshot asks. */
  boolean hasLate() {
    return hasLate;
  }

  /** The rows that rollbacks to savepoints have undone. */
  long hiddenRows() {
    return hiddenRows;
  }

  Run last() {
    return last;
  }

  /** All but the last. */
  StagedRuns before() {
    return before == null ? this : before;
  }

  /** Number of the last run's first row. */
  long start() {
    return before().last.end();
  }

  /** These and one more, which prolongs the last if it can; sealed rows keep runs of their own. */
  StagedRuns with(Run run, long sealedRows) {
    return last.sub() == run.sub() && last.end() != sealedRows
        ? new StagedRuns(before(), new Run(run.end(), run.sub(), last.firstIndex()))
        : new StagedRuns(this, run);
  }

  /**
   * These runs after a change of their sub-transactions.
   *
   * @param firstSub the change leaves runs of earlier ones as they are
   */
  StagedRuns changed(int firstSub, UnaryOperator<Run> change, long sealedRows) {
    var taken = new ArrayDeque<Run>();
    StagedRuns next = takeWhile(each -> each.subMax >= firstSub, taken);
    for (Run run : taken) {
      next = next.with(change.apply(run), sealedRows);
    }
    return next;
  }

  /** The same rows, with a run that ends before {@code row}. */
  StagedRuns splitAt(long row) {
    var taken = new ArrayDeque<Run>();
    StagedRuns kept = takeWhile(each -> each.last.end() > row, taken);
    if (!taken.isEmpty() && kept.last.end() < row) {
      taken.addFirst(new Run(row, taken.getFirst().sub(), taken.getFirst().firstIndex()));
    }
    return kept.withAll(taken);
  }

  /** Oldest first. */
  List<Run> toList() {
    var taken = new ArrayDeque<Run>();
    StagedRuns _ = takeWhile(_ -> true, taken);
    return List.copyOf(taken);
  }

  private StagedRuns takeWhile(Predicate<StagedRuns> isTaken, Deque<Run> taken) {
    StagedRuns rest = this;
    while (!rest.isEmpty() && isTaken.test(rest)) {
      taken.addFirst(rest.last);
      rest = rest.before();
    }
    return rest;
  }

  /** The runs up to the one that has a row; all when none has it. */
  StagedRuns through(long row) {
    StagedRuns at = this;
    while (at.count > 1 && at.start() > row) {
      at = at.jump.last.end() > row && !at.jump.isEmpty() ? at.jump : at.before();
    }
    return at;
  }
}
