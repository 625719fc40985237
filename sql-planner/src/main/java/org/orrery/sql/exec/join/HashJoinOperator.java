package org.orrery.sql.exec.join;

import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ColumnUse;
import org.orrery.sql.exec.DeferredInput;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.storage.api.DerivedValues;

/**
 * Joins left rows with the rows of a {@link JoinBuild} that have equal keys. Several operators may
 * share the build, each with a part of the left rows.
 *
 * <p>Rows that may be partners by one of several keys are in a table for each of these. A pair
 * counts for the first table that finds it.
 */
public final class HashJoinOperator implements Operator {

  /** Where one partner decides a left row, so many are tested for all rows before any others. */
  private static final int FIRST_PARTNERS = 4;

  /** So many kept rows are tested in layers sooner than in pairs up to the first partner. */
  private static final int TESTED_ROWS_MAX = 16;

  /** The groups of a smaller join come in the order of its left rows, as people expect. */
  private static final int ROWS_BEFORE_LAYERS = 8 * Batch.ROWS_MAX;

  /** The pairs of fewer left rows are better gathered into whole batches. */
  private static final int LAYER_ROWS_MIN = 128;

  private final JoinBuild build;
  private final boolean isOneEnough;

  /** Whether a semi or anti join may go on with rows that have a partner, which saves copies. */
  private final boolean testsAllPartners;

  private final boolean decidesRight;
  private final @Nullable UndecidedRows undecided;
  private final Operators factory;
  private final List<JoinTable> tables;
  private final JoinTable.Finder[] finders;
  private final int[] foundCounts;
  private final JoinCandidates.@Nullable Cursor candidates;
  private final JoinPairs pairs;
  private final @Nullable Evaluator residual;
  private final BitSet read;
  private final @Nullable BitSet wanted;

  /** The columns of a pair that the residual reads; null without one. */
  private final @Nullable BitSet tested;

  private final @Nullable SinglePartners single;
  private final JoinPairs.RightCursor unmatched = new JoinPairs.RightCursor();
  private final IntFunction<Operator> leftOfTable;

  /** How many tables find the partners in one reading of the left rows: all, or one. */
  private final int tablesAReading;

  private @Nullable Operator left;

  /** The rows of {@link #left}, of which only the keys are read at first. */
  private @Nullable DeferredInput keyed;

  private boolean isDeferring;
  private @Nullable Batch leftBatch;
  private boolean isProbed;
  private boolean isLast;

  /** Null unless the reader reads late. */
  private @Nullable Needs needs;

  private long leftRowCount;

  /**
   * Gives a left batch once with each of its runs' first partners, then with the second, and so on.
   */
  private @Nullable SinglePartners layers;

  private boolean isLayered;
  private int firstTable;
  private int table;
  private int index;
  private int chain = JoinTable.NONE;

  /** The place of {@link #chain} among its left row's candidates. */
  private int partner;

  /** This pass over the left batch takes the candidates at these places, from and up to. */
  private int partnersSkipped;

  private int partnersTried;
  private boolean hasMorePartners;

  /** Whether {@link #candidates} may have more rows for the current left row. */
  private boolean hasCandidates;

  /** All right rows before this one have a partner. */
  private int firstUnmatched;

