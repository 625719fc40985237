package org.orrery.sql.exec.operator;

import java.util.BitSet;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ColumnUse;
import org.orrery.sql.exec.DeferredInput;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.DifferentRows;
import org.orrery.sql.exec.eval.Subplans;
import org.orrery.sql.exec.eval.SubqueryLists;
import org.orrery.sql.exec.join.JoinCandidates;
import org.orrery.sql.exec.join.JoinPairs;
import org.orrery.sql.exec.join.RowsByKey;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowLists;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.spool.SpoolOperator;
import org.orrery.sql.exec.stream.FlatLateral;
import org.orrery.sql.exec.stream.RunsInTurn;

/**
 * Joins each left row with all right rows. An independent right input is kept; a dependent one runs
 * again for each left row.
 */
final class NestedLoopOperator implements Operator {

  /** Few runs are not worth finding out whether they may be shared. */
  private static final int RUNS_BEFORE_REMEMBERING = 32;

  /** With fewer left rows, or fewer pairs, an index of the right rows costs more than it saves. */
  private static final int LEFT_ROWS_BEFORE_INDEX = 4;

  private static final int PAIRS_BEFORE_INDEX = 2_000;

  private final PhysicalPlan.NestedLoop join;
  private final OperatorFactory factory;
  private final Operator left;

  /** The left rows with the columns that the condition reads; null where all are read. */
  private final @Nullable DeferredInput tested;

  private final @Nullable SharedLoop shared;
  private final JoinPairs pairs;
  private final JoinPairs.RightCursor unmatched = new JoinPairs.RightCursor();
  private final List<SqlType> rightTypes;
  private final QueryMemory.Share memory;

  /** The right rows of all left ones, where they are found by keys. */
  private final @Nullable RowsByKey byKey;

  /** The same where each left row has at most one, the first of its keys. */
  private final Subplans.@Nullable Firsts firstRows;

  /** What narrows independent right rows, once that pays and if the condition has a clue. */
  private JoinCandidates.@Nullable Cursor candidates;

  private boolean hasLookedForClue;

  /** Whether {@link #right} belongs to others: it serves all runs of the join, or all readers. */
  private boolean isRightKept;

  /** Whether the {@link #candidates} hold nothing of an outer row. */
  private boolean isIndexFixed;

  private long leftRowCount;

  private int @Nullable [] keys;
  private @Nullable RowStore right;
  private @Nullable Batch leftBatch;
  private @Nullable DifferentRows different;
  private boolean isStarted;
  private int leftIndex;
  private int rightRow;

  /** See {@link ExecutionContext#isOutdated}. */
  private boolean isOutdated;

  /** A run's error, until the rows before it were passed on: LIMIT may never get to it. */
  private @Nullable OrreryException held;

  /** The right input for the current left row. */
  private @Nullable Operator run;

  private long runCount;
  private long rejectedByClosedRuns;
  private @Nullable RememberedRuns remembered;

  /** The current left row's right rows: from {@link #run}, or as they are remembered. */
  private Supplier<@Nullable Batch> running = () -> null;

  /** The batch of {@link #running} within which the pairs became full, and its next row. */
  private @Nullable Batch runBatch;

  private int runIndex;

  /** The right rows of many left rows at once, where each has few. */
  private final SubqueryLists lists;

  /** The lists that are being paired, and which of them the current left row has. */
  private @Nullable RowLists listed;

  private int listIndex;

  /** Gives all rows in the place of this loop, for a reader that needs no order. */
  private @Nullable Operator inTurn;

  /** Stands between a LATERAL and such a reader otherwise. */
  private @Nullable RunsInTurn byRuns;

  /** Gives the rows of a LATERAL that only splits values, without runs. */
  private final @Nullable Operator split;

  private @Nullable Supplier<ColumnUse> use;

  /** A join of the left rows of {@code left}, which it closes. */
  NestedLoopOperator(PhysicalPlan.NestedLoop join, OperatorFactory factory, Operator left) {
    this(join, factory, left, null);
  }

