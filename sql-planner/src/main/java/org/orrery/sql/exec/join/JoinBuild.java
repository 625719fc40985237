package org.orrery.sql.exec.join;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.rows.PagedColumn;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;

/**
 * The right input of a hash join: its rows and their {@link JoinTable}s, or files when they hold
 * too much memory. Several threads may read the input, and several may probe the tables afterwards.
 */
public final class JoinBuild implements AutoCloseable {
  /** So many rows are scanned while one is kept. */
  private static final int SCANNED_A_KEPT_ROW = 16;

  private final HashJoin join;
  private final Operators factory;
  private final int level;
  private final List<JoinTable> tables = new ArrayList<>();
  private final List<PagedColumn> columns = new ArrayList<>();
  private final AtomicLong rowsLeft = new AtomicLong();
  private final AtomicBoolean hasReader = new AtomicBoolean();
  private final long scannedBefore;
  private RowStore rows;
  private @Nullable JoinCandidates candidates;

  /** Guards all fields below. */
  private final ReentrantLock lock = new ReentrantLock();

  private final QueryMemory.Share memory;
  private final BitSet matched = new BitSet(0);
  private long bytes;
  private @Nullable PartitionedJoin partitioned;
  private int probeCount;
  private boolean isProbed;

  private JoinBuild(HashJoin join, Operators factory, int level) {
    this.join = join;
    this.factory = factory;
    this.level = level;
    this.scannedBefore = factory.context().scannedRows();
    this.memory = factory.context().memory().hashShare("A hash join");
    this.rows = new RowStore(join.right().types());
  }

  /**
   * Reads the right input.
   *
   * @param level how often the rows have been partitioned
   * @param input runs a reader on each part of the input, and returns what the readers return
   */
  public static JoinBuild of(
      HashJoin join,
      Operators factory,
      int level,
      Function<Function<Operator, RowStore>, List<RowStore>> input) {
    return of(join, factory, level, Long.MAX_VALUE, input);
  }

  /** Reads the right input, but {@link #isGivenUp gives up} beyond so many rows. */
  public static JoinBuild of(
      HashJoin join,
      Operators factory,
      int level,
      long rowsMax,
      Function<Function<Operator, RowStore>, List<RowStore>> input) {
    var build = new JoinBuild(join, factory, level);
    build.rowsLeft.set(rowsMax);
    var _ =
        build.filledBy(
            () -> {
              List<RowStore> parts = input.apply(build::read);
              if (!build.isGivenUp()) {
                build.index(parts);
              }
              return !build.isGivenUp();
            });
    return build;
  }

  /** This build; null, and closed, if filling it gives false. A failure closes it too. */
  private @Nullable JoinBuild filledBy(BooleanSupplier filling) {
    boolean isBuilt = false;
    try {
      isBuilt = filling.getAsBoolean();
      return isBuilt ? this : null;
    } finally {
      if (!isBuilt) {
        close();
      }
    }
  }

  /**
   * Reads all of a right input that need not be read, for several runs of its join. Null when the
   * rows take much memory, when a value of theirs fails, or when they serve one run only.
   */
  public static @Nullable JoinBuild ifItFits(HashJoin join, Operators factory) {
    var build = new JoinBuild(join, factory, 0);
    return build.filledBy(
        () -> {
          if (!RowsByKey.read(() -> factory.create(join.right()), build::fits)) {
            return false;
          }
          build.index(List.of(build.rows));
          return build.servesSeveralRuns();
        });
  }

  /** Reads as many right rows as memory holds, for a {@link JoinInPieces}; null if none is left. */
  static @Nullable JoinBuild ofPiece(
      HashJoin join, Operators factory, Supplier<@Nullable Batch> input) {
    var build = new JoinBuild(join, factory, 0);
    return build.filledBy(() -> build.readPiece(input));
  }

  private boolean readPiece(Supplier<@Nullable Batch> input) {
    for (Batch batch; memory.mayDouble() && (batch = input.get()) != null; ) {
      bytes += append(batch, rows);
      memory.set(bytes);
    }
    index(List.of(rows));
    return rows.rowCount() > 0;
  }

  private boolean fits(Batch batch) {
    bytes += append(batch, rows);
    QueryMemory all = factory.context().memory();
    if (bytes > Math.min(all.hashBytes(), all.freeBytes())) {
      return false;
    }
    memory.set(bytes);
    return !memory.isTight();
  }

