package org.orrery.sql.exec.group;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.DecidingKeys;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.HashOrder;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowScatter;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillFile;

/**
 * Very many groups, divided by the hash of their keys. Rows wait in their partition and are grouped
 * together, so that its hash table is in the processor's cache, and threads have nothing to merge.
 *
 * <p>The last partition groups its rows at once, as a sample. The others wait until their rows take
 * more memory than its groups. If few keys repeat, that is never, and only the tables of the
 * partitions being read exist. When memory is short, rows of new groups wait in a file, and all
 * rows if states grow.
 *
 * <p>Any thread may add. Afterwards one thread reads, through {@link FinishedGroups}.
 */
public final class GroupPartitions implements AutoCloseable {
  /** The waiting rows may take so many times the memory of the sample's groups. */
  private static final int WAITING_FACTOR = 2;

  /** The buffers of a table, which it does not count itself. */
  private static final long BUFFER_BYTES = 48 << 10;

  private final PhysicalPlan.HashAggregate plan;
  private final ExecutionContext context;

  /** The columns of the original input that {@link #plan} reads. */
  private final List<Integer> columns;

  /** The keys that are hashed, by their places among all keys. */
  private final List<Integer> deciding;

  private final List<Partition> partitions;
  private volatile long sampleBytes;

  /** This object's lock guards the following. A partition's lock is taken before it. */
  private final QueryMemory.Share memory;

  private long tableBytes;
  private long rowBytes;
  private @Nullable SpillFile file;

  /** Empty partitions for a plan with one grouping set, whose calls run on any thread. */
  public GroupPartitions(PhysicalPlan.HashAggregate whole, ExecutionContext context) {
    this.columns = new ArrayList<>();
    this.plan = narrowed(whole, columns);
    this.context = context;
    List<Integer> few =
        context.snapshot().maySeeKeyTwice() ? null : DecidingKeys.of(plan.input(), plan.keys());
    this.deciding = few == null ? plan.groupingSets().getFirst() : few;
    this.memory = context.memory().hashShare("Grouping");
    this.partitions = Stream.generate(Partition::new).limit(HashOrder.PARTITIONS).toList();
  }

  /**
   * Whether there is memory to divide a table of so many bytes, and one like it of each other
   * thread.
   */
  static boolean fit(long tableBytes, QueryMemory.Share share, ExecutionContext context) {
    return !share.isTightWith(
        (2L + context.threadCount()) * tableBytes + HashOrder.PARTITIONS * BUFFER_BYTES);
  }

  /** The plan over only the columns that it reads, which are added to a list. */
  private static PhysicalPlan.HashAggregate narrowed(
      PhysicalPlan.HashAggregate plan, List<Integer> read) {
    UnaryOperator<Integer> place =
        column -> {
          if (!read.contains(column)) {
            read.add(column);
          }
          return read.indexOf(column);
        };
    List<Integer> keys = Each.mapped(plan.keys(), place);
    List<AggregateCall> calls = Each.mapped(plan.calls(), call -> call.moved(place));
    List<SqlType> types = plan.input().types();
    List<Expr> outputs = Each.mapped(read, column -> new Expr.Input(column, types.get(column)));
    return new PhysicalPlan.HashAggregate(
        new PhysicalPlan.Project(plan.input(), outputs), keys, plan.groupingSets(), calls);
  }

  /** The way in for one thread's rows, which have the columns of the plan's input. */
  RowScatter scatter() {
    return new RowScatter(
        plan.input().types(),
        columns,
        Each.mapped(deciding, plan.keys()::get),
        (rows, partition) -> partitions.get(partition).add(rows));
  }

  /** Adds the groups that a grouping has in memory; they are not used afterwards. */
  void add(Grouping groups) {
    RowStore keys = groups.keys();
    var order = new HashOrder(keys.types(), deciding, keys.rowCount());
    RowStore.Reader pages = keys.reader();
    for (Batch page = pages.next(); page != null; page = pages.next()) {
      order.add(page);
    }
    int[] sorted = order.sort();
    int[] numbers = HeapGuard.allocate(4L * sorted.length, () -> new int[sorted.length]);
    for (int i = 0; i < partitions.size() && sorted.length > 0; i++) {
      context.checkCancelled();
      partitions
          .get(i)
          .add(groups, Arrays.copyOfRange(sorted, order.start(i), order.end(i)), numbers);
    }
  }