  /** The same for one of several readers, if they have the right rows in common. */
  NestedLoopOperator(
      PhysicalPlan.NestedLoop join,
      OperatorFactory factory,
      Operator left,
      @Nullable SharedLoop shared) {
    this.shared = shared;
    this.join = join;
    this.factory = factory;
    this.left = left;
    this.memory = factory.context().memory().share("A nested loop");
    this.rightTypes = join.right().types();
    this.byKey =
        isCorrelated() && join.right() instanceof PhysicalPlan.KeyedRows keyed
            ? factory.keyed(keyed)
            : null;
    this.firstRows =
        isCorrelated() ? factory.firsts(join.right(), join.correlation(), false) : null;
    this.lists =
        new SubqueryLists(
            factory,
            factory.context(),
            join.right(),
            join.correlation(),
            join.kind().givesPairs() ? Subplans.Need.ALL_ROWS : Subplans.Need.FIRST_ROWS);
    Expr condition = join.condition();
    BitSet read = condition == null ? null : Exprs.inputSet(List.of(condition));
    this.tested = read == null || isCorrelated() ? null : new DeferredInput(left, () -> read);
    this.pairs =
        new JoinPairs(
            join.kind(),
            join.left().types(),
            join.right().types(),
            condition == null ? null : factory.expressions().compile(condition),
            read,
            this::completeLeft);
    pairs.keepLeftOrder();
    this.split = isCorrelated() ? new FlatLateral(join, new LeftRows(), factory).split() : null;
  }

  /** The left rows as this loop reads them. It rewinds and closes their operator itself. */
  private final class LeftRows implements Operator {
    @Override
    public @Nullable Batch next() {
      Batch rows = byRuns == null ? left.next() : byRuns.nextInput();
      return different == null ? rows : different.of(rows);
    }

    @Override
    public boolean rewind() {
      return true;
    }

    @Override
    public void close() {}
  }

  /** A join that {@link Pipelines#expands}, for one of several readers: each binds its own rows. */
  static Operator ofReader(PhysicalPlan.NestedLoop join, ExecutionContext context, Operator left) {
    ExecutionContext own = context.ofReader();
    var loop = new NestedLoopOperator(join, new OperatorFactory(own), left);
    return new Operator() {
      @Override
      public @Nullable Batch next() {
        return loop.next();
      }

      @Override
      public void readLate(Needs needs) {
        loop.readLate(needs);
      }

      @Override
      public void readOnly(Supplier<ColumnUse> use) {
        loop.readOnly(use);
      }

      @Override
      public void close() {
        try (own) {
          loop.close();
        }
      }
    };
  }

  @Override
  public void readLate(Needs needs) {
    different = needs == Needs.DIFFERENT_ROWS ? new DifferentRows() : null;
    if (needs == Needs.ROWS && !isStarted && inTurn == null && byRuns == null) {
      inTurn = new FlatLateral(join, left, factory).inTurn();
      // EXPLAIN ANALYZE counts the runs of a LATERAL.
      if (inTurn == null && isCorrelated() && factory.context().measures() == null) {
        byRuns = new RunsInTurn(left, this::shape);
        left.readLate(needs);
      }
    }
  }

  @Override
  public void readOnly(Supplier<ColumnUse> newUse) {
    use = newUse;
    if (split != null) {
      split.readOnly(newUse);
    }
  }

  /** A search by terms need not read the long values in which an index has found them. */
  private void narrow(Operator search) {
    Supplier<ColumnUse> ofPairs = use;
    if (ofPairs != null
        && join.right() instanceof PhysicalPlan.TableScan scan
        && !scan.indexes().asked().terms().isEmpty()) {
      Expr condition = join.condition();
      BitSet asked = condition == null ? new BitSet() : Exprs.inputSet(List.of(condition));
      int width = join.left().types().size();
      search.readOnly(
          () ->
              ColumnUse.of(ofPairs.get().and(asked).read().get(width, width + rightTypes.size())));
    }
  }