  /** Adds rows to a part; returns how many bytes they take there and in the tables. */
  private long append(Batch batch, RowStore part) {
    factory.context().checkCancelled();
    long before = part.retainedBytes();
    part.append(batch);
    long more = part.retainedBytes() - before;
    for (HashJoin.Keys keys : join.alternatives()) {
      more += JoinTable.bytesFor(batch, keys);
    }
    return more;
  }

  private RowStore read(Operator input) {
    if (!hasReader.getAndSet(true) && rowsLeft.get() < Integer.MAX_VALUE) {
      // Giving up would lose what the joins within the input have read.
      rowsLeft.addAndGet((factory.context().scannedRows() - scannedBefore) / SCANNED_A_KEPT_ROW);
    }
    var part = new RowStore(rows.types());
    try (input) {
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        if (rowsLeft.addAndGet(-batch.size()) < 0) {
          break;
        }
        if (isSpilled(part, append(batch, part))) {
          part = new RowStore(rows.types());
        }
      }
    }
    return part;
  }

  /** Counts what a part has grown by. Once memory is tight, the part's rows go to the files. */
  private boolean isSpilled(RowStore part, long more) {
    lock.lock();
    try {
      if (partitioned == null) {
        bytes += more;
        if (!(PartitionedJoin.isDivisible(join)
            ? memory.isTightWith(bytes)
            : memory.isNearlyFull(bytes))) {
          memory.set(bytes);
          return false;
        }
        partitioned = new PartitionedJoin(join, factory, level);
      }
      partitioned.addRight(part.reader()::next);
      memory.set(0);
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void index(List<RowStore> parts) {
    PartitionedJoin files = partitioned;
    if (files != null) {
      parts.forEach(part -> files.addRight(part.reader()::next));
      return;
    }
    ExecutionContext context = factory.context();
    rows = RowStore.of(parts);
    bytes = rows.retainedBytes();
    for (HashJoin.Keys keys : join.alternatives()) {
      tables.add(new JoinTable(join, keys, rows, context::checkCancelled));
      bytes += tables.getLast().retainedBytes();
    }
    candidates =
        tables.size() > 1 ? null : JoinCandidates.of(join, tables.getFirst(), rows, factory);
    memory.set(bytes + (candidates == null ? 0 : candidates.retainedBytes()));
    for (int column = 0; column < rows.types().size(); column++) {
      columns.add(rows.paged(column));
    }
  }

  /** Whether there were too many rows. It is then closed, and has none. */
  public boolean isGivenUp() {
    return rowsLeft.get() < 0;
  }

  HashJoin join() {
    return join;
  }

  /** The files that the rows went to; null when they are in memory. */
  public @Nullable PartitionedJoin partitioned() {
    return partitioned;
  }

  public RowStore rows() {
    return rows;
  }

  /** The columns of {@link #rows}. */
  List<PagedColumn> columns() {
    return columns;
  }

  /** What narrows the rows of a key by the join's further condition; null when nothing does. */
  @Nullable JoinCandidates candidates() {
    return candidates;
  }

  /** Whether it holds nothing of one run of the join: no marks of rows, no values of outer rows. */
  public boolean servesSeveralRuns() {
    return partitioned == null
        && (candidates == null || candidates.isFixed())
        && switch (join.kind()) {
          case INNER, LEFT, SEMI, ANTI -> true;
          case RIGHT, FULL, RIGHT_SEMI, RIGHT_ANTI -> false;
        };
  }

  /** A table for each alternative of the join. */
  public List<JoinTable> tables() {
    return tables;
  }

  /** One more operator probes the tables. It must say so before it reads a left row. */
  public void beginProbe() {
    lock.lock();
    try {
      probeCount++;
    } finally {
      lock.unlock();
    }
  }

  /** Takes back a {@link #beginProbe} that stood for other nodes. */
  public void cancelProbe() {
    lock.lock();
    try {
      probeCount--;
    } finally {
      lock.unlock();
    }
  }

  /** The right rows that have found partners; while no operator probes, and none was the last. */
  public BitSet matched() {
    return matched;
  }

  /** Adds to {@link #matched}, at such a time. */
  public void addMatched(BitSet elsewhere) {
    matched.or(elsewhere);
  }

  /**
   * An operator has found no more left rows.
   *
   * @param own the right rows that it found partners for. For the last operator, the rows that all
   *     others found partners for are added.
   * @return whether it is the last operator, which gives what the right rows add to the result
   */
  boolean endProbe(BitSet own) {
    lock.lock();
    try {
      if (--probeCount > 0 || isProbed) {
        matched.or(own);
        return false;
      }
      own.or(matched);
      isProbed = true;
      return true;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    if (partitioned != null) {
      partitioned.close();
    }
    memory.close();
  }
}