  /**
   * An operator that reads the left rows once, or once for each table.
   *
   * @param leftOfTable starts the left rows, of which a table's partners are enough if {@code
   *     isOneByOne}
   * @param wanted the output columns that are read, while others may be null; null for all
   */
  public HashJoinOperator(
      JoinBuild build,
      Operators factory,
      IntFunction<Operator> leftOfTable,
      boolean isOneByOne,
      @Nullable BitSet wanted) {
    this.build = build;
    this.wanted = wanted;
    this.factory = factory;
    this.leftOfTable = leftOfTable;
    this.tables = build.tables();
    this.tablesAReading = isOneByOne ? 1 : tables.size();
    this.finders = tables.stream().map(JoinTable::finder).toArray(JoinTable.Finder[]::new);
    this.foundCounts = new int[finders.length];
    PhysicalPlan.HashJoin join = build.join();
    this.residual = join.residual() == null ? null : factory.expressions().compile(join.residual());
    this.tested = join.residual() == null ? null : Exprs.inputSet(List.of(join.residual()));
    this.read = read(join, wanted, tested);
    this.pairs =
        new JoinPairs(
            join.kind(),
            join.left().types(),
            join.right().types(),
            residual,
            tested,
            () -> completePaired(null));
    pairs.copyOnly(read, build.columns());
    this.isOneEnough = join.kind() == JoinKind.SEMI || join.kind() == JoinKind.ANTI;
    this.testsAllPartners =
        isOneEnough
            && join.residual() != null
            && Pipelines.isParallelSafe(join.residual())
            && build.rows().rowCount() <= TESTED_ROWS_MAX;
    this.decidesRight = join.kind() == JoinKind.RIGHT_SEMI || join.kind() == JoinKind.RIGHT_ANTI;
    JoinCandidates narrowed = build.candidates();
    this.undecided =
        decidesRight && residual != null && tables.size() == 1 && narrowed == null
            ? UndecidedRows.of(tables.getFirst(), pairs.rightMatched(), build.rows().rowCount())
            : null;
    this.single =
        tables.size() == 1 && ((isOneEnough && residual == null) || tables.getFirst().isUnique())
            ? new SinglePartners(build, join.kind(), residual, read, pairs.rightMatched())
            : null;
    this.candidates =
        narrowed == null
            ? null
            : narrowed.cursor(
                factory.expressions(), join.kind(), decidesRight ? pairs.rightMatched() : null);
    build.beginProbe();
  }

  /** The columns of a pair that are read. */
  private static BitSet read(
      PhysicalPlan.HashJoin join, @Nullable BitSet wanted, @Nullable BitSet tested) {
    var read = new BitSet();
    if (join.kind().givesPairs()) {
      read.set(0, join.left().types().size() + join.right().types().size());
      if (wanted != null) {
        read.and(wanted);
      }
    }
    if (tested != null) {
      read.or(tested);
    }
    return read;
  }

  @Override
  public @Nullable Batch next() {
    while (!isProbed) {
      factory.context().checkCancelled();
      Batch batch = leftBatch == null ? nextLeft() : leftBatch;
      Batch output =
          batch == null ? null : single == null ? paired(batch) : withPartner(batch, single);
      if (output != null) {
        return output;
      }
    }
    return isLast ? pairs.finishRight(build.rows(), unmatched) : null;
  }

  private @Nullable Batch withPartner(Batch batch, SinglePartners partners) {
    int foundCount = finders[0].find(batch);
    if (tested != null && foundCount > 0) {
      completeLeft(counting(batch, foundCount), tested);
    }
    Batch output = partners.join(batch, finders[0], foundCount);
    if (output != null && !isDeferring) {
      completeLeft(output, null);
    }
    return output;
  }

  /** The left rows that may be in the result, or decide it. */
  private Batch counting(Batch batch, int foundCount) {
    boolean dropsOthers =
        switch (build.join().kind()) {
          case INNER, RIGHT, SEMI, RIGHT_SEMI, RIGHT_ANTI -> tables.size() == 1;
          case LEFT, FULL, ANTI -> false;
        };
    return dropsOthers && foundCount < batch.size()
        ? batch.at(finders[0].positions(), foundCount)
        : batch;
  }

  private void completePaired(@Nullable BitSet columns) {
    if (leftBatch != null) {
      completeLeft(counting(leftBatch, foundCounts[0]), columns);
    }
  }

  private void completeLeft(Batch rows, @Nullable BitSet columns) {
    if (keyed != null) {
      var _ = keyed.complete(rows, columns);
    }
  }

  private BitSet readOfLeft() {
    BitSet columns = keyColumns();
    columns.or(read);
    if (isOneEnough && wanted == null) {
      columns.set(0, build.join().left().types().size());
    } else if (isOneEnough) {
      columns.or(wanted);
    }
    return columns;
  }