  private RunsInTurn.@Nullable Shape shape() {
    Expr condition = join.condition();
    if (!Plans.isPure(join.right())
        || !factory.keepsScanValues(join.right())
        || (condition != null && !Exprs.hasNoTrace(condition))) {
      return null;
    }
    int width = join.left().types().size();
    var read = new TreeSet<>(Plans.outerColumns(join.right(), join.correlation()));
    read.addAll(condition == null ? List.of() : Exprs.inputs(condition));
    return new RunsInTurn.Shape(List.copyOf(read.headSet(width)), width, join.types());
  }

  private boolean isCorrelated() {
    return join.correlation() >= 0;
  }

  @Override
  public @Nullable Batch next() {
    return inTurn != null
        ? inTurn.next()
        : byRuns == null ? nextPairs() : byRuns.next(this::nextPairs);
  }

  private @Nullable Batch nextPairs() {
    isStarted = true;
    if (split != null) {
      return split.next();
    }
    while (true) {
      factory.context().checkCancelled();
      if (leftBatch == null) {
        if (held != null) {
          throw held;
        }
        leftBatch =
            tested != null ? tested.next() : byRuns == null ? left.next() : byRuns.nextInput();
        if (different != null) {
          completeLeft();
          leftBatch = different.of(leftBatch);
        }
        leftIndex = 0;
        rightRow = 0;
        pairs.startLeft();
        isOutdated = isCorrelated() && factory.context().beginRuns(join.right());
      }
      Batch batch = leftBatch;
      if (batch == null) {
        return isCorrelated() ? null : pairs.finishRight(independentRight(), unmatched);
      }
      boolean isDone = held != null || (isCorrelated() ? collectUntilError(batch) : collect(batch));
      Batch output = pairs.flush();
      if (output != null) {
        return output;
      }
      if (isDone) {
        if (run != null) {
          run.close();
          factory.context().leaveOuter(join.correlation());
        }
        Batch rest = pairs.finishLeft(held == null ? batch : batch.range(0, leftIndex));
        leftBatch = null;
        if (rest != null) {
          return rest;
        }
      }
    }
  }

  private void completeLeft() {
    if (tested != null && leftBatch != null) {
      var _ = tested.complete(leftBatch, null);
    }
  }

  private RowStore independentRight() {
    if (right == null) {
      RowStore kept = shared != null ? shared.rows() : factory.builds().rightRows(join);
      isRightKept = kept != null;
      right = kept != null ? kept : SpoolOperator.readAll(factory, join.right(), memory);
    }
    return right;
  }

  /** Like the other; {@link #rightRow} is then one more than the row's number. */
  private boolean collect(Batch batch, RowsByKey found, int[] keys) {
    while (leftIndex < batch.size()) {
      int row = rightRow == 0 ? found.first(keys[leftIndex]) : rightRow - 1;
      while (row != RowsByKey.NONE) {
        if (pairs.isFull()) {
          rightRow = row + 1;
          return false;
        }
        pairs.add(batch, batch.position(leftIndex), found.rows(), row);
        row = found.next(row);
      }
      leftIndex++;
      rightRow = 0;
    }
    return true;
  }

  /** Like {@link #collect(Batch)}, for right rows that depend on the left row. */
  private boolean collectUntilError(Batch batch) {
    try {
      return isOutdated ? collectRuns(batch) : collectDependent(batch);
    } catch (OrreryException e) {
      if (leftIndex == 0
          || !ValueErrors.isOfValue(e)
          || !Plans.isPure(join.right())
          || Plans.has(join.right(), PhysicalPlan.Spool.class::isInstance)) {
        throw e;
      }
      held = e;
      return true;
    }
  }