  /** Takes a partition out, and gives its groups so far. They count no longer. */
  Grouping takeGroups(int partition) {
    return partitions.get(partition).takeTable();
  }

  /** Takes out the waiting rows of a partition. */
  void takeRows(int partition, Consumer<Batch> taker) {
    partitions.get(partition).takeRows(taker);
  }

  /** Gives a partition's groups the room that the sample needs, until that is taken out. */
  void makeRoom(Grouping groups) {
    partitions.getLast().lendSize(groups);
  }

  /** Whether memory suffices for the groups and the results of so many partitions at once. */
  synchronized boolean hasRoomFor(int count) {
    return file == null && !memory.isNearlyFull(tableBytes + rowBytes + 2L * count * sampleBytes);
  }

  private synchronized void count(long moreOfTables, long moreOfRows) {
    tableBytes += moreOfTables;
    rowBytes += moreOfRows;
    memory.set(tableBytes + rowBytes);
  }

  private synchronized boolean isTight() {
    return memory.isTight();
  }

  /** Tables stop growing early, since the rows of other partitions may still fill the memory. */
  private synchronized boolean isFull() {
    return file != null || memory.isTightWith(tableBytes + tableBytes / 2);
  }

  private synchronized long write(Batch rows) {
    file = file == null ? context.memory().files().create(plan.input().types()) : file;
    long position = file.position();
    file.append(rows);
    return position;
  }

  private synchronized Batch read(long position) {
    return Objects.requireNonNull(file).read(position);
  }

  @Override
  public void close() {
    partitions.forEach(Partition::close);
    synchronized (this) {
      memory.close();
      if (file != null) {
        file.close();
      }
    }
  }

  private final class Partition {
    private final Queue<Batch> waiting = new ArrayDeque<>();
    private final LongStream.Builder filed = LongStream.builder();
    private @Nullable Grouping table;
    private long countedBytes;
    private long waitingBytes;

    private Grouping table() {
      if (table == null) {
        table = new Grouping(plan, plan.groupingSets().getFirst(), 0, true, context);
        table.deriveKeys();
      }
      return table;
    }

    synchronized void add(Grouping other, int[] groups, int[] numbers) {
      table().addGroups(other, groups, numbers);
      countTable();
    }

    synchronized void add(Batch rows) {
      long bytes = Vector.retainedBytes(rows.columns());
      waiting.add(rows);
      waitingBytes += bytes;
      count(0, bytes);
      if (isSample() || waitingBytes > WAITING_FACTOR * sampleBytes || isTight()) {
        takeWaiting(isFull() ? this::addOrWrite : table()::add);
        countTable();
      }
    }

    private boolean isSample() {
      return equals(partitions.getLast());
    }

    private void addOrWrite(Batch rows) {
      if (table().grows()) {
        filed.add(write(rows));
      } else {
        table().addKnown(rows, others -> filed.add(write(others)));
      }
    }

    private void countTable() {
      long before = countedBytes;
      countedBytes = BUFFER_BYTES + table().retainedBytes();
      if (isSample()) {
        sampleBytes = countedBytes;
      }
      count(countedBytes - before, 0);
    }

    private void takeWaiting(Consumer<Batch> taker) {
      count(0, -waitingBytes);
      waitingBytes = 0;
      while (!waiting.isEmpty()) {
        context.checkCancelled();
        taker.accept(waiting.remove());
      }
    }

    synchronized void lendSize(Grouping other) {
      if (table != null) {
        other.expectLike(table);
      }
    }

    synchronized void close() {
      if (table != null) {
        table.close();
      }
    }

    synchronized Grouping takeTable() {
      Grouping taken = table();
      table = null;
      count(-countedBytes, 0);
      return taken;
    }

    synchronized void takeRows(Consumer<Batch> taker) {
      for (long position : filed.build().toArray()) {
        context.checkCancelled();
        taker.accept(read(position));
      }
      takeWaiting(taker);
    }
  }
}