  private BitSet keyColumns() {
    var columns = new BitSet();
    build.join().alternatives().forEach(keys -> keys.left().forEach(columns::set));
    return columns;
  }

  /** Only single partners are put beside the left columns; other pairs are copies. */
  @Override
  public void defer() {
    isDeferring = single != null;
  }

  @Override
  public @Nullable DerivedValues derived(int column) {
    return single != null && !isProbed && left != null && single.isLeft(column)
        ? left.derived(column)
        : null;
  }

  @Override
  public void complete(Batch rows, @Nullable BitSet columns) {
    if (isDeferring && !isProbed) {
      completeLeft(rows, columns);
    }
  }

  @Override
  public void readLate(Needs needs) {
    this.needs = needs;
  }

  /** The next left rows; null at the end of a reading. */
  private @Nullable Batch nextLeft() {
    if (left == null || keyed == null) {
      left = leftOfTable.apply(firstTable);
      keyed = new DeferredInput(left, this::keyColumns);
      left.readOnly(() -> ColumnUse.of(readOfLeft()));
      if (needs != null) {
        left.readLate(needs);
      }
    }
    Batch batch = areAllDecided() ? null : keyed.next();
    if (batch == null) {
      left.close();
      firstTable += tablesAReading;
      isProbed = firstTable == tables.size();
      left = isProbed ? left : null;
      isLast = isProbed && build.join().kind().keepsRight() && build.endProbe(pairs.rightMatched());
    }
    return batch;
  }

  /** Whether no further left row could change the result. */
  private boolean areAllDecided() {
    if (!decidesRight) {
      return false;
    }
    firstUnmatched = pairs.rightMatched().nextClearBit(firstUnmatched);
    return firstUnmatched == build.rows().rowCount();
  }

  /** The next output of a left batch whose rows may have many partners; null for none yet. */
  private @Nullable Batch paired(Batch batch) {
    if (leftBatch == null) {
      for (int i = 0; i < firstTable + tablesAReading; i++) {
        foundCounts[i] = finders[i].find(batch);
      }
      if (counting(batch, foundCounts[0]).size() == 0) {
        return null;
      }
      leftBatch = batch;
      if (tested != null) {
        completePaired(tested);
      }
      pairs.startLeft();
      leftRowCount += batch.size();
      isLayered = suitsLayers();
      if (isLayered) {
        completePaired(null);
        return layer(batch, foundCounts[0]);
      }
      if (candidates != null) {
        candidates.begin(batch, finders[0].positions(), foundCounts[0]);
      }
      beginPass(0, isOneEnough ? FIRST_PARTNERS : Integer.MAX_VALUE);
    } else if (isLayered) {
      return layer(batch, finders[0].nextPartners());
    }
    boolean isDone = candidates == null ? collect(batch) : collect(batch, candidates);
    Batch output = pairs.flush();
    if (isDone && partnersTried == FIRST_PARTNERS && hasMorePartners) {
      beginPass(FIRST_PARTNERS, Integer.MAX_VALUE);
      return output;
    }
    if (output != null || !isDone) {
      return output;
    }
    Batch rest = pairs.finishLeft(batch);
    leftBatch = null;
    return rest;
  }

  private boolean suitsLayers() {
    JoinKind kind = build.join().kind();
    boolean givesAnyOrder =
        needs != null
            && needs != Needs.ROWS_IN_ORDER
            && (kind == JoinKind.INNER || kind == JoinKind.LEFT);
    return (givesAnyOrder || testsAllPartners)
        && leftRowCount > ROWS_BEFORE_LAYERS
        && tables.size() == 1
        && finders[0].runCount() > 0
        && foundCounts[0] >= LAYER_ROWS_MIN
        && candidates == null;
  }