  private boolean collectDependent(Batch batch) {
    if (byKey != null && leftIndex == 0 && rightRow == 0 && runBatch == null) {
      keys = byKey.find(join.correlation(), batch, batch.selection(), batch.size(), lists);
    }
    if (byKey != null && keys != null) {
      return collect(batch, byKey, keys);
    }
    if (listed == null && collectFirst(batch)) {
      return true;
    }
    Subplans.Lists known =
        listed == null && runBatch == null && leftIndex < batch.size()
            ? lists.forBatch(batch.size())
            : null;
    if (known != null) {
      // Costly functions are left to single runs until remembering these has proved useless.
      boolean isBetter =
          known.looksUp()
              || known.isCheap()
              || (join.left() instanceof PhysicalPlan.SystemScan scan && scan.source().isOfCalls())
              || (runCount >= RUNS_BEFORE_REMEMBERING && remembered == null);
      listed = isBetter ? known.of(batch, leftIndex) : null;
      listIndex = 0;
    }
    return listed == null ? collectRuns(batch) : collect(batch, listed);
  }

  /** Like {@link #collect(Batch)}, for the left rows that have these lists. */
  private boolean collect(Batch batch, RowLists found) {
    for (; listIndex < found.count(); listIndex++, leftIndex++) {
      for (; rightRow < found.size(listIndex); rightRow++) {
        if (pairs.isFull()) {
          return false;
        }
        pairs.add(
            batch, batch.position(leftIndex), found.rows(), found.start(listIndex) + rightRow);
      }
      rightRow = 0;
    }
    listed = null;
    return leftIndex == batch.size();
  }

  /** Pairs a whole batch that was just begun with first rows; false when that is not possible. */
  private boolean collectFirst(Batch batch) {
    Subplans.Found found =
        firstRows == null || leftIndex > 0 || runBatch != null ? null : firstRows.find(batch);
    if (found == null) {
      return false;
    }
    for (; leftIndex < batch.size(); leftIndex++) {
      if (found.numbers()[leftIndex] >= 0) {
        pairs.add(batch, batch.position(leftIndex), found.rows(), found.numbers()[leftIndex]);
      }
    }
    return true;
  }

  /** Collects pairs until they fill a batch or the left batch ends; true at the end. */
  private boolean collect(Batch batch) {
    RowStore rows = independentRight();
    if (leftIndex == 0 && rightRow == 0) {
      begin(batch, rows);
    }
    if (candidates != null) {
      return collect(batch, rows, candidates);
    }
    while (leftIndex < batch.size()) {
      int position = batch.position(leftIndex);
      factory.context().checkCancelled();
      for (; rightRow < rows.rowCount() && !pairs.isDecided(position); rightRow++) {
        if (pairs.isFull()) {
          return false;
        }
        pairs.add(batch, position, rows, rightRow);
      }
      leftIndex++;
      rightRow = 0;
    }
    return true;
  }

  private void begin(Batch batch, RowStore rows) {
    leftRowCount += batch.size();
    if (!hasLookedForClue
        && leftRowCount >= LEFT_ROWS_BEFORE_INDEX
        && leftRowCount * rows.rowCount() >= PAIRS_BEFORE_INDEX) {
      hasLookedForClue = true;
      JoinCandidates index = JoinCandidates.of(join, rows, factory);
      if (index != null) {
        memory.set((isRightKept ? 0 : rows.retainedBytes()) + index.retainedBytes());
        isIndexFixed = index.isFixed();
        candidates = index.cursor(factory.expressions(), join.kind(), null);
      }
    }
    if (candidates != null) {
      candidates.begin(batch, batch.selection(), batch.size());
    }
  }

