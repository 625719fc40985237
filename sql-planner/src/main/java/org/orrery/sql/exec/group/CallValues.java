package org.orrery.sql.exec.group;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.fragment.NotPortable;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.HashOrder;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowScatter;
import org.orrery.sql.exec.rows.RowStore;

/**
 * The different rows of group and arguments of a call with DISTINCT. While they are few, each is
 * given as it comes. Very many go to {@link GroupPartitions}, and all are given at the end. One
 * thread.
 */
final class CallValues implements AutoCloseable {
  private final List<SqlType> types;
  private final List<Integer> keys;
  private final ExecutionContext context;
  private @Nullable NewKeys newKeys;
  private UniqueRows few;
  private Runnable forget = () -> {};
  private @Nullable Many many;

  private record Many(GroupPartitions partitions, RowScatter scatter, QueryMemory.Share memory) {}

  /** No rows yet. They have these types, and are compared by their first {@code width} columns. */
  CallValues(List<SqlType> types, int width, ExecutionContext context) {
    this.types = types;
    this.keys = IntStream.range(0, width).boxed().toList();
    this.context = context;
    this.few = new UniqueRows(types, keys, context, "DISTINCT");
  }

  /**
   * Allows partitions, for rows without further columns.
   *
   * @param forgetGiven is run when the rows that were given so far will be given again
   */
  void mayPartition(LongSupplier inputRows, Runnable forgetGiven) {
    newKeys = new NewKeys(inputRows, _ -> true);
    forget = forgetGiven;
  }

  /** Adds rows, and hands on those that are known to be new. */
  void add(Batch rows, Consumer<Batch> taker) {
    if (many != null) {
      many.scatter.add(rows);
      many.memory.set(many.scatter.retainedBytes());
      return;
    }
    taker.accept(few.firstOf(rows));
    if (newKeys != null && few.hasManyAfter(rows, newKeys)) {
      forget.run();
      partition();
    }
  }

  private void partition() {
    var plan =
        new PhysicalPlan.HashAggregate(
            new PhysicalPlan.Values(List.of(), types), keys, List.of(keys), List.of());
    var partitions = new GroupPartitions(plan, context);
    many = new Many(partitions, partitions.scatter(), context.memory().hashShare("DISTINCT"));
    takeFew(many.scatter::add);
    few.close();
    few = new UniqueRows(types, keys, context, "DISTINCT");
  }

  /** Hands on the different rows that {@link #add} has not. */
  void finish(Consumer<Batch> taker) {
    if (many == null) {
      drain(few::next, taker);
      return;
    }
    many.scatter.flush();
    try (var rows = new FinishedGroups(many.partitions, context)) {
      drain(rows::next, taker);
    }
    close();
  }

  /** Takes all rows out. They may repeat, and may have only the compared columns. */
  void takeAll(Consumer<Batch> taker) {
    if (many == null) {
      takeFew(taker);
      return;
    }
    many.scatter.flush();
    for (int partition = 0; partition < HashOrder.PARTITIONS; partition++) {
      Grouping known = many.partitions.takeGroups(partition);
      for (int first = 0; first < known.groupCount(); first += Batch.ROWS_MAX) {
        taker.accept(Objects.requireNonNull(known.results(first)));
      }
      many.partitions.takeRows(partition, taker);
    }
    close();
  }

  private void takeFew(Consumer<Batch> taker) {
    drain(few.keys().reader()::next, taker);
    drain(few::next, taker);
  }

  static void drain(Supplier<@Nullable Batch> rows, Consumer<Batch> taker) {
    for (Batch batch = rows.get(); batch != null; batch = rows.get()) {
      taker.accept(batch);
    }
  }

  /** Whether {@link #finish} may find more rows than fit into memory. */
  boolean hasFiles() {
    return few.hasFiles();
  }

  /** The rows that a merge would have to look up one by one. */
  long heldCount() {
    return few.heldCount();
  }

  /** The compared columns of all different rows, for another node. */
  RowStore portable() {
    if (many != null || few.hasFiles()) {
      throw new NotPortable("too many distinct values");
    }
    return few.keys();
  }

  @Override
  public void close() {
    few.close();
    if (many != null) {
      many.memory.close();
      many.partitions.close();
      many = null;
    }
  }
}