  private @Nullable Batch layer(Batch batch, int foundCount) {
    if (foundCount == 0) {
      leftBatch = null;
      return pairs.finishLeft(batch);
    }
    if (layers == null) {
      layers = new SinglePartners(build, JoinKind.INNER, residual, read, pairs.rightMatched());
    }
    Batch output = layers.join(batch, finders[0], foundCount);
    if (output != null) {
      pairs.noteMatched(output);
    }
    return isOneEnough ? null : output;
  }

  private void beginPass(int skipped, int tried) {
    partnersSkipped = skipped;
    partnersTried = tried;
    hasMorePartners = false;
    table = firstTable;
    index = -1;
    chain = JoinTable.NONE;
  }

  /** Collects pairs until they fill a batch or the left batch ends; true at the end. */
  private boolean collect(Batch batch) {
    boolean isEachAPair = tables.size() == 1 && build.join().kind().givesPairs();
    return isEachAPair ? collectAll(batch) : collectUndecided(batch);
  }

  private boolean collectAll(Batch batch) {
    JoinTable of = tables.getFirst();
    while (chain != JoinTable.NONE || index + 1 < foundCounts[0]) {
      if (pairs.isFull()) {
        return false;
      }
      chain = chain == JoinTable.NONE ? finders[0].first(++index) : chain;
      chain = pairs.addChain(batch, finders[0].positions()[index], build.rows(), of, chain);
    }
    return true;
  }

  private boolean collectUndecided(Batch batch) {
    while (table < firstTable + tablesAReading) {
      JoinTable of = tables.get(table);
      JoinTable.Finder finder = finders[table];
      while (chain != JoinTable.NONE || ++index < foundCounts[table]) {
        int position = finder.positions()[index];
        if (chain == JoinTable.NONE && !pairs.isKeyDecided(finder.first(index))) {
          chain = open(finder.first(index));
          partner = 0;
        }
        for (;
            chain != JoinTable.NONE && !pairs.isDecided(position);
            chain = open(of.next(chain))) {
          if (pairs.isFull()) {
            return false;
          }
          if (partner == partnersTried) {
            hasMorePartners = true;
            break;
          }
          if (partner++ >= partnersSkipped && (table == 0 || !isKnown(position, chain))) {
            pairs.add(batch, position, build.rows(), chain);
          }
        }
        chain = JoinTable.NONE;
      }
      table++;
      index = -1;
    }
    return true;
  }

  /** The first right row of a chain, from {@code row} on, that a partner could still change. */
  private int open(int row) {
    return undecided == null ? row : undecided.from(row);
  }

  /** Collects pairs for a join with candidates, which has one table. */
  private boolean collect(Batch batch, JoinCandidates.Cursor cursor) {
    JoinTable.Finder finder = finders[0];
    while (hasCandidates || ++index < foundCounts[0]) {
      int position = finder.positions()[index];
      if (!hasCandidates && !pairs.isDecided(position)) {
        cursor.start(position, finder.key(index));
        hasCandidates = true;
        partner = 0;
      }
      while (!pairs.isDecided(position)) {
        if (pairs.isFull()) {
          return false;
        }
        int row = cursor.next();
        if (row == JoinTable.NONE || partner == partnersTried) {
          hasMorePartners |= row != JoinTable.NONE;
          break;
        }
        if (partner++ >= partnersSkipped) {
          pairs.add(batch, position, build.rows(), row);
        }
      }
      hasCandidates = false;
    }
    index--;
    return true;
  }

  /** Whether an earlier table has found a right row for the same left one. */
  private boolean isKnown(int position, int row) {
    for (int i = 0; i < table; i++) {
      if (finders[i].isPartner(position, row)) {
        return true;
      }
    }
    return false;
  }

  /** The caller knows that the build is still there, and the same for the next run. */
  @Override
  public boolean rewind() {
    if (left == null || tablesAReading < tables.size() || !build.servesSeveralRuns()) {
      return false;
    }
    leftBatch = null;
    isProbed = false;
    hasCandidates = false;
    firstTable = 0;
    return left.rewind();
  }

  @Override
  public void close() {
    if (left != null) {
      left.close();
    }
  }
}