  /** Like {@link #collect(Batch)}; {@link #rightRow} is 1 once a left row is begun. */
  private boolean collect(Batch batch, RowStore rows, JoinCandidates.Cursor cursor) {
    for (; leftIndex < batch.size(); leftIndex++) {
      int position = batch.position(leftIndex);
      if (rightRow == 0) {
        cursor.start(position, 0);
        rightRow = 1;
      }
      while (!pairs.isDecided(position)) {
        if (pairs.isFull()) {
          return false;
        }
        int row = cursor.next();
        if (row < 0) {
          break;
        }
        pairs.add(batch, position, rows, row);
      }
      rightRow = 0;
    }
    return true;
  }

  /** Like {@link #collect(Batch)}, with a run of the right input for each left row. */
  private boolean collectRuns(Batch batch) {
    var rows = new RowStore(rightTypes);
    for (; leftIndex < batch.size(); leftIndex++) {
      int position = batch.position(leftIndex);
      if (runBatch == null) {
        running = rowsOf(batch, position);
      }
      Batch found = runBatch == null ? running.get() : runBatch;
      for (; found != null && !pairs.isDecided(position); found = running.get()) {
        if (runIndex == 0 && pairs.takesAll(position, found)) {
          runBatch = found;
          runIndex = pairs.addAll(batch, position, found) ? found.size() : 0;
          return false;
        }
        int next = rows.rowCount();
        for (; runIndex < found.size(); runIndex++) {
          if (pairs.isFull()) {
            runBatch = found;
            return false;
          }
          if (next == rows.rowCount()) {
            rows.append(found, runIndex, Math.min(found.size() - runIndex, pairs.room()));
          }
          pairs.add(batch, position, rows, next++);
        }
        runIndex = 0;
      }
      runBatch = null;
      runIndex = 0;
    }
    return true;
  }

  private Supplier<@Nullable Batch> rowsOf(Batch batch, int position) {
    factory.context().checkCancelled();
    if (byKey != null && byKey.haveKeysRepeated()) {
      runCount = Math.max(runCount, RUNS_BEFORE_REMEMBERING - 1);
    }
    if (++runCount == RUNS_BEFORE_REMEMBERING && factory.keepsScanValues(join.right())) {
      remembered = RememberedRuns.of(join, memory);
    }
    if (remembered != null && (isOutdated || !remembered.pays())) {
      remembered = null;
      memory.set(0);
    }
    return remembered == null
        ? startRun(batch, position)::next
        : remembered.start(batch, position, () -> startRun(batch, position));
  }

  private Operator startRun(Batch batch, int position) {
    factory.context().bindOuter(join.correlation(), batch, position);
    if (run == null
        || isOutdated
        || !factory.context().reruns(join.right()).mayRewind()
        || !run.rewind()) {
      closeRun();
      run = factory.create(join.right());
      narrow(run);
    }
    return run;
  }

  /** How many rows the scans of a dependent right input have read in vain. */
  long rejectedByRuns() {
    return rejectedByClosedRuns + (run == null ? 0 : run.rejectedCount());
  }

  private void closeRun() {
    if (run != null) {
      rejectedByClosedRuns += run.rejectedCount();
      run.close();
      run = null;
    }
  }

  @Override
  public boolean rewind() {
    if (held != null || (split != null && !split.rewind())) {
      return false;
    }
    isStarted = false;
    leftBatch = null;
    listed = null;
    runBatch = null;
    runIndex = 0;
    inTurn = null;
    byRuns = null;
    if (!isRightKept || (candidates != null && !isIndexFixed)) {
      forgetRight();
    }
    return !join.kind().keepsRight() && left.rewind();
  }

  /** Frees what was read of the right input, which may depend on rows around the join. */
  private void forgetRight() {
    if (right != null && !isRightKept) {
      right.close();
    }
    right = null;
    candidates = null;
    hasLookedForClue = false;
    leftRowCount = 0;
    remembered = null;
    runCount = 0;
    memory.close();
  }

  @Override
  public void close() {
    if (run != null) {
      closeRun();
      factory.context().leaveOuter(join.correlation());
    }
    if (split != null) {
      split.close();
    }
    left.close();
    forgetRight();
  }
}
